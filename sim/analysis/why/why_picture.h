/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The figure of `why`: the misses of each variant by mechanism, and the parts of the latency. */
#pragma once
#include "analysis/why/miss_table.h"
#include "figure/canvas.h"
#include "report/stored/samples.h"

/* Both draw from the height `y` downwards, and return the height at which the drawing ends. */

/* The table must have misses.  `samples` gives the labels and colours of the variants; it may be NULL. */
double why_draw_misses(Canvas *canvas, const MissTable *table, const Samples *samples, double y);

/* `variants` has the means over all deliveries for each of the first `count` variants of the plan, or `count` is 0.
 * Why.late must not be NULL. */
double why_draw_times(Canvas *canvas, const Why *why, const WhyRun *run, const Slowest *variants, guint count,
                      double y);

/* Returns the caption for why_draw_misses().  Free it. */
char *why_misses_caption(const MissTable *table);
