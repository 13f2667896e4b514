/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Prefetches the node state for an upcoming event.  The first call loads the tables that the event will search, and the
 * second call loads the entries that it will find. */
#include "protocol/gossipsub/deployed.h"

enum { TOPICS_FEW = 12 };

/* The publication whose entry the event uses, or PUBLICATION_NONE. */
static uint32_t publication_of(const Upcoming *event)
{
    const Message *message = event->message;
    if (message)
        return message->kind == IDONTWANT ? (uint32_t)message->word : message->publication;
    return event->tag % (1 << TIMER_BITS) == TIMER_VALIDATED ? event->tag >> TIMER_BITS : PUBLICATION_NONE;
}

static unsigned tables_fetch(const State *state, const Upcoming *event)
{
    const Message *message = event->message;
    uint32_t publication = publication_of(event);

    line_fetch(&state->seen);
    if (publication != PUBLICATION_NONE)
        map_fetch(&state->entries, publication);
    if (!message || message->kind != IDONTWANT)
        memory_fetch(state->topics, MIN(state->topic_count, TOPICS_FEW) * sizeof(TopicRow));

    if (!message)
        return FETCH_AGAIN | FETCH_SENDS | FETCH_RANDOM;
    peers_fetch(state, event->from);
    return FETCH_AGAIN | (message->kind == PUBLISH ? FETCH_SENDS : 0);
}

static void items_fetch(const State *state, const Upcoming *event)
{
    const Message *message = event->message;
    uint32_t publication = publication_of(event);
    const CacheEntry *entry = publication != PUBLICATION_NONE ? map_find(&state->entries, publication) : NULL;
    if (entry)
        memory_fetch(entry, sizeof *entry);

    if (!message) {
        for (uint32_t t = 0; state->topic_count <= TOPICS_FEW && t < state->topic_count; t++)
            memory_fetch(state->topics[t].topic, sizeof(Topic));
        return;
    }

    uint32_t at = peers_below(state, event->from);
    if (at < state->peer_count)
        line_fetch(peer_at(state, at));

    if (message->kind != PUBLISH && message->kind != GRAFT && message->kind != PRUNE)
        return;
    const Topic *topic = topics_joined(state, (uint32_t)message->word);
    if (topic)
        memory_fetch(topic, sizeof *topic);
}

unsigned gossipsub_fetch(const Upcoming *event)
{
    if (!event->again)
        return tables_fetch(event->state, event);
    items_fetch(event->state, event);
    return 0;
}
