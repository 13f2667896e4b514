/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/transport/channel.h"

#include "core/memory.h"
#include "world/host/packets.h"
#include "world/modules.h"
#include "world/stress.h"
#include "world/transport/access.h"
#include "world/transport/cut.h"
#include "world/transport/disturbance.h"
#include "world/transport/link_rules.h"
#include "world/transport/pair_table.h"

static void channel_prepare(World *world)
{
    const NetworkSettings *network = &world->scenario->network;
    Channel *channel = world->channel = g_new0(Channel, 1);
    bool jitter = !is_always_zero(&network->jitter), loss = loss_any(&network->loss);
    channel->is_random = jitter || loss;
    channel->randoms.key = random_key(world->seed, "network/channel");
    size_t links = world->graph ? (size_t)world_links(world) + 1 : 0;
    if (loss_bursts(&network->loss)) {
        if (links) channel->losses = big_new(links, sizeof(uint8_t));
        channel->other_losses = pair_table_new();
    }
    if ((!jitter && !world->disturbances->change_latency) || network->reorder) return;
    if (links) channel->arrivals = big_new(links, sizeof(SimTime));
    channel->other_arrivals = pair_table_new();
}

static void channel_free(World *world)
{
    Channel *channel = world->channel;
    if (!channel) return;
    node_streams_free(world, &channel->randoms);
    big_free(channel->losses, (size_t)world_links(world) + 1, sizeof(uint8_t));
    big_free(channel->arrivals, (size_t)world_links(world) + 1, sizeof(SimTime));
    g_clear_pointer(&channel->other_losses, g_hash_table_unref);
    g_clear_pointer(&channel->other_arrivals, g_hash_table_unref);
    g_free(channel);
}

Random *channel_random(World *world, NodeId from) { return node_stream(world, &world->channel->randoms, from); }

static bool is_lost(World *world, const Hop *hop)
{
    const Loss *loss = &world->scenario->network.loss;
    Channel *channel = world->channel;
    Random *random = channel_random(world, hop->from);
    LossState state = LOSS_GOOD;
    if (!loss_bursts(loss)) return loss_next(loss, &state, random);
    if (!channel->losses || hop->link == LINK_NONE)
        return loss_next(loss, pair_table_get(channel->other_losses, hop->from, hop->to, sizeof state), random);
    state = (LossState)channel->losses[hop->link];
    bool lost = loss_next(loss, &state, random);
    channel->losses[hop->link] = (uint8_t)state;
    return lost;
}

/* Applies failures, loss and jitter to a message.  If they drop it, returns false and sets *reason.  Otherwise, returns
 * true and updates hop->latency. */
static bool pass(World *world, Hop *hop, const Message *message, DropReason *reason)
{
    bool own_loss = false;
    if (!disturbances_pass(world, hop, message, reason)) return false;
    *reason = DROP_PARTITION;
    if (partition_divides(world, hop->from, hop->to)) return false;
    *reason = DROP_LINK_CUT;
    if (link_is_cut(world, hop->from, hop->to, hop->link)) return false;
    *reason = DROP_LOSS;
    if (world->link_rules && !link_rules_pass(world, hop, message, &own_loss)) return false;
    if (!world->channel->is_random) return true;
    if (!own_loss && loss_any(&world->scenario->network.loss) && is_lost(world, hop) &&
        !(message->flags & MESSAGE_CONNECTED))
        return false;
    hop->latency += distribution_time(&world->scenario->network.jitter, channel_random(world, hop->from));
    return true;
}

void drop_count(World *world, const Message *message, DropReason reason)
{
    if (!(message->flags & MESSAGE_IPC)) {
        world->counters.dropped[reason]++;
        return;
    }
    world->packets.dropped++;
    packet_dropped(world, message);
}

void channel_send(World *world, const Hop *hop, uint32_t body)
{
    bool of_protocol = !(world->bodies.list[body].message.flags & MESSAGE_SPECIAL);
    if (world->carrier && of_protocol) protocol_carrier_send(world, hop, body);
    else if (world->queued) access_send(world, hop, body);
    else network_send(world, hop, body);
}

void network_send(World *world, const Hop *hop, uint32_t body)
{
    DropReason reason;
    Hop passed = *hop;
    Message message = world->bodies.list[body].message;
    if (world->physical_links) stress_count(world, hop, &message);
    if (!pass(world, &passed, &message, &reason)) {
        drop_count(world, &message, reason);
        bool breaks = message.flags & MESSAGE_CONNECTED && (reason == DROP_LINK_CUT || reason == DROP_PARTITION);
        if (!breaks) return;
        connection_reset(world, hop->from, hop->to, hop->latency + world_latency(world, hop->to, hop->from), &message);
        return;
    }
    SimTime arrival = world->now + passed.latency;
    if (world->channel->other_arrivals) {
        bool linked = world->channel->arrivals && hop->link != LINK_NONE;
        SimTime *last = linked ? &world->channel->arrivals[hop->link]
                               : pair_table_get(world->channel->other_arrivals, hop->from, hop->to, sizeof *last);
        arrival = *last = MAX(arrival, *last);
    }
    message_add(world, arrival, hop->to, hop->from, body);
}

/* Returns a lower bound for the latency between any two nodes, including nodes at the same place in the network. */
static SimTime network_least(const World *world)
{
    const Network *network = world->network;
    if (!network->least) return 0;
    SimTime least = network->least(world->network_state);
    g_autofree bool *used = g_new0(bool, world->place ? network->places(world->scenario->latency.config) : 0);
    for (NodeId v = 0; world->place && v < world->nodes; v++) {
        uint32_t place = world->place[v];
        if (used[place]) least = MIN(least, network->latency(world->network_state, place, place));
        used[place] = true;
    }
    return least;
}

SimTime least_latency(const World *world)
{
    const NetworkSettings *settings = &world->scenario->network;
    if (world->disturbances->shorten_latency) return 0;
    SimTime least = network_least(world), access = SIM_NEVER;
    for (uint32_t i = 0; i < settings->override_count; i++) least = MIN(least, settings->override_list[i].ns);
    for (NodeId v = 0; world->access_latency && v < world->nodes; v++) access = MIN(access, world->access_latency[v]);
    return world->access_latency ? least + 2 * MIN(access, SIM_NEVER / 4) : least;
}

static Needs channel_needs(const World *world)
{
    return (Needs){ .channel = world->channel->is_random,
                    .time_order = least_latency(world) <= 0 ? "the network has no minimum latency" : NULL };
}

static void channel_divide(World *whole, World *shard)
{
    node_streams_reserve(whole, &whole->channel->randoms);
    Channel *channel = shard->channel = g_memdup2(whole->channel, sizeof *channel);
    if (channel->other_losses) channel->other_losses = pair_table_new();
    if (channel->other_arrivals) channel->other_arrivals = pair_table_new();
}

static void channel_free_shard(World *shard)
{
    g_clear_pointer(&shard->channel->other_losses, g_hash_table_unref);
    g_clear_pointer(&shard->channel->other_arrivals, g_hash_table_unref);
    g_free(shard->channel);
}

const Module module_channel = { .prepare = channel_prepare, .needs = channel_needs, .divide = channel_divide,
                                .free_shard = channel_free_shard, .free = channel_free };
