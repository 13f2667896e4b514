/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The functions that an extension calls during a run (protocol/extension.h). */
#include <math.h>

#include "core/error.h"
#include "core/formatted.h"
#include "protocol/extension/extension_private.h"
#include "protocol/fail.h"
#include "protocol/note.h"
#include "protocol/parts/neighbor_search.h"

Node *extension_at(const char *place, Node *self)
{
    const Version *version = version_of(self);
    if (version)
        dispatch_of(self, version)->place = place;
    return self;
}

void extension_fail(Node *self, const char *place, const char *format, ...)
{
    g_autofree char *text = formatted_arguments(format);

    node_fail(self, "%s%s%s", place ? place : "", place ? ": " : "", text);
}

/* Returns NULL, and ends the run, if the protocol is no extension. */
static const Version *version_checked(Node *self, const char *called)
{
    const Version *version = version_of(self);
    if (!version)
        node_fail(self, "%s() is only for a protocol that extends a built-in one; add EXTENDS below the Protocol",
                  called);
    return version;
}

const Protocol *extension_running(Node *self, const Extensible *base, const char *called)
{
    const Version *version = version_checked(self, called);
    if (!version)
        return NULL;

    const Dispatch *dispatch = dispatch_of(self, version);
    if (version->extension->base == base)
        return dispatch->is_started ? version->base : NULL;
    extension_fail(self, dispatch->place, "%s() is only for a protocol that extends %s; use extension_push()", called,
                   base->title);
    return NULL;
}

/* ---- push ---- */

/* A link can end while a timer runs or a message travels, so a missing one need not be a mistake. */
static void explain_missing_link(Node *self, const Version *version, NodeId to, GError **error)
{
    const Extensible *base = version->extension->base;
    const char *anywhere = base->has_seen ? "" : ", or set pushes_anywhere";

    if (node_overlay_is_dynamic(self) || (base->changes_links && base->changes_links(self)))
        node_note(
            self, "missing-link",
            "the plug-in pushed or announced to a node that was not a neighbor at that time, so nothing was sent.  "
            "The links change; if this is not intended, choose among the current neighbors%s.",
            anywhere);
    else
        error_set(error, SIM_ERROR_RANGE, "node %u is not a neighbor of node %u; use one of the peers or neighbors%s",
                  to, node_id(self), anywhere);
}

/* The extension inherits the traits of its base, so it must keep to what they promise.  If the push would not, sets
 * *error or adds a note. */
static bool push_check(Node *self, const Version *version, NodeId to, const Message *copy, GError **error)
{
    const Extensible *base = version->extension->base;
    if (!node_has(self, copy->publication) && !(base->has_seen && base->has_seen(self, copy->publication)))
        return error_set(error, SIM_ERROR_RANGE,
                         "this node does not have publication %u; use one that it got in forward() or duplicate()",
                         copy->publication);

    bool is_linked = version->extension->rules.pushes_anywhere || (base->is_linked && base->is_linked(self, to, copy));
    bool is_leaf = node_is_client(self) || (base->is_leaf && base->is_leaf(self));
    if (!is_linked && !node_has_neighbor(self, to))
        explain_missing_link(self, version, to, error);
    else if (is_leaf && node_publication(self, copy->publication)->source != node_id(self))
        node_note(self, "leaf-push",
                  "the plug-in pushed another node's publication at a client or leaf, so nothing was sent.  These "
                  "nodes never relay.");
    else if (node_against(self) && !(node_has_neighbor(self, to) && node_link_leads(self, node_id(self), to)))
        node_note(self, "arrow-push",
                  "the plug-in pushed against the direction of a link, so nothing was sent.  The peers of forward() "
                  "follow the arrows.");
    else
        return true;
    return false;
}

