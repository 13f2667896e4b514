/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How a built-in protocol tells the user that its store of publications was too small.  This header is not installed. */
#pragma once
#include "protocol/protocol.h"

/* Call it when `receiver` needs a publication that has left a store.  `key` has KEY_CAPACITY, and limits that store.
 * `publication` is the missing one, or one of about its age; PUBLICATION_NONE stands for the first of the run.
 *
 * The run gets a note if both nodes have been up since that publication, at most half of its deadline has passed,
 * and some delivery is missing in the end, without an overload. */
void node_note_small_store(Node *self, const char *key, NodeId receiver, uint32_t publication);

/* Call it when the store of this node has moved past a publication that it never got, although a later one of the same
 * source has arrived.  The note also needs that this node is a receiver, and that the source has been up since. */
void node_note_passed_gap(Node *self, const char *key, uint32_t publication);

/* Call it when this node lacks the oldest publication of an announcement.  `key` has KEY_COUNTS_PERIODS, and lets a node
 * announce a publication for the time `announced`.  The note also needs that this publication and the previous one were
 * made during a partition or a failure of links, which has lasted longer than that and is over. */
void node_note_short_announcements(Node *self, const char *key, SimTime announced, uint32_t publication);
