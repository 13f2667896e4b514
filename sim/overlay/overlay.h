/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Interface of an overlay, which determines which nodes are neighbors. */
#pragma once
#include "core/names.h"
#include "core/node.h"
#include "core/random.h"
#include "core/variant.h"
#include "detector/detector.h"
#include "graph/topology.h"

typedef enum { DISCONNECTED_DEFAULT, DISCONNECTED_KEEP, DISCONNECTED_REFUSE, DISCONNECTED_LARGEST } Disconnected;

/* The values of the keys that every overlay has. */
typedef struct {
    uint32_t nodes;             /* number of nodes; PARAM_NO_COUNT: a file or other keys determine it */
    int disconnected;           /* what to do if the overlay is not connected: a value of Disconnected */
    Distribution join;          /* time at which each node joins, ns; if always 0, all nodes are up from the start */
    char *mesh;                 /* kind of the mesh from which a tree is computed */
    uint64_t seed;              /* seed of the overlay; UINT64_MAX: each replication has its own seed */
    DetectorSettings detector;
    char *weights;              /* text of the key `weights`: a file or a distribution; NULL: not set */
    uint64_t heartbeat_size;    /* bytes */
    SimTime suspicion_time;     /* -1: detector.suspicion decides */
    bool by_site;               /* true if the overlay is built inside each site, and once more over the sites */
    char *node_table;           /* file with one row per node; NULL: not set */
    Amount extra_links;         /* a share is one of the number of nodes */
} OverlaySettings;

#define EXTRA_LINKS_KEY "extra-links"

extern const Param overlay_params[];

/* Input for the construction of an overlay for one run. */
typedef struct {
    uint32_t nodes;
    uint64_t seed;              /* seed of all random numbers: use random_stream(seed, "overlay/…", index) */
    const Graph *mesh;          /* the mesh, with the latencies of its links; NULL if `from_mesh` is false */
} OverlayScope;

/* Input of prepare(), which is called before the nodes of a live overlay start. */
typedef struct {
    uint32_t nodes;
    uint64_t seed;
    const uint64_t *up;         /* one bit per node: 1 if the node is up from the start */
    const NodeId *participants; /* the nodes in the overlay of a group, ascending; NULL: all nodes */
    uint32_t participant_count;
} LiveScope;

/* Kind of the message that unreachable() receives when a failure detector declares a
 * neighbor down.  No real message was sent in this case. */
enum { OVERLAY_SUSPECTED = 255 };

/* Functions of a live overlay, which maintains itself by control messages.  Functions marked
 * (optional) may be NULL.  With --threads, the functions of different nodes run at the same time. */
typedef struct {
    size_t state_size;          /* size of the state of one node, bytes; the state is 0 before start() */
    /* (optional) Returns how many extra bytes a node needs directly after its state, for arrays of variable length. */
    size_t (*list_size)(const void *config);
    /* (optional) Estimates how many control messages a node sends in a run of `seconds`, including its join. */
    double (*control)(const void *config, double nodes, double seconds);
    double (*heap)(const void *config, double nodes);       /* (optional) estimates a node's allocated memory, bytes */
    bool connected;             /* true: links are connections, and the protocol sends its messages over them */
    bool (*connects)(const void *config);   /* (optional) computes `connected` from the configuration */
    void (*start)(Node *self);                                  /* called when the node comes up; begins its join */
    void (*receive)(Node *self, NodeId from, const Message *message);
    void (*timer)(Node *self, uint32_t tag);                    /* (optional) called when a timer expires */
    unsigned (*fetch)(const Upcoming *event);                   /* (optional) prefetches memory for an event */
    /* (optional) Called when a connection to `to` fails and `message` does not arrive. */
    void (*unreachable)(Node *self, NodeId to, const Message *message);
    void (*leave)(Node *self);                                  /* (optional) called before a graceful leave */
    void (*stop)(Node *self);   /* (optional) called when the node goes down or the run ends */

    /* (optional, for structured overlays) Returns the next hop from this node towards the node that is
     * responsible for `key`.  Returns this node if it is responsible itself. */
    NodeId (*route)(Node *self, uint64_t key);
    uint64_t (*key)(Node *self, NodeId node);       /* returns the key of a node */

    /* (optional, for overlays with routing tables) Returns the next hop from the node `of` (this node or a
     * neighbor) towards the node `to`; NODE_NONE if it is unknown. */
    NodeId (*next_hop)(Node *self, NodeId of, NodeId to);

    /* (optional, for clustered overlays) Returns the index of the cluster that contains both this node and
     * `node`; UINT32_MAX if there is none.  The nodes of a cluster are all neighbors of each other. */
    uint32_t (*cluster)(Node *self, NodeId node);

    size_t shared_size;         /* size of the data that all nodes share, bytes; this data is 0 before prepare() */
    /* (optional) Called once per run, before the nodes start. */
    void (*prepare)(const void *config, const LiveScope *scope, void *shared);
    void (*release)(void *shared);                              /* (optional) frees what prepare() allocated */

    /* (optional) Metrics of the overlay, like those of a protocol; see overlay/measures.h. */
    const struct BanyanMetricName *measures, *counters;
    void (*at_end)(Node *self);                                 /* (optional) called before that of the protocol */
    bool detects;               /* true if the overlay calls overlay_found_down() (measures.h) */
    bool one_thread;            /* true if the functions of different nodes must not run at the same time */
} LiveOverlay;

