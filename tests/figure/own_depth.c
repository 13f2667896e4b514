/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A plug-in whose metric has the name of an x axis. */
#include "protocol/protocol.h"

BANYAN_PLUGIN

static const MetricName counters[] = { { "depth", "1", "own depth", BETTER_NEITHER, 0, "7 for each publication" },
                                       METRIC_END };

static void publish(Node *self, const Message *publication)
{
    node_counter_add(self, 0, 7);
    node_send(self, 1, publication);
}

static void receive(Node *self, NodeId from, const Message *message)
{
    (void)node_deliver(self, message);
}

static const Protocol own = {
    .variant = { .name = "own", .summary = "a test" },
    .counters = counters,
    .publish = publish,
    .receive = receive,
};

const Protocol *const banyan_protocols[] = { &own, NULL };
