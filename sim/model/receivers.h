/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the receivers of a message from what the scenario declares: connections, subscriptions, bindings and relays.  It
 * does not matter which processes are up.
 *
 * A source is a queue or a socket from which consumers read (Inlet.source).  A receiver is the set of consumers that
 * compete for one copy of the message.  A relay is no receiver; the consumers behind it are. */
#pragma once
#include "ipc/host/outlet.h"

typedef struct Receivers Receivers;

/* The destination of a producer or relay. */
typedef struct {
    Outlet outlet;
    const char *key; /* the routing key of a destination BROKER.QUEUE; else NULL */
    bool copies;     /* the result of Outlet.copies() */
} Target;

/* The items of one section of final consumers. */
typedef struct {
    uint64_t planned, completed;
} ConsumerCounts;

typedef struct {
    const uint32_t *numbers; /* as from receivers_index() */
    uint32_t count;
} ReceiverList;

/* Declare all consumers before the first call of receivers_find().  `section` and `to` must stay valid. */
void receivers_add_consumer(Ipc *ipc, const void *source, ConsumerCounts *section);
void receivers_add_relay(Ipc *ipc, const void *source, const Program *relay, const Target *to);

/* Returns the receivers of a message that is sent to `to`.  The run owns the result. */
const Receivers *receivers_find(Ipc *ipc, const Target *to, const Envelope *envelope);

uint32_t receivers_count(const Receivers *receivers);

/* True if the message passes a destination that copies messages. */
bool receivers_get_copies(const Receivers *receivers);

/* Returns the number of items of a message: one for each receiver.  Without receivers, a message that is not copied is
 * still one item, which belongs to whoever reads it. */
uint32_t receivers_items(const Receivers *receivers);

/* Returns the number, from 0, of the item for the final consumers of `source`; -1 if there is none. */
int receivers_index(const Receivers *receivers, const void *source);

/* Returns the items that pass the relays of `source`. */
ReceiverList receivers_behind(const Receivers *receivers, const void *source);

/* Adds the items of so many messages to ConsumerCounts.planned of each section that may get them. */
void receivers_plan(Ipc *ipc, const Receivers *receivers, uint64_t messages);
