/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/goal/time_goal.h"

#include <math.h>

#include "core/declared.h"
#include "core/metric_text.h"
#include "report/interval/delivery_interval.h"
#include "report/judge/departures.h"
#include "report/judge/survivor_bias.h"
#include "report/stored/curve.h"
#include "report/stored/headline.h"
#include "report/stored/times.h"
#include "report/stored/vintage.h"
#include "report/stored/work.h"
#include "scenario/own/time_metrics.h"
#include "world/observe/measure/histogram_names.h"

bool goal_limits_percentile(const Expect *goal)
{
    bool is_maximum = goal->op == EXPECT_LE || goal->op == EXPECT_LT || (goal->op == EXPECT_WITHIN && goal->value <= 0);
    return is_maximum && !goal->against && metric_text(measure_find(goal->metric), METRIC_HISTOGRAM);
}

bool goal_limits_window(const Expect *goal)
{
    return goal_limits_percentile(goal) && measure_find(goal->metric) == measure_find(HEADLINE_LATENCY);
}

bool goal_counts_misses(const Expect *goal, const Samples *samples)
{
    return goal_limits_percentile(goal) && !goal_limits_window(goal) && times_are_stored(samples, goal->metric);
}

static const char *share_of(const char *percentile)
{
    const MetricCases *cases = metric_cases(measure_find(percentile));
    if (!cases)
        return WORK_COMPLETED;
    return measure_of_same_part(cases->share, percentile);
}

Expect goal_as_share(const Expect *goal)
{
    Expect share = *goal;
    if (!goal_limits_percentile(goal))
        return share;

    share.metric = (char *)g_intern_string(share_of(goal->metric));
    share.pooled = true; /* like the percentile */
    share.op = EXPECT_GE;
    share.value = percentile_level(measure_find(goal->metric));
    return share;
}

double goal_time_limit(const Expect *goal)
{
    return goal->op == EXPECT_LT ? goal->value - 1.0 / SIM_MS : goal_most(goal);
}

static bool is_of_stream(const Expect *goal)
{
    return g_strcmp0(metric_text(measure_find(goal->metric), METRIC_HISTOGRAM), HISTOGRAM_LATENCY) == 0;
}

bool goal_lacks_departures(const Expect *goal, const Samples *samples, RowId row)
{
    return results_lack(samples, SINCE_CURVE) && goal_limits_percentile(goal) && is_of_stream(goal) &&
           samples_value(samples, row, "missed_by_departure") > 0;
}

/* Only what has windows has the times of its departures; a phase or a class of the network has not. */
static bool has_departures(const Expect *goal, const Samples *samples)
{
    return !results_lack(samples, SINCE_CURVE) && is_of_stream(goal) &&
           samples_find(samples->metrics, measure_of_same_part(HEADLINE_WORST, goal->metric)) >= 0;
}

/* The cases of a run that count, for a goal without the times of departures. */
static double counted_cases(const Expect *goal, const Samples *samples, RowId row, const Sample *cases, double arrivals)
{
    const char *ratio = share_of(goal->metric);
    double expected = expected_without_departures(samples, row, ratio, cases);

    /* A copy that follows a downtime has no latency, and is no miss. */
    return is_delivery_ratio(ratio) ? expected - (cases->numerator - arrivals) : expected;
}

GArray *goal_shares(const Expect *goal, const Samples *samples, RowId row)
{
    const RowTimes *times = times_of_row(samples, row, goal->metric);
    double limit = goal_time_limit(goal);
    GArray *shares = times_within(times, limit);

    /* Without a ratio, only the whole row shows how many cases are missing. */
    bool has_ratio = metric_cases(measure_find(goal->metric)) != NULL;
    double coverage = has_ratio ? 1 : fmin(caveat_coverage(samples, row, goal->metric), 1);

    for (guint i = 0; i < shares->len; i++) {
        Sample *run = &g_array_index(shares, Sample, i);
        if (has_departures(goal, samples))
            run->denominator -= departures_within(samples, row, goal->metric, run->replication, limit);
        else if (has_ratio)
            run->denominator = counted_cases(goal, samples, row, &g_array_index(times->cases, Sample, i),
                                             run_times_count(times->runs->pdata[i]));
        else
            run->denominator /= fmax(coverage, 1e-9);
        run->value = run->denominator > 0 ? run->numerator / run->denominator : NAN;
    }
    return shares;
}
