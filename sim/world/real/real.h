/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A run on sockets: the nodes exchange real datagrams in real time.
 *
 * Several processes, the agents, share the nodes.  Each agent builds the whole run from the scenario and the
 * seed, so all agents know the same overlay, latencies, failures and publications.  A message waits at its sender
 * for the latency of the scenario and then goes through the kernel.  A node that is down has no socket.
 */
#pragma once
#include "world/publications.h"

/* Like world_run(), but on sockets.  `prepared` is the result of world_prepared(). */
RunResult *real_run(const World *prepared, GError **error);

/* Called in an agent: notes that a node has detected the failure of `other`. */
void real_detected(World *world, NodeId other);

/* Called in an agent: notes the first delivery of a publication at a node. */
void real_delivered(World *world, const PublicationState *publication, NodeId node, uint32_t hops);
