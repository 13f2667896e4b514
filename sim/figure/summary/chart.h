/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A figure with a panel for each metric: the figure `summary`, and a [plot] of metrics with different units.  chart.c
 * reads the values, caption.c describes them, layout.c places them, and plots/summary.gp draws them.
 *
 * A cell (PlotCell) is a variant at a sweep point.  A group consists of the cells with the same PlotCell.panel. */
#pragma once
#include "core/owner.h"
#include "figure/view/view.h"

typedef struct {
    double mean, low, high; /* in the unit of the axis; the mean is NaN if no run has a value */
    const char *text;       /* the mean, rounded as in the table of `banyan run` */
    bool hollow;            /* the mean covers too few of the cases */
    bool bound;             /* it is a lower bound */
} PanelValue;

typedef struct {
    const char *metric;
    PlotAxis axis;
    const char *noun;         /* that of the axis, without the period that the metric covers */
    PanelValue *values;       /* one for each cell of the roles */
    GArray *guides;           /* the FrameGuide across `axis` */
    const char *hollow_means; /* interned, such as "delivery ratio below 99 %"; NULL if no mark is hollow */
    bool is_empty;            /* no cell has a value */
} SummaryPanel;

typedef struct {
    Samples *samples;
    const PlotAsk *ask;
    PlotRoles *roles;
    PlotSheet *sheet;
    Owner *owner;     /* of the arrays, also those of the panels */
    int key;          /* index of the swept key that the figure shows; -1: none */
    bool has_curves;  /* this key is on an x axis; otherwise each cell is a row */
    PlotAxis *x;      /* with curves, an axis for each of PlotRoles.x_keys; they stand side by side in each panel */
    GArray *x_guides; /* the FrameGuide across the first of them */
    SummaryPanel *panels;
    guint panel_count;
    const char *headline; /* the metric of the first panel, before `answer` and flat curves change the panels */
    const char *set;      /* the suffix of the node set whose metrics replace those of all nodes; NULL: none */
} SummaryChart;

#define SUMMARY_DATA_HEADER "name\tplace\tmean\tlow\thigh\thollow\trounded\tunit\tmetric\tvariant\tsweep point"

/* Writes the caption into chart->sheet. */
void summary_chart_describe(const SummaryChart *chart);

/* Writes the data and the layout into chart->sheet. */
void summary_chart_place(const SummaryChart *chart);

/* The swept keys that the default summary shows, as indices; -1: none.
 * Each value of `groups` gets a line of panels, or a group of rows. */
typedef struct {
    int x, curves, groups;
} SummaryKeys;

/* A key of names and one of numbers give a curve for each name.  Without variants, so do a few values of a second key
 * of numbers.  Otherwise only the first key varies.  The paths that `plot` pipes depend on this choice. */
SummaryKeys summary_first_keys(const Samples *samples);

/* If `keys` has one key, and its `roles` hold another at one value, adds that key and returns true. */
bool summary_add_held_key(SummaryKeys *keys, const PlotRoles *roles, bool is_narrow);

/* If some cell has several senders, gives each sender its own curve or row.  If that would exceed one of the limits, the
 * sheet only gets a remark. */
void roles_split_by_sender(PlotRoles *roles, PlotSheet *sheet, guint max_curves, guint max_cells);
