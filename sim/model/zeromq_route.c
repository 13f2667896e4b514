/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "model/zeromq_route.h"

#include "core/each.h"

struct ZmqVertex {
    ZeromqType type;
    char *const *subscriptions;
    GPtrArray *peers;  /* ZmqVertex *: the other ends of its connections */
    GPtrArray *onward; /* ZmqVertex *: the sockets to which proxies pass what it receives */
};

ZmqVertex *zmq_vertex_new(Ipc *ipc, ZeromqType type, char *const *subscriptions)
{
    ZmqVertex *vertex = ipc_new0(ipc, ZmqVertex, 1);
    *vertex = (ZmqVertex){ type, subscriptions, ipc_list(ipc, NULL), ipc_list(ipc, NULL) };
    return vertex;
}

void zmq_vertex_connect(ZmqVertex *one, ZmqVertex *other)
{
    if (!zeromq_types_match(one->type, other->type))
        return;

    g_ptr_array_add(one->peers, other);
    g_ptr_array_add(other->peers, one);
}

void zmq_vertex_proxy(ZmqVertex *front, ZmqVertex *back)
{
    g_ptr_array_add(front->onward, back);
    g_ptr_array_add(back->onward, front);
}

bool zmq_type_copies(ZeromqType type)
{
    return type == ZEROMQ_PUB || type == ZEROMQ_XPUB || type == ZEROMQ_XSUB;
}

static bool accepts(const ZmqVertex *vertex, const char *topic)
{
    if (vertex->type != ZEROMQ_SUB && vertex->type != ZEROMQ_XSUB)
        return vertex->type != ZEROMQ_PUB && vertex->type != ZEROMQ_PUSH;

    /* Such a proxy passes on the subscriptions of the sockets behind it, so these decide. */
    if (vertex->type == ZEROMQ_XSUB && vertex->onward->len)
        return true;

    for (char *const *prefix = vertex->subscriptions; *prefix; prefix++)
        if (g_str_has_prefix(topic ? topic : "", *prefix))
            return true;
    return false;
}

static void append_peers(const ZmqVertex *sender, OutletArrival sent, GHashTable *visited, GArray *arrivals)
{
    FOR_POINTERS (ZmqVertex, peer, sender->peers) {
        if (!accepts(peer, sent.topic) || !g_hash_table_add(visited, peer))
            continue;

        OutletArrival arrival = { peer, zmq_type_copies(sender->type) ? peer : sent.copy, sent.topic };
        g_array_append_val(arrivals, arrival);
    }
}

void zmq_vertex_route(const ZmqVertex *sender, const char *topic, GArray *arrivals)
{
    g_autoptr(GHashTable) visited = g_hash_table_new(NULL, NULL);
    guint first = arrivals->len;
    append_peers(sender, (OutletArrival){ sender, sender, topic }, visited, arrivals);

    for (guint i = first; i < arrivals->len; i++) {
        OutletArrival arrival = g_array_index(arrivals, OutletArrival, i);
        const ZmqVertex *reached = arrival.source;
        for (guint k = 0; k < reached->onward->len; k++)
            append_peers(reached->onward->pdata[k], arrival, visited, arrivals);
    }
}
