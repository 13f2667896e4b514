/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/host/packets.h"

#include "ipc/host/pause.h"
#include "ipc/stream/stream.h"
#include "world/availability.h"
#include "world/host/overlay_route.h"
#include "world/timers.h"
#include "world/transport/access.h"
#include "world/transport/drop.h"
#include "world/transport/pause.h"

static uint64_t timer(void *user, NodeId host, SimTime delay, uint32_t tag)
{
    return world_timer(world_node(user, host), delay, tag, TIMER_IPC);
}

static void cancel(void *user, uint64_t id) { (void)engine_cancel(((World *)user)->engine, id); }

static void send_packet(void *user, NodeId from, NodeId to, uint32_t bytes, uint32_t packet, bool overlay)
{
    World *world = user;
    Message message = { .word = packet, .publication = PUBLICATION_NONE, .size = bytes, .flags = MESSAGE_IPC };
    if (!overlay && ipc_limits_bandwidth(world->models->ipc))
        stream_note_latency(world->models->ipc, packet, world_latency(world, from, to));

    if (overlay) overlay_route_send(world, from, to, &message);
    else node_send(world_node(world, from), to, &message);
}

static bool is_up(void *user, NodeId host) { return host_is_up(user, host); }

static SimTime work_end(void *user, NodeId host, SimTime work) { return pause_work_end(user, host, work); }

static SimTime paused_since(void *user, NodeId host, SimTime from)
{
    return pause_overlap(user, host, from, ((const World *)user)->now);
}

bool limits_access(const World *world)
{
    for (Stage stage = STAGE_SHAPER; world->access && stage <= STAGE_DOWNLOAD; stage++)
        for (NodeId node = 0; node < world->nodes; node++)
            if (isfinite(access_rate(world, stage, node)))
                return true;
    return false;
}

void packets_open(World *world)
{
    Fabric fabric = { world, &world->now, world->nodes, world->seed, timer, cancel, send_packet, is_up,
                      limits_access(world) || world->path_links || world->site_links,
                      limits_access(world) ? world->scenario->network.queue : UINT64_MAX };
    world->models->ipc = ipc_new(&fabric);

    static const PausePlan pauses = { work_end, paused_since };
    if (pause_stops_programs(world)) ipc_plan_pauses(world->models->ipc, &pauses);
}

void packet_arrive(World *world, NodeId node, const Message *message)
{
    NodeId to = ipc_packet_at(world->models->ipc, (uint32_t)message->word)->to;
    if (node == to) ipc_arrived(world->models->ipc, (uint32_t)message->word);
    else overlay_route_send(world, node, to, message);
}

void packet_dropped(World *world, const Message *message)
{
    Message lost = *message;
    lost.flags &= (uint8_t)~MESSAGE_ROUTED;
    const Packet *packet = ipc_packet_at(world->models->ipc, (uint32_t)message->word);
    connection_reset(world, packet->from, packet->to, 0, &lost);
}

bool packet_needs_way_back(const World *world, const Message *message)
{
    return stream_is_direct(world->models->ipc, (uint32_t)message->word);
}

void packet_delayed(World *world, const Message *message, SimTime latency)
{
    stream_note_latency(world->models->ipc, (uint32_t)message->word, latency);
}

static void delivered(void *user, NodeId from, NodeId to, uint32_t body) { node_receive(user, to, from, body); }

static void lost(void *user, NodeId from, NodeId to, uint32_t body)
{
    copy_drop(user, from, to, body, DROP_CARRIER);
}

bool protocol_has_carrier(const Scenario *scenario)
{
    G_STATIC_ASSERT(OVER_CONNECTION == CARRIER_RPC + 1);
    return scenario->protocol_settings.over != CARRIER_NONE && scenario->protocol_settings.over != OVER_CONNECTION;
}

void protocol_carrier_prepare(World *world)
{
    const ProtocolSettings *settings = &world->scenario->protocol_settings;
    if (!protocol_has_carrier(world->scenario)) return;
    StreamTuning tuning = { .congestion = settings->congestion,
                            .on_idle = stream_idle_of(settings->idle_written, settings->idle == IDLE_RESTART) };
    CarrierSettings carrier = { .kind = (CarrierKind)settings->over, .tuning = tuning, .hwm = settings->hwm,
                                .deadline = settings->deadline, .retry = settings->retry,
                                .persistent = settings->persistent };
    CarrierUser user = { world, delivered, lost };
    world->models->carrier = carrier_new(world->models->ipc, &carrier, &user);
}

void protocol_carrier_send(World *world, const Hop *hop, uint32_t body)
{
    Body *sent = &world->bodies.list[body];
    uint32_t size = sent->message.size;
    sent->copies += 2;                  /* one for this copy, and one that keeps the body during carrier_send() */
    carrier_send(world->models->carrier, hop->from, hop->to, body, size);
    world->bodies.list[body].copies--;
}
