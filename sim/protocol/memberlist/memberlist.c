/* SPDX-License-Identifier: GPL-3.0-or-later */
/* HashiCorp's memberlist, the gossip of Consul, Nomad, Alertmanager, Loki and Mimir.  Probes, news about members and the
 * application's broadcasts share packets of limited size.
 *
 * A publication is a broadcast that each node queues once, as Serf does with a user event.
 *
 * Source: github.com/hashicorp/memberlist 0.2.2: config.go, state.go, net.go, queue.go, suspicion.go. */
#include "protocol/memberlist/memberlist.h"

#include <math.h>
#include <string.h>

#include "core/condition.h"
#include "core/facts.h"
#include "core/message_kinds.h"
#include "core/participants.h"
#include "core/phrase.h"
#include "core/preset.h"
#include "protocol/built_in.h"
#include "protocol/note.h"

typedef MemberlistConfig Config;

#define DAY (86400.0 * SIM_S)

static const Param params[] = {
    { "preset", PARAM_CHOICE, FIELD(preset), "lan", 0, 0,
      "the library's defaults for one data center (lan), several (wan) or one machine (local)", "lan|wan|local" },
    { "gossip-interval", PARAM_DURATION, FIELD(gossip_interval), "200 ms", 0, DAY,
      "time between two rounds of gossip; 0 s: broadcasts are only piggybacked on probes", NULL },
    { "gossip-nodes", PARAM_COUNT, FIELD(gossip_nodes), "3", 0, CONTACTS_MOST,
      "number of random members that are each sent one packet per round", NULL },
    { "udp-buffer-size", PARAM_SIZE, FIELD(udp_buffer_size), "1400 B", 128, 65000,
      "maximum packet size; a publication that does not fit is never sent", NULL },
    { "retransmit-mult", PARAM_COUNT, FIELD(retransmit_mult), "4", 1, 1000,
      "retransmission multiplier: a node sends each broadcast retransmit-mult * ceil(log10(members + 1)) times", NULL },
    { "probe-interval", PARAM_DURATION, FIELD(probe_interval), "1 s", 0, DAY,
      "time between two probes by a node, and the deadline for each probe; 0 s: no probes", NULL },
    { "probe-timeout", PARAM_DURATION, FIELD(probe_timeout), "500 ms", 1e3, DAY,
      "ping timeout, after which a node requests indirect pings and tries TCP", NULL },
    { "indirect-checks", PARAM_COUNT, FIELD(indirect_checks), "3", 0, CONTACTS_MOST,
      "number of members that are asked for an indirect ping", NULL },
    { "disable-tcp-pings", PARAM_BOOL, FIELD(disable_tcp_pings), "no", 0, 0,
      "yes: do not try TCP when a ping is not answered", NULL },
    { "suspicion-mult", PARAM_COUNT, FIELD(suspicion_mult), "4", 1, 1000,
      "suspicion timeout multiplier: with suspicion-mult - 2 confirmations, a suspicion lasts suspicion-mult * max(1, "
      "log10(members)) probe intervals",
      NULL },
    { "suspicion-max-timeout-mult", PARAM_COUNT, FIELD(suspicion_max_timeout_mult), "6", 1, 1000,
      "factor by which the suspicion timeout is longer without any confirmation (Lifeguard)", NULL },
    { "awareness-max-multiplier", PARAM_COUNT, FIELD(awareness_max_multiplier), "8", 1, 1000,
      "maximum factor by which a node with poor local health extends its probe interval (Lifeguard)", NULL },
    { "gossip-to-the-dead-time", PARAM_DURATION, FIELD(gossip_to_the_dead_time), "30 s", 0, 0,
      "how long a member declared dead still receives gossip, so that it can refute its death; afterwards it is "
      "forgotten",
      NULL },
    { "push-pull-interval", PARAM_DURATION, FIELD(push_pull_interval), "30 s", 0, DAY,
      "time between two exchanges of the member list over TCP (longer with more than 32 members); 0 s: none", NULL },
    { "tcp-timeout", PARAM_DURATION, FIELD(tcp_timeout), "10 s", 1e6, DAY, "timeout of a push/pull exchange over TCP",
      NULL },
    { "rejoin-interval", PARAM_DURATION, FIELD(rejoin_interval), "off", 0, DAY,
      "time after which a node rejoins, which heals a long partition; the library leaves this to the application",
      NULL },
    PARAM_END
};

