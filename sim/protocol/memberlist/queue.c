/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "protocol/memberlist/queue.h"

static gint by_turn(gconstpointer a, gconstpointer b)
{
    const Broadcast *x = a, *y = b;
    if (x->sent != y->sent) return x->sent < y->sent ? -1 : 1;
    if (x->size != y->size) return x->size > y->size ? -1 : 1;
    return (x->serial < y->serial) - (x->serial > y->serial);
}

static void insert(BroadcastQueue *queue, Broadcast *broadcast)
{
    if (!queue->order) queue->order = g_tree_new(by_turn);
    broadcast->serial = queue->serial++;
    g_tree_insert(queue->order, broadcast, NULL);
    queue->count++;
}

/* Frees a broadcast that is no longer in `order`.  Only a queue of news has the table `about`. */
static void finish(Node *self, BroadcastQueue *queue, Broadcast *broadcast)
{
    if (queue->about) g_hash_table_remove(queue->about, GUINT_TO_POINTER(broadcast->news.node));
    else node_release(self, broadcast->item.publication);
    queue->count--;
    g_free(broadcast);
}

void broadcasts_add_news(BroadcastQueue *queue, MemberNews news, uint32_t size)
{
    if (!queue->about) queue->about = g_hash_table_new(NULL, NULL);
    Broadcast *broadcast = g_hash_table_lookup(queue->about, GUINT_TO_POINTER(news.node));
    if (broadcast) {
        g_tree_remove(queue->order, broadcast);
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

/* Returns the first broadcast of at most `room` bytes that has been sent at least `sent` times; NULL if there is none. */
static Broadcast *first_fitting(const BroadcastQueue *queue, uint32_t sent, uint32_t room)
{
    Broadcast bound = { .sent = sent, .size = room, .serial = UINT64_MAX };
    for (GTreeNode *at; (at = g_tree_lower_bound(queue->order, &bound)); ) {
        Broadcast *found = g_tree_node_key(at);
        if (found->size <= room) return found;
        bound.sent = found->sent;
    }
    return NULL;
}

void broadcasts_take(Node *self, BroadcastQueue *queue, Compound *packet, uint32_t overhead, uint32_t limit)
{
    Broadcast *taken[PARTS_MOST];
    uint32_t count = 0;
    while (queue->count && packet->room > overhead && packet->news_count + packet->item_count + 1 < PARTS_MOST) {
        Broadcast *next = first_fitting(queue, count ? taken[count - 1]->sent : 0, (uint32_t)packet->room - overhead);
        if (!next) break;
        g_tree_remove(queue->order, next);
        packet->room -= next->size + overhead;
        if (queue->about) packet->news[packet->news_count++] = next->news;
        else packet->items[packet->item_count++] = next->item;
        taken[count++] = next;
    }
    for (uint32_t i = 0; i < count; i++) {
        if (!queue->about) node_hold(self, taken[i]->item.publication);
        if (++taken[i]->sent < limit) g_tree_insert(queue->order, taken[i], NULL);
        else finish(self, queue, taken[i]);
    }
}

void broadcasts_clear(Node *self, BroadcastQueue *queue)
{
    while (queue->count) {
        Broadcast *first = g_tree_node_key(g_tree_node_first(queue->order));
        g_tree_remove(queue->order, first);
        finish(self, queue, first);
    }
    g_clear_pointer(&queue->order, g_tree_unref);
    g_clear_pointer(&queue->about, g_hash_table_unref);
}
