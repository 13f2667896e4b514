/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Listeners, their backlogs, and the three-way handshake: SYN, SYN-ACK, and the first packet after the SYN-ACK. */
#include "ipc/stream/stream_private.h"

enum { ANSWER_RETRIES = 5 };        /* maximum number of repetitions of a SYN-ACK, as in Linux (tcp_synack_retries) */

Listener *listener_find(Streams *all, Address at)
{
    Listener *listener;
    LIST_FOREACH(listener, &all->hosts[at.host].listeners, others)
        if (listener->at.port == at.port) break;
    return listener;
}

Listener *listener_open(Ipc *ipc, Address at, const ListenerSettings *settings)
{
    Streams *all = ipc_library(ipc, &stream_library);
    if (listener_find(all, at)) return NULL;
    Listener *listener = g_new0(Listener, 1);
    *listener = (Listener){ .all = all, .at = at, .settings = *settings };
    listener->settings.options.port = at.port;
    LIST_INSERT_HEAD(&all->hosts[at.host].listeners, listener, others);
    return listener;
}

Connection *listener_take(Listener *listener)
{
    Connection *end = g_queue_pop_head(&listener->full);
    if (!end) return NULL;

    end->listener = NULL;
    ipc_cancel(end->all->ipc, &end->wake_timer);
    return end;
}

unsigned listener_backlog(const Listener *listener) { return listener->full.length; }
void listener_allow(Listener *listener, uint32_t more) { listener->more = more; }
void listener_resize(Listener *listener, uint32_t backlog) { listener->settings.backlog = backlog; }

void listener_close(Listener *listener)
{
    if (listener->gone || !ipc_is_up(listener->all->ipc, listener->at.host)) return;
    while (listener->full.head) connection_abort(listener->full.head->data);
    while (listener->half.head) connection_abort(listener->half.head->data);
    LIST_REMOVE(listener, others);
    g_free(listener);
}

/* ---- handshakes ---- */

/* Returns the time at which connecting fails, whatever the number of retransmissions. */
static SimTime connect_deadline(const Connection *end)
{
    bool has_limit = end->state == END_CONNECTING && end->options.user_timeout && !end->options.is_patient;
    return has_limit ? end->progress + end->options.user_timeout : SIM_NEVER;
}

static void send_handshake(Connection *end, SegmentKind kind)
{
    end->base = ipc_now(end->all->ipc);
    if (kind == KIND_SYN) end_tell(end, "stream.syn", end->retries);
    send_control(end, kind);
    retry_at(end, MIN(end->base + end->rto, connect_deadline(end)));
}

Connection *connection_open(Ipc *ipc, NodeId host, Address to, const StreamOptions *options,
                            const ConnectionUser *calls, void *user)
{
    Streams *all = ipc_library(ipc, &stream_library);
    g_assert(to.host < ipc_hosts(ipc) && ipc_is_up(ipc, host));
    Connection *end = end_new(all, host, to, options);
    end->state = END_CONNECTING;
    end->progress = ipc_now(ipc);
    end->calls = calls;
    end->user = user;
    send_handshake(end, KIND_SYN);
    return end;
}

/* Returns the connection that an earlier copy of this SYN has created, or NULL. */
static Connection *find_half(const Listener *listener, const Packet *packet)
{
    if (((const Segment *)packet->content)->seq == 0) return NULL;
    for (GList *link = listener->half.head; link; link = link->next)
        if (((Connection *)link->data)->peer_id == packet->other) return link->data;
    return NULL;
}

static bool has_room(const Listener *listener)
{
    uint32_t taken = listener->full.length;
    if (!listener->settings.incoming) taken += listener->half.length;
    return taken < listener->settings.backlog + listener->more;
}

static void answer(Listener *listener, const Packet *packet)
{
    const Segment *segment = packet->content;
    Connection *end = end_new(listener->all, packet->to, (Address){ packet->from, packet->port_from },
                              &listener->settings.options);
    if (listener->settings.follows_route) end->options.overlay = packet->overlay;
    end->state = END_HALF;
    end->listener = listener;
    end->peer_id = packet->other;
    end->edge = end->peer_buffer = segment->edge;
    g_queue_push_tail(&listener->half, end);
    send_handshake(end, KIND_SYN_ACK);
}

void connect_request(Streams *all, const Packet *packet)
{
    Listener *listener = listener_find(all, (Address){ packet->to, packet->port_to });
    Connection *end = listener ? find_half(listener, packet) : NULL;
    if (end) send_control(end, KIND_SYN_ACK);
    else if (listener && has_room(listener)) answer(listener, packet);
    else if (!listener || listener->settings.overflow_resets) send_reset(all, packet);
}

static void established(Connection *end)
{
    end->state = END_OPEN;
    end->heard = ipc_now(end->all->ipc);
    end->has_missed = false;
    ipc_cancel(end->all->ipc, &end->timer);
    if (!end->retries) retry_measure(end, end->heard - end->base);
    end->retries = 0;
    retry_keepalive(end);
}

void connect_answer(Streams *all, const Packet *packet)
{
    const Segment *segment = packet->content;
    Connection *end = end_find(all, packet->word);
    if (!end || end->state == END_FAILED || (end->state == END_OPEN && end->peer_id != packet->other)) {
        send_reset(all, packet);
    } else if (end->state == END_OPEN) {
        send_control(end, KIND_ACK);
    } else {
        uint64_t id = end->id;
        end->peer_id = packet->other;
        end->edge = end->peer_buffer = segment->edge;
        established(end);
        send_control(end, KIND_ACK);
        send_queued(end);
        receive_notify(end, NOTICE_CONNECTED);
        if (end->id == id && end->state == END_OPEN) receive_deliver(end);
    }
}

static void backlog_add(Listener *listener, Connection *end)
{
    end->listener = listener;
    g_queue_push_tail(&listener->full, end);
}

static void offer(Listener *listener, Connection *end)
{
    end->listener = NULL;
    if (listener->settings.incoming && listener->settings.incoming(listener->settings.user, end)) return;
    backlog_add(listener, end);
    if (listener->settings.waiting) listener->settings.waiting(listener->settings.user);
}

static void offer_after_pause(void *subject)
{
    Connection *end = subject;
    end->wake_timer = 0;
    g_queue_remove(&end->listener->full, end);
    offer(end->listener, end);
}

void connect_finish(Connection *end, const Segment *segment)
{
    Listener *listener = end->listener;
    established(end);
    end->edge = MAX(end->edge, segment->edge);
    g_queue_remove(&listener->half, end);
    if (!listener->settings.incoming || !ipc_is_paused(end->all->ipc, end->here.host)) {
        offer(listener, end);
        return;
    }

    backlog_add(listener, end);
    end->wake_timer = ipc_defer(end->all->ipc, end->here.host, offer_after_pause, end);
}

void connect_timer(Connection *end)
{
    bool asks = end->state == END_CONNECTING;
    bool is_late = ipc_now(end->all->ipc) >= connect_deadline(end);
    if (is_late || end->retries >= (asks ? end->options.syn_retries : ANSWER_RETRIES)) {
        end_fail(end, IPC_ETIMEDOUT);
        return;
    }
    end->retries++;
    end->rto *= 2;
    send_handshake(end, asks ? KIND_SYN : KIND_SYN_ACK);
}
