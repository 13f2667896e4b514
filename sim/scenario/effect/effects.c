/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/effect/effects.h"

#include <string.h>

#include "core/condition.h"
#include "core/duration.h"
#include "core/fault.h"
#include "core/intern.h"
#include "core/line_map.h"
#include "core/owner.h"
#include "core/warning.h"
#include "failure/link_cut.h"
#include "scenario/edit.h"
#include "scenario/layers.h"
#include "scenario/sets/sets.h"

/* A line of the scenario, or an option --set, that may have no effect. */
typedef struct {
    int line;
    const char *title, *key;

    /* Where the user has written it.  Joined files repeat a line for each variant of its file. */
    const char *file; /* NULL unless files are joined */
    int written_line;

    char *why;          /* why it has no effect in the first scenario; NULL: it has one in some scenario */
    bool has_no_nodes;  /* no node takes the key, which is no surprise at the ends of a sweep of node sets */
    bool is_mild;       /* it gets a note, not a warning */
    bool is_of_failure; /* `why` is a sentence about the whole section */

    /* empty unless there is a sweep */
    GArray *idle, *active; /* the scenarios (guint) in which it has no effect, and an effect */
    GPtrArray *reasons;    /* for each idle one, its `why`; they are interned */
} Finding;

typedef struct {
    Owner *owner;
    GHashTable *findings; /* set of Finding * */
    GPtrArray *order;     /* the same, in the order in which they were found */
    bool by_row;          /* each scenario is recorded, also if the line has an effect in another */
    guint row;            /* the scenario that is being checked */
    const LineMap *map;   /* NULL unless files are joined */
} Findings;

static guint finding_hash(gconstpointer data)
{
    const Finding *finding = data;
    return (guint)finding->written_line + g_str_hash(finding->title) + g_str_hash(finding->key ? finding->key : "");
}

static gboolean finding_equal(gconstpointer a, gconstpointer b)
{
    const Finding *x = a, *y = b;
    bool is_one_line = x->written_line == y->written_line && g_strcmp0(x->file, y->file) == 0;
    return is_one_line && strcmp(x->title, y->title) == 0 && g_strcmp0(x->key, y->key) == 0;
}

static Finding with_origin(const Findings *findings, Finding line)
{
    line.written_line = line.line;
    if (findings->map && line.line) {
        LineOrigin origin = line_map_find(findings->map, line.line, NULL, NULL);
        line.file = origin.path;
        line.written_line = origin.line;
    }
    return line;
}

/* True if further scenarios cannot change what is said about the line. */
static bool is_decided(const Findings *findings, const Finding *line)
{
    Finding wanted = with_origin(findings, *line);
    const Finding *known = g_hash_table_lookup(findings->findings, &wanted);
    return known && !known->why && !findings->by_row;
}

/* Records the finding for one scenario, and takes line.why. */
static void record(Findings *findings, Finding line)
{
    g_autofree char *why = g_steal_pointer(&line.why);
    line = with_origin(findings, line);
    Finding *known = g_hash_table_lookup(findings->findings, &line);
    if (!known) {
        known = owner_take_with(findings->owner, g_memdup2(&line, sizeof line), g_free);
        known->why = owner_take(findings->owner, g_strdup(why));
        known->idle = owner_array(findings->owner, guint);
        known->active = owner_array(findings->owner, guint);
        known->reasons = owner_pointers(findings->owner);
        g_hash_table_add(findings->findings, known);
        g_ptr_array_add(findings->order, known);
    }

    if (!why)
        known->why = NULL;
    known->is_mild |= line.is_mild;
    if (!findings->by_row || !line.key || line.has_no_nodes)
        return;

    g_array_append_val(why ? known->idle : known->active, findings->row);
    if (why)
        g_ptr_array_add(known->reasons, (char *)g_intern_string(why));
}

/* Returns NULL if the condition holds.  Free the text. */
static char *unmet_text(const Subject *subject, const char *when)
{
    if (!when || condition_holds(subject, when))
        return NULL;

    g_autofree char *text = key_condition_text(when);
    return g_strdup_printf("has no effect; it applies only if %s", text);
}

