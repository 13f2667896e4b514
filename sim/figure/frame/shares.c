/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Fits an axis to shares that would form one flat line between 0 and 100 %. */
#include <math.h>

#include "core/metric_text.h"
#include "figure/frame/axis.h"
#include "scenario/quantity.h"

#define NEAR 40.0     /* shares within this distance of 0 or 100 % get an axis of their own, % */
#define MOST_STEPS 6  /* between the ends of an axis near 100 % */
#define USED 0.45     /* such shares use at least this part of their axis */
#define EQUAL 1e-7    /* shares that differ less are equal, % */
#define ZERO_ROOM 4.0 /* on a logarithmic axis, 0 stands this factor below the lowest power of ten */

/* The shortfall from 100 % is drawn if it is small (%), and varies by a factor that a linear axis would hide. */
enum { TINY_SHORTFALL = 2, TINY_RATIO = 20 };

#define USED_UNROUNDED (USED + 0.2) /* the same as USED, with a reserve for rounding the ends */
#define LOW_MARGIN 0.02             /* of the range; keeps the lowest mark off the end of the axis */

char *axis_misses_noun(const char *metric)
{
    const char *declared = metric_text(measure_find(quantity_series(metric).like), METRIC_MISSES);
    g_autofree char *object = measure_object(metric);
    if (declared)
        return g_strjoin(", ", declared, object, NULL);

    g_autofree char *noun = measure_noun(metric);
    return g_strconcat("100\u00a0% minus ", noun, NULL);
}

bool axis_show_missed(PlotAxis *axis, const char *metric, const GArray *shares)
{
    const AxisWish *wish = &axis->wish;
    if (!axis->is_share || measure_better(metric) != BETTER_HIGHER)
        return false;
    if (!wish->of_misses && (wish->label || wish->range_key || wish->scale))
        return false;

    Extent missed = EXTENT_EMPTY;
    guint none = 0, some = 0;
    for (guint i = 0; i < shares->len; i++) {
        double value = 100 * (1 - g_array_index(shares, double, i));
        if (value < -EQUAL)
            return false;
        if (value > EQUAL) {
            extent_add(&missed, value);
            some++;
        } else
            none += !isnan(value);
    }

    double ratio = missed.most / missed.least;
    bool needs_log = missed.most <= TINY_SHORTFALL && ratio >= TINY_RATIO;
    if (wish->of_misses ? some == 0 : none > some || !needs_log)
        return false;

    g_autofree char *noun = axis_misses_noun(metric);
    axis_rename(axis, noun);
    axis->missed = true;
    return true;
}

Estimate axis_estimate(const PlotAxis *axis, Estimate share)
{
    if (!axis->missed)
        return share;

    Estimate missed = share;
    missed.value = 100 * fabs(1 - share.value) <= EQUAL ? 0 : 1 - share.value;
    missed.low = share.high > 1 ? 0 : 1 - share.high;
    missed.high = 1 - share.low;
    missed.least = 1 - share.most;
    missed.most = 1 - share.least;
    return missed;
}

static void fit_missed(PlotAxis *axis, const Extent *means, const Extent *bands, PlotSheet *sheet)
{
    double least = fmax(bands->least_positive, means->least_positive / 10);
    axis->log = true;
    axis->data = *bands;
    axis->low = pow(10, floor(log10(least) + 1e-9));
    double power = pow(10, floor(log10(bands->most))), factor = bands->most / power;
    if (factor <= 2)
        axis->high = power * 2;
    else
        axis->high = power * (factor <= 5 ? 5 : 10);
    axis->high = fmin(axis->high, 100);
    axis->low = fmin(axis->low, 10);

    axis->zero = means->least <= 0;
    if (axis->zero)
        axis->low /= ZERO_ROOM;
    if (!sheet)
        return;

    sheet->shows_misses = true;
    plot_sheet_explain(sheet, "The axis shows the shortfall from 100\u00a0%% on a logarithmic scale%s.",
                       axis->zero ? ", with 0 at its end" : "");
    if (!axis->zero && bands->least < axis->low)
        plot_sheet_explain(sheet, "Intervals are cut at the end of the axis.");
}

/* Sets round ends around shares near 100 %, and returns the step between ticks.  The upper end is 100 unless the shares
 * would then be too close. */
static double ends_near_all(const Extent *bands, bool equal, double *low, double *high)
{
    static const double factors[] = { 1, 2, 5, 10, 20, 50, 100 };
    double most = fmin(bands->most, 100), used = most - bands->least;
    bool to_all = equal || used >= USED_UNROUNDED * (100 - bands->least);
    double range = fmax(to_all ? 100 - bands->least : used, equal ? 10 : 0), step = 0;

    for (size_t i = 0; i < G_N_ELEMENTS(factors) && (!i || *high - *low > (MOST_STEPS + 0.5) * step); i++) {
        step = factors[i] * pow(10, floor(log10(range)) - 1);
        *low = fmax(floor((bands->least - LOW_MARGIN * range) / step) * step, 0);
        *high = to_all ? 100 : fmin(ceil(most / step - 1e-9) * step, 100);
        if (used >= USED * (100 - *low))
            *high = 100;
    }

    /* With such wide intervals, a shortened axis gains too little. */
    if (*low < NEAR) {
        *low = 0;
        *high = 100;
    }
    return *low > 0 ? step : 0;
}

/* The axis of misses() is linear, unless the scenario asks for another scale. */
static bool has_log_of_misses(const PlotAxis *axis, const Extent *means)
{
    const AxisWish *wish = &axis->wish;
    if (!wish->is_complement)
        return axis->missed;
    return (wish->of_misses || wish->scale == AXIS_LOG) && !wish->range_key && means->most > 0;
}

void axis_fit_bars(PlotAxis *axis, const Extent *values, PlotSheet *sheet, Samples *samples)
{
    if (values->most <= NEAR)
        axis_fit_marks(axis, values, values, false, sheet, samples);
    else
        axis_fit(axis, values, false, sheet, samples);
}

void axis_fit_marks(PlotAxis *axis, const Extent *means, const Extent *bands, bool prefers_log, PlotSheet *sheet,
                    Samples *samples)
{
    bool shares = axis->is_share && means->least >= 0 && means->most <= 100 + EQUAL && !axis->wish.range_key &&
                  axis->wish.scale != AXIS_LOG;
    double low = 0, high = 100;

    if (has_log_of_misses(axis, means)) {
        fit_missed(axis, means, bands, sheet);
    } else if (shares && means->least >= 100 - NEAR) {
        axis->step = ends_near_all(bands, means->most - means->least <= EQUAL, &low, &high);
        axis_span(axis, low, high, false, bands, sheet, samples);
    } else if (shares && means->most > 0 && means->most <= NEAR) {
        double step = axis_step(bands->most);
        axis_span(axis, 0, fmin(ceil(bands->most / step - 1e-9) * step, 100), false, bands, sheet, samples);
    } else {
        axis_fit(axis, bands, prefers_log, sheet, samples);
    }
}
