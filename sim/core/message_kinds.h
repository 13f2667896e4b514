/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Names for the values of Message.kind.  Declare them below the protocol, overlay or detector that sends them:
 *
 *     MESSAGE_KINDS(protocol_plumtree, { GOSSIP, "GOSSIP" }, { IHAVE, "IHAVE" })
 *
 * Traces, the table `traffic`, sequence charts and `banyan explain` show them.  An undeclared kind 7 is called
 * "kind-7"; undeclared payload of kind 0 is called "publication". */
#pragma once
#include "core/facts.h"

typedef struct {
    unsigned kind;    /* 0 to 255 */
    const char *name; /* not empty */
} MessageKind;

/* A plug-in that repeats a number or a name for one owner is refused when it is loaded. */
#define MESSAGE_KINDS(owner, ...) FACTS_DECLARE(MessageKind, message_kinds_add, &(owner), __VA_ARGS__)

/* Called by the macro.  `owner` is a Protocol, Overlay or Detector. */
void message_kinds_add(const void *owner, const MessageKind *rows, size_t count);
