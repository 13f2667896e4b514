/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Keeps curves over time from hiding each other.
 *
 * Curves that run together get lanes side by side, like the lines of a metro map.  Shares mostly do so at 100 %.  These
 * lanes lie above the line of 100 %, where they cannot be mistaken for other values.  Below it, a curve keeps its lane
 * over the whole time, because a change of lanes would look like a change of its value.  The data file has the true
 * values. */
#include <math.h>

#include "figure/view/curves.h"

enum { PROBES = 100 };   /* times at which two curves are compared */
enum { MOST_BANDS = 4 }; /* more bands in one panel cannot be told apart */
enum { MOST_MIXED = 2 }; /* with more curves, neither can bands that overlap */

#define LONG_SHARE 0.1 /* of the time; a shorter overlap is only a crossing */
#define TANGLED_SHARE 0.4
#define SLACK 1e-9      /* of the y axis */
#define LANE 0.55       /* distance between two lanes, mm; a little more than the width of a line */
#define HIGH_PANEL 42.0 /* typical height of a single panel, mm */
#define LOW_PANEL 26.0  /* the same for one of several */

static PlotCurve *curve_of(const PlotCurves *chart, guint c)
{
    return chart->curves->pdata[c];
}

static double probe_time(const Extent *times, guint probe)
{
    return times->least + (times->most - times->least) * (probe + 0.5) / PROBES;
}

/* Returns the last point at or before `x`; NULL if the curve has no value there. */
static const PlotCurvePoint *point_at(const PlotCurve *curve, double x)
{
    for (guint i = 0; i + 1 < curve->points->len; i++)
        if (curve_at(curve, i)->x <= x && x < curve_at(curve, i + 1)->x)
            return isfinite(curve_at(curve, i)->value) ? curve_at(curve, i) : NULL;
    return NULL;
}

/* The position of a value on the y axis, from 0 to 1. */
static double height_of(const PlotCurves *chart, double value)
{
    return axis_share(&chart->y, value * chart->y.scale.factor);
}

static double lane_width(const PlotCurves *chart)
{
    return LANE / (chart->ask->stacked || chart->roles->titles->len > 1 ? LOW_PANEL : HIGH_PANEL);
}

/* The value from which a share looks like 100 %, in the unit of the axis; infinite if the axis has no room above. */
static double ceiling_of(const PlotCurves *chart)
{
    const PlotAxis *y = &chart->y;
    bool has_ceiling = y->is_share && !y->log && !y->wish.range_key && y->high == 100;
    return has_ceiling ? y->high - (y->high - y->low) * lane_width(chart) / 2 : INFINITY;
}

typedef bool Overlap(const PlotCurves *chart, const PlotCurvePoint *a, const PlotCurvePoint *b);

static bool meet_at_ceiling(const PlotCurves *chart, const PlotCurvePoint *a, const PlotCurvePoint *b)
{
    return fmin(a->value, b->value) * chart->y.scale.factor >= ceiling_of(chart);
}

static bool lines_touch(const PlotCurves *chart, const PlotCurvePoint *a, const PlotCurvePoint *b)
{
    return fabs(height_of(chart, a->value) - height_of(chart, b->value)) < lane_width(chart) / 2 &&
           fmax(a->value, b->value) * chart->y.scale.factor < ceiling_of(chart);
}

static bool bands_touch(const PlotCurves *chart, const PlotCurvePoint *a, const PlotCurvePoint *b)
{
    return height_of(chart, fmin(a->high, b->high)) - height_of(chart, fmax(a->low, b->low)) > lane_width(chart);
}

/* The share of the time in which two curves overlap; 0 if they have different panels. */
static double overlap_share(const PlotCurves *chart, const PlotCurve *a, const PlotCurve *b, Overlap *overlaps)
{
    if (a->cell->panel != b->cell->panel)
        return 0;

    Extent times = curves_extent(chart, EXTENT_X, 1);
    guint count = 0;
    for (guint i = 0; i < PROBES; i++) {
        const PlotCurvePoint *of_a = point_at(a, probe_time(&times, i));
        const PlotCurvePoint *of_b = point_at(b, probe_time(&times, i));
        count += of_a && of_b && overlaps(chart, of_a, of_b);
    }
    return (double)count / PROBES;
}

/* ---- bands ---- */

bool curves_bands_mix(const PlotCurves *chart)
{
    if (chart->roles->names->len > MOST_BANDS)
        return true;

    for (guint a = 0; chart->roles->names->len > MOST_MIXED && a < chart->curves->len; a++)
        for (guint b = 0; b < a; b++)
            if (overlap_share(chart, curve_of(chart, a), curve_of(chart, b), bands_touch) >= LONG_SHARE)
                return true;
    return false;
}

bool curves_are_tangled(const PlotCurves *chart)
{
    for (guint a = 0; a < chart->curves->len; a++) {
        double most = 0;
        for (guint b = 0; b < chart->curves->len; b++)
            if (b != a)
                most = fmax(most, overlap_share(chart, curve_of(chart, a), curve_of(chart, b), bands_touch));
        if (most < TANGLED_SHARE)
            return false;
    }
    return true;
}

