/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the variants and sweep points of a figure have in common, from the text of the scenario. */
#pragma once
#include "figure/plot_figure.h"

/* Returns the value that a key has in all variants of the figure and at all sweep points; "" if none of them sets it,
 * and NULL if it varies.  `section` is written as in the file, such as "failure storm".  The text is never freed. */
const char *plot_shared(Samples *samples, const PlotAsk *ask, const char *section, const char *key);

/* Returns a sentence such as "Set-up: 300 nodes, ring overlay, latency 10–100 ms."; may be "".  Free it. */
char *plot_setup(Samples *samples, const PlotAsk *ask);

/* Names the failure of a section in a few words, such as "15 % loss" or "churn"; NULL if its kind varies.  Free it. */
char *plot_failure_name(Samples *samples, const PlotAsk *ask, const char *section);
