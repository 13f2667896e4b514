/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An axis of a figure: its title, unit, range and ticks. */
#pragma once
#include "figure/plot_sheet.h"
#include "scenario/look.h"

/* The least and the greatest of some values. */
typedef struct {
    double least, most, least_positive;
} Extent;
#define EXTENT_EMPTY ((Extent){ NAN, NAN, NAN })
void extent_add(Extent *extent, double value);

/* The options of [plot] for one axis. */
typedef struct {
    const char *label;     /* NULL: the default */
    const char *range_key; /* "x-range" or "y-range"; NULL: no range is given */
    LookRange range;
    enum { AXIS_AUTO, AXIS_LINEAR, AXIS_LOG } scale;
    bool of_misses;     /* y-scale = misses; `scale` is then AXIS_AUTO */
    bool is_complement; /* its metrics stand in misses() */
} AxisWish;

typedef struct {
    const char *title;   /* such as "delivery ratio (%)" */
    const char *noun;    /* the same without its unit, for captions */
    Scale scale;         /* unit of the axis, and the factor that converts values to it */
    bool is_share;       /* by default, the axis goes from 0 to 100 % */
    bool unit_at_tick;   /* the title does not name the unit, so the last tick does */
    const SweepKey *key; /* the swept key on this axis, or NULL */
    AxisWish wish;
    double low, high; /* the ends, in the unit of the axis; set by axis_fit() or axis_span() */
    Extent data;      /* the values that these got; a tick stands at or beyond each end of them */
    bool log;
    double step; /* both ends are multiples of it and get a tick; 0: they need none */
    bool missed; /* the axis shows 100 % minus the share, on request or after axis_show_missed() */
    bool zero;   /* the low end of this logarithmic axis stands for 0 */
} PlotAxis;

/* The axis of a metric.  `most` is the greatest value; it determines the unit, such as ms or s. */
PlotAxis axis_of_metric(const char *name, double most, const AxisWish *wish);
PlotAxis axis_of_key(const SweepKey *key, const AxisWish *wish);
PlotAxis axis_new(const char *noun, Scale scale, const AxisWish *wish);

/* Gives the axis another noun, and the title that follows from it, unless the scenario has a label. */
void axis_rename(PlotAxis *axis, const char *noun);

/* Returns the scenario's label without its unit, for a caption; `words` if it has no label. */
const char *axis_noun_or(const PlotAxis *axis, const char *words);

/* Adds "log scale" to the title of a logarithmic axis, unless the scenario has chosen both its label and its scale. */
void axis_name_scale(PlotAxis *axis);

/* Converts a value in the base unit of `unit` to that of the axis; NaN if the units do not suit each other.  A number
 * without a unit has the unit in the name of the metric; a share may be written as 0.9 or as 90. */
double axis_value(const PlotAxis *axis, double value, Unit unit);

/* Sets round ends that include 0 and all `values`, which have the unit of the axis.  If `prefers_log` is true and the
 * values are positive, the ends are powers of ten, or twice that.  What the scenario says about the axis comes first.  If a value is
 * then outside the axis, adds a note to the sheet.  If the scenario's range does not suit the axis, sets
 * samples->error.  `sheet` may be NULL. */
void axis_fit(PlotAxis *axis, const Extent *values, bool prefers_log, PlotSheet *sheet, Samples *samples);

/* Like axis_fit(), but the ends are `low` and `high` unless the scenario says otherwise. */
void axis_span(PlotAxis *axis, double low, double high, bool log, const Extent *values, PlotSheet *sheet,
               Samples *samples);

/* After axis_span(), extends the ends until they include a round number at or beyond each end of the data. */
void axis_round_ends(PlotAxis *axis);

/* Like axis_fit(), for the axis of a swept key: it covers only the values. */
void axis_fit_key(PlotAxis *axis, const Extent *values, PlotSheet *sheet, Samples *samples);

/* The distance between ticks: 1, 2 or 5 times a power of ten, so that about five of them cover `range`. */
double axis_step(double range);

/* The largest number of the form 1, 2 or 5 times a power of ten that is not above a positive value. */
double axis_round_down(double value);

/* ---- shares near 0 or 100 % (shares.c) ---- */

/* The name of 100 % minus a share, such as "deliveries missed".  Free it. */
char *axis_misses_noun(const char *metric);

/* If the `shares` (an array of double, from 0 to 1) of a metric differ only in their nines, and the scenario says
 * nothing about the axis, turns it into an axis of the share missed and returns true.  Also does so on request. */
bool axis_show_missed(PlotAxis *axis, const char *metric, const GArray *shares);

/* Returns what the axis shows of a mean: the mean itself, or the share missed. */
Estimate axis_estimate(const PlotAxis *axis, Estimate share);

/* Like axis_fit(), for marks and curves, which need no 0: if all `means` are shares near 0 or near 100 %, so are the
 * ends.  `bands` includes the means and their intervals. */
void axis_fit_marks(PlotAxis *axis, const Extent *means, const Extent *bands, bool prefers_log, PlotSheet *sheet,
                    Samples *samples);

/* Like axis_fit(), but an axis of small shares ends well below 100 %. */
void axis_fit_bars(PlotAxis *axis, const Extent *values, PlotSheet *sheet, Samples *samples);

/* ---- positions and ticks ---- */

/* The position of a value: 0 at the low end, 1 at the high end. */
double axis_share(const PlotAxis *axis, double value);

/* 1 if a value lies beyond the high end, -1 if beyond the low end, and otherwise 0. */
int axis_side(const PlotAxis *axis, double value);

typedef struct {
    double at;
    char text[48];
} AxisTick;

/* Returns ticks (an array of AxisTick) whose texts do not touch on an axis that is `length` mm long. */
GArray *axis_ticks(const PlotAxis *axis, double length, bool horizontal);

/* The width of the widest of these texts, mm. */
double axis_widest_tick(const PlotAxis *axis, double length, bool horizontal);

/* The same for a y axis whose height is not known yet.  An axis up to 14 has the tick 10.5 only at some heights. */
double axis_numbers_width(const PlotAxis *axis, double least_height);
