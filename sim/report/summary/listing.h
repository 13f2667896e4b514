/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Any metrics, for all variants and sweep points, in the cells of the summary.  `chosen` holds their indices (guint). */
#pragma once
#include "report/document/document.h"
#include "report/stored/samples.h"

typedef struct Goals Goals; /* report/goal/goals.h */

/* The document of --metric, or of --all if `is_complete`.  Each metric has its name beside it, which [plot], [expect] and
 * --metric need.  `goals` may be NULL. */
Document *listing_document(const Samples *samples, const GArray *chosen, const Goals *goals, bool is_complete);

/* Adds one table with the means of these metrics, named in words; at least one.  A large sweep is thinned. */
void listing_add_means(Document *document, const Samples *samples, const GArray *chosen, const char *title);
