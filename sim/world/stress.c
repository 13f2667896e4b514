/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/stress.h"

#include "core/memory.h"
#include "world/modules.h"

typedef struct Stretches {
    SimTime **direct;           /* direct[s][v]: latency from source s to node v, ns; 0 or NULL: not computed yet */
    uint32_t free;              /* number of arrays direct[s] that may still be allocated (see STRETCH_MEMORY) */
} Stretches;

bool stress_recorded(const Scenario *scenario, int when)
{
    enum { SMALL = 10000 };
    return when == RECORD_ALWAYS || (when == RECORD_SMALL && scenario->nodes <= SMALL);
}

static void stress_prepare(World *world)
{
    const Record *record = &world->scenario->record;
    if (stress_recorded(world->scenario, record->stretch)) {
        world->stretches = g_new(Stretches, 1);
        uint32_t free = (uint32_t)(STRETCH_MEMORY / sizeof(SimTime) / world->nodes);
        *world->stretches = (Stretches){ big_new(world->nodes, sizeof(SimTime *)), free };
    }
    if (stress_recorded(world->scenario, record->stress) && world->network->path)
        world->physical_links = world->network->links(world->network_state);
}

static void stress_free(World *world)
{
    if (!world->stretches) return;
    for (NodeId v = 0; v < world->nodes; v++) big_free(world->stretches->direct[v], world->nodes, sizeof(SimTime));
    big_free(world->stretches->direct, world->nodes, sizeof(SimTime *));
    g_free(world->stretches);
}

/* The latency from a source to a node.  It is stored, because some networks take long to compute it. */
static SimTime direct_latency(const World *world, NodeId source, NodeId node)
{
    Stretches *stretches = world->stretches;
    SimTime **direct = &stretches->direct[source];
    if (!*direct && !stretches->free) return world_latency(world, source, node);
    if (!*direct) *direct = big_new(world->nodes, sizeof(SimTime)), stretches->free--;
    if (!(*direct)[node]) (*direct)[node] = world_latency(world, source, node);
    return (*direct)[node];
}

void stretch_count(World *world, Deliveries *part, NodeId source, NodeId node, SimTime latency)
{
    if (!world->stretches) return;
    SimTime direct = direct_latency(world, source, node);
    if (direct <= 0) return;                    /* avoids a division by 0 */
    double stretch = (double)latency * 1e9 / (double)direct + 0.5;
    histogram_add(&part->stretch, (uint64_t)MIN(stretch, 0x1p62));
}

static void count_link(void *copies, uint32_t link) { ((uint32_t *)copies)[link]++; }

void stress_count(World *world, const Hop *hop, const Message *message)
{
    for (uint32_t i = 0; may_be_batch(message) && i < batch_length(message); i++)
        stress_count(world, hop, &(Message){ .publication = batch_publication(message, i), .flags = MESSAGE_PAYLOAD });
    if (!(message->flags & MESSAGE_PAYLOAD) || message->publication == PUBLICATION_NONE) return;
    PublicationState *publication = &world->publications[message->publication];
    if (!publication->counted || publication->evaluated) return;
    if (!publication->copies) publication->copies = big_new(world->physical_links, sizeof *publication->copies);
    world->network->path(world->network_state, world_place(world, hop->from), world_place(world, hop->to), count_link,
                         publication->copies);
}

void stress_add(World *world, PublicationState *whole, PublicationState *own)
{
    if (!own->copies) return;
    if (!whole->copies) whole->copies = big_new(world->physical_links, sizeof *whole->copies);
    for (uint32_t i = 0; i < world->physical_links; i++) whole->copies[i] += own->copies[i];
    big_free(g_steal_pointer(&own->copies), world->physical_links, sizeof(uint32_t));
}

void stress_count_publication(World *world, PublicationState *publication)
{
    Observation *seen = &world->seen;
    if (!publication->copies) return;
    for (uint32_t i = 0; i < world->physical_links; i++) {
        if (!publication->copies[i]) continue;
        seen->stressed++;
        seen->stress += publication->copies[i];
        seen->stress_most = MAX(seen->stress_most, publication->copies[i]);
    }
    big_free(g_steal_pointer(&publication->copies), world->physical_links, sizeof(uint32_t));
}

static Needs stress_needs(const World *world) { return (Needs){ .channel = world->physical_links > 0 }; }
static void stress_divide(World *whole, World *shard) { stress_prepare(shard); }

const Module module_stress = { .prepare = stress_prepare, .needs = stress_needs, .divide = stress_divide,
                               .free_shard = stress_free, .free = stress_free };
