/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws distributions as curves: for each x, the share of the values that are at most x, above x, or equal to x. */
#include <math.h>
#include <string.h>

#include "report/figure/plot_private.h"

enum { MOST_SLICES = 8, MOST_BINS = 40 };

#define VISIBLE 0.25            /* smallest change of a curve that a reader can see, % */
#define MUCH 30                 /* the axis is logarithmic if its end is more than MUCH times the smallest median */
#define TAIL 0.998              /* the x axis ends at this quantile, so that outliers do not stretch it */

/* ---- histograms ---- */

PlotHistogram *plot_histogram_read(Samples *samples, const PlotSlice *slice, const char *name)
{
    g_autoptr(sqlite3_stmt) rows = plot_slice_query(
        samples, slice, "SELECT h.high, sum(h.count) FROM histogram h JOIN run r ON r.id = h.run "
        "WHERE r.variant = ? AND r.point = ? AND h.name = ? GROUP BY h.high ORDER BY h.high", name);
    PlotHistogram *histogram = g_new0(PlotHistogram, 1);
    histogram->steps = g_array_new(FALSE, FALSE, sizeof(PlotStep));
    double factor = strcmp(name, "latency") == 0 ? 1e-6 : 1;
    while (query_next(samples, rows)) {             /* a bin ends before `high`, so its greatest value is high - 1 */
        PlotStep step = { factor * (sqlite3_column_double(rows, 0) - 1), sqlite3_column_double(rows, 1) };
        if (!(step.value >= 0 && isfinite(step.value) && step.count > 0 && isfinite(step.count))) continue;
        g_array_append_val(histogram->steps, step);
        histogram->total += step.count;
    }
    histogram->expected = histogram->total;
    if (strcmp(name, "latency") != 0 && strcmp(name, "hops") != 0) return histogram;
    /* The number of expected deliveries is the denominator of the metric delivery_ratio. */
    g_autoptr(sqlite3_stmt) expected = plot_slice_query(
        samples, slice, "SELECT sum(m.denominator) FROM metric m JOIN run r ON r.id = m.run "
        "WHERE r.variant = ? AND r.point = ? AND m.name = ?", "delivery_ratio");
    if (query_next(samples, expected))
        histogram->expected = fmax(histogram->total, sqlite3_column_double(expected, 0));
    return histogram;
}

void plot_histogram_free(PlotHistogram *histogram)
{
    g_array_unref(histogram->steps);
    g_free(histogram);
}

double plot_histogram_quantile(const PlotHistogram *histogram, double share)
{
    double below = 0;
    for (guint i = 0; i < histogram->steps->len; i++) {
        const PlotStep *step = &g_array_index(histogram->steps, PlotStep, i);
        below += step->count;
        if (below >= share * histogram->total) return step->value;
    }
    return NAN;
}

/* ---- curves ---- */

/* Adds a cumulative curve.  At the end of the axis, the curve shows the share of nodes that were ever reached. */
static void add_cumulative(PlotSheet *sheet, const char *name, const PlotHistogram *histogram, double factor,
                           double start, double end)
{
    double below = 0, shown = 0;
    plot_sheet_row(sheet, "snn", name, start, 0.0);
    for (guint i = 0; i < histogram->steps->len; i++) {
        const PlotStep *step = &g_array_index(histogram->steps, PlotStep, i);
        below += step->count;
        double share = 100 * below / histogram->expected;
        if (step->value * factor > end || share - shown < VISIBLE) continue;
        plot_sheet_row(sheet, "snn", name, step->value * factor, shown = share);
    }
    plot_sheet_row(sheet, "snn", name, end, 100 * histogram->total / histogram->expected);
}

static void add_tail(PlotSheet *sheet, const char *name, const PlotHistogram *histogram, double factor, double *least)
{
    double above = histogram->total, shown = 100;
    plot_sheet_row(sheet, "snn", name, 0.0, 100.0);
    for (guint i = 0; i < histogram->steps->len; i++) {
        const PlotStep *step = &g_array_index(histogram->steps, PlotStep, i);
        above -= step->count;
        double share = 100 * above / histogram->total;
        if (share < 1e-9 || (share > 0.99 * shown && i + 1 < histogram->steps->len)) continue;
        plot_sheet_row(sheet, "snn", name, step->value * factor, shown = share);
        *least = fmin(*least, share);
    }
}

/* Adds a histogram to the sheet: the share of values in each bin.  The bins are the same for all curves.  Returns the
 * greatest share. */
static double add_bins(PlotSheet *sheet, const char *name, const PlotHistogram *histogram, double factor, double end)
{
    double width = end < MOST_BINS ? 1 : ceil(end / MOST_BINS), bins[MOST_BINS + 2] = { 0 }, most = 0;
    for (guint i = 0; i < histogram->steps->len; i++) {
        const PlotStep *step = &g_array_index(histogram->steps, PlotStep, i);
        bins[(guint)fmin(step->value * factor / width, MOST_BINS)] += 100 * step->count / histogram->total;
    }
    for (guint i = 0; i <= MOST_BINS + 1 && (i - 0.5) * width <= end + width; i++) {
        plot_sheet_row(sheet, "snn", name, (i - 0.5) * width, bins[i]);
        most = fmax(most, bins[i]);
    }
    return most;
}

