/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Figures with one row per variant, setting, section, set of nodes or metric.
 *
 * A cell (PlotCell) is one metric of a variant at a sweep point. */
#pragma once
#include "core/owner.h"
#include "figure/frame/rows.h"
#include "figure/view/view.h"

typedef struct {
    Samples *samples;
    const PlotAsk *ask;
    PlotRoles *roles;
    PlotSheet *sheet;
    FrameRows frame;
    Owner *owner;  /* of the arrays and texts of `frame` */
    Extent extent; /* of all values and intervals */
    bool interval; /* at least one row has an interval */
} Rows;

/* Assigns the roles (plot_roles.h), and returns false if this fails.  Clear the rows in any case. */
bool rows_begin(Rows *rows, Samples *samples, const PlotAsk *ask, RoleRules rules);
void rows_clear(Rows *rows);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Rows, rows_clear)

const char *rows_keep(Rows *rows, char *text); /* takes the text, and returns it */

/* Returns what the scenario says about the axis of the values.  They are drawn from left to right, although the key `y`
 * names them; so the range and the scale of either axis apply.  `by_x` is true if the key `x` names them. */
AxisWish rows_axis_options(Rows *rows, bool by_x);

GArray *rows_means(const Rows *rows);                /* an Estimate for each cell */
void rows_set_axis(Rows *rows, const GArray *means); /* makes the axis of the metrics, in a unit that suits these */

/* Starts the row of cell number `i`, after the title of its group if it is the first of the group. */
FrameRow rows_start(Rows *rows, guint i);
void rows_add(Rows *rows, FrameRow row);

/* Writes the data and the layout, and returns the sheet. */
PlotSheet *rows_end(Rows *rows);

/* Draws y in a row for each value of the swept key number `key`. */
PlotSheet *plot_names_of_key(Samples *samples, const PlotAsk *ask, guint key);

/* Draws the parts of the only metric as stacked bars (bars.c).  Returns NULL if the results do not have the parts. */
PlotSheet *rows_of_parts(Rows *rows);
