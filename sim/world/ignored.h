/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Ignored copies: messages with a publication that their receiver already has.
 *
 * If Protocol.once is set, the protocol does nothing when such a copy arrives.  The simulator only counts the copy, and
 * removes it before the events are sorted.  In a flood, most messages are such copies.  The same applies to messages
 * that only announce a known publication (Protocol.announcements).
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

/* Returns true if a node ignores this message when it already has the publication. */
static inline bool is_ignorable(const Protocol *protocol, const Message *message)
{
    if (protocol->once) return is_publication(message);
    return message->publication != PUBLICATION_NONE && is_announcement(message, protocol->announcements);
}

/* Returns true if this run can remove the messages that the protocol would ignore. */
bool ignored_can_remove(const World *world);

/* Counts messages as arrived, although the caller has removed them because the protocol would ignore them. */
void ignored_count(World *world, uint32_t publication, uint32_t copies);

/* An EngineFilter (engine.h) that counts and removes the messages that the protocol would ignore.  It keeps the last
 * copy of each message, because the message body is freed when this copy arrives. */
uint32_t ignored_remove(void *world, const Chunk *events, Pending *kept);
