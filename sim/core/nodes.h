/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Sets of nodes in a scenario:
 *
 *     3          10..19          1, 5, 10..19          all
 *     random(5)  members(GROUP)  nodes(NAME)           random (a new random node at each use)
 */
#pragma once
#include "core/random.h"
#include "core/units.h"

typedef enum {
    NODES_ABSENT,           /* the key is not set */
    NODES_LISTED,           /* only the nodes in `ranges` */
    NODES_ALL,
    NODES_RANDOM,           /* `count` different nodes, chosen at random for each run */
    NODES_EACH,             /* written as "random": a node is drawn again each time one is needed */
    NODES_MEMBERS,          /* the members of `group` */
    NODES_COUNT,            /* defines a group by its number of nodes; each run chooses the nodes */
    NODES_SHARE,            /* defines a group by its share of all nodes; each run chooses the nodes */
    NODES_SET,              /* the members of the section [nodes `group`]; in a run, the key has NODES_LISTED instead */
} NodesKind;

typedef struct { NodeId first, last; } NodeRange;

/* nodes_clear() frees `ranges` and `group`; the other fields own no memory. */
typedef struct {
    NodesKind kind;
    uint32_t count;         /* number of `ranges`, or number of nodes to choose at random */
    double share;           /* share of the nodes to choose, from 0 to 1; only for NODES_SHARE */
    bool up;                /* true for "random-up": draw only from the nodes that are up */
    NodeRange *ranges;
    char *group;
} Nodes;

/* Parses a set of nodes.  Returns true and sets *out, or returns false and sets
 * *error (SIM_ERROR_SYNTAX or RANGE). */
bool nodes_parse(const char *text, Nodes *out, GError **error);

/* Parses the members of a group: a share ("20 %", "0.2"), a count ("50"), or a set
 * of nodes as for nodes_parse(). */
bool nodes_parse_members(const char *text, Nodes *out, GError **error);
void nodes_clear(Nodes *nodes);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Nodes, nodes_clear)

/* Returns the largest node number in the set, or NODE_NONE if the kind of the set is not NODES_LISTED. */
NodeId nodes_largest(const Nodes *nodes);

/* True if the kind of the set is NODES_LISTED, and it has this node. */
bool nodes_contain(const Nodes *nodes, NodeId node);

/* Returns the nodes of the set in ascending order, and sets *count to their number.  Free the array.  `total` is the
 * number of nodes in the run; larger node numbers are ignored.  A set of the kind NODES_MEMBERS gives a copy of
 * `members`, and NODES_EACH gives all nodes. */
NodeId *nodes_resolve(const Nodes *nodes, uint32_t total, const NodeId *members, uint32_t member_count,
                      Random *random, uint32_t *count);
