/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Shared by the files of the protocol `tree`: configuration, trees of a run, state of a
 * node.
 *
 *     tree.c           trees and forwarding without repair: nodes have no state
 *     tree_forward.c   forwarding over a tree that is repaired
 *     tree_repair.c    heartbeats, new parents, loops
 *     tree_join.c      search for a nearby parent
 *     tree_recover.c   missing publications
 *
 * Without `repair` and `recover`, only tree.c is used.
 */
#pragma once
#include "protocol/held.h"

typedef enum { REPAIR_NONE, REPAIR_GRANDPARENT, REPAIR_ROOT, REPAIR_BACKUP } TreeRepair;

typedef struct {
    int spanning, use, repair, clock, join;
    bool via_root, recover;
    SimTime heartbeat, timeout, retry, improve;
    uint32_t max_degree, buffer;
} TreeConfig;

enum { USE_TURN, USE_ALL };
enum { TREE_JOIN_GIVEN, TREE_JOIN_LATENCY };
enum { TREE_CLOCK_PERIODIC, TREE_CLOCK_SYNCHRONOUS };

/* The trees at the start of a run. */
typedef struct {
    uint32_t trees;
    bool by_source;             /* true: each source is the root of its own tree; false: the trees are shared */
    NodeId **parents;           /* parents[t][v] is the parent of node v in tree t */
    uint64_t **links;           /* links[t] has one bit per link of the overlay, which is 1 for the links of tree t.
                                 * links[t] is NULL if the tree has all links, or if the overlay is complete */
    NodeId *roots;
    NodeId **siblings;          /* siblings[t][v] replaces node v in tree t if v fails; NULL without backups */
} TreeShared;

/* Kinds of messages.  The lowest TREE_BITS bits of Message.word are the number of the tree.  With repair or recovery,
 * the higher bits contain the sequence number of a publication and the start time of its source. */
enum {
    TREE_DOWN, TREE_CLIMBING,
    TREE_AFTER_GAP,             /* like TREE_DOWN, but the sender is still waiting for an earlier publication */
    TREE_RECOVERED,             /* a publication that the receiver has requested */
    /* The kinds below are control messages; they contain no publication. */
    TREE_HEARTBEAT, TREE_ALIVE, TREE_ATTACH, TREE_ACCEPT, TREE_REJECT, TREE_REDIRECT, TREE_LEAVE, TREE_GONE,
    TREE_LOOK, TREE_SHOWN, TREE_PROBE, TREE_PROBED,
    TREE_ASK, TREE_ASK_REST,
};
enum { TREE_BITS = 16, TREE_NUMBER_BITS = 24, TREES_MOST = 1 << TREE_BITS };
enum { TREE_CONTROL_BYTES = 20, TREE_ID_BYTES = 6 };

/* A child of this node.  `heard` is the time of its last message.  `kept` is the number of publications that this node
 * had stored when it accepted the child.  The child can have missed only these publications. */
typedef struct { NodeId node; SimTime heard; uint64_t kept; } TreeChild;

/* Records which publications of one source a node has received. */
typedef struct {
    NodeId source;
    NodeId from;                /* neighbor that sends the publications to this node */
    uint32_t since;             /* start time of the source; after a restart, its sequence numbers begin at 0 again */
    uint32_t end;               /* highest known sequence number + 1 */
    uint32_t *missing;          /* sequence numbers below `end` that were not received, ascending */
    uint32_t missing_count, missing_capacity, tries;
} TreeStream;

typedef struct TreeSearch TreeSearch;           /* search for a nearby parent */

/* State of a node in one tree. */
typedef struct {
    TreeChild *children;        /* sorted by node number */
    NodeId *path;               /* parent, grandparent and so on; not cleared when the parent is lost */
    NodeId parent;              /* NODE_NONE: this node is the root, or has lost its parent ("orphan") */
    uint32_t path_count, path_capacity;
    bool rooted;                /* true if the path ends at the root */
    bool parent_answers;        /* true if the former parent is still up, so this node asks it first */
    NodeId backup;              /* sibling of the parent, which is asked first if the parent fails */
    NodeId sibling;             /* sibling of this node, which its children ask first if this node fails */
    NodeId lost;                /* failed parent that is not replaced yet, or NODE_NONE */
    NodeId asked;               /* node that was last asked to become the parent, or NODE_NONE */
    uint32_t candidate, redirects, turn;
    SimTime heard;              /* time of the last message from the parent */
    uint64_t watch, watch_children, retry;      /* timers that wait for the parent, the children and `asked` */
    uint32_t count;             /* number of children */
    uint32_t capacity;          /* capacity of `children` */

    TreeSearch *search;         /* the running search for a parent, or NULL; owned */
    NodeId moving;              /* candidate that should replace the present parent */
    SimTime distance;           /* round-trip time to the parent, ns; -1: unknown */
    SimTime probed;             /* time at which the measurement of `distance` started; -1: no measurement is running */

    TreeStream *streams;        /* sorted by the node number of the source */
    uint32_t stream_count, stream_capacity;
    uint32_t made;              /* sequence number of this node's next publication */
    Held kept;                  /* publications that this node stores to answer requests */
    Held climbing;              /* publications sent towards the root, stored for resending to a new parent */
    uint64_t ask;               /* timer that repeats requests */
    SimTime asked_rest;         /* time at which the new parent was asked for all missing publications; -1: never */
} TreeView;

