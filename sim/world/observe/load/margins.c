/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/load/margins.h"

#include <math.h>

#include "core/about.h"
#include "core/declared.h"
#include "world/changes.h"
#include "world/features/sets.h"
#include "world/features/topics.h"
#include "world/modules.h"
#include "world/observe/deliveries.h"
#include "world/observe/load/costs.h"
#include "world/observe/messages/names.h"
#include "world/transport/access.h"

/* ---- the steps ---- */

static void step_add(GArray *steps, SimTime begin, bool restart)
{
    MarginStep step = { begin, restart };
    g_array_append_val(steps, step);
}

/* Returns the first restart from change number *next on that is before `until`, and skips the other changes until then.
 * Returns -1 if there is none from `from` on. */
static SimTime first_restart(const World *world, guint *next, SimTime from, SimTime until)
{
    const GArray *changes = world->changes->list;
    SimTime first = -1;
    for (; *next < changes->len && g_array_index(changes, Change, *next).time < until; ++*next) {
        const Change *change = &g_array_index(changes, Change, *next);
        bool restarts = change->type == CHANGE_NODE && change->up && record_of_change(world, change)->hits;
        if (first < 0 && restarts && change->time >= from)
            first = change->time;
    }
    return first;
}

/* A step lasts 2 % of the time since the last publication, but at least 1 ms.  The end of the stream divides it, and so
 * does its first restart. */
static void tail_plan(const World *world, Margins *margins, SimTime last)
{
    enum { STEPS_PER_OFFSET = 50 };
    guint next_change = 0;
    for (SimTime begin = last, end; begin <= world->end; begin = end) {
        end = begin + MIN(MAX((begin - last) / STEPS_PER_OFFSET, SIM_MS), SIM_NEVER - begin);
        if (begin < margins->stream_end && margins->stream_end < end)
            end = margins->stream_end;

        SimTime restart = first_restart(world, &next_change, begin, end);
        step_add(margins->steps, begin, restart == begin);
        if (restart > begin)
            step_add(margins->steps, restart, true);
        if (end == SIM_NEVER)
            break;
    }
}

static guint step_now(const World *world)
{
    Margins *margins = world->observers.margins;
    while (margins->current + 1 < margins->steps->len &&
           margin_step(margins, margins->current + 1)->begin <= world->now)
        margins->current++;
    while (margins->current > 0 && margin_step(margins, margins->current)->begin > world->now)
        margins->current--;
    return margins->current;
}

/* ---- the counts ---- */

uint32_t part_of_cell(const World *world, uint32_t cell)
{
    return part_of_nodes(sets_count(world) + world->scenario->network.class_count) + cell;
}

const StepCounts *margin_counts(const Margins *margins, uint32_t part, guint step)
{
    static const StepCounts none;
    return margins->counts[part] && margins->counts[part][step] ? margins->counts[part][step] : &none;
}

static StepCounts *counts_at(const World *world, uint32_t part, guint step)
{
    Margins *margins = world->observers.margins;
    if (G_UNLIKELY(!margins->counts[part]))
        margins->counts[part] = world_new(world, StepCounts *, margins->steps->len);
    if (G_UNLIKELY(!margins->counts[part][step]))
        margins->counts[part][step] = world_new(world, StepCounts, 1);
    return margins->counts[part][step];
}

void cost_counts_add(CostCounts *sum, const CostCounts *more)
{
    for (int p = 0; p < 2; p++) {
        sum->sent[p] += more->sent[p];
        sum->bytes[p] += more->bytes[p];
    }
    sum->payload += more->payload;
    sum->segment_bytes += more->segment_bytes;
    sum->copies += more->copies;
    sum->deliveries += more->deliveries;
    sum->delivered += more->delivered;
    sum->useful += more->useful;
}

/* Where something is counted in each part. */
typedef struct {
    guint step;
    bool is_background;
} Place;

static void part_add(const World *world, uint32_t part, Place place, const CostCounts *more)
{
    StepCounts *counts = counts_at(world, part, place.step);
    cost_counts_add(place.is_background ? &counts->background : &counts->about, more);
}

/* Adds to the whole run, and to the sets and the class of a node. */
static void node_add(const World *world, NodeId node, Place place, const CostCounts *more)
{
    part_add(world, PART_ALL, place, more);
    if (!world->observers.tallies)
        return;

    FOR_SETS_OF (in, world, node)
        part_add(world, part_of_nodes(in->set), place, more);
    if (access_classes(world))
        part_add(world, part_of_nodes(sets_count(world) + access_classes(world)[node]), place, more);
}

