/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How a plug-in's protocol and its base share a node.  The base comes first, so that it runs as it does alone.
 *
 *     configuration, shared data   the base's, the plug-in's (JoinedData)
 *     state                        the base's, Dispatch, the plug-in's
 *     counters                     the base's, the plug-in's
 *     message kinds                the base's; from Extensible.first_kind on the plug-in's
 *     timer tags                   the base's; from EXTENSION_TAGS on the plug-in's
 *
 *     kind.c     joins the keys, metrics and declarations of both
 *     events.c   passes each event to the base, to the plug-in, or to both
 *     parts.c    gives the plug-in its part of a node
 *     calls.c    push, and the keys of the base */
#pragma once
#include "protocol/built_in.h"
#include "protocol/extensible.h"

typedef struct Extension Extension;

/* An extension on top of one of the protocols that work() of its base can choose. */
typedef struct {
    Protocol joined;
    const Protocol *base;
    const Extension *extension;
    size_t dispatch_offset, own_offset; /* in the state of a node */
    uint32_t first_counter;             /* of the plug-in */
} Version;

struct Extension {
    const Protocol *given; /* in the plug-in; its declarations belong to this address */
    Protocol own;          /* a copy of `given` */
    ExtensionRules rules;
    const char *base_name;
    bool checks_itself; /* see ExtensionAccess.declare */

    const Extensible *base;
    bool is_empty;          /* it overrides nothing */
    const Version *general; /* the kind itself, on top of that of the base */
    GPtrArray *versions;    /* those that work() has chosen so far */
};

enum { BASE_BYTES_MOST = 1024 };

/* The kind of the messages that rules get.  It tells them from those that a plug-in has made, which lack the `word`. */
enum { KIND_FOR_RULE = 15 };

/* The configuration, and the shared data. */
typedef struct {
    _Alignas(max_align_t) char base[BASE_BYTES_MOST];
    const Extension *extension; /* only in the configuration; NULL before check() */
    const Version *version;     /* only in the shared data */
    max_align_t own[];
} JoinedData;

/* For one node: which code runs. */
typedef struct {
    const char *function; /* the name of the plug-in's function that is running; NULL: the base's code is */
    const char *place;    /* file and line of the plug-in's current call, from extension_at(); may be NULL */
    bool is_started;
} Dispatch;

/* ---- kind.c ---- */

/* Returns the version for a configuration; NULL if that is Extension.general. */
const Version *extension_version_for(const JoinedData *config);

const Extensible *extensible_at(unsigned i);
void extension_declare_checked(const Protocol *protocol, const char *base, const ExtensionRules *rules);

/* ---- events.c ---- */

/* Sets the functions of Version.joined. */
void extension_set_events(Version *version, bool is_general);

void extension_release(void *shared);

/* Returns NULL unless the protocol is an extension with code of its own. */
static inline const Version *version_of(const Node *self)
{
    bool is_extended = node_protocol(self)->release == extension_release;
    return G_UNLIKELY(is_extended) ? ((const JoinedData *)node_shared((Node *)self))->version : NULL;
}

static inline Dispatch *dispatch_of(Node *self, const Version *version)
{
    return (void *)((char *)node_state(self) + version->dispatch_offset);
}

/* ---- calls.c ---- */

/* Ends the run because of a call of the plug-in.  `place` may be NULL. */
void extension_fail(Node *self, const char *place, const char *format, ...) G_GNUC_PRINTF(3, 4);
