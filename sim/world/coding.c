/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/coding.h"

#include "core/memory.h"

void coding_expand(World *world)
{
    uint32_t planned = world->publishing->planned_count;
    uint64_t count = planned;
    for (uint32_t i = 0; i < planned; i++) {
        world->publications[i].first = (uint32_t)count;
        count += world->publications[i].packets;
    }
    g_assert(count < PUBLICATION_NONE);
    world->publications = g_renew(PublicationState, world->publications, count + 1);
    world->publication_count = (uint32_t)count;
    world->publishing->room = world->publication_count + 1;
    for (uint32_t i = 0; i < planned; i++) {
        const PublicationState *block = &world->publications[i];
        for (uint32_t p = 0; p < block->packets; p++) {
            PublicationState *packet = &world->publications[block->first + p];
            *packet = (PublicationState){ .public = block->public, .workload = block->workload, .block = i + 1 };
            packet->public.number = block->public.number * block->packets + p;
            packet->public.size = (uint32_t)(((uint64_t)block->public.size + block->needed - 1) / block->needed);
        }
    }
}

void coding_send(World *world, uint32_t index)
{
    PublicationState *block = &world->publications[index];
    uint32_t first = block->first, packets = block->packets;
    block->received = big_new(world->nodes, sizeof *block->received);
    for (uint32_t i = first; i < first + packets; i++) {
        /* Compute the pointer again for each packet, because publication_send() can move the array. */
        PublicationState *packet = &world->publications[i];
        packet->counted = world->publications[index].counted;
        packet->restarts = world->publishing->restarts->len;    /* earlier restarts erase nothing */
        packet->seen = packet->had = big_new(world->words, sizeof(uint64_t));
        bit_set(packet->seen, packet->public.source);
        publication_send(world, i);
    }
}

bool coding_receive(World *world, const PublicationState *packet, NodeId node)
{
    PublicationState *block = &world->publications[packet->block - 1];
    return ++block->received[node] == block->needed;
}
