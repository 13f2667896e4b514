/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What `topology` shows of a node table: its columns, and the lines with which a scenario would use them. */
#pragma once
#include "dataset/node_table.h"

/* How sure it must be that a file is a node table. */
typedef enum {
    NODES_IF_NO_LINKS,  /* a title says that it names nodes, and no other column refers to them */
    NODES_IF_GROUPED,   /* also without such a title, if a column divides the rows into groups */
    NODES_AS_WELL,      /* the file has been shown as something else, but a column has groups or bandwidths */
    NODES_BESIDE_PAIRS, /* it has been shown as a disconnected graph, but a title says that it names nodes */
} NodeEvidence;

/* Returns false and prints nothing if the file has other content. */
bool topology_show_nodes(const char *path, NodeEvidence evidence);

/* The same for Hadoop's list of hosts and racks, after it has been shown as links. */
bool topology_show_racks(const char *path);

/* Prints the columns of the table, and the lines that use them. */
void topology_show_node_columns(NodeTable *table);

/* True if the file can only be a node table: it is an inventory of Ansible, or `path` chooses `rows` or `name`. */
bool topology_is_inventory(const char *path);
bool topology_show_inventory(const char *path, GError **error);

/* Returns why `check` would refuse the file as a node table; NULL if it would not, or if the file hardly is one.  Sets
 * *is_table if a key or title says that it lists nodes. */
GError *topology_node_table_fault(const char *path, bool *is_table);

/* Returns a note with that cause, if the file lists nodes or has several candidates for them; else NULL.  Free it. */
char *topology_node_candidates(const char *path);

/* `words` are a file and choices such as rows=hosts.  True if they have a choice that only node tables take. */
bool topology_chooses_nodes(char *const *words);

/* Shows the node table that `words` describe, and writes it as CSV unless `output` is NULL. */
bool topology_write_nodes(char *const *words, const char *output, GError **error);
