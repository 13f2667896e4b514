/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A plug-in for test_why_once.py: flooding to the first neighbors.  Each simulation adds one line to simulations.log,
 * with what tells it apart: a random number, the fanout, and the number of nodes that are up after 800 ms. */
#include <stdio.h>

#include "core/facts.h"
#include "protocol/protocol.h"
BANYAN_PLUGIN

typedef struct {
    uint32_t fanout;
} Config;

static const Param params[] = { { "fanout", PARAM_COUNT, offsetof(Config, fanout), "0", 0, 1000,
                                  "number of neighbors that get a copy; 0: all", NULL },
                                PARAM_END };

KEY_FACTS(params, { "fanout", KEY_REDUNDANCY, NULL })

enum { TIMER_COUNT, TIMER_LOG };

static unsigned up;

static void start(Node *self)
{
    node_after(self, 800 * SIM_MS, TIMER_COUNT);
    if (node_id(self) == 0) {
        up = 0;
        node_after(self, 900 * SIM_MS, TIMER_LOG);
    }
}

static void timer(Node *self, uint32_t tag)
{
    up += tag == TIMER_COUNT;
    FILE *log = tag == TIMER_LOG ? fopen("simulations.log", "a") : NULL;
    if (!log)
        return;

    const Config *config = node_config(self);
    (void)fprintf(log, "%llu %u %u\n", (unsigned long long)random_bits(node_random(self)), config->fanout, up);
    (void)fclose(log);
}

static void publish(Node *self, const Message *message)
{
    const Config *config = node_config(self);
    for (uint32_t i = 0; i < node_degree(self) && (i < config->fanout || !config->fanout); i++)
        node_send_neighbor(self, i, message);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    if (node_deliver(self, message))
        publish(self, message);
}

static const Protocol counted = {
    .variant = { .name = "counted",
                 .summary = "flood, and count the simulations",
                 .params = params,
                 .config_size = sizeof(Config) },
    .start = start,
    .timer = timer,
    .publish = publish,
    .receive = receive,
};

const Protocol *const banyan_protocols[] = { &counted, NULL };