/* clang-format off */
KEY_PRESETS(params,
    { "wan", "DefaultWANConfig() in config.go",
      "gossip-interval = 500 ms, gossip-nodes = 4, probe-interval = 5 s, probe-timeout = 3 s, suspicion-mult = 6, "
      "gossip-to-the-dead-time = 60 s, push-pull-interval = 60 s, tcp-timeout = 30 s" },
    { "local", "DefaultLocalConfig() in config.go",
      "gossip-interval = 100 ms, retransmit-mult = 2, probe-timeout = 200 ms, indirect-checks = 1, suspicion-mult = 3, "
      "gossip-to-the-dead-time = 15 s, push-pull-interval = 15 s, tcp-timeout = 1 s" })

KEY_CONDITIONS(params,
    { "gossip-nodes", "gossip-interval is set" },
    { "probe-timeout indirect-checks disable-tcp-pings suspicion-mult suspicion-max-timeout-mult "
      "awareness-max-multiplier gossip-to-the-dead-time", "probe-interval is set" })

KEY_FACTS(params, { "gossip-interval push-pull-interval", KEY_WAIT, NULL })

KEY_FACTS(params, { "retransmit-mult", KEY_REDUNDANCY, NULL })

KEY_FACTS(params,
    { "gossip-interval probe-interval push-pull-interval rejoin-interval", KEY_PERIOD, NULL },
    { "udp-buffer-size", KEY_CAPACITY, "65000 B" },
    { "preset", KEY_NEVER_VARIED, NULL },
    { "rejoin-interval", KEY_TRY, "30 s" },
    { "rejoin-interval", KEY_HEALS_SPLIT, "30 s" })
/* clang-format on */

static const MetricName counters[] = {
    [COUNT_FAILED_PROBES] = { "failed_probes", "probes", "probes without an answer", BETTER_LOWER, 0,
                              "probes that got no direct or indirect reply in time; each raises a suspicion" },
    [COUNT_REFUTATIONS] = { "refutations", "refutations", "suspicions refuted", BETTER_LOWER, 0,
                            "number of times that a node refuted a report of its own failure" },
    [COUNT_STREAM_MESSAGES] = { "stream_messages", "messages", "messages over TCP", BETTER_LOWER, 0,
                                "requests and replies that memberlist sends over TCP; all its other messages are UDP "
                                "packets" },
    METRIC_END
};

static const MetricName values[] = {
    { "known_members", "nodes", "members that a node knows", BETTER_NEITHER, 0,
      "number of members that a node does not consider dead at the end of the run, itself included" },
    { "queued_broadcasts", "broadcasts", "broadcasts that still wait", BETTER_LOWER, 0,
      "number of publications still in a node's retransmit queue at the end of the run" },
    METRIC_END
};

static double value(Node *self, uint32_t i)
{
    return i ? ((const MemberlistState *)node_state(self))->publications.count : members_alive(self);
}

static void check(void *config, const Keys *keys)
{
    preset_apply(params, keys, config);
}

/* How often a node sends a broadcast. */
static uint32_t transmit_limit(const Config *config, uint32_t members)
{
    uint32_t digits = 0;
    for (; members; members /= 10)
        digits++;
    return config->retransmit_mult * digits;
}

bool memberlist_send(Node *self, NodeId to, uint8_t kind, uint64_t word, uint32_t size)
{
    const Config *config = node_config(self);
    MemberlistState *state = node_state(self);
    Compound packet;
    int64_t room = packet.room = (int64_t)config->udp_buffer_size - size - COMPOUND_BYTES;
    packet.news_count = packet.item_count = 0;

    if (state->news.count)
        broadcasts_take(self, &state->news, &packet, PART_BYTES, transmit_limit(config, state->members.listed));
    if (state->publications.count)
        broadcasts_take(self, &state->publications, &packet, PART_BYTES + USER_BYTES,
                        transmit_limit(config, node_participant_count(self)));

    uint32_t parts = packet.news_count + packet.item_count + (size > 0);
    if (!parts)
        return false;

    size += (uint32_t)(room - packet.room) + (size ? PART_BYTES : 0) + CRC_BYTES;
    size = parts > 1 ? size + COMPOUND_BYTES : size - PART_BYTES;

    Message message =
        message_list(kind, word, size, packet.news_count ? packet.news : NULL, packet.news_count * sizeof(MemberNews));
    node_send_batch(self, to, &message, packet.items, packet.item_count);
    for (uint32_t i = 0; i < packet.item_count; i++)
        node_release(self, packet.items[i].publication);
    return true;
}

