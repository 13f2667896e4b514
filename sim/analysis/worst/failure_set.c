/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/worst/failure_set.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "core/compare.h"
#include "core/error_pass.h"
#include "report/format/table.h"
#include "scenario/advice.h"
#include "scenario/defaults/transport.h"
#include "scenario/node_names.h"

#define DELIVERIES_MOST 2e6 /* a larger run records the deliveries of one publication only */

enum { BATCH_SIZE = 1024 }; /* the most failure sets whose results are in memory */

/* ---- the added failure ---- */

enum { ADDED_KEYS = 3 };

/* Returns a name that no [failure] section of the scenario has. */
static char *unused_name(const Scenario *scenario)
{
    for (guint number = 1;; number++) {
        g_autofree char *name = number > 1 ? g_strdup_printf("worst%u", number) : g_strdup("worst");
        bool used = false;
        FOR_PARTS (part, scenario->failures)
            used |= strcmp(part->name, name) == 0;
        if (!used)
            return g_steal_pointer(&name);
    }
}

GArray *failure_set_victims(const SearchSpace *target, const GraphElement *spots)
{
    GArray *victims = g_array_new(FALSE, FALSE, sizeof(NodeId));
    for (uint32_t i = 0; !target->links && !target->units && i < target->size; i++)
        g_array_append_val(victims, spots[i].a);

    for (NodeId v = 0; target->units && v < target->units->nodes; v++) {
        GraphElement leader = { target->units->leader[v], NODE_NONE };
        if (bsearch(&leader, spots, target->size, sizeof leader, graph_element_compare))
            g_array_append_val(victims, v);
    }
    return victims;
}

char **failure_set_domains(const SearchSpace *target, const GraphElement *spots)
{
    if (!target->units)
        return NULL;

    const Domains *domains = target->units->domains;
    char **labels = g_new0(char *, target->size + 1);
    for (uint32_t i = 0; i < target->size; i++) {
        g_autofree char *label = domain_label(domains, domains->of_node[spots[i].a]);
        labels[i] = table_clean(label);
    }
    return labels;
}

/* Lists the nodes of whole domains, as in "3..9, 12". */
static void append_ranges(GString *list, const Scenario *scenario, const GArray *victims)
{
    const NodeId *nodes = &g_array_index(victims, NodeId, 0);
    for (guint first = 0, last = 0; first < victims->len; first = ++last) {
        while (last + 1 < victims->len && nodes[last + 1] == nodes[last] + 1)
            last++;

        g_string_append_printf(list, "%s%lu", first ? ", " : "", scenario_node_number(scenario, nodes[first]));
        if (last > first)
            g_string_append_printf(list, "..%lu", scenario_node_number(scenario, nodes[last]));
    }
}

/* Returns the ADDED_KEYS keys of the section. */
static const Edit *added_keys(const SearchSpace *target, const GraphElement *spots, Owner *owner)
{
    GString *list = g_string_new("");
    g_autoptr(GArray) victims = target->units ? failure_set_victims(target, spots) : NULL;
    if (victims)
        append_ranges(list, target->scenario, victims);

    for (uint32_t i = 0; !victims && i < target->size; i++) {
        g_string_append_printf(list, "%s%lu", i ? ", " : "", scenario_node_number(target->scenario, spots[i].a));
        if (target->links)
            g_string_append_printf(list, "-%lu", scenario_node_number(target->scenario, spots[i].b));
    }

    const char *name = owner_take(owner, unused_name(target->scenario));
    const char *listed = owner_take(owner, g_string_free(list, FALSE));
    Edit *keys = owner_alloc(owner, Edit, ADDED_KEYS);
    keys[0] = (Edit){ "failure", name, "kind", target->links ? "link-cut" : "crash", false };
    keys[1] = (Edit){ "failure", name, "at", owner_take(owner, format_duration(target->at)), false };
    keys[2] = (Edit){ "failure", name, target->links ? "links" : "nodes", listed, false };
    return keys;
}

