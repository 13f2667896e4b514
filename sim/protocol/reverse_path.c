/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reverse-path forwarding: publications follow the routes of all nodes to the source, in reverse.
 *
 * A node forwards a publication only if the sender is the node's next hop towards the source.  It sends the
 * publication only to neighbors whose next hop towards the source is this node.  So no control messages are needed, and
 * there are no duplicates if all routing tables agree.
 *
 * The routes come from the overlay: from Narada's routing tables, or the shortest paths of a static overlay, which are
 * not repaired.  Nodes outside the group forward like all others.
 *
 * Source: Y. Dalal, R. Metcalfe, "Reverse path forwarding of broadcast packets", CACM 21(12), 1978; as in Y. Chu, S.
 * Rao, S. Seshan, H. Zhang, "A case for end system multicast", IEEE JSAC 20(8), 2002; after DVMRP (D. Waitzman et al.,
 * RFC 1075, 1988). */
#include "core/facts.h"
#include "core/message_kinds.h"
#include "core/phrase.h"
#include "core/send_order.h"
#include "protocol/built_in.h"
#include "protocol/protocol.h"

/* A node remembers the last KEPT publications that it has forwarded, to stop routing loops.  passed[] contains their
 * numbers + 1. */
enum { KEPT = 64 };
typedef struct { uint32_t passed[KEPT], next; } State;

static void pass_on(Node *self, NodeId from, const Message *message)
{
    State *state = node_state(self);
    NodeId source = node_publication(self, message->publication)->source;
    if (node_find(state->passed, KEPT, message->publication + 1) < KEPT) return;
    state->passed[state->next++ % KEPT] = message->publication + 1;
    const uint32_t *order = node_send_order(self);
    for (uint32_t turn = 0; turn < node_degree(self); turn++) {
        uint32_t i = send_order_at(order, turn);
        NodeId neighbor = node_neighbor(self, i);
        if (neighbor != from && node_next_hop(self, neighbor, source) == node_id(self))
            node_send_neighbor(self, i, message);
    }
}

static void publish(Node *self, const Message *publication) { pass_on(self, NODE_NONE, publication); }

static void receive(Node *self, NodeId from, const Message *message)
{
    node_deliver(self, message);
    if (node_next_hop(self, node_id(self), node_publication(self, message->publication)->source) == from)
        pass_on(self, from, message);
}

const Protocol protocol_reverse_path = {
    .variant = {
        .name = "reverse-path",
        .summary = "reverse-path forwarding with the overlay's routing tables",
        .source = "Y. Dalal, R. Metcalfe, CACM 21(12), 1978; Y. Chu et al., IEEE JSAC 20(8), 2002",
        .omits = "the prune messages of DVMRP",
    },
    .state_size = sizeof(State), .paths = true,
    .publish = publish, .receive = receive,
};

KIND_PHRASE(protocol_reverse_path, "publications follow the shortest routes to the source in reverse")

MESSAGE_KINDS(protocol_reverse_path, { 0, "publication" })

KIND_TRAITS(protocol_reverse_path, { TRAIT_KEEPS_TO_LINKS, NULL })
