/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The order of the columns of runs.csv.  A column keeps the place that it had in a release, so the columns are sorted
 * by the release that has added their metric, and those of one release by their first appearance in the runs.  A metric
 * declares its release with METRIC_FACTS; without that, it comes last. */
#pragma once
#include "protocol/protocol.h"

#define COLUMNS_FIRST "0.3.0" /* the first release that has promised the places of its columns */

/* Returns the release that has added a metric, at least COLUMNS_FIRST; NULL for a built-in metric that declares none.
 * The user's metrics, and those that are named after a section, count as the first ones. */
const char *column_release(const char *name);

/* True for the metrics that 1.2.0 has added to runs whose failures leave the overlay as it is. */
bool column_is_connectivity(const char *name);

/* Like column_release(), for a metric that the runs store only after wall_s.  They put a released metric there if its
 * release did not report it for such a run. */
const char *column_release_if_late(const char *name);

/* Returns the built-in metrics after 0.7.0 as JSON, with an array of patterns for each release, the earliest first.  The
 * Python package orders its columns by it.  Free the text. */
char *columns_later_json(void);

/* Compares two results of column_release(), like strcmp(). */
int column_releases_compare(const char *a, const char *b);

/* True for the name of a built-in metric of the release COLUMNS_FIRST. */
bool column_is_first(const char *name);

/* True if the first release did not report this metric for such a run, although the name does not show that.  A run
 * stores these metrics and the user's measures after wall_s, and their columns come after the others of their
 * release. */
bool column_was_added(const char *name, const Protocol *running, bool has_graph);
