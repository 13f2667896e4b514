/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/departures.h"

#include <math.h>
#include <stdlib.h>

#include "core/compare.h"
#include "report/format/measure.h"
#include "report/stored/headline.h"
#include "report/stored/late_copies.h"

#define DEPARTED "missed_by_departure"
#define WHOLE "delivery_ratio"

static bool applies_to(const char *share)
{
    g_autofree char *base = measure_base(share);
    static const char *const ratios[] = {
        WHOLE, HEADLINE_WORST, HEADLINE_OF_FAILURE, "arrival_ratio", "arrival_ratio_worst", "arrival_ratio_failure",
        NULL
    };
    return g_strv_contains(ratios, base) && measure_is_built_in(base) && measure_is_built_in(DEPARTED);
}

/* `other_misses` are those of the whole run.  If they are unknown, the ratio stays. */
static double ratio_without_departures(double ratio, double delivered, double other_misses)
{
    return fmax(ratio, delivered / (delivered + other_misses));
}

static double other_misses_in(const Samples *samples, RowId row, uint32_t replication)
{
    guint count;
    const Sample *runs = samples_of_named(samples, row, ratio_with_late(samples, WHOLE), &count);
    const Sample *run = count ? bsearch(&replication, runs, count, sizeof *runs, compare_u32) : NULL;
    double departed = samples_named_at(samples, row, DEPARTED, replication);

    return run && departed > 0 ? run->denominator - run->numerator - departed : NAN;
}

double share_without_departures(const Samples *samples, RowId row, guint share)
{
    double mean = samples_mean(samples, row, share).value;
    if (!(mean < 1) || !(samples_value(samples, row, DEPARTED) > 0) || !applies_to(samples_metric(samples, share)))
        return mean;

    guint count;
    const Sample *runs = samples_of(samples, row, share, &count);
    double sum = 0;
    for (const Sample *run = runs; run < runs + count; run++) {
        double other_misses = other_misses_in(samples, row, run->replication);
        sum += ratio_without_departures(run->value, run->numerator, other_misses);
    }
    return sum / count;
}

double expected_without_departures(const Samples *samples, RowId row, const char *share, const Sample *run)
{
    if (!applies_to(share) || samples_find(samples->metrics, DEPARTED) < 0)
        return run->denominator;
    return fmin(run->denominator, run->numerator + other_misses_in(samples, row, run->replication));
}
