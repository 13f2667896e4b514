/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What memberlist does over TCP: a ping when packets fail, and the exchange of the whole list (push/pull), which is also
 * how a node joins.
 *
 * A stream is a request and an answer.  The request leaves after one round trip, the time of the handshake.  If one of
 * the two is lost, or the way back is blocked, the node tries again as TCP does after a lost SYN: after 1 s, then 2 s,
 * and so on. */
#include "protocol/built_in.h"
#include "protocol/connection.h"
#include "protocol/memberlist/memberlist.h"

static Dial *dial_of(Node *self, StreamUse use)
{
    return &((MemberlistState *)node_state(self))->dials[use];
}

static void transmit(Node *self, NodeId to, uint8_t kind, uint64_t word)
{
    const MemberlistState *state = node_state(self);
    g_autoptr(GArray) list = kind >= STREAM_STATE ? members_export(self) : NULL;
    Message message = message_list(kind, word, kind == STREAM_PING ? PING_BYTES : ACK_BYTES, NULL, 0);
    if (list) {
        uint64_t size = STATE_BYTES + (uint64_t)STATE_MEMBER_BYTES * state->members.listed;
        message = message_list(kind, word, (uint32_t)MIN(size, UINT32_MAX), list->data, list->len * sizeof(MemberNews));
    }

    node_counter_add(self, COUNT_STREAM_MESSAGES, 1);
    node_send(self, to, &message);
}

static void stream_close(Node *self, Dial *dial)
{
    if (dial->number)
        (void)node_cancel(self, dial->timer);
    dial->number = 0;
}

void stream_open(Node *self, StreamUse use, NodeId to, SimTime deadline)
{
    MemberlistState *state = node_state(self);
    Dial *dial = dial_of(self, use);
    stream_close(self, dial);
    *dial = (Dial){ .to = to, .number = ++state->numbers, .deadline = deadline, .wait = SIM_S };
    dial->timer = node_after(self, node_round_trip(self, to), TICK_STREAM + use);
}

static void join(Node *self)
{
    const MemberlistConfig *config = node_config(self);
    NodeId seed = node_longest_up(self);
    if (seed != NODE_NONE)
        stream_open(self, STREAM_FOR_JOIN, seed, node_now(self) + config->tcp_timeout);
}

/* Sends the request, unless the time is up.  A node that could not join, and still knows no other, begins again. */
static void attempt(Node *self, StreamUse use)
{
    Dial *dial = dial_of(self, use);
    SimTime left = dial->deadline - node_now(self);
    if (left <= 0 && dial->wait > SIM_S) {
        dial->number = 0;
        if (use == STREAM_FOR_JOIN && members_alive(self) == 1)
            join(self);
        return;
    }

    if (left > 0 && node_hears(self, dial->to))
        transmit(self, dial->to, use == STREAM_FOR_PING ? STREAM_PING : STREAM_STATE, dial->number);

    SimTime wait = MAX(dial->wait, 2 * node_round_trip(self, dial->to));
    dial->timer = node_after(self, left > 0 ? MIN(wait, left) : wait, TICK_STREAM + use);
    dial->wait = 2 * wait;
}

/* Beyond 32 members, each doubling of their number adds one interval. */
static SimTime push_pull_wait(Node *self)
{
    const MemberlistConfig *config = node_config(self);
    uint32_t members = ((const MemberlistState *)node_state(self))->members.listed;
    enum { SCALE_BITS = 5 }; /* 2^5 is the library's pushPullScaleThreshold */
    if (members <= 1u << SCALE_BITS)
        return config->push_pull_interval;
    return config->push_pull_interval * ((SimTime)g_bit_storage(members - 1) - SCALE_BITS + 1);
}

static void push_pull(Node *self)
{
    const MemberlistConfig *config = node_config(self);
    NodeId other;
    if (!dial_of(self, STREAM_FOR_PUSH_PULL)->number && members_draw(self, 1, NODE_NONE, false, &other))
        stream_open(self, STREAM_FOR_PUSH_PULL, other, node_now(self) + config->tcp_timeout);
    node_after(self, push_pull_wait(self), TICK_PUSH_PULL);
}

void stream_timer(Node *self, uint32_t tag)
{
    const MemberlistConfig *config = node_config(self);
    if (tag == TICK_PUSH_PULL)
        push_pull(self);
    else if (tag >= TICK_STREAM)
        attempt(self, (StreamUse)(tag - TICK_STREAM));
    else {
        if (!dial_of(self, STREAM_FOR_JOIN)->number)
            join(self);
        node_after(self, config->rejoin_interval, TICK_REJOIN);
    }
}

/* Closes the stream to which this is the answer.  Returns false if it is no longer open. */
static bool answered(Node *self, NodeId from, const Message *answer)
{
    for (int use = 0; use < STREAM_USES; use++) {
        Dial *dial = dial_of(self, (StreamUse)use);
        if (dial->number != answer->word || dial->to != from || node_now(self) > dial->deadline)
            continue;
        stream_close(self, dial);
        return true;
    }
    return false;
}

void stream_receive(Node *self, NodeId from, const Message *message)
{
    Prober *prober = &((MemberlistState *)node_state(self))->prober;
    if (message->kind == STREAM_PING)
        transmit(self, from, STREAM_ACK, message->word);
    else if (message->kind == STREAM_STATE)
        transmit(self, from, STREAM_STATE_BACK, message->word);
    else if (!answered(self, from, message))
        return;

    if (message->kind == STREAM_ACK && prober->target == from)
        prober->reached = true;
    if (message->kind >= STREAM_STATE)
        members_merge(self, message->data, message->data_size / sizeof(MemberNews));
}

void stream_start(Node *self)
{
    const MemberlistConfig *config = node_config(self);
    bool founder = ((const MemberlistState *)node_state(self))->members.founder;
    Random *random = node_random(self);

    if (!founder)
        join(self);
    if (config->rejoin_interval > 0)
        node_after(self, 1 + (SimTime)random_below(random, (uint64_t)config->rejoin_interval), TICK_REJOIN);
    if (!config->push_pull_interval)
        return;

    SimTime wait = (SimTime)random_below(random, (uint64_t)push_pull_wait(self));
    node_after(self, founder ? wait : wait + config->push_pull_interval, TICK_PUSH_PULL);
}
