/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A run that is set up, but not simulated.  The test invents its counts, and so can meet a threshold exactly. */
#pragma once
#include "run_text.h"
#include "world/availability.h"
#include "world/publications.h"

typedef struct {
    World world;
    Plan *plan;
    uint64_t holders;
    SparseHistogram latency[2];
} Staged;

/* Node 0 floods a chain of three nodes at 0, 1, … 10 s, and the run ends at 20 s.  All publications are due, but
 * none expects a receiver.
 * `common` has lines of a variant.  `own` has further ones, and then sections; it may be NULL.  ";" ends a line. */
static inline World *staged_new(const char *common, const char *own)
{
    g_autofree char *text = g_strconcat("[scenario];settle = 0 s;drain = 10 s;cost-window = run;"
                                        "[network];latency = 10 ms;[overlay];kind = chain;"
                                        "nodes = 3;[protocol];kind = flood;[workload w];kind = publish;start = 0 s;"
                                        "publications = 11;interval = 1 s;[variant v];",
                                        common, ";", own, NULL);
    Staged *staged = g_new0(Staged, 1);
    staged->plan = plan_text(g_strdelimit(text, ";", '\n'));

    World *world = &staged->world;
    *world = world_prepared(staged->plan->scenarios[0], 1, &(Recording){ 0 });
    world->warmup += world->scenario->settings.warmup;
    world->result = result_new();
    g_assert_true(world_set_up(world, NULL));

    for (uint32_t i = 0; i < world->publishing->planned_count; i++) {
        g_array_append_val(world->publishing->due, i);
        world->publications[i].expected = 0;
    }
    return world;
}

/* Sets the clock, and which nodes are up. */
static inline void staged_move_to(World *world, SimTime time)
{
    world->now = time;
    for (NodeId v = 0; v < world->nodes; v++) {
        if (up_at(world, v, time))
            bit_set(world->up, v);
        else
            bit_clear(world->up, v);
    }
}

static inline Scenario *staged_scenario(World *world)
{
    return (Scenario *)world->scenario;
}

/* Gives the last publication to the nodes that have a bit in `holders`, and returns it. */
static inline PublicationState *staged_give_last(World *world, uint64_t holders)
{
    Staged *staged = (Staged *)world;
    staged->holders = holders;

    PublicationState *last = &world->publications[world->publication_count - 1];
    last->had = &staged->holders;
    last->latency = staged->latency;
    return last;
}

static inline void staged_free(World *world)
{
    if (((Staged *)world)->holders)
        world->publications[world->publication_count - 1] = (PublicationState){ 0 };

    world_clear(world, false);
    result_free(world->result);
    plan_free(((Staged *)world)->plan);
    g_free(world);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC(World, staged_free)

/* NULL: the result has no remark. */
static inline void assert_only_remark(const RunResult *result, const char *topic)
{
    g_assert_cmpuint(result->remarks->len, <=, 1);
    g_assert_cmpstr(result->remarks->len ? g_array_index(result->remarks, RemarkRow, 0).topic : NULL, ==, topic);
}
