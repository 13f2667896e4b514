/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Interface of a network, which determines the latency between two nodes.
 *
 * `latency = matrix(FILE, …)` in [network] names a network and sets its parameters, in the order of its
 * `params` or by name.  If the value is a duration or a distribution, it selects the network `distribution`.
 * The simulator adds loss, jitter and reordering in the same way for all networks.
 */
#pragma once
#include "core/random.h"
#include "core/variant.h"
#include "graph/topology.h"

/* Key `placement`: how nodes are assigned to the rows of a matrix, to routers or to cities. */
typedef enum { PLACEMENT_RANDOM, PLACEMENT_DISTINCT, PLACEMENT_IN_ORDER, PLACEMENT_BY_NAME } Placement;

/* Key `sharing`: how several messages share an access link. */
typedef enum { SHARING_FIFO, SHARING_EQUAL } Sharing;

/* Key `shaped`: which nodes have a token bucket. */
typedef enum { SHAPED_ALL, SHAPED_SOURCES } Shaped;

/* A class of access links.  It applies to a range of nodes, or to a random share of the nodes. */
typedef struct {
    double up_to;               /* sum of the shares of this class and of all classes before it */
    NodeId first, last;         /* first and last node of the class; NODE_NONE: the nodes are chosen at random */
    double upload, download;    /* bandwidth of the access link, bit/s; INFINITY: unlimited */
    char name[32];              /* name of the class in metrics, such as "dsl" in delivery_ratio[class.dsl] */
} NetworkClass;

/* A latency that the scenario sets for one pair of nodes.  It replaces the latency that the network computes. */
typedef struct {
    uint64_t pair;              /* both node numbers: from << 32 | to.  Must be the first member, for compare_u64() */
    SimTime ns;
} LatencyOverride;

/* Settings for a pair of nodes, from a section such as [link 3-7].  They apply to both directions. */
typedef struct {
    NodeId a, b;                /* the two nodes; a < b */
    SimTime latency;            /* latency in ns; -1: use the latency that the network computes */
    Loss loss;                  /* used instead of the network's loss if `loses` is set */
    bool loses;
    Distribution bandwidth;     /* bandwidth of each direction, bit/s; LAW_ABSENT: unlimited */
    uint64_t mtu;               /* maximum bytes per packet; UINT64_MAX: unlimited */
    int line;                   /* line number of the section, for error messages */
    char *name;                 /* name of the section, such as "3-7"; owned */
} LinkRule;

extern const Param link_params[];

typedef enum { ROUTING_SHORTEST, ROUTING_TREE } Routing;

/* The settings from the section [network] and from all sections such as [link 3-7]. */
typedef struct {
    char *latency;              /* text of the key `latency`: "name(arguments)" or a distribution */
    int placement;              /* how nodes are assigned to places: a value of Placement */
    Distribution access;        /* delay of the access link of a node, ns; added at both ends of a path */
    bool asymmetric;            /* true if random latencies differ between the two directions of a pair of nodes */
    Distribution jitter;        /* random delay that is added to each message on each hop, ns */
    Loss loss;                  /* loss of messages on each hop */
    bool reorder;               /* true if messages on a link can overtake each other */
    Distribution upload, download;  /* bandwidth of a node's access link, bit/s; LAW_ABSENT: unlimited */
    char *classes;              /* file with classes of access links; NULL: none */
    int sharing;                /* how several messages share an access link: a value of Sharing */
    uint64_t queue;             /* maximum bytes that wait for an access link; UINT64_MAX: unlimited */
    uint64_t header;            /* bytes added to each message */
    Distribution processing;    /* processing time at the receiving node, ns; one message at a time */
    Distribution rate;          /* rate of the token bucket, bit/s; LAW_ABSENT: no limit */
    uint64_t burst;             /* capacity of the token bucket in bytes; UINT64_MAX: not set */
    int shaped;                 /* which nodes have a token bucket: a value of Shaped */
    int routing;                /* which paths packets take through the overlay: a value of Routing */
    bool heal;                  /* true if the paths of packets are recomputed after failures and repairs */
    SimTime convergence;        /* delay until the recomputed paths are used, ns */
    uint64_t seed;              /* fixed seed of the network; UINT64_MAX: each replication has a new network */

    NetworkClass *class_list;   /* content of the file `classes`; owned */
    uint32_t class_count;
    char *overrides;            /* file with latencies of single pairs; NULL: none */
    LatencyOverride *override_list;     /* latencies of single pairs, ascending by pair; owned */
    uint32_t override_count;
    LinkRule *links;            /* the sections such as [link 3-7], then the links with values from a file; owned */
    uint32_t link_count;
    SimTime connection_timeout; /* a connection breaks when nothing has come through for this time, ns */
    Distribution send_processing;       /* time of the processor for each message that a node sends, ns */
    uint32_t processing_queue;  /* most received messages that wait for the processor; PARAM_NO_COUNT: unlimited */
    char *sites;                /* text of the key `sites`; NULL: the network has no sites */
    Distribution site_upload, site_download;    /* bandwidth that the nodes of a site share; LAW_ABSENT: unlimited */
    uint64_t site_queue;        /* maximum bytes of datagrams that wait for a site link; UINT64_MAX: unlimited */
    int crashed_nodes;          /* 0: crashed nodes reset their connections; 1: they are silent */
    Distribution link_bandwidth;        /* of each direction of the links in the overlay's file; LAW_ABSENT: unlimited */
    struct BanyanFileLink *file_links;  /* private: what each of `links` has from that file; owned; may be NULL */
} NetworkSettings;

