/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/drain/patience.h"

#include <math.h>

#include "protocol/contacts.h"
#include "registry/plugins.h"
#include "scenario/effect/effects.h"
#include "scenario/sets/sets.h"
#include "world/observe/drain/lasting_failures.h"
#include "world/publications.h"

typedef bool IsTimer(const Param *param);

static bool is_wait(const Param *param)
{
    return key_is(param, KEY_WAIT) || key_is(param, KEY_DETECTS);
}

static bool is_wait_or_period(const Param *param)
{
    return is_wait(param) || key_is(param, KEY_PERIOD);
}

/* Returns the longest of the timers in a table that have an effect, ns. */
static double slowest_of(const Subject *subject, const Param *params, const void *config, IsTimer *is_timer)
{
    double slowest = 0;
    for (const Param *param = params; param && param->type; param++) {
        if (!is_timer(param) || !setting_applies(subject, param))
            continue;

        const void *field = (const char *)config + param->offset;
        if (param->type == PARAM_DURATION)
            slowest = fmax(slowest, (double)*(const SimTime *)field);
        else if (param->type == PARAM_DURATION_LAW && ((const Distribution *)field)->kind != LAW_ABSENT)
            slowest = fmax(slowest, distribution_mean(field));
    }
    return slowest;
}

/* Sets of nodes can have their own timers. */
static double slowest_of_protocol(const Scenario *scenario, IsTimer *is_timer)
{
    Subject subject = subject_unnamed(scenario, "protocol");

    double slowest = 0;
    for (guint i = 0; (subject.part = scenario_protocol_part(scenario, i)); i++)
        slowest = fmax(slowest, slowest_of(&subject, subject.part->variant->params, subject.part->config, is_timer));
    return slowest;
}

static double slowest_of_overlay(const Scenario *scenario)
{
    Subject subject = subject_unnamed(scenario, "overlay");
    return fmax(slowest_of(&subject, subject.params, subject.config, is_wait_or_period),
                slowest_of(&subject, subject.part->variant->params, subject.part->config, is_wait_or_period));
}

static SimTime patience_for(double slowest)
{
    return (SimTime)fmin(PATIENCE_TIMERS * fmax(slowest, SIM_S), PATIENCE_MAX);
}

SimTime protocol_patience(const World *world)
{
    double slowest = slowest_of_protocol(world->scenario, is_wait);
    if (world->connections)
        slowest = fmax(slowest, (double)world->scenario->network.connection_timeout);
    return patience_for(slowest);
}

SimTime timers_patience(const Scenario *scenario)
{
    return patience_for(fmax(slowest_of_protocol(scenario, is_wait_or_period), slowest_of_overlay(scenario)));
}

SimTime repair_patience(const World *world)
{
    SimTime patience = timers_patience(world->scenario);
    if (world->connections || world->connected)
        patience = MAX(patience, patience_for((double)world->scenario->network.connection_timeout));
    return patience;
}

SimTime catch_up_patience(const World *world)
{
    const Scenario *scenario = world->scenario;
    if (protocol_has_trait(scenario, TRAIT_CATCHES_UP) || registry_has_own_code(scenario->protocol.variant))
        return repair_patience(world);
    return patience_for(slowest_of_protocol(scenario, is_wait_or_period));
}

typedef struct {
    const LastingFailures *failures;
    const Publications *publishing;
} Prospects;

/* A candidate that is cut off from the root can get a new root, but that helps only if a source is on its side. */
static bool candidate_may_help(const void *data, NodeId orphan, NodeId candidate, NodeId root)
{
    const Prospects *prospects = data;
    const LastingFailures *lasting = prospects->failures;
    if (!lasting_failures_connect(lasting, orphan, candidate))
        return false;

    bool root_is_lost = !lasting_failures_connect(lasting, root, root);
    if (root_is_lost || lasting_failures_connect(lasting, candidate, root))
        return true;

    for (uint32_t i = 0; i < prospects->publishing->source_count; i++)
        if (lasting_failures_connect(lasting, candidate, prospects->publishing->source_nodes[i]))
            return true;
    return false;
}

bool tree_fetches_from_new_parents(const Scenario *scenario)
{
    return condition_holds(&(Subject){ .scenario = scenario },
                           "protocol.kind = tree and protocol.repair != none and protocol.recover = yes") &&
           !registry_has_own_code(scenario->protocol.variant);
}

SimTime orphans_patience(World *world)
{
    enum { PASSES = 2 };
    Subject subject = { .scenario = world->scenario };
    if (!tree_fetches_from_new_parents(world->scenario) &&
        !condition_holds(&subject, "protocol.kind = broker and protocol.retain is set"))
        return 0;

    const Prospects prospects = { lasting_failures_find(world), world->publishing };
    const CandidateFilter filter = { candidate_may_help, &prospects };

    double longest = 0;
    for (NodeId v = 0; v < world->nodes; v++)
        if (bit_get(world->up, v))
            longest = fmax(longest, tree_search_time(&(Node){ world, v }, &filter));
    return (SimTime)fmin(PASSES * longest, PATIENCE_MAX);
}