/* Plans the next round.  A node with empty queues needs no timer; its rounds keep their phase. */
static void gossip_plan(Node *self)
{
    const Config *config = node_config(self);
    MemberlistState *state = node_state(self);
    SimTime interval = config->gossip_interval;
    if (state->gossips || !interval || !config->gossip_nodes)
        return;
    state->gossips = true;
    node_after(self, interval - (node_now(self) + state->gossip_phase) % interval, TICK_GOSSIP);
}

static void gossip(Node *self)
{
    const Config *config = node_config(self);
    MemberlistState *state = node_state(self);
    NodeId contacts[CONTACTS_MOST];
    uint32_t count = members_draw(self, config->gossip_nodes, NODE_NONE, true, contacts), sent = 0;
    while (sent < count && memberlist_send(self, contacts[sent], PACKET_GOSSIP, 0, 0))
        sent++;

    state->gossips = false;
    if (state->news.count || state->publications.count)
        gossip_plan(self);
}

void memberlist_announce(Node *self, MemberNews news)
{
    MemberlistState *state = node_state(self);
    broadcasts_add_news(&state->news, news, news.status == STATUS_ALIVE ? ALIVE_BYTES : ACCUSATION_BYTES);
    gossip_plan(self);
}

static void publish(Node *self, const Message *publication)
{
    const Config *config = node_config(self);
    MemberlistState *state = node_state(self);
    uint32_t size = node_publication(self, publication->publication)->size;
    uint32_t most = (uint32_t)config->udp_buffer_size - COMPOUND_BYTES - PART_BYTES - USER_BYTES;

    if (size > most && !state->noted) {
        state->noted = true;
        node_note(self, "udp-buffer-size",
                  "memberlist never sends a publication of more than %u B, because it does "
                  "not fit into a packet.  Use a smaller size, or a larger udp-buffer-size in [protocol].",
                  most);
    }

    broadcasts_add_publication(self, &state->publications, publication);
    gossip_plan(self);
}

/* The library handles the parts of a packet from the last to the first, and those that say "alive" before the others. */
static void news_receive(Node *self, const Message *packet, bool alive)
{
    for (size_t i = batch_data_size(packet) / sizeof(MemberNews); i-- > 0;) {
        MemberNews news;
        memcpy(&news, (const char *)packet->data + i * sizeof news, sizeof news);
        if ((news.status == STATUS_ALIVE) == alive)
            members_learn(self, news);
    }
}

static void receive(Node *self, NodeId from, const Message *message)
{
    if (message->kind >= STREAM_PING) {
        stream_receive(self, from, message);
        return;
    }

    if (message->kind != PACKET_GOSSIP)
        probe_receive(self, from, message);
    if (!message->data_size)
        return;

    news_receive(self, message, true);
    for (uint32_t i = batch_length(message); i-- > 0;) {
        Message publication = batch_item(self, message, i);
        if (node_deliver(self, &publication))
            publish(self, &publication);
    }
    news_receive(self, message, false);
}

static void timer(Node *self, uint32_t tag)
{
    if (tag == TICK_GOSSIP)
        gossip(self);
    else if (tag < TICK_PUSH_PULL)
        probe_timer(self, tag);
    else if (tag < TICK_SUSPICION)
        stream_timer(self, tag);
    else
        members_suspicion_ends(self, tag - TICK_SUSPICION);
}

static void start(Node *self)
{
    const Config *config = node_config(self);
    MemberlistState *state = node_state(self);
    state->gossip_phase = (SimTime)random_below(node_random(self), (uint64_t)MAX(config->gossip_interval, 1));
    members_start(self);
    probe_start(self);
    stream_start(self);
}

static void at_end(Node *self)
{
    node_check_membership(self, members_alive(self));
}

static void stop(Node *self)
{
    MemberlistState *state = node_state(self);
    members_stop(self);
    broadcasts_clear(self, &state->news);
    broadcasts_clear(self, &state->publications);
    g_clear_pointer(&state->prober.relays, g_free);
}

static double per_second(SimTime period)
{
    return period > 0 ? (double)SIM_S / (double)period : 0;
}

