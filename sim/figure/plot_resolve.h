/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Replaces the metrics that a [plot] section names by those of the results (report/stored/look_up.h).  A name that the
 * results lack stays as it is. */
#pragma once
#include "figure/plot_figure.h"

/* Returns the metrics for one name; at least one.  Free the list with g_strfreev(). */
char **plot_resolve_name(Samples *samples, const char *name);

/* Replaces those of `y`.  If a name stands for several metrics, each gets its misses(), its label and its range. */
void plot_resolve_y(PlotAsk *ask, Samples *samples);

/* Does so for `x`, also inside runs().  Returns false, and sets samples->error, if it stands for several metrics. */
bool plot_resolve_x(PlotAsk *ask, Samples *samples, const char *section);
