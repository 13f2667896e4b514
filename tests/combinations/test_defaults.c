/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writing the default of a key, or a value that is reported as without effect, never changes a result.
 *
 * For each kind, the test draws scenarios, writes the keys that they lack, and compares all rows.  It goes on until
 * each key with a default was written.  `-p /defaults/protocol/flood` tests one kind. */
#include "combinations/models.h"
#include "fail.h"
#include "scenario/defaults/defaults.h"

#define BALTIC "overlay.kind=file;overlay.path=topologies/baltic.csv"
#define TRACE "tests/fuzz/inputs/trace/oversim"

/* What chance does not find: the test, and alternative settings. */
static const char *const hints[][2] = {
    { "/scenario", "scenario.replications=10" },
    { "/nodes", "nodes.a.members=random(3);nodes.a.network.upload=1 Mbit/s" },
    { "/overlay/file", BALTIC },
    { "/network/cities", "network.latency=cities(topologies/cities.csv)" },
    { "/network/coordinates", "network.latency=coordinates(topologies/baltic.coordinates)" },
    { "/network/graph", "network.latency=graph(tests/combinations/cases/units.csv, attribute = latency)" },
    { "/network/link", "overlay.kind=file;overlay.path=tests/combinations/cases/units.csv;"
                       "network.latency=link(latency)" },
    { "/network/matrix", "network.latency=matrix(topologies/sites.matrix, ms, rtt)" },
    { "/network", "network.rate=200 kbit/s;network.burst=20 kB|network.latency=waxman(20, 20 ms)" },
    { "/link", "network.loss=20 %;link.0-1.latency=9 ms" },
    { "/group", "group.g.members=0..7;workload.w.group=g" },
    { "/failure/churn", "failure.a.kind=churn;failure.a.trace=" TRACE },
    { "/failure/partition", "failure.a.kind=partition;failure.a.trace=tests/combinations/cases/partition.trace" },
};

typedef struct {
    const SectionKind *type;
    const Variant *kind; /* NULL for the keys that all kinds have */
    const Param *params;
} Subject;

static bool is_type(const Subject *subject, const char *name)
{
    return strcmp(subject->type->name, name) == 0;
}
static bool is_call(const Subject *subject)
{
    return subject->kind && is_type(subject, "network");
}

/* Returns the last value that the draft gives a key; NULL: none. */
static const char *value_in(const Draft *draft, const char *section, const char *key)
{
    g_autofree char *start = g_strdup_printf("%s.%s=", section, key);
    for (guint i = draft->sets->len; i-- > 0;)
        if (g_str_has_prefix(draft->sets->pdata[i], start))
            return (const char *)draft->sets->pdata[i] + strlen(start);
    return NULL;
}

/* ---- scenarios ---- */

static const char *hint_of_test(void)
{
    for (size_t i = 0; i < G_N_ELEMENTS(hints); i++)
        if (strcmp(g_test_get_path() + strlen("/defaults"), hints[i][0]) == 0)
            return hints[i][1];
    return NULL;
}

/* Draws a communication model.  Returns the name of one of its sections of this type; NULL if it has none. */
static char *draw_model_part(Draft *draft, const char *type)
{
    draft->density /= 4;
    draw_models(draft, draw_outline(draft, type));
    g_autoptr(Plan) plan = draft_plan(draft);
    const Part *found = NULL;
    for (guint i = 0, count = 0; i < plan->scenarios[0]->models->len; i++) {
        const Part *part = plan->scenarios[0]->models->pdata[i];
        if (strcmp(type, part->variant->name) == 0 && below(draft, ++count) == 0)
            found = part;
    }
    return found ? g_strdup(found->name) : NULL;
}

static bool draw_model_failure(Draft *draft, const Variant *kind)
{
    g_autofree char *target = draw_model_part(draft, ((const Failure *)kind)->target);
    draft_set(draft, "failure.a.kind=%s", kind->name);
    draft_set(draft, "failure.a.target=%s", target ? target : "");
    return draft_keep(draft, 0);
}

