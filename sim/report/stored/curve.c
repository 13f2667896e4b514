/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/curve.h"

#include <math.h>
#include <stdlib.h>

#include "core/compare.h"
#include "core/each.h"
#include "metric/window.h"
#include "report/stored/headline.h"
#include "report/stored/vintage.h"
#include "world/observe/measure/histogram_names.h"

#define LONGEST_TIME ((SimTime)(CURVE_NEVER / 2))

static double expected_in(const Samples *samples, RowId row, const char *ratio, uint32_t replication)
{
    guint count;
    const Sample *runs = samples_of_named(samples, row, ratio, &count);
    const Sample *run = count ? bsearch(&replication, runs, count, sizeof *runs, compare_u32) : NULL;
    return run ? run->denominator : NAN;
}

/* A part with all deliveries, such as the only workload, has the histograms of the whole run. */
static const RunTimes *find_of_part(const Samples *samples, RowId row, const char *histogram, const char *metric,
                                    uint32_t replication)
{
    const RunTimes *own = times_find(samples, row, measure_of_same_part(histogram, metric), replication);
    const char *ratio = measure_of_same_part("delivery_ratio", metric);
    if (own ||
        expected_in(samples, row, ratio, replication) != expected_in(samples, row, "delivery_ratio", replication))
        return own;
    return times_find(samples, row, histogram, replication);
}

static RowTimes *curve_read(const Samples *samples, RowId row, const char *metric, const char *histogram)
{
    const char *ratio = ratio_with_late(samples, measure_of_same_part(HEADLINE_WORST, metric));
    RowTimes *curves = row_times_empty(samples_runs(samples, row, ratio));
    curves->totals = g_array_new(FALSE, FALSE, sizeof(double));

    /* The latencies of the whole stream show best where the times lie in a bucket. */
    const RowTimes *stream = times_of_row(samples, row, measure_of_same_part("latency_p50_ms", metric));
    FOR_ITEMS (const Sample, run, curves->cases) {
        const RunTimes *own = find_of_part(samples, row, histogram, metric, run->replication)
                                  ?: find_of_part(samples, row, HISTOGRAM_CURVE, metric, run->replication);
        double total = run_times_count(own);
        if (!own) { /* only a stream that is a single window needs no curve */
            own = times_of_run(stream, run->replication);
            total = run->denominator;
        }

        g_ptr_array_add(curves->runs, (gpointer)own);
        g_array_append_val(curves->totals, total);
    }

    curves->pool = stream->pool ? times_pool(stream, stream->cases) : NULL;
    return curves;
}

const RowTimes *curve_of_row(const Samples *samples, RowId row, const char *metric, bool of_staying)
{
    bool is_of_part = !g_str_equal(measure_of_same_part(HEADLINE_WORST, metric), HEADLINE_WORST);
    if (results_lack(samples, SINCE_CURVE) || (is_of_part && !headline_row_has_event(samples, row)))
        return NULL;

    const char *histogram = of_staying ? HISTOGRAM_CURVE_OF_STAYING : HISTOGRAM_CURVE;
    const RowTimes *curves = times_once(samples, row, metric, histogram, curve_read);
    return curves->pool ? curves : NULL;
}

static double share_within(const RowTimes *curves, SimTime limit)
{
    g_autoptr(GArray) shares = times_within(curves, (double)limit / SIM_MS);
    SampleSums sums = sample_sums((const Sample *)(void *)shares->data, shares->len);
    return sums.value / sums.count;
}

double curve_end(const RowTimes *curves)
{
    return share_within(curves, LONGEST_TIME);
}

double curve_time_to(const RowTimes *curves, double share)
{
    double enough = share * (1 - 1e-12);
    if (!(curve_end(curves) >= enough))
        return INFINITY;

    SimTime too_short = -1, reached = LONGEST_TIME;
    while (reached - too_short > 1) {
        SimTime middle = too_short + (reached - too_short) / 2;
        if (share_within(curves, middle) >= enough)
            reached = middle;
        else
            too_short = middle;
    }
    return (double)reached / SIM_MS;
}

double departures_within(const Samples *samples, RowId row, const char *metric, uint32_t replication, double limit)
{
    return run_times_up_to_bucket(find_of_part(samples, row, HISTOGRAM_DEPARTURE, metric, replication), limit);
}
