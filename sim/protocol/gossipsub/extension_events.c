/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Passes the events of a node to GossipSub and to the plug-in that extends it. */
#include "protocol/fail.h"
#include "protocol/gossipsub/extension_private.h"

/* One event can cause another at once, so each call restores Dispatch.function. */
#define CALL(dispatch, name, callback, ...) \
    do { \
        const char *before = (dispatch)->function; \
        (dispatch)->function = (name); \
        (dispatch)->place = NULL; \
        if (callback) \
            (callback)(__VA_ARGS__); \
        (dispatch)->function = before; \
    } while (0)

#define CALL_BASE(dispatch, member, ...) CALL(dispatch, NULL, (dispatch)->base->member, __VA_ARGS__)
#define CALL_OWN(dispatch, table, member, ...) CALL(dispatch, #member, (table).member, __VA_ARGS__)

static void start(Node *self, const Protocol *base)
{
    const Extension *extension = extension_of(self);
    Dispatch *dispatch = dispatch_of(self, extension);

    dispatch->base = base;
    CALL_BASE(dispatch, start, self);
    CALL_OWN(dispatch, extension->own, start, self);
}

static void start_basic(Node *self)
{
    start(self, &gossipsub_basic);
}

static void start_deployed(Node *self)
{
    start(self, &protocol_gossipsub);
}

static void stop(Node *self)
{
    const Extension *extension = extension_of(self);
    Dispatch *dispatch = dispatch_of(self, extension);

    CALL_OWN(dispatch, extension->own, stop, self);
    if (dispatch->base)
        CALL_BASE(dispatch, stop, self);
    dispatch->base = NULL;
}

static void receive_own(Node *self, NodeId from, const Message *message)
{
    const Extension *extension = extension_of(self);
    Dispatch *dispatch = dispatch_of(self, extension);

    if (extension->own.receive)
        CALL_OWN(dispatch, extension->own, receive, self, from, message);
    else
        node_fail(self, "a message of kind %u has arrived, but the plug-in has no function receive(); add it",
                  message->kind);
}

/* No message arrives while a function of the plug-in runs, so those of GossipSub need no Dispatch. */
static void receive_basic(Node *self, NodeId from, const Message *message)
{
    (message->kind < GOSSIPSUB_KINDS ? gossipsub_basic.receive : receive_own)(self, from, message);
}

static void receive_deployed(Node *self, NodeId from, const Message *message)
{
    (message->kind < GOSSIPSUB_KINDS ? protocol_gossipsub.receive : receive_own)(self, from, message);
}

static void timer(Node *self, uint32_t tag)
{
    const Extension *extension = extension_of(self);
    Dispatch *dispatch = dispatch_of(self, extension);

    if (tag >= GOSSIPSUB_TAGS)
        CALL_BASE(dispatch, timer, self, tag - GOSSIPSUB_TAGS);
    else if (extension->own.timer)
        CALL_OWN(dispatch, extension->own, timer, self, tag);
    else
        node_fail(self, "a timer has expired, but the plug-in has no function timer(); add it");
}

static void neighbor_up(Node *self, NodeId other)
{
    const Extension *extension = extension_of(self);
    Dispatch *dispatch = dispatch_of(self, extension);
    if (!dispatch->base)
        return;

    CALL_BASE(dispatch, neighbor_up, self, other);
    CALL_OWN(dispatch, extension->own, neighbor_up, self, other);
}

static void neighbor_down(Node *self, NodeId other)
{
    const Extension *extension = extension_of(self);
    Dispatch *dispatch = dispatch_of(self, extension);
    if (!dispatch->base)
        return;

    CALL_BASE(dispatch, neighbor_down, self, other);
    CALL_OWN(dispatch, extension->own, neighbor_down, self, other);
}

void extension_set_events(Protocol *protocol, Version version)
{
    static void (*const starts[VERSIONS])(Node *) = { start_basic, start_deployed, start_deployed };

    protocol->start = starts[version];
    protocol->stop = stop;
    protocol->receive = version == VERSION_BASIC ? receive_basic : receive_deployed;
    protocol->timer = timer;
    protocol->neighbor_up = neighbor_up;
    protocol->neighbor_down = neighbor_down;
}

/* ---- the rules ---- */

bool extension_forwards(const Extension *extension)
{
    return extension->rules.forward != NULL;
}

void extension_forward(Node *self, uint32_t publication, uint16_t hops, NodeId from, NodeId *peers, uint32_t count)
{
    const Extension *extension = extension_of(self);
    Dispatch *dispatch = dispatch_of(self, extension);
    Message message = node_message(self, publication, hops, 0);
    CALL_OWN(dispatch, extension->rules, forward, self, &message, from, peers, count);
}

void extension_duplicate(Node *self, const Message *copy, NodeId from)
{
    const Extension *extension = extension_of(self);
    if (!extension->rules.duplicate)
        return;

    Dispatch *dispatch = dispatch_of(self, extension);
    Message message = node_message(self, copy->publication, copy->hops, 0);
    CALL_OWN(dispatch, extension->rules, duplicate, self, &message, from);
}

/* ---- what is reserved ---- */

void extension_check_message(Node *self, const Message *message)
{
    Dispatch *dispatch = dispatch_of(self, extension_of(self));
    const char *function = dispatch->function, *place = g_steal_pointer(&dispatch->place);
    if (!function)
        return;

    if (message->flags & MESSAGE_PAYLOAD)
        extension_fail(self, place, "%s() sends a publication past GossipSub; use gossipsub_push()", function);
    else if (message->kind < GOSSIPSUB_KINDS)
        extension_fail(self, place,
                       "%s() sends a message of kind %u, which is reserved for GossipSub; number your kinds from "
                       "GOSSIPSUB_KINDS (%d) on",
                       function, message->kind, GOSSIPSUB_KINDS);
}

void extension_check_timer(Node *self, uint32_t tag)
{
    const Dispatch *dispatch = dispatch_of(self, extension_of(self));
    if (dispatch->function && tag >= GOSSIPSUB_TAGS)
        extension_fail(self, dispatch->place,
                       "%s() sets a timer with the tag %u, which is reserved for GossipSub; use a tag below "
                       "GOSSIPSUB_TAGS (2^29)",
                       dispatch->function, tag);
}
