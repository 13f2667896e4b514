/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Sending, flow control and acknowledgements. */
#include "ipc/stream/stream_private.h"

static const SimTime ACK_DELAY = 40 * SIM_MS;
enum { SNDBUF_MOST = 4 << 20 };

void send_packet(Connection *end, SegmentKind kind, Segment *segment)
{
    SimTime now = ipc_now(end->all->ipc);
    segment->ack = end->told_ack = end->expected;
    segment->edge = end->told_edge = receive_edge(end);
    segment->sent = now;
    segment->is_raw = end->options.is_raw;
    if (end->echo_at >= 0) segment->echo = end->echo_sent + (now - end->echo_at);
    Packet packet = { .library = &stream_library, .from = end->here.host, .to = end->peer.host, .size = segment->size,
                      .port_from = end->here.port, .port_to = end->peer.port, .word = end->peer_id, .other = end->id,
                      .content = segment, .kind = (uint8_t)kind, .overlay = end->options.overlay };
    ipc_send(end->all->ipc, &packet);
}

void send_control(Connection *end, SegmentKind kind)
{
    Segment *segment = segment_new(end->all);
    segment->seq = kind == KIND_SYN ? end->retries : end->sequence;
    send_packet(end, kind, segment);
}

void send_reset(Streams *all, const Packet *packet)
{
    Segment *segment = segment_new(all);
    SegmentKind kind = KIND_RST;
    uint32_t index = (uint32_t)packet->word;
    bool asks = packet->kind == KIND_FIN || packet->kind == KIND_PROBE;
    const Connection *closed = index < all->ends->len ? all->ends->pdata[index] : NULL;
    if (asks && closed && closed->closed_id == packet->word) {
        kind = KIND_ACK;            /* the final acknowledgement was lost; repeat it, as TCP does in TIME-WAIT */
        segment->ack = ((const Segment *)packet->content)->seq + (packet->kind == KIND_FIN);
    }
    Packet back = { .library = &stream_library, .from = packet->to, .to = packet->from, .port_from = packet->port_to,
                    .port_to = packet->port_from, .word = packet->other, .other = packet->word, .content = segment,
                    .kind = (uint8_t)kind, .overlay = packet->overlay };
    ipc_send(all->ipc, &back);
}

SimTime implicit_ack_time(const Connection *end)
{
    return end->last_sent + (end->srtt < 0 ? end->rto : end->srtt) + ACK_DELAY;
}

bool implicit_ack_pending(const Connection *end)
{
    return end->una != end->sequence && !end->suspect && !end->fin_sent && !end->congestion;
}

void implicit_ack_apply(Connection *end)
{
    if (implicit_ack_pending(end) && ipc_now(end->all->ipc) >= implicit_ack_time(end)) end->una = end->sequence;
}

/* ---- data ---- */

/* Returns true if the segment must be acknowledged at once, because the send buffer is getting full. */
static bool wants_answer(const Connection *end, uint64_t length)
{
    uint64_t held = end->sequence - end->una + end->queued_bytes, sndbuf = end->options.sndbuf;
    if (held * 2 < sndbuf) return false;
    return held + length > sndbuf || end->sequence - end->pushed >= sndbuf / 8;
}

static void send_next(Connection *end)
{
    Segment *segment = segments_pop(&end->queued);
    uint64_t length = segment_length(segment);
    SimTime now = ipc_now(end->all->ipc);
    implicit_ack_apply(end);
    if (end->una == end->sequence) {
        end->base = end->progress = now;
        if (!end->suspect) retry_reset(end);
        congestion_resume(end, now - end->last_sent);
    }
    end->last_sent = now;
    segment->seq = end->sequence;
    end->sequence += length;
    if (segment->fin) end->fin_sent = true;
    else end->queued_bytes -= length;
    segment->push = segment->fin || end->congestion || wants_answer(end, length);
    if (segment->push) end->pushed = end->sequence;
    send_packet(end, segment->fin ? KIND_FIN : KIND_DATA, segment);
}

/* Splits the first queued segment into two: a new segment with the first `size` bytes, and the old segment with the
 * remaining bytes.  The old segment keeps the pointer `content`. */
static void split(Connection *end, uint32_t size)
{
    Segment *piece = segment_new(end->all), *rest = end->queued.first;
    piece->size = size;
    rest->size -= size;
    piece->next = rest;
    end->queued.first = piece;
}

/* All pieces of a window enter the link at once, so they would overflow a shorter queue. */
static bool sends_pieces(const Connection *end)
{
    const Ipc *ipc = end->all->ipc;
    uint64_t window = MAX(end->edge, end->una + end->peer_buffer) - end->una;
    return ipc_limits_bandwidth(ipc) && window <= ipc_link_queue(ipc);
}

/* Returns true if the next segment may be sent now.  If the segment is too large, splits it first.  Avoids small
 * segments while the window is small (RFC 9293, 3.8.6.2.1). */
