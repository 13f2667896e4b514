/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The messages and the memory that `check` expects of a node of the managed flood. */
#include <math.h>

#include "protocol/estimates.h"
#include "protocol/managed_flood/managed_flood.h"

#define USUAL_ROUND_TRIP 0.1 /* s */

static double mean_seconds(const Distribution *time)
{
    return distribution_mean(time) / SIM_S;
}

/* The neighbors to which a node passes a publication on, on average. */
static double targets(const FloodRules *config, const RunSize *run)
{
    /* After random waits, one end of a link is clearly first, and the other sends nothing back. */
    bool random_hold = config->holds && config->hold.kind != LAW_CONSTANT;
    bool random_batch = config->batches && config->batch.kind != LAW_CONSTANT;
    double count = fmax(1, random_hold || random_batch ? run->degree / 2 : run->degree - 1);

    /* A node hears of a publication until it cancels, and a few times more. */
    const double overshoot = 1.5;
    if (random_hold && config->cancel_after != PARAM_NO_COUNT)
        count = fmin(count, overshoot * (config->cancel_after + 1.0));

    if (config->hop_limit != PARAM_NO_COUNT && run->degree > 2)
        count = fmin(count, pow(run->degree, config->hop_limit) / run->nodes);
    return count;
}

/* The publications per second that enter the queue for one neighbor; infinite if all come at once. */
static double queue_rate(const FloodRules *config, const RunSize *run)
{
    return run->interval > 0 ? fmin(1, targets(config, run) / run->degree) / run->interval : INFINITY;
}

static double batch_size(const FloodRules *config, const RunSize *run)
{
    double collected = config->batches ? 1 + mean_seconds(&config->batch) * queue_rate(config, run) : 1;
    if (config->window != PARAM_NO_COUNT)
        collected = fmax(collected, USUAL_ROUND_TRIP * queue_rate(config, run) / config->window);
    return fmax(1, fmin(fmin(collected, config->per_batch), run->publications));
}

/* The messages of a node for one publication, if batches have this many entries. */
static double messages(const FloodRules *config, const RunSize *run, double per_batch)
{
    double count = targets(config, run);
    double pushes = fmin(count, config->push == PUSH_SQRT ? floor(sqrt(count)) : config->push);
    double requests = (1 - pushes / count) / (1 + pushes / 2) * fmin(count, 1);
    double acknowledgements = config->window != PARAM_NO_COUNT ? count : 0;
    return (count + acknowledgements + requests) / per_batch + requests; /* answers are not batched */
}

double managed_flood_copies(const void *config, const RunSize *run)
{
    return run->up * messages(config, run, batch_size(config, run));
}

double managed_flood_batch_size(const void *config, const RunSize *run)
{
    return messages(config, run, 1) / messages(config, run, batch_size(config, run));
}

/* The publications per second that can leave the queue for one neighbor. */
static double service_rate(const FloodRules *config)
{
    double period = mean_seconds(&config->batch);
    if (config->window != PARAM_NO_COUNT)
        period = fmax(period, USUAL_ROUND_TRIP / config->window);
    return period > 0 ? config->per_batch / period : INFINITY;
}

/* The publications that a slow queue has not served when the last one is made. */
static double backlog(const FloodRules *config, const RunSize *run)
{
    double served = service_rate(config), arriving = queue_rate(config, run);
    return served < arriving ? run->publications * (1 - served / arriving) : 0;
}

/* A publication waits at each hop, and once more for the last duplicates.  Of k exponential times, the longest is about
 * ln k times their mean. */
double managed_flood_drain(const void *data, const RunSize *run)
{
    const FloodRules *config = data;
    double hops = run->degree > 2 ? log(run->nodes) / log(run->degree) : run->nodes / 2;
    double wait = mean_seconds(&config->hold) + mean_seconds(&config->batch);
    bool has_tail = config->hold.kind == LAW_EXPONENTIAL || config->batch.kind == LAW_EXPONENTIAL;
    double waits = fmin(hops, config->hop_limit) + (has_tail ? log1p(run->nodes * run->degree) : 1);
    return waits * wait + backlog(config, run) / service_rate(config);
}

/* The most publications that wait at a node: those of one wait (Little's law), and the backlog of a slow queue. */
static double waiting(const FloodRules *config, const RunSize *run)
{
    double wait = mean_seconds(&config->hold) + mean_seconds(&config->batch);
    if (config->push != PUSH_ALL || config->window != PARAM_NO_COUNT)
        wait += USUAL_ROUND_TRIP;
    if (wait == 0)
        return 1;

    return fmin(run->publications, 1 + backlog(config, run) + (run->interval > 0 ? wait / run->interval : INFINITY));
}

double managed_flood_heap(const void *data, const RunSize *run)
{
    const FloodRules *config = data;
    const double slack = 1.5;             /* the capacity of a list doubles */
    const double open_publication = 2000; /* bytes of the simulator for a publication that is in use */
    const double timer = 32, least_items = 4;

    double item = sizeof(Item) + 2 * sizeof(MapSlot) + timer + run->degree / 2 * sizeof(Holder);
    double outboxes = 0;
    if (config->queues) {
        item += targets(config, run) * sizeof(OutboxEntry);
        outboxes = run->degree * (sizeof(Outbox) + timer);
    }

    double count = waiting(config, run);
    return slack * (fmax(count, least_items / 2) * item + outboxes) + count * open_publication / run->nodes;
}

bool managed_flood_has_queues(const void *config)
{
    return ((const FloodRules *)config)->queues;
}

bool managed_flood_queues_announcements(const void *config)
{
    return managed_flood_has_queues(config) && ((const FloodRules *)config)->push != PUSH_ALL;
}
