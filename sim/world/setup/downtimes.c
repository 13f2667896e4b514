/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Merges the downtimes that all sections have planned, in one sweep for each node. */
#include <string.h>

#include "core/compare.h"
#include "world/changes.h"
#include "world/features/participants.h"
#include "world/features/weights.h"
#include "world/origin.h"
#include "world/setup/failure_scope.h"

static gint by_node_and_time(gconstpointer a, gconstpointer b)
{
    const PlannedDowntime *x = a, *y = b;
    return COMPARE(x->node, y->node) ?: COMPARE(x->begin, y->begin) ?: COMPARE(x->is_restart, y->is_restart)
           ?: strcmp(x->section->name, y->section->name);
}

/* The planned end must not come any more, because it would end a later downtime. */
static void end_early(Changes *changes, PlannedDowntime *downtime, SimTime end)
{
    downtime->end = end;
    if (downtime->repair)
        g_array_index(changes->list, Change, downtime->repair - 1).failure = NULL;
    if (downtime->healing)
        g_array_index(changes->healings, Healing, downtime->healing - 1).failure = NULL;
}

/* Removes the items whose name of a section, at this offset, is NULL. */
static void remove_cancelled(GArray *items, size_t offset)
{
    size_t size = g_array_get_element_size(items);
    guint kept = 0;
    for (guint i = 0; i < items->len; i++)
        if (G_STRUCT_MEMBER(const char *, items->data + i * size, offset))
            memmove(items->data + kept++ * size, items->data + i * size, size);
    g_array_set_size(items, kept);
}

static void restarts_apply(Changes *changes, PlannedDowntime *sorted, guint count)
{
    for (guint i = 0, oldest = 0; i < count; i++) {
        if (!sorted[i].is_restart)
            continue;

        while (oldest < i && (sorted[oldest].node != sorted[i].node || sorted[oldest].end <= sorted[i].begin))
            oldest++;
        if (oldest == i)
            continue;

        end_early(changes, &sorted[oldest], sorted[i].begin);
        sorted[i].section->record->hits |= sorted[i].begin <= failure_end(sorted[i].section);
    }

    remove_cancelled(changes->list, offsetof(Change, failure));
    remove_cancelled(changes->healings, offsetof(Healing, failure));
}

static void totals_add(const World *world, const PlannedDowntime *downtime)
{
    DowntimeTotals *totals = &downtime->section->totals;
    if (!totals->nodes || totals->node != downtime->node) {
        totals->nodes++;
        totals->weight += weight_of(world, downtime->node);
        totals->node = downtime->node;
        totals->counted_until = scenario_time(world, MIN(world->warmup, world->end));
    }
    totals->downs += downtime->begin >= 0;

    SimTime begin = MAX(downtime->begin, totals->counted_until);
    totals->counted_until = CLAMP(downtime->end, begin, world_duration(world));
    totals->time += (double)(totals->counted_until - begin);
}

/* The outage of a node that the downtimes so far have caused. */
typedef struct {
    NodeId node;
    SimTime end;
    bool keeps_state;
} OpenOutage;

/* Returns false if the downtime changes nothing: its node is down for all of it anyway, and loses no state by it. */
static bool outage_extend(const World *world, OpenOutage *outage, const PlannedDowntime *downtime)
{
    SimTime end = MIN(downtime->end, world_duration(world) + 1);
    bool keeps_state = downtime->section->keeps_state;
    if (outage->node != downtime->node || outage->end < downtime->begin) {
        *outage = (OpenOutage){ downtime->node, end, keeps_state };
        return true;
    }

    bool changes = end > outage->end || (outage->keeps_state && !keeps_state);
    outage->end = MAX(outage->end, end);
    outage->keeps_state = outage->keeps_state && keeps_state;
    return changes;
}

static void record_add(const World *world, const PlannedDowntime *downtime, bool hits)
{
    FailureRecord *record = downtime->section->record;
    SimTime end = engine_time(world, downtime->end);
    record->hits_overlay = record->hits_overlay || takes_part(world, downtime->node);
    if (downtime->healing || downtime->repair)
        record->last_repair = MAX(record->last_repair, end);

    if (downtime->begin >= 0) {
        failure_record_add(record, (FailurePeriod){ engine_time(world, downtime->begin), end }, hits);
    } else if (hits) {
        record->hits = true;
        record->first_hit = world_origin(world);
    }
}

void downtimes_merge(World *world, GArray *downtimes)
{
    g_array_sort(downtimes, by_node_and_time);
    PlannedDowntime *sorted = (PlannedDowntime *)(void *)downtimes->data;
    restarts_apply(world->changes, sorted, downtimes->len);

    OpenOutage outage = { .node = NODE_NONE };
    for (guint i = 0; i < downtimes->len; i++) {
        if (sorted[i].is_restart)
            continue;

        totals_add(world, &sorted[i]);
        record_add(world, &sorted[i], outage_extend(world, &outage, &sorted[i]));
    }
}
