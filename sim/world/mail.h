/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Messages between nodes that run on different threads.
 *
 * A thread collects its messages to each other thread in a separate calendar queue.  Before each time window, it offers
 * the messages that arrive in this window.  The receiving thread adds them to its engine and copies their bodies.
 * The signals of connections are never shared, so the sender moves them into the mail.
 */
#pragma once
#include "world/world_private.h"

/* A message body that was copied from the sending thread to the receiving thread. */
typedef struct {
    uint32_t sent, received;    /* index of the body in the sending thread, and in the receiving thread */
    uint32_t copies;            /* number of messages with this body in the current time window */
    uint32_t kept;              /* how many of the `copies` the receiving thread has added to its engine */
    const uint64_t *ignoring;   /* one bit per node: set if the node would ignore the message; may be NULL */
} Letter;

/* The messages from one thread to another thread. */
typedef struct {
    _Alignas(2 * CACHE_LINE) Calendar *calendar;        /* the alignment prevents false sharing between threads */
    List posted;                /* the messages that arrive in the current time window */
    int64_t bucket;             /* the bucket of `calendar` that contained the messages in `posted` */
    const Body *bodies;         /* the sender's array of message bodies at the time of mail_post() */
    Letter *letters;
    uint32_t letter_count, letter_room;
    uint32_t *letter_of;        /* maps the index of a body in the sending thread to an index in `letters`.  An item is
                                 * valid only if Letter.sent of that letter is the same body. */
    uint32_t body_room;
    struct Signal *signals;     /* the signals of the events in `posted`, in the same order */
    uint32_t signal_count, signal_room;
} Mail;

void mail_init(Mail *mail, uint32_t width_bits);        /* each time window is 2^width_bits ns long */
void mail_clear(Mail *mail);

/* Returns a lower bound for the time at which the next message arrives; SIM_NEVER if there are no messages. */
SimTime mail_next(const Mail *mail);

/* The three steps in which threads exchange messages.  Every thread must finish a step before any thread begins the
 * next one. */
void mail_post(World *sender, Mail *mail, SimTime until);           /* offers the messages that arrive by `until` */
void mail_read(World *reader, Mail *mail, SimTime until);
void mail_end(World *sender, Mail *mail);                           /* frees the messages that were read */
