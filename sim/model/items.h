/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Follows each message of a producer to its receivers (model/receivers.h), and keeps the state of each of these items.
 *
 * "Completed" is final; otherwise the latest event wins.  The result of a send never overwrites a receipt.  While a request
 * has no reply, only the outcome at its sender counts.  All functions ignore an unknown id. */
#pragma once
#include "model/completion.h"
#include "model/receivers.h"

typedef struct Items Items;

/* One process of a consumer. */
typedef struct {
    const void *source;     /* the queue or socket that it reads */
    ConsumerCounts *counts; /* of its section; NULL for a relay */
    uint32_t number;        /* from model_serial() */
} ItemReader;

Items *items_of(Ipc *ipc);

/* ---- producers; `producer` is the number of a process, from model_serial() ---- */

void items_add_producer(Items *all, uint32_t producer, Completion *completion);

/* Returns the id of the next message, whose send begins now. */
uint64_t items_send(Items *all, uint32_t producer, SimTime planned, const Receivers *receivers);

/* Ends the last send.  The state is ITEM_NOT_RECEIVED after a success. */
void items_end_send(Items *all, uint32_t producer, ItemState state);

/* At the end of the run: adds the items that have not completed to the producer's Completion. */
void items_count(const Items *all, uint32_t producer);

/* ---- consumers and relays ---- */

void items_receive(Items *all, uint64_t id, const ItemReader *reader);

/* Ends what items_receive() has begun.  A relay that has forwarded the message passes ITEM_NOT_RECEIVED. */
void items_release(Items *all, uint64_t id, const ItemReader *reader, ItemState state);

/* ---- requests: a message with one receiver completes only when each section that has sent it has the reply ---- */

uint32_t items_requester(Items *all); /* returns the value of `requester` for one more section */
void items_request(Items *all, uint64_t id, uint32_t requester, SenderRole role);
void items_reply(Items *all, uint64_t id, uint32_t requester, SenderRole role);
