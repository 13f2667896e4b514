/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A plug-in for test_why_failed_runs.py.  The source sends to its first neighbors, but a quarter of the publications
 * to all.  Such a lucky one ends the run with an error if the fanout is at least the environment's FAILING_FANOUT. */
#include <stdlib.h>

#include "core/facts.h"
#include "protocol/fail.h"
#include "protocol/protocol.h"
BANYAN_PLUGIN

typedef struct {
    uint32_t fanout;
} Config;

static const Param params[] = { { "fanout", PARAM_COUNT, offsetof(Config, fanout), "2", 1, 1000,
                                  "number of neighbors that get a copy", NULL },
                                PARAM_END };

KEY_FACTS(params, { "fanout", KEY_REDUNDANCY, NULL })

static void publish(Node *self, const Message *message)
{
    const Config *config = node_config(self);
    const char *failing = getenv("FAILING_FANOUT");
    bool is_lucky = random_below(node_random(self), 4) == 0;
    if (is_lucky && failing && config->fanout >= strtoul(failing, NULL, 10))
        node_fail(self, "the fanout is too large");

    for (uint32_t i = 0; i < node_degree(self) && (i < config->fanout || is_lucky); i++)
        node_send_neighbor(self, i, message);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    (void)node_deliver(self, message);
}

static const Protocol fickle = {
    .variant = { .name = "fickle",
                 .summary = "send to some neighbors, or to all",
                 .params = params,
                 .config_size = sizeof(Config) },
    .publish = publish,
    .receive = receive,
};

const Protocol *const banyan_protocols[] = { &fickle, NULL };