static void cell_add(const World *world, const PublicationState *publication, Place place, const CostCounts *more)
{
    uint32_t cell = publication->workload * world->group_count + topics_section(world, publication->public.group);
    part_add(world, part_of_cell(world, cell), place, more);
}

/* ---- messages ---- */

static Place place_of(const World *world, const Message *message)
{
    bool is_about = message->flags & MESSAGE_PAYLOAD;
    if (!is_about && message_layer(message) == LAYER_PROTOCOL)
        is_about = message->publication != PUBLICATION_NONE || world->observers.margins->is_about[message->kind];
    return (Place){ step_now(world), !is_about };
}

/* Divides a batch among the cells as batch_count_sent() does.  Returns true if one of its publications counts. */
static bool batch_add(const World *world, const Message *batch, Place place, const CostCounts *all)
{
    uint32_t count = batch_length(batch);
    BatchWeights weights = batch_weights(world, batch);

    bool counts = false;
    for (uint32_t i = 0; i < count; i++) {
        const PublicationState *publication = &world->publications[batch_publication(batch, i)];
        if (!publication->counted)
            continue;

        double weight = (double)batch_weight(weights, publication->public.size);
        CostCounts share = { 0 };
        share.sent[1] = share.payload = counts ? 0 : all->sent[1];
        share.bytes[1] = (uint64_t)llround((double)(int64_t)all->bytes[1] * weight / (double)weights.total);
        cell_add(world, publication, place, &share);
        counts = true;
    }
    return counts;
}

/* The part of a message that is about publications of the warm-up, from 0 to 1. */
static double warmup_share(const World *world, const Message *message)
{
    if (!world->publishing->has_warmup)
        return 0;
    if (message->publication != PUBLICATION_NONE)
        return !world->publications[message->publication].counted;

    BatchWeights weights = batch_weights(world, message);
    uint64_t early = 0;
    for (uint32_t i = 0, count = batch_length(message); i < count; i++) {
        const PublicationState *publication = &world->publications[batch_publication(message, i)];
        early += publication->counted ? 0 : batch_weight(weights, publication->public.size);
    }
    return (double)early / (double)weights.total;
}

/* `bytes` is negative for a message that is taken back. */
static uint64_t bytes_share(uint64_t bytes, double share)
{
    return (uint64_t)(int64_t)((double)(int64_t)bytes * share);
}

static const Place warmup_place = { STEP_STREAM, false };

void margin_warmup_sent(World *world, NodeId from, const Message *message, int copies, uint64_t bytes)
{
    double share = warmup_share(world, message);
    if (share == 0)
        return;

    uint32_t payload = message->flags & MESSAGE_PAYLOAD;
    CostCounts more = { 0 };
    more.sent[payload] = share == 1 ? (uint64_t)copies : 0;
    more.bytes[payload] = bytes_share(bytes, share);
    node_add(world, from, warmup_place, &more);
    world->observers.margins->warmup_payload[from] += (uint32_t)more.sent[MESSAGE_PAYLOAD];
}

NodeLoad measured_load(const World *world, NodeId node)
{
    const Margins *margins = world->observers.margins;
    NodeLoad load = world->load[node];
    if (margins && margins->warmup_payload)
        load.payload -= margins->warmup_payload[node];
    return load;
}

void margin_sent(World *world, NodeId from, const Message *message, int copies, uint64_t bytes)
{
    double early = warmup_share(world, message);
    if (early == 1)
        return;

    Place place = place_of(world, message);
    uint32_t payload = message->flags & MESSAGE_PAYLOAD;
    CostCounts more = { 0 };
    more.sent[payload] = (uint64_t)copies;
    more.bytes[payload] = bytes;

    if (message->publication != PUBLICATION_NONE) {
        more.payload = more.sent[1];
        cell_add(world, &world->publications[message->publication], place, &more);
    } else if (may_be_batch(message) && batch_add(world, message, place, &more)) {
        more.payload = more.sent[1];
    } else if (charged_publication(world, message)) {
        cell_add(world, charged_publication(world, message), place, &more);
    }

    more.bytes[payload] -= bytes_share(bytes, early);
    if (more.payload)
        more.copies = copies * copies_in_message(world, message);
    node_add(world, from, place, &more);
}