/* Packets of gossip about failed members that a node sends: several pieces of news for each, until all are dead. */
static double news_packets(const Config *config, const RunSize *run)
{
    enum { NEWS_PER_MEMBER = 4, BUSY_SECONDS = 40 };
    double all = NEWS_PER_MEMBER * (1 - run->up) * run->nodes * transmit_limit(config, (uint32_t)run->nodes);
    return fmin(all, config->gossip_nodes * per_second(config->gossip_interval) * fmin(run->seconds, BUSY_SECONDS));
}

/* Estimates the messages per node and second without publications. */
static double idle(const void *data, const RunSize *run)
{
    const Config *config = data;
    double news = config->probe_interval > 0 && run->seconds > 0 ? news_packets(config, run) / run->seconds : 0;
    return news + 2 * (per_second(config->probe_interval) + per_second(config->push_pull_interval) +
                       per_second(config->rejoin_interval));
}

/* A node stores the pages of its list that have a failed member, and for each of these members a suspicion, its timer
 * and news.  The bytes were measured. */
static double heap(const void *config, const RunSize *run)
{
    enum { BYTES_MEMBER = 16, BYTES_FAILED = 360 };
    double pages_used = 1 - pow(run->up, PAGE_MEMBERS), failed = (1 - run->up) * run->nodes;
    return run->up * (pages_used * run->nodes * BYTES_MEMBER + failed * BYTES_FAILED);
}

/* Estimates the packets per node and publication. */
static double copies(const void *data, const RunSize *run)
{
    const Config *config = data;
    double transmissions = transmit_limit(config, (uint32_t)run->nodes);

    /* Publications in quick succession share the packets of a round. */
    double packets_per_interval = config->gossip_nodes * per_second(config->gossip_interval) * run->interval;
    return fmin(transmissions, packets_per_interval + transmissions / fmax(run->publications, 1));
}

const Protocol protocol_memberlist = {
    .variant = {
        .name = "memberlist",
        .summary = "HashiCorp's gossip: probes, suspicion and broadcasts that share packets of limited size",
        .source = "github.com/hashicorp/memberlist 0.2.2; Das et al., DSN 2002; Dadgar et al., DSN Workshops 2018",
        .omits = "graceful leave (it looks like a crash); the application's state in push/pull, so a missed "
                 "publication is never recovered; metadata, compression and encryption; the queue of received messages "
                 "(HandoffQueueDepth); address changes; TCP segments: a stream is one request and one reply",
        .params = params, .config_size = sizeof(Config), .check = check,
    },
    .state_size = sizeof(MemberlistState), .detects = true, .counters = counters, .values = values,
    .idle = idle, .copies = copies, .heap = heap, .start = start, .publish = publish, .receive = receive,
    .timer = timer, .stop = stop, .value = value, .at_end = at_end,
};

KIND_PHRASE(protocol_memberlist, "")
KEY_PHRASES(params,
            { "gossip-interval",
              "memberlist" TERSELY(": publications are only piggybacked on probes", " without gossip") "|memberlist",
              "gossip-interval = 0" },
            { "gossip-interval",
              "memberlist" TERSELY(": a node gossips",
                                   " gossip") " to {gossip-nodes} random [node/nodes] every {gossip-interval}"
                                              "|memberlist: a node regularly gossips to a few random nodes|memberlist",
              NULL })

MESSAGE_KINDS(protocol_memberlist, { PACKET_GOSSIP, "gossip" }, { PACKET_PING, "ping" },
              { PACKET_ASK, "indirect-ping" }, { PACKET_ACK, "ack" }, { PACKET_NACK, "nack" },
              { STREAM_PING, "tcp-ping" }, { STREAM_ACK, "tcp-ack" }, { STREAM_STATE, "push-pull" },
              { STREAM_STATE_BACK, "push-pull-reply" })

KIND_TRAITS(protocol_memberlist, { TRAIT_NEEDS_ALL_LINKED, NULL }, { TRAIT_OWN_VERDICTS, NULL })

/* With push-pull, the cost window waits for eight of its intervals anyway. */
KIND_TRAITS(protocol_memberlist, { TRAIT_REAL_ONE_USES_UDP, NULL })
KIND_TRAITS(protocol_memberlist, { TRAIT_LIMITED_ROUNDS, "push-pull-interval is not set" })
