/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Chooses the parts that a table or figure shows if it has no room for all, such as the sets of each(sites). */
#pragma once
#include "report/stored/samples.h"

/* Keeps the `most` parts with the worst value of `metric` in any row, in their order.  `parts` has their suffixes, such
 * as "[nodes.home]".  Of equal parts, the first ones stay. */
void parts_keep_worst(GPtrArray *parts, const Samples *samples, const char *metric, guint most);
