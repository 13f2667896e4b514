/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Neighbors, topics and subscriptions.
 *
 * A node joins all its groups at one time.  So HELLO need not list them: when it has arrived, the receiver may look
 * them up with node_in_group(). */
#include "protocol/gossipsub/deployed.h"
#include "protocol/topics.h"

bool peers_listed(const Nodes *nodes, NodeId node)
{
    for (uint32_t i = 0; nodes->kind == NODES_LISTED && i < nodes->count; i++)
        if (node >= nodes->ranges[i].first && node <= nodes->ranges[i].last) return true;
    return false;
}

static bool sends_subscriptions(const Router *r) { return r->config->subscribe.kind != LAW_ABSENT; }

Seat *topic_seat(const Topic *topic, NodeId node)
{
    uint32_t at = list_place(topic->seats, topic->seat_count, node, node);
    return at < topic->seat_count && topic->seats[at].node == node ? &topic->seats[at] : NULL;
}

static void seat_add(const Router *r, Topic *topic, Peer *peer)
{
    if (!node_in_group(r->node, peer->node, topic->group)) return;
    uint32_t at = list_place(topic->seats, topic->seat_count, node, peer->node);
    list_insert(topic->seats, topic->seat_count, topic->seat_room, at);
    topic->seats[at] = (Seat){ .peer = peer, .node = peer->node };
}

Topic *topics_find(const Router *r, uint32_t group)
{
    const State *state = r->state;
    uint32_t at = list_place(state->topics, state->topic_count, group, group);
    return at < state->topic_count && state->topics[at].group == group ? state->topics[at].topic : NULL;
}

Topic *topics_get(const Router *r, uint32_t group)
{
    State *state = r->state;
    Topic *topic = topics_find(r, group);
    if (topic) return topic;
    topic = g_new0(Topic, 1);
    topic->group = group;
    topic->scored = r->config->scores && r->config->rules.topic_weight > 0 && !state->sybil &&
                    (r->config->score_many_topics || !node_group_is_topic(r->node, group));
    for (uint32_t i = 0; i < state->peer_count; i++) seat_add(r, topic, state->peers[i].peer);
    uint32_t at = list_place(state->topics, state->topic_count, group, group);
    list_insert(state->topics, state->topic_count, state->topic_room, at);
    state->topics[at] = (TopicRow){ group, topic };
    return topic;
}

Peer *peers_find(const Router *r, NodeId node)
{
    const State *state = r->state;
    uint32_t at = list_place(state->peers, state->peer_count, node, node);
    return at < state->peer_count && state->peers[at].node == node ? state->peers[at].peer : NULL;
}

Peer *peers_get(const Router *r, NodeId node)
{
    State *state = r->state;
    Peer *peer = peers_find(r, node);
    if (peer) return peer;
    peer = g_new(Peer, 1);
    *peer = (Peer){ .node = node, .used = r->now, .sybil = peers_listed(&r->config->sybils, node),
                    .same_address = peers_listed(&r->config->same_address, node) };
    peer->outbound = !peer->sybil && node_opened_connection(r->node, node);
    uint32_t at = list_place(state->peers, state->peer_count, node, node);
    list_insert(state->peers, state->peer_count, state->peer_room, at);
    state->peers[at] = (PeerRow){ node, peer };
    for (uint32_t t = 0; t < state->topic_count; t++) seat_add(r, state->topics[t].topic, peer);
    return peer;
}

static void hello_send(const Router *r, NodeId to, uint64_t hello)
{
    Message message = wire_control(r, HELLO, hello | (r->state->subscribed ? HELLO_SUBSCRIBED : 0), NULL, 0);
    (void)wire_send(r, to, &message);
}

/* Sybils do not use the links between them. */
void peers_connect(const Router *r, NodeId node, uint64_t hello)
{
    if (r->state->sybil && peers_listed(&r->config->sybils, node)) return;
    Peer *peer = peers_get(r, node);
    if (peer->connected) return;
    peer->connected = true;
    peer->subscribed |= !sends_subscriptions(r);
    r->state->same_address += peer->same_address;
    score_return(&peer->score);
    if (hello && sends_subscriptions(r)) hello_send(r, node, hello);
}

