/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/load/peak.h"

#include <string.h>

#include "core/memory.h"
#include "scenario/own/requested.h"
#include "world/modules.h"
#include "world/origin.h"

/* One for each node.  Threads share the array. */
typedef struct NodePeak {
    int64_t second; /* in scenario time: that of its last message */
    int64_t bytes;  /* sent in this second */
    int64_t most;   /* sent in one of the seconds before */
} NodePeak;

void peak_sent(World *world, NodeId from, uint64_t bytes)
{
    if (world->now < world->warmup)
        return;

    NodePeak *peak = &world->observers.peaks[from];
    int64_t second = scenario_time(world, world->now) / SIM_S;
    if (second > peak->second)
        *peak = (NodePeak){ .second = second, .most = MAX(peak->most, peak->bytes) };
    peak->bytes += (int64_t)bytes;
}

void peak_report(const World *world, const uint64_t *is_member, Report *report)
{
    int64_t most = -1;
    for (NodeId v = 0; v < world->nodes; v++)
        if (!is_member || bit_get(is_member, v))
            most = MAX(most, MAX(world->observers.peaks[v].most, world->observers.peaks[v].bytes));

    if (most >= 0)
        report_value(report, UPLOAD_PEAK, (double)most * 8 / 1e6);
}

static void peaks_prepare(World *world)
{
    const Scenario *scenario = world->scenario;
    const char *requested = scenario->record.requested;
    if (!requested || !strstr(requested, UPLOAD_PEAK) || scenario->settings.run_on == RUN_ON_SOCKETS)
        return;

    world->observers.peaks = big_new(world->nodes, sizeof(NodePeak));
    world->watched.counts = true;
}

static void peaks_free(World *world)
{
    big_free(world->observers.peaks, world->nodes, sizeof(NodePeak));
}

const Module module_peaks = { .prepare = peaks_prepare, .free = peaks_free };
