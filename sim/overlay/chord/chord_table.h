/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Routing table of a Chord node.
 *
 * A node has one table for each of its positions on the ring; the code calls a position a spot.  The functions
 * below use the table of the selected position.  chord.c updates the tables with messages.
 */
#pragma once
#include "overlay/identifiers.h"

enum { CHORD_BITS = 64, CHORD_FAILED = 8, CHORD_LIST = 130, CHORD_SPOTS = 64 };

typedef struct {
    IdentifiersConfig identifiers;
    uint32_t successors;
    SimTime stabilise, fix_fingers;
} ChordConfig;

typedef struct {
    Spot *successors;           /* next positions on the ring, nearest first; owned */
    Spot fingers[CHORD_BITS];   /* fingers[i] is the first position at least 2^i ahead; NODE_NONE if it is the first
                                 * successor or does not exist */
    /* Nodes that failed recently.  They are not added to the table again, even if they are in the lists of other
     * nodes. */
    NodeId failed[CHORD_FAILED];
    Spot predecessor;
    Spot notifier;              /* position that claims to be the new predecessor, while the old one is probed */
    Spot contact;               /* position of the node through which this node joins the overlay */
    uint64_t joining;           /* timer id for the next attempt to join */
    uint32_t successor_count, failed_next, finger;
    bool joined;
    bool filling;               /* true if the node has just joined, and looks up all fingers without pauses */
} ChordTable;

typedef struct {
    ChordTable first;
    ChordTable *others;         /* tables of the other positions; owned; NULL if there is only one position */
    uint32_t at;                /* which of this node's positions on the ring is selected, from 0 */
} ChordNode;

uint32_t chord_each(const Node *self);          /* number of positions that each node has on the ring */
Spot chord_spot(Node *self);                    /* position on the ring for which this node acts at the moment */
uint64_t chord_own(Node *self);                 /* identifier of the position chord_spot() */
ChordTable *chord_table(Node *self);            /* routing table of the position chord_spot() */

/* Returns the distance on the ring from the selected position forward to another one. */
uint64_t chord_ahead(Node *self, Spot spot);

/* True if the node at this position failed recently. */
bool chord_is_failed(Node *self, Spot spot);

/* Returns the next hop towards a key from the selected position, or this position if it is responsible for the key. */
Spot chord_route(Node *self, uint64_t key);

/* Returns the next hop towards a key from this node.  This is the function route() in LiveOverlay. */
NodeId chord_route_node(Node *self, uint64_t key);

/* Inserts a position in a successor list, which is sorted by distance and keeps at most `capacity` positions. */
void chord_insert(Node *self, Spot *list, uint32_t *count, uint32_t capacity, Spot spot);

/* Sets the neighbors of this node to all nodes in its tables. */
void chord_neighbors_update(Node *self);

/* Fills the table of the selected position with correct entries.  `at` is the index of this position in
 * Identifiers.ring, the list of all positions. */
void chord_ready(Node *self, uint32_t at);

/* Removes a failed node from the table, fills gaps with known nodes, and updates the neighbors. */
void chord_remove(Node *self, NodeId node);
