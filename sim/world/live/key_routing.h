/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Routing by key: at each node, a structured overlay chooses the next hop of a message. */
#pragma once
#include "world/world_private.h"

void key_routing_arrive(World *world, NodeId node, NodeId from, const Message *message);
/* Called if the next hop of a message is down.  Sends the message to another next hop. */
void key_routing_retry(World *world, NodeId node, const Message *message);
