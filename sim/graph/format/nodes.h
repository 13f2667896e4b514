/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The node attributes of a graph file, as a node table. */
#pragma once
#include "dataset/node_table.h"
#include "graph/format/link_values.h"
#include "graph/format/load.h"

/* What a file has in addition to its Topology. */
typedef struct {
    TopologyFormat format;
    NodeTable *nodes; /* its rows are named by the ids; NULL if the nodes have no attributes.  The caller frees it */
    bool has_stakes;  /* the file is also a table of weights */
    bool arrows;      /* the file says that its links have directions */
    bool is_matrix;
    bool has_no_link;         /* the matrix has the entry GraphOptions.no_link */
    double placeholder;       /* its largest other entry, if that is repeated and looks like 9999; else 0 */
    bool has_suspects;        /* the first note lists names that are probably not nodes */
    bool has_untitled_values; /* the links have several columns of numbers, and no header */
} GraphDetails;

typedef struct {
    bool follows_arrows; /* a link whose direction the file leaves open leads from its first end to its second */
    double no_link;      /* the entry of an adjacency matrix that means no link, as 0 always does */
    const LinkQuantity *quantity; /* if not NULL, the topology has only one column, with these values */
} GraphOptions;

/* Like topology_load(), but also fills *details unless that is NULL. */
Topology *topology_load_details(const char *source, TopologyFormat format, GraphOptions options, GraphDetails *details,
                                GError **error);

/* Like node_table_read(), but also reads the nodes of a graph file.  Their labels name them, or else their ids. */
NodeTable *node_table_load(const char *source, GError **error);
