/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An extension with its own keys, counters, timers and messages.  The key `mistake` chooses what it does wrong. */
#include "core/message_kinds.h"
#include "protocol/gossipsub.h"
BANYAN_PLUGIN

enum { THANKS = GOSSIPSUB_KINDS };
enum { THANKS_RECEIVED, SUM_OF_D };
enum { NONE, STRANGER, UNKNOWN, LACKED, KIND, PAYLOAD, TAG, KEY };

typedef struct {
    SimTime wait;
    int mistake;
} Config;

static const Param params[] = { { "wait", PARAM_DURATION, FIELD(wait), "5 ms", 0, 0, "time until a node forwards" },
                                { "mistake", PARAM_CHOICE, FIELD(mistake), "none", 0, 0, NULL,
                                  "none|stranger|unknown|lacked|kind|payload|tag|key" },
                                PARAM_END };

static const MetricName counters[] = { { "thanks" }, { "sum_of_d" }, METRIC_END };

static void make_mistake(Node *self, const Message *message, NodeId peer)
{
    const Config *config = node_config(self);
    Message control = message_list(config->mistake == KIND ? 3 : THANKS, 0, 20, NULL, 0);

    if (config->mistake == STRANGER)
        gossipsub_push(self, 3, message->publication);
    else if (config->mistake == UNKNOWN)
        gossipsub_announce(self, peer, 77);
    else if (config->mistake == KIND || config->mistake == LACKED)
        node_send(self, peer, &control);
    else if (config->mistake == PAYLOAD)
        node_send(self, peer, message);
    else if (config->mistake == TAG)
        node_after(self, 0, GOSSIPSUB_TAGS);
    else if (config->mistake == KEY)
        gossipsub_key(self, "degree");
}

static void forward(Node *self, const Message *message, NodeId from, NodeId *peers, uint32_t count)
{
    const Config *config = node_config(self);
    Message thanks = message_list(THANKS, 0, 20, NULL, 0);
    if (from == NODE_NONE)
        make_mistake(self, message, peers[0]);
    else if (gossipsub_in_mesh(self, from, 0))
        node_send(self, from, &thanks);

    node_counter_add(self, SUM_OF_D, (uint64_t)gossipsub_key(self, "d"));
    for (uint32_t i = 0; i < count; i++)
        node_after(self, config->wait, peers[i]);
}

static void timer(Node *self, uint32_t peer)
{
    (gossipsub_push)(self, peer, 0);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    node_counter_add(self, THANKS_RECEIVED, 1);
    if (((const Config *)node_config(self))->mistake == LACKED)
        gossipsub_push(self, from, 0);
}

static const Protocol mine = {
    .variant = { .name = "mine", .params = params, .config_size = sizeof(Config) },
    .counters = counters,
    .timer = timer,
    .receive = receive,
};
EXTENDS_GOSSIPSUB(mine, .forward = forward)
MESSAGE_KINDS(mine, { THANKS, "THANKS" })

const Protocol *const banyan_protocols[] = { &mine, NULL };
