/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "protocol/unconfirmed.h"

#include <string.h>

#include "core/memory.h"

void unconfirmed_add(Unconfirmed *open, NodeId to, Announcement announcement, SimTime until)
{
    list_grow(open->list, open->count, open->capacity);
    open->list[open->count++] = (UnconfirmedOne){ until, announcement, to };
}

/* Searches from the end, because most confirmations come at once. */
void unconfirmed_remove(Unconfirmed *open, NodeId to, uint32_t publication)
{
    for (uint32_t i = open->count; i--;) {
        const UnconfirmedOne *one = &open->list[i];
        bool is_meant = publication == PUBLICATION_NONE || one->announcement.publication == publication;
        if (one->to != to || !is_meant)
            continue;
        list_remove(open->list, open->count, i);
        if (publication != PUBLICATION_NONE)
            return;
    }
}

void unconfirmed_repeat(Node *self, Unconfirmed *open,
                        void (*send)(Node *self, NodeId to, const Announcement *list, uint32_t count))
{
    uint32_t left = 0;
    for (uint32_t i = 0; i < open->count; i++)
        if (open->list[i].until >= node_now(self))
            open->list[left++] = open->list[i];
    open->count = left;

    g_autofree Announcement *list = g_new(Announcement, left + 1);
    for (uint32_t n = 0; left && n < node_degree(self); n++) {
        NodeId to = node_neighbor(self, n);
        uint32_t count = 0;
        for (uint32_t i = 0; i < left; i++)
            if (open->list[i].to == to)
                list[count++] = open->list[i].announcement;
        if (count)
            send(self, to, list, count);
    }
}
