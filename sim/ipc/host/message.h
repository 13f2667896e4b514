/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A message of an application: one or more frames, with properties and headers.
 *
 * Messages are shared by reference counting and must not change after they are sent.  Values
 * that differ between the copies in several queues, such as the delivery count, are stored in the queues. */
#pragma once
#include "core/units.h"

typedef struct {
    void *data;                 /* owned; NULL: only the size is simulated */
    uint32_t size;              /* bytes */
} Frame;

typedef struct { char *key, *value; } Header;   /* the message frees both strings */

typedef struct {
    unsigned holders;
    uint64_t id;                /* chosen by the sender */
    SimTime created;
    SimTime ttl;                /* time to live in a queue; -1: unlimited */
    uint32_t size;              /* bytes of all frames */
    uint8_t priority;           /* a message with a higher value is delivered first */
    bool persistent;
    bool poison;                /* every consumer fails to process it */
    uint16_t frame_count, header_count;
    Frame *frames;              /* owned */
    Header *headers;            /* owned */
    void (*on_end)(void *user, uint64_t id);    /* (optional) called when this message, not a copy, is freed */
    void *end_user;
} IpcMessage;

/* Creates a message with one frame and one reference.  `data` is copied; if it is NULL, only the size is
 * simulated. */
IpcMessage *ipc_message_new(const void *data, uint32_t size);
IpcMessage *ipc_message_text(const char *text);         /* copies `text` without its terminating 0 */
IpcMessage *ipc_message_empty(void);                    /* creates a message without frames */
IpcMessage *ipc_message_hold(IpcMessage *message);      /* adds a reference */
/* Removes a reference, and frees the message if it was the last one.  `message` may be NULL. */
void ipc_message_drop(IpcMessage *message);

void ipc_message_frame(IpcMessage *message, const void *data, uint32_t size);       /* appends a frame */
void ipc_message_header(IpcMessage *message, const char *key, const char *value);   /* adds or replaces a header */
const char *ipc_message_header_of(const IpcMessage *message, const char *key);      /* NULL: no such header */

/* Returns a copy with one reference.  The copy may be changed. */
IpcMessage *ipc_message_copy(const IpcMessage *message);
