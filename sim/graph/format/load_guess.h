/* SPDX-License-Identifier: GPL-3.0-or-later */
#pragma once
#include "graph/format/load.h"
#include "graph/format/logs.h"

/* Returns DOT, GML, GraphML or GEXF if the name and the start of a large file leave no other choice; else FORMAT_AUTO.
 * Reads only that start. */
TopologyFormat topology_evident_language(const char *path);

/* True if the name ends in .edgelist or .edges. */
bool topology_is_named_edgelist(const char *path);

/* Like topology_guess(), but returns FORMAT_AUTO if that fails. */
TopologyFormat topology_format_of(const char *path);

/* What the reader of graphs finds in a table whose titles could also be those of another kind of file. */
typedef struct {
    bool has_lists; /* of peers, and the file confirms them */
    LogEvidence log;
} TableEvidence;

TableEvidence topology_table_evidence(const char *path);