static bool draw_multicast(Draft *draft, const Subject *subject, const char *section, const char *hint)
{
    if (hint && subject->kind) {
        draft_set_all(draft, "network.latency=20 ms;network.loss=10 %;protocol.kind=gossip;workload.w.kind=publish");
        if (!strstr(hint, "overlay.kind"))
            draft_set_all(draft, "overlay.kind=complete;overlay.nodes=12");
        g_autofree char *sets = one_of(draft, hint);
        draft_set_all(draft, sets);
        return draft_keep(draft, 0);
    }
    if (subject->kind && !can_draw(category_of(subject->type->name), subject->kind))
        g_error("this kind needs a file; add a hint");
    if (!draw_core(draft, is_type(subject, "overlay") ? subject->kind : NULL,
                   is_type(subject, "protocol") ? subject->kind : NULL))
        return false;
    draw_surroundings(draft);
    draw_step(draft, 0.25, "protocol.over=connection");
    if (hint)
        draw_step(draft, 1, hint);
    draw_step(draft, 0.6, "failure.t.kind=churn;failure.t.session=exponential(6 s);failure.t.downtime=1 s");
    if (is_call(subject))
        draw_latency(draft, subject->kind);
    return !subject->kind || !subject->type->named || draw_section(draft, section, subject->kind, NULL);
}

/* Draws a scenario with a section of the subject.  Returns its name, such as "failure.a"; NULL if none was found. */
static char *draw_context(Draft *draft, const Subject *subject, uint32_t attempt)
{
    const char *type = subject->type->name;
    if (subject->type->model) {
        g_autofree char *name = draw_model_part(draft, type);
        return name ? g_strconcat(type, ".", name, NULL) : NULL;
    }
    const char *name = is_type(subject, "link")                         ? ".0-1"
                       : is_type(subject, "group")                      ? ".g"
                       : is_type(subject, "workload") && !subject->kind ? ".w"
                       : subject->type->named                           ? ".a"
                                                                        : "";
    g_autofree char *section = g_strconcat(type, name, NULL);
    bool drawable = !subject->kind || can_draw(category_of(type), subject->kind);
    const char *hint = subject->kind && drawable && attempt % 2 ? NULL : hint_of_test();
    bool drawn = !drawable && is_type(subject, "failure") ? draw_model_failure(draft, subject->kind)
                                                          : draw_multicast(draft, subject, section, hint);
    /* A preset replaces the defaults. */
    return drawn && !value_in(draft, section, "preset") ? g_steal_pointer(&section) : NULL;
}

/* ---- comparing ---- */

/* Returns all rows of a run but its remarks.  Free the text. */
static char *rows_of(const Draft *draft)
{
    culprit_set(draft);
    g_autoptr(Plan) plan = draft_plan(draft);
    Recording recording = world_recording(plan->scenarios[0], 0, false);
    g_autoptr(RunResult) result =
        world_run(plan->scenarios[0], random_replication_seed(plan->seed, 0), &recording, NULL);
    if (!result)
        return NULL;
    g_array_set_size(result->remarks, 0);
    for (guint i = 0; i < result->events->len; i++) {
        EventRow *event = &g_array_index(result->events, EventRow, i);
        if (strcmp(event->kind, "leave") == 0)
            event->kind = "down"; /* it only repeats the key `graceful` */
    }
    return result_rows(result);
}

/* A written `join` keeps its meaning, also 0 s; overlay/test_start.py tests this. */
static bool ends_spread_start(const Draft *draft, const Subject *subject, const Param *key)
{
    if (!is_type(subject, "overlay") || strcmp(key->name, "join") != 0)
        return false;

    g_autoptr(Plan) plan = draft_plan(draft);
    return plan && plan->scenarios[0]->joins_in_turn;
}

/* `until = off` replaces an inherited `recover-after`, with a note; failure/test_recover_after.py tests this. */
static bool replaces_recovery(const Draft *draft, const char *section, const Param *key)
{
    return g_str_equal(key->name, "until") && value_in(draft, section, "recover-after");
}

/* The connections of a broker can cost no headers if `over` is not written; protocol/test_broker.py tests this. */
static bool adds_headers(const Draft *draft, const Param *key)
{
    return g_str_equal(key->name, "over") && g_strcmp0(value_in(draft, "protocol", "kind"), "broker") == 0;
}

