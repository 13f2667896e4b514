/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Internal declarations of the files in report/figure/. */
#pragma once
#include "report/figure/canvas.h"
#include "report/figure/plot_figure.h"
#include "report/figure/plot_picture.h"
#include "report/measure.h"

/* ---- which figures to draw ---- */

bool plot_has(char **names, const char *name);

/* Adds a figure to `requests`, an array of PlotAsk *.  Turns `name` into a valid file name. */
PlotAsk *plot_choice_add(GPtrArray *requests, const char *name, PlotMaker *make, const char *y, const char *x);

/* Adds a figure for each [plot] section of the scenario, in the order of the file.  Sets samples->error
 * (SIM_ERROR_UNKNOWN) if a section names something that the results do not have. */
void plot_choice_asked(GPtrArray *requests, Samples *samples);

/* Adds the default figures, which depend on what the scenario varies; the most important figure is first. */
void plot_choice_default(GPtrArray *requests, Samples *samples);

/* ---- the caption ---- */

/* Draws the caption below a drawing.  `top` is the height of the drawing, in pixels.  The caption ends with the text
 * `key`, which explains how to read the figure.  Returns the height of drawing and caption together. */
double plot_caption_draw(Canvas *canvas, Samples *samples, const PlotAsk *ask, const char *key, double width,
                         double top);

/* ---- labels and scales of the axes; units and number formats come from report/measure.h ---- */

typedef struct {
    const char *title;          /* label of the axis, such as "nodes reached (%)" */
    Scale scale;                /* unit of the axis, and the factor that converts values to it */
    bool is_share;              /* the axis goes from 0 to 100 % */
} PlotScale;

/* Returns the axis label and the unit for a metric, series or histogram.  `most` is the greatest value to show; it
 * determines the unit, for example ms or s. */
PlotScale plot_scale(const char *name, double most);

/* Adds two sentences to the caption.  The first describes `metric`, unless it is NULL.  The second is for example
 * "Line: mean of 10 runs; band: 95 % confidence interval", where `mean` is "Line" and `interval` is "band".  `interval`
 * is NULL if the figure shows no intervals. */
void plot_explain(PlotSheet *sheet, const char *metric, const char *mean, const char *interval, guint runs);

/* Sets the ends and ticks of the axis 'x' or 'y' so that it shows the values from `least` to `most`, in the unit of the
 * axis.  The axis is logarithmic if `may_be_log` is true and the values differ by more than a factor of 20. */
void plot_scale_axis(PlotSheet *sheet, char axis, const PlotScale *scale, double least, double most, bool may_be_log);

/* ---- curves of a metric with confidence bands; if they would hide each other, each has its own panel ---- */

typedef struct {
    char *name;
    guint colour;               /* index of the colour; a variant has the same colour in every figure */
    GArray *points;             /* array of PlotCurvePoint, sorted by x; the values have the unit of the database */
    guint runs;                 /* greatest number of runs that were averaged for one point */
} PlotCurve;

typedef struct { double x, value, low, high; } PlotCurvePoint;

GPtrArray *plot_curves_new(void);       /* an array of PlotCurve * */
PlotCurve *plot_curves_add(GPtrArray *curves, const char *name, guint colour);

/* Adds a point to a curve, unless `mean` has no value. */
void plot_curve_point(PlotCurve *curve, double x, const Estimate *mean);

/* Makes a figure with these curves of `metric`, and sets its y axis.  Uses the gnuplot file `script`, or panels.gp if
 * each curve needs its own panel.  `where` describes the sweep point for the label of the y axis; it may be "". */
PlotSheet *plot_curves_sheet(const GPtrArray *curves, const char *script, const char *metric, const char *where,
                             unsigned columns);

/* ---- histograms of latency, hops, degree or load, added up over all runs of a variant at one sweep point ---- */

typedef struct { double value, count; } PlotStep;       /* a bin with `count` values; `value` is its upper end */

typedef struct {
    GArray *steps;              /* array of PlotStep, sorted by value; latencies are in ms */
    double total;               /* sum of all counts */
    double expected;            /* number of expected deliveries, including those that did not happen */
} PlotHistogram;

/* Reads the histogram `name`.  If no run recorded it, the result is empty. */
PlotHistogram *plot_histogram_read(Samples *samples, const PlotSlice *slice, const char *name);
void plot_histogram_free(PlotHistogram *histogram);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(PlotHistogram, plot_histogram_free)

/* The quantile for a share from 0 to 1 (0.5: the median); NaN if the histogram is empty. */
double plot_histogram_quantile(const PlotHistogram *histogram, double share);

/* ---- the drawing of one overlay: its links, the path of a publication, the nodes that it did not reach ---- */

#define OVERLAY_HEAD (10.5 * CANVAS_MM)         /* height of the heading of a panel (its name and legend), px */

enum { OVERLAY_SHADES = 4 };

typedef struct {
    const Picture *picture;     /* must already contain the positions of the nodes */
    const char *name;
    guint variant;              /* index of the variant, which determines the colour */
    /* "latency" or "degree": nodes are shaded by this value.  Otherwise they have the colour of the variant. */
    const char *shaded_by;
    double left, top;           /* position of the panel, px */
    /* Side of the square in which the nodes are drawn, px.  The square begins OVERLAY_HEAD px below `top`. */
    double side;

    /* overlay_panel() sets these members. */
    Canvas *canvas;
    const char *colour;
    double *x, *y;              /* positions of the nodes, px */
    double dot;                 /* radius of a node, px */
    double *values;             /* latency or degree of each node; NULL if the nodes are not shaded */
    double bounds[OVERLAY_SHADES];      /* upper limit of the values of each shade */
    const char *unit;           /* unit of the values */
} OverlayPanel;

void overlay_panel(Canvas *canvas, const OverlayPanel *panel);

/* Draws the name of each node so that it hides as little as possible.  All names stay inside the square that contains
 * the nodes; panel->top must be the top of this square. */
void overlay_names(const OverlayPanel *panel);

/* The width of the widest name, px; 0 if no node has a name. */
double overlay_names_widest(const Picture *picture);
