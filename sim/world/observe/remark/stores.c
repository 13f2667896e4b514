/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The note that a store for recovery was too small. */
#include "protocol/note.h"
#include "protocol/store_note.h"
#include "scenario/effect/effects.h"
#include "world/availability.h"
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

static bool is_lowered(Setting store)
{
    double usual;
    return store.param->type == PARAM_COUNT && parse_number(store.param->fallback, &usual, NULL) &&
           *(const uint32_t *)store.field < usual;
}

void node_note_small_store(Node *self, const char *key, NodeId receiver, uint32_t publication)
{
    /* A node does not count as a receiver of what was published while it was down. */
    const World *world = self->world;
    SimTime since =
        publication == PUBLICATION_NONE ? world_origin(world) : node_publication(self, publication)->published;
    if (up_since(world, receiver, world->now) > since || up_since(world, self->id, world->now) > since)
        return;

    /* A copy that is recovered so late would hardly be in time, and would delay those that can be. */
    SimTime deadline = world->scenario->settings.deadline;
    if (deadline >= 0 && world->now - since > deadline / 2)
        return;

    /* For the same reason, a scenario with a deadline chooses a small store on purpose. */
    const Param *param = params_find(world->scenario->protocol.variant->params, key);
    Setting store = { param, (const char *)node_config(self) + param->offset };
    if (deadline >= 0 && is_lowered(store))
        return;

    g_autofree char *limit = setting_text(store);
    g_autofree char *enough = sufficient_value(world, param);
    g_autofree char *topic = g_strconcat(REMARK_STORE, key, NULL);
    node_note(self, topic,
              "some publications could not be recovered, because a node stores only %s %s.  To store all, set "
              "%s = %s in [protocol]; recovering them costs bandwidth.",
              param->type == PARAM_COUNT ? "the last" : "those of the last", limit, key, enough);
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
