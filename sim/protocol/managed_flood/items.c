/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The publications for which a node of the managed flood still has something to do. */
#include "core/memory.h"
#include "protocol/managed_flood/managed_flood.h"

static Items *items_of(Node *self)
{
    return &((FloodState *)node_state(self))->items;
}

Item *item_find(Node *self, uint32_t publication)
{
    const Items *items = items_of(self);
    guint number = GPOINTER_TO_UINT(map_find(&items->by_publication, publication));
    return number ? &items->list[number - 1] : NULL;
}

static Item *item_create(Node *self, uint32_t publication)
{
    Items *items = items_of(self);
    if (!items->free) {
        list_grow(items->list, items->count, items->capacity);
        items->list[items->count++] = (Item){ 0 };
        items->free = items->count;
    }

    Item *item = &items->list[items->free - 1];
    map_set(&items->by_publication, publication, GUINT_TO_POINTER(items->free));
    items->free = item->next_free;
    *item = (Item){ .publication = publication, .holders = item->holders, .holder_capacity = item->holder_capacity };
    node_hold(self, publication);
    return item;
}

Item *item_use(Node *self, uint32_t publication)
{
    Item *item = item_find(self, publication);
    if (!item)
        item = item_create(self, publication);
    item->uses++;
    return item;
}

void item_release(Node *self, Item *item)
{
    if (--item->uses)
        return;

    Items *items = items_of(self);
    map_remove(&items->by_publication, item->publication);
    item->next_free = items->free;
    items->free = (uint32_t)(item - items->list) + 1;
    node_release(self, item->publication);
}

void item_holder_add(Item *item, NodeId node, uint16_t hops)
{
    uint32_t rank = item->holder_count, at = list_place(item->holders, rank, node, node);
    if (at < rank && item->holders[at].node == node)
        return;

    list_insert(item->holders, item->holder_count, item->holder_capacity, at);
    item->holders[at] = (Holder){ node, rank, hops };
}

bool item_is_at(const Item *item, NodeId node)
{
    uint32_t at = list_place(item->holders, item->holder_count, node, node);
    return at < item->holder_count && item->holders[at].node == node;
}

void item_wait(Node *self, Item *item, ItemPhase phase, SimTime time)
{
    item->uses++;
    item->phase = (uint8_t)phase;
    item->timer = node_after(self, time, node_count(self) + (uint32_t)(item - items_of(self)->list));
}

void item_wait_end(Node *self, Item *item)
{
    (void)node_cancel(self, item->timer);
    item->phase = ITEM_IDLE;
    item_release(self, item);
}

void items_clear(Node *self)
{
    Items *items = items_of(self);
    for (uint32_t i = 0; i < items->count; i++) {
        if (items->list[i].uses)
            node_release(self, items->list[i].publication);
        g_free(items->list[i].holders);
    }

    g_free(items->list);
    map_clear(&items->by_publication);
    *items = (Items){ 0 };
}
