/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a protocol can do with its connections, if the scenario sets [protocol] over = connection.
 *
 * A node then has one queue for each node that it sends to.  Messages of the same priority arrive in the order in which
 * they were sent.  When a connection breaks, its waiting messages are dropped.  On a static overlay the simulator then
 * calls neighbor_down(), and neighbor_up() when the neighbor is back; node_degree() and node_neighbor() do not change.
 * Between the two calls, messages to this neighbor are neither sent nor counted.
 * A live overlay decides itself whether it keeps the neighbor.
 *
 * All functions also work without connections: then nothing waits, and priorities have no effect. */
#pragma once
#include "protocol/protocol.h"

/* A message leaves before all waiting messages of a lower priority, but does not interrupt one that has begun to leave.
 * The functions of protocol.h send with PRIORITY_NORMAL. */
typedef enum { PRIORITY_NORMAL, PRIORITY_HIGH, PRIORITY_URGENT } Priority;

bool node_has_connections(const Node *self);

/* Like node_send().  Returns false if the message was dropped at once, because a queue of this node is full. */
bool node_send_priority(Node *self, NodeId to, const Message *message, Priority priority);

/* The bytes for `to` that have not left this node yet, and the messages that have not begun to leave. */
uint64_t node_waiting_bytes(const Node *self, NodeId to);
uint32_t node_waiting_messages(const Node *self, NodeId to);

/* Removes the messages with the payload of a publication that wait for `to` (NODE_NONE: for any node) and have not
 * begun to leave.  Returns their number.  They do not count as sent. */
uint32_t node_take_back(Node *self, NodeId to, uint32_t publication);

/* The latency to `other` and back, without queues and jitter, ns. */
SimTime node_round_trip(const Node *self, NodeId other);

/* True if this node has opened the connection, and false if `other` has.  This is drawn once for each pair of nodes. */
bool node_opened_connection(const Node *self, NodeId other);

/* On a static overlay: false from neighbor_down() until neighbor_up().  Otherwise always true. */
bool node_connection_is_up(const Node *self, NodeId other);
