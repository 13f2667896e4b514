/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Counts the copies of publications that are sent.  Most messages carry one.  A batch carries several, a packet is the
 * part of one that its size says, and so are the segments that a connection sends again, and the messages of a
 * protocol with TRAIT_SENDS_PARTS. */
#pragma once
#include "world/world_private.h"

/* Copies are counted in whole numbers of this part of a copy, so the order of the additions does not matter. */
#define COPY_PARTS 0x1p20

/* Returns the parts of copies that a payload message carries. */
int64_t copies_in_message(const World *world, const Message *message);

/* Call them in addition to count_sent(): for `count` copies of a batch, and for `bytes` of a message that are sent
 * again.  `count` may be negative.  The second returns the parts that it has added, which are at most 0. */
void copies_count_batch(World *world, NodeId from, const Message *batch, int count);
int64_t copies_count_resent(World *world, NodeId from, const Message *message, uint64_t bytes);

/* The same for a payload message with a packet of a publication that counts. */
void copies_count_packet(World *world, NodeId from, const Message *message, int count);

/* For TRAIT_SENDS_PARTS.  The first returns the share of its publications that a payload message carries, at most 1.
 * Call the second in addition to count_sent(), like copies_count_batch(). */
double message_share(const World *world, const Message *message);
void copies_count_part(World *world, NodeId from, const Message *message, int count);

/* Returns the number of copies of the publications that count.  Call it before deliveries_end(). */
double copies_sent(const World *world);

/* The same for one node.  A payload message without a publication counts as one copy. */
double copies_sent_by(const World *world, NodeId node);
