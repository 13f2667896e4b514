/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Computes the positions of the rows and texts of a sequence chart.
 *
 * Time runs downwards and is not to scale: idle time is cut out, and events are moved apart until no two texts touch.
 * Lengths are in px.
 */
#pragma once
#include "core/owner.h"
#include "figure/canvas.h"
#include "figure/sequence/chart.h"

#define CHART_SMALL 9.333       /* font size: 7 pt */
#define CHART_LEAD 11.5         /* distance between lines of text */
#define CHART_BOX 27.0          /* height of a box that replaces repeated rows */

typedef struct {
    SimTime time;               /* time of the event that the text describes */
    double left, right, base;   /* base: y of the baseline */
    double height;
    char *text;                 /* NULL: no text; the area is only kept free for a box, a line or a cross */
    CanvasFont font;
} ChartText;

/* A line from (x0, y0) to (x1, y1). */
typedef struct { double x0, y0, x1, y1; } ChartArrow;

typedef struct {
    Chart *chart;
    double width, top, gutter;  /* gutter: width of the column at the left that contains the times */
    double *x;                  /* x position of each lifeline */
    GArray *stops;              /* array of SimTime: all times at which something is drawn, ascending */
    double *y;                  /* y position of each element of `stops` */
    bool *cut;                  /* cut[i] is true if the chart leaves out idle time before stops[i] */
    ChartArrow *arrows;         /* the arrow of each row; if the message was lost, it ends between the lifelines */
    /* flat[i] is true if the arrow of row i is drawn almost horizontally, so that it does not cross other arrows. */
    bool *flat;
    GArray *texts;              /* array of ChartText */
    double depth;               /* height of the whole drawing */
    Owner *owner;               /* of the plan and its arrays */
} ChartPlan;

/* Computes the positions for a chart.  `top` is the height of the title above the names of the lifelines; `widest_time`
 * is the width of the widest time label at the left. */
ChartPlan *chart_plan_new(Chart *chart, double width, double top, double widest_time);
void chart_plan_free(ChartPlan *plan);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(ChartPlan, chart_plan_free)

/* How much the right margin grows, so that the labels of the lines across the chart fit beside the last lifeline. */
double chart_extra_margin(const Chart *chart);

/* Returns the y position of `time`.  If `time` is -1, returns the y position of the end of the lifelines. */
double chart_plan_y(const ChartPlan *plan, SimTime time);

/* Sets *left and *right to the x positions of the sides of a box.  `row` is a box that replaces repeated rows. */
void chart_plan_box(const ChartPlan *plan, const ChartRow *row, double *left, double *right);

/* Fills plan->texts for the current positions of the events. */
void chart_plan_texts(ChartPlan *plan);

/* Returns the index of a row other than `own` whose arrow passes through the text; -1 if there is none. */
int chart_plan_crossing(const ChartPlan *plan, const ChartText *text, const ChartRow *own);
