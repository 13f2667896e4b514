/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The parts from which figures are made.  The pages and the pictures of the questions use them too. */
#pragma once
#include "report/figure/canvas.h"
#include "report/figure/plot_figure.h"
#include "report/figure/plot_picture.h"
#include "report/figure/plot_roles.h"
#include "report/frame/grid.h"
#include "report/measure.h"

/* ---- which figures to draw ---- */

bool plot_has(char **names, const char *name);

/* Adds a figure to `requests`, an array of PlotAsk *.  Turns `name` into a valid file name. */
PlotAsk *plot_choice_add(GPtrArray *requests, const char *name, PlotMaker *make, const char *y, const char *x);

/* Adds a figure for each [plot] section of the scenario, in the order of the file.  If a section names something
 * that the results do not have, its figure gets a `fault` and no `make`. */
void plot_choice_asked(GPtrArray *requests, Samples *samples);

/* Adds the default figures, which depend on what the scenario varies; the most important figure is first. */
void plot_choice_default(GPtrArray *requests, Samples *samples);

/* Adds the figure of benefit against cost if `banyan tune` made the results. */
void plot_choice_tune(GPtrArray *requests, Samples *samples);

/* ---- the caption (plot_label.c) ---- */

/* Returns the caption of a figure as paragraphs: comments from the scenario, and `key`, which says what the figure
 * shows.  Free with g_strfreev(). */
char **plot_caption(Samples *samples, const PlotAsk *ask, const char *key);

/* Breaks the caption into lines that are at most `room` wide in the font `size`.  There are none unless the scenario
 * asks for a drawn caption. */
char **plot_caption_lines(Samples *samples, const PlotAsk *ask, const char *key, double room, double size);

/* Finishes a drawing that is `width` x `height` px: adds the caption if it is wanted, and sets the size on paper. */
PlotSheet *plot_caption_sheet(Canvas *canvas, Samples *samples, const PlotAsk *ask, const char *key, double width,
                              double height);

/* Adds the first sentence of the caption, such as "Nodes reached (%) against nodes crashed (%), with nodes: 100."
 * `against` may be NULL. */
void plot_describe(PlotSheet *sheet, const char *what, const char *against, const PlotRoles *roles);

/* Adds sentences to the caption.  The first describes `metric`, unless it is NULL.  The second is for example
 * "Line: mean of 10 runs; band: 95 % confidence interval", where `mean` is "Line" and `interval` is "band".  `interval`
 * is NULL if the figure shows no intervals. */
void plot_explain(PlotSheet *sheet, Samples *samples, const char *metric, const char *mean, const char *interval);

/* ---- curves in panels (plot_curves.c) ---- */

enum { PLOT_MOST_CURVES = 24, PLOT_MOST_PANELS = 24, PLOT_MOST_PARTS = 288, PLOT_MOST_SETTINGS = 12 };

/* The values have the unit of the database.  If `value` is NaN, the curve has a gap. */
typedef struct { double x, value, low, high; const char *name; } PlotCurvePoint;      /* `name` may be NULL */

typedef struct {
    const PlotCell *cell;       /* the first of its cells */
    GArray *points;             /* array of PlotCurvePoint, sorted by x */
} PlotCurve;

typedef struct {
    Samples *samples;
    const PlotAsk *ask;
    const PlotRoles *roles;
    enum { CURVES_SWEEP, CURVES_TIME, CURVES_SPREAD, CURVES_HISTOGRAM, CURVES_TRADEOFF } kind;
    GPtrArray *curves;          /* array of PlotCurve * */
    PlotAxis x, y;
    GArray *failures;           /* array of GridFailure, or NULL */
    const char *points_by;      /* the swept key whose values name the points, in words; NULL: they have no names */
    bool split;                 /* each curve has a panel of its own; set by plot_curves_sheet() */
} PlotCurves;

GPtrArray *plot_curves_new(void);       /* an array of PlotCurve * */

/* Returns the curve that shows this cell.  The cells must come in the order of PlotRoles. */
PlotCurve *plot_curves_of(GPtrArray *curves, const PlotCell *cell);

PlotCurvePoint *plot_curve_point(PlotCurve *curve, double x, const Estimate *mean);

/* Sets the y axis to show `metric`, and makes the sheet.  Adds the values and their intervals to the axis. */
PlotSheet *plot_curves_of_metric(PlotCurves *chart, const char *metric, const char *title);

/* Makes the sheet; the caller then sets the ranges of the axes. */
PlotSheet *plot_curves_sheet(PlotCurves *chart);

/* The extent of the x values, or of the y values with or without their intervals, multiplied by `factor`. */
typedef enum { EXTENT_X, EXTENT_MEANS, EXTENT_BANDS } ExtentOf;
Extent plot_curves_extent(const GPtrArray *curves, ExtentOf what, double factor);

/* Writes the data and the layout. */
void plot_curves_finish(PlotCurves *chart, PlotSheet *sheet);

/* Sets the ends of an axis that covers the `times` that have data. */
void plot_time_ends(const Extent *times, double *first, double *last);

/* True if the results have this metric for sets of nodes. */
bool plot_has_sets(const Samples *samples, const char *metric);

/* The name of a swept value next to a point or below an axis: "10 s" for "exponential(10 s)". */
const char *plot_value_name(const SweepKey *key, const SweepValue *value);

/* Draws y in a row for each value of the swept key number `key`. */
PlotSheet *plot_names_of_key(Samples *samples, const PlotAsk *ask, guint key);

/* ---- histograms of latency, hops, degree or load, added up over all runs of a variant at one sweep point ---- */

typedef struct { double value, count; } PlotStep;       /* a bin with `count` values; `value` is its upper end */

typedef struct {
    GArray *steps;              /* array of PlotStep, sorted by value; latencies are in ms */
    double total;               /* sum of all counts */
    double expected;            /* number of expected deliveries, including those that did not happen */
} PlotHistogram;

/* Makes the axis for the values of a histogram. */
PlotAxis plot_histogram_axis(const char *name, double most, const AxisWish *wish);

/* Reads the histogram `name`, or a column of node_result.  If no run recorded it, the result is empty. */
PlotHistogram *plot_histogram_read(Samples *samples, const PlotCell *cell, const char *name);
void plot_histogram_free(PlotHistogram *histogram);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(PlotHistogram, plot_histogram_free)

/* The quantile for a share from 0 to 1 (0.5: the median); NaN if the histogram is empty. */
double plot_histogram_quantile(const PlotHistogram *histogram, double share);

/* Returns a Picture * for each cell of *roles, which it sets.  Runs that recorded no overlay are
 * left out.  If no run remains, returns NULL and sets samples->error. */
GPtrArray *plot_pictures(Samples *samples, const PlotAsk *ask, PlotRoles **roles);

/* The heading of the picture of a cell.  Free it. */
char *plot_picture_name(const PlotRoles *roles, const PlotCell *cell);
