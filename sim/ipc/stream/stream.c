/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Connections, and the effects of host failures. */
#include "core/cache.h"
#include "core/each.h"
#include "ipc/stream/stream_private.h"

enum { FIRST_PORT = 49152 };

const StreamOptions stream_defaults = { .syn_retries = 6 };

/* ---- segments ---- */

Segment *segment_new(Streams *all)
{
    Segment *segment = slots_take(&all->segments, sizeof *segment);
    *segment = (Segment){ .item = segment->item, .echo = -1 };
    return segment;
}

void segment_free(Segment *segment, Streams *all)
{
    if (segment->content && segment->release) segment->release(segment->content);
    segment->content = NULL;
    if (G_UNLIKELY(segment->turn)) ipc_cancel(all->ipc, &segment->turn);
    slots_release(&all->segments, &segment->item);
}

static void segments_free(Segments *list, Streams *all)
{
    while (list->first) segment_free(segments_pop(list), all);
}

void segments_append(Segments *list, Segment *segment)
{
    segment->next = NULL;
    if (list->last) list->last->next = segment;
    else list->first = segment;
    list->last = segment;
}

Segment *segments_pop(Segments *list)
{
    Segment *segment = list->first;
    list->first = segment->next;
    if (!list->first) list->last = NULL;
    return segment;
}

void segments_insert(Segments *list, Segment *segment)
{
    if (!list->last || list->last->seq < segment->seq) {
        segments_append(list, segment);
        return;
    }
    Segment **at = &list->first;
    while ((*at)->seq < segment->seq) at = &(*at)->next;
    segment->next = *at;
    *at = segment;
}

/* ---- connections ---- */

static Connection *slot_take(Streams *all)
{
    Connection *end = STAILQ_FIRST(&all->unused);
    if (end) {
        STAILQ_REMOVE_HEAD(&all->unused, spare);
        return end;
    }
    end = g_new0(Connection, 1);
    end->id = 1ULL << 32 | all->ends->len;
    g_ptr_array_add(all->ends, end);
    return end;
}

static uint32_t port_take(Streams *all, NodeId host)
{
    Address at = { .host = host };
    do at.port = FIRST_PORT + all->hosts[host].ports_tried++;
    while (listener_find(all, at));
    return at.port;
}

StreamOptions stream_tuned(const StreamTuning *tuning, bool overlay)
{
    StreamOptions options = stream_defaults;
    options.overlay = overlay;
    if (!tuning) return options;

    options.congestion = (CongestionControl)tuning->congestion;
    options.on_idle = tuning->on_idle;
    options.user_timeout = MAX(tuning->user_timeout, 0);
    if (!tuning->idle) return options;
    options.keepalive_idle = tuning->idle;
    options.keepalive_interval = tuning->interval;
    options.keepalive_probes = tuning->probes;
    return options;
}

Connection *end_new(Streams *all, NodeId host, Address peer, const StreamOptions *options)
{
    Connection *end = slot_take(all);
    *end = (Connection){ .all = all, .id = end->id, .closed_id = end->closed_id, .here = { host, options->port },
                         .peer = peer, .options = *options, .srtt = -1, .echo_at = -1,
                         .heard = ipc_now(all->ipc) };
    end->sndbuf_grows = options->sndbuf == STREAM_AUTO;
    end->rcvbuf_grows = options->rcvbuf == STREAM_AUTO;
    if (end->rcvbuf_grows) end->options.rcvbuf = 131072;
    if (!end->options.sndbuf || end->sndbuf_grows) end->options.sndbuf = 212992;
    if (!end->options.rcvbuf) end->options.rcvbuf = 212992;
    if (!end->options.rto) end->options.rto = SIM_S;
    if (!end->here.port) end->here.port = port_take(all, host);
    if (end->options.congestion) end->congestion = congestion_new();
    end->rto = end->options.rto;
    end->told_edge = end->options.rcvbuf;
    LIST_INSERT_HEAD(&all->hosts[host].ends, end, others);
    return end;
}

Connection *end_find(Streams *all, uint64_t id)
{
    if ((uint32_t)id >= all->ends->len) return NULL;
    Connection *end = all->ends->pdata[(uint32_t)id];
    memory_fetch(end, sizeof *end);     /* with thousands of connections, none of it is in the cache */
    return end->id == id && end->state != END_FREE ? end : NULL;
}

static void end_empty(Connection *end)
{
    segments_free(&end->queued, end->all);
    segments_free(&end->lost, end->all);
    segments_free(&end->early, end->all);
    end->queued_bytes = 0;
    ipc_cancel(end->all->ipc, &end->timer);
    ipc_cancel(end->all->ipc, &end->keep_timer);
}

void end_release(Connection *end)
{
    Streams *all = end->all;
    if (end->listener) g_queue_remove(end->state == END_HALF ? &end->listener->half : &end->listener->full, end);
    end->listener = NULL;
    end_empty(end);
    segments_free(&end->unread, all);
    ipc_cancel(all->ipc, &end->wake_timer);
    LIST_REMOVE(end, others);
    g_clear_pointer(&end->congestion, g_free);
    end->state = END_FREE;
    end->id += 1ULL << 32;
    STAILQ_INSERT_TAIL(&all->unused, end, spare);
}

