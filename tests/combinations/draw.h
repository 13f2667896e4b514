/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws small random scenarios from the tables of the registry, so that every new kind and key takes part. */
#pragma once
#include <signal.h>

#include "run_text.h"
#include "scenario/sections.h"

/* A scenario as a list of texts "section.key=value", the form of --set.  A later one replaces an earlier one. */
typedef struct {
    GPtrArray *sets;
    Random random;
    uint32_t nodes;
    double density; /* probability that a key with a default gets a value */
} Draft;

static inline Draft draft_new(const char *name, uint64_t index, uint32_t nodes, double density)
{
    return (Draft){ g_ptr_array_new_with_free_func(g_free), random_stream(1, name, index), nodes, density };
}

static inline void draft_clear(Draft *draft)
{
    g_ptr_array_unref(draft->sets);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Draft, draft_clear)

static inline G_GNUC_PRINTF(2, 3) void draft_set(Draft *draft, const char *format, ...)
{
    va_list values;
    va_start(values, format);
    g_ptr_array_add(draft->sets, g_strdup_vprintf(format, values));
    va_end(values);
}

/* Adds the settings of a list "a.b=c;d.e=f". */
static inline void draft_set_all(Draft *draft, const char *list)
{
    g_auto(GStrv) sets = g_strsplit(list, ";", -1);
    for (char **set = sets; *set; set++)
        draft_set(draft, "%s", *set);
}

static inline void draft_undo(Draft *draft, guint length)
{
    g_ptr_array_set_size(draft->sets, (gint)length);
}
static inline bool chance(Draft *draft, double probability)
{
    return random_unit(&draft->random) < probability;
}
static inline uint32_t below(Draft *draft, uint32_t bound)
{
    return (uint32_t)random_below(&draft->random, bound);
}

/* Returns one of the words in "a|b|c".  Free it. */
static inline char *one_of(Draft *draft, const char *list)
{
    g_auto(GStrv) words = g_strsplit(list, "|", -1);
    return g_strdup(words[below(draft, g_strv_length(words))]);
}

/* Returns NULL if the scenario has errors. */
static inline Plan *draft_plan(const Draft *draft)
{
    g_ptr_array_add(draft->sets, NULL);
    Plan *plan = plan_parse("", 0, "empty.ini", (const char *const *)draft->sets->pdata, NULL);
    g_ptr_array_set_size(draft->sets, (gint)draft->sets->len - 1);
    return plan;
}

/* Keeps what was set after the first `length` texts if the scenario is valid with it, else takes it back. */
static inline bool draft_keep(Draft *draft, guint length)
{
    g_autoptr(Plan) plan = draft_plan(draft);
    if (!plan)
        draft_undo(draft, length);
    return plan != NULL;
}

/* `key` has the form section.key or section.NAME.key. */
static inline bool warns_about(const Plan *plan, const char *key)
{
    const char *last = strrchr(key, '.'), *first = strchr(key, '.');
    g_autofree char *wanted =
        g_strdup_printf("[%.*s%s%.*s] %s: has no effect", (int)(first - key), key, first < last ? " " : "",
                        (int)MAX(last - first - 1, 0), first + 1, last + 1);
    for (char *const *warning = plan->warnings; *warning; warning++)
        if (strstr(*warning, wanted))
            return true;
    for (guint i = 0; i < plan->notes->len; i++)
        if (strstr(plan->notes->pdata[i], wanted))
            return true;
    return false;
}

/* ---- values ---- */

static inline char *draw_count(Draft *draft, const Param *param)
{
    double usual = param->fallback ? g_ascii_strtod(param->fallback, NULL) : 0;
    double value = usual >= 8 && usual <= 300 && chance(draft, 0.4) ? floor(usual / 2) : below(draft, 7);
    bool limited = param->min != 0 || param->max != 0;
    return g_strdup_printf("%.0f", limited ? CLAMP(value, param->min, param->max) : value);
}