/* State of a node: `first` for tree 0, and the array `more` for the other trees.  `since` is its start time in ms. */
typedef struct { TreeView first, *more; uint32_t since; } TreeState;

static inline TreeView *tree_view(Node *self, uint32_t tree)
{
    TreeState *state = node_state(self);
    return tree ? &state->more[tree - 1] : &state->first;
}

static inline uint32_t tree_of(const Message *message) { return message->word & (TREES_MOST - 1); }

/* Functions in tree.c. */
bool tree_prepare(const void *config, const ProtocolScope *scope, void *shared, GError **error);
void tree_release(void *shared);

/* Calls begin() for each tree that a publication uses, with the number of the tree in message.word. */
void tree_each(Node *self, const Message *publication, void (*begin)(Node *self, Message message));

/* Estimates how many messages a node sends for one publication. */
double tree_copies(const void *config, const RunSize *run);

/* Metrics of the protocol, both with and without repair. */
extern const MetricName tree_counters[];
enum { TREE_REQUESTS };

/* The protocol `tree` with repair or recovery, defined in tree_forward.c. */
extern const Protocol tree_with_repair;

/* Functions in tree_repair.c. */

/* Timers.  Each tree has its own: the tag of a timer is tree * TREE_TAGS + one of these values. */
enum { TREE_TICK, TREE_WATCH, TREE_WATCH_CHILDREN, TREE_RETRY, TREE_ASKING, TREE_SEEKING, TREE_IMPROVE, TREE_TAGS };

void tree_tell(Node *self, NodeId to, uint8_t kind, uint32_t tree);   /* sends a message without further data */
bool tree_is_root(Node *self, uint32_t tree);
TreeChild *tree_child(const TreeView *view, NodeId node);     /* NULL if it is not a child */
TreeChild *tree_child_add(TreeView *view, NodeId node);

void tree_watch(Node *self, uint32_t tree);                   /* starts a timer that detects a silent parent */
void tree_watch_children(Node *self, uint32_t tree);          /* starts a timer that detects silent children */

/* Removes the parent and searches for a new one.  If `parent_answers` is true, asks the former parent first. */
void tree_orphan(Node *self, uint32_t tree, bool parent_answers);

/* Asks a node to become the parent. */
void tree_ask(Node *self, uint32_t tree, NodeId node);

/* Asks the next candidate to become the parent.  After the last candidate, the node pauses for the time `retry` and
 * then starts again.  `waited` is true if such a pause has just ended. */
void tree_ask_next(Node *self, uint32_t tree, bool waited);

bool tree_is_tied(Node *self, uint32_t tree);                  /* true if this node is the root or connected to it */

void tree_receive_control(Node *self, NodeId from, const Message *message);     /* all messages except publications */
void tree_timer(Node *self, uint32_t tag);                     /* handles all timers */

/* Functions in tree_join.c. */

/* Searches the tree for the closest possible parent, starting at the node `from`.  If `improving` is true, the new
 * parent must be closer than the present one. */
void tree_seek(Node *self, uint32_t tree, NodeId from, bool improving);

/* Handles the refusal of `from` to become the parent.  Returns false if the refusal does not belong to a search. */
bool tree_seek_refused(Node *self, uint32_t tree, NodeId from);
void tree_seek_end(Node *self, TreeView *view);

void tree_join_receive(Node *self, NodeId from, const Message *message);
void tree_seek_on(Node *self, uint32_t tree);                  /* handles a timeout of the search */
void tree_improve(Node *self, uint32_t tree);                  /* periodic search for a closer parent */

/* Functions in tree_recover.c. */

/* Returns the value of Message.word for the next publication of this node.  It contains a new sequence number. */
uint64_t tree_number(Node *self, uint32_t tree);

/* Records a received publication, and requests earlier ones that are missing.  Returns true if the publication is new
 * in this tree.  Does nothing and returns false if the settings need no sequence numbers. */
bool tree_take(Node *self, NodeId from, const Message *message);

/* Returns the message kind for forwarding a publication: TREE_AFTER_GAP if an earlier one is missing, else
 * TREE_DOWN. */
uint8_t tree_kind_of(Node *self, const Message *message);

/* Adds a publication to the buffer `held`; a full buffer drops its oldest one.  Does nothing if `recover` is off. */
void tree_keep(Node *self, Held *held, const Message *message);

/* Resends to a new parent all publications that may have been lost on their way to the root. */
void tree_climb_again(Node *self, uint32_t tree);

/* Requests all missing publications from a new parent. */
void tree_ask_rest(Node *self, uint32_t tree);
void tree_ask_again(Node *self, uint32_t tree);                 /* repeats the requests for missing publications */
void tree_answer(Node *self, NodeId from, const Message *message);
void tree_forget(Node *self, TreeView *view);
