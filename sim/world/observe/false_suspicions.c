/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/drain/slow_contacts.h"

#include <math.h>

#include "protocol/contacts.h"
#include "world/transport/disturbance.h"
#include "world/transport/link_rules.h"

/* The chance that the next `length` messages on a link are all lost has two parts. */
typedef struct {
    double length;
    double arrives;  /* the chance of one message, outside bursts */
    double in_burst; /* the chance that one burst takes them all */
} LossRun;

static void loss_run_add(LossRun *run, const Loss *loss)
{
    run->arrives *= 1 - loss->good;
    if (!loss_bursts(loss))
        return;

    double is_bad = loss->turn_bad / (loss->turn_bad + loss->turn_good);
    run->in_burst += is_bad * pow(loss->bad, run->length) * pow(1 - loss->turn_good, run->length - 1);
}

static double loss_run_chance(const World *world, NodeId from, NodeId to, double length)
{
    LossRun run = { .length = length, .arrives = 1 };
    loss_run_add(&run, link_rule_loss(world, from, to));

    const ActiveDisturbance *active;
    for (guint next = 0; (active = disturbance_next(world, &(Hop){ .from = from, .to = to }, &bare_packet, &next));)
        if (active->what.loss)
            loss_run_add(&run, active->what.loss);

    return pow(1 - run.arrives, length) + run.in_burst;
}

double false_suspicions_rate(World *world)
{
    double rate = 0;
    for (NodeId v = 0; v < world->nodes; v++) {
        if (!bit_get(world->up, v))
            continue;

        ParentWatch watch = tree_parent_watch(&(Node){ world, v });
        if (watch.parent == NODE_NONE)
            continue;

        /* With a timeout of exactly four heartbeats, the fourth comes too late half of the time. */
        double lost_in_a_row = ceil((double)watch.timeout / (double)watch.heartbeat) - 1;
        rate += loss_run_chance(world, watch.parent, v, lost_in_a_row) / (double)watch.heartbeat;
    }
    return rate;
}
