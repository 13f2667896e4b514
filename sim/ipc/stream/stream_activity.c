/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tells all watchdogs when the bytes of a connection last moved.
 *
 * A packet can stand for many TCP segments, and waits behind whole windows of other connections.  On a slow link, the
 * gaps between arrivals are therefore much longer than between real segments, and must not count as silence.  Latency
 * does count, so that a timeout still notices a slow node. */
#include "ipc/stream/stream_private.h"

/* A hop is remembered for a round trip. */
static SimTime recent_latency(const Connection *end)
{
    return (ipc_now(end->all->ipc) - end->latency_since) / 2 <= end->latency ? end->latency : 0;
}

static void note_latency(Connection *end, SimTime latency)
{
    if (!end || latency < recent_latency(end))
        return;

    end->latency = latency;
    end->latency_since = ipc_now(end->all->ipc);
}

bool stream_is_direct(Ipc *ipc, uint32_t packet_number)
{
    const Packet *packet = ipc_packet_in_flight(ipc, packet_number);
    return packet && packet->library == &stream_library && !packet->overlay;
}

void stream_note_latency(Ipc *ipc, uint32_t packet_number, SimTime latency)
{
    const Packet *packet = ipc_packet_in_flight(ipc, packet_number);
    if (!packet || packet->library != &stream_library)
        return;

    Streams *all = ipc_library(ipc, &stream_library);
    note_latency(end_find(all, packet->other), latency);
    note_latency(end_find(all, packet->word), latency);
}

bool end_waits_for_link(const Connection *end, SimTime timeout)
{
    bool has_loss = end->has_missed || end->lost.first;
    return ipc_limits_bandwidth(end->all->ipc) && !has_loss && recent_latency(end) < timeout / 2;
}

static bool is_sending(const Connection *from, const Connection *to, SimTime timeout)
{
    if (!from || !to || from->state != END_OPEN || !end_waits_for_link(from, timeout))
        return false;

    bool is_reading = !to->paused && !ipc_is_paused(to->all->ipc, to->here.host);
    return from->sequence > to->expected || (from->blocked && is_reading);
}

SimTime connection_last_received(const Connection *end)
{
    SimTime now = ipc_now(end->all->ipc), last = MAX(end->echo_at, 0);
    return is_sending(end_find(end->all, end->peer_id), end, now - last) ? now : last;
}

SimTime connection_time_left(const Connection *end, SimTime timeout)
{
    if (is_sending(end, end_find(end->all, end->peer_id), timeout))
        return timeout;

    SimTime idle = ipc_now(end->all->ipc) - MAX(connection_last_received(end), end->data_taken);
    return MAX(timeout - idle, 0);
}