void margin_segments(World *world, const Message *message, uint64_t bytes)
{
    uint64_t early = bytes_share(bytes, warmup_share(world, message));
    if (early)
        part_add(world, PART_ALL, warmup_place, &(CostCounts){ .segment_bytes = early });
    if (world_is_in_margin(world))
        part_add(world, PART_ALL, place_of(world, message), &(CostCounts){ .segment_bytes = bytes - early });
}

void margin_copies(World *world, int64_t parts)
{
    counts_at(world, PART_ALL, step_now(world))->about.copies += parts;
}

/* ---- deliveries ---- */

void margin_reached(World *world, const PublicationState *publication, NodeId node)
{
    StepCounts *counts = counts_at(world, PART_ALL, step_now(world));
    if (!availability_changes(world) || own_node_up_during(world, node, publication->public.published, world->now))
        counts->spreads = true;
    else
        counts->refills = true;
}

void margin_delivered(World *world, const PublicationState *publication, Delivery delivery)
{
    Place place = { step_now(world), false };
    CostCounts more = { .deliveries = 1, .delivered = delivery.expected, .useful = publication_bytes(publication) };
    cell_add(world, publication, place, &more);
    node_add(world, delivery.node, place, &more);
    if (delivery.stayed)
        return;

    StepCounts *counts = counts_at(world, PART_ALL, place.step);
    counts->caught_up++;
    counts->caught_up_bytes += more.useful;
}

/* ---- the module ---- */

/* Sets the times of the first and the last publication that count.  Returns how many different times they have. */
static uint32_t stream_find(const World *world, SimTime *first, SimTime *last)
{
    uint32_t instants = 0;
    for (uint32_t i = 0; i < world->publishing->planned_count; i++) {
        const PublicationState *publication = &world->publications[i];
        SimTime time = publication->public.published;
        if (!publication->counted || (instants && time == *last))
            continue;

        if (instants++ == 0)
            *first = time;
        *last = time;
    }
    return instants;
}

static void margins_prepare(World *world)
{
    SimTime first = 0, last = 0;
    uint32_t instants = stream_find(world, &first, &last);
    bool has_window = world->scenario->settings.cost_window == COST_WINDOW_STREAM && instants && last <= world->end;
    if (world->real || (!has_window && !world->publishing->has_warmup))
        return;

    Margins *margins = world->observers.margins = world_new(world, Margins, 1);
    margins->steps = world_array_new(world, MarginStep);
    step_add(margins->steps, world->warmup, false);
    step_add(margins->steps, first, false);
    margins->part_count = part_of_cell(world, world->observers.subtotals->workloads * world->group_count);
    margins->counts = world_new(world, StepCounts **, margins->part_count);

    if (world->publishing->has_warmup)
        margins->warmup_payload = world_new(world, uint32_t, world->nodes);
    if (!has_window)
        return;

    margins->stream_end = last + MIN((last - first) / MAX(instants - 1, 1), SIM_NEVER - last);
    tail_plan(world, margins, last);

    const MessageKind *kind;
    for (unsigned i = 0; (kind = declared_message_kind(world->scenario->protocol.variant, i)); i++)
        margins->is_about[message_kind_number(kind)] = kind->kind & ABOUT_PUBLICATIONS;

    world->watched.margins = true;
    world->watched.first_publication = first;
    world->watched.last_publication = last;
}

static void margins_divide(World *whole, World *shard)
{
    if (!whole->observers.margins)
        return;

    Margins *margins = shard->observers.margins = world_copy(shard, whole->observers.margins);
    margins->counts = world_new(shard, StepCounts **, margins->part_count);
}

static void step_counts_add(StepCounts *sum, const StepCounts *more)
{
    cost_counts_add(&sum->background, &more->background);
    cost_counts_add(&sum->about, &more->about);
    sum->caught_up += more->caught_up;
    sum->caught_up_bytes += more->caught_up_bytes;
    sum->spreads |= more->spreads;
    sum->refills |= more->refills;
}

static void margins_add(World *whole, const World *shard)
{
    const Margins *own = shard->observers.margins;
    for (uint32_t part = 0; own && part < own->part_count; part++)
        for (guint step = 0; own->counts[part] && step < own->steps->len; step++)
            if (own->counts[part][step])
                step_counts_add(counts_at(whole, part, step), own->counts[part][step]);
}

const Module module_margins = { .prepare = margins_prepare, .divide = margins_divide, .add_last = margins_add };
