/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/drain/first_try.h"

#include <math.h>

#include "core/defaults.h"
#include "protocol/extensible.h"
#include "registry/plugins.h"
#include "scenario/defaults/defaults.h"
#include "scenario/effect/effects.h"
#include "world/availability.h"
#include "world/changes.h"
#include "world/checkpoints.h"
#include "world/failure_record.h"
#include "world/features/budget.h"
#include "world/modules.h"
#include "world/observe/drain/patience.h"
#include "world/observe/drain/quiescence.h"
#include "world/observe/recorder.h"

enum { CHECKS_PER_DRAIN = 40 }; /* each checkpoint is later than the previous one by this part of the drain so far */

static FirstTry *first_try_of(const World *world)
{
    return world->observers.ending ? world->observers.ending->first : NULL;
}

/* False in the longer try, whose drain is a number. */
static bool is_first(const World *world)
{
    return world->scenario->settings.drain_is_auto;
}

bool first_try_is_given_up(const World *world)
{
    const FirstTry *first = first_try_of(world);
    return first && is_first(world) && (first->longer || first->shorter);
}

static SimTime whole_seconds(SimTime time)
{
    return (time + SIM_S - 1) / SIM_S * SIM_S;
}

static SimTime last_publication(const World *world)
{
    return world->end - world->scenario->settings.drain;
}

static SimTime stream_end(const World *world)
{
    return world->watched.margins ? world->observers.margins->stream_end : last_publication(world);
}

/* ---- a drain that is too long ---- */

/* A replayed file has an end, unless it outlasts the try. */
static bool is_endless(const World *world, const FailureRecord *record)
{
    return !record->is_off && failure_recurs_without_end(record) && record->recurs_until > world->end;
}

/* Returns the last time within the try that a shorter one must include; -1 if there is none. */
static SimTime last_failure_time(const World *world)
{
    SimTime last = -1;
    FOR_CHANGES (change, world) {
        const FailureRecord *record = record_of_change(world, change);
        if (!is_endless(world, record) && (record->counts || !record->is_off))
            last = MAX(last, change->time);
    }

    FOR_FAILURES (record, world) {
        if (record->is_off)
            continue;

        if (record->earliest > last_publication(world) && record->earliest <= world->end)
            last = MAX(last, record->earliest);
        if (record->until <= world->end)
            last = MAX(last, record->until);
    }
    return last;
}

static void failures_read(const World *world, FirstTry *first)
{
    SimTime last = last_failure_time(world);
    first->failures_drain = last < 0 ? 0 : MAX(last + repair_patience(world) - last_publication(world), 0);

    first->has_churn = world->followers != NULL;
    FOR_FAILURES (record, world)
        first->has_churn |= is_endless(world, record);

    if (world->changes->last_node_change > last_publication(world) + first->failures_drain)
        first->churn_drain = world->scenario->settings.drain;
}

static void watch_plan(World *world, FirstTry *first)
{
    failures_read(world, first);

    SimTime last = last_publication(world);
    SimTime half = world->scenario->settings.drain / 2;
    for (SimTime after = SIM_S; after < half; after = whole_seconds(after + after / CHECKS_PER_DRAIN))
        engine_at(world->engine, last + after, EVENT_MARK, 0, 0, CHECKPOINT_FIRST_TRY);
}

/* True if no publication can ever leave its present component of the overlay.  A partition may be open one way. */
static bool components_are_closed(const World *world, const FirstTry *first)
{
    if (!world->graph || first->has_churn || world->cuts.flaps || world->cuts.partitions)
        return false;
    return protocol_has_trait_everywhere(world->scenario, TRAIT_KEEPS_TO_LINKS);
}

/* True if a component has a node with the publication or piece, and one that wants it.  A restarted node can be both:
 * its bit for a piece is cleared at a time on which threads do not agree. */