/* The label of the y axis, such as "nodes reached (%)". */
static const char *share_words(const PlotAsk *ask)
{
    bool of_nodes = strcmp(ask->x, "load") == 0 || strcmp(ask->x, "degree") == 0;
    if (ask->form == PLOT_CCDF) return of_nodes ? "nodes above this value (%)" : "deliveries that took longer (%)";
    if (ask->form == PLOT_HISTOGRAM) return of_nodes ? "nodes (%)" : "deliveries (%)";
    return of_nodes ? "nodes up to this value (%)" : "nodes reached (%)";
}

/* Returns the start of a logarithmic x axis; 0 if the axis is linear.  The axis is logarithmic if one variant is much
 * faster than another, because a linear axis would show the fast one as a vertical line. */
static double start_of(const GPtrArray *histograms, const PlotAsk *ask, double factor, double end)
{
    double median = INFINITY, first = INFINITY;
    for (guint i = 0; i < histograms->len; i++) {
        median = fmin(median, factor * plot_histogram_quantile(histograms->pdata[i], 0.5));
        first = fmin(first, factor * plot_histogram_quantile(histograms->pdata[i], 0.02));
    }
    bool is_log = ask->form == PLOT_CDF && strcmp(ask->x, "latency") == 0 && first > 0 && end > MUCH * median;
    return is_log ? pow(10, floor(log10(first))) : 0;
}

/* Returns the end of an axis for values from 0 to `most`.  Both the end and half of it are round numbers, because small
 * panels have ticks at these two numbers. */
static double round_end(double most)
{
    static const double halves[] = { 1, 2, 3, 4, 5, 10 };
    double unit = pow(10, floor(log10(most / 2)));
    guint i = 0;
    while (i + 1 < G_N_ELEMENTS(halves) && 2 * halves[i] * unit < most) i++;
    return 2 * halves[i] * unit;
}

static void set_axes(PlotSheet *sheet, const PlotAsk *ask, const PlotScale *scale, double start, double end,
                     double extreme, const char *where)
{
    g_autofree char *ylabel = g_strdup_printf("%s%s%s", share_words(ask), *where ? ", " : "", where);
    plot_sheet_text(sheet, "xlabel", scale->title);
    plot_sheet_text(sheet, "ylabel", ylabel);
    if (start > 0) plot_sheet_axis(sheet, 'x', start, end, 0);
    else plot_sheet_x(sheet, 0, end, false);
    if (ask->form == PLOT_CCDF) {
        plot_sheet_axis(sheet, 'y', pow(10, floor(log10(fmin(extreme, 10)))), 100, 0);
    } else if (ask->form == PLOT_HISTOGRAM) {
        plot_sheet_number(sheet, "steps", 1);
        plot_sheet_text(sheet, "yticks", "100");
        plot_sheet_number(sheet, "ymin", 0);
        plot_sheet_number(sheet, "ymax", round_end(extreme));
    } else {
        plot_sheet_axis(sheet, 'y', 0, 100, 20);
    }
}

PlotSheet *plot_distribution(Samples *samples, const PlotAsk *ask)
{
    g_autofree char *where = NULL;
    g_autoptr(GArray) slices = plot_slices(samples, ask->at, NULL, MOST_SLICES, &where);
    g_autoptr(GPtrArray) histograms = g_ptr_array_new_with_free_func((GDestroyNotify)plot_histogram_free);
    if (!slices) return NULL;
    double last = 0, extreme = ask->form == PLOT_HISTOGRAM ? 0 : 100;
    for (guint i = 0; i < slices->len; i++) {
        g_ptr_array_add(histograms, plot_histogram_read(samples, &g_array_index(slices, PlotSlice, i), ask->x));
        last = fmax(last, plot_histogram_quantile(histograms->pdata[i], ask->form == PLOT_CCDF ? 1 : TAIL));
    }
    PlotScale scale = plot_scale(ask->x, last);
    double end = fmax(last * scale.scale.factor, 1e-9) * 1.05;
    double start = start_of(histograms, ask, scale.scale.factor, end);
    g_autoptr(PlotSheet) sheet = plot_sheet_new(ask->form == PLOT_HISTOGRAM ? "panels.gp" : "spread.gp", ask->columns,
                                                "curve\tvalue\tshare");
    bool found = false;
    for (guint i = 0; i < slices->len; i++) {
        const PlotHistogram *histogram = histograms->pdata[i];
        const char *name = g_array_index(slices, PlotSlice, i).name;
        if (!histogram->steps->len) continue;
        found = true;
        plot_sheet_block(sheet);
        plot_sheet_mark(sheet, "curve", name, i + 1.0);
        if (ask->form == PLOT_HISTOGRAM)
            extreme = fmax(extreme, add_bins(sheet, name, histogram, scale.scale.factor, end));
        else if (ask->form == PLOT_CCDF) add_tail(sheet, name, histogram, scale.scale.factor, &extreme);
        else add_cumulative(sheet, name, histogram, scale.scale.factor, start, end);
    }
    if (ask->form == PLOT_CDF && strcmp(ask->x, "latency") == 0)
        plot_sheet_explain(
            sheet, "Each curve shows which share of the nodes that are up has received the message by a given time.");
    if (!found) return query_fail(samples, SIM_ERROR_RESULT, "no run recorded the histogram '%s'", ask->x), NULL;
    set_axes(sheet, ask, &scale, start, end, extreme, where);
    return g_steal_pointer(&sheet);
}
