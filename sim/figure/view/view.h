/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What all figures with axes share: their sheet, the axis of a metric, their marks, and their caption. */
#pragma once
#include "figure/plot_parts.h"
#include "report/format/value.h"
#include "scenario/quantity.h"

/* An axis of means is logarithmic if they differ by more than this factor; a linear one would squeeze the small
 * ones. */
enum { VIEW_LOG_SCALE_RATIO = 20 };

/* ---- view.c ---- */

/* Returns `fresh`; for a later part of a stacked figure, frees it and returns the existing sheet.  Free the result. */
PlotSheet *view_sheet(const PlotAsk *ask, PlotSheet *fresh);

/* The width that the scenario asks for, or else that of one column or, if `wide` is set, of two. */
double view_width(const PlotAsk *ask, bool wide);

/* True if runs have a value of each metric of ask->y.  Otherwise sets samples->error. */
bool view_has_metrics(Samples *samples, const PlotAsk *ask);

/* Returns the value that a key has in all variants of the figure and at all sweep points; "" if none of them sets it,
 * and NULL if it varies.  `section` is written as in the file, such as "failure storm".  The text is never freed. */
const char *plot_shared(Samples *samples, const PlotAsk *ask, const char *section, const char *key);

/* The label and range for number `index` of `count` metrics with axes of their own.  `y-label` and `y-range` either
 * list an entry for each metric, or apply to the first. */
AxisWish view_y_wish(const PlotAsk *ask, guint index, guint count);

/* Tells the user that a single `y-range` leaves the further panels as they are. */
void view_advise_single_range(PlotSheet *sheet);

/* The axis of one metric, and that of the metrics of the roles.  `most` is the greatest value. */
PlotAxis view_metric_axis(Samples *samples, const PlotAsk *ask, const char *metric, double most, const AxisWish *wish);
PlotAxis view_axis(Samples *samples, const PlotAsk *ask, const PlotRoles *roles, double most, const AxisWish *wish);

/* Like axis_show_missed(), for the metrics of the roles. */
bool view_show_missed(PlotAxis *axis, const PlotRoles *roles, const GArray *shares);

/* The text of a value in a table (report/format/value.h), without its interval.  Free it. */
char *view_number(const Estimate *estimate, Scale scale);

/* The same for a result of axis_estimate().  Misses get "<" if they are an upper bound. */
char *view_number_on(const PlotAxis *axis, const Estimate *shown);

/* The same with its unit, and with the interval if it has one: "98.5 % (95.4 to 99.1)".  The text is interned. */
const char *view_quantity(const char *metric, const Estimate *estimate);

/* Lets the caption call the key of the rows by the scenario's `label`, which may be NULL. */
void view_label_rows(PlotRoles *roles, const char *label);

/* Begins the caption, as in "Delivery ratio versus nodes crashed, with nodes: 100".  `by` may be NULL.  `metric` is
 * defined after these words, unless it is NULL. */
void view_describe(PlotSheet *sheet, const char *what, const char *by, const PlotRoles *roles, const char *metric);

/* Says that a drawn delivery_ratio covers more publications than the tables, if these show that of a failure. */
void view_explain_stream(PlotSheet *sheet, const PlotRoles *roles);

/* The metric of the roles if there is only one; else NULL. */
const char *view_only_metric(const PlotRoles *roles);

/* Counts the runs of the cells that have a value of `metric`; if that is NULL, all their runs. */
RunCount view_runs(const PlotRoles *roles, const char *metric);

/* Sets the statistics of the caption, such as "Means of 10 runs; bands show 95 % confidence intervals."  `intervals` is
 * "bands" here, and NULL if the figure shows none. */
void view_statistics(PlotSheet *sheet, RunCount runs, const char *intervals);

/* ---- caveats.c: sentences of the caption ---- */

/* Explains the marks that a table gives to this metric in the cells of the figure. */
void view_caveat(PlotSheet *sheet, const PlotRoles *roles, const char *metric);

/* True if the mean of a metric, which may be NULL, is only a lower bound in this cell. */
bool view_is_bound(const Samples *samples, const PlotCell *cell, const char *metric);

/* The same for the marks of whole rows.  `shown` lists the metrics of the figure, and ends with NULL. */
void view_row_caveats(PlotSheet *sheet, const PlotRoles *roles, const char *const *shown);

/* For a figure without roles: adds the warnings of these variants (guint) at the points of the sheet, or else at all. */
void view_row_warnings(PlotSheet *sheet, const Samples *samples, const GArray *variants);

/* If the mean of a metric leaves out cases in this cell, says why, as caveat_condition() does; else NULL. */
const char *view_why_partial(const Samples *samples, const PlotCell *cell, const char *metric);

/* The symbols of such a value.  A star follows the number where there is no mark, or hollow has another meaning. */
typedef enum { PARTIAL_HOLLOW, PARTIAL_STAR } PartialSymbol;

/* Explains the symbol below the figure. */
void view_remark_partial(PlotSheet *sheet, PartialSymbol symbol, const char *reason);

/* True if the value leaves out cases.  Then explains the symbol, which the caller draws. */
bool view_mark_partial(PlotSheet *sheet, PartialSymbol symbol, const Samples *samples, const PlotCell *cell,
                       const char *metric);

/* Says below the figure why a value has no symbol although it meets the condition of the legend, as under churn. */
void view_remark_departures(PlotSheet *sheet, PartialSymbol symbol, const PlotRoles *roles, const char *metric);

/* For curves without marks or numbers: names the rows that leave out cases below the figure. */
void view_name_partial(PlotSheet *sheet, const PlotRoles *roles, const char *metric);

/* Names the overloaded rows below the figure. */
void view_remark_overload(PlotSheet *sheet, const PlotRoles *roles);

/* ---- marks.c: the lines of the key `marks`, as an array of FrameGuide ---- */

GArray *marks_new(void);

/* True unless the scenario turns off the lines that Banyan chooses itself, and the failures. */
bool marks_are_automatic(const PlotAsk *ask);

/* Adds the lines across an axis that shows a `list` of metrics, maybe "".  A line of the scenario that an earlier
 * call has added is not added again, so call it first for the axis of the values.  Then extends `values` as
 * marks_extend() does, unless that is NULL. */
void marks_add(GArray *guides, Samples *samples, const PlotAsk *ask, const char *list, const PlotAxis *axis,
               bool vertical, Extent *values);

/* Adds the lines across this axis to `values`, if the scenario names them or the axis grows only a little.  With a
 * written range it adds none, because a line outside the range is no clipped value. */
void marks_extend(const GArray *guides, const PlotAxis *axis, bool vertical, Extent *values);

/* Tells the user which lines of the scenario are not among `guides`.  marks_finish() does so unless ask->stacked. */
void marks_warn_unused(const GArray *guides, const PlotAsk *ask, PlotSheet *sheet);

/* Removes the lines that are outside their axes, and names all in the caption.  `y` may be NULL. */
void marks_finish(GArray *guides, const PlotAsk *ask, const PlotAxis *x, const PlotAxis *y, PlotSheet *sheet);

/* True if `metric` is the delivery ratio, and the members that stayed lack less than half as much as it shows. */
bool view_misses_leavers(const PlotRoles *roles, const char *metric);
#define VIEW_EARLY_DAMAGE "A failure also hits publications in flight, so the damage can begin just before it."
#define VIEW_LEAVERS "A member that leaves or crashes before its copy arrives counts as a miss."
