/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For a plug-in that is a built-in protocol with one rule changed.  Its base is "flood", "gossip", "tree", "plumtree" or
 * "gossipsub".  Declare this below its Protocol:
 *
 *     static const Protocol mine = { .variant = { .name = "mine" } };
 *     EXTENDS(mine, "tree", .forward = forward)
 *
 * The protocol has all keys, defaults and metrics of its base.  Its own keys, state, counters, measures, timers and
 * messages work as in any plug-in, with these limits:
 * - It has no publish(), work() or `values`, and does not call node_deliver().
 * - receive() is optional, and gets only its own messages.  These are control messages, with kinds from
 *   EXTENSION_KINDS on.
 * - The tags of its timers are below EXTENSION_TAGS. */
#pragma once
#include "protocol/batch.h"
#include "protocol/connection.h"
#include "protocol/protocol.h"

enum { EXTENSION_KINDS = 32, EXTENSION_TAGS = 1 << 29 };

/* All members are optional.  New members come at the end. */
typedef struct {
    /* Replaces the sending of a new publication to `peers`, even if there are none.  At the source, `from` is NODE_NONE.
     * It may reorder `peers`. */
    void (*forward)(Node *self, const Message *publication, NodeId from, NodeId *peers, uint32_t count);
    /* Called for each further copy that arrives. */
    void (*duplicate)(Node *self, const Message *publication, NodeId from);
    /* extension_push() may send to any node, and not only along the links of the overlay or tree.  Not for GossipSub. */
    bool pushes_anywhere;
} ExtensionRules;

/* Sends a copy of a publication.  `publication` is a message that a rule has got at this node, or an unchanged copy of it.
 * Returns false if nothing was sent:
 * - the send queue is full, or the connection is broken,
 * - the link has ended, this node must not relay, or the link is against an arrow (these give a note), or
 * - GossipSub has one of the reasons in protocol/gossipsub.h.
 * The run ends with an error if the node lacks the publication, or if there is no such link. */
bool extension_push(Node *self, NodeId to, const Message *publication);

/* Returns this node's value of a key of the base, such as "fanout".  A duration is in ns, a distribution gives its
 * mean, yes is 1, and a choice is its position in the list.  NaN means off or unlimited.  A list of nodes cannot be
 * read.  The call searches for the name, so keep the result. */
double extension_key(Node *self, const char *key);

#define EXTENDS(protocol, base, ...) \
    static __attribute__((constructor)) void G_PASTE(protocol, _extends)(void) \
    { \
        static const ExtensionRules rules = { __VA_ARGS__ }; \
        extension_declare(&(protocol), base, &rules); \
    }

/* Called by the macros.  extension_at() returns `self`. */
void extension_declare(const Protocol *protocol, const char *base, const ExtensionRules *rules);
Node *extension_at(const char *place, Node *self);

/* These macros change nothing, except that an error names the line of the call. */
#ifndef EXTENSION_IN_SIMULATOR
#define extension_push(self, ...) extension_push(extension_at(G_STRLOC, self), __VA_ARGS__)
#define extension_key(self, ...) extension_key(extension_at(G_STRLOC, self), __VA_ARGS__)
#define node_after(self, ...) node_after(extension_at(G_STRLOC, self), __VA_ARGS__)
#define node_send(self, ...) node_send(extension_at(G_STRLOC, self), __VA_ARGS__)
#define node_send_batch(self, ...) node_send_batch(extension_at(G_STRLOC, self), __VA_ARGS__)
#define node_send_either(self, ...) node_send_either(extension_at(G_STRLOC, self), __VA_ARGS__)
#define node_send_neighbor(self, ...) node_send_neighbor(extension_at(G_STRLOC, self), __VA_ARGS__)
#define node_send_neighbors(self, ...) node_send_neighbors(extension_at(G_STRLOC, self), __VA_ARGS__)
#define node_send_priority(self, ...) node_send_priority(extension_at(G_STRLOC, self), __VA_ARGS__)
#define node_send_some(self, ...) node_send_some(extension_at(G_STRLOC, self), __VA_ARGS__)
#endif
