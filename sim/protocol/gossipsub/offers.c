/* SPDX-License-Identifier: GPL-3.0-or-later */
/* graft-at-once: when the subscriptions of a peer arrive, it is offered to the mesh of each topic.
 *
 * With many groups, few of the meshes can take it.  So the node keeps a queue of these for each peer, sorted by the
 * end of the backoff.  A queue has at least the vacancies of its peer; it may have former ones too. */
#include <stdlib.h>

#include "core/compare.h"
#include "core/plain.h"
#include "protocol/gossipsub/deployed.h"

typedef struct {
    SimTime due; /* the peer cannot be grafted before this time */
    Topic *topic;
} Offer;

typedef struct {
    Offer *heap; /* a binary heap, the earliest first */
    uint32_t count, room;
} Queue;

static void queue_push(Queue *queue, Offer offer)
{
    if (queue->count == queue->room) {
        queue->room = 2 * queue->room + 1;
        queue->heap = g_renew(Offer, queue->heap, queue->room);
    }

    uint32_t at = queue->count++;
    for (; at && offer.due < queue->heap[(at - 1) / 2].due; at = (at - 1) / 2)
        queue->heap[at] = queue->heap[(at - 1) / 2];
    queue->heap[at] = offer;
}

static Offer queue_pop(Queue *queue)
{
    Offer *heap = queue->heap;
    Offer first = heap[0];
    Offer last = heap[--queue->count];

    uint32_t at = 0;
    for (uint32_t child = 1; child < queue->count; child = 2 * at + 1) {
        if (child + 1 < queue->count && heap[child + 1].due < heap[child].due)
            child++;
        if (last.due <= heap[child].due)
            break;

        heap[at] = heap[child];
        at = child;
    }
    heap[at] = last;
    return first;
}

/* True if the mesh would take the peer, apart from its backoff, its score and its connection. */
static bool is_vacancy(const Router *r, const Topic *topic, const Seat *seat)
{
    return topic->joined && topic->mesh_count < r->config->d_low && !seat->in_mesh && !seat->away;
}

static int by_group(const void *a, const void *b)
{
    const Offer *x = a, *y = b;
    return compare_u32(&x->topic->group, &y->topic->group);
}

void offers_add(const Router *r, Topic *topic, Seat *seat)
{
    if (!r->state->offers.count || seat->is_queued || !is_vacancy(r, topic, seat))
        return;

    Queue *queue = map_find(&r->state->offers, seat->node);
    if (!queue)
        return;

    queue_push(queue, (Offer){ mesh_backoff_end(r, seat), topic });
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

static void due_offers_make(const Router *r, Queue *queue, const Peer *peer)
{
    uint32_t count = 0;
    g_autofree Offer *due = NULL;
    while (queue->count && queue->heap->due <= r->now) {
        if (!due)
            due = g_new(Offer, queue->count);
        due[count++] = queue_pop(queue);
    }

    if (count > 1)
        qsort(due, count, sizeof *due, by_group);
    for (uint32_t i = 0; i < count; i++)
        offer_make(r, due[i].topic, peer);
}

void offers_make(const Router *r, Peer *peer)
{
    enum { FEW = 4 };
    State *state = r->state;
    Queue *queue = map_find(&state->offers, peer->node);
    if (queue) {
        if (peer->connected && peer_reaches(r, peer, 0))
            due_offers_make(r, queue, peer);
        return;
    }

    /* A sybil needs no vacancy. */
    if (state->any_changes && state->topic_count > FEW && !state->sybil && !plain_path)
        map_set(&state->offers, peer->node, g_new0(Queue, 1));

    for (uint32_t t = 0; t < state->topic_count; t++)
        if (state->topics[t].joined)
            offer_make(r, state->topics[t].topic, peer);
}

void offers_forget(State *state, const Peer *peer)
{
    Queue *queue = map_find(&state->offers, peer->node);
    if (!queue)
        return;

    g_free(queue->heap);
    g_free(queue);
    map_remove(&state->offers, peer->node);
}