static bool send_checked(Node *self, NodeId to, const Message *publication, bool announces, GError **error)
{
    const Version *version = version_of(self);
    const Extension *extension = version->extension;
    const Extensible *base = extension->base;
    Dispatch *dispatch = dispatch_of(self, version);
    if (to >= node_count(self) || to == node_id(self))
        return error_set(error, SIM_ERROR_RANGE, "%u is not the number of another node; use one of the peers", to);
    if (!node_publication_exists(self, publication->publication))
        return error_set(error, SIM_ERROR_RANGE,
                         "there is no publication %u; use one that this node got in forward() or duplicate()",
                         publication->publication);
    if (!base->has_seen && !extension->rules.forward && !extension->rules.duplicate)
        return error_set(error, SIM_ERROR_RANGE, "only forward() and duplicate() get publications to push; add one");
    if (!dispatch->is_started)
        return false;

    Message copy = node_message(self, publication->publication, publication->hops, 0);
    copy.word = publication->word;
    if (!base->has_seen && !push_check(self, version, to, &copy, error))
        return false;

    const char *function = g_steal_pointer(&dispatch->function);
    bool sent = (announces ? base->announce : base->push)(self, to, &copy);
    dispatch->function = function;

    if (!sent)
        (void)push_check(self, version, to, &copy, error);
    return sent;
}

bool extension_send_or_fail(Node *self, NodeId to, const Message *publication, bool announces, const char *called)
{
    const Version *version = version_checked(self, called);
    if (!version)
        return false;

    const char *place = g_steal_pointer(&dispatch_of(self, version)->place);
    g_autoptr(GError) error = NULL;
    bool sent = send_checked(self, to, publication, announces, &error);
    if (error)
        extension_fail(self, place, "%s(): %s", called, error->message);
    return sent;
}

bool extension_push(Node *self, NodeId to, const Message *publication)
{
    const Version *version = version_of(self);
    if (version && publication->kind != KIND_FOR_RULE) {
        extension_fail(self, dispatch_of(self, version)->place,
                       "extension_push() needs a message that forward() or duplicate() got; store a copy of it");
        return false;
    }
    return extension_send_or_fail(self, to, publication, false, "extension_push");
}

bool extension_send_copy(Node *self, NodeId to, const Message *copy)
{
    bool is_up = node_connection_is_up(self, to);
    return node_send_priority(self, to, copy, PRIORITY_NORMAL) && is_up;
}

/* ---- keys ---- */

/* Returns false if the value is no number. */
static bool read_number(ParamType type, const void *field, double *number)
{
    switch (type) {
    case PARAM_COUNT:
        *number = *(const uint32_t *)field == PARAM_NO_COUNT ? (double)NAN : *(const uint32_t *)field;
        return true;
    case PARAM_SIZE:
        *number = *(const uint64_t *)field == UINT64_MAX ? NAN : (double)*(const uint64_t *)field;
        return true;
    case PARAM_DURATION:
        *number = *(const SimTime *)field < 0 ? NAN : (double)*(const SimTime *)field;
        return true;
    case PARAM_DURATION_LAW:
        *number = ((const Distribution *)field)->kind == LAW_ABSENT ? NAN : distribution_mean(field);
        return true;
    case PARAM_NUMBER:
    case PARAM_SHARE:
        *number = *(const double *)field;
        return true;
    case PARAM_BOOL:
        *number = *(const bool *)field;
        return true;
    case PARAM_CHOICE:
        *number = *(const int *)field;
        return true;
    default:
        return false;
    }
}

double extension_key(Node *self, const char *key)
{
    double number = NAN;
    const Version *version = version_checked(self, "extension_key");
    if (!version)
        return number;

    const Variant *base = &version->extension->base->protocol->variant;
    const char *place = dispatch_of(self, version)->place;
    const Param *param = key ? params_find(base->params, key) : NULL;
    if (!param)
        extension_fail(self, place, "unknown key '%s'; 'banyan explain %s' lists the keys", key ? key : "", base->name);
    else if (!read_number(param->type, (const char *)node_config(self) + param->offset, &number))
        extension_fail(self, place, "the key '%s' is not a number; give your protocol a key of its own", key);
    return number;
}

const ExtensionAccess extension_access = { extensible_at, extension_declare_checked, send_checked };
