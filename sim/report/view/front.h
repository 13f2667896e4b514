/* SPDX-License-Identifier: GPL-3.0-or-later */
/* One metric against another with a mark per variant, and the front: the variants that no other beats in both. */
#pragma once
#include "report/figure/plot_roles.h"

/* True if several curves are compared, and both metrics say which values are better. */
bool plot_front_suits(const PlotAsk *ask, const PlotRoles *roles);

/* Draws a point for each cell; those that reach less than 99 % of the nodes are hollow.  *named tells whether all
 * points have room for their name. */
PlotSheet *plot_front_of_roles(Samples *samples, const PlotAsk *ask, const PlotRoles *roles, bool *named);