static bool can_spread(const World *world, const PublicationState *publication, const NodeId *component,
                       bool skips_past)
{
    g_autofree uint64_t *offered = g_new0(uint64_t, world->words);
    g_autofree uint64_t *wanted = g_new0(uint64_t, world->words);
    for (NodeId v = 0; v < world->nodes; v++) {
        if (!bit_get(world->up, v))
            continue;

        bool has_restarted = !up_during(world, v, publication->public.published, world->now - 1);
        bool has_it = bit_get(publication->had, v);
        if (has_restarted || has_it)
            bit_set(offered, component[v]);
        if (has_restarted ? !skips_past : !has_it)
            bit_set(wanted, component[v]);

        if (bit_get(offered, component[v]) && bit_get(wanted, component[v]))
            return true;
    }
    return false;
}

static bool any_can_spread(const World *world, const FirstTry *first)
{
    bool skips_past = restarts_skip_the_past(world);
    if (first->has_churn && !skips_past)
        return true;

    g_autofree NodeId *component =
        components_are_closed(world, first) ? connected_components(world) : g_new0(NodeId, world->nodes);
    for (uint32_t i = 0; i < world->publication_count; i++)
        if (world->publications[i].had && can_spread(world, &world->publications[i], component, skips_past))
            return true;
    return false;
}

/* True if the members that lack a stored publication cannot get it.  Silence alone does not prove this: requests can be
 * slow, lost, or sent to random neighbors. */
static bool is_stuck(const World *world, const FirstTry *first)
{
    /* A plug-in may have timers that it does not declare. */
    if (registry_is_added(extension_base(world->scenario->protocol.variant)))
        return false;

    SimTime since = MAX(first->still_since, last_publication(world) + first->failures_drain);
    if (world->now - since < MAX(repair_patience(world), scenario_time(world, since)))
        return false;
    return !any_can_spread(world, first);
}

/* Under churn, payload can move for ever, because restarted nodes fetch what they have had before. */
static bool deliveries_have_ended(World *world, const FirstTry *first)
{
    if (first->moves && !first->has_churn)
        return false;

    Lacking lacking = lacking_find(world, world->end);
    bool is_awaited = lacking.reachable || lacking.latecomer;
    if (first->moves)
        return !is_awaited && !lacking.for_good;
    return !is_awaited || is_stuck(world, first);
}

/* True if chance, a [link] section or a failure can lose or delay messages between nodes that are up. */
static bool network_is_unsteady(const World *world)
{
    return modules_needs(world).chance || world->link_rules || world->cuts.flaps || world->cuts.links ||
           has_disturbances(world);
}

/* Returns a drain that has the costs of the whole try (cost_window.c).  Two timers of silence show that the nodes have
 * finished.  But where failures or chance can wake them again, the run lasts until the window has closed. */
static SimTime sufficient_drain(const World *world, const FirstTry *first)
{
    enum { STEPS_PER_DRAIN = 50, WINDOW_STEPS = 4 }; /* the margins round times up to their steps */
    SimTime drain = world->now - last_publication(world);
    SimTime patience = protocol_patience(world);

    if (first->has_churn || network_is_unsteady(world)) {
        SimTime busy = first->still_since - last_publication(world);
        SimTime window = busy + MAX(patience, busy);
        drain = MAX(drain, window + WINDOW_STEPS * (window / STEPS_PER_DRAIN));
    } else {
        drain += drain / STEPS_PER_DRAIN + MIN(2 * (patience / PATIENCE_TIMERS), drain);
    }
    return MAX(USUAL_DRAIN, whole_seconds(drain));
}

/* The shorter try does all `work` again.  `rate` is the work per ns of the idle nodes. */
static bool is_worth_repeating(SimTime saved, double rate, uint64_t work)
{
    enum { LEAST_SAVING = 2, SMALL_WORK = 500000, LONG_IDLE_S = 3600 };
    return rate * (double)saved >= LEAST_SAVING * (double)work || (saved >= LONG_IDLE_S * SIM_S && work <= SMALL_WORK);
}

