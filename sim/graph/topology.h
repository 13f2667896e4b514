/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A graph with its names, coordinates, link attributes and trees. */
#pragma once
#include "graph/graph.h"

/* An attribute of the links in a file. */
typedef struct {
    char *name;                 /* name of the attribute, such as "weight" or "delay" */
    /* Only one of `values` and `texts` is used; the other is NULL. Element i belongs to graph->links[i]. */
    double *values;             /* numbers; a missing number is NaN */
    char **texts;               /* texts such as "10 ms"; a missing text is NULL */
    GStringChunk *owner;        /* memory for the strings in `texts`; NULL if they are stored in another column */
} LinkColumn;

/* Counts the links of a file, and the links that were removed or merged while the file was read. */
typedef struct {
    uint64_t links;             /* links in the file */
    uint64_t loops;             /* links from a node to itself, which are removed */
    uint64_t parallel;          /* repeated links between two nodes in the same direction, which are merged */
    uint64_t opposite;          /* pairs of nodes with a link in each direction; the two links become one */
} LinksFound;

/* Copies of a topology share `columns` and `ids`.  Each topology owns everything else. */
typedef struct {
    uint32_t nodes;
    bool complete;              /* every two nodes are neighbors; `graph` is NULL, because no list of links is needed */
    bool live;                  /* nodes find their neighbors during the run, so `graph` is NULL */
    Graph *graph;
    uint32_t trees;             /* number of trees; 0 for a mesh */
    NodeId **parents;           /* for each tree, the parent of each node; NODE_NONE for the root */
    char **names;               /* one name per node, not always unique; NULL if nodes only have numbers */
    double *x, *y;              /* coordinates, NaN if unknown; NULL if all are unknown */
    bool geographic;            /* x is the longitude, y the latitude, in degrees */
    GPtrArray *columns;         /* array of LinkColumn *; never NULL */
    GString *notes;             /* notes for the user about ignored data and assumptions, one per line; never NULL */
    LinksFound found;           /* all zeroes if the topology is not from a file */
    GPtrArray *ids;             /* array of char *: the id of each node in the file, if labels give the nodes other
                                 * names; else NULL.  Copies share it */
    bool *against;              /* element i: the file has graph->links[i] only in the other direction; NULL: no link is
                                 * one-way.  In a run, it is NULL unless the overlay is directed */
    bool *extra;                /* element i: graph->links[i] comes from the key `extra-links`; NULL: none does */
} Topology;

/* Creates a topology that owns `graph`.  If `graph` is NULL, creates a complete topology of `nodes` nodes. */
Topology *topology_new(uint32_t nodes, Graph *graph);
void topology_free(Topology *topology);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Topology, topology_free)

/* Returns a copy that a run can change.  Only the columns and ids are shared. */
Topology *topology_copy(const Topology *topology);

/* Adds a tree with these parents; takes ownership of the array. */
void topology_add_tree(Topology *topology, NodeId *parents);

/* Returns a copy of the largest component, or of the first one if several are equally large.  Its nodes keep
 * their order and get new numbers from 0. */
Topology *topology_largest(const Topology *topology);
const LinkColumn *topology_column(const Topology *topology, const char *name);
