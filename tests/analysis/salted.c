/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A plug-in for tests of `banyan sensitivity`: a node forwards to each neighbor with a probability.  The ten salts only
 * change its random stream. */
#include "core/facts.h"
#include "protocol/protocol.h"

BANYAN_PLUGIN

enum { SALTS = 10 };

typedef struct {
    uint32_t salts[SALTS], percent, deaf;
} Config;

#define SALT(i) \
    { \
        "salt-" #i, PARAM_COUNT, FIELD(salts[i]), "8", 1, 1000, "changes the random stream", NULL \
    }

static const Param params[] = {
    SALT(0),
    SALT(1),
    SALT(2),
    SALT(3),
    SALT(4),
    SALT(5),
    SALT(6),
    SALT(7),
    SALT(8),
    SALT(9),
    { "percent", PARAM_COUNT, FIELD(percent), "40", 1, 100, "probability of forwarding", NULL },
    { "deaf", PARAM_COUNT, FIELD(deaf), "0", 0, 1000, "so many nodes ignore all messages", NULL },
    PARAM_END
};

KEY_FACTS(params, { "percent", KEY_VARIED_IF_WRITTEN, NULL }, { "deaf", KEY_TRY, "1000" })

static void publish(Node *self, const Message *message)
{
    const Config *config = node_config(self);
    uint64_t index = 0;
    for (int i = 0; i < SALTS; i++)
        index = 31 * index + config->salts[i];
    Random random = random_stream(random_below(node_random(self), UINT32_MAX), "protocol/salted", index);
    for (uint32_t i = 0; i < node_degree(self); i++)
        if (random_below(&random, 100) < config->percent)
            node_send_neighbor(self, i, message);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    const Config *config = node_config(self);
    if (node_id(self) >= config->deaf && node_deliver(self, message))
        publish(self, message);
}

static const Protocol salted = {
    .variant = { .name = "salted",
                 .summary = "forward with a probability",
                 .params = params,
                 .config_size = sizeof(Config) },
    .publish = publish,
    .receive = receive,
};

const Protocol *const banyan_protocols[] = { &salted, NULL };
