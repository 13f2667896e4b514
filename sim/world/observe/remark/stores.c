/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The note that a store for recovery was too small. */
#include "protocol/built_in.h"
#include "protocol/note.h"
#include "protocol/store_note.h"
#include "scenario/effect/effects.h"
#include "scenario/effect/timers.h"
#include "world/availability.h"
#include "world/changes.h"
#include "world/features/note_topics.h"
#include "world/observe/remark/remarks.h"
#include "world/origin.h"
#include "world/publications.h"

/* Returns a value with which the store holds all publications of the run.  Free it. */
static char *sufficient_value(const World *world, const Param *key)
{
    if (key->type != PARAM_COUNT)
        return g_strdup(key_fact_value(key, KEY_CAPACITY));
    return g_strdup_printf("%u", MIN(world->publication_count, (uint32_t)key->max));
}

/* True if the scenario has lowered the store to meet its deadline. */
static bool is_small_on_purpose(const World *world, Setting store)
{
    double usual;
    return world->scenario->settings.deadline >= 0 && store.param->type == PARAM_COUNT &&
           parse_number(store.param->fallback, &usual, NULL) && *(const uint32_t *)store.field < usual;
}

static Setting store_of(const Node *self, const char *key)
{
    const Param *param = params_find(self->world->scenario->protocol.variant->params, key);
    return (Setting){ param, (const char *)node_config(self) + param->offset };
}

/* True if `receiver` should have got what was published at `since`, and this node could still bring it in time. */
static bool is_worth_recovering(const Node *self, NodeId receiver, SimTime since)
{
    /* A node does not count as a receiver of what was published while it was down. */
    const World *world = self->world;
    if (up_since(world, receiver, world->now) > since || up_since(world, self->id, world->now) > since)
        return false;

    /* A copy that is recovered so late would hardly be in time, and would delay those that can be. */
    SimTime deadline = world->scenario->settings.deadline;
    return deadline < 0 || world->now - since <= deadline / 2;
}

void node_note_small_store(Node *self, const char *key, NodeId receiver, uint32_t publication)
{
    const World *world = self->world;
    SimTime since =
        publication == PUBLICATION_NONE ? world_origin(world) : node_publication(self, publication)->published;
    if (!is_worth_recovering(self, receiver, since))
        return;

    Setting store = store_of(self, key);
    if (is_small_on_purpose(world, store))
        return;

    g_autofree char *limit = setting_text(store);
    g_autofree char *enough = sufficient_value(world, store.param);
    g_autofree char *topic = g_strconcat(REMARK_STORE, key, NULL);
    node_note(self, topic,
              "some publications could not be recovered, because a node stores only %s %s.  To store all, set "
              "%s = %s in [protocol]; recovering them costs bandwidth.",
              store.param->type == PARAM_COUNT ? "the last" : "those of the last", limit, key, enough);
}

void node_note_passed_gap(Node *self, const char *key, uint32_t publication)
{
    /* A code can make up for a missing packet. */
    const PublicationState *state = &self->world->publications[publication];
    if (state->block || state->packets || !node_in_group(self, self->id, state->public.group))
        return;

    if (up_since(self->world, state->public.source, self->world->now) <= state->public.published)
        node_note_small_store(self, key, self->id, publication);
}

static bool separates_nodes(const World *world, const FailureRecord *record)
{
    for (guint i = 0; i < world->changes->list->len; i++) {
        const Change *change = &g_array_index(world->changes->list, Change, i);
        if (record_of_change(world, change) == record)
            return change->type == CHANGE_PARTITION || change->type == CHANGE_LINK;
    }
    return false;
}

/* Returns the period of a partition, or of a failure of links, that has lasted from `first` to `last` and is over now.
 * Returns NULL if there is none. */
static const FailurePeriod *past_separation(const World *world, SimTime first, SimTime last)
{
    for (guint i = 0; i < world->scenario->failures->len; i++) {
        const FailureRecord *record = &world->changes->records[i];
        const FailurePeriod *period = &record->period;
        bool covers = period->begin <= first && last < period->end && period->end <= world->now;
        if (covers && !record->recurs && separates_nodes(world, record))
            return period;
    }
    return NULL;
}

/* Returns the lines with which all stores that count periods last for the whole run.  Free the text. */
static char *longer_periods_text(const World *world)
{
    GString *lines = g_string_new(NULL);
    for (const Param *param = world->scenario->protocol.variant->params; param->type; param++) {
        uint32_t periods = store_periods_covering(world->scenario, param, world_duration(world));
        if (periods)
            g_string_append_printf(lines, "%s%s = %u", lines->len ? " and " : "", param->name, periods);
    }
    return g_string_free(lines, FALSE);
}

void node_note_short_announcements(Node *self, const char *key, SimTime announced, uint32_t publication)
{
    const World *world = self->world;
    if (!world->scenario->failures->len || !publication || !node_numbers_follow_time(self))
        return;

    const Publication *previous = node_publication(self, publication - 1);
    const FailurePeriod *period =
        past_separation(world, previous->published, node_publication(self, publication)->published);
    if (!period || period->end - period->begin <= announced || !node_in_group(self, self->id, previous->group))
        return;

    Setting store = store_of(self, key);
    bool can_grow = *(const uint32_t *)store.field < store.param->max;
    if (!can_grow || !is_worth_recovering(self, self->id, period->begin) || is_small_on_purpose(world, store))
        return;

    g_autofree char *limit = format_duration(announced);
    g_autofree char *lines = longer_periods_text(world);
    g_autofree char *topic = g_strconcat(REMARK_STORE, key, NULL);
    node_note(self, topic,
              "some publications could not be recovered, because a node announces only those of the last %s.  To "
              "announce them for longer, set %s in [protocol]; this costs bandwidth.",
              limit, lines);
}

void remarks_of_stores(World *world)
{
    /* A larger store does not cure an overload. */
    bool has_misses = world->seen.all.delivered < world->seen.all.expected;
    if (has_misses && !result_has_remark(world->result, REMARK_OVERLOAD))
        return;

    GArray *remarks = world->result->remarks;
    for (guint i = remarks->len; i-- > 0;)
        if (g_str_has_prefix(g_array_index(remarks, RemarkRow, i).topic, REMARK_NOTE REMARK_STORE))
            g_array_remove_index(remarks, i);
}
