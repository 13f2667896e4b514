/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Messages between the nodes of different threads.  A shard is the part of the run that one thread handles (shard.h).
 *
 * The sending shard collects the messages to each other shard in a separate calendar.  Before each time window, it
 * posts the messages that arrive in this window.  The reading shard then adds them to its engine and copies their
 * bodies.
 */
#pragma once
#include "world/world_private.h"

/* Describes a message body that was copied from the sending shard to the receiving shard. */
typedef struct {
    uint32_t sent, received;    /* index of the body in the sending shard, and in the receiving shard */
    uint32_t copies;            /* number of messages with this body in the current time window */
    uint32_t kept;              /* number of these messages that the receiver added to its engine */
    const uint64_t *ignoring;   /* one bit per node: set if the node ignores the message; NULL: no message is removed */
} Letter;

/* The messages from one shard to another one. */
typedef struct {
    _Alignas(2 * CACHE_LINE) Calendar *calendar;        /* aligned, so that threads share no cache line */
    List posted;                /* the messages that arrive in the current window */
    int64_t bucket;             /* the bucket of `calendar` that contained the messages in `posted` */
    const Body *bodies;         /* the sender's array of message bodies at the time of mail_post() */
    Letter *letters;
    uint32_t letter_count, letter_room;
    uint32_t *letter_of;        /* for each message body of the sender: its index in `letters`.  An entry is out of date
                                 * unless Letter.sent refers back to the same body. */
    uint32_t body_room;
} Mail;

void mail_init(Mail *mail, uint32_t width_bits);        /* each time window is 2^width_bits ns long */
void mail_clear(Mail *mail);

/* Returns a lower bound for the time at which the next message arrives; SIM_NEVER if there are no messages. */
SimTime mail_next(const Mail *mail);

/* The three steps in which threads exchange messages.  Every thread must finish a step before any thread begins the
 * next one. */
void mail_post(const World *sender, Mail *mail, SimTime until);     /* hands over the messages due by `until` */
void mail_read(World *reader, Mail *mail, SimTime until);
void mail_end(World *sender, Mail *mail);                           /* frees the messages that were read */
