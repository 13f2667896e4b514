/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How a plug-in's protocol and GossipSub share a node.  The plug-in's configuration, state and counters come first, so
 * that node_config(), node_state() and node_counter_add() work for it as usual.
 *
 *     configuration   the plug-in's (Config.own), GossipSub's
 *     state           the plug-in's, Dispatch, GossipSub's
 *     counters        the plug-in's, GossipSub's
 *     message kinds   GossipSub's; from GOSSIPSUB_KINDS on the plug-in's
 *     timer tags      the plug-in's; from GOSSIPSUB_TAGS on GossipSub's */
#pragma once
#include "protocol/gossipsub/config.h"
#include "protocol/gossipsub/extension.h"

extern const Protocol protocol_gossipsub;

/* What work() of GossipSub can choose.  The last is protocol_gossipsub itself. */
typedef enum { VERSION_BASIC, VERSION_REMEMBERING, VERSION_FORGETTING, VERSIONS } Version;

struct Extension {
    const Protocol *given; /* in the plug-in; its declarations belong to this address */
    Protocol own;          /* a copy of `given` */
    GossipSubRules rules;
    bool checks_itself;     /* see GossipSubAccess.extend */
    size_t dispatch_offset; /* in the state of a node */
    Protocol versions[VERSIONS];
};

/* For one node: which code runs. */
typedef struct {
    const Protocol *base; /* the implementation of GossipSub; NULL before start() */
    const char *function; /* the name of the plug-in's function that is running; NULL: GossipSub's code is */
    const char *place;    /* file and line of the plug-in's current call, from gossipsub_at(); may be NULL */
    bool has_noted;       /* the node has given the note about a missing link */
} Dispatch;

static inline const Extension *extension_of(const Node *self)
{
    return ((const Config *)node_config(self))->extension;
}

static inline Dispatch *dispatch_of(Node *self, const Extension *extension)
{
    return (void *)((char *)node_state(self) + extension->dispatch_offset);
}

/* Gives a version the functions that pass each event to GossipSub, to the plug-in, or to both. */
void extension_set_events(Protocol *protocol, Version version);

/* Ends the run because of a call of the plug-in.  `place` may be NULL. */
void extension_fail(Node *self, const char *place, const char *format, ...) G_GNUC_PRINTF(3, 4);

void extension_add_checked(const Protocol *protocol, const GossipSubRules *rules);