/* Returns a value that suits a run of some seconds with a few nodes; NULL for texts and files.  Free it. */
static inline char *draw_value(Draft *draft, const Param *param)
{
    static const char *const values[] = {
        [PARAM_NUMBER] = "0.5|1|2|3.5",
        [PARAM_SHARE] = "5 %|20 %|40 %|70 %",
        [PARAM_RATE] = "1 /s|4 /s",
        [PARAM_BOOL] = "yes|no",
        [PARAM_DURATION] = "30 ms|200 ms|500 ms|1 s|2 s|3 s|5 s",
        [PARAM_SIZE] = "40 B|1500 B|4 kB|20 kB",
        [PARAM_NODES] = "1|1..3|0, 2|random(3)",
        [PARAM_AMOUNT] = "1|3|50 %",
        [PARAM_MEMBERS] = "50 %|5|0..5",
        [PARAM_LOSS] = "5 %|30 %|gilbert-elliott(0.1, 0.3)",
        [PARAM_DURATION_LAW] = "100 ms|1 s|3 s|exponential(300 ms)|exponential(2 s)|uniform(0 s, 4 s)",
        [PARAM_SIZE_LAW] = "100 B|3 kB|uniform(100 B, 8 kB)",
        [PARAM_BANDWIDTH_LAW] = "100 kbit/s|2 Mbit/s|uniform(200 kbit/s, 1 Mbit/s)",
    };
    if (param->type == PARAM_COUNT || param->type == PARAM_WHOLE)
        return draw_count(draft, param);
    if (param->type != PARAM_CHOICE)
        return param->type < G_N_ELEMENTS(values) && values[param->type] ? one_of(draft, values[param->type]) : NULL;
    char *choice = one_of(draft, param->choices);
    choice[strcspn(choice, "(")] = '\0';
    return choice;
}

/* ---- sections ---- */

static inline bool is_listed(const char *names, const char *name)
{
    g_auto(GStrv) list = g_strsplit(names, " ", -1);
    return g_strv_contains((const char *const *)list, name);
}

static inline void draw_key(Draft *draft, const char *section, const Param *param)
{
    g_autofree char *value = draw_value(draft, param);
    if (value)
        draft_set(draft, "%s.%s=%s", section, param->name, value);
}

/* Sets some of the keys that have a default, except those in the list `but`. */
static inline void draw_optional(Draft *draft, const char *section, const Param *params, const char *but)
{
    for (const Param *p = params; p && p->type; p++) {
        if (!p->fallback || is_listed(but, p->name) || !chance(draft, draft->density))
            continue;
        guint before = draft->sets->len;
        draw_key(draft, section, p);
        if (draft->sets->len > before)
            (void)draft_keep(draft, before);
    }
}

/* False for kinds that need a file or a section of a communication model. */
static inline bool can_draw(const Category *category, const Variant *kind)
{
    for (const Param *p = kind->params; p && p->type; p++)
        if (!p->fallback && (p->type == PARAM_FILE || (p->type == PARAM_TEXT && strcmp(p->name, "target") != 0)))
            return false;
    if (strcmp(category->section, "failure") != 0 || !params_find(kind->params, "target"))
        return true;
    const char *target = ((const Failure *)kind)->target;
    return g_strcmp0(target, FAILURE_HOST) == 0 || g_strcmp0(target, FAILURE_LINK) == 0;
}

static inline const Variant *draw_variant(Draft *draft, const char *section)
{
    const Category *category = category_of(section);
    uint32_t count = 0;
    while (category->variants[count])
        count++;
    const Variant *kind;
    do
        kind = category->variants[below(draft, count)];
    while (!can_draw(category, kind));
    return kind;
}

/* Sets the required keys, `wanted` if it is not NULL, and each other key with the probability `more`. */
static inline void draw_required(Draft *draft, const char *section, const Variant *kind, const Param *wanted,
                                 double more)
{
    for (const Param *p = kind->params; p && p->type; p++) {
        if (p->type == PARAM_TEXT && strcmp(p->name, "target") == 0)
            draft_set(draft, "%s.target=%s", section,
                      g_strcmp0(((const Failure *)kind)->target, FAILURE_LINK) == 0 ? "0-1" : "n1");
        else if (!p->fallback || p == wanted || chance(draft, more))
            draw_key(draft, section, p);
    }
}

