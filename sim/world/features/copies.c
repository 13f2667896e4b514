/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Implements protocol/copies.h, and counts the control messages in flight. */
#include "protocol/copies.h"

#include "protocol/batch.h"
#include "protocol/messages.h"
#include "world/publications.h"

bool node_deliver_from(Node *self, NodeId from, const Message *publication)
{
    World *world = self->world;
    NodeId handled = world->sender;
    world->sender = from;
    bool first = node_deliver(self, publication);
    world->sender = handled;
    return first;
}

/* True if the message or batch refers to the publication; for PUBLICATION_NONE, to any publication. */
static bool carries(const Message *message, uint32_t publication)
{
    if (message->publication != PUBLICATION_NONE)
        return publication == PUBLICATION_NONE || message->publication == publication;
    for (uint32_t i = 0; may_be_batch(message) && i < batch_length(message); i++)
        if (publication == PUBLICATION_NONE || batch_publication(message, i) == publication)
            return true;
    return false;
}

uint64_t node_copies_in_transit(const Node *self, uint32_t publication)
{
    const Bodies *bodies = &self->world->bodies;
    uint64_t sum = 0;
    for (uint32_t i = 0; i < bodies->size; i++)
        if (bodies->list[i].copies && carries(&bodies->list[i].message, publication))
            sum += bodies->list[i].copies;
    return sum;
}

uint64_t node_control_in_transit(const Node *self)
{
    const Bodies *bodies = &self->world->bodies;
    uint64_t sum = 0;
    for (uint32_t i = 0; i < bodies->size; i++)
        if (bodies->list[i].copies && !(bodies->list[i].message.flags & (MESSAGE_PAYLOAD | MESSAGE_IPC)))
            sum += bodies->list[i].copies;
    return sum;
}
