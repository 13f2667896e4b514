/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Receiving: reordering, the receive window, and delivery to the user. */
#include "ipc/stream/stream_private.h"

uint64_t receive_edge(const Connection *end)
{
    uint64_t used = end->unread_bytes + (end->unread.first ? end->partial : 0), rcvbuf = end->options.rcvbuf;
    return MAX(end->told_edge, end->expected + (used < rcvbuf ? rcvbuf - used : 0));
}

/* Tells the sender that the receive window has grown, if the sender may be waiting for this. */
static void tell_window(Connection *end)
{
    uint64_t rcvbuf = end->options.rcvbuf, known = end->told_edge - end->expected;
    if (end->state != END_OPEN || known * 2 >= rcvbuf) return;
    if (receive_edge(end) - end->told_edge >= MAX(rcvbuf / 4, 1)) send_control(end, KIND_ACK);
}

/* ---- delivery to the user ---- */

/* Lets the receive buffer grow with the speed of the reader. */
static void count_read(Connection *end, uint64_t bytes)
{
    enum { RCVBUF_MOST = 6 << 20 };
    SimTime now = ipc_now(end->all->ipc);
    if (!end->rcvbuf_grows) return;
    if (now - end->read_since >= end->srtt) end->read_since = now, end->read_lately = 0;
    end->read_lately += bytes;
    end->options.rcvbuf = CLAMP(2 * end->read_lately, end->options.rcvbuf, RCVBUF_MOST);
}

static void woken(void *subject)
{
    Connection *end = subject;
    end->wake_timer = 0;
    receive_deliver(end);
}

/* Returns false unless the host is paused.  Then the user is notified when the pause ends. */
static bool wake_after_pause(Connection *end)
{
    Ipc *ipc = end->all->ipc;
    if (!ipc_is_paused(ipc, end->here.host)) return false;
    if (!end->wake_timer) end->wake_timer = ipc_defer(ipc, end->here.host, woken, end);
    return true;
}

void receive_notify(Connection *end, ConnectionNotice notice)
{
    const ConnectionUser *calls = end->calls;
    if (!calls) return;

    if (wake_after_pause(end)) end->deferred |= notice;
    else if (notice == NOTICE_CONNECTED && calls->connected) calls->connected(end->user, end);
    else if (notice == NOTICE_DRAINED && calls->drained) calls->drained(end->user, end);
    else if (notice == NOTICE_FLUSHED && calls->flushed) calls->flushed(end->user, end);
}

static void notify_deferred(Connection *end)
{
    uint64_t id = end->id;
    for (unsigned notice = NOTICE_CONNECTED; end->id == id && end->deferred; notice <<= 1) {
        if (!(end->deferred & notice)) continue;
        end->deferred &= ~notice;
        receive_notify(end, (ConnectionNotice)notice);
    }
}

static void turn_has_come(void *subject)
{
    Segment *segment = subject;
    segment->turn = 0;
    receive_deliver(segment->receiver);
}

/* After a pause, the records of all connections and the timers of the host are handled in their order. */
static bool awaits_turn(const Connection *end) { return end->unread.first && end->unread.first->turn && !end->paused; }

static void deliver_unread(Connection *end)
{
    uint64_t id = end->id;
    bool any = end->unread.first != NULL;
    while (end->unread.first && !end->paused && !awaits_turn(end)) {
        Segment *segment = segments_pop(&end->unread);
        end->unread_bytes -= segment->whole - end->head_read;
        count_read(end, segment->whole - end->head_read);
        end->head_read = 0;
        void *content = end->calls->received ? g_steal_pointer(&segment->content) : NULL;
        uint32_t size = segment->whole;
        segment_free(segment, end->all);
        if (end->calls->received) end->calls->received(end->user, end, content, size);
        if (end->id != id || !end->calls) return;
    }
    if (any) tell_window(end);
}

void receive_deliver(Connection *end)
{
    uint64_t id = end->id;
    if (!end->calls || wake_after_pause(end)) return;
    notify_deferred(end);
    if (end->id != id || !end->calls) return;
    deliver_unread(end);
    if (end->id != id || !end->calls || awaits_turn(end)) return;
    if (end->paused && (end->unread.first || end->ended) && end->state == END_OPEN && end->calls->readable) {
        end->calls->readable(end->user, end);
        if (end->id != id || !end->calls) return;
    }
    if (end->state == END_FAILED && !end->failed_told) {
        end->failed_told = true;
        if (end->calls->failed) end->calls->failed(end->user, end, end->error);
        else if (end->calls->ended) end->calls->ended(end->user, end);
    } else if (end->state == END_OPEN && end->ended && !end->ended_told && !end->unread.first) {
        end->ended_told = true;
        if (end->calls->ended) end->calls->ended(end->user, end);
    }
}

/* Schedules an event that notifies the user. */
static void end_wake(Connection *end)
{
    if (!end->wake_timer) end->wake_timer = ipc_after(end->all->ipc, end->here.host, 0, woken, end);
}

