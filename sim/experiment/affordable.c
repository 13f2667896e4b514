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

static Pilot pilot_read(sqlite3 *db, const Plan *plan, uint32_t replications)
{
    static const char sql[] =
        "SELECT id, (SELECT value FROM metric WHERE metric.run = run.id AND name = 'events_total'),"
        "  (SELECT deterministic FROM run_facts WHERE run_facts.run = run.id) "
        "FROM run WHERE status = 'done' AND replication < ?";
    g_autoptr(sqlite3_stmt) row = sql_prepare(db, sql);
    sqlite3_bind_int64(row, 1, replications);

    Pilot pilot = { 0 };
    while (sql_next(row)) {
        if (sqlite3_column_type(row, 1) == SQLITE_NULL)
            continue;

        uint64_t id = (uint64_t)sqlite3_column_int64(row, 0);
        const Scenario *scenario = plan->scenarios[(id - 1) % numbering_groups(plan)];
        pilot.runs++;
        pilot.exact_runs += sqlite3_column_int(row, 2) == 1;
        pilot.cost += RUN_COST + sqlite3_column_double(row, 1) * (scenario->models->len ? MODEL_EVENT_COST : 1);
    }
    return pilot;
}

uint32_t affordable_replications(sqlite3 *db, const Plan *plan)
{
    if (!replications_are_auto(plan))
        return plan->replications;

    uint32_t first = MIN(plan->replications, REPLICATIONS_DEFAULT);
    Pilot pilot = pilot_read(db, plan, first);
    if (pilot.runs < first * numbering_groups(plan))
        return 0;
    if (pilot.exact_runs == pilot.runs)
        return plan->replications;

    uint32_t count = plan->replications;
    for (size_t i = 0; i < G_N_ELEMENTS(steps); i++)
        if (steps[i] * pilot.cost <= (double)BUDGET * first)
            count = MAX(count, steps[i]);
    return MIN(count, replications_most(plan));
}