static bool fits(Connection *end)
{
    if (end->suspect && end->retries) return false;     /* after a timeout, only the retransmissions probe the path */
    if (end->congestion && end->queued.first->size > STREAM_SEGMENT) split(end, STREAM_SEGMENT);
    if (end->queued.first->size > STREAM_PIECE && sends_pieces(end)) split(end, STREAM_PIECE);
    const Segment *first = end->queued.first;
    uint64_t edge = MIN(end->edge, congestion_edge(end)), window = edge > end->sequence ? edge - end->sequence : 0;
    uint64_t length = segment_length(first);
    if (first->fin || length <= window) return true;
    if (window < STREAM_SEGMENT && window * 2 < end->peer_buffer && (window == 0 || end->una != end->sequence))
        return false;
    if (window > 0) split(end, (uint32_t)window);
    return window > 0;
}

void send_queued(Connection *end)
{
    if (end->state != END_OPEN) return;
    bool sent = false;
    for (; end->queued.first && fits(end); sent = true) send_next(end);
    bool blocked = end->queued.first != NULL;
    if (blocked && (sent || !end->blocked) && !end->suspect) {
        end->base = end->progress = ipc_now(end->all->ipc);
        retry_reset(end);
    }
    end->blocked = blocked;
    if (blocked && !end->suspect) retry_schedule(end);
}

void connection_send(Connection *end, void *content, void (*release)(void *content), uint32_t size)
{
    bool open = (end->state == END_OPEN || end->state == END_CONNECTING) && !end->fin_queued;
    if (!open) {
        if (content && release) release(content);
        return;
    }
    Segment *segment = segment_new(end->all);
    segment->size = segment->whole = size;
    segment->completes = true;
    segment->content = content;
    segment->release = release;
    end->queued_bytes += segment_length(segment);
    segments_append(&end->queued, segment);
    send_queued(end);
}

void connection_shutdown(Connection *end)
{
    if (end->fin_queued || (end->state != END_OPEN && end->state != END_CONNECTING)) return;
    Segment *segment = segment_new(end->all);
    segment->fin = true;
    end->fin_queued = true;
    segments_append(&end->queued, segment);
    send_queued(end);
}

uint64_t connection_unsent(Connection *end)
{
    implicit_ack_apply(end);
    uint64_t bytes = end->sequence - end->una + end->queued_bytes;
    return end->fin_sent && bytes ? bytes - 1 : bytes;
}

uint64_t connection_room(Connection *end)
{
    if (end->sndbuf_grows && connection_unsent(end) * 2 > end->options.sndbuf)
        end->options.sndbuf = MIN(2 * MAX(end->options.sndbuf, connection_unsent(end)), SNDBUF_MOST);
    uint64_t bytes = connection_unsent(end), sndbuf = end->options.sndbuf, room = bytes < sndbuf ? sndbuf - bytes : 0;
    if (room * 2 < sndbuf && end->state == END_OPEN) {
        end->asked = true;
        end->room_asked = room;
        if (implicit_ack_pending(end)) retry_at(end, implicit_ack_time(end));
    }
    return room;
}

uint32_t connection_window(const Connection *connection) { return (uint32_t)MIN(connection->peer_buffer, UINT32_MAX); }

/* ---- acknowledgements ---- */

void send_room_made(Connection *end)
{
    if (!end->asked || !end->calls || end->state != END_OPEN) return;
    uint64_t bytes = connection_unsent(end), sndbuf = end->options.sndbuf;
    if (bytes >= sndbuf || sndbuf - bytes <= end->room_asked) return;
    end->asked = false;
    receive_notify(end, NOTICE_DRAINED);
}

void send_acknowledged(Connection *end, const Segment *segment)
{
    uint64_t id = end->id;
    bool progress = segment->ack > end->una, wider = segment->edge > end->edge;
    if (wider) end->edge = segment->edge;
    if (wider || progress) end->data_taken = end->heard;
    if (progress) {
        uint64_t acked = segment->ack - end->una;
        end->una = segment->ack;
        congestion_acknowledged(end, acked);
        end->base = end->progress = end->heard;
        end->retries = 0;
        if (segment->echo >= 0) retry_measure(end, end->heard - segment->echo);
        if (end->suspect && end->una >= end->recover && !end->lost.first) end->suspect = false;
    }
    if (segment->hole) congestion_duplicates(end, FAST_RETRANSMIT);
    if ((progress || segment->hole) && congestion_retransmits(end, segment->hole)) retry_lost(end, true);
    if (progress && end->suspect) retry_schedule(end);
    if ((progress || wider || (segment->hole && end->congestion)) && end->queued.first) send_queued(end);
    if (!progress && !end->fin_sent) return;
    send_room_made(end);
    if (end->id != id || end->state != END_OPEN) return;
    if (fin_acknowledged(end)) {
        if (progress) receive_notify(end, NOTICE_FLUSHED);
        if (end->id == id && end->orphan && end->ended) end_finish(end);
    }
}