/* Returns the message for the first condition of the key that does not hold; NULL if all hold.  Free it. */
static char *unmet_condition(const Subject *subject, const Param *param, bool *is_mild)
{
    const char *when;
    for (unsigned i = 0; (when = key_condition(param, i)); i++) {
        g_autofree char *text = unmet_text(subject, when);
        const char *instead = key_fact_value(param, KEY_INSTEAD);
        if (text)
            return g_strconcat(text, instead ? "; " : NULL, instead, NULL);
    }

    char *text = unmet_text(subject, key_fact_value(param, KEY_MATTERS_IF));
    *is_mild |= text != NULL;
    return text;
}

/* Says why the key `at` of a failure comes too late; NULL if it does not. */
static char *late_start_reason(const Subject *subject, Setting at)
{
    double earliest = 0;
    if (at.param->type == PARAM_DURATION)
        earliest = (double)*(const SimTime *)at.field;
    else if (at.param->type == PARAM_DURATION_LAW)
        earliest = distribution_least(at.field);
    if (subject->scenario->end < 0 || earliest <= (double)subject->scenario->end)
        return NULL;
    if (part_has_trait(subject->scenario, subject->part, TRAIT_HAS_HISTORY)) /* nodes are down until they arrive */
        return NULL;

    g_autofree char *end = duration_instant(subject->scenario->end);
    if (subject->scenario->settings.drain_is_auto)
        return g_strdup_printf("the failure has no effect, because it begins after the run ends (%s), unless "
                               "deliveries are still pending then; use an earlier time or set a duration",
                               end);
    return g_strdup_printf("the failure has no effect, because it begins after the run ends (%s); use an earlier time "
                           "or a longer duration",
                           end);
}

#define REPLACED "has no effect, because all %s take this key from a %ssection [nodes]"

/* Says why a key of the protocol has no effect on the nodes that take it from the set `giver` (-1: from [protocol]). */
static char *protocol_key_idle_reason(const Scenario *scenario, const Param *param, int giver, Finding *line)
{
    char *why = NULL;
    Subject subject = subject_unnamed(scenario, "protocol");
    for (guint i = 0; (subject.part = scenario_protocol_part(scenario, i)); i++) {
        if (scenario_set_of_key(scenario, i, param) != giver)
            continue;
        g_free(why);
        if (!(why = unmet_condition(&subject, param, &line->is_mild)))
            return NULL;
    }
    if (why)
        return why;

    line->has_no_nodes = true;
    return g_strdup_printf(REPLACED, giver < 0 ? "nodes" : "nodes of the set", giver < 0 ? "" : "later ");
}

/* The same for a key of the access link.  `giver` is the section that has it. */
static char *link_key_idle_reason(const Scenario *scenario, const Param *param, const NetworkSettings *giver)
{
    const void *own = (const char *)giver + param->offset, *law;
    for (guint i = 0; (law = scenario_link_value(scenario, param->offset, i)); i++)
        if (law == own)
            return NULL;

    bool base = giver == &scenario->network;
    return g_strdup_printf(REPLACED, base ? "nodes" : "nodes of the set", base ? "" : "later ");
}

/* Checks a key that sets of nodes can have, in whichever section it stands.  Returns false for other keys. */
static bool check_key_of_sets(Findings *findings, const Subject *subject, const Entry *entry)
{
    const Scenario *scenario = subject->scenario;
    Vocabulary words = section_vocabulary(subject->section);
    int giver = section_borrows(words.kind) ? node_set_index(scenario->sets, subject->section->name) : -1;
    const char *key = vocabulary_enter(&words, entry->key);
    bool of_link = words.kind->params == network_params, of_protocol = words.kind->params == protocol_params;
    const Param *param = params_find(of_link ? network_params : scenario->protocol.variant->params, key);
    if (!param || !(of_protocol || (of_link && key_is(param, KEY_MAY_DIFFER))))
        return false;

    const NodeSet *set = giver < 0 ? NULL : &scenario->sets->list[giver];
    Finding line = { .line = entry->line, .title = subject->section->title, .key = entry->key };
    if (is_decided(findings, &line))
        return true;

    line.has_no_nodes = of_link || (set && !set->size);
    if (set && !set->size)
        line.why = g_strdup("has no effect, because the set has no nodes");
    else if (of_link)
        line.why = link_key_idle_reason(scenario, param, set ? &set->network : &scenario->network);
    else
        line.why = protocol_key_idle_reason(scenario, param, giver, &line);
    record(findings, line);
    return true;
}

