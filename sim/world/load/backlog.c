/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/load/backlog.h"

#include "world/shard.h"
#include "world/transport/access.h"
#include "world/transport/connection_state.h"

/* The time until the queue of access.h is empty, ns. */
static double station_backlog(World *world, NodeId node, double rate)
{
    const StageSetting *upload = &world->access->stages[STAGE_UPLOAD];
    const Station *station = &upload->stations[node];
    if (world->access->foresees)
        return (double)MAX(station->event_time - world->now, 0);
    if (!station->head)
        return 0;
    const World *shard = shard_of(world, node);
    const Waiting *list = shard->access->waiting.list;
    if (!upload->shared) {
        const Message *message = &shard->bodies.list[list[station->head - 1].body].message;
        uint64_t first = message->size + world->scenario->network.header;
        return (double)(station->event_time - world->now) + (double)(station->bytes - first) * 8e9 / rate;
    }
    double left = (double)(station->updated - world->now);
    for (uint32_t i = station->head; i; i = list[i - 1].next)
        left += list[i - 1].due - station->served;
    return fmax(left, 0);
}

static int64_t flow_bytes(const World *shard, const Flow *flow)
{
    int64_t bytes = flow->left ? wire_bytes(flow->left) : 0;
    for (int p = 0; p < PRIORITIES; p++)
        for (const LinkQueued *queued = flow->queues[p].head; queued; queued = queued->next)
            if (queued->body != BODY_GONE)
                bytes += wire_bytes(link_bytes(shard, queued->body));
    return bytes;
}

/* The time until the connections of a node have sent all, if no window holds them back, ns. */
static double connections_backlog(World *world, NodeId node, double rate)
{
    if (!world->connections)
        return 0;
    const Host *host = &world->connections->hosts[node];
    int64_t bytes = 0;
    for (uint32_t i = 0; host->waiting && i < host->count; i++)
        if (host->peers[i].sends)
            bytes += flow_bytes(shard_of(world, node), host->peers[i].out);
    return (double)MAX(host->up_free - world->now, 0) + (double)bytes * 8e9 / rate;
}

void backlog_sample(World *world)
{
    if (!world->access || !world->scenario->record.courses)
        return;
    SeriesRow rows[] = { { "upload_queue_max_ms", (double)world->now / 1e9, 0 },
                         { "upload_queue_mean_ms", (double)world->now / 1e9, 0 } };
    g_auto(GStrv) drawn = parse_list(world->scenario->record.courses);
    if (!g_strv_contains((const char *const *)drawn, rows[0].name) &&
        !g_strv_contains((const char *const *)drawn, rows[1].name))
        return;
    uint32_t count = 0;
    for (NodeId v = 0; v < world->nodes; v++) {
        double rate = access_rate(world, STAGE_UPLOAD, v);
        if (rate == INFINITY || !bit_get(world->up, v))
            continue;
        double ms = (station_backlog(world, v, rate) + connections_backlog(world, v, rate)) / 1e6;
        rows[0].value = fmax(rows[0].value, ms);
        rows[1].value += ms;
        count++;
    }
    if (!count)
        return;
    rows[1].value /= count;
    g_array_append_vals(world->result->series, rows, G_N_ELEMENTS(rows));
}
