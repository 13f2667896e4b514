/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sending end of connections: their queues, and their turns on the uplink. */
#include "world/deliveries.h"
#include "world/transport/access.h"
#include "world/transport/connection_private.h"
#include "world/transport/drop.h"
#include "world/transport/resend.h"
#include "world/why/witness.h"

static uint64_t bytes_of(const World *world, uint32_t body)
{
    return MAX(world->bodies.list[body].message.size + world->scenario->network.header, 1);
}

/* A message counts as sent only when it begins to leave or is dropped, because the protocol may take it back. */
static void sent_count(World *world, NodeId from, uint32_t body, int copies)
{
    count_sent(world, from, &world->bodies.list[body].message, copies);
}

static void waiting_remove(World *world, Flow *flow, uint64_t bytes)
{
    flow->waiting -= bytes;
    world->hosts[flow->hop.from].waiting -= bytes;
}

/* Removes the first message of the highest priority.  Returns false if no message waits. */
static bool queued_take(Flow *flow, LinkQueued *taken)
{
    for (int p = PRIORITIES - 1; p >= 0; p--) {
        LinkQueue *queue = &flow->queues[p];
        if (!queue->head) continue;
        *taken = *queue->head;
        g_free(queue->head);
        queue->head = taken->next;
        queue->count--;
        return true;
    }
    return false;
}

/* Small pieces let connections overlap as their packets would.  Large pieces need fewer events. */
static uint32_t piece_size(uint64_t message)
{
    enum { PIECES_FEW = 4, PIECES_MANY = 16, PIECE_MOST = 45 * SEGMENT };
    uint64_t bytes = MAX(MIN(message / PIECES_FEW, WINDOW_FIRST), message / PIECES_MANY);
    return segments_of(MIN(bytes, PIECE_MOST)) * SEGMENT;
}

static void message_begin(World *world, Flow *flow, const LinkQueued *queued)
{
    Observation *seen = &world->seen;
    flow->body = queued->body;
    flow->left = bytes_of(world, queued->body);
    flow->piece = piece_size(flow->left);
    sent_count(world, flow->hop.from, queued->body, 1);
    world->parked++;
    if (world->now < world->warmup) return;
    seen->queue_left++;
    seen->queue_wait += (uint64_t)(world->now - queued->since);
    seen->queue_wait_longest = MAX(seen->queue_wait_longest, world->now - queued->since);
}

/* Sends the next piece of a connection, if it has one. */
static void piece_send(World *world, Host *host, Flow *flow)
{
    LinkQueued queued;
    bool first = !flow->left;
    if (first && !queued_take(flow, &queued)) return;
    if (first) message_begin(world, flow, &queued);
    uint32_t window = (uint32_t)flow->window.size, room = window - MIN(window, flow->in_flight);
    uint64_t bytes = MIN(flow->left, CLAMP(room / SEGMENT * SEGMENT, SEGMENT, flow->piece));
    SimTime up = link_time(bytes, access_rate(world, STAGE_UPLOAD, flow->hop.from));
    SimTime down = link_time(bytes, access_rate(world, STAGE_DOWNLOAD, flow->hop.to));
    /* Both links work at the same time: the downlink begins so that it cannot finish before the uplink. */
    LinkParcel parcel = { .body = flow->body, .bytes = bytes, .first = first, .last = bytes == flow->left,
                      .announced = true, .lead = MAX(up - down, 0) };
    ParcelFate fate = resend_send(world, &flow->hop, &parcel);
    if (fate == PARCEL_WITHHELD) {
        bytes = flow->left;
    } else {
        flow->in_flight += (uint32_t)bytes;
        flow->turn.tag += bytes;
        host->up_free = world_after(world, up);
    }
    if (fate == PARCEL_LOST) flow->lost = MIN(flow->lost, world->now);
    waiting_remove(world, flow, bytes);
    flow->left -= bytes;
    if (flow->left) return;
    world->parked--;
    copy_end(world, flow->body);
}

/* Puts a connection in line for the uplink if it may send.  Frees it if it has nothing more to do. */
static void flow_settle(World *world, Host *host, Flow *flow)
{
    if (flow->in_line) return;
    if (flow->waiting && (float)(flow->in_flight + SEGMENT) <= flow->window.size) {
        flow->in_line = true;
        line_join(&host->up, &flow->turn);
    } else if (!flow->waiting && !flow->in_flight) {
        LinkPeer *peer = peer_find(world, flow->hop.from, flow->hop.to);
        peer->sends = false;
        peer->window = flow->window;
        peer->idle_since = world->now;
        g_free(flow);
    }
}

static void uplink_serve(World *world, NodeId node)
{
    Host *host = &world->hosts[node];
    if (host->up_planned) return;
    while (host->up.first && host->up_free <= world->now) {
        Flow *flow = (Flow *)line_next(&host->up);
        flow->in_line = false;
        if (flow->broken) {
            g_free(flow);
            continue;
        }
        piece_send(world, host, flow);
        flow_settle(world, host, flow);
    }
    host->up_planned = host->up.first != NULL;
    if (host->up_planned) world_at(world, host->up_free, EVENT_MESSAGE, node, node, TURN_UPLINK);
}

