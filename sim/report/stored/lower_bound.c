/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/lower_bound.h"

#include <math.h>

#include "core/declared.h"
#include "core/metric_text.h"
#include "report/format/measure.h"
#include "report/interval/delivery_interval.h"
#include "report/stored/validity.h"
#include "report/stored/final_losses.h"
#include "report/stored/headline.h"
#include "report/stored/latencies.h"
#include "report/stored/query.h"
#include "report/stored/row_facts.h"
#include "scenario/quantity.h"

static double value_of(RunsOfRow runs, const char *metric)
{
    return runs.replication == ALL_RUNS ? samples_sums(runs.samples, runs.row, metric).mean
                                        : samples_named_at(runs.samples, runs.row, metric, runs.replication);
}

/* True for a time per call or message that kept growing in most runs. */
static bool time_is_growing(const char *metric, RunsOfRow runs)
{
    const char *growing = metric_text(measure_find(metric), METRIC_GROWING_SHARE);
    return growing && measure_is_built_in(growing) && value_of(runs, measure_of_same_part(growing, metric)) > 0.5;
}

/* True for a time that counts only the nodes that were reached, if those still waiting would raise it. */
static bool time_omits_receivers(const char *metric, RunsOfRow runs)
{
    const MetricCases *cases = metric_cases(measure_find(metric));
    return cases && measure_is_time(metric) && is_delivery_ratio(cases->share) &&
           value_of(runs, ratio_with_late(runs.samples, measure_of_same_part(cases->share, metric))) < 1;
}

/* True for the length of a gap or outage that had not ended in some run. */
static bool time_is_unended(const char *metric, RunsOfRow runs)
{
    const MetricName *declared = measure_find(metric);
    const char *open = metric_text(declared, METRIC_OPEN_SHARE);
    const char *ended = metric_text(declared, METRIC_ENDED_SHARE);

    if (open && measure_is_built_in(open))
        return value_of(runs, measure_of_same_part(open, metric)) > 0;
    return ended && value_of(runs, ended) < 1;
}

bool time_lacks_end(const char *metric, RunsOfRow runs)
{
    const MetricName *declared = measure_find(metric);
    if (!metric_text(declared, METRIC_UNENDED))
        return false;

    const MetricCases *cases = metric_cases(declared);
    return time_is_unended(metric, runs) || (cases && value_of(runs, cases->share) < 1);
}

/* ---- rows ---- */

static bool ratio_has_misses(const char *metric, RunsOfRow runs)
{
    /* A copy that is pending after its deadline cannot raise a ratio in time. */
    if (value_of(runs, "pending_in_time") == 0 && !counts_late_copies(metric))
        return false;

    const char *whole = counts_late_copies(metric) ? ratio_with_late(runs.samples, "delivery_ratio") : "delivery_ratio";
    return is_delivery_ratio(metric) && !g_str_has_prefix(metric, HEADLINE_BEFORE) && value_of(runs, metric) < 1 &&
           !(value_of(runs, whole) == 1);
}

/* True if most runs have a saturated link or processor that falls behind, and none whose queue is full. */
static bool queues_keep_growing(const Samples *samples, RowId row)
{
    guint count;
    const Sample *runs = samples_of_named(samples, row, "overloaded_nodes", &count);

    guint growing = 0;
    for (guint i = 0; i < count; i++)
        growing += runs[i].value > 0 && !(samples_named_at(samples, row, "overflowing_nodes", runs[i].replication) > 0);

    return 2 * growing > count && measure_is_built_in("overloaded_nodes");
}

/* True if the recorded series of a latency is as low in the second half of the stream as in the first.  A few slow
 * receivers hardly move a mean, so the maximum stands for it. */
static bool series_is_steady(const Samples *samples, RowId row, const char *metric)
{
    static const char sql[] = "SELECT avg(value) FILTER (WHERE time_s > ?7) / avg(value) FILTER (WHERE time_s <= ?7) "
                              "FROM run CROSS JOIN series ON series.run = run.id "
                              "WHERE name = ?4 AND " QUERY_ROW;
    const double noise = 0.01;
    bool is_percentile = metric_text(measure_find(metric), METRIC_PERCENTILE) != NULL;
    const char *maximum = measure_of_same_part("latency_max_ms", metric);
    g_autoptr(sqlite3_stmt) growth = query_of_row(samples, row, sql, is_percentile ? metric : maximum);

    DueTimes stream = row_facts(samples, row)->stream;
    sqlite3_bind_double(growth, 7, (stream.first + stream.last) / 2);
    return sql_next(growth) && fabs(query_number(growth, 0) - 1) < noise;
}

/* A longer stream cannot raise the latency of a failure which has ended. */
bool latency_keeps_growing(const Samples *samples, RowId row, const char *metric)
{
    const MetricName *declared = measure_find(metric);
    if (!metric_is_delivery_latency(declared) || !queues_keep_growing(samples, row))
        return false;

    const RowFacts *facts = row_facts(samples, row);
    if (g_str_equal(metric_cases(declared)->share, HEADLINE_OF_FAILURE) && facts->during.last < facts->stream.last)
        return false;

    return !series_is_steady(samples, row, metric);
}

Bound row_bound(const Samples *samples, RowId row, const char *metric)
{
    const Validity *validity = validity_of(samples, row);
    RunsOfRow runs = { samples, row, ALL_RUNS };

    if (validity->lacks_rounds && metric_is(measure_find(metric), METRIC_IN_COST_WINDOW) && !measure_is_share(metric))
        return BOUND_ROUNDS_LEFT;
    if (time_is_growing(metric, runs))
        return BOUND_BACKLOG;
    if (is_any_interruption(metric))
        return final_losses_persist(unended_of_row(samples, row, metric).losses) ? BOUND_GROWING : BOUND_NONE;
    if (time_is_unended(metric, runs))
        return BOUND_UNENDED;
    if (validity->ended_early && (time_omits_receivers(metric, runs) || ratio_has_misses(metric, runs)))
        return BOUND_PENDING;
    return latency_keeps_growing(samples, row, metric) ? BOUND_QUEUEING : BOUND_NONE;
}
