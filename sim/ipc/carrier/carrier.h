/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Carries the messages of a multicast protocol with one of the communication models.
 *
 * Every host has one endpoint.  The model decides how a message gets from host A to host B:
 *
 *     stream   A opens a connection to B for its first message, and a new one after a failure.
 *              Messages queued on a broken connection are lost.
 *     zeromq   A sends the message from a PUSH socket to the PULL socket of B.
 *              Messages above the high-water mark are dropped.
 *     rpc      A calls B, and repeats the call until B answers or the deadline has passed.
 *     queue    A puts the message on a transmission queue.  A message channel moves it to the
 *              queue of B.  Persistent messages survive crashes of both hosts.
 *
 * Sending never blocks, because the protocols run in event handlers. */
#pragma once
#include "ipc/stream/stream.h"

typedef enum { CARRIER_NONE, CARRIER_STREAM, CARRIER_ZEROMQ, CARRIER_QUEUE, CARRIER_RPC } CarrierKind;

typedef struct {
    CarrierKind kind;
    StreamTuning tuning;        /* for all but rpc, which sends datagrams */
    uint32_t hwm;               /* only for zeromq: maximum number of messages queued at each side; 0: no limit */
    SimTime deadline;           /* only for rpc: maximum time per call */
    /* For rpc: time after which a call without an answer is repeated.  For queue: delay before a failed channel is
     * restarted. */
    SimTime retry;
    bool persistent;            /* only for queue: messages survive crashes */
} CarrierSettings;

/* For each message, the carrier calls exactly one of these functions, possibly before carrier_send() returns. */
typedef struct {
    void *user;
    void (*deliver)(void *user, NodeId from, NodeId to, uint32_t number);
    void (*lost)(void *user, NodeId from, NodeId to, uint32_t number);
} CarrierUser;

typedef struct Carrier Carrier;

/* Starts an endpoint on every host that is up, and on the other hosts when they come up.  `ipc` frees the carrier. */
Carrier *carrier_new(Ipc *ipc, const CarrierSettings *settings, const CarrierUser *user);

/* Sends a message of `size` bytes to a different host.  `number` identifies the message in deliver() or lost(). */
void carrier_send(Carrier *carrier, NodeId from, NodeId to, uint32_t number, uint32_t size);

uint32_t carrier_held(const Carrier *carrier);      /* number of messages in transit */

/* Calls `visit` for each of these. */
void carrier_visit(const Carrier *carrier, void (*visit)(void *data, NodeId from, NodeId to, uint32_t number),
                   void *data);
