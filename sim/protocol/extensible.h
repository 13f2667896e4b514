/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Extensions are the protocols of plug-ins that change a rule of a built-in one, their base (protocol/extension.h).
 * This is what the bases and the rest of the program know about them; protocol/extension/ has the code. */
#pragma once
#define EXTENSION_IN_SIMULATOR
#include "core/facts.h"
#include "protocol/extension.h"

/* Ends the errors of users who look for a rule that no key has. */
#define EXTENSION_ADVICE "A plug-in can change how nodes forward; see subclasses.md in the manual"

/* ---- for a base ---- */

/* A base calls extension_forward() where it would send a new publication, and extension_duplicate() for further copies.
 * Its kinds of message stay below EXTENSION_KINDS, and its timer tags below EXTENSION_TAGS.  All its files include
 * protocol/built_in.h, which gives it its own part of a node. */
typedef struct {
    const Protocol *protocol;
    const char *title;          /* its name in a sentence */
    const MetricName *counters; /* those of all its versions */
    uint8_t first_kind;         /* the lowest kind of message that an extension may use */

    size_t has_rules; /* the offset of a bool in its configuration, which is set if the extension has a rule */

    /* (optional) Called after check() if there is a rule.  Refuses the keys with which forwarding is not one step. */
    void (*check_rules)(const void *config, const Keys *keys);

    /* They send a copy of a publication, or an announcement, and return false if they have sent nothing. */
    bool (*push)(Node *self, NodeId to, const Message *publication);
    bool (*announce)(Node *self, NodeId to, const Message *publication); /* (optional) */

    /* (optional) True if the protocol has a link of its own to `other`, over which it forwards such a publication. */
    bool (*is_linked)(Node *self, NodeId other, const Message *publication);
    bool (*changes_links)(const Node *self); /* (optional) true if these links can end on a static overlay */
    bool (*is_leaf)(Node *self);             /* (optional) true if this node may send only its own publications */

    /* (optional) For a base that stores what it may send: true if it knows a publication.  Its push() tests the receiver
     * and the publication itself, and cannot leave the links. */
    bool (*has_seen)(Node *self, uint32_t publication);
} Extensible;

#define KIND_EXTENSIBLE(base) FACTS_DECLARE(Extensible *const, extensible_add, &(base).protocol->variant, &(base))
void extensible_add(const Variant *kind, const Extensible *const *bases, size_t count); /* called by the macro */

/* Call these only if there is a rule.  Without the rule forward(), extension_forward() pushes to all peers.  The `word`
 * of the publication returns in Extensible.push(). */
bool extension_has_forward(Node *self);
void extension_forward(Node *self, const Message *publication, NodeId from, NodeId *peers, uint32_t count);
void extension_duplicate(Node *self, const Message *copy, NodeId from);

/* Calls extension_forward() with the neighbors other than `except` that pass a test, in the order of sending. */
typedef bool NeighborTest(Node *self, uint32_t i, const Message *publication);
void extension_forward_among(Node *self, const Message *publication, NodeId from, NodeId except, NeighborTest *is_peer);

/* Extensible.push() for a copy that needs nothing but its kind and word. */
bool extension_send_copy(Node *self, NodeId to, const Message *copy);

/* Reports a key for check_rules().  `remedy` is an instruction. */
void extension_refuse_key(const Keys *keys, const char *key, const char *reason, const char *remedy);

/* For the functions that only the extensions of one base may call.  `called` is the name of the function.  The first
 * returns the version of the base that runs; NULL after a mistake, and while the node has not started. */
const Protocol *extension_running(Node *self, const Extensible *base, const char *called);
bool extension_send_or_fail(Node *self, NodeId to, const Message *publication, bool announces, const char *called);

/* ---- for the rest of the program ---- */

/* Returns the kind that consists of the plug-in's protocol `given` and its base; `given` itself if that is no
 * extension.  On failure, returns NULL and sets *error. */
const Variant *extension_join(const Variant *given, GError **error);

/* Returns the built-in kind that a kind extends; for any other kind, or NULL, the argument. */
const Variant *extension_base(const Variant *kind);

/* The same, but only for an extension that overrides nothing, and so runs no code of its own. */
const Variant *extension_acts_as(const Variant *kind);

static inline bool kind_is_extension(const Variant *kind)
{
    return extension_base(kind) != kind;
}

/* Returns the description of a base, or of the base of an extension; NULL for any other kind. */
const Extensible *extensible_of(const Variant *kind);

/* True if a kind has this key or metric from its base. */
bool extension_inherits_key(const Variant *kind, const char *key);
bool extension_inherits_metric(const Variant *kind, const char *metric);

/* True if the kind is an extension that could send a reserved message. */
bool extension_needs_checks(const Variant *kind);

/* Ends the run if the function of an extension, and not its base, sends a message that is reserved. */
void extension_check_message(Node *self, const Message *message);

/* What the bridge to Python needs beyond the installed headers.  It gets this as an argument, not as symbols. */
typedef struct {
    const Extensible *(*base_at)(unsigned i); /* NULL after the last */
    /* Like extension_declare(), for a protocol that sends no reserved message, so that none needs to be checked. */
    void (*declare)(const Protocol *protocol, const char *base, const ExtensionRules *rules);
    /* Pushes or announces.  After a mistake it sets *error, and the run goes on. */
    bool (*send)(Node *self, NodeId to, const Message *publication, bool announces, GError **error);
} ExtensionAccess;

extern const ExtensionAccess extension_access;