/* Functions that a live overlay may call, in addition to node_id(), node_now() and node_count(). */
void       *overlay_state(Node *self);              /* memory of this node: state_size bytes, valid until stop() */
const void *overlay_config(const Node *self);
const void *overlay_shared(const Node *self);       /* memory of all nodes: shared_size bytes, filled by prepare() */
Random     *overlay_random(Node *self);             /* random numbers for the overlay of this node */

/* Returns a random node that is up and has joined, as a bootstrap service would.  Returns NODE_NONE if no
 * other node has joined. */
NodeId      overlay_contact(Node *self);

/* Sends a datagram.  The sender is not notified of a loss. */
void        overlay_send(Node *self, NodeId to, const Message *message);

/* Sends a datagram to each node in the list except this one. */
void        overlay_send_each(Node *self, const NodeId *to, uint32_t count, const Message *message);

/* Sends a message over a connection, without loss or reordering.  If `to` is down, the simulator calls unreachable() on
 * this node after one round trip; if nothing comes through the network, after [network] connection-timeout.  With a
 * failure detector, the call comes when the detector declares `to` failed. */
void        overlay_send_connected(Node *self, NodeId to, const Message *message);

/* Returns true for a message of the protocol, and false for a message of the overlay.  For use in unreachable(). */
bool        overlay_carried(const Message *message);

/* Sends a message that did not reach a failed node to another neighbor, `to`.  The message must come from
 * unreachable(), and must be a message of the protocol about a publication. */
void        overlay_resend(Node *self, NodeId to, const Message *message);

/* Keeps a publication in memory until overlay_release(), which must be called in stop() at the latest. */
void        overlay_hold(Node *self, uint32_t publication);
void        overlay_release(Node *self, uint32_t publication);

/* Calls timer(self, tag) once after `delay` ns, unless the node goes down or cancels it; tag < 2^30. */
uint64_t    overlay_after(Node *self, SimTime delay, uint32_t tag);

/* Calls timer(self, tag) once after a random delay below `period`.  Use it to start a periodic timer, so that the nodes
 * do not act at the same time. */
void        overlay_after_random(Node *self, SimTime period, uint32_t tag);

/* Cancels a timer.  False if it has already expired. */
bool        overlay_cancel(Node *self, uint64_t timer);

/* Adds or removes a neighbor of this node, and notifies the protocol by neighbor_up() or neighbor_down().
 * Returns false if nothing changed. */
bool        overlay_neighbor_add(Node *self, NodeId other);
bool        overlay_neighbor_remove(Node *self, NodeId other);

/* Sets the first neighbors of a node that has none.  `nodes` must not contain a node twice.  This function is faster
 * than calls of overlay_neighbor_add(). */
void        overlay_neighbors_begin(Node *self, const NodeId *nodes, uint32_t count);

