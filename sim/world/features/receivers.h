/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which nodes have a publication whose memory was freed.
 *
 * Its number can outlive it, in an announcement or in a list of wanted pieces, so protocols still call node_has().  The
 * answer must not show whether the memory is freed yet: one thread frees it at once, several do so after their time
 * window.  Most publications reach the same nodes, so equal sets are stored once. */
#pragma once
#include "world/publications.h"

/* Call it before `seen` is freed, when it is up to date.  Sets PublicationState.receivers. */
void receivers_keep(World *world, PublicationState *publication);

/* True if the node has an evaluated publication. */
bool receivers_include(const World *world, const PublicationState *publication, NodeId node);