void end_finish(Connection *end)
{
    if (end->told_ack != end->expected) send_control(end, KIND_ACK);
    end->closed_id = end->id;
    end_release(end);
}

void end_fail(Connection *end, int error)
{
    if (end->orphan || end->state == END_HALF) {
        end_release(end);
        return;
    }
    end->state = END_FAILED;
    end->error = error;
    end_empty(end);
    receive_deliver(end);
}

void end_tell(const Connection *end, const char *event, uint64_t number)
{
    ipc_tell(end->all->ipc, &(IpcEvent){ .event = event, .node = end->here.host, .message = end->here.port,
                                         .number = number });
}

Address connection_here(const Connection *connection) { return connection->here; }
Address connection_peer(const Connection *connection) { return connection->peer; }

void connection_abort(Connection *end)
{
    if (!ipc_is_up(end->all->ipc, end->here.host)) return;      /* a host crash has already freed the connection */
    g_assert(end->state != END_FREE);
    if (end->state == END_OPEN || end->state == END_HALF) send_control(end, KIND_RST);
    end_release(end);
}

void connection_free(Connection *end)
{
    if (end->state != END_OPEN || end->unread.first || !ipc_is_up(end->all->ipc, end->here.host)) {
        connection_abort(end);
        return;
    }
    end->orphan = true;
    end->calls = NULL;
    if (!end->fin_queued) connection_shutdown(end);
    else if (fin_acknowledged(end) && end->ended) end_finish(end);
}

/* ---- the library ---- */

static void start(Ipc *ipc, void *state)
{
    Streams *all = state;
    all->ipc = ipc;
    all->ends = ipc_list(ipc, g_free);
    all->segments = slots_new(ipc);
    STAILQ_INIT(&all->unused);
    all->hosts = ipc_new0(ipc, StreamHost, ipc_hosts(ipc));
}

static void arrive(void *state, Packet *packet)
{
    Streams *all = state;
    line_fetch(packet->content);
    Connection *end = end_find(all, packet->word);
    bool kept = false;
    if (packet->kind == KIND_SYN) connect_request(all, packet);
    else if (packet->kind == KIND_SYN_ACK) connect_answer(all, packet);
    else if (end && end->state != END_FAILED) kept = receive_segment(end, packet);
    else if (packet->kind != KIND_RST) send_reset(all, packet);
    if (!kept && packet->kind == KIND_DATA) receive_discard(all, packet->from, packet->to);
    if (!kept) segment_free(packet->content, all);
}

/* Frees the peer of a crashed end if the peer has closed its side and only waits for a FIN, which will never come. */
static void release_closing_peer(Connection *end)
{
    Connection *peer = end_find(end->all, end->peer_id);
    if (peer && peer->orphan && fin_acknowledged(peer)) end_release(peer);
}

static void host_down(void *state, NodeId number)
{
    StreamHost *host = &((Streams *)state)->hosts[number];
    Connection *end;
    Listener *listener;
    LIST_FOREACH(end, &host->ends, others) {
        end->closed_id = 0;
        end->orphan = false;
    }
    while ((end = LIST_FIRST(&host->ends))) {
        release_closing_peer(end);
        end_release(end);
    }
    LIST_FOREACH(listener, &host->listeners, others) {
        listener->gone = true;
        ipc_adopt(listener->all->ipc, listener, g_free);        /* its owner can still call listener_close() */
    }
    LIST_INIT(&host->listeners);
}

void stream_release_abandoned(Ipc *ipc)
{
    Streams *all = ipc_library(ipc, &stream_library);
    FOR_POINTERS (Connection, end, all->ends) {
        if (end->state != END_OPEN || !end->orphan || !end->suspect) continue;

        Connection *peer = end_find(all, end->peer_id);
        if (peer) segments_free(&peer->early, all);
        segments_free(&end->lost, all);
        segments_free(&end->queued, all);
    }
}

void stream_each(Ipc *ipc, void (*release)(void *content), void (*call)(void *content, void *data), void *data)
{
    Streams *all = ipc_library(ipc, &stream_library);
    stream_release_abandoned(ipc);
    FOR_POINTERS (const Segment, segment, all->segments.items)
        if (segment->content && segment->release == release) call(segment->content, data);
}

/* The users of streams have counted the content as in flight, so it must not be released before stop(). */
static void unfinished(void *state, Packet *packet) { }

static void stop(void *state)
{
    Streams *all = state;
    for (uint32_t host = 0; host < ipc_hosts(all->ipc); host++) host_down(all, host);
    FOR_POINTERS (Segment, segment, all->segments.items)
        if (segment->item.used) segment_free(segment, all);
}

static void label(void *state, const Packet *packet, GString *words)
{
    const Streams *all = state;
    const Segment *segment = packet->content;
    const Connection *end = all->ends->pdata[(uint32_t)packet->other];
    if (packet->kind == KIND_DATA && segment->content && end->id == packet->other && end->calls && end->calls->label)
        end->calls->label(segment->content, words);
}

static const char *const kinds[] = { "syn", "syn-ack", "data", "fin", "ack", "probe", "rst", NULL };

const Library stream_library = {
    .name = "stream", .size = sizeof(Streams), .kinds = kinds, .start = start, .arrive = arrive,
    .lost = retry_packet_lost, .unfinished = unfinished, .host_down = host_down, .stop = stop, .label = label,
};
