/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws the figures of an experiment: one for each [plot] section of its scenario, or a default set if there is none.
 *
 * The key x of [plot] selects the kind of figure; plot_figure.h lists the kinds.  By default, x is the first key of the
 * sweep, or `variant` if there is no sweep, and y is `delivery_ratio`.
 * SVG and PNG images have a caption, which is made from the comments in the scenario.
 */
#pragma once
#include <glib.h>
#include <stdbool.h>

typedef struct {
    const char *results;        /* a directory of results, or its results.db */
    const char *directory;      /* directory for the figures; NULL: plots/ next to the database */
    const char *format;         /* list of formats, such as "svg, pdf"; NULL: the formats in [plot], or else svg */
    const char *style;          /* a file that replaces plots/style.gp; NULL: the built-in style */
    bool animate;               /* draw only one figure: a film of how a publication spreads */
    unsigned columns;           /* 1: as wide as one text column of a paper; 2: two columns; 0: automatic */
} PlotOrder;

/* Draws the figures and adds the path of each image to `drawn` (an array of char *).  On failure, returns false and
 * sets *error: SIM_ERROR_RESULT or SIM_ERROR_FILE if the results cannot be used, SIM_ERROR_UNKNOWN if a [plot] section
 * names something that the results do not have, SIM_ERROR_MACHINE if gnuplot is missing. */
bool plot_results(const PlotOrder *order, GPtrArray *drawn, GError **error);
