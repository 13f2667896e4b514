/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The node table of a scenario: the row of each node, and the data of the columns that keys name. */
#pragma once
#include "core/owner.h"
#include "dataset/node_table.h"
#include "scenario/scenario.h"

#define NO_NODE_TABLE "the column '%s' needs a node table; add 'node-table = FILE' to [overlay]"

/* The arrays are owned, and have `size` elements.  With disconnected = largest, a run starts with more nodes than it
 * keeps; those from `count` on have the row of node 0. */
typedef struct NodeRows {
    NodeTable *table; /* belongs to the plan */
    uint32_t count, size;
    guint *row_of;
    bool defines_nodes; /* the rows give the nodes their number, order and names */
    bool is_named;      /* false for attributes of a graph file that no key uses */

    /* NULL unless the key is column(NAME) */
    uint32_t *site_of;
    GPtrArray *site_names;
    uint32_t *upload_index, *download_index; /* into the values of the key's empirical distribution */
    Owner *owner;                            /* of the struct and its arrays */
} NodeRows;

void node_rows_free(NodeRows *rows);

/* True if the scenario has `node-table`, or names a column. */
static inline bool scenario_uses_table(const Scenario *scenario)
{
    return scenario->rows && scenario->rows->is_named;
}

/* Returns the cell of a node as a name (see name_tidy()).  Free it. */
static inline char *node_rows_text(const NodeRows *rows, NodeId node, guint column)
{
    return sheet_name(&rows->table->sheet, rows->row_of[node], column);
}

/* Groups the nodes by their cells, and returns the names of the groups; free them.  Groups are numbered in the order of
 * their first nodes.  A node with an empty cell is a group with the node's name. */
GPtrArray *node_rows_group(const NodeRows *rows, guint column, uint32_t *group_of);

/* Returns the bandwidth of a node in bit/s, if `law` is a member of scenario->network that comes from a column; else
 * NaN.  INFINITY is unlimited. */
double scenario_column_bandwidth(const Scenario *scenario, const Distribution *law, NodeId node);
