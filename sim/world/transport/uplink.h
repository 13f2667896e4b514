/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Uplinks that need no events.
 *
 * An unlimited first-in first-out queue lets a message leave at a time that is known when the message enters.  Crashes
 * and partitions are planned, so it is also known whether the sender is still up then, and can reach the receiver.  Loss
 * and jitter are drawn from the sender's own random stream, in the order of the queue.  So the fate of a message can be
 * computed when it is sent, with the same result as with events. */
#pragma once
#include "world/transport/access.h"

/* Sets Access.foresees if the uplinks of this run need no events.  `steady` is true if nothing but partitions and
 * [network] loss and jitter affects messages between the nodes, and no module needs their order in time.  Returns true
 * if, in addition, there are no other queues.  A message that would leave after `horizon` stays in its queue. */
bool uplinks_foresee(World *world, bool steady, SimTime horizon);

/* True if the fate of a message has been computed that has not left the uplink of this node yet. */
bool uplink_is_ahead(const World *world, NodeId node);

/* Sends one copy through the uplink and the network.  Needs Access.foresees.  Counts the copy in Body.copies. */
void uplink_send(World *world, NodeId from, NodeId to, uint32_t link, SimTime latency, uint32_t body);

/* True for a message with which a node announces its graceful departure.  It skips the queues of the node, which the
 * departure empties at the same instant. */
bool is_farewell(const World *world, NodeId from, const Message *message);

/* Copy number i, from 1, leaves at begin + i * step. */
typedef struct {
    SimTime begin, step;
} Departures;

/* Puts several copies into the uplink; the caller must plan their arrivals.  Does nothing and returns false if not all
 * of them will leave.  Needs Access.foresees. */
bool uplink_takes(World *world, NodeId from, uint32_t body, uint32_t copies, Departures *departures);

void uplink_node_down(World *world, NodeId node); /* call it after the queue of the node is emptied */
