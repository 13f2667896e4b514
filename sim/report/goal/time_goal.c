/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/goal/time_goal.h"

#include <math.h>

#include "core/declared.h"
#include "core/metric_text.h"
#include "report/interval/delivery_interval.h"
#include "report/judge/departures.h"
#include "report/judge/survivor_bias.h"
#include "report/stored/times.h"
#include "report/stored/work.h"
#include "scenario/own/time_metrics.h"

bool goal_limits_percentile(const Expect *goal)
{
    bool is_maximum = goal->op == EXPECT_LE || goal->op == EXPECT_LT || (goal->op == EXPECT_WITHIN && goal->value <= 0);
    return is_maximum && !goal->against && metric_text(measure_find(goal->metric), METRIC_HISTOGRAM);
}

bool goal_counts_misses(const Expect *goal, const Samples *samples)
{
    return goal_limits_percentile(goal) && times_are_stored(samples, goal->metric);
}

static const char *share_of(const char *percentile)
{
    const MetricCases *cases = metric_cases(measure_find(percentile));
    if (!cases)
        return WORK_COMPLETED;
    return times_ratio(percentile) ?: measure_of_same_part(cases->share, percentile);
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

/* The longest time that is in time, in ms. */
static double limit_of(const Expect *goal)
{
    return goal->op == EXPECT_LT ? goal->value - 1.0 / SIM_MS : goal_most(goal);
}

GArray *goal_shares(const Expect *goal, const char *percentile, const Samples *samples, RowId row)
{
    const RowTimes *times = times_of_row(samples, row, percentile);
    const char *ratio = share_of(percentile);
    GArray *shares = times_within(times, limit_of(goal));

    /* Without a ratio, only the whole row shows how many cases are missing. */
    bool has_ratio = metric_cases(measure_find(goal->metric)) != NULL;
    double coverage = has_ratio ? 1 : fmin(caveat_coverage(samples, row, goal->metric), 1);

    for (guint i = 0; i < shares->len; i++) {
        Sample *run = &g_array_index(shares, Sample, i);
        const Sample *cases = &g_array_index(times->cases, Sample, i);
        run->denominator = has_ratio ? expected_without_departures(samples, row, ratio, cases)
                                     : run->denominator / fmax(coverage, 1e-9);
        if (is_delivery_ratio(ratio)) /* a copy that follows a downtime has no latency, and is no miss */
            run->denominator -= cases->numerator - run_times_count(times->runs->pdata[i]);
        run->value = run->denominator > 0 ? run->numerator / run->denominator : NAN;
    }
    return shares;
}
