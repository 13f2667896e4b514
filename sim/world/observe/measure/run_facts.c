/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/measure/run_facts.h"

#include "core/chance.h"
#include "graph/spare_links.h"
#include "registry/plugins.h"
#include "scenario/effect/effects.h"
#include "scenario/sets/sets.h"
#include "scenario/sites.h"
#include "world/observe/remark/remarks.h"
#include "world/origin.h"
#include "world/transport/access.h"

static bool has_plugin(const GPtrArray *parts)
{
    for (guint i = 0; i < parts->len; i++)
        if (registry_is_added(((const Part *)parts->pdata[i])->variant))
            return true;
    return false;
}

static bool may_have_own_generator(const Scenario *scenario)
{
    return registry_is_added(scenario->protocol.variant) || registry_is_added(scenario->overlay.variant) ||
           registry_is_added(scenario->latency.variant) || has_plugin(scenario->failures) ||
           has_plugin(scenario->workloads);
}

/* An overlay or network from the cache (setup/reuse.c) has drawn its numbers in another run. */
static bool may_reuse_draws(const World *world)
{
    const Scenario *scenario = world->scenario;
    Subject subject = { .scenario = scenario, .part = &scenario->overlay };
    return scenario->mesh.variant || condition_holds(&subject, "the overlay is random") ||
           (!world->network->after_overlay && condition_holds(&subject, "the network is random"));
}

/* With one source and no cycle, each node hears only one neighbor, unless publications climb to the root first.  Only
 * the nodes of a site share a queue. */
static bool senders_may_share_queue(const World *world, NodeId source)
{
    return source == NODE_NONE || scenario_limits_sites(world->scenario) || topology_has_spare_links(world->topology) ||
           condition_holds(&(Subject){ .scenario = world->scenario }, "protocol.via-root = yes");
}

/* A message can also arrive just as another leaves a queue.  Their order decides whether a limited queue has room,
 * whether a processor sends or receives first, and how equal shares are rounded. */
static bool departures_may_matter(const World *world)
{
    const NetworkSettings *network = &world->scenario->network;
    return network->queue != UINT64_MAX || network->sharing == SHARING_EQUAL ||
           world->access->stages[STAGE_PROCESSING].stations;
}

static bool arrival_order_matters(const World *world, NodeId source)
{
    const Part *protocol;
    for (guint i = 0; (protocol = scenario_protocol_part(world->scenario, i)); i++)
        if (!part_has_trait(world->scenario, protocol, TRAIT_ANY_ARRIVAL_ORDER))
            return true;

    if (world->connections || world->detector)
        return true;
    return world->access && (senders_may_share_queue(world, source) || departures_may_matter(world));
}

/* `source` is that of all publications, or NODE_NONE. */
static bool is_deterministic(const World *world, NodeId source)
{
    if (chance_uses != world->chance_before || world->real || world->models || world->live)
        return false;
    if (may_have_own_generator(world->scenario) || may_reuse_draws(world))
        return false;
    return world->ties == TIES_BY_NUMBER || !arrival_order_matters(world, source);
}

static void publication_add(RunFactsRow *row, const PublicationState *publication, SimTime time, PublishedWhen phase)
{
    bool lacks_receiver = !publication->skipped && !publication->expected;
    if (row->first_due < 0)
        row->first_due = time;
    row->last_due = time;
    row->without_receiver += lacks_receiver;
    if (phase != PUBLISHED_DURING)
        return;

    if (row->publications_due_during++ == 0)
        row->first_due_during = time;
    row->last_due_during = time;
    row->skipped_during += publication->skipped;
    row->without_receiver_during += lacks_receiver;
}

void run_facts_report(World *world, const Phases *phases)
{
    if (!world->scenario->workloads->len && !world->publishing->due->len)
        return;

    RunFactsRow row = { .first_due = -1,
                        .last_due = -1,
                        .has_failure = phases->has_failure,
                        .periods = phases->periods,
                        .first_due_during = -1,
                        .last_due_during = -1 };
    NodeId source = world->publishing->due->len ? publication_due(world, 0)->public.source : NODE_NONE;
    for (guint i = 0; i < world->publishing->due->len; i++) {
        const PublicationState *publication = publication_due(world, i);
        if (publication->counted)
            publication_add(&row, publication, scenario_time(world, publication->public.published), phases->of[i]);
        if (publication->public.source != source)
            source = NODE_NONE;
    }

    row.deterministic = is_deterministic(world, source);

    g_autofree char *name = source < world->nodes ? remark_node_text(world, source) : NULL;
    row.source = result_text(world->result, name);
    g_array_append_val(world->result->facts, row);
}
