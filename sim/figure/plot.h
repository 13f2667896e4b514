/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws the figures of an experiment: one for each [plot] section of its scenario, and a default set.
 *
 * The key x of [plot] selects the kind of figure; plot_figure.h lists the kinds, and plot_roles.h says how variants and
 * swept keys become curves and panels.  The caption of each figure is written next to it.
 */
#pragma once
#include <glib.h>
#include <stdbool.h>

#include "figure/plot_figure.h"
#include "report/stored/samples.h"

#define PLOT_STATES "final-states"
#define PLOT_NARROW "+narrow"   /* ends the name of a copy for phones, with `for_page`; no [plot] has such a name */

/* A figure that was written.  The texts are never freed. */
typedef struct {
    const char *path;           /* of its image in the first format */
    const char *topic;          /* a few words on what it shows */
    PlotRank rank;
    bool unlisted;
    bool is_default;            /* neither the scenario nor the command has asked for it */
    bool has_table;             /* summary.table.* were written with it */
    const char *name, *x, *y;   /* as in its PlotAsk */
    PlotMaker *make;
    double width;               /* mm */
} PlotEntry;

typedef struct {
    const char *results;        /* a directory of results, or its results.db */
    const char *without;        /* the runs to leave out; see SampleRange */
    const char *directory;      /* directory for the figures; NULL: plots/ next to the database */
    const char *format;         /* list of formats, such as "svg, pdf"; NULL: the formats in [plot], or else svg */
    const char *style;          /* a file that replaces plots/style.gp; NULL: the built-in style */
    bool animate;               /* draw only one figure: a film of how a publication spreads */
    unsigned columns;           /* 1: as wide as one text column of a paper; 2: two columns; 0: automatic */
    const char *beside;         /* without `directory`: use plots/ in this directory; NULL: next to the database */
    const char *scenario;       /* text of the scenario as it is now (cli/source.h); NULL: the stored text */
    GPtrArray *advice;          /* if not NULL: gets a line (char *) for each thing that a figure cannot show */
    GPtrArray *captions;        /* if not NULL: gets the ReportCaption of each image */
    GArray *entries;            /* if not NULL: gets a PlotEntry for each figure, listed or not */
    char *const *only_metrics;  /* if not NULL: draw only a figure of each metric in these lists; ended by NULL */
    bool all_defaults;          /* also write the default figures, unlisted, if the scenario has [plot] sections */
    bool flags_by_name;         /* write an empty file NAME.by-name beside each figure with PlotAsk.by_name */
    bool for_page;              /* leave out overlays and sequence charts, which the page draws itself */
    /* If not NULL: requests the figures of a higher layer, with plot_choice_add(). */
    void (*add_figures)(GPtrArray *requests, Samples *samples);
    /* If not NULL: makes the last figure, `why`.  It may return NULL without an error, and is then left out. */
    PlotMaker *draw_why;
    void *why_data;             /* becomes its PlotAsk.data */
} PlotOrder;

/* Checks the format, the style and the directory, which needs no results. */
bool plot_check_order(const PlotOrder *order, GError **error);

/* Draws the figures and adds the path of each listed image to `drawn` (an array of char *).  If some cannot be
 * drawn, draws the others, returns false and sets *error, with a line for each reason.  Its code is that of the
 * first: SIM_ERROR_RESULT or SIM_ERROR_FILE if the results cannot be used, SIM_ERROR_UNKNOWN if a [plot] section
 * names something that the results do not have, SIM_ERROR_MACHINE if gnuplot is missing. */
bool plot_results(const PlotOrder *order, GPtrArray *drawn, GError **error);

/* Like plot_results(), for results that are already read. */
bool plot_samples(const PlotOrder *order, Samples *samples, GPtrArray *drawn, GError **error);
