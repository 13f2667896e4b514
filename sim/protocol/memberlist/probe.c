/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Probes.  A node pings its members in turn, one at a time.  After `probe-timeout` without an answer it asks other
 * members to ping, and tries TCP.  Without an answer at the end of the probe, it suspects the member.
 *
 * A node that was asked sends a NACK if its own ping is not answered.  If the NACKs are missing too, the prober doubts
 * its own health (Lifeguard), and gives its next probes more time. */
#include "core/memory.h"
#include "core/participants.h"
#include "protocol/built_in.h"
#include "protocol/memberlist/memberlist.h"

static Prober *prober_of(Node *self)
{
    return &((MemberlistState *)node_state(self))->prober;
}
static uint32_t number_next(Node *self)
{
    return ++((MemberlistState *)node_state(self))->numbers;
}

void probe_awareness_add(Node *self, int64_t points)
{
    const MemberlistConfig *config = node_config(self);
    Prober *prober = prober_of(self);
    prober->awareness = (uint32_t)CLAMP(prober->awareness + points, 0, (int64_t)config->awareness_max_multiplier - 1);
}

/* ---- the order of a pass: a random permutation of 2^(2 * half) numbers that needs no array (a Feistel network) ---- */

static unsigned half_bits(const Node *self)
{
    return MAX((g_bit_storage(node_participant_count(self) - 1) + 1) / 2, 2);
}

static uint64_t permuted(uint64_t key, uint64_t position, unsigned half)
{
    enum { ROUNDS = 6 };
    uint64_t mask = (UINT64_C(1) << half) - 1, left = position >> half, right = position & mask;
    for (uint64_t round = 0; round < ROUNDS; round++) {
        uint64_t mixed = left ^ (random_hash(key + (round << 32 | right)) & mask);
        left = right;
        right = mixed;
    }
    return left << half | right;
}

/* Returns the next member that is not dead; NODE_NONE if there is none.  Between two passes, the dead are forgotten. */
static NodeId next_in_turn(Node *self)
{
    Prober *prober = prober_of(self);
    unsigned half = half_bits(self);
    if (members_alive(self) == 1) {
        members_reap(self);
        return NODE_NONE;
    }

    for (;;) {
        if (prober->position >> 2 * half) {
            members_reap(self);
            prober->order = random_bits(node_random(self));
            prober->position = 0;
        }

        uint64_t index = permuted(prober->order, prober->position++, half);
        if (index >= node_participant_count(self))
            continue;

        NodeId node = node_participant(self, (uint32_t)index);
        uint32_t status = members_get(self, node).status;
        if (node != node_id(self) && (status == STATUS_ALIVE || status == STATUS_SUSPECT))
            return node;
    }
}

/* ---- one probe ---- */

static void probe_begin(Node *self)
{
    const MemberlistConfig *config = node_config(self);
    Prober *prober = prober_of(self);
    SimTime now = node_now(self), length = config->probe_interval * (prober->awareness + 1);
    prober->due += (MAX(now - prober->due, 0) / config->probe_interval + 1) * config->probe_interval;

    prober->target = next_in_turn(self);
    if (prober->target == NODE_NONE) {
        node_after(self, prober->due - now, TICK_PROBE);
        return;
    }

    MemberNews known = members_get(self, prober->target);
    prober->incarnation = known.incarnation;
    prober->number = number_next(self);
    prober->deadline = now + length;
    prober->reached = false;
    prober->timer = node_after(self, MIN(config->probe_timeout, length), TICK_PROBE_TIMEOUT);

    if (known.status == STATUS_ALIVE) {
        memberlist_send(self, prober->target, PACKET_PING, prober->number, PING_BYTES);
        return;
    }

    /* A suspected member is told of the suspicion, so that it can refute it soon. */
    uint32_t size = COMPOUND_BYTES + PING_BYTES + ACCUSATION_BYTES + 2 * PART_BYTES + CRC_BYTES;
    Message ping = message_list(PACKET_PING, prober->number, size, &known, sizeof known);
    node_send(self, prober->target, &ping);
}

/* Adds `awareness` to Prober.awareness and schedules the next probe, at once if a tick has passed during this one. */
static void probe_end(Node *self, int64_t awareness)
{
    Prober *prober = prober_of(self);
    probe_awareness_add(self, awareness);
    prober->target = NODE_NONE;
    node_after(self, MAX(prober->due - node_now(self), 0), TICK_PROBE);
}

