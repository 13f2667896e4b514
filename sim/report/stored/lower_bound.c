/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/lower_bound.h"

#include <math.h>
#include <string.h>

#include "core/declared.h"
#include "core/metric_text.h"
#include "report/format/measure.h"
#include "report/interval/delivery_interval.h"
#include "world/result.h"

double metric_in_result(const void *runs, const char *metric)
{
    return result_metric(runs, metric);
}

double metric_in_stored_run(const void *runs, const char *metric)
{
    const RunOfRow *run = runs;
    int index = samples_find(run->samples->metrics, metric);
    if (index < 0)
        return NAN;
    return samples_at(run->samples, run->row.variant, run->row.point, (guint)index, run->replication);
}

bool time_is_growing(const char *metric, MetricLookup *value_of, const void *runs)
{
    const char *growing = metric_text(measure_find(metric), METRIC_GROWING_SHARE);
    if (!growing || !measure_is_built_in(growing))
        return false;

    g_autofree char *share = g_strconcat(growing, strchr(metric, '['), NULL);
    return value_of(runs, share) > 0.5;
}

bool time_omits_receivers(const char *metric, MetricLookup *value_of, const void *runs)
{
    const MetricCases *cases = metric_cases(measure_find(metric));
    if (!cases || !measure_is_time(metric) || !is_delivery_ratio(cases->share))
        return false;

    g_autofree char *share = g_strconcat(cases->share, strchr(metric, '['), NULL);
    return value_of(runs, share) < 1;
}

bool time_is_unended(const char *metric, MetricLookup *value_of, const void *runs)
{
    const MetricName *declared = measure_find(metric);
    const char *open = metric_text(declared, METRIC_OPEN_SHARE);
    const char *ended = metric_text(declared, METRIC_ENDED_SHARE);

    if (open && measure_is_built_in(open))
        return value_of(runs, open) > 0;
    return ended && value_of(runs, ended) < 1;
}

bool time_lacks_end(const char *metric, MetricLookup *value_of, const void *runs)
{
    const MetricName *declared = measure_find(metric);
    if (!metric_text(declared, METRIC_UNENDED))
        return false;

    const MetricCases *cases = metric_cases(declared);
    return time_is_unended(metric, value_of, runs) || (cases && value_of(runs, cases->share) < 1);
}
