/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Does the runs that a question needs, and puts the story of one node together. */
#include "report/question/why.h"

#include <math.h>

#include "core/error.h"
#include "report/question/why_blame.h"
#include "world/availability.h"
#include "world/halt.h"

/* ---- the runs ---- */

typedef struct {
    const Scenario *scenario;
    uint64_t seed;
    SimTime warmup;
    uint64_t memory;
} Subject;

typedef struct { World world; bool ran; } Watch;

static void watch_free(Watch *watch)
{
    world_clear(&watch->world, watch->ran);
    result_free(watch->world.result);
    g_free(watch);
}
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Watch, watch_free)

static bool has_room(const Witness *witness, GError **error)
{
    return !witness->exhausted ||
           error_set(error, SIM_ERROR_MACHINE, "there is not enough memory to follow every publication to every node; "
                     "choose one with --publication");
}

static Watch *watch_new(const Subject *subject, const Scenario *scenario, Witness *witness, GError **error)
{
    g_autoptr(Watch) watch = g_new0(Watch, 1);
    watch->world = world_prepared(scenario, subject->seed, &(Recording){ 0 });
    watch->world.result = result_new();
    watch->world.warmup = subject->warmup;
    watch->world.witness = witness;
    return world_set_up(&watch->world, error) ? g_steal_pointer(&watch) : NULL;
}

static bool watch_run(Watch *watch, GError **error)
{
    World *world = &watch->world;
    const WhyQuestion *question = world->witness->question;
    if (world->publication_count) (void)witness_watched(world, world->publication_count - 1);
    if (!has_room(world->witness, error)) return false;
    watch->ran = true;
    witness_run(world);
    if (question->ran) question->ran(question->data);
    return halt_check(world, error) && has_room(world->witness, error);
}

static bool run_ideal(const Subject *subject, Witness *witness, GError **error)
{
    Scenario ideal = *subject->scenario;
    g_autoptr(GPtrArray) none = g_ptr_array_new();
    g_autofree LinkRule *rules = g_memdup2(ideal.network.links, ideal.network.link_count * sizeof *rules);
    for (uint32_t i = 0; i < ideal.network.link_count; i++) rules[i].loss = (Loss){ 0 };
    ideal.network.links = rules;
    ideal.network.loss = (Loss){ 0 };
    ideal.failures = none;
    g_autoptr(Watch) watch = watch_new(subject, &ideal, witness, error);
    return watch && watch_run(watch, error);
}

static bool find_warmup(Subject *subject, GError **error)
{
    subject->warmup = subject->scenario->settings.warmup;
    if (subject->warmup != WARMUP_AUTO) return true;
    g_autoptr(RunResult) result = world_run(subject->scenario, subject->seed, &(Recording){ 0 }, error);
    if (result) subject->warmup = (SimTime)llround(fmax(result_metric(result, "warmup_s"), 0) * 1e9);
    return result != NULL;
}

/* ---- the story ---- */

/* Returns the publication to tell about: the first that the node missed, else the first that reached it, else any. */
static uint32_t publication_for(const World *world, NodeId node)
{
    uint32_t found = PUBLICATION_NONE;
    StoryKind best = STORY_NO_MEMBER;
    for (uint32_t i = 0; i < world->publication_count; i++) {
        if (!witness_watched(world, i)->delivered || world->publications[i].skipped) continue;
        StoryKind kind = judge_kind(world, i, node);
        if (found == PUBLICATION_NONE || kind < best) found = i, best = kind;
    }
    return found;
}

/* Returns the publication, or the packet that completed it at the node. */
static uint32_t completing(const World *world, uint32_t index, NodeId node)
{
    const PublicationState *publication = &world->publications[index];
    SimTime delivered = witness_watched(world, index)->delivered[node];
    for (uint32_t i = publication->first; i < publication->first + publication->packets; i++)
        if (witness_watched(world, i)->sights[node].time == delivered) return i;
    return index;
}

