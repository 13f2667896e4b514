/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What `topology` shows of files that are not, or not only, graphs: latencies, places, classes, traces and values. */
#pragma once
#include <glib.h>
#include <stdbool.h>

/* Prints one line of the output of `topology`. */
void topology_row(const char *name, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Shows a file that is certainly no graph: cities, classes, a trace of churn, or coordinates with titles.  These
 * functions return false and print nothing if the file has other content.  Sets *error if the titles
 * say what the file is, but it has a mistake. */
bool topology_show_table(const char *path, bool *has_other_uses, GError **error);

/* Shows a file as weights, places or nodes, below its graph.  Call it if topology_show_table() has set *has_other_uses. */
void topology_show_other_uses(const char *path);

/* Shows a matrix or a list of latencies. */
bool topology_show_latencies(const char *path, bool after_graph);

/* Shows any other table that a scenario can use.  *error says why the file is no graph; it is cleared, or replaced by
 * a better one. */
bool topology_show_rest(const char *path, GError **error);

/* If the file of a graph also has a weight for each of its nodes, prints the line that uses them. */
void topology_show_node_weights(const char *path, unsigned nodes);

/* Fails if no reader can take the file, so that they need not all try. */
bool topology_check_readable(const char *path, GError **error);

/* True for a format that is never a table, although its attributes, such as a latitude, can look like titles. */
bool topology_is_graph_language(const char *path);