static void watch(World *world, FirstTry *first)
{
    const Counters *counters = &world->counters;
    uint64_t work = counters->sent[0] + counters->sent[1] + counters->timers;
    double rate = (double)(work - first->work) / (double)(world->now - first->checked);
    bool moves = !first->checked || counters->sent[MESSAGE_PAYLOAD] != first->payload || has_payload_in_flight(world);
    if (moves || first->moves)
        first->still_since = world->now;

    first->moves = moves;
    first->checked = world->now;
    first->payload = counters->sent[MESSAGE_PAYLOAD];
    first->work = work;
    if (world->now < MAX(last_publication(world) + first->failures_drain, stream_end(world)))
        return;

    SimTime drain = world->scenario->settings.drain;
    SimTime shorter = sufficient_drain(world, first);
    if (shorter <= drain / 2 && is_worth_repeating(drain - shorter, rate, work) && deliveries_have_ended(world, first))
        first->shorter = shorter;
}

/* ---- a drain that is too short ---- */

/* The cost window outlasts the try only if the nodes send background messages. */
static bool expects_background(const World *world)
{
    if (world->live || world->detector)
        return true;
    if (!world->protocol->idle)
        return false;

    enum { LEAST_MESSAGES = 4 };
    const Scenario *scenario = world->scenario;
    RunSize endless = { .nodes = world->nodes, .degree = 2, .up = 1, .trees = 1, .seconds = INFINITY };
    double rate = world->protocol->idle(scenario->protocol.config, &endless) * world->nodes;
    return rate * (double)scenario->settings.drain >= LEAST_MESSAGES * (double)SIM_S;
}

static void longer_plan(const World *world, FirstTry *first)
{
    const Scenario *scenario = world->scenario;
    SimTime interval = stream_end(world) - last_publication(world);
    if (scenario->settings.warmup == WARMUP_AUTO || interval >= AUTO_DRAIN_MOST)
        return;
    if (registry_is_added(extension_base(scenario->protocol.variant)) || registry_is_added(scenario->overlay.variant) ||
        !expects_background(world))
        return;

    first->longer = MAX(2 * scenario->settings.drain, whole_seconds(interval));
    first->end = world->end;
    first->length = world_duration(world);
}

/* Neither a member that has stayed up nor the patience for the others would have asked for another drain. */
static void first_end_judge(World *world, FirstTry *first)
{
    Lacking lacking = lacking_find(world, SIM_NEVER);
    bool is_patient = !lacking.reachable || whole_seconds(patience_end(world, first->end) - last_publication(world)) <=
                                                world->scenario->settings.drain;

    first->is_confirmed = !lacking.stayed && is_patient && !any_copy_pending(world);
    first->events = budget_events(world);
}

void first_try_confirm(const World *world)
{
    FirstTry *first = first_try_of(world);
    if (first && !is_first(world))
        first->is_confirmed = first->is_confirmed && cost_window_wants_only_stream(world, first->end);
}

/* ---- both ---- */

bool first_try_plan(World *world)
{
    FirstTry *first = first_try_of(world);
    if (!first || world->protocol->publishes || world->models || world->end > SIM_NEVER / 4)
        return true;

    if (!is_first(world)) {
        engine_at(world->engine, first->end + 1, EVENT_MARK, 0, 0, CHECKPOINT_FIRST_TRY);
        return true;
    }

    *first = (FirstTry){ 0 }; /* warmup = auto runs a try twice */
    if (stream_end(world) > world->end)
        longer_plan(world, first);
    else if (first_try_counts_uploads(world->scenario))
        watch_plan(world, first);
    return !first->longer;
}

bool first_try_check(World *world)
{
    FirstTry *first = first_try_of(world);
    if (is_first(world))
        watch(world, first);
    else
        first_end_judge(world, first);
    return !first->shorter;
}
