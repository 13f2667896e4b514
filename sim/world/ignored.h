/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Ignored copies: messages with a publication that their receiver already has.
 *
 * A protocol with `once` in its contract does nothing when such a copy arrives.  So the copy is only counted, and
 * removed before the events are sorted.  In a flood, these are most messages.  The same applies to announcements of
 * such a publication, if the protocol has `announcements` in its contract.
 */
#pragma once
#include "world/world_private.h"

/* Returns true if the message carries a publication and is for the protocol, not for another part of the node. */
static inline bool is_publication(const Message *message)
{
    return (message->flags & (MESSAGE_SPECIAL | MESSAGE_PAYLOAD)) == MESSAGE_PAYLOAD;
}

/* Returns true if the message is for the protocol, has no payload, and its kind is in the bit set `kinds`. */
static inline bool is_announcement(const Message *message, uint32_t kinds)
{
    bool plain = !(message->flags & (MESSAGE_SPECIAL | MESSAGE_PAYLOAD));
    return plain & (message->kind < 32) & kinds >> message->kind % 32;
}

/* Returns true if the protocol ignores the message at every node that has its publication. */
static inline bool is_ignorable(const Protocol *protocol, const Message *message)
{
    if (protocol->once) return is_publication(message);
    return message->publication != PUBLICATION_NONE && is_announcement(message, protocol->announcements);
}

/* Whether ignored copies can be removed in this run. */
bool ignored_can_remove(const World *world);

/* Counts ignored copies of a publication that the caller has removed. */
void ignored_count(World *world, uint32_t publication, uint32_t copies);

/* An EngineFilter (engine.h) that counts and removes ignored copies.  It keeps the last copy of each message, because
 * the message body is freed when this copy arrives. */
uint32_t ignored_remove(void *world, const Chunk *events, Pending *kept);