static void meshes_leave(const Router *r, const Peer *peer)
{
    for (uint32_t t = 0; peer->meshes && t < r->state->topic_count; t++) {
        Topic *topic = r->state->topics[t].topic;
        Seat *seat = topic_seat(topic, peer->node);
        if (seat) mesh_remove(r, topic, seat);
    }
}

void peers_disconnect(const Router *r, Peer *peer)
{
    State *state = r->state;
    if (r->config->scores)
        score_leave(&r->config->rules, &peer->score, peer->same_address ? state->same_address : 1, r->now);
    meshes_leave(r, peer);
    state->same_address -= peer->connected && peer->same_address;
    peer->connected = peer->subscribed = false;
    peer->used = r->now;
}

void peers_subscribe(const Router *r)
{
    State *state = r->state;
    uint32_t count;
    const uint32_t *groups = node_groups(r->node, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (!node_in_group(r->node, node_id(r->node), groups[i])) continue;
        Topic *topic = topics_get(r, groups[i]);
        for (uint32_t s = 0; topic->mesh_count; s++) mesh_remove(r, topic, &topic->seats[s]);     /* the fanout */
        topic->joined = true;
    }
    state->subscribed = true;
    if (sends_subscriptions(r)) {
        Message hello = wire_control(r, HELLO, HELLO_SUBSCRIBED, NULL, 0);
        for (uint32_t i = 0; i < state->peer_count; i++)
            if (state->peers[i].peer->connected) (void)wire_send(r, state->peers[i].node, &hello);
    }
    for (uint32_t t = 0; t < state->topic_count; t++)
        if (state->topics[t].topic->joined) mesh_fill(r, state->topics[t].topic);
}

void peers_hello(const Router *r, Peer *peer, uint64_t hello)
{
    if (hello & HELLO_RESTARTED) meshes_leave(r, peer), peer->subscribed = false;
    if (hello & HELLO_ASKS && r->state->subscribed) hello_send(r, peer->node, 0);
    if (!(hello & HELLO_SUBSCRIBED) || peer->subscribed) return;
    peer->subscribed = true;
    for (uint32_t t = 0; (r->config->graft_at_once || r->state->sybil) && t < r->state->topic_count; t++) {
        Topic *topic = r->state->topics[t].topic;
        Seat *seat = topic_seat(topic, peer->node);
        if (seat && topic->joined) mesh_offer(r, topic, seat);
    }
}

void peers_penalty(const Router *r, Peer *peer, uint32_t count)
{
    if (!r->config->scores) return;
    score_penalty(&peer->score, count);
    node_counter_add(r->node, PENALTIES, count);
}

static void peer_free(Peer *peer)
{
    score_clear(&peer->score);
    g_free(peer);
}

/* An entry can refer to a peer only if the peer has sent a message since the entry was created. */
void peers_forget(const Router *r)
{
    State *state = r->state;
    SimTime before = r->now - 2 * MIN(r->config->prune_backoff, SIM_NEVER / 4);
    if (state->ordered->len) before = MIN(before, ((const Cached *)state->ordered->pdata[0])->created);
    for (uint32_t i = state->peer_count; i--; ) {
        Peer *peer = state->peers[i].peer;
        if (peer->connected || peer->meshes || peer->score.away || peer->used >= before) continue;
        for (uint32_t t = 0; t < state->topic_count; t++) {
            Topic *topic = state->topics[t].topic;
            const Seat *seat = topic_seat(topic, peer->node);
            if (!seat) continue;
            uint32_t at = (uint32_t)(seat - topic->seats);
            list_remove(topic->seats, topic->seat_count, at);
        }
        list_remove(state->peers, state->peer_count, i);
        peer_free(peer);
    }
}

void peers_free(State *state)
{
    for (uint32_t i = 0; i < state->peer_count; i++) peer_free(state->peers[i].peer);
    for (uint32_t t = 0; t < state->topic_count; t++) {
        Topic *topic = state->topics[t].topic;
        g_free(topic->seats);
        g_free(topic->mesh);
        g_free(topic->recent);
        g_free(topic);
    }
    g_free(state->peers);
    g_free(state->topics);
}