static bool has_event(const Draft *draft)
{
    g_autoptr(Plan) plan = draft_plan(draft);
    return plan && plan->scenarios[0]->has_event;
}

/* Only a written length makes a short workload beside a long one an event. */
static bool makes_event(Draft *draft, const char *section, const Param *key, const char *value)
{
    if (!g_str_equal(key->name, "publications") || has_event(draft))
        return false;

    guint before = draft->sets->len;
    draft_set(draft, "%s.%s=%s", section, key->name, value);
    bool is_made = has_event(draft);
    draft_undo(draft, before);
    return is_made;
}

/* The value that a rule has derived for the key in this scenario, or else its constant default. */
static const char *default_in(const Scenario *scenario, const char *section, const Param *key)
{
    for (guint i = 0; i < scenario->supplied->len; i++) {
        const Supplied *one = &g_array_index(scenario->supplied, Supplied, i);
        g_autofree char *place = g_strjoin(".", one->section, one->name, NULL);
        if (one->param == key && g_str_equal(place, section))
            return one->value;
    }
    return key->fallback;
}

/* False if the draft has the key already, or is invalid with it. */
static bool write_default(Draft *draft, const Subject *subject, const char *section, const Param *key,
                          const char *value)
{
    guint before = draft->sets->len;
    if (is_call(subject)) {
        const char *call = value_in(draft, section, "latency");
        if (!g_str_has_prefix(call, subject->kind->name))
            return false;
        if (strchr(call, '(')[1] == ')')
            draft_set(draft, "network.latency=%s(%s = %s)", subject->kind->name, key->name, value);
        else
            draft_set(draft, "network.latency=%.*s, %s = %s)", (int)strlen(call) - 1, call, key->name, value);
    } else {
        if (value_in(draft, section, key->name) || ends_spread_start(draft, subject, key) ||
            replaces_recovery(draft, section, key) || makes_event(draft, section, key, value) ||
            adds_headers(draft, key))
            return false;
        draft_set(draft, "%s.%s=%s", section, key->name, value);
    }
    return draft_keep(draft, before);
}

/* Takes a key out of the draft, if it stays valid. */
static void omit(Draft *draft, const Subject *subject, const char *section, const Param *key)
{
    g_autofree char *pattern = is_call(subject)
                                   ? g_strdup_printf(", %s = [^,)]*|(?<=\\()%s = [^,)]*(, )?", key->name, key->name)
                                   : g_strdup_printf("^\\Q%s.%s=\\E.*", section, key->name);
    g_autoptr(GRegex) written = g_regex_new(pattern, 0, 0, NULL);
    g_auto(Draft) without = draft_new("", 0, 0, 0);
    for (guint i = 0; i < draft->sets->len; i++) {
        g_autofree char *rest = g_regex_replace_literal(written, draft->sets->pdata[i], -1, 0, "", 0, NULL);
        if (*rest)
            draft_set(&without, "%s", rest);
    }
    g_autoptr(Plan) plan = draft_plan(&without);
    if (!plan)
        return;
    g_ptr_array_unref(draft->sets);
    draft->sets = g_ptr_array_ref(without.sets);
}

static bool has_default(const Param *key)
{
    return key->fallback && *key->fallback;
}

/* Draws a value for the key, and keeps it if a warning says that it has no effect. */
static void write_idle(Draft *draft, const Subject *subject, const char *section, const Param *key)
{
    if (is_call(subject) || value_in(draft, section, key->name))
        return;
    guint before = draft->sets->len;
    draw_key(draft, section, key);
    g_autoptr(Plan) plan = draft_plan(draft);
    g_autofree char *name = g_strconcat(section, ".", key->name, NULL);
    if (!plan || !warns_about(plan, name))
        draft_undo(draft, before);
}

static void print_difference(const char *a, const char *b)
{
    size_t at = 0;
    while (a[at] && a[at] == b[at])
        at++;
    while (at && a[at - 1] != '\n')
        at--;
    g_test_message("%.*s became %.*s", (int)strcspn(a + at, "\n"), a + at, (int)strcspn(b + at, "\n"), b + at);
}

