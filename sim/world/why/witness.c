/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/why/witness.h"

#include <math.h>
#include <string.h>

#include "core/memory.h"
#include "world/batches.h"
#include "world/modules.h"
#include "world/transport/access.h"

const char *cause_name(int cause)
{
    static const char *const names[] = {
        [DROP_LOSS] = "loss", [DROP_NODE_DOWN] = "node_down", [DROP_LINK_CUT] = "link_cut",
        [DROP_NO_ROUTE] = "no_route", [DROP_PARTITION] = "partition", [DROP_WITHHELD] = "withheld",
        [DROP_QUEUE_FULL] = "queue_full", [DROP_CARRIER] = "carrier", [CAUSE_NEVER_SENT] = "never_sent",
        [CAUSE_TOO_LATE] = "too_late", [CAUSE_RUN_ENDED] = "run_ended",
    };
    return names[cause];
}

Witness *witness_new(const WhyQuestion *question, uint64_t memory)
{
    Witness *witness = g_new(Witness, 1);
    *witness = (Witness){
        .question = question, .memory = memory, .listed = question->node,
        .watched = g_array_new(FALSE, FALSE, sizeof(Watched)), .copies = g_array_new(FALSE, FALSE, sizeof(Listed)),
        .by_origin = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
        .drop_times = g_hash_table_new_full(NULL, NULL, NULL, g_free),
        .under_way = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_queue_free),
    };
    return witness;
}

void witness_free(Witness *witness)
{
    for (guint i = 0; i < witness->watched->len; i++) {
        big_free(g_array_index(witness->watched, Watched, i).sights, witness->nodes, sizeof(Sight));
        big_free(g_array_index(witness->watched, Watched, i).delivered, witness->nodes, sizeof(SimTime));
    }
    g_array_unref(witness->watched);
    g_array_unref(witness->copies);
    g_hash_table_unref(witness->by_origin);
    g_hash_table_unref(witness->under_way);
    g_hash_table_unref(witness->drop_times);
    g_free(witness->created);
    g_free(witness);
}

static Needs needs(const World *world)
{
    const Witness *witness = world->witness;
    bool lists = witness && witness->listed != NODE_NONE;
    return (Needs){ .channel = lists || (witness && witness->ideal), .every_copy = lists };
}

const Module module_witness = { .needs = needs };

/* ---- the publications ---- */

void witness_sources(World *world)
{
    const World *real = world->witness->real;
    GArray *planned = world->publishing->planned;
    if (!real) return;
    g_autoptr(GHashTable) sources = g_hash_table_new_full(g_int64_hash, g_int64_equal, g_free, NULL);
    for (uint32_t i = 0; i < real->publishing->planned_count; i++) {
        PublicationState *publication = &real->publications[i];
        gint64 key = (gint64)publication->workload << 32 | publication->public.number;
        g_hash_table_insert(sources, g_memdup2(&key, sizeof key), &publication->public.source);
    }
    for (guint i = 0; i < planned->len; i++) {
        PublicationState *publication = &g_array_index(planned, PublicationState, i);
        gint64 key = (gint64)publication->workload << 32 | publication->public.number;
        const NodeId *source = g_hash_table_lookup(sources, &key);
        if (source) publication->public.source = *source;
    }
}

/* Returns a text that is equal for the same publication in both runs. */
static char *origin_of(const World *world, uint32_t index)
{
    const PublicationState *publication = &world->publications[index];
    const PublicationState *whole = publication->block ? &world->publications[publication->block - 1] : publication;
    if (publication->block)
        return g_strdup_printf("%u %u packet %u", whole->workload, whole->public.number, index - whole->first);
    if (whole->workload < world->scenario->workloads->len)
        return g_strdup_printf("%u %u", whole->workload, whole->public.number);
    return g_strdup_printf("node %u %u", whole->public.source, world->witness->created[whole->public.source]++);
}

static bool is_asked(const World *world, const PublicationState *publication)
{
    const WhyQuestion *question = world->witness->question;
    if (publication->block) publication = &world->publications[publication->block - 1];
    bool created = publication->workload == world->scenario->workloads->len;
    if (!publication->counted || publication->public.published > world->end) return false;
    if (question->workload && strcmp(question->workload, publication_origin(world, publication)) != 0) return false;
    /* The numbers of the publications that a protocol creates differ between the two runs. */
    return question->publication == PUBLICATION_NONE || question->publication == publication->public.number ||
           (created && world->witness->real);
}

