/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For protocols that treat the packets of a coded publication differently, or that use the weights of the nodes.
 *
 * To a protocol, each packet is a publication.  A publication without a code is its own only packet. */
#pragma once
#include "protocol/protocol.h"

/* The place of a packet in its group. */
typedef struct {
    uint32_t whole; /* the publication that the packet is a part of */
    uint32_t first; /* the packets of the group are the publications first .. first + count - 1 */
    uint32_t index, count;
    uint32_t needed; /* so many packets restore the group; the first `needed` packets are the data */
} PacketPlace;

PacketPlace node_packet(const Node *self, uint32_t publication);

/* Returns how many packets of the group of this packet the node has.  When node_deliver() has raised this number to
 * PacketPlace.needed, the node has just restored the group.  Not for the source. */
uint32_t node_packets_received(const Node *self, uint32_t publication);

/* Computes a packet of a group that the node has restored, so that the node has it and can send it.  Returns false if
 * the node already has the packet, or too few packets.  Call it in receive() for a packet of the same group, and set
 * Protocol.restores. */
bool node_restore_packet(Node *self, uint32_t publication);

/* Returns the weight of a node, such as its stake; 1 without [overlay] weights.  All nodes know all weights. */
double node_weight(const Node *self, NodeId node);

/* Returns a place for data that every node would compute in the same way for this publication, such as its tree.  If
 * the place holds NULL, compute the data and store a block from g_malloc() there.  The simulator can free the block
 * after the protocol has returned.  The place is valid like the result of node_publication(). */
void **node_memo(Node *self, uint32_t publication);