/* ---- lanes ---- */

/* The place of a curve among those that it touches, directly or through others. */
typedef struct {
    guint bundle;       /* the first of these curves */
    guint below, above; /* the numbers of the others on each side */
} Lane;

static bool has_neighbor(const Lane *lane)
{
    return lane->below || lane->above;
}

static void find_bundles(const PlotCurves *chart, Overlap *overlaps, Lane *lanes)
{
    for (guint b = 0; b < chart->curves->len; b++) {
        lanes[b].bundle = b;
        for (guint a = 0; a < b; a++) {
            guint kept = MIN(lanes[a].bundle, lanes[b].bundle);
            guint merged = MAX(lanes[a].bundle, lanes[b].bundle);
            if (kept == merged || overlap_share(chart, curve_of(chart, a), curve_of(chart, b), overlaps) < LONG_SHARE)
                continue;

            for (guint c = 0; c <= b; c++)
                if (lanes[c].bundle == merged)
                    lanes[c].bundle = kept;
        }
    }
}

static double mean_height(const PlotCurves *chart, const PlotCurve *curve)
{
    Extent times = curves_extent(chart, EXTENT_X, 1);
    double sum = 0;
    guint count = 0;
    for (guint i = 0; i < PROBES; i++) {
        const PlotCurvePoint *point = point_at(curve, probe_time(&times, i));
        if (point) {
            sum += height_of(chart, point->value);
            count++;
        }
    }
    return count ? sum / count : 0;
}

/* A high lane would magnify the noise of a curve that keeps leaving the ceiling, so this curve gets a low one. */
static double height_at_ceiling(const PlotCurves *chart, const PlotCurve *curve)
{
    enum { MOST_DEPARTURES = 2 };
    double ceiling = ceiling_of(chart) / chart->y.scale.factor;
    guint departures = 0;
    for (guint i = 1; i < curve->points->len; i++)
        departures += curve_at(curve, i - 1)->value >= ceiling && curve_at(curve, i)->value < ceiling;
    return mean_height(chart, curve) - (departures > MOST_DEPARTURES);
}

typedef double Height(const PlotCurves *chart, const PlotCurve *curve);

/* Returns a lane for each curve, in the order of their heights.  Free them. */
static Lane *assign_lanes(const PlotCurves *chart, Overlap *overlaps, Height *height)
{
    guint count = chart->curves->len;
    Lane *lanes = g_new0(Lane, count);
    find_bundles(chart, overlaps, lanes);

    g_autofree double *heights = g_new(double, count);
    for (guint c = 0; c < count; c++)
        heights[c] = height(chart, curve_of(chart, c));

    for (guint b = 0; b < count; b++) {
        for (guint a = 0; a < b; a++) {
            if (lanes[a].bundle != lanes[b].bundle)
                continue;

            bool is_higher = heights[b] > heights[a] + SLACK;
            lanes[is_higher ? b : a].below++;
            lanes[is_higher ? a : b].above++;
        }
    }
    return lanes;
}

/* ---- shifts ---- */

static double value_at(const PlotAxis *axis, double height)
{
    return axis->log ? axis->low * pow(axis->high / axis->low, height) : axis->low + height * (axis->high - axis->low);
}

/* Raises a curve by a share of the y axis. */
static void raise_curve(const PlotAxis *y, PlotCurve *curve, double share)
{
    if (y->log)
        curve->shift.factor *= pow(y->high / y->low, share);
    else
        curve->shift.addend += share * (y->high - y->low);
}

/* Adds to `heights` where a curve is drawn, as far as its true values are on the axis. */
static void add_heights(const PlotCurves *chart, const PlotCurve *curve, Extent *heights)
{
    for (guint i = 0; i < curve->points->len; i++) {
        double value = curve_at(curve, i)->value * chart->y.scale.factor;
        double height = axis_share(&chart->y, value);
        if (height >= -SLACK && height <= 1 + SLACK)
            extent_add(heights, axis_share(&chart->y, frame_shifted(&curve->shift, value)));
    }
}

static bool reaches_zero(const PlotCurve *curve)
{
    for (guint i = 0; i < curve->points->len; i++)
        if (curve_at(curve, i)->value == 0)
            return true;
    return false;
}

/* Lowers a bundle until no 0 is drawn above the zero line, where it would look like a small value.  Returns false if the
 * bundle has no 0, or the axis has no room below. */
static bool move_below_zero(const PlotCurves *chart, const Lane *lanes, guint bundle)
{
    if (chart->y.wish.range_key || chart->y.log || chart->y.low != 0)
        return false;

    Extent zeros = EXTENT_EMPTY;
    for (guint c = 0; c < chart->curves->len; c++)
        if (lanes[c].bundle == bundle && reaches_zero(curve_of(chart, c)))
            extent_add(&zeros, curve_of(chart, c)->shift.addend);

    for (guint c = 0; zeros.most > 0 && c < chart->curves->len; c++) {
        if (lanes[c].bundle != bundle)
            continue;

        curve_of(chart, c)->shift.addend -= zeros.most;
        curve_of(chart, c)->shift.ceiling = ceiling_of(chart); /* 100 % must not look like less */
    }
    return !isnan(zeros.most);
}