/* Fails if the rows are not `plain`, and names the settings after the first `before` that change them alone. */
static void assert_unchanged(Draft *draft, guint before, const char *plain)
{
    if (draft->sets->len == before)
        return;
    g_autofree char *written = rows_of(draft);
    g_autoptr(GPtrArray) added = g_ptr_array_new_with_free_func(g_free);
    if (g_strcmp0(plain, written) != 0) {
        print_difference(plain, written ? written : "");
        test_fail_printf("the last %u settings change the result: %s", draft->sets->len - before, culprit);
        for (guint i = before; i < draft->sets->len; i++)
            g_ptr_array_add(added, g_strdup(draft->sets->pdata[i]));
    }
    draft_undo(draft, before);
    for (guint i = 0; i < added->len; i++) {
        draft_set(draft, "%s", (const char *)added->pdata[i]);
        g_autofree char *single = draft_keep(draft, before) ? rows_of(draft) : g_strdup(plain);
        if (g_strcmp0(plain, single) != 0)
            g_test_message("%s changes the result", (const char *)added->pdata[i]);
        draft_undo(draft, before);
    }
}

/* Removes the keys whose default it has written from `open`. */
static void compare(Draft *draft, const Subject *subject, const char *section, GPtrArray *open)
{
    guint before = draft->sets->len;
    g_autofree char *plain = rows_of(draft);
    if (!plain)
        return;

    g_autoptr(Plan) plan = draft_plan(draft);
    for (const Param *p = subject->params; p->type; p++)
        if (has_default(p) && write_default(draft, subject, section, p, default_in(plan->scenarios[0], section, p)))
            g_ptr_array_remove(open, (gpointer)p);
    assert_unchanged(draft, before, plain);
    for (const Param *p = subject->params; p->type; p++)
        write_idle(draft, subject, section, p);
    assert_unchanged(draft, before, plain);
}

/* True for a key that must be written wherever it is allowed. */
static bool is_required(const Subject *subject, const Param *key)
{
    return subject->kind && strcmp(subject->kind->name, "region") == 0 && strcmp(key->name, "radius") == 0;
}

static void defaults_change_nothing(gconstpointer data)
{
    const Subject *subject = data;
    g_autoptr(GPtrArray) open = g_ptr_array_new();
    for (const Param *p = subject->params; p->type; p++)
        if (has_default(p) && !is_required(subject, p))
            g_ptr_array_add(open, (gpointer)p);
    uint32_t least = (subject->kind ? 3 : 6) * (g_test_slow() ? 10 : 1), compared = 0;
    for (uint32_t attempt = 0; attempt < 30 + 2 * least && (open->len || compared < least); attempt++) {
        g_auto(Draft) draft = draft_new(g_test_get_path(), attempt, 14, attempt % 3 ? 0.25 : 0.02);
        g_autofree char *section = draw_context(&draft, subject, attempt);
        if (!section)
            continue;
        for (guint i = 0; compared && i < open->len; i++)
            omit(&draft, subject, section, open->pdata[i]);
        compare(&draft, subject, section, open);
        compared++;
    }
    for (guint i = 0; i < open->len; i++) {
        g_test_message("no scenario accepts the default of '%s'; add a hint", ((const Param *)open->pdata[i])->name);
        g_test_fail();
    }
}

static void add(const SectionKind *type, const Variant *kind)
{
    Subject subject = { type, kind, kind ? kind->params : type->params };
    bool any = false;
    for (const Param *p = subject.params; p && p->type; p++)
        any |= has_default(p);
    g_autofree char *path = g_strjoin("/", "/defaults", type->name, kind ? kind->name : NULL, NULL);
    if (any)
        g_test_add_data_func_full(path, g_memdup2(&subject, sizeof subject), defaults_change_nothing, g_free);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    for (const SectionKind *type = section_kinds(); type->name; type++) {
        if (!type->affects_runs)
            continue;
        add(type, NULL);
        const Category *category = category_of(type->name);
        for (guint i = 0; category && category->variants[i]; i++)
            add(type, category->variants[i]);
    }
    return g_test_run();
}