void connection_use(Connection *connection, const ConnectionUser *calls, void *user)
{
    connection->calls = calls;
    connection->user = user;
    if (connection->unread.first || connection->ended || connection->state == END_FAILED) end_wake(connection);
}

void connection_pause(Connection *connection, bool paused)
{
    connection->paused = paused;
    if (!paused && (connection->unread.first || connection->ended)) end_wake(connection);
}

uint64_t connection_unread(const Connection *connection) { return connection->unread_bytes; }
bool connection_ended(const Connection *connection) { return connection->ended; }
void *connection_peek(const Connection *end) { return end->unread.first ? end->unread.first->content : NULL; }

void connection_read(Connection *end, uint32_t bytes)
{
    Segment *head = end->unread.first;
    g_assert(head && bytes <= head->whole - end->head_read);
    end->head_read += bytes;
    end->unread_bytes -= bytes;
    count_read(end, bytes);
    if (end->head_read == head->whole) {
        end->head_read = 0;
        segment_free(segments_pop(&end->unread), end->all);
    }
    tell_window(end);
}

/* ---- arrivals from the network ---- */

/* Accepts the next segment in sequence. */
static void take(Connection *end, Segment *segment)
{
    end->expected += segment_length(segment);
    if (segment->fin) end->ended = true;
    if (!segment->completes) {
        end->partial += segment->size;
        segment_free(segment, end->all);
        return;
    }
    end->partial = 0;
    end->unread_bytes += segment->whole;
    segments_append(&end->unread, segment);
    if (!ipc_is_paused(end->all->ipc, end->here.host)) return;

    segment->receiver = end;
    segment->turn = ipc_defer(end->all->ipc, end->here.host, turn_has_come, segment);
}

/* Handles data or a FIN.  Returns true if the segment must be acknowledged at once.  Sets *hole if the sender should
 * retransmit a missing segment. */
static bool take_in_order(Connection *end, Segment *segment, bool *hole)
{
    bool answer = segment->push;
    g_assert(segment->seq >= end->expected);        /* the network never duplicates packets */
    if (segment->seq > end->expected) {
        segments_insert(&end->early, segment);
        *hole = ++end->early_count % FAST_RETRANSMIT == 0;
        return *hole;
    }
    end->echo_sent = segment->sent;     /* only segments that arrive in order measure the round-trip time */
    end->echo_at = end->heard;
    take(end, segment);
    if (G_LIKELY(!end->early.first)) return answer;
    while (end->early.first && end->early.first->seq == end->expected) take(end, segments_pop(&end->early));
    if (!end->early.first) end->early_count = 0;
    return true;
}

void receive_discard(Streams *all, NodeId from, NodeId to)
{
    ipc_tell(all->ipc, &(IpcEvent){ .event = "stream.discard", .node = to, .number = from });
}

static void receive_data(Connection *end, Segment *segment)
{
    uint64_t id = end->id, before = end->expected;
    bool hole = false, answer = take_in_order(end, segment, &hole);
    if (end->orphan && end->unread.first) {             /* data has arrived, but the user has closed the connection */
        receive_discard(end->all, end->peer.host, end->here.host);
        send_control(end, KIND_RST);
        end_release(end);
        return;
    }
    receive_deliver(end);
    if (end->id != id || end->state != END_OPEN) return;
    /* If the user has sent data during receive_deliver(), the acknowledgement was sent with the data. */
    bool already_acked = end->expected != before && end->told_ack == end->expected;
    bool sender_may_block = end->expected - end->told_ack >= MAX(end->options.rcvbuf / 4, 1);
    if ((answer && !already_acked) || sender_may_block) {
        Segment *ack = segment_new(end->all);
        ack->hole = hole;
        send_packet(end, KIND_ACK, ack);
    }
    if (end->orphan && end->ended && fin_acknowledged(end)) end_finish(end);
}

bool receive_segment(Connection *end, Packet *packet)
{
    uint64_t id = end->id;
    Segment *segment = packet->content;
    end->heard = ipc_now(end->all->ipc);
    end->has_missed = false;
    end->probes = 0;
    if (packet->kind == KIND_RST) {
        end_fail(end, end->state == END_CONNECTING ? IPC_ECONNREFUSED : IPC_ECONNRESET);
        return false;
    }
    if (end->state == END_HALF) connect_finish(end, segment);
    if (end->id == id && end->state == END_OPEN) {
        if (end->blocked && !end->suspect) {
            end->retries = 0;
            if (end->options.is_patient) end->progress = end->heard;
        }
        send_acknowledged(end, segment);
    }
    if (end->id != id || end->state != END_OPEN) return false;
    if (packet->kind == KIND_DATA && segment->is_raw != end->options.is_raw) {
        send_control(end, KIND_RST);
        end_fail(end, IPC_ECONNRESET);
        return false;
    }

    bool data = packet->kind == KIND_DATA || packet->kind == KIND_FIN;
    if (data) receive_data(end, segment);
    if (packet->kind == KIND_PROBE) send_control(end, KIND_ACK);
    return data;
}