extern const Param network_params[];

/* Reads a file with classes of access links.  A line "nodes 3..7, UPLOAD, DOWNLOAD" applies to these nodes; if several
 * lines name a node, the first one counts.  A line "20 %, UPLOAD, DOWNLOAD" applies to a random share of the other
 * nodes; the shares must sum to 100 %.  Returns the classes (free them) and sets *count.  On failure, returns NULL and
 * sets *error. */
NetworkClass *network_classes_read(const char *path, uint32_t *count, GError **error);

/* Reads a file with one line per pair of nodes, such as "3, 7, 20 ms".  An optional second latency applies to the
 * reverse direction.  Returns the latencies, sorted by pair (free them), and sets *count.  On failure, returns NULL and
 * sets *error (SIM_ERROR_FILE, SYNTAX or RANGE). */
LatencyOverride *network_overrides_read(const char *path, uint32_t nodes, uint32_t *count, GError **error);

/* Adds the latencies of `links` to `override_list`.  They replace existing entries for the same pair of nodes. */
void network_links_override(NetworkSettings *network);

/* Returns the latency override for messages from `from` to `to`, or NULL if there is none. */
const LatencyOverride *network_override(const NetworkSettings *network, NodeId from, NodeId to);

/* Input for the construction of a network for one run. */
typedef struct {
    uint32_t nodes;
    uint64_t seed;              /* seed for all random numbers of the network; pass it to random_stream() */
    Placement placement;
    bool asymmetric;
    const Topology *overlay;    /* the links of the overlay; NULL if the network does not need them */
} NetworkScope;

typedef struct {
    Variant variant;
    bool after_overlay;         /* true if the network needs the links of the overlay */

    /* (optional) Returns the number of places for nodes, such as routers or rows of a matrix.  Without this function,
     * each node has its own place, with the number of the node. */
    uint32_t (*places)(const void *config);

    /* (optional) Draws the place of a node, if not all places are equally likely. */
    uint32_t (*draw)(const void *config, Random *random);

    /* (optional) Builds the network for one run.  Returns the data that the functions below get as `network`; or
     * returns NULL and sets *error.  `config` stays valid longer than this data.  Without build(), the functions
     * below get `config`. */
    void *(*build)(const void *config, const NetworkScope *scope, GError **error);
    void (*free)(void *network);                /* (optional) frees the data that build() returned */

    /* Returns the latency from place a to place b for two different nodes, in ns, >= 0, without jitter.  The same pair
     * always has the same latency.  With --threads, several threads call this function and the next ones at once. */
    SimTime (*latency)(const void *network, uint32_t a, uint32_t b);

    /* (optional, for networks without places()) Returns the index of the first node in `others` that has the lowest
     * latency from `from`.  It can be faster than one call of latency() per node. */
    uint32_t (*nearest)(const void *network, NodeId from, const NodeId *others, uint32_t count);

    /* (optional, for networks without places()) Prefetches the memory that latency() needs for a node. */
    void (*fetch)(const void *network, NodeId node);

    /* (optional) Calls visit(data, link) for each physical link on the path from place a to b.  Links are numbered
     * from 0 to links() - 1. */
    void (*path)(const void *network, uint32_t a, uint32_t b, void (*visit)(void *data, uint32_t link), void *data);
    uint32_t (*links)(const void *network);     /* number of physical links; required with path() */
    double (*degree)(const void *config);       /* estimate of the links per router; required with path() */

    /* (optional) Returns a lower bound for the latency between different places, in ns.  Without this function, the
     * bound is 0.  The simulator runs faster with a higher bound. */
    SimTime (*least)(const void *network);

    /* (optional) Sets the coordinates of a place for drawings.  Returns false if they are unknown. */
    bool (*position)(const void *network, uint32_t place, double *x, double *y);

    /* (optional) Returns notes for the user: what was left out or assumed when a file was read.  NULL: no
     * notes.  Do not free the text. */
    const char *(*notes)(const void *config);

    /* (optional) Returns the name of a place, such as that of a router; NULL if it has none. */
    const char *(*place_name)(const void *config, uint32_t place);

    /* (optional) Returns false if all places are equally likely with these keys.  Then draw() is not called. */
    bool (*weighted)(const void *config);

    /* True if latency() needs no search among all places, and so is much cheaper than path().  Then stress is counted
     * only with `stress = yes` in [record]. */
    bool paths_on_request;
} Network;

/* Assigns each node to a place according to scope->placement.  Returns the place of each node; NULL if the network has
 * no places().  Free the result.  The caller has checked that `distinct` and `in-order` have enough places.
 * With `by-name`, the scenario has the places, and this function is not called. */
uint32_t *network_place(const Network *network, const void *config, const NetworkScope *scope);

extern BANYAN_EXPORT const Network *const banyan_networks[];      /* defined by plug-ins */