/* Moves a bundle away from an end of the axis that must stay: 0, or an end that the scenario sets.  A bundle that reaches
 * both of them gets no lanes. */
static void move_inside(const PlotCurves *chart, const Lane *lanes, guint bundle)
{
    Extent heights = EXTENT_EMPTY;
    for (guint c = 0; c < chart->curves->len; c++)
        if (lanes[c].bundle == bundle)
            add_heights(chart, curve_of(chart, c), &heights);

    bool is_fixed = chart->y.wish.range_key;
    double below = is_fixed || chart->y.low == 0 ? fmax(-heights.least, 0) : 0;
    double above = is_fixed ? fmax(heights.most - 1, 0) : 0;
    for (guint c = 0; c < chart->curves->len; c++) {
        if (lanes[c].bundle != bundle || !has_neighbor(&lanes[c]))
            continue;

        if (is_fixed && heights.most - heights.least > 1)
            curve_of(chart, c)->shift = FRAME_NO_SHIFT;
        else
            raise_curve(&chart->y, curve_of(chart, c), below - above);
    }
}

static bool lie_on_x_axis(const PlotCurves *chart, const PlotCurvePoint *a, const PlotCurvePoint *b)
{
    return height_of(chart, fmax(a->value, b->value)) < lane_width(chart) / 2;
}

/* Makes room for the lanes, and below a curve that the x axis would hide among others. */
static void extend_axis(PlotCurves *chart)
{
    Extent heights = EXTENT_EMPTY;
    bool is_hidden = false;
    for (guint c = 0; c < chart->curves->len; c++) {
        const PlotCurve *curve = curve_of(chart, c);
        add_heights(chart, curve, &heights);
        is_hidden |= chart->roles->names->len > 1 && overlap_share(chart, curve, curve, lie_on_x_axis) >= LONG_SHARE;
    }

    const PlotAxis before = chart->y;
    if (heights.least < -SLACK || is_hidden)
        chart->y.low = value_at(&before, fmin(heights.least, 0) - 2 * lane_width(chart));
    if (heights.most > 1 + SLACK)
        chart->y.high = value_at(&before, heights.most + lane_width(chart) / 2);
    if (chart->y.low != before.low || chart->y.high != before.high)
        chart->y.step = 0;
}

static void explain_shifts(const PlotCurves *chart, PlotSheet *sheet)
{
    const PlotAxis *y = &chart->y;
    double most = 0;
    for (guint c = 0; c < chart->curves->len; c++) {
        const FrameShift *shift = &curve_of(chart, c)->shift;
        most = fmax(most, y->log ? 100 * fabs(shift->factor - 1) : fabs(shift->addend));
        if (shift->lift > 0)
            plot_sheet_explain(sheet,
                               "Curves at or near 100\u00a0%% are stacked above that line, so that all are visible.");
    }
    if (most == 0)
        return;

    double digit = pow(10, floor(log10(most)) - 1);
    char number[G_ASCII_DTOSTR_BUF_SIZE];
    g_ascii_formatd(number, sizeof number, "%.10g", ceil(most / digit - 1e-6) * digit);

    const char *unit = y->is_share ? "percentage points" : y->scale.unit;
    if (y->log)
        unit = "%";
    plot_sheet_explain(sheet, "Curves that coincide are shifted up or down by at most %s%s%s.", number,
                       *unit ? "\u00a0" : "", unit);
}

/* A figure may be shown without its caption. */
static void remark_shifts(const PlotCurves *chart, PlotSheet *sheet)
{
    for (guint c = 0; c < chart->curves->len; c++) {
        const FrameShift *shift = &curve_of(chart, c)->shift;
        if (shift->lift > 0 || shift->addend != 0 || shift->factor != 1)
            plot_sheet_remark(sheet, "Curves that coincide are offset to stay visible.");
    }
}

void curves_separate(PlotCurves *chart, PlotSheet *sheet)
{
    if (chart->split || chart->roles->curves_are_metrics)
        return; /* the metrics of one variant differ in the width of their lines */

    g_autofree Lane *lanes = assign_lanes(chart, lines_touch, mean_height);
    g_autofree Lane *at_ceiling = assign_lanes(chart, meet_at_ceiling, height_at_ceiling);
    for (guint c = 0; c < chart->curves->len; c++) {
        PlotCurve *curve = curve_of(chart, c);
        raise_curve(&chart->y, curve, lane_width(chart) * ((double)lanes[c].below - lanes[c].above) / 2);
        if (has_neighbor(&at_ceiling[c])) {
            curve->shift.ceiling = ceiling_of(chart);
            curve->shift.lift = at_ceiling[c].below * lane_width(chart) * (chart->y.high - chart->y.low);
        }
    }

    for (guint bundle = 0; bundle < chart->curves->len; bundle++)
        if (!move_below_zero(chart, lanes, bundle))
            move_inside(chart, lanes, bundle);
    if (!chart->y.wish.range_key)
        extend_axis(chart);
    explain_shifts(chart, sheet);
    remark_shifts(chart, sheet);
}
