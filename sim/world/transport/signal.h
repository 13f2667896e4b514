/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the two ends of a connection tell each other, with [protocol] over = connection.  A signal travels as an event
 * like a message, but is not counted as one and is never lost. */
#pragma once
#include "world/world_private.h"

enum { SEGMENT = 1448 };        /* bytes of data in one packet of a connection */

typedef enum {
    SIGNAL_PIECE,               /* a piece of a message; the message itself follows its last piece */
    SIGNAL_ACK,                 /* the piece has been received */
    SIGNAL_RESET,               /* the piece has not been received, and the connection is broken */
    SIGNAL_CLOSE,               /* the neighbor has left, or has been silent for too long */
    SIGNAL_DIAL,                /* a reminder of a node to itself: try to connect again */
    SIGNAL_OPEN,                /* the neighbor opens a new connection */
    SIGNAL_OPENED,              /* the answer to SIGNAL_OPEN */
} SignalKind;

typedef struct {
    SignalKind kind;
    SimTime sent;               /* when the piece was sent */
    uint32_t bytes;             /* size of the piece */
    uint16_t detail;            /* ACK: segments that wait at the receiver; RESET: a DropReason; DIAL: 1 after a start */
} Signal;

/* No message has these flags together. */
enum { MESSAGE_SIGNAL = MESSAGE_RESET | MESSAGE_JUNK | MESSAGE_DETECTOR };

static inline uint32_t segments_of(uint64_t bytes) { return bytes ? (uint32_t)((bytes - 1) / SEGMENT + 1) : 1; }

static inline void signal_send(World *world, SimTime arrival, NodeId to, NodeId from, const Signal *signal)
{
    Message message = { .word = (uint64_t)signal->sent, .publication = PUBLICATION_NONE, .size = signal->bytes,
                        .hops = signal->detail, .kind = (uint8_t)signal->kind, .flags = MESSAGE_SIGNAL };
    bool fresh;
    if (arrival == SIM_NEVER) return;
    world->resets++;
    message_add(world, arrival, to, from, bodies_find(&world->bodies, &message, &fresh));
}

static inline Signal signal_of(const Message *message)
{
    return (Signal){ (SignalKind)message->kind, (SimTime)message->word, message->size, message->hops };
}
