/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Retransmission, timeouts (RFC 6298) and keepalive. */
#include "ipc/stream/stream_private.h"

enum { RETRIES = 15 };
static const SimTime RTO_MIN = 200 * SIM_MS, RTO_MAX = 120 * SIM_S;

static void retry_timer(void *subject);

/* As on Linux, the minimum applies to the margin above the round trip. */
SimTime retry_rto(const Connection *end)
{
    if (end->srtt < 0) return end->options.rto;
    return MIN(end->srtt + MAX(4 * end->rttvar, RTO_MIN), RTO_MAX);
}

void retry_reset(Connection *end)
{
    end->retries = 0;
    end->rto = retry_rto(end);
}

void retry_measure(Connection *end, SimTime round_trip)
{
    if (end->srtt < 0) {
        end->srtt = round_trip;
        end->rttvar = round_trip / 2;
    } else {
        end->rttvar += (ABS(end->srtt - round_trip) - end->rttvar) / 4;
        end->srtt += (round_trip - end->srtt) / 8;
    }
    end->rto = retry_rto(end);
}

void retry_at(Connection *end, SimTime due)
{
    Ipc *ipc = end->all->ipc;
    due = MAX(due, ipc_now(ipc));
    if (end->timer && end->due <= due) return;
    ipc_cancel(ipc, &end->timer);
    end->due = due;
    end->timer = ipc_kernel_after(ipc, end->here.host, due - ipc_now(ipc), retry_timer, end);
}

static SimTime retry_deadline(const Connection *end)
{
    SimTime due = end->base + end->rto;
    return end->options.user_timeout ? MIN(due, end->progress + end->options.user_timeout) : due;
}

void retry_schedule(Connection *end) { retry_at(end, retry_deadline(end)); }

void retry_lost(Connection *end, bool all)
{
    while (end->lost.first) {
        Segment *segment = segments_pop(&end->lost);
        segment->push = true;
        segment->hole = false;
        end->last_sent = ipc_now(end->all->ipc);
        end_tell(end, "stream.retransmit", end->retries);
        send_packet(end, segment->fin ? KIND_FIN : KIND_DATA, segment);
        if (!all) return;
    }
}

/* Starts the retransmission timer after a loss.  Without losses no timer runs, which saves events. */
static void suspect(Connection *end, uint64_t seq, SimTime sent)
{
    if (!end->suspect) {
        end->suspect = true;
        retry_reset(end);
        end->una = MIN(end->una, seq);
        end->base = MAX(end->base, sent);
        end->progress = MAX(end->progress, sent);
    }
    end->recover = end->sequence;
    retry_schedule(end);
}

void retry_packet_lost(void *state, Packet *packet)
{
    Streams *all = state;
    Segment *segment = packet->content;
    Connection *from = end_find(all, packet->other), *to = end_find(all, packet->word);
    bool data = packet->kind == KIND_DATA || packet->kind == KIND_FIN;
    bool acks_or_resets = data || packet->kind == KIND_ACK || packet->kind == KIND_RST;
    if (from) from->has_missed = true;
    if (to) to->has_missed = true;
    if (acks_or_resets && to && to->state == END_OPEN) {
        implicit_ack_apply(to);
        if (to->una < to->sequence && (segment->ack > to->una || packet->kind == KIND_RST))
            suspect(to, to->una, to->last_sent);
    }
    if (data && from && from->state == END_OPEN) {
        segments_insert(&from->lost, segment);
        suspect(from, segment->seq, segment->sent);
    } else {
        segment_free(segment, all);
    }
}

static void give_up_or_repeat(Connection *end, SimTime now)
{
    SimTime limit = end->options.user_timeout;
    bool is_overdue = limit ? now >= end->progress + limit : end->retries >= RETRIES;
    bool has_closed_window = end->blocked && end->una == end->sequence && end->heard > end->progress;
    if (is_overdue && !has_closed_window && end_waits_for_link(end, now - end->progress)) {
        end->progress = now;
    } else if (is_overdue) {
        end_tell(end, "stream.timeout", end->retries);
        end_fail(end, IPC_ETIMEDOUT);
        return;
    }
    end->retries++;
    end->rto = MIN(end->rto * 2, RTO_MAX);
    end->base = now;
    if (end->lost.first) {
        congestion_timeout(end);
        retry_lost(end, false);
    } else {
        end_tell(end, "stream.probe", end->retries);
        send_control(end, KIND_PROBE);
    }
    retry_schedule(end);
}

static void retry_timer(void *subject)
{
    Connection *end = subject;
    SimTime now = ipc_now(end->all->ipc);
    end->timer = 0;
    if (end->state != END_OPEN) {
        connect_timer(end);
    } else if (end->suspect || end->blocked) {
        if (now >= retry_deadline(end)) give_up_or_repeat(end, now);
        else retry_schedule(end);
    } else {
        implicit_ack_apply(end);
        if (end->asked && implicit_ack_pending(end)) retry_at(end, implicit_ack_time(end));
        else send_room_made(end);
    }
}

/* ---- keepalive ---- */

static void keepalive(void *subject)
{
    Connection *end = subject;
    SimTime now = ipc_now(end->all->ipc), idle_until = end->heard + end->options.keepalive_idle;
    if (now < idle_until || end->suspect || end->queued.first) {
        end->probes = 0;
        SimTime left = now < idle_until ? idle_until - now : end->options.keepalive_idle;
        end->keep_timer = ipc_kernel_after(end->all->ipc, end->here.host, left, keepalive, end);
        return;
    }

    SimTime limit = end->options.user_timeout;
    bool is_overdue = limit ? end->probes && now - end->heard >= limit : end->probes >= end->options.keepalive_probes;
    if (is_overdue && !end_waits_for_link(end, now - idle_until)) {
        end_fail(end, IPC_ETIMEDOUT);
        return;
    }
    end->probes++;
    end_tell(end, "stream.keepalive", end->probes);
    send_control(end, KIND_PROBE);
    end->keep_timer = ipc_kernel_after(end->all->ipc, end->here.host, end->options.keepalive_interval, keepalive, end);
}

void retry_keepalive(Connection *end)
{
    if (end->options.keepalive_idle)
        end->keep_timer = ipc_kernel_after(end->all->ipc, end->here.host, end->options.keepalive_idle, keepalive, end);
}
