/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/load/peak.h"

#include <string.h>

#include "scenario/own/requested.h"
#include "world/host/models.h"
#include "world/modules.h"
#include "world/origin.h"

typedef struct {
    int64_t second; /* in scenario time: that of the last count */
    int64_t bytes;  /* in this second */
    int64_t most;   /* in one of the seconds before */
} Peak;

/* One for each node.  Threads share the array. */
typedef struct NodePeak {
    Peak uplink;  /* datagrams, messages for connections with their headers, and packets of the communication models */
    Peak carrier; /* messages that the protocol gives to such a model, which can hold them back */
} NodePeak;

static void peak_add(const World *world, Peak *peak, int64_t bytes)
{
    if (world->now < world->warmup)
        return;

    int64_t second = scenario_time(world, world->now) / SIM_S;
    if (second > peak->second)
        *peak = (Peak){ .second = second, .most = MAX(peak->most, peak->bytes) };
    peak->bytes += bytes;
}

static int64_t peak_bytes(const Peak *peak)
{
    return MAX(peak->most, peak->bytes);
}

void peak_upload(World *world, NodeId from, int64_t bytes)
{
    peak_add(world, &world->observers.peaks[from].uplink, bytes);
}

void peak_sent(World *world, NodeId from, const Message *message, uint64_t bytes)
{
    NodePeak *node = &world->observers.peaks[from];
    bool has_carrier = world->models && world->models->carrier;
    if (has_carrier && !(message->flags & MESSAGE_IPC))
        peak_add(world, &node->carrier, (int64_t)bytes);
    if (!has_carrier || message->flags & MESSAGE_SPECIAL)
        peak_add(world, &node->uplink, (int64_t)bytes);
}

void peak_report(const World *world, const uint64_t *is_member, Report *report)
{
    int64_t most = -1;
    for (NodeId v = 0; v < world->nodes; v++) {
        const NodePeak *node = &world->observers.peaks[v];
        if (!is_member || bit_get(is_member, v))
            most = MAX(most, MAX(peak_bytes(&node->uplink), peak_bytes(&node->carrier)));
    }

    if (most >= 0)
        report_value(report, UPLOAD_PEAK, (double)most * 8 / 1e6);
}

static void peaks_prepare(World *world)
{
    const Scenario *scenario = world->scenario;
    const char *requested = scenario->record.requested;
    if (!requested || !strstr(requested, UPLOAD_PEAK) || scenario->settings.run_on == RUN_ON_SOCKETS)
        return;

    world->observers.peaks = world_big_new(world, world->nodes, sizeof(NodePeak));
    world->watched.counts = true;
}

const Module module_peaks = { .prepare = peaks_prepare };
