/* SPDX-License-Identifier: GPL-3.0-or-later */
/* NICE: sending and receiving heartbeats. */
#include "overlay/nice/nice.h"

/* Layout of a digest, from the lowest bit: the layer, two flags, and a hash that starts at bit DIGEST_SHIFT. */
enum { DIGEST_CLAIMS = NICE_LAYERS, DIGEST_VALID = 2 * NICE_LAYERS, DIGEST_SHIFT = 6 };

/* Returns the digest of a heartbeat: a hash of 58 bits, the layer, and a flag that is set if the sender claims to be
 * the leader.  Heartbeats with the same digest are treated as equal. */
static uint64_t digest(const Message *message, uint32_t layer, bool claims)
{
    const uint32_t *words = message->data;
    uint64_t hash = 0;
    for (uint32_t i = 0; i < message->data_size / sizeof *words; i++) {
        hash = (hash ^ words[i]) * 0x9e3779b97f4a7c15;
        hash ^= hash >> 32;
    }
    return hash << DIGEST_SHIFT | DIGEST_VALID | (claims ? DIGEST_CLAIMS : 0) | layer;
}

void nice_beat(Node *self, uint32_t layer)
{
    NiceState *state = overlay_state(self);
    const NiceLayer *there = nice_at(state, layer);
    NicePacked packed;
    Message message = nice_pack(self, &packed, layer, &there->cluster, there->leader);
    message.word = digest(&message, layer, there->leader == node_id(self));
    overlay_send_each(self, there->cluster.members, there->cluster.count, &message);
}

/* Records a message from the member with the index `at`.  After its first message, measures the distance to it. */
static void hear_member(Node *self, NiceCluster *cluster, uint32_t at)
{
    NiceHeard *heard = &nice_cluster_heard(cluster)[at];
    heard->time = node_now(self);
    if (heard->content) return;         /* an earlier heartbeat has arrived, so the distance is known */
    uint32_t me = nice_cluster_find(cluster, node_id(self));
    if (nice_cluster_row(cluster, me)[at] != NICE_UNKNOWN) return;
    SimTime us = overlay_measure(self, cluster->members[at]) / 1000;
    nice_cluster_row(cluster, me)[at] = (uint32_t)MIN(us, NICE_UNKNOWN / 4);
}

void nice_hear(Node *self, uint32_t layer, NodeId from)
{
    NiceCluster *cluster = &nice_at(overlay_state(self), layer)->cluster;
    uint32_t at = nice_cluster_find(cluster, from);
    if (at < cluster->count) hear_member(self, cluster, at);
}

/* Handles a heartbeat from a second leader of this node's cluster: one of the two gives up its role. */
static void contest(Node *self, NodeId from, const NiceList *list)
{
    NiceState *state = overlay_state(self);
    uint32_t layer = list->head.layer;
    bool attached = layer + 1 < state->count, other = list->head.super_count > 0;
    if (attached != other ? attached : ties_before(node_ties(self), node_id(self), from)) {
        nice_beat(self, layer);
        return;
    }
    nice_truncate(self, layer + 1, true);
    nice_adopt(self, layer, from, list);
}

/* Processes a heartbeat whose sender is not a member of this node's cluster. */
static void hear_stranger(Node *self, NodeId from, const NiceList *list)
{
    NiceState *state = overlay_state(self);
    uint32_t layer = list->head.layer;
    if (nice_leads(self, layer) && list->head.leader == node_id(self)) {
        nice_add(self, layer, from);
        nice_hear(self, layer, from);
    } else if (list->head.leader == from && nice_lists(list, node_id(self)) && !nice_wants(state, layer)) {
        nice_send(self, from, NICE_LEAVE, layer, NODE_NONE);
    }
}

/* Prefetches the distances that a heartbeat from the member with the index `at` reads or changes. */
static void rows_fetch(const NiceCluster *cluster, NodeId node, uint32_t at)
{
    memory_fetch(nice_cluster_row(cluster, at), cluster->count * sizeof(uint32_t));
    line_fetch(&nice_cluster_row(cluster, nice_cluster_find(cluster, node))[at]);
}

bool nice_hear_again(Node *self, NodeId from, uint64_t content)
{
    NiceState *state = overlay_state(self);
    NiceLayer *there = nice_layer(state, content % NICE_LAYERS);
    uint32_t at = there ? nice_cluster_find(&there->cluster, from) : 0;
    if (!there || at == there->cluster.count) return false;
    NiceHeard *heard = &nice_cluster_heard(&there->cluster)[at];
    if (content % NICE_LAYERS) rows_fetch(&there->cluster, node_id(self), at);  /* fetch() does this only for layer 0 */
    if (heard->content != content) return false;
    if (content & DIGEST_CLAIMS) {
        if (there->leader != from || state->super_content != content) return false;
        there->claimed = node_now(self);
        state->orphan = false;
    }
    heard->time = node_now(self);
    return true;
}

void nice_receive_heartbeat(Node *self, NodeId from, const NiceList *list, uint64_t content)
{
    NiceState *state = overlay_state(self);
    uint32_t layer = list->head.layer;
    NiceLayer *there = nice_layer(state, layer);
    uint32_t at = there ? nice_cluster_find(&there->cluster, from) : 0;
    if (!there || at == there->cluster.count) {
        hear_stranger(self, from, list);
        return;
    }
    hear_member(self, &there->cluster, at);
    nice_cluster_report(&there->cluster, at, list->entries, list->head.count);
    nice_cluster_heard(&there->cluster)[at].content = content;
    if (list->head.leader != from) return;
    if (there->leader == node_id(self)) {
        contest(self, from, list);
        return;
    }
    nice_adopt(self, layer, from, list);
    if (nice_lists(list, node_id(self))) state->super_content = content;
}

/* Prefetches the cluster that a heartbeat belongs to.  If event->again is true, follows the pointers that an earlier
 * call has prefetched. */
unsigned nice_fetch_heartbeat(const NiceState *state, const Upcoming *event)
{
    uint32_t layer = event->message->word % NICE_LAYERS;
    bool claims = event->message->word & DIGEST_CLAIMS;
    if (layer >= state->count) return 0;
    const NiceCluster *cluster = &nice_at(state, layer)->cluster;
    if (event->again && !layer) {
        uint32_t at = nice_cluster_find(cluster, event->from);
        line_fetch(&nice_cluster_heard(cluster)[at]);
        rows_fetch(cluster, event->node, at);
    } else if (event->again || !layer) {
        memory_fetch(cluster->members, cluster->count * sizeof(NodeId));
        if (layer) memory_fetch(nice_cluster_heard(cluster), MIN(cluster->count, 16) * sizeof(NiceHeard));
        if (claims) line_fetch(state->super);
    } else {
        line_fetch(cluster);
    }
    return FETCH_AGAIN | (claims ? FETCH_NEIGHBORS : 0);
}