char *failure_set_section(const SearchSpace *target, const GraphElement *spots)
{
    g_autoptr(Owner) owner = owner_new();
    const Edit *keys = added_keys(target, spots, owner);
    GString *text = g_string_new("");
    g_string_printf(text, "[failure %s]\n", keys->name);
    for (int i = 0; i < ADDED_KEYS; i++)
        g_string_append_printf(text, "%s = %s\n", keys[i].key, keys[i].value);

    g_auto(GStrv) domains = failure_set_domains(target, spots);
    g_autofree char *names = domains ? g_strjoinv(", ", domains) : NULL;
    if (names)
        g_string_append_printf(text, "# %s\n", names);
    return g_string_free(text, FALSE);
}

char **failure_set_overrides(const SearchSpace *target, const GraphElement *spots)
{
    const Plan *plan = target->plan;
    g_autoptr(Owner) owner = owner_new();
    const Edit *keys = added_keys(target, spots, owner);
    for (uint32_t i = 0; plan->scenarios[i]; i++) {
        g_autoptr(Edited) edited = plan_edit(plan, i / plan->point_count, i % plan->point_count, keys, ADDED_KEYS);
        if (!edited->scenario)
            return NULL;
    }

    g_autoptr(GStrvBuilder) overrides = g_strv_builder_new();
    for (int i = 0; i < ADDED_KEYS; i++) {
        g_autofree char *override = advice_override(&keys[i]);
        g_strv_builder_add(overrides, override);
    }
    if (target->links)
        transport_keep_under_cut(plan, target->variant * plan->point_count + target->point, overrides);
    return g_strv_builder_end(overrides);
}

/* ---- the nodes or links that carry most ---- */

typedef struct {
    gint64 key;
    uint64_t load;
} Load;

static gint by_publication(gconstpointer a, gconstpointer b)
{
    const DeliveryRow *x = a, *y = b;
    int workload = x->workload == y->workload ? 0 : strcmp(x->workload, y->workload);
    int order = workload ?: COMPARE(x->publication, y->publication);
    return order ?: COMPARE(x->delivered, y->delivered) ?: COMPARE(x->hops, y->hops);
}

static gint by_load(gconstpointer a, gconstpointer b)
{
    const Load *x = *(Load *const *)a, *y = *(Load *const *)b;
    return COMPARE(y->load, x->load) ?: COMPARE(x->key, y->key);
}

/* Returns an array of Load *: how many deliveries passed each node or link, or entered each domain. */
static GPtrArray *loads_count(GArray *deliveries, uint32_t nodes, bool links, const DomainUnits *units)
{
    GPtrArray *all = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GHashTable) found = g_hash_table_new(g_int64_hash, g_int64_equal);
    g_autofree uint32_t *descendants = g_new0(uint32_t, nodes);

    g_array_sort(deliveries, by_publication);
    for (guint i = deliveries->len; i-- > 0;) { /* a node comes before the node from which it got its copy */
        const DeliveryRow *row = &g_array_index(deliveries, DeliveryRow, i);
        uint32_t load = descendants[row->node] + 1;
        if (row->sender != NODE_NONE)
            descendants[row->sender] += load;
        if (i && (row[-1].publication != row->publication || row[-1].workload != row->workload))
            memset(descendants, 0, nodes * sizeof *descendants);
        if (links && (row->sender == NODE_NONE || row->sender == row->node))
            continue;

        NodeId node = units ? units->leader[row->node] : row->node;
        if (units && row->sender != NODE_NONE && units->leader[row->sender] == node)
            continue;

        GraphElement spot = links ? graph_element_link(node, row->sender) : (GraphElement){ node, 0 };
        gint64 key = (gint64)spot.a * nodes + spot.b;
        Load *carrier = g_hash_table_lookup(found, &key);
        if (!carrier) {
            carrier = g_memdup2(&(Load){ key, 0 }, sizeof *carrier);
            g_hash_table_add(found, carrier);
            g_ptr_array_add(all, carrier);
        }
        carrier->load += load;
    }

    g_ptr_array_sort(all, by_load);
    return all;
}

