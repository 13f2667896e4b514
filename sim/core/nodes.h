/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Sets of nodes in a scenario:
 *
 *     3          10..19          1, 5, 10..19          all
 *     random(5)  members(GROUP)  random (a new random node at each use)
 */
#pragma once
#include "core/random.h"
#include "core/units.h"

typedef enum {
    NODES_ABSENT,           /* the key is not set */
    NODES_LISTED,           /* only the nodes in `ranges` */
    NODES_ALL,
    NODES_RANDOM,           /* `count` different nodes, chosen at random for each run */
    NODES_EACH,             /* "random": a new random node at each use */
    NODES_MEMBERS,          /* the members of `group` */
    NODES_COUNT,            /* only for [group]: `count` nodes, chosen for each run */
    NODES_SHARE,            /* only for [group]: a share of all nodes (see `share`), chosen for each run */
} NodesKind;

typedef struct { NodeId first, last; } NodeRange;

/* nodes_clear() frees `ranges` and `group`; the other fields own no memory. */
typedef struct {
    NodesKind kind;
    uint32_t count;         /* NODES_LISTED: number of ranges; NODES_RANDOM, NODES_COUNT: number of nodes to choose */
    double share;           /* NODES_SHARE: share of the nodes to choose, from 0 to 1 */
    bool up;                /* NODES_EACH: choose only among the nodes that are up ("random-up") */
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

/* Returns the largest node number in the set, or NODE_NONE if the kind of the set is not NODES_LISTED. */
NodeId nodes_largest(const Nodes *nodes);

/* Returns an array of the nodes in the set, in ascending order, and sets *count to their
 * number.  Free the array.  For NODES_MEMBERS, `members` are the nodes of the group.  For
 * NODES_EACH, the result is all nodes.  `total` is the number of nodes in the run; nodes
 * that the run does not have are left out. */
NodeId *nodes_resolve(const Nodes *nodes, uint32_t total, const NodeId *members, uint32_t member_count,
                      Random *random, uint32_t *count);
