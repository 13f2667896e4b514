/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The functions that a plug-in calls during a run (protocol/gossipsub.h). */
#include "core/error.h"
#include "core/formatted.h"
#include "protocol/fail.h"
#include "protocol/gossipsub/extension_private.h"
#include "protocol/note.h"
#include "protocol/parts/neighbor_search.h"

/* Returns NULL, and ends the run, if the protocol is no extension. */
static Dispatch *dispatch_checked(Node *self, const char *called)
{
    if (kind_is_extension(node_protocol_kind(self)))
        return dispatch_of(self, extension_of(self));

    node_fail(self, "%s() is only for a protocol that extends GossipSub; add EXTENDS_GOSSIPSUB below the Protocol",
              called);
    return NULL;
}

static const RelayFunctions *relay_of(const Dispatch *dispatch)
{
    return dispatch->base == &protocol_gossipsub ? &gossipsub_deployed_relay : &gossipsub_basic_relay;
}

/* On a dynamic overlay, a neighbor can leave while the plug-in waits, so a missing link need not be a mistake. */
static void note_missing_link(Node *self, Dispatch *dispatch, NodeId to, uint32_t publication)
{
    if (dispatch->has_noted || relay_of(dispatch)->in_mesh(self, to, node_publication(self, publication)->group))
        return;

    dispatch->has_noted = true;
    node_note(self, "missing-link",
              "the plug-in pushed or announced to a node that was not a neighbor at that time, so nothing was sent.  "
              "The overlay is dynamic; if this is not intended, choose among the current neighbors.");
}

/* Sets *error if a call has sent nothing because of a mistake. */
static void find_mistake(Node *self, Dispatch *dispatch, NodeId to, uint32_t publication, GError **error)
{
    if (!relay_of(dispatch)->has_seen(self, publication) && !node_has(self, publication)) {
        error_set(error, SIM_ERROR_RANGE,
                  "this node does not have publication %u; use one that it got in forward() or duplicate()",
                  publication);
        return;
    }
    if (node_has_neighbor(self, to))
        return;

    if (node_overlay_is_dynamic(self))
        note_missing_link(self, dispatch, to, publication);
    else
        error_set(error, SIM_ERROR_RANGE, "node %u is not a neighbor of node %u; use one of the peers or neighbors", to,
                  node_id(self));
}

static bool send_checked(Node *self, NodeId to, uint32_t publication, bool announces, GError **error)
{
    Dispatch *dispatch = dispatch_of(self, extension_of(self));
    if (to >= node_count(self) || to == node_id(self))
        return error_set(error, SIM_ERROR_RANGE, "%u is not the number of another node; use one of the peers", to);
    if (!node_publication_exists(self, publication))
        return error_set(error, SIM_ERROR_RANGE,
                         "there is no publication %u; use one that this node got in forward() or duplicate()",
                         publication);
    if (!dispatch->base)
        return false;

    const char *function = g_steal_pointer(&dispatch->function);
    bool sent = relay_of(dispatch)->send(self, to, publication, announces);
    dispatch->function = function;

    if (!sent)
        find_mistake(self, dispatch, to, publication, error);
    return sent;
}

Node *gossipsub_at(const char *place, Node *self)
{
    if (kind_is_extension(node_protocol_kind(self)))
        dispatch_of(self, extension_of(self))->place = place;
    return self;
}

void extension_fail(Node *self, const char *place, const char *format, ...)
{
    g_autofree char *text = formatted_arguments(format);

    node_fail(self, "%s%s%s", place ? place : "", place ? ": " : "", text);
}

static bool send_or_fail(Node *self, NodeId to, uint32_t publication, bool announces)
{
    const char *called = announces ? "gossipsub_announce" : "gossipsub_push";
    Dispatch *dispatch = dispatch_checked(self, called);
    if (!dispatch)
        return false;

    const char *place = g_steal_pointer(&dispatch->place);
    g_autoptr(GError) error = NULL;
    bool sent = send_checked(self, to, publication, announces, &error);
    if (error)
        extension_fail(self, place, "%s(): %s", called, error->message);
    return sent;
}

bool gossipsub_push(Node *self, NodeId to, uint32_t publication)
{
    return send_or_fail(self, to, publication, false);
}

bool gossipsub_announce(Node *self, NodeId to, uint32_t publication)
{
    return send_or_fail(self, to, publication, true);
}

bool gossipsub_in_mesh(Node *self, NodeId other, uint32_t group)
{
    const Dispatch *dispatch = dispatch_checked(self, "gossipsub_in_mesh");
    return dispatch && dispatch->base && relay_of(dispatch)->in_mesh(self, other, group);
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

double gossipsub_key(Node *self, const char *key)
{
    double number = NAN;
    if (!dispatch_checked(self, "gossipsub_key"))
        return number;

    const Param *param = key ? params_find(gossipsub_params, key) : NULL;
    if (!param)
        node_fail(self, "gossipsub_key(): unknown key '%s'; 'banyan explain gossipsub' lists the keys", key ? key : "");
    else if (!read_number(param->type, (const char *)node_config(self) + param->offset, &number))
        node_fail(self, "gossipsub_key(): '%s' is not a number; give your protocol a key of its own", key);
    return number;
}

const GossipSubAccess gossipsub_access = { gossipsub_params, extension_add_checked, send_checked };