/* The tasks of a job array switch `precision` or `auto` off with --set, which cannot remove the keys that go with them. */
static bool is_switched_off(const Section *section, const Param *param)
{
    if (!param || strcmp(section->kind, "scenario") != 0)
        return false;

    const Entry *precision = section_entry(section, "precision"),
                *replications = section_entry(section, "replications");
    bool lacks_precision = precision && precision->layer == LAYER_SET;
    if (g_str_equal(param->name, "replications-max"))
        return lacks_precision || (replications && replications->layer == LAYER_SET);
    return lacks_precision && g_str_equal(param->name, "precision-metric");
}

static void check_keys(Findings *findings, const Subject *subject)
{
    const Section *section = subject->section;
    FOR_ENTRIES (entry, section) {
        if (check_key_of_sets(findings, subject, entry))
            continue;

        Setting setting = subject_setting(subject, entry->key);
        bool begins = setting.param && strcmp(section->kind, "failure") == 0 && strcmp(entry->key, "at") == 0;
        Finding line = { .line = entry->line, .title = section->title, .key = entry->key, .is_of_failure = begins };
        bool is_conditional =
            key_condition(setting.param, 0) || (setting.param && key_is(setting.param, KEY_MATTERS_IF));
        if ((!begins && !is_conditional) || is_decided(findings, &line) || is_switched_off(section, setting.param))
            continue;

        line.why =
            begins ? late_start_reason(subject, setting) : unmet_condition(subject, setting.param, &line.is_mild);
        record(findings, line);
    }
}

/* Adds the groups that the keys of these sections name to the set `used`. */
static void groups_collect(const GPtrArray *parts, GHashTable *used)
{
    FOR_PARTS (part, parts) {
        for (const Param *p = part->variant->params; p && p->type; p++) {
            const void *field = (const char *)part->config + p->offset;
            char *group = NULL;
            if (p->type == PARAM_NODES && ((const Nodes *)field)->kind == NODES_MEMBERS)
                group = ((const Nodes *)field)->group;
            else if (p->type == PARAM_TEXT && strcmp(p->name, "group") == 0)
                group = *(char *const *)field;
            if (group)
                g_hash_table_add(used, group);
        }

        const GArray *links = link_cut_set_links(part->variant, part->config);
        for (guint k = 0; links && k < 2 * links->len; k++) {
            const Nodes *end = &g_array_index(links, SetLink, k / 2).ends[k % 2];
            if (end->kind == NODES_MEMBERS)
                g_hash_table_add(used, end->group);
        }
    }
}

static void check_group(Findings *findings, const Subject *subject, GHashTable *used)
{
    const Group *group = subject->config;
    Finding line = { .line = subject->section->line, .title = subject->section->title };
    if (!g_hash_table_contains(used, group->name) && group->overlay != GROUP_MEMBERS_ONLY &&
        !scenario_protocol(subject->scenario)->publishes)
        line.why = g_strdup_printf("has no effect, because nothing is published to this group; set group = %s in a "
                                   "[workload] section",
                                   group->name);
    record(findings, line);
}

/* Describes section number `index` of its type.  `model` is its index among those of all communication models. */
static Subject subject_of(const Scenario *scenario, const Section *section, guint index, guint model)
{
    Subject subject = { .scenario = scenario };
    if (section->type->model)
        subject.part = scenario->models->pdata[model];
    else if (strcmp(section->kind, "workload") == 0 || strcmp(section->kind, "failure") == 0)
        subject.part = scenario_parts_of(scenario, section->type)->pdata[index];
    else if (strcmp(section->kind, "link") == 0)
        subject.config = &scenario->network.links[index];
    else if (strcmp(section->kind, "group") == 0)
        subject.config = scenario->groups->pdata[index];
    else if (section_borrows(section->type))
        subject.config = &scenario->sets->list[index];
    else
        subject = subject_unnamed(scenario, section->kind);

    subject.params = section->type->params;
    subject.section = section;
    return subject;
}