/* Replaces the deliveries of a result by its findings: the busiest carriers, as an array of GraphElement. */
static void reduce(RunResult *result, uint32_t nodes, bool links, const DomainUnits *units)
{
    g_autoptr(GPtrArray) loads = loads_count(result->deliveries, nodes, links, units);
    g_autofree bool *is_source = g_new0(bool, nodes);
    for (guint i = 0; i < result->publications->len; i++)
        is_source[g_array_index(result->publications, PublicationRow, i).source] = true;

    result->findings = g_byte_array_new();
    for (guint i = 0; i < loads->len && result->findings->len < FAILURE_SET_CARRIERS * sizeof(GraphElement); i++) {
        gint64 key = ((const Load *)loads->pdata[i])->key;
        GraphElement spot = { (NodeId)(key / nodes), links ? (NodeId)(key % nodes) : NODE_NONE };
        if (links || !is_source[spot.a])
            g_byte_array_append(result->findings, (const guint8 *)&spot, sizeof spot);
    }

    for (const ResultTable *table = result_tables; table->name; table++)
        if (result_array(result, table) != result->metrics)
            g_array_set_size(result_array(result, table), 0);
}

/* ---- the trials ---- */

typedef struct {
    const SearchSpace *target;
    const GraphElement *spots;
} FailureSetJob;

/* The worker edits the scenario, because the plan keeps the configuration of each edit. */
static RunResult *work(const Trial *trial, GError **error)
{
    const FailureSetJob *job = trial->data;
    const SearchSpace *target = job->target;
    g_autoptr(Owner) owner = owner_new();
    const Edit *keys = added_keys(target, job->spots, owner);
    g_autoptr(Edited) edited = plan_edit(target->plan, target->variant, target->point, keys, ADDED_KEYS);
    if (!edited_check(edited, error))
        return NULL;

    RunResult *result = world_run(edited->scenario, trial->seed, &trial->recording, error);
    if (result && !trial->recording.overlay)
        reduce(result, target->scenario->nodes, target->links, target->units);
    return result;
}

static Trial trial_of(const FailureSetJob *job)
{
    const SearchSpace *target = job->target;
    uint64_t bytes;
    double messages;
    world_estimate(target->scenario, &bytes, &messages);
    return (Trial){ .scenario = target->scenario,
                    .seed = target->seed,
                    .work = job->spots ? work : NULL,
                    .data = job,
                    .recording = { .deliveries = messages > DELIVERIES_MOST ? DELIVERIES_LAST : DELIVERIES_ALL,
                                   .budget = target->budget } };
}

static bool failure_set_read(SearchSpace *target, FailureSet *failure_set, Trial *trial, GError **error)
{
    const RunResult *result = trial->result;
    if (trial->end == TRIAL_FAILED && error_pass_on(&trial->problem, error))
        return false;

    target->too_large += trial->end == TRIAL_TOO_LARGE;
    failure_set->ratio = result ? result_metric(result, "delivery_ratio") : NAN;
    failure_set->latency = result ? fmax(result_metric(result, "latency_mean_ms"), 0) : 0;
    if (!result || !result->findings)
        return true;

    g_assert(result->findings->len <= sizeof failure_set->carriers);
    failure_set->carrier_count = result->findings->len / sizeof(GraphElement);
    memcpy(failure_set->carriers, result->findings->data, result->findings->len);
    return true;
}

static bool batch_run(SearchSpace *target, FailureSet *list, uint32_t count, GError **error)
{
    g_autofree FailureSetJob *jobs = g_new(FailureSetJob, count);
    g_autofree Trial *trials = g_new(Trial, count);
    for (uint32_t i = 0; i < count; i++) {
        jobs[i] = (FailureSetJob){ target, list[i].spots };
        trials[i] = trial_of(&jobs[i]);
        trials[i].recording.protocol_seed = list[i].protocol_seed;
    }

    bool done = trials_run(target->trials, trials, count, error);
    for (uint32_t i = 0; i < count; i++) {
        done = done && failure_set_read(target, &list[i], &trials[i], error);
        trial_clear(&trials[i]);
    }
    return done;
}

bool failure_sets_run(SearchSpace *target, FailureSet *list, uint32_t count, GError **error)
{
    for (uint32_t first = 0; first < count; first += BATCH_SIZE)
        if (!batch_run(target, list + first, MIN(count - first, BATCH_SIZE), error))
            return false;
    return true;
}

RunResult *failure_set_record(const SearchSpace *target, const GraphElement *spots, GError **error)
{
    FailureSetJob job = { target, spots };
    Trial trial = trial_of(&job);
    trial.recording.overlay = true;

    RunResult *result = NULL;
    if (trials_run(target->trials, &trial, 1, error) && !error_pass_on(&trial.problem, error))
        result = g_steal_pointer(&trial.result);
    trial_clear(&trial);
    return result;
}
