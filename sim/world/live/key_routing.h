/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Routing by key: at each node, a structured overlay chooses the next hop of a message. */
#pragma once
#include "world/world_private.h"

void key_routing_arrive(World *world, NodeId node, NodeId from, const Message *message);
/* Called if a message has not reached its next hop `failed`, and so counts as dropped.  Sends it to another next hop,
 * unless it keeps coming back. */
void key_routing_retry(World *world, NodeId node, NodeId failed, const Message *message);