static void check_scenario(Findings *findings, const Scenario *scenario, const Ini *setting)
{
    g_autoptr(GHashTable) used = g_hash_table_new(g_str_hash, g_str_equal);
    if (scenario->groups->len) {
        groups_collect(scenario->workloads, used);
        groups_collect(scenario->failures, used);
        groups_collect(scenario->models, used);
    }

    /* The parts of a scenario are sorted by the type of their section, and then in the order of the file. */
    guint count[SECTION_KINDS] = { 0 }, first[SECTION_KINDS] = { 0 };
    const SectionKind *types = section_kinds();
    for (guint i = 0; i < setting->sections->len; i++)
        count[((const Section *)setting->sections->pdata[i])->type - types]++;
    for (guint t = 0, before = 0; types[t].name; t++) {
        first[t] = before;
        before += types[t].model ? count[t] : 0;
        count[t] = 0;
    }

    FOR_SECTIONS (section, setting->sections) {
        guint t = (guint)(section->type - types), index = count[t]++;
        Subject subject = subject_of(scenario, section, index, first[t] + index);
        check_keys(findings, &subject);
        if (strcmp(section->kind, "group") == 0)
            check_group(findings, &subject, used);
    }
}

/* Returns the findings (Finding *), which belong to `owner`. */
static GPtrArray *find_all(Owner *owner, Scenario *const *scenarios, const GPtrArray *settings, bool by_row,
                           Faults *idle)
{
    g_autoptr(GHashTable) set = g_hash_table_new(finding_hash, finding_equal);
    Findings findings = { owner, set, owner_pointers(owner), by_row, 0, faults_line_map(idle) };
    for (; findings.row < settings->len; findings.row++)
        check_scenario(&findings, scenarios[findings.row], settings->pdata[findings.row]);

    FOR_POINTERS (const Finding, finding, findings.order)
        if (finding->why && !finding->is_mild)
            faults_add(idle, finding->line, finding->title, finding->key, "%s", finding->why);
    return findings.order;
}

Faults *edited_ineffective_keys(const Edited *edited)
{
    Faults *idle = faults_new("");
    g_autoptr(Owner) owner = owner_new();
    GPtrArray *settings = owner_pointers(owner);
    g_ptr_array_add(settings, edited->setting);
    (void)find_all(owner, &edited->scenario, settings, false, idle);
    return idle;
}

GPtrArray *effects_idle_keys(const Plan *plan, uint32_t variant)
{
    if (!plan->layers) /* a plan that was not read from a file has no written keys */
        return g_ptr_array_new();

    g_autoptr(Faults) ignored = faults_new("");
    g_autoptr(GPtrArray) settings = g_ptr_array_new_with_free_func((GDestroyNotify)ini_free);
    for (uint32_t p = 0; p < plan->point_count; p++)
        g_ptr_array_add(settings, layers_merge(plan->layers, variant, plan->points[p].values, ignored));

    Scenario *const *scenarios = &plan->scenarios[(size_t)variant * plan->point_count];
    g_autoptr(Owner) owner = owner_new();
    const GPtrArray *all = find_all(owner, scenarios, settings, false, ignored);

    GPtrArray *keys = g_ptr_array_new();
    FOR_POINTERS (const Finding, finding, all)
        if (finding->why && finding->key && !finding->is_of_failure)
            g_ptr_array_add(keys, (gpointer)intern_taken(g_strconcat(finding->title, ".", finding->key, NULL)));
    return keys;
}

void effects_check_plan(const Plan *plan, const GPtrArray *settings, Faults *faults)
{
    g_autoptr(Owner) owner = owner_new();
    const GPtrArray *all = find_all(owner, plan->scenarios, settings, plan->point_count > 1, faults_warnings(faults));

    /* A question for `choose` is checked with a protocol that only stands in. */
    const Entry *kind = ini_entry(settings->pdata[0], "protocol", NULL, "kind");
    bool has_own_protocol = !kind || kind->layer != LAYER_SET;

    FOR_POINTERS (const Finding, finding, all) {
        if (finding->why && finding->is_mild && has_own_protocol)
            faults_add(faults_notes(faults), finding->line, finding->title, finding->key, "%s", finding->why);

        guint first;
        g_autofree char *rows = swept_rows_text(plan, finding->idle, finding->active, &first);
        if (rows)
            faults_add(faults_notes(faults), finding->line, finding->title, finding->key, "in %s, %s%s", rows,
                       finding->is_of_failure ? "" : "this key ", (char *)finding->reasons->pdata[first]);
    }
}
