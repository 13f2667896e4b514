/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Forward error correction: a publication (a block) is sent as several packets, and some of them
 * are enough to restore it.
 *
 * The protocol handles each packet like a separate publication, so packets can take different paths.
 * A node has received the block as soon as it has enough packets.
 *
 * Source: L. Rizzo, "Effective erasure codes for reliable computer communication protocols",
 * ACM CCR 27(2), 1997.
 */
#pragma once
#include "world/publications.h"

void coding_expand(World *world);                           /* adds a PublicationState for each packet */
void coding_send(World *world, uint32_t index);             /* sends all packets of a coded publication */

/* Counts a packet that a node has received.  Returns true if the node can now restore the coded publication. */
bool coding_receive(World *world, const PublicationState *packet, NodeId node);