/* Lists the copies to the node, and then those that only the run without failures sends. */
static void copies_list(const World *world, uint32_t about, Story *story)
{
    const Watched *watched = witness_watched(world, about);
    const GArray *real = world->witness->copies, *ideal = world->witness->ideal->copies;
    g_autoptr(GHashTable) senders = g_hash_table_new(NULL, NULL);
    story->copies = g_array_new(FALSE, FALSE, sizeof(Copy));
    for (guint i = 0; i < real->len; i++) {
        Listed listed = g_array_index(real, Listed, i);
        if (listed.publication != about || listed.copy.sent > world->end) continue;
        if (listed.copy.ended > world->end) listed.copy.end = COPY_UNDER_WAY, listed.copy.ended = -1;
        g_array_append_val(story->copies, listed.copy);
        g_hash_table_add(senders, GUINT_TO_POINTER(listed.copy.from));
    }
    for (guint i = 0; i < ideal->len; i++) {
        const Listed *listed = &g_array_index(ideal, Listed, i);
        NodeId from = listed->copy.from;
        if (listed->publication != watched->twin || !g_hash_table_add(senders, GUINT_TO_POINTER(from))) continue;
        Copy copy = { .from = from, .to = story->node, .down = from, .sent = -1, .ended = -1 };
        SimTime had = watched->sights[from].time;
        copy.end = !up_at(world, from, MAX(had, listed->copy.sent)) ? DROP_NODE_DOWN
                 : had < 0 || had > world->end ? COPY_LACKED : CAUSE_NEVER_SENT;
        g_array_append_val(story->copies, copy);
    }
}

/* Repeats the run to follow the copies on the path to the node, and divides their time. */
static bool times_divide(const Subject *subject, const World *world, uint32_t about, Story *story, GError **error)
{
    const Sight *sights = witness_watched(world, about)->sights;
    g_autofree NodeId *follows = memset(g_new(NodeId, world->nodes), 0xff, world->nodes * sizeof(NodeId));
    for (guint i = 1; i < story->path->len; i++)
        follows[g_array_index(story->path, NodeId, i)] = g_array_index(story->path, NodeId, i - 1);
    WhyQuestion question = *world->witness->question;
    question.publication = story->publication;
    question.workload = story->workload;
    g_autoptr(Witness) witness = witness_new(&question, subject->memory);
    witness->follows = follows;
    g_autoptr(Watch) watch = watch_new(subject, subject->scenario, witness, error);
    if (!watch || !watch_run(watch, error)) return false;
    story->waiting = story->latency;
    for (guint i = 0; i < witness->copies->len; i++) {
        const Copy *copy = &g_array_index(witness->copies, Listed, i).copy;
        if (g_array_index(witness->copies, Listed, i).publication != about || copy->end != COPY_ARRIVED ||
            follows[copy->to] != copy->from || copy->ended != sights[copy->to].time) continue;
        follows[copy->to] = NODE_NONE;
        SimTime all = copy->ended - copy->sent, travelling = MIN(all, copy->travelled);
        SimTime sending = MIN(all - travelling, copy->sending);
        story->waiting -= all;
        story->travelling += travelling;
        story->sending += sending;
        story->queueing += all - travelling - sending;
    }
    return true;
}

static bool story_tell(const Subject *subject, Judge *judge, uint32_t index, Story *story, GError **error)
{
    const World *world = judge->world;
    const PublicationState *publication = &world->publications[index];
    SimTime delivered = witness_watched(world, index)->delivered[story->node];
    uint32_t about = index;
    story->kind = judge_kind(world, index, story->node);
    story->publication = publication->public.number;
    story->workload = g_strdup(publication_origin(world, publication));
    story->published = publication->public.published;
    story->latency = delivered < 0 || delivered > world->end ? -1 : delivered - story->published;
    if (story->kind == STORY_MISSED) story->blame = judge_blame(judge, index, story->node, &about);
    if (delivered >= 0) about = completing(world, index, story->node);
    const Watched *watched = witness_watched(world, about);
    story->packet = about == index ? UINT32_MAX : about - publication->first;
    story->path = sights_path(delivered >= 0 ? watched->sights : watched->ideal, world->nodes,
                              publication->public.source, story->node);
    if (world->witness->question->node == NODE_NONE) return true;
    copies_list(world, about, story);
    return story->latency < 0 || story->path->len < 2 || times_divide(subject, world, about, story, error);
}

