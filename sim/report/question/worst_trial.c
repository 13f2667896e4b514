/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/question/worst_trial.h"

#include <math.h>
#include <string.h>

#include "experiment/pool.h"
#include "experiment/wire.h"

#define DELIVERIES_MOST 2e6     /* a larger run records the deliveries of one publication only */

typedef struct {
    const Trials *trials;
    Trial *list;
    uint32_t count, next;
    bool whole;                 /* the result keeps its overlay and deliveries */
    RunResult *kept;
} Batch;

/* ---- the added failure ---- */

typedef struct { const Trials *trials; const Spot *spots; } Added;

static void added_plan(const void *config, FailureScope *scope)
{
    const Added *added = config;
    for (const Spot *spot = added->spots; spot < added->spots + added->trials->size; spot++)
        if (spot->b == NODE_NONE) failure_node_down(scope, spot->a, added->trials->at, SIM_NEVER);
        else failure_link_down(scope, spot->a, spot->b, added->trials->at, SIM_NEVER);
}

static const Failure added_failure = { .variant = { .name = "worst" }, .plan = added_plan };

static RunResult *run_with(const Trials *trials, const Trial *trial, bool overlay, GError **error)
{
    Added added = { trials, trial->spots };
    Part part = { "worst", &added_failure.variant, &added };
    Scenario scenario = *trials->scenario;
    g_autoptr(GPtrArray) parts = g_ptr_array_new();
    g_ptr_array_extend(parts, scenario.failures, NULL, NULL);
    if (trial->spots) g_ptr_array_add(parts, &part);
    scenario.failures = parts;
    uint64_t bytes;
    double messages;
    world_estimate(trials->scenario, &bytes, &messages);
    Recording recording = { .overlay = overlay, .luck = trial->luck,
                            .deliveries = messages > DELIVERIES_MOST ? DELIVERIES_LAST : DELIVERIES_ALL };
    return world_run(&scenario, trials->seed, &recording, error);
}

/* ---- the nodes or links that carry most ---- */

typedef struct { gint64 key; uint64_t load; } Load;

static gint by_publication(gconstpointer a, gconstpointer b)
{
    const DeliveryRow *x = a, *y = b;
    int workload = x->workload == y->workload ? 0 : strcmp(x->workload, y->workload);
    if (workload) return workload;
    if (x->publication != y->publication) return x->publication < y->publication ? -1 : 1;
    if (x->delivered != y->delivered) return x->delivered < y->delivered ? -1 : 1;
    return (x->hops > y->hops) - (x->hops < y->hops);
}

static gint by_load(gconstpointer a, gconstpointer b)
{
    const Load *x = *(Load *const *)a, *y = *(Load *const *)b;
    return x->load != y->load ? (x->load > y->load ? -1 : 1) : (x->key > y->key) - (x->key < y->key);
}

/* Returns an array of Load *: how many deliveries passed each node or link. */
static GPtrArray *loads_count(GArray *deliveries, uint32_t nodes, bool links)
{
    GPtrArray *all = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GHashTable) found = g_hash_table_new(g_int64_hash, g_int64_equal);
    g_autofree uint32_t *behind = g_new0(uint32_t, nodes);
    g_array_sort(deliveries, by_publication);
    for (guint i = deliveries->len; i-- > 0;) {         /* a node comes before the node from which it got its copy */
        const DeliveryRow *row = &g_array_index(deliveries, DeliveryRow, i);
        uint32_t load = behind[row->node] + 1;
        if (row->sender != NODE_NONE) behind[row->sender] += load;
        if (i && (row[-1].publication != row->publication || row[-1].workload != row->workload))
            memset(behind, 0, nodes * sizeof *behind);
        if (links && (row->sender == NODE_NONE || row->sender == row->node)) continue;
        Spot spot = links ? spot_link(row->node, row->sender) : (Spot){ row->node, 0 };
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

/* Replaces the deliveries of a result by the busiest carriers, which travel to the parent as rows of links. */
static void reduce(RunResult *result, uint32_t nodes, bool links)
{
    g_autoptr(GPtrArray) loads = loads_count(result->deliveries, nodes, links);
    g_autofree bool *is_source = g_new0(bool, nodes);
    for (guint i = 0; i < result->publications->len; i++)
        is_source[g_array_index(result->publications, PublicationRow, i).source] = true;
    for (guint i = 0; i < loads->len && result->links->len < TRIAL_CARRIERS; i++) {
        gint64 key = ((const Load *)loads->pdata[i])->key;
        LinkRow row = { (NodeId)(key / nodes), links ? (NodeId)(key % nodes) : NODE_NONE, 0 };
        if (links || !is_source[row.a]) g_array_append_val(result->links, row);
    }
    g_array_set_size(result->deliveries, 0);
    g_array_set_size(result->publications, 0);
}

/* ---- the workers ---- */

static RunResult *work(void *data, uint64_t job, GError **error)
{
    const Batch *batch = data;
    RunResult *result = run_with(batch->trials, &batch->list[job], batch->whole, error);
    if (result && !batch->whole) reduce(result, batch->trials->scenario->nodes, batch->trials->links);
    return result;
}

static bool next(void *data, uint64_t *job)
{
    Batch *batch = data;
    *job = batch->next;
    return batch->next < batch->count && ++batch->next;
}

static PoolVerdict done(void *data, uint64_t job, const RunResult *result, const GError *failure, GError **error)
{
    Batch *batch = data;
    Trial *trial = &batch->list[job];
    if (!result) return g_propagate_error(error, g_error_copy(failure)), POOL_FAILED;
    batch->trials->progress->finished++;
    batch->trials->progress->events += result->event_count;
    if (batch->whole) {
        g_autoptr(GByteArray) bytes = g_byte_array_new();
        wire_write(bytes, result, NULL);
        batch->kept = wire_read(bytes->data, bytes->len, error);
        return batch->kept ? POOL_CONTINUE : POOL_FAILED;
    }
    trial->ratio = result_metric(result, "delivery_ratio");
    trial->latency = fmax(result_metric(result, "latency_mean_ms"), 0);
    trial->carrier_count = result->links->len;
    for (guint i = 0; i < result->links->len; i++) {
        const LinkRow *row = &g_array_index(result->links, LinkRow, i);
        trial->carriers[i] = (Spot){ row->a, row->b };
    }
    return POOL_CONTINUE;
}

static void tick(void *data) { progress_draw(((Batch *)data)->trials->progress); }

static bool batch_run(Batch *batch, GError **error)
{
    Pool pool = { .workers = MIN(batch->trials->workers, batch->count), .data = batch, .work = work, .next = next,
                  .done = done, .tick = tick };
    return !batch->count || pool_run(&pool, error);
}

bool trials_run(const Trials *trials, Trial *list, uint32_t count, GError **error)
{
    return batch_run(&(Batch){ .trials = trials, .list = list, .count = count }, error);
}

RunResult *trial_record(const Trials *trials, const Spot *spots, GError **error)
{
    Batch batch = { .trials = trials, .list = &(Trial){ .spots = (Spot *)spots }, .count = 1, .whole = true };
    if (!batch_run(&batch, error)) g_clear_pointer(&batch.kept, result_free);
    return batch.kept;
}