static void watch_next(const World *world)
{
    Witness *witness = world->witness;
    uint32_t index = witness->watched->len, nodes = witness->nodes = world->nodes;
    const PublicationState *publication = &world->publications[index];
    if (!witness->created) witness->created = g_new0(uint32_t, nodes);
    char *origin = origin_of(world, index);
    guint twin = witness->ideal ? GPOINTER_TO_UINT(g_hash_table_lookup(witness->ideal->by_origin, origin)) : 0;
    g_hash_table_insert(witness->by_origin, origin, GUINT_TO_POINTER(index + 1));
    Watched watched = { .twin = twin ? twin - 1 : PUBLICATION_NONE };
    uint64_t bytes = (uint64_t)nodes * (sizeof(Sight) + sizeof(SimTime));
    bool asked = is_asked(world, publication);
    witness->exhausted |= asked && bytes > witness->memory;
    if (asked && !witness->exhausted) {
        witness->memory -= bytes;
        watched.sights = big_new(nodes, sizeof(Sight));
        for (NodeId v = 0; v < nodes; v++) watched.sights[v] = (Sight){ .time = -1, .sender = NODE_NONE };
        watched.sights[publication->public.source].time = publication->public.published;
        if (twin) watched.ideal = g_array_index(witness->ideal->watched, Watched, twin - 1).sights;
        if (!publication->block && !witness->real)
            watched.delivered = memset(big_new(nodes, sizeof(SimTime)), 0xff, nodes * sizeof(SimTime));
    }
    g_array_append_val(witness->watched, watched);
}

const Watched *witness_watched(const World *world, uint32_t publication)
{
    while (G_UNLIKELY(world->witness->watched->len <= publication)) watch_next(world);
    return &g_array_index(world->witness->watched, Watched, publication);
}

/* ---- the list of copies ---- */

static bool is_listed(const Witness *witness, NodeId from, NodeId to)
{
    return to == witness->listed || (witness->follows && witness->follows[to] == from);
}

static GQueue *under_way(Witness *witness, NodeId from, NodeId to, uint32_t publication)
{
    g_autofree char *key = g_strdup_printf("%u %u %u", from, to, publication);
    GQueue *queue = g_hash_table_lookup(witness->under_way, key);
    if (!queue) g_hash_table_insert(witness->under_way, g_steal_pointer(&key), queue = g_queue_new());
    return queue;
}

static Copy *copy_at(const Witness *witness, gpointer index)
{
    return &g_array_index(witness->copies, Listed, GPOINTER_TO_UINT(index)).copy;
}

static SimTime sending_time(const World *world, NodeId from, NodeId to, const Message *message)
{
    const Station *up = world->access ? world->access->stages[STAGE_UPLOAD].stations : NULL;
    const Station *down = world->access ? world->access->stages[STAGE_DOWNLOAD].stations : NULL;
    double bits = 8e9 * ((double)message->size + (double)world->scenario->network.header);
    return (SimTime)fmin((up ? bits / up[from].rate : 0) + (down ? bits / down[to].rate : 0) + 0.5, 0x1p62);
}

/* Ends a listed copy.  Copies of one hop are alike: the oldest arrives, and one that is dropped at once is the
 * newest. */
static void copy_end_as(World *world, NodeId from, NodeId to, uint32_t publication, int end)
{
    GQueue *queue = under_way(world->witness, from, to, publication);
    if (!queue->length) return;
    bool newest = end != COPY_ARRIVED && copy_at(world->witness, queue->tail->data)->sent == world->now;
    Copy *copy = copy_at(world->witness, newest ? g_queue_pop_tail(queue) : g_queue_pop_head(queue));
    copy->end = end;
    copy->ended = world->now;
    if (end == DROP_NODE_DOWN) copy->down = bit_get(world->up, to) ? from : to;
}

/* ---- what the world reports ---- */

/* Returns the next watched publication whose payload a message carries, and sets *publication to its index; NULL after
 * the last.  *next is 0 before the first call. */
static const Watched *next_carried(const World *world, const Message *message, uint32_t *next, uint32_t *publication)
{
    if ((message->flags & (MESSAGE_PAYLOAD | MESSAGE_RESET)) != MESSAGE_PAYLOAD) return NULL;
    bool batch = may_be_batch(message);
    for (uint32_t count = batch ? batch_length(message) : 1; *next < count;) {
        *publication = batch ? batch_publication(message, *next) : message->publication;
        ++*next;
        const Watched *watched = witness_watched(world, *publication);
        if (watched->sights) return watched;
    }
    return NULL;
}