/* ---- the answer ---- */

static Why *why_new(const World *world)
{
    Why *why = g_new(Why, 1);
    *why = (Why){ .nodes = world->nodes, .end = world->end, .deadline = world->scenario->settings.deadline,
                  .several_workloads = world->scenario->workloads->len + world->protocol->publishes > 1,
                  .culprits = g_array_new(FALSE, FALSE, sizeof(Culprit)) };
    if (world->topology->names) why->names = g_new0(char *, world->nodes + 1);
    for (NodeId v = 0; why->names && v < world->nodes; v++) why->names[v] = g_strdup(world->topology->names[v]);
    if (world->witness->question->each)
        why->blames = g_new0(Blame, world->nodes), why->parents = g_new0(NodeId, world->nodes);
    return why;
}

static Why *answer(const Subject *subject, const World *world, GError **error)
{
    const WhyQuestion *question = world->witness->question;
    g_autoptr(Why) why = why_new(world);
    g_auto(Judge) judge = judge_new(world);
    uint32_t publication = PUBLICATION_NONE;
    NodeId node = NODE_NONE;
    judge_count(&judge, why, &publication, &node);
    if (!why->publications && question->publication != PUBLICATION_NONE)
        return error_set(error, SIM_ERROR_RANGE, "--publication %u: this run counts no such publication; they are "
                         "numbered from 0 in each workload, and those of the warm-up or of a source that is down do "
                         "not count", question->publication), NULL;
    if (!why->publications)
        return error_set(error, SIM_ERROR_RESULT, "this run has no publication that counts, so nothing can be missed; "
                         "its sources were down, or it publishes only in the warm-up"), NULL;
    if (question->node != NODE_NONE) publication = publication_for(world, node = question->node);
    if (node == NODE_NONE) return g_steal_pointer(&why);
    why->story = g_new0(Story, 1);
    why->story->node = node;
    return story_tell(subject, &judge, publication, why->story, error) ? g_steal_pointer(&why) : NULL;
}

Why *why_run(const Scenario *scenario, uint64_t seed, const WhyQuestion *question, uint64_t memory, GError **error)
{
    Subject subject = { scenario, seed, 0, memory / 2 };
    if (!find_warmup(&subject, error)) return NULL;
    g_autoptr(Witness) ideal = witness_new(question, subject.memory), witness = witness_new(question, subject.memory);
    witness->ideal = ideal;
    g_autoptr(Watch) real = watch_new(&subject, scenario, witness, error);
    if (!real) return NULL;
    if (question->node != NODE_NONE && question->node >= real->world.nodes)
        return error_set(error, SIM_ERROR_RANGE, "--node %u: there is no such node; use 0 to %u", question->node,
                         real->world.nodes - 1), NULL;
    ideal->real = &real->world;
    return run_ideal(&subject, ideal, error) && watch_run(real, error) ? answer(&subject, &real->world, error) : NULL;
}

void why_free(Why *why)
{
    if (why->story) {
        g_free(why->story->workload);
        g_clear_pointer(&why->story->path, g_array_unref);
        g_clear_pointer(&why->story->copies, g_array_unref);
    }
    g_free(why->story);
    g_array_unref(why->culprits);
    g_strfreev(why->names);
    g_free(why->blames);
    g_free(why->parents);
    g_free(why);
}
