/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The graph of the ZeroMQ sockets that a scenario declares, for Outlet.route. */
#pragma once
#include "model/zeromq_sections.h"

/* The socket of one process.  It is also the source of its consumers. */
typedef struct ZmqVertex ZmqVertex;

/* `subscriptions` are the topic prefixes (NULL-terminated); they must stay valid.  The run owns the result. */
ZmqVertex *zmq_vertex_new(Ipc *ipc, ZeromqType type, char *const *subscriptions);

/* Adds the edge of a connection, unless the two types refuse each other. */
void zmq_vertex_connect(ZmqVertex *one, ZmqVertex *other);

/* Adds a proxy, which forwards in both directions. */
void zmq_vertex_proxy(ZmqVertex *front, ZmqVertex *back);

/* Appends an OutletArrival for each socket that a message from `sender` can reach.  `topic` may be NULL. */
void zmq_vertex_route(const ZmqVertex *sender, const char *topic, GArray *arrivals);

/* True if a socket of this type sends each message to all its peers that want it. */
bool zmq_type_copies(ZeromqType type);
