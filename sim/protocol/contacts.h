/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A node that contacts one of d neighbors per round tries a given link only every d rounds.  So a long silence does not
 * show that such a protocol has finished.  Here it tells `drain = auto` what later rounds can still deliver
 * (world/observe/drain/slow_contacts.h).
 *
 * The functions are called after the run, and change nothing.  This header is not installed. */
#pragma once
#include "protocol/window.h"

/* Two nodes, of which at least one has the other as a neighbor. */
typedef struct {
    Node *sender;
    Node *receiver; /* it lacks the publication, and can be down until a later restart */
    const Piece *piece;
    bool is_new;         /* the sender has yet to get the piece */
    bool sender_knows;   /* the receiver is a neighbor of the sender */
    bool receiver_knows; /* the sender is a neighbor of the receiver */
} Encounter;

typedef enum {
    TRANSFER_NEVER,
    TRANSFER_ON_REQUEST, /* it also needs a message from the receiver */
    TRANSFER_UNASKED,
} TransferMode;

typedef struct {
    const Protocol *protocol;

    /* Fills *piece, if a node with a state stores the publication. */
    bool (*find)(Node *self, uint32_t publication, Piece *piece);

    /* (optional) False if a node would pass this piece to no other node. */
    bool (*offers)(Node *self, const Piece *piece);

    /* How an offered piece can get from the sender to the receiver in some later round, if no message is lost. */
    TransferMode (*transfer)(const Encounter *encounter);

    /* (optional) For nodes that learn of their contacts through a tree, and not from the overlay.  Returns the parent
     * of a node, which may be down; the node itself if it is a root, and NODE_NONE if it will have none. */
    NodeId (*parent)(Node *self);
} ContactRules;

extern const ContactRules gossip_contact_rules;
extern const ContactRules rumour_contact_rules;
extern const ContactRules tree_mesh_contact_rules;

/* With `repair` and `recover`, a node of the protocol `tree` makes a new contact only by accident: it wrongly suspects
 * its parent, moves, and fetches what it lacks. */
extern const ContactRules tree_contact_rules;

typedef struct {
    NodeId parent; /* NODE_NONE for a root or an orphan */
    SimTime heartbeat, timeout;
} ParentWatch;

/* For such a node that is up. */
ParentWatch tree_parent_watch(Node *self);

/* An orphan in a deep tree asks many ancestors in turn, which can outlast all timers. */

/* Tells whether an orphan could ever get publications from a candidate.  `candidate` and `root` may be NODE_NONE. */
typedef struct {
    bool (*accepts)(const void *data, NodeId orphan, NodeId candidate, NodeId root);
    const void *data;
} CandidateFilter;

/* For a node that is up, and runs `broker`, or `tree` with repair.  Returns about how long it needs to ask all candidates
 * for a parent once, ns; 0 if it is no orphan, or if the filter accepts none of them. */
double tree_search_time(Node *self, const CandidateFilter *filter);