static void ask_others(Node *self)
{
    const MemberlistConfig *config = node_config(self);
    Prober *prober = prober_of(self);
    NodeId others[CONTACTS_MOST];
    uint32_t count = members_draw(self, config->indirect_checks, prober->target, false, others);
    for (uint32_t i = 0; i < count; i++)
        memberlist_send(self, others[i], PACKET_ASK, (uint64_t)prober->target << 32 | prober->number, ASK_BYTES);

    prober->nacks_missing = MAX(count, 1);
    if (!config->disable_tcp_pings)
        stream_open(self, STREAM_FOR_PING, prober->target, prober->deadline);
    prober->timer = node_after(self, MAX(prober->deadline - node_now(self), 0), TICK_PROBE_END);
}

/* Ends a probe that got no ACK over UDP.  Suspects the target unless the ping over TCP succeeded. */
static void time_is_up(Node *self)
{
    const Prober *prober = prober_of(self);
    if (!prober->reached) {
        node_counter_add(self, COUNT_FAILED_PROBES, 1);
        members_learn(self, (MemberNews){ prober->target, node_id(self), prober->incarnation, STATUS_SUSPECT });
    }
    probe_end(self, prober->reached ? -1 : (int64_t)prober->nacks_missing);
}

/* ---- pings for other nodes ---- */

static void relay_begin(Node *self, NodeId asker, uint64_t word)
{
    const MemberlistConfig *config = node_config(self);
    Prober *prober = prober_of(self);
    uint32_t number = number_next(self);
    list_grow(prober->relays, prober->relay_count, prober->relay_capacity);
    prober->relays[prober->relay_count++] = (Relay){ asker, (uint32_t)word, number, false };
    memberlist_send(self, (NodeId)(word >> 32), PACKET_PING, number, PING_BYTES);
    node_after(self, config->probe_timeout, TICK_RELAY);
}

/* All relays last equally long, so the timer is that of the oldest. */
static void relay_end(Node *self)
{
    Prober *prober = prober_of(self);
    g_assert(prober->relay_count > 0);
    Relay relay = prober->relays[0];
    list_remove(prober->relays, prober->relay_count, 0);
    if (!relay.answered)
        memberlist_send(self, relay.asker, PACKET_NACK, relay.asked, NACK_BYTES);
}

static void relay_answered(Node *self, uint32_t number)
{
    Prober *prober = prober_of(self);
    uint32_t at = list_find(prober->relays, prober->relay_count, number, number);
    if (at == prober->relay_count || prober->relays[at].answered)
        return;
    prober->relays[at].answered = true;
    memberlist_send(self, prober->relays[at].asker, PACKET_ACK, prober->relays[at].asked, ACK_BYTES);
}

void probe_receive(Node *self, NodeId from, const Message *message)
{
    Prober *prober = prober_of(self);
    bool own = prober->target != NODE_NONE && message->word == prober->number;

    if (message->kind == PACKET_PING)
        memberlist_send(self, from, PACKET_ACK, message->word, ACK_BYTES);
    else if (message->kind == PACKET_ASK)
        relay_begin(self, from, message->word);
    else if (message->kind == PACKET_NACK)
        prober->nacks_missing -= own && prober->nacks_missing;
    else if (!own)
        relay_answered(self, (uint32_t)message->word);
    else {
        (void)node_cancel(self, prober->timer);
        probe_end(self, -1);
    }
}

void probe_timer(Node *self, uint32_t tag)
{
    if (tag == TICK_PROBE)
        probe_begin(self);
    else if (tag == TICK_PROBE_TIMEOUT)
        ask_others(self);
    else if (tag == TICK_PROBE_END)
        time_is_up(self);
    else
        relay_end(self);
}

/* Founders are somewhere in a pass, as in a cluster that has been running for long. */
void probe_start(Node *self)
{
    const MemberlistConfig *config = node_config(self);
    Prober *prober = prober_of(self);
    Random *random = node_random(self);
    prober->target = NODE_NONE;
    if (!config->probe_interval)
        return;

    prober->order = random_bits(random);
    prober->position = random_below(random, UINT64_C(1) << 2 * half_bits(self));

    SimTime wait = config->probe_interval;
    if (node_now(self) == 0)
        wait = (SimTime)random_below(random, (uint64_t)wait);
    prober->due = node_now(self) + wait;
    node_after(self, wait, TICK_PROBE);
}
