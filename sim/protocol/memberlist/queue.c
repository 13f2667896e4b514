/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "protocol/memberlist/queue.h"

#include "core/memory.h"

/* Returns the number of broadcasts of a level that come before one of this size and serial. */
static uint32_t place_of(const BroadcastLevel *level, uint32_t size, uint64_t serial)
{
    uint32_t low = 0, high = level->count;
    for (uint32_t at = high - 1; low < high; at = low + (high - low) / 2) {
        const Broadcast *other = level->list[at];
        if (other->size < size || (other->size == size && other->serial < serial))
            low = at + 1;
        else
            high = at;
    }
    return low;
}

static void level_add(BroadcastQueue *queue, Broadcast *broadcast)
{
    if (broadcast->sent == queue->level_count) {
        list_grow(queue->levels, queue->level_count, queue->level_capacity);
        queue->levels[queue->level_count++] = (BroadcastLevel){ 0 };
    }

    BroadcastLevel *level = &queue->levels[broadcast->sent];
    uint32_t at = place_of(level, broadcast->size, broadcast->serial);
    list_insert(level->list, level->count, level->capacity, at);
    level->list[at] = broadcast;
}

static void insert(BroadcastQueue *queue, Broadcast *broadcast)
{
    broadcast->serial = queue->serial++;
    level_add(queue, broadcast);
    queue->count++;
}

/* Frees a broadcast that is no longer in a level.  Only a queue of news has the table `about`. */
static void finish(Node *self, BroadcastQueue *queue, Broadcast *broadcast)
{
    if (queue->about)
        g_hash_table_remove(queue->about, GUINT_TO_POINTER(broadcast->news.node));
    else
        node_release(self, broadcast->item.publication);
    queue->count--;
    g_free(broadcast);
}

void broadcasts_add_news(BroadcastQueue *queue, MemberNews news, uint32_t size)
{
    if (!queue->about)
        queue->about = g_hash_table_new(NULL, NULL);

    Broadcast *broadcast = g_hash_table_lookup(queue->about, GUINT_TO_POINTER(news.node));
    if (broadcast) {
        BroadcastLevel *level = &queue->levels[broadcast->sent];
        uint32_t at = place_of(level, broadcast->size, broadcast->serial);
        list_remove(level->list, level->count, at);
        queue->count--;
    } else {
        broadcast = g_new(Broadcast, 1);
        g_hash_table_insert(queue->about, GUINT_TO_POINTER(news.node), broadcast);
    }

    *broadcast = (Broadcast){ .size = size, .news = news };
    insert(queue, broadcast);
}

void broadcasts_add_publication(Node *self, BroadcastQueue *queue, const Message *publication)
{
    Broadcast *broadcast = g_new(Broadcast, 1);
    *broadcast = (Broadcast){ .size = node_publication(self, publication->publication)->size,
                              .item = { publication->publication, publication->hops } };
    node_hold(self, publication->publication);
    insert(queue, broadcast);
}

static bool has_room(const Compound *packet, uint32_t overhead)
{
    return packet->room > overhead && packet->news_count + packet->item_count + 1 < PARTS_MOST;
}

void broadcasts_take(Node *self, BroadcastQueue *queue, Compound *packet, uint32_t overhead, uint32_t limit)
{
    Broadcast *taken[PARTS_MOST];
    uint32_t count = 0;

    for (uint32_t sent = 0; sent < queue->level_count && count < queue->count && has_room(packet, overhead);) {
        BroadcastLevel *level = &queue->levels[sent];
        uint32_t fitting = place_of(level, (uint32_t)packet->room - overhead, UINT64_MAX);
        if (!fitting) {
            sent++;
            continue;
        }

        Broadcast *next = taken[count++] = level->list[fitting - 1];
        list_remove(level->list, level->count, fitting - 1);
        packet->room -= next->size + overhead;
        if (queue->about)
            packet->news[packet->news_count++] = next->news;
        else
            packet->items[packet->item_count++] = next->item;
    }

    for (uint32_t i = count; i-- > 0;) {
        if (!queue->about)
            node_hold(self, taken[i]->item.publication);
        if (++taken[i]->sent < limit)
            level_add(queue, taken[i]);
        else
            finish(self, queue, taken[i]);
    }
}

void broadcasts_clear(Node *self, BroadcastQueue *queue)
{
    for (uint32_t sent = 0; sent < queue->level_count; sent++) {
        const BroadcastLevel *level = &queue->levels[sent];
        for (uint32_t i = 0; i < level->count; i++)
            finish(self, queue, level->list[i]);
        g_free((void *)level->list);
    }

    g_clear_pointer(&queue->levels, g_free);
    queue->level_count = queue->level_capacity = 0;
    g_clear_pointer(&queue->about, g_hash_table_unref);
}