void witness_sent(World *world, NodeId from, NodeId to, const Message *message)
{
    Witness *witness = world->witness;
    const Watched *watched;
    for (uint32_t next = 0, publication; (watched = next_carried(world, message, &next, &publication));) {
        if (watched->ideal && watched->ideal[to].sender == from && watched->sights[to].passed < UINT16_MAX)
            watched->sights[to].passed++;
        if (!is_listed(witness, from, to)) continue;
        Listed listed = { { from, to, COPY_UNDER_WAY, NODE_NONE, world->now, -1, world_latency(world, from, to),
                            sending_time(world, from, to, message) }, publication };
        g_queue_push_tail(under_way(witness, from, to, publication), GUINT_TO_POINTER(witness->copies->len));
        g_array_append_val(witness->copies, listed);
    }
}

void witness_travels(World *world, NodeId from, NodeId to, const Message *message, SimTime duration)
{
    if (!is_listed(world->witness, from, to)) return;
    for (uint32_t next = 0, publication; next_carried(world, message, &next, &publication);) {
        GQueue *queue = under_way(world->witness, from, to, publication);
        if (queue->length) copy_at(world->witness, queue->head->data)->travelled = duration;
    }
}

void witness_dropped(World *world, NodeId from, NodeId to, const Message *message, int reason)
{
    const Watched *watched;
    for (uint32_t next = 0, publication; (watched = next_carried(world, message, &next, &publication));) {
        Sight *sight = &watched->sights[to];
        if (is_listed(world->witness, from, to)) copy_end_as(world, from, to, publication, reason);
        if (!watched->ideal || watched->ideal[to].sender != from) continue;
        sight->passed -= sight->passed > 0;
        if (sight->drop) continue;
        sight->drop = (uint8_t)(reason + 1);
        sight->sender_down = bit_get(world->up, to);
        if (reason == DROP_NODE_DOWN)
            g_hash_table_insert(world->witness->drop_times, sight, g_memdup2(&world->now, sizeof world->now));
    }
}

void witness_arrived(World *world, NodeId from, NodeId to, const Message *message)
{
    if (!bit_get(world->up, to)) return;
    const Watched *watched;
    for (uint32_t next = 0, publication; (watched = next_carried(world, message, &next, &publication));) {
        Sight *sight = &watched->sights[to];
        if (sight->time < 0) sight->time = world->now, sight->sender = from;
        if (is_listed(world->witness, from, to)) copy_end_as(world, from, to, publication, COPY_ARRIVED);
    }
}

void witness_delivered(World *world, const PublicationState *publication, NodeId node)
{
    const Watched *watched = witness_watched(world, (uint32_t)(publication - world->publications));
    if (!watched->sights) return;
    world->witness->last_delivery = MAX(world->witness->last_delivery, world->now);
    if (watched->delivered && watched->delivered[node] < 0) watched->delivered[node] = world->now;
}

/* ---- going on after the end ---- */

static bool is_under_way(const World *world)
{
    for (uint32_t i = 0; i < world->bodies.size; i++) {
        const Message *message = &world->bodies.list[i].message;
        if (!world->bodies.list[i].copies) continue;
        uint32_t next = 0, publication;
        if (next_carried(world, message, &next, &publication)) return true;
    }
    return false;
}

/* True if a member lacks a publication that a message or a node still has in use. */
static bool is_awaited(const World *world)
{
    for (uint32_t i = 0; i < world->publication_count; i++) {
        const PublicationState *publication = &world->publications[i];
        if (witness_watched(world, i)->sights && !publication->block && publication->in_use &&
            publication->delivered < publication->expected) return true;
    }
    return false;
}

void witness_run(World *world)
{
    const SimTime patience = 2 * SIM_S, longest = 3600 * SIM_S;     /* timers get some time to send a copy, too */
    world_start_all(world);
    if (world->ipc) ipc_settle(world->ipc);
    world_advance(world, world->end);
    for (SimTime more = 0; is_awaited(world) && more < MIN(longest, SIM_NEVER - world->end - longest);) {
        if (!is_under_way(world) && world->end + more >= MAX(world->witness->last_delivery, world->end) + patience)
            break;
        more += MAX(more / 4, 100 * SIM_MS);
        world_advance(world, world->end + more);
    }
}
