/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/coding.h"

#include <string.h>

#include "core/memory.h"
#include "protocol/fail.h"
#include "protocol/packets.h"

/* A node counts the packets of each group.  With several groups, one more number counts those that are restored. */
static size_t counts_each(const PublicationState *block) { return block->packet_groups + (block->packet_groups > 1); }

static uint16_t *counts_of(const PublicationState *block, NodeId node)
{
    return block->received + node * counts_each(block);
}

static uint32_t group_of(const PublicationState *block, uint32_t packet)
{
    return (packet - block->first) / (block->packets / block->packet_groups);
}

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
        uint64_t data = (uint64_t)block->needed * block->packet_groups;
        for (uint32_t p = 0; p < block->packets; p++) {
            PublicationState *packet = &world->publications[block->first + p];
            *packet = (PublicationState){ .public = block->public, .workload = block->workload, .block = i + 1 };
            packet->public.number = block->public.number * block->packets + p;
            packet->public.size = (uint32_t)((publication_bytes(block) + data - 1) / data);
        }
    }
}

void coding_send(World *world, uint32_t index)
{
    PublicationState *block = &world->publications[index];
    uint32_t first = block->first, packets = block->packets;
    block->received = big_new(world->nodes, counts_each(block) * sizeof *block->received);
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

bool coding_is_surplus(const World *world, const PublicationState *packet, NodeId node)
{
    const PublicationState *block = &world->publications[packet->block - 1];
    if (publication_is_known(world, packet->block - 1, node)) return true;
    if (block->packet_groups == 1 || !block->received) return false;
    return counts_of(block, node)[group_of(block, (uint32_t)(packet - world->publications))] >= block->needed;
}

bool coding_receive(World *world, const PublicationState *packet, NodeId node)
{
    PublicationState *block = &world->publications[packet->block - 1];
    uint16_t *counts = counts_of(block, node);
    if (++counts[group_of(block, (uint32_t)(packet - world->publications))] != block->needed) return false;
    return block->packet_groups == 1 || ++counts[block->packet_groups] == block->packet_groups;
}

void coding_forget_at(PublicationState *block, NodeId node)
{
    memset(counts_of(block, node), 0, counts_each(block) * sizeof *block->received);
}

void coding_free(const World *world, PublicationState *block)
{
    big_free(g_steal_pointer(&block->received), world->nodes, counts_each(block) * sizeof *block->received);
}

void memos_free(World *world, PublicationState *whole)
{
    g_clear_pointer(&whole->memo, g_free);
    for (uint32_t p = 0; p < whole->packets; p++) g_clear_pointer(&world->publications[whole->first + p].memo, g_free);
}

void **node_memo(Node *self, uint32_t publication) { return &self->world->publications[publication].memo; }

PacketPlace node_packet(const Node *self, uint32_t publication)
{
    uint32_t whole = self->world->publications[publication].block;
    if (!whole) return (PacketPlace){ .whole = publication, .first = publication, .count = 1, .needed = 1 };
    const PublicationState *block = &self->world->publications[whole - 1];
    uint32_t count = block->packets / block->packet_groups, index = (publication - block->first) % count;
    return (PacketPlace){ whole - 1, publication - index, index, count, block->needed };
}

uint32_t node_packets_received(const Node *self, uint32_t publication)
{
    uint32_t whole = self->world->publications[publication].block;
    if (!whole) return node_has(self, publication);
    const PublicationState *block = &self->world->publications[whole - 1];
    return block->received ? counts_of(block, self->id)[group_of(block, publication)] : 0;
}

bool node_restore_packet(Node *self, uint32_t publication)
{
    if (!self->world->protocol->restores) {
        node_fail(self, "node_restore_packet() needs .restores = true in the protocol");
        return false;
    }
    if (node_has(self, publication) || node_packets_received(self, publication) < node_packet(self, publication).needed)
        return false;
    return node_deliver(self, &(Message){ .publication = publication });
}
