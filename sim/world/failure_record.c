/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/failure_record.h"

#include "core/compare.h"
#include "scenario/effect/effects.h"
#include "scenario/failure_times.h"
#include "world/changes.h"
#include "world/origin.h"
#include "world/transport/cut.h"
#include "world/transport/pair_table.h"

int compare_periods(const void *a, const void *b)
{
    const FailurePeriod *x = a, *y = b;
    return COMPARE(x->begin, y->begin) ?: COMPARE(x->end, y->end);
}

/* ---- the keys of a section ---- */

static void read_keys(const World *world, const Part *section, FailureRecord *record)
{
    WrittenTimes at = failure_written_times(section, "at", 0);
    record->section = section;
    record->earliest = engine_time(world, at.earliest);
    record->latest = engine_time(world, at.latest);
    record->until = engine_time(world, failure_written_times(section, "until", SIM_NEVER).latest);
    record->recurs = part_has_trait(world->scenario, section, TRAIT_KEEPS_STRIKING);
    record->is_off = failure_has_zero_amount(section);
}

/* ---- sections that change nothing ---- */

/* Processes can run on any node, and talk to any other. */
static bool is_outside_overlay(const World *world, const FailureRecord *record)
{
    return record->first_hit != SIM_NEVER && !record->hits_overlay && !world->scenario->models->len;
}

static bool is_surely_idle(const World *world, const FailureRecord *record)
{
    if (!is_outside_overlay(world, record))
        return false;
    return (!record->cuts_links && !record->loses_on_link) ||
           protocol_has_trait_everywhere(world->scenario, TRAIT_KEEPS_TO_LINKS);
}

static bool any_hits_overlay(const World *world)
{
    for (guint i = 0; i < world->scenario->failures->len; i++)
        if (failure_record(world, i)->hits && failure_record(world, i)->hits_overlay)
            return true;
    return false;
}

static void index_outside_cuts(World *world)
{
    Changes *changes = world->changes;
    changes->outside_cuts = world_own(world, pair_table_new());
    for (guint i = 0; i < changes_count(changes); i++) {
        const Change *change = change_at(changes, i);
        if (!change_is_of_pair(change) || change->up || !is_outside_overlay(world, record_of_change(world, change)))
            continue;

        NodeId low = MIN(change->node, change->other), high = MAX(change->node, change->other);
        GPtrArray **records = pair_table_get(changes->outside_cuts, low, high, sizeof(GPtrArray *));
        if (!*records)
            *records = world_own(world, g_ptr_array_new());
        g_ptr_array_add(*records, &changes->records[change->section]);
    }
}

void failure_records_drop_at_cut(const World *world, NodeId from, NodeId to)
{
    GHashTable *cuts = world->changes->outside_cuts;
    GPtrArray **records = cuts ? pair_table_find(cuts, MIN(from, to), MAX(from, to)) : NULL;
    for (guint i = 0; records && i < (*records)->len; i++) {
        FailureRecord *record = (*records)->pdata[i];
        if (record->first_hit <= world->now && world->now < record->period.end)
            failure_record_drop(record);
    }

    const SetCut *cut;
    for (guint i = 0; (cut = set_cut(world, i)); i++)
        if (cut->active && set_cut_concerns(cut, from, to))
            failure_record_drop(&world->changes->records[cut->section]);
}

bool failure_was_idle(const World *world, const FailureRecord *record)
{
    return is_surely_idle(world, record) || (is_outside_overlay(world, record) && !record->has_dropped);
}

bool failure_may_be_idle(const World *world, const FailureRecord *record)
{
    return record->counts && is_outside_overlay(world, record);
}

void failure_records_conclude(World *world)
{
    guint sections = world->scenario->failures->len;
    FailureRecord *records = world->changes->records;
    bool any_has_effect = any_hits_overlay(world);
    for (guint i = 0; i < sections; i++)
        any_has_effect |= failure_may_be_idle(world, &records[i]) && !failure_was_idle(world, &records[i]);

    for (guint i = 0; i < sections && any_has_effect; i++)
        if (failure_was_idle(world, &records[i]))
            records[i].counts = false;
}

/* ---- filling ---- */

FailureRecord *failure_records_new(const World *world)
{
    const GPtrArray *sections = world->scenario->failures;
    FailureRecord *records = world_new(world, FailureRecord, sections->len + 1);
    for (guint i = 0; i <= sections->len; i++) {
        records[i] = (FailureRecord){ .period = { SIM_NEVER, -1 },
                                      .first_hit = SIM_NEVER,
                                      .first_failure = SIM_NEVER,
                                      .last_failure = -1,
                                      .recurs_until = -1,
                                      .last_repair = -1,
                                      .outages = world_array_new(world, FailurePeriod) };
        if (i < sections->len)
            read_keys(world, sections->pdata[i], &records[i]);
    }
    return records;
}

void failure_record_add(FailureRecord *record, FailurePeriod failure, bool hits)
{
    record->period.begin = MIN(record->period.begin, failure.begin);
    record->period.end = MAX(record->period.end, failure.end);
    if (!hits)
        return;

    record->hits = true;
    record->first_hit = MIN(record->first_hit, failure.begin);
    g_array_append_val(record->outages, failure);
}

/* A replay has ended when it has been quiet for longer than ever before. */
static SimTime replay_end(const World *world, guint section)
{
    SimTime latest = -1;
    SimTime longest = 0;
    FOR_CHANGES (change, world) {
        if (change->up || change->section != section)
            continue;

        if (latest >= 0)
            longest = MAX(longest, change->time - latest);
        latest = change->time;
    }
    return latest < 0 ? latest : failure_later(latest, longest);
}

void failure_records_complete(World *world)
{
    guint sections = world->scenario->failures->len;
    FailureRecord *records = world->changes->records;
    bool any_hits = any_failure_hits(world);
    records[sections].counts = true;

    for (guint i = 0; i < sections; i++) {
        FailureRecord *record = &records[i];
        record->is_off = record->is_off && !record->hits;
        record->counts = record->hits || !any_hits;
        if (is_surely_idle(world, record) && any_hits_overlay(world))
            record->counts = false;

        if (record->recurs) {
            record->period = (FailurePeriod){ record->latest, record->until };
            SimTime replayed = failure_replays_file(record->section) ? replay_end(world, i) : SIM_NEVER;
            record->recurs_until = MIN(record->until, replayed);
        } else if (record->period.begin == SIM_NEVER) {
            record->period.end = SIM_NEVER;
        } else if (record->period.end > world->end) {
            record->period.end = record->until;
        }
    }

    if (world->cuts.links)
        index_outside_cuts(world);
}

/* ---- reading ---- */

const FailureRecord *failure_record(const World *world, guint i)
{
    return &world->changes->records[i];
}

bool any_failure_hits(const World *world)
{
    for (guint i = 0; i < world->scenario->failures->len; i++)
        if (failure_record(world, i)->hits)
            return true;
    return false;
}
