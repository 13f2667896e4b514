/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/transport/connection_foresee.h"

#include "core/plain.h"
#include "world/counters.h"
#include "world/transport/access.h"
#include "world/transport/disturbance.h"
#include "world/transport/resend.h"

/* ---- which runs take the shortcuts ---- */

static bool has_unlimited_downlink(const World *world)
{
    for (NodeId v = 0; v < world->nodes; v++)
        if (isinf(access_rate(world, STAGE_DOWNLOAD, v)))
            return true;
    return false;
}

static bool may_foresee(const World *world)
{
    enum { NODES_MOST = 4096 }; /* larger runs prefetch the state of their connections, and gain nothing */
    if (world->nodes >= NODES_MOST || world_is_heavy(world) || world->recording.threads > 1)
        return false;

    bool is_watched = world->watched.copies || world->watched.events;
    if (is_watched || world->models || world->site_links || world->disturbances->change_latency)
        return false;
    return has_unlimited_downlink(world);
}

static bool is_ideal(const World *world)
{
    for (int stage = 0; stage < STAGES; stage++)
        if (world->access->stages[stage].stations)
            return false;

    return world->shortcuts.clear && !world->channel->other_arrivals && !world->disturbances->at_sender &&
           !world->path_links && !world->pauses && world->scenario->protocol_settings.idle == IDLE_KEEP;
}

void connections_choose_shortcuts(World *world)
{
    Connections *all = world->connections;
    if (!all || plain_path || world->real || world->live || all->slots)
        return;

    all->skips_idle_queues = !world->access->stages[STAGE_SHAPER].stations && !world->access->sends_take_time;
    if (!may_foresee(world))
        return;

    all->foresight.is_on = true;
    all->foresight.is_ideal = is_ideal(world);
    if (!world->graph)
        all->foresight.places = world_new(world, uint16_t, world->nodes);
}

void flow_foresight_init(const World *world, Flow *flow)
{
    const Hop *hop = &flow->hop;
    *flow->foresight = (FlowForesight){ .ack_latency = -1 };
    if (isinf(access_rate(world, STAGE_DOWNLOAD, hop->to)))
        flow->foresight->ack_latency = MIN(world_latency(world, hop->to, hop->from), SIM_NEVER / 4);
}

/* ---- catching up ---- */

static Signal ack_signal(const Flow *flow, const ForeseenAck *ack)
{
    return (Signal){
        .sent = ack->sent, .content = signal_content(SIGNAL_ACK, 0), .bytes = ack->bytes, .place = flow->place
    };
}

void window_catch_up(World *world, Flow *flow, const ForeseenAck *ack)
{
    SimTime now = world->now;
    Signal signal = ack_signal(flow, ack);

    world->now = ack->due;
    window_acknowledge(world, flow, &signal);
    world->now = now;
}

static void ack_plan(World *world, const Flow *flow, const ForeseenAck *ack)
{
    const Hop *hop = &flow->hop;
    Signal signal = ack_signal(flow, ack);
    if (ack->due == world->now && engine_round(world->engine) != ROUND_BEFORE_FIRST) {
        engine_in_round(world->engine, ack->round, hop->from, hop->to, signal_store(world, &signal));
    } else if (!ack->round) {
        signal_send(world, ack->due, hop->from, hop->to, &signal);
    } else { /* only an event at that time can add one to its second round */
        signal.content = signal_content(SIGNAL_ECHO, 0);
        signal_send(world, ack->due, hop->to, hop->from, &signal);
    }
}

void flow_plan_acks(World *world, Flow *flow)
{
    while (flow_has_acks(world, flow)) {
        ack_plan(world, flow, flow->foresight->acks);
        flow->foresight->last_announced = flow->foresight->acks->due - flow->foresight->ack_latency;
        flow_drop_ack(world, flow);
    }
}

void echo_arrive(World *world, NodeId node, NodeId from, Signal echo)
{
    echo.content = signal_content(SIGNAL_ACK, 0);
    signal_send(world, world->now, from, node, &echo);
}

/* `idle_since` is the result of flow_apply_acks(). */
static void peer_end_foresight(World *world, LinkPeer *peer, SimTime idle_since)
{
    if (idle_since == FLOW_BUSY)
        flow_plan_acks(world, peer->out);
    else
        flow_rest(world, peer->out, peer, idle_since);
}

void peer_catch_up(World *world, LinkPeer *peer)
{
    if (peer && peer->sends && flow_has_acks(world, peer->out))
        peer_end_foresight(world, peer, flow_catch_up(world, peer->out));
}

void connections_catch_up(World *world)
{
    Connections *all = world->connections;
    for (NodeId v = 0; all && all->foresight.ack_count && v < world->nodes; v++) {
        const Host *host = &all->hosts[v];
        for (LinkPeer *peer = host->peers; peer && peer < host->peers + host->count; peer++)
            if (peer->sends && peer->out->foresight->acks)
                peer_end_foresight(world, peer, flow_apply_acks(world, peer->out, true));
    }
}

void flow_renew(World *world, Flow *flow, SimTime idle_since)
{
    LinkPeer idle = { .window = flow->window, .rested = flow->rested, .idle_since = idle_since };
    flow->turn.tag = 0;
    flow->opened = world->now;
    flow->lost = SIM_NEVER;
    flow->calm_until = 0;
    flow->rested = 0;
    window_resume(world, flow, &idle);
}

/* ---- ideal connections ---- */

/* Counts what connection_enter() and the turn on the uplink would. */
static inline void pass_count(World *world, NodeId from, uint32_t body, uint64_t bytes)
{
    int64_t wire = wire_bytes(world, bytes);
    load_count(world, ASKED_CONNECTIONS, from, wire);
    load_count(world, LEFT_CONNECTIONS, from, wire);
    count_upload(world, from, wire - (int64_t)bytes);
    if (world->now < world->warmup)
        return;

    world->seen.queue_left++;
    count_segments(world, &world->bodies.list[body].message, (uint64_t)wire - bytes);
}

/* A full window does not change without loss, and an unlimited uplink has no turns.  So only `in_flight` matters. */
ALWAYS_INLINE bool connection_pass(World *world, const Hop *hop, uint32_t body)
{
    uint64_t bytes = link_bytes(world, body);
    bool is_one_piece = bytes <= (world->scenario->protocol_settings.is_implied ? WINDOW_FIRST : SEGMENT);
    if (!is_one_piece || world->bodies.list[body].message.flags & MESSAGE_SPECIAL)
        return false;

    Flow *flow = flow_find(world, hop->from, hop->to, peer_place_guess(world, hop));
    bool is_open = flow && flow->foresight->acks && flow->window.size >= WINDOW_MOST && flow->in_flight <= WINDOW_FIRST;
    if (!is_open || world->connections->hosts[hop->from].waiting)
        return false;

    /* The new acknowledgement is not past, and its bytes are not in flight yet. */
    if (!flow_foresee(world, flow, body, (uint16_t)bytes, world_after(world, hop->latency)))
        return false;
    SimTime idle_since = flow_catch_up(world, flow);
    if (idle_since != FLOW_BUSY && world->now - idle_since >= resend_timeout(0))
        flow_renew(world, flow, idle_since);
    else if (idle_since != FLOW_BUSY)
        flow->opened = world->now;

    flow->in_flight += (uint32_t)bytes;
    pass_count(world, hop->from, body, bytes);
    return true;
}