void uplink_turn(World *world, NodeId node)
{
    world->hosts[node].up_planned = false;
    uplink_serve(world, node);
}

static Flow *flow_get(World *world, const Hop *hop)
{
    LinkPeer *peer = peer_get(world, hop->from, hop->to);
    if (peer->sends) return peer->out;
    Flow *flow = g_new(Flow, 1);
    *flow = (Flow){ .hop = *hop, .window = window_resume(world, hop, peer), .opened = world->now, .lost = SIM_NEVER };
    peer->sends = true;
    return peer->out = flow;
}

static bool is_full(const World *world, const Hop *hop, uint64_t bytes, Priority priority)
{
    uint32_t most = world->scenario->protocol_settings.queue;
    const Host *host = &world->hosts[hop->from];
    const Flow *flow = most != PARAM_NO_COUNT ? flow_find(world, hop->from, hop->to) : NULL;
    if (flow && flow->queues[priority].count >= most) return true;
    return host->waiting && host->waiting + bytes > world->scenario->network.queue;
}

static void longest_note(World *world, const Flow *flow)
{
    Observation *seen = &world->seen;
    uint64_t count = 0;
    if (!flow || world->now < world->warmup) return;
    for (int p = 0; p < PRIORITIES; p++) count += flow->queues[p].count;
    seen->queue_longest = MAX(seen->queue_longest, count);
    seen->queue_longest_bytes = MAX(seen->queue_longest_bytes, flow->waiting);
}

void connection_enter(World *world, const Hop *hop, uint32_t body, Priority priority)
{
    Host *host = &world->hosts[hop->from];
    uint64_t bytes = bytes_of(world, body);
    if (is_full(world, hop, bytes, priority)) {
        copy_drop(world, hop->from, hop->to, body, DROP_QUEUE_FULL);
        return;
    }
    sent_count(world, hop->from, body, -1);
    Flow *flow = flow_get(world, hop);
    LinkQueue *queue = &flow->queues[priority];
    LinkQueued *queued = g_new(LinkQueued, 1);
    *queued = (LinkQueued){ .since = world->now, .body = body };
    *(queue->head ? &queue->tail->next : &queue->head) = queued;
    queue->tail = queued;
    queue->count++;
    flow->waiting += bytes;
    host->waiting += bytes;
    flow_settle(world, host, flow);
    uplink_serve(world, hop->from);
    longest_note(world, flow_find(world, hop->from, hop->to));
}

void flow_acknowledge(World *world, NodeId node, NodeId other, const Signal *ack)
{
    Flow *flow = flow_find(world, node, other);
    if (!flow || ack->sent < flow->opened) return;
    window_acknowledge(world, flow, ack);
    flow->in_flight -= MIN(ack->bytes, flow->in_flight);
    flow_settle(world, &world->hosts[node], flow);
    uplink_serve(world, node);
}

uint32_t flow_take_back(World *world, Flow *flow, uint32_t publication)
{
    uint32_t taken = 0;
    for (LinkQueue *queue = flow->queues; queue < flow->queues + PRIORITIES; queue++)
        for (LinkQueued **at = &queue->head, *queued; (queued = *at);) {
            const Message *message = &world->bodies.list[queued->body].message;
            if (message->publication != publication || !(message->flags & MESSAGE_PAYLOAD)) {
                queue->tail = queued;
                at = &queued->next;
                continue;
            }
            *at = queued->next;
            queue->count--;
            taken++;
            if (world->witness) witness_dropped(world, flow->hop.from, flow->hop.to, message, CAUSE_NEVER_SENT);
            waiting_remove(world, flow, bytes_of(world, queued->body));
            copy_end(world, queued->body);
            g_free(queued);
        }
    if (world->now >= world->warmup) world->seen.taken_back += taken;
    return taken;
}

void flow_break(World *world, LinkPeer *peer, DropReason reason, bool returned)
{
    Flow *flow = peer->sends ? peer->out : NULL;
    peer->sends = false;
    peer->window = (LinkWindow){ 0 };
    if (!flow) return;
    const Hop *hop = &flow->hop;
    waiting_remove(world, flow, flow->waiting);
    if (flow->left) {
        world->parked--;
        (returned ? copy_return : copy_drop)(world, hop->from, hop->to, flow->body, reason);
    }
    for (LinkQueued queued; queued_take(flow, &queued);) {
        sent_count(world, hop->from, queued.body, 1);
        (returned ? copy_return : copy_drop)(world, hop->from, hop->to, queued.body, reason);
    }
    flow->broken = true;
    if (!flow->in_line) g_free(flow);
}

void flows_free(Host *host)
{
    for (Flow *flow; (flow = (Flow *)line_next(&host->up));)
        if (flow->broken) g_free(flow);
    for (uint32_t i = 0; i < host->count; i++) {
        if (!host->peers[i].sends) continue;
        for (LinkQueued queued; queued_take(host->peers[i].out, &queued);) continue;
        g_free(host->peers[i].out);
    }
}
