/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/source_goal.h"

#include <math.h>
#include <string.h>

#include "core/declared.h"
#include "core/metric_text.h"
#include "report/judge/expectation.h"
#include "report/judge/time_goal.h"

#define SOURCE_UP "source_up_ratio"

const char *goal_source_metric(const Expect *goal)
{
    g_autofree char *name = g_strconcat(SOURCE_UP, strstr(goal->metric, "[workload."), NULL);
    return g_intern_string(name);
}

bool goal_lacks_source(const Expect *goal, double source_up)
{
    if (!(source_up < 1) || goal->against || !measure_is_built_in(SOURCE_UP))
        return false;

    Expect share = goal_as_share(goal);
    const MetricCases *cases = metric_cases(measure_find(share.metric));
    if (cases && (goal->op == EXPECT_LE || goal->op == EXPECT_LT))
        share = (Expect){ .metric = (char *)cases->share, .op = EXPECT_GE, .value = expectation_cases(goal->metric) };

    return metric_text(measure_find(share.metric), METRIC_OF_STREAM) && expectation_holds(&share, 1) &&
           !expectation_holds(&share, source_up);
}

double goal_source_up(const Expect *goal, const Samples *samples, RowId row)
{
    Estimate ratio = samples_named(samples, row.variant, row.point, goal_source_metric(goal));
    return ratio.count ? ratio.least : NAN;
}

char *goal_source_text(const Expect *goal, const Samples *samples, RowId row)
{
    Estimate ratio = samples_named(samples, row.variant, row.point, goal_source_metric(goal));
    g_autofree char *percent = digits_format("%.3g", 100 * (1 - ratio.least));
    return g_strdup_printf("no source was up for %s %% of the publications%s", percent,
                           ratio.least < ratio.most ? " in one run" : "");
}