/* Replaces all neighbors by `nodes`.  Ignores duplicates and this node.  Overwrites the array `nodes`. */
void        overlay_neighbors_set(Node *self, NodeId *nodes, uint32_t count);

uint32_t    overlay_degree(const Node *self);                   /* number of neighbors */
NodeId      overlay_neighbor(const Node *self, uint32_t i);     /* neighbor number i, in ascending order of id */

/* Returns the one-way latency to a node, ns, for overlays that prefer nearby nodes.  This function sends no
 * messages, so the overlay must send the probes itself. */
SimTime     overlay_measure(const Node *self, NodeId other);

/* Returns the node in a list of other nodes that has the lowest latency.  Of several such nodes, returns the first. */
NodeId      overlay_nearest(const Node *self, const NodeId *others, uint32_t count);

typedef struct {
    Variant variant;
    const LiveOverlay *live;    /* NULL: the overlay is static, built by build() */
    bool from_mesh;             /* true if the overlay is a tree that is computed from another overlay, the mesh */
    bool from_file;             /* true if the graph is read from a file; by default, it must then be connected */

    /* (optional) Number of nodes, if the overlay's own keys determine it; 0: the key `nodes` sets it. */
    uint32_t (*nodes)(const void *config);

    /* (optional) Estimate of the mean number of neighbors.  Without this function, the estimate is 2, as in a tree. */
    double (*degree)(const void *config, double nodes);

    /* (optional) Trees: estimate of the mean distance from node 0, in hops. */
    double (*depth)(const void *config, double nodes);

    /* (optional) Names of the nodes, which a scenario can use instead of numbers; NULL: none. */
    const Names *(*names)(const void *config);

    /* (optional) Reports by keys_fault() why the keys do not allow this number of nodes. */
    void (*fits)(const void *config, uint32_t nodes, const Keys *keys);

    /* Builds the overlay of one run; on error returns NULL and sets *error (SIM_ERROR_TOPOLOGY).
     * Leave build() NULL if you set parent(), or if the overlay changes its links during the run. */
    Topology *(*build)(const void *config, const OverlayScope *scope, GError **error);

    /* (optional) For trees: returns the parent of a node.  It is not called for the root, node 0. */
    NodeId (*parent)(const void *config, NodeId node, Random *random);

    /* (optional) Returns notes for the user about data that was skipped or added when the overlay was loaded; NULL:
     * none.  The configuration owns the text. */
    const char *(*notes)(const void *config);

    /* (optional, both or none) For an overlay that depends on the uploads of the nodes.  upload_per_child() returns the
     * bit/s that one child needs; `rate` is the peak rate of the workloads, or 0.  If it returns 0, the user is asked
     * for the key `rate`.  Runs then call build_by_upload() in place of build(), with each node's bit/s or INFINITY. */
    double (*upload_per_child)(const void *config, double rate);
    Topology *(*build_by_upload)(const void *config, const OverlayScope *scope, const double *uploads,
                                 double per_child);

    /* (optional) Replaces build() if the overlay has TRAIT_LINKS_BY_LATENCY.  latency(network, from, to) returns the
     * one-way latency between two different nodes, in ns. */
    Topology *(*build_by_latency)(const void *config, const OverlayScope *scope,
                                  SimTime (*latency)(const void *network, NodeId from, NodeId to), const void *network);
} Overlay;

/* Builds a static overlay with its function build() or parent(). */
Topology *overlay_new(const Overlay *overlay, const void *config, const OverlayScope *scope, GError **error);

/* Reports one error that several keys cause together, in fits() or check().  `blamed` lists these keys, separated by
 * blanks.  The error message names the key that comes last in the scenario; if none is set, the first in the list. */
void overlay_fault(const Keys *keys, const char *blamed, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* Reports an error if a graph with `links` undirected links is too large.  `blamed` lists the keys that cause the
 * error. */
void overlay_fits_links(const Keys *keys, const char *blamed, double links);

extern BANYAN_EXPORT const Overlay *const banyan_overlays[];      /* a plug-in lists its overlays here */
