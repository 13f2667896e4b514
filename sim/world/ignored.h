/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Ignored copies: messages with a publication that their receiver already has.
 *
 * If Protocol.once is set, the protocol does nothing when such a copy arrives.  The simulator only counts the copy, and
 * removes it before the events are sorted.  In a flood, most messages are such copies.  The same applies to messages
 * that only announce a known publication (Protocol.announcements).
 */
#pragma once
#include "world/world_private.h"

/* Returns true if the message carries the payload of a publication and goes directly to the protocol. */
static inline bool is_publication(const Message *message)
{
    return (message->flags & (MESSAGE_SPECIAL | MESSAGE_PAYLOAD)) == MESSAGE_PAYLOAD;
}

/* Returns true if the message only announces a publication.  `kinds` has one bit for each Message.kind that does so. */
static inline bool is_announcement(const Message *message, uint32_t kinds)
{
    bool plain = !(message->flags & (MESSAGE_SPECIAL | MESSAGE_PAYLOAD));
    return plain & (message->kind < 32) & kinds >> message->kind % 32;
}

/* Returns true if the protocol ignores this type of message at nodes that already have the publication. */
static inline bool is_ignorable(const Protocol *protocol, const Message *message)
{
    if (protocol->once) return is_publication(message);
    return message->publication != PUBLICATION_NONE && is_announcement(message, protocol->announcements);
}

/* Returns true if this run can remove the messages that the protocol would ignore. */
bool ignored_can_remove(const World *world);

/* Counts `copies` messages as arrived.  Call it for messages that were removed because the protocol would ignore
 * them. */
void ignored_count(World *world, uint32_t publication, uint32_t copies);

/* Counts and removes the messages that the protocol would ignore; see EngineFilter in engine.h.  The last copy of a
 * message is never removed, because its arrival frees the message body. */
uint32_t ignored_remove(void *world, const Chunk *events, Pending *kept);
