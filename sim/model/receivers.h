/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the receivers of a message from what the scenario declares: connections, subscriptions, bindings and relays.  It
 * does not matter which processes are up.
 *
 * A source is a queue or a socket from which consumers read (Inlet.source).  A receiver is the set of consumers that
 * compete for one copy of the message.  A relay is no receiver; the consumers behind it are. */
#pragma once
#include "ipc/host/outlet.h"

typedef struct Receivers Receivers;

/* Declare all consumers before the first call of receivers_find().  `outlet` and `key` must stay valid. */
void receivers_add_consumer(Ipc *ipc, const void *source);
void receivers_add_relay(Ipc *ipc, const void *source, const Program *relay, const Outlet *outlet, const char *key);

/* Returns the receivers of a message that is put into `outlet`.  The run owns the result. */
const Receivers *receivers_find(Ipc *ipc, const Outlet *outlet, const Envelope *envelope);

uint32_t receivers_count(const Receivers *receivers);

/* Returns the number, from 0, of the receiver that reads from `source`; -1 if there is none. */
int receivers_index(const Receivers *receivers, const void *source);
