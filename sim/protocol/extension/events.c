/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Passes the events of a node to the base and to the plug-in that extends it. */
#include "core/send_order.h"
#include "protocol/extension/extension_private.h"
#include "protocol/fail.h"

/* One event can cause another at once, so each call restores Dispatch.function. */
#define CALL(version, name, callback, ...) \
    do { \
        Dispatch *running = dispatch_of(self, version); \
        const char *before = running->function; \
        running->function = (name); \
        running->place = NULL; \
        if (callback) \
            (callback)(__VA_ARGS__); \
        running->function = before; \
    } while (0)

#define CALL_BASE(version, member, ...) CALL(version, NULL, (version)->base->member, __VA_ARGS__)
#define CALL_OWN(version, member, ...) CALL(version, #member, (version)->extension->own.member, __VA_ARGS__)
#define CALL_RULE(version, member, ...) CALL(version, #member, (version)->extension->rules.member, __VA_ARGS__)

/* ---- the run ---- */

static bool prepare(const Version *version, const JoinedData *config, const ProtocolScope *scope, JoinedData *shared,
                    GError **error)
{
    const Protocol *base = version->base, *own = &version->extension->own;
    shared->version = version;
    return (!base->prepare || base->prepare(config, scope, shared, error)) &&
           (!own->prepare || own->prepare(config->own, scope, shared->own, error));
}

static bool prepare_general(const void *config, const ProtocolScope *scope, void *shared, GError **error)
{
    return prepare(((const JoinedData *)config)->extension->general, config, scope, shared, error);
}

static bool prepare_chosen(const void *config, const ProtocolScope *scope, void *shared, GError **error)
{
    return prepare(extension_version_for(config), config, scope, shared, error);
}

void extension_release(void *shared)
{
    JoinedData *joined = shared;
    const Version *version = joined->version;
    if (version->extension->own.release)
        version->extension->own.release(joined->own);
    if (version->base->release)
        version->base->release(shared);
}

/* ---- a node ---- */

static void start(Node *self)
{
    const Version *version = version_of(self);
    dispatch_of(self, version)->is_started = true;
    CALL_BASE(version, start, self);
    CALL_OWN(version, start, self);
}

static void stop(Node *self)
{
    const Version *version = version_of(self);
    CALL_OWN(version, stop, self);
    CALL_BASE(version, stop, self);
    dispatch_of(self, version)->is_started = false;
}

static void at_end(Node *self)
{
    const Version *version = version_of(self);
    CALL_BASE(version, at_end, self);
    CALL_OWN(version, at_end, self);
}

/* No message arrives while a function of the plug-in runs, so those of the base need no Dispatch. */
static void receive(Node *self, NodeId from, const Message *message)
{
    const Version *version = version_of(self);
    if (message->kind < version->extension->base->first_kind)
        version->base->receive(self, from, message);
    else if (version->extension->own.receive)
        CALL_OWN(version, receive, self, from, message);
    else
        node_fail(self, "a message of kind %u has arrived, but the plug-in has no function receive(); add it",
                  message->kind);
}

static void timer(Node *self, uint32_t tag)
{
    const Version *version = version_of(self);
    if (tag < EXTENSION_TAGS) {
        version->base->timer(self, tag);
        return;
    }
    if (!version->extension->own.timer)
        node_fail(self, "a timer has expired, but the plug-in has no function timer(); add it");

    CALL_OWN(version, timer, self, tag - EXTENSION_TAGS);
}

static void neighbor_up(Node *self, NodeId other)
{
    const Version *version = version_of(self);
    CALL_BASE(version, neighbor_up, self, other);
    if (dispatch_of(self, version)->is_started)
        CALL_OWN(version, neighbor_up, self, other);
}

static void neighbor_down(Node *self, NodeId other)
{
    const Version *version = version_of(self);
    CALL_BASE(version, neighbor_down, self, other);
    if (dispatch_of(self, version)->is_started)
        CALL_OWN(version, neighbor_down, self, other);
}

void extension_set_events(Version *version, bool is_general)
{
    Protocol *joined = &version->joined;
    joined->prepare = is_general ? prepare_general : prepare_chosen;
    joined->release = extension_release;
    joined->start = start;
    joined->stop = stop;
    joined->receive = receive;
    joined->timer = timer;
    joined->neighbor_up = neighbor_up;
    joined->neighbor_down = neighbor_down;
    if (version->extension->own.at_end)
        joined->at_end = at_end;
}

/* ---- the rules ---- */

bool extension_has_forward(Node *self)
{
    return version_of(self)->extension->rules.forward != NULL;
}

/* The flags and the kind of a message that has arrived are none of the plug-in's business. */
static Message message_for_rule(const Node *self, const Message *copy)
{
    Message message = node_message(self, copy->publication, copy->hops, KIND_FOR_RULE);
    message.word = copy->word;
    return message;
}

void extension_forward(Node *self, const Message *publication, NodeId from, NodeId *peers, uint32_t count)
{
    const Version *version = version_of(self);
    Message message = message_for_rule(self, publication);
    CALL_RULE(version, forward, self, &message, from, peers, count);

    message.kind = 0;
    for (uint32_t i = 0; !version->extension->rules.forward && i < count; i++)
        (void)version->extension->base->push(self, peers[i], &message);
}

void extension_forward_among(Node *self, const Message *publication, NodeId from, NodeId except, NeighborTest *is_peer)
{
    g_autofree NodeId *peers = g_new(NodeId, node_degree(self) + 1);
    uint32_t count = 0;

    const uint32_t *order = node_send_order(self);
    for (uint32_t turn = 0; turn < node_degree(self); turn++) {
        uint32_t i = send_order_at(order, turn);
        if (node_neighbor(self, i) != except && is_peer(self, i, publication))
            peers[count++] = node_neighbor(self, i);
    }
    extension_forward(self, publication, from, peers, count);
}

void extension_duplicate(Node *self, const Message *copy, NodeId from)
{
    const Version *version = version_of(self);
    Message message = message_for_rule(self, copy);
    CALL_RULE(version, duplicate, self, &message, from);
}

/* ---- what is reserved ---- */

void extension_check_message(Node *self, const Message *message)
{
    const Version *version = version_of(self);
    if (!version)
        return;

    const Extensible *base = version->extension->base;
    Dispatch *dispatch = dispatch_of(self, version);
    const char *function = dispatch->function, *place = g_steal_pointer(&dispatch->place);
    if (function && message->flags & MESSAGE_PAYLOAD)
        extension_fail(self, place, "%s() sends a publication past %s; use extension_push()", function, base->title);
    else if (function && message->kind < base->first_kind)
        extension_fail(self, place,
                       "%s() sends a message of kind %u, which is reserved for %s; number your kinds from "
                       "EXTENSION_KINDS (%d) on",
                       function, message->kind, base->title, EXTENSION_KINDS);
}