/* Adds a section such as "failure.a".  Many kinds need one of several keys, which only trying finds. */
static inline bool draw_section(Draft *draft, const char *section, const Variant *kind, const Param *wanted)
{
    guint before = draft->sets->len;
    for (int tries = 0; tries < 3000; tries++) {
        draft_set(draft, "%s.kind=%s", section, kind->name);
        draw_required(draft, section, kind, wanted, tries ? 0.25 : 0);
        if (!draft_keep(draft, before))
            continue;
        draw_optional(draft, section, kind->params, "");
        return true;
    }
    return false;
}

/* Sets the latency to a call such as waxman(routers = 3, width = 30 ms). */
static inline void draw_latency(Draft *draft, const Variant *network)
{
    g_autoptr(GString) call = g_string_new(NULL);
    for (const Param *p = network->params; p && p->type; p++) {
        bool time = p->type == PARAM_DURATION || p->type == PARAM_DURATION_LAW;
        g_autofree char *value = time ? one_of(draft, "10 ms|40 ms") : draw_value(draft, p);
        if (value && (!p->fallback || p->type == PARAM_COUNT))
            g_string_append_printf(call, "%s%s = %s", call->len ? ", " : "", p->name, value);
    }
    guint before = draft->sets->len;
    draft_set(draft, "network.latency=%s(%s)", network->name, call->str);
    (void)draft_keep(draft, before);
}

/* Draws the overlay and the protocol, which must suit each other.  NULL: any kind.  False if no pair was found. */
static inline bool draw_core(Draft *draft, const Variant *overlay, const Variant *protocol)
{
    draft_set(draft, "scenario.duration=12 s");
    draft_set(draft, "scenario.settle=0 s"); /* minutes of it would cost far more than the run */
    draft_set(draft, "network.latency=%s", chance(draft, 0.2) ? "20 ms" : "uniform(5 ms, 60 ms)");
    draft_set(draft, "workload.w.kind=publish");
    draft_set(draft, "workload.w.start=%u s", below(draft, 4));
    draft_set(draft, "workload.w.publications=%u", 4 + below(draft, 10));
    draft_set(draft, "workload.w.interval=%u ms", chance(draft, 0.3) ? 20 : 600);
    guint before = draft->sets->len;
    for (int tries = 0; tries < 400; tries++) {
        const Variant *graph = overlay ? overlay : draw_variant(draft, "overlay");
        const Variant *forwarding = protocol ? protocol : draw_variant(draft, "protocol");
        draft_set(draft, "overlay.kind=%s", graph->name);
        draft_set(draft, "protocol.kind=%s", forwarding->name);
        if (!((const Overlay *)graph)->nodes)
            draft_set(draft, "overlay.nodes=%u", draft->nodes);
        if (((const Overlay *)graph)->from_mesh)
            draft_set(draft, "overlay.degree=4");
        draw_required(draft, "overlay", graph, NULL, 0);
        draw_required(draft, "protocol", forwarding, NULL, 0);
        g_autoptr(Plan) plan = draft_plan(draft);
        if (plan && plan->scenarios[0]->nodes >= 8) {
            draft->nodes = plan->scenarios[0]->nodes;
            draw_optional(draft, "overlay", graph->params, "");
            draw_optional(draft, "protocol", forwarding->params, "");
            return true;
        }
        draft_undo(draft, before);
    }
    return false;
}

/* Sets some values as one step. */
static inline void draw_step(Draft *draft, double probability, const char *alternatives)
{
    if (!chance(draft, probability))
        return;
    g_autofree char *step = one_of(draft, alternatives);
    guint before = draft->sets->len;
    draft_set_all(draft, step);
    (void)draft_keep(draft, before);
}

