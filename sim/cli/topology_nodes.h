/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What `topology` shows of a node table: its columns, and the lines with which a scenario would use them. */
#pragma once
#include "dataset/node_table.h"

/* How sure it must be that a file is a node table. */
typedef enum {
    NODES_IF_NO_LINKS, /* a title says that it names nodes, and no other column refers to them */
    NODES_IF_GROUPED,  /* also without such a title, if a column divides the rows into groups */
    NODES_AS_WELL,     /* the file has been shown as something else, but a column has groups or bandwidths */
} NodeEvidence;

/* Returns false and prints nothing if the file has other content. */
bool topology_show_nodes(const char *path, NodeEvidence evidence);

/* Prints the columns of the table, and the lines that use them. */
void topology_show_node_columns(NodeTable *table);

/* True if the file can only be a node table: it is an inventory of Ansible, or `path` chooses `rows` or `name`. */
bool topology_is_inventory(const char *path);
bool topology_show_inventory(const char *path, GError **error);

/* Lists the collections of a JSON or YAML file that could be the nodes, if the choice is open; else NULL.  Free it. */
char *topology_node_candidates(const char *path);
