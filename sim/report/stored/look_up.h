/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the name of a metric means in stored results, wherever the user writes it: after --metric, in `answer`, [plot]
 * or [expect]. */
#pragma once
#include "report/stored/samples.h"

/* Appends the indices (guint) of the metrics that `name` stands for, and returns false if there is none:
 *
 * - the metric of this name;
 * - if only sections have it, that of each section, such as rpc_utilisation[api] for rpc_utilisation. */
bool look_up_stored(const Samples *samples, const char *name, GArray *found);

/* The same for the sections that one variant has. */
bool look_up_in_variant(const Samples *samples, guint variant, const char *name, GArray *found);

/* Also finds a count that runs store only if it is above 0, and adds it to `samples`. */
bool look_up_metric(Samples *samples, const char *name, GArray *found);
