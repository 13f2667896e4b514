/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Forward error correction with an erasure code: a publication is sent as several packets.  A node has received the
 * publication as soon as it has enough of these packets.  A large publication has several groups of packets, and a
 * node needs enough of each group.
 *
 * The protocol handles each packet like a separate publication, so packets can take different paths.
 *
 * Source: L. Rizzo, "Effective erasure codes for reliable computer communication protocols",
 * ACM CCR 27(2), 1997.
 */
#pragma once
#include "world/publications.h"

void coding_expand(World *world);                           /* splits the erasure-coded publications into packets */
void coding_send(World *world, uint32_t index);             /* sends all packets of an erasure-coded publication */

void coding_forget_at(PublicationState *block, NodeId node);        /* the node has lost all packets */
void coding_free(const World *world, PublicationState *block);      /* frees the counts of the packets */
void memos_free(World *world, PublicationState *whole);             /* frees its memo and those of its packets */

/* True if the node has already restored the group of this packet. */
bool coding_is_surplus(const World *world, const PublicationState *packet, NodeId node);

/* Counts a packet that a node has received.  Returns true if the node can now restore the coded publication. */
bool coding_receive(World *world, const PublicationState *packet, NodeId node);
