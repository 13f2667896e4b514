/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Interface of a failure detector: functions that a detector provides, and functions that it may call.
 *
 * A detector runs on every node, with its own messages, timers, state and random numbers.  If a detector is used,
 * connections no longer report failures; only the detector does.  A live overlay (one that changes during the run)
 * handles such a report like a broken connection.  On a static overlay, the reports only count in the metrics. */
#pragma once
#include "core/node.h"
#include "core/random.h"

/* How failed neighbors are detected: by broken connections or by a detector. */
typedef enum { DETECTOR_CONNECTION, DETECTOR_HEARTBEAT, DETECTOR_SWIM } DetectorKind;
typedef enum { PROBE_ROUND_ROBIN, PROBE_RANDOM } DetectorProbe;

typedef struct {
    int kind;                   /* which detector is used: a DetectorKind */
    SimTime period;             /* interval between the heartbeats or probes that a node sends, ns */
    uint32_t missed;            /* a neighbor is declared failed after this number of missed heartbeats in a row */
    SimTime timeout;            /* if a node does not answer a probe within this time (ns), other nodes are asked to
                                 * probe it; less than `period` */
    uint32_t indirect;          /* number of other nodes that are asked to probe */
    int probe;                  /* order in which the neighbors are probed: a DetectorProbe */
    uint32_t suspicion;         /* a suspicion lasts `suspicion` * ceil(ln(neighbors + 2)) periods; 0: no suspicion */
    uint32_t gossip;            /* each update is sent `gossip` * ceil(ln(neighbors + 2)) times; 0: never */
    uint32_t piggyback;         /* maximum number of updates (news about nodes) in one message */
} DetectorSettings;

/* Functions of a detector. */
typedef struct {
    size_t state_size;          /* size of the state of a node in bytes; the state is all 0 when start() is called */
    double (*rate)(const DetectorSettings *settings, double degree);        /* estimated messages per node and second */
    void (*start)(Node *self);                                  /* called before the node joins the overlay */
    void (*receive)(Node *self, NodeId from, const Message *message);
    void (*timer)(Node *self, uint32_t tag);
    void (*gain)(Node *self, NodeId other);                     /* called when the node gets a new neighbor */
    void (*lose)(Node *self, NodeId other);                     /* called when the node loses a neighbor */
    void (*stop)(Node *self);                                   /* frees the memory of the state */
} Detector;

extern const Detector detector_heartbeat, detector_swim;

/* The detector of this kind; NULL for DETECTOR_CONNECTION. */
const Detector *detector_of(DetectorKind kind);

void       *detector_state(Node *self);
const DetectorSettings *detector_settings(const Node *self);
Random     *detector_random(Node *self);            /* random numbers for the detector of this node */

/* A detector monitors the node's neighbors in the overlay. */
uint32_t    detector_degree(const Node *self);                  /* number of neighbors */
NodeId      detector_neighbor(const Node *self, uint32_t i);    /* neighbor number i, in ascending order of id */
bool        detector_watches(const Node *self, NodeId other);   /* true if `other` is a neighbor */

/* Sends a datagram. */
void        detector_send(Node *self, NodeId to, const Message *message);

/* Starts a timer that calls timer() with `tag` after `delay` ns.  `tag` must be below 2^30. */
uint64_t    detector_after(Node *self, SimTime delay, uint32_t tag);

/* Declares a neighbor failed.  The overlay can add and remove neighbors before this function returns. */
void        detector_down(Node *self, NodeId other);
