/* SPDX-License-Identifier: GPL-3.0-or-later */
/* graft-at-once: when the subscriptions of a peer arrive, it is offered to the mesh of each topic.
 *
 * With many groups, few of the meshes can take it.  So the node keeps a queue of these for each peer, sorted by the
 * end of the backoff.  A queue has at least the vacancies of its peer; it may have former ones too.
 *
 * A queue is a Heap.  The `key` of an item is the end of the backoff, and its `low` is the group. */
#include <stdlib.h>

#include "core/compare.h"
#include "core/plain.h"
#include "graph/heap.h"
#include "protocol/gossipsub/deployed.h"

/* True if the mesh would take the peer, apart from its backoff, its score and its connection. */
static bool is_vacancy(const Router *r, const Topic *topic, const Seat *seat)
{
    return topic->joined && topic->mesh_count < r->config->d_low && !seat->in_mesh && !seat->away;
}

void offers_add(const Router *r, Topic *topic, Seat *seat)
{
    if (!r->state->offers.count || seat->is_queued || !is_vacancy(r, topic, seat))
        return;

    Heap *queue = map_find(&r->state->offers, seat->node);
    if (!queue)
        return;

    heap_push(queue, (HeapItem){ .key = mesh_backoff_end(r, seat), .low = topic->group });
    seat->is_queued = true;
}

void offers_add_all(const Router *r, Topic *topic)
{
    for (uint32_t s = 0; r->state->offers.count && s < topic->seat_count; s++)
        offers_add(r, topic, &topic->seats[s]);
}

static void offer_make(const Router *r, Topic *topic, const Peer *peer)
{
    Seat *seat = topic_seat(topic, peer->node);
    if (!seat)
        return;

    seat->is_queued = false;
    if (topic->joined)
        mesh_offer(r, topic, seat);
    offers_add(r, topic, seat);
}

static void due_offers_make(const Router *r, Heap *queue, const Peer *peer)
{
    if (!queue->count || queue->items->key > r->now)
        return;

    uint32_t count = 0;
    g_autofree uint32_t *groups = g_new(uint32_t, queue->count);
    for (HeapItem due; queue->count && queue->items->key <= r->now && heap_pop(queue, &due);)
        groups[count++] = due.low;

    qsort(groups, count, sizeof *groups, compare_u32);
    for (uint32_t i = 0; i < count; i++)
        offer_make(r, topics_find(r->state, groups[i]), peer);
}

void offers_make(const Router *r, Peer *peer)
{
    enum { FEW = 4 };
    State *state = r->state;
    Heap *queue = map_find(&state->offers, peer->node);
    if (queue) {
        if (peer->connected && peer_reaches(r, peer, 0))
            due_offers_make(r, queue, peer);
        return;
    }

    /* A sybil needs no vacancy. */
    if (state->any_changes && state->topic_count > FEW && !state->sybil && !plain_path)
        map_set(&state->offers, peer->node, g_new0(Heap, 1));

    for (uint32_t t = 0; t < state->topic_count; t++)
        if (state->topics[t].joined)
            offer_make(r, state->topics[t].topic, peer);
}

void offers_forget(State *state, const Peer *peer)
{
    Heap *queue = map_find(&state->offers, peer->node);
    if (!queue)
        return;

    heap_clear(queue);
    g_free(queue);
    map_remove(&state->offers, peer->node);
}