/* Draws the network, carrier, detector, joins, groups, coding and sources. */
static inline void draw_surroundings(Draft *draft)
{
    double density = draft->density;
    if (chance(draft, 0.25))
        draw_latency(draft, draw_variant(draft, "network"));
    draw_optional(draft, "overlay", overlay_params, "nodes");
    draw_optional(draft, "protocol", protocol_params, "");
    draft->density = density / 2;
    draw_optional(draft, "network", network_params, "jitter access processing rate burst");
    draft->density = density;
    draw_step(draft, 0.25, "network.jitter=exponential(20 ms)|network.access=3 ms|network.processing=2 ms");
    draw_step(draft, 0.08, "network.rate=200 kbit/s;network.burst=20 kB");
    draw_step(draft, 0.1, "link.0-1.loss=40 %|link.0-1.bandwidth=50 kbit/s|link.0-2.latency=300 ms");
    draw_step(draft, 0.25,
              "group.g.members=50 %;workload.w.group=g|group.g.members=0..5;workload.w.group=g|"
              "group.g.members=0..7;group.g.overlay=members;workload.w.group=g");
    draw_step(draft, 0.15,
              "group.g.members=all;group.g.topics=6;group.g.topics-per-node=1;workload.w.group=g|"
              "group.g.members=all;group.g.topics=3;group.g.topics-per-node=2;workload.w.group=g");
    draw_step(draft, 0.15, "scenario.warmup=3001 ms");
    draw_step(draft, 0.2, "workload.w.packets=2|workload.w.packets=4;workload.w.needed=2");
    draw_step(draft, 0.4, "workload.w.source=0..2|workload.w.source=random|workload.w.source=random-up");
    draw_step(draft, 0.1, "scenario.deadline=300 ms");
    if (!chance(draft, 0.15))
        return;

    draw_step(draft, 1, "network.sites=3;network.access=1 ms|network.sites=5|network.sites=places");
    draw_step(draft, 0.5, "overlay.by-site=yes");
    draw_step(draft, 0.7,
              "network.site-upload=5 Mbit/s|network.site-download=uniform(2 Mbit/s, 8 Mbit/s)|"
              "network.site-upload=2 Mbit/s;network.site-download=2 Mbit/s;network.site-queue=4 kB");
}

/* Draws a whole scenario that has a kind in a section such as "overlay". */
static inline void draw_scenario(Draft *draft, const char *section, const Variant *kind)
{
    g_assert_true(draw_core(draft, strcmp(section, "overlay") == 0 ? kind : NULL,
                            strcmp(section, "protocol") == 0 ? kind : NULL));
    draw_surroundings(draft);
    if (strcmp(section, "network") == 0)
        draw_latency(draft, kind);
    if (strcmp(section, "failure") == 0)
        g_assert_true(draw_section(draft, "failure.a", kind, NULL));
    if (strcmp(section, "workload") == 0)
        g_assert_true(draw_section(draft, "workload.x", kind, NULL));
    if (chance(draft, 0.7))
        (void)draw_section(draft, "failure.b", draw_variant(draft, "failure"), NULL);
    if (chance(draft, 0.3))
        (void)draw_section(draft, "failure.c", draw_variant(draft, "failure"), NULL);
}

/* ---- saying which scenario has failed ---- */

static char *culprit;

static inline void culprit_print(int signal_number)
{
    ssize_t written = culprit ? write(STDERR_FILENO, culprit, strlen(culprit)) : 0;
    (void)written;
    (void)signal(signal_number, SIG_DFL);
    (void)raise(signal_number);
}

/* If the test now aborts, it prints a command that repeats the run. */
static inline void culprit_set(const Draft *draft)
{
    const GPtrArray *sets = draft->sets;
    GString *text = g_string_new(NULL);
    g_string_printf(text, "\n%s\ntouch empty.ini; banyan run empty.ini --fresh --replications 1", g_test_get_path());
    for (guint i = 0; i < sets->len; i++)
        g_string_append_printf(text, " --set '%s'", (char *)sets->pdata[i]);
    g_free(culprit);
    culprit = g_string_free(g_string_append_c(text, '\n'), FALSE);
    (void)signal(SIGABRT, culprit_print);
    (void)signal(SIGTRAP, culprit_print); /* from g_error() */
    if (!SANITIZED)
        (void)signal(SIGSEGV, culprit_print);
}
