/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The queues of the uplinks over time.  The length of a queue is the time that its uplink needs to send all that waits,
 * so links of different rates can be compared. */
#pragma once
#include "world/transport/access.h"

/* The time that one stage of a node needs for all that waits for it, ns.  Needs World.access. */
double stage_backlog(World *world, Stage stage, NodeId node);

/* Adds a point to the series upload_queue_max_ms and upload_queue_mean_ms, if a [plot] draws them.  They are about the
 * nodes that are up and have a limited uplink.  `world` is that of the whole run. */
void backlog_sample(World *world);
