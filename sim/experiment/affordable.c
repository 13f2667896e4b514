/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/affordable.h"

#include "experiment/database/sql.h"
#include "experiment/numbering.h"

/* All costs are in events of a multicast run. */
enum {
    BUDGET = 60000000,
    RUN_COST = 20000,     /* to set up and store a run */
    MODEL_EVENT_COST = 5, /* an event of a run with calls or queues */
};

static const uint32_t steps[] = { 20, 50, 100, 200, REPLICATIONS_AUTO_MOST };

/* The finished runs among the first replications. */
typedef struct {
    uint64_t runs;
    uint64_t exact_runs; /* those whose deliveries are the same for every seed */
    double cost;
} Pilot;

static Pilot pilot_read(sqlite3 *db, uint32_t replications)
{
    /* Only the communication models have the metric `packets`. */
    static const char sql[] =
        "SELECT count(events), total(exact), total(?2 + events * iif(has_models, ?3, 1)) FROM (SELECT"
        "  (SELECT value FROM metric WHERE metric.run = run.id AND name = 'events_total') AS events,"
        "  EXISTS (SELECT 1 FROM metric WHERE metric.run = run.id AND name = 'packets') AS has_models,"
        "  (SELECT deterministic FROM run_facts WHERE run_facts.run = run.id) AS exact "
        "FROM run WHERE status = 'done' AND replication < ?1)";
    g_autoptr(sqlite3_stmt) row = sql_prepare(db, sql);
    sqlite3_bind_int64(row, 1, replications);
    sqlite3_bind_int(row, 2, RUN_COST);
    sqlite3_bind_int(row, 3, MODEL_EVENT_COST);
    if (!sql_next(row))
        return (Pilot){ 0 };

    return (Pilot){ .runs = (uint64_t)sqlite3_column_int64(row, 0),
                    .exact_runs = (uint64_t)sqlite3_column_int64(row, 1),
                    .cost = sqlite3_column_double(row, 2) };
}

/* Returns the largest step that fits the budget; 0 if the runs are exact. */
static uint32_t largest_step(const Pilot *pilot, uint64_t rows)
{
    if (!pilot->runs || pilot->exact_runs == pilot->runs)
        return 0;

    double replications = (double)pilot->runs / (double)rows;
    uint32_t count = REPLICATIONS_DEFAULT;
    for (size_t i = 0; i < G_N_ELEMENTS(steps); i++)
        if (steps[i] * pilot->cost <= BUDGET * replications)
            count = steps[i];
    return count;
}

uint32_t affordable_replications(sqlite3 *db, const Plan *plan)
{
    if (!replications_are_auto(plan))
        return plan->replications;

    uint32_t first = MIN(plan->replications, REPLICATIONS_DEFAULT);
    Pilot pilot = pilot_read(db, first);
    if (pilot.runs < first * numbering_groups(plan))
        return 0;

    uint32_t count = largest_step(&pilot, numbering_groups(plan));
    return CLAMP(count, plan->replications, replications_most(plan));
}

uint32_t affordable_estimate(sqlite3 *db, uint64_t rows)
{
    Pilot pilot = pilot_read(db, REPLICATIONS_DEFAULT);
    return largest_step(&pilot, rows);
}
