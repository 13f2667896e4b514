/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The metrics that release 1.1.0 selected for its data, in its order.  Scripts rely on them, so these rules are frozen,
 * and ignore newer metrics.  No screen may use them.
 *
 * All arrays hold indices (guint) in samples->metrics; free the results. */
#pragma once
#include "report/stored/samples.h"

/* The metrics among which `sensitivity` chooses. */
GArray *released_key_metrics(const Samples *samples);

/* The first rows in the CSV and JSON of `compare`. */
GArray *released_compared_metrics(const Samples *samples);

/* The panels of the figure `summary` of a messaging scenario; none if that release did not draw it. */
GArray *released_work_metrics(const Samples *samples);

/* Appends the metrics of `all` that `chosen` lacks, the newer ones last. */
void released_append_rest(const Samples *samples, const GArray *all, GArray *chosen);
