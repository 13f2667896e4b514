/* SPDX-License-Identifier: GPL-3.0-or-later */
/* All outages are known before a run, and so are the takeovers.  They cost no messages, and no two nodes ever hold the
 * role at once. */
#include "world/features/standby.h"

#include "workload/publish.h"
#include "world/availability.h"
#include "world/origin.h"
#include "world/publications.h"

/* From this time on, this node publishes. */
typedef struct {
    SimTime time;
    NodeId node;
} Term;

static bool standby_schedule(const World *world, uint32_t workload, PublishSchedule *schedule)
{
    const GPtrArray *parts = world->scenario->workloads;
    const Part *part = workload < parts->len ? parts->pdata[workload] : NULL;
    return part && publish_schedule(part->variant, part->config, schedule) && schedule->standby;
}

bool workload_has_standby(const World *world, uint32_t workload)
{
    return standby_schedule(world, workload, &(PublishSchedule){ 0 });
}

/* Returns when the node has first been down for `patience` in its term; SIM_NEVER if it never is. */
static SimTime vacancy_time(const World *world, Term term, SimTime patience)
{
    SimTime time = term.time;
    while (time <= world->end) {
        const Outage *outage = outage_at(world, term.node, time);
        if (outage && outage->end - time > patience)
            return time + patience;

        SimTime next = outage ? outage->end : uptime_find(world, term.node, time)->end;
        g_assert(next > time);
        time = next;
    }
    return SIM_NEVER;
}

/* Replaces *best if the node is up sooner, from `vacancy` on. */
static void consider(const World *world, NodeId node, SimTime vacancy, Term *best)
{
    if (node >= world->nodes) /* `disconnected = largest` has removed it */
        return;

    const Outage *outage = outage_at(world, node, vacancy);
    SimTime time = outage ? outage->end : vacancy;
    if (time < best->time)
        *best = (Term){ time, node };
}

/* Its time is SIM_NEVER if there is none.  The source comes after all standbys. */
static Term next_term(const World *world, const PublishSchedule *schedule, Term term)
{
    Term next = { SIM_NEVER, NODE_NONE };
    SimTime vacancy = vacancy_time(world, term, schedule->takeover_after);
    if (vacancy > world->end)
        return next;

    for (uint32_t i = 0; i < schedule->standby->count; i++)
        for (NodeId v = schedule->standby->ranges[i].first; v <= schedule->standby->ranges[i].last; v++)
            consider(world, v, vacancy, &next);
    consider(world, schedule->sources->ranges->first, vacancy, &next);
    return next;
}

static void stream_hand_over(World *world, uint32_t workload, const PublishSchedule *schedule)
{
    const Part *part = world->scenario->workloads->pdata[workload];
    g_autofree char *section = g_strconcat("workload.", part->name, NULL);
    Term term = { world_origin(world), schedule->sources->ranges->first };
    if (term.node >= world->nodes)
        return;

    Term next = next_term(world, schedule, term);
    GArray *planned = world->publishing->planned;
    FOR_ITEMS (PublicationState, publication, planned) {
        if (publication->workload != workload)
            continue;

        while (next.time <= publication->public.published) {
            if (next.node != term.node)
                changes_record(world, next.time, section, EVENT_KIND_TAKEOVER, next.node, term.node);
            term = next;
            next = next_term(world, schedule, term);
        }
        publication->public.source = term.node;
    }
}

void standbys_take_over(World *world)
{
    PublishSchedule schedule;
    for (guint i = 0; availability_changes(world) && i < world->scenario->workloads->len; i++)
        if (standby_schedule(world, i, &schedule))
            stream_hand_over(world, i, &schedule);
}
