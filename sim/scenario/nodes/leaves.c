/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/nodes/leaves.h"

#include <string.h>

#include "scenario/effect/effects.h"
#include "scenario/node_names.h"
#include "scenario/nodes/make.h"
#include "scenario/nodes/places.h"
#include "scenario/sets/sets.h"
#include "workload/publish.h"

bool *scenario_leaves(const Scenario *scenario, const uint64_t *sets_of, uint32_t nodes)
{
    g_autoptr(GArray) profiles = g_array_new(FALSE, FALSE, sizeof(bool));
    for (const Part *part; (part = scenario_protocol_part(scenario, profiles->len));) {
        bool is_leaf = part_has_trait(scenario, part, TRAIT_LEAF);
        g_array_append_val(profiles, is_leaf);
    }

    g_autofree bool *is_leaf = g_new(bool, nodes);
    bool any = false;
    for (NodeId v = 0; v < nodes; v++) {
        is_leaf[v] = g_array_index(profiles, bool, scenario->sets ? profile_index(scenario->sets, sets_of[v]) : 0);
        any |= is_leaf[v];
    }
    return any ? g_steal_pointer(&is_leaf) : NULL;
}

bool scenario_arranges_leaves(const Scenario *scenario)
{
    return scenario_overlay(scenario)->parent != NULL;
}

const Scenario *plan_first_with_leaves(const Plan *plan)
{
    Scenario *const *with = plan->scenarios;
    while (*with && !((*with)->sets && protocol_has_trait(*with, TRAIT_LEAF)))
        with++;
    return *with;
}

void note_unequal_leaves(Plan *plan)
{
    const Scenario *with = plan_first_with_leaves(plan);
    for (Scenario *const *other = plan->scenarios; with && *other; other++) {
        const Part *protocol = &(*other)->protocol;
        if (protocol->variant == with->protocol.variant || protocol_has_trait(*other, TRAIT_LEAF) ||
            part_has_trait(*other, protocol, TRAIT_SOURCE_SENDS_ALL))
            continue;

        g_ptr_array_add(plan->notes, g_strdup_printf("the leaves of '%s' do forward with '%s'; to prevent this, give "
                                                     "them a failure with kind = mute in that variant",
                                                     with->protocol.variant->name, protocol->variant->name));
        return;
    }
}

/* ---- the check before a run ---- */

/* Returns NULL if there is no leaf, or if only a run can tell. */
static bool *fixed_leaves(const Scenario *scenario)
{
    g_autofree uint64_t *sets_of = g_new0(uint64_t, scenario->nodes);
    for (uint32_t s = 0; scenario->sets && s < scenario->sets->count; s++) {
        g_autoptr(GArray) members = set_fixed_members(scenario, &scenario->sets->list[s]);
        if (!members)
            return NULL;
        for (uint32_t i = 0; i < members->len; i++)
            sets_of[g_array_index(members, NodeId, i)] |= UINT64_C(1) << s;
    }
    return scenario_leaves(scenario, sets_of, scenario->nodes);
}

/* True if a node in exactly these sets is a leaf. */
static bool is_leaf_in(const Scenario *scenario, uint64_t sets)
{
    return part_has_trait(scenario, scenario_protocol_part(scenario, profile_index(scenario->sets, sets)), TRAIT_LEAF);
}

bool scenario_may_be_leaf(const Scenario *scenario, NodeId node)
{
    if (!protocol_has_trait(scenario, TRAIT_LEAF))
        return false;

    const NodeSets *sets = scenario->sets;
    if (!sets || node >= scenario->nodes)
        return true;

    uint64_t certain = 0;
    uint64_t possible = 0;
    for (uint32_t s = 0; s < sets->count; s++) {
        const NodeSet *set = &sets->list[s];
        if (!set->size)
            continue;

        g_autoptr(GArray) members = set_fixed_members(scenario, set);
        bool is_member = set->size == scenario->nodes;
        for (uint32_t i = 0; members && i < members->len; i++)
            is_member |= g_array_index(members, NodeId, i) == node;

        if (is_member)
            certain |= UINT64_C(1) << s;
        else if (!members)
            possible |= UINT64_C(1) << s;
    }

    /* The last set with a key decides, so it suffices to try the drawn sets one by one. */
    bool may_be_leaf = is_leaf_in(scenario, certain);
    for (uint32_t s = 0; s < sets->count; s++)
        if (possible >> s & 1)
            may_be_leaf |= is_leaf_in(scenario, certain | UINT64_C(1) << s);
    return may_be_leaf;
}

/* True if overlay_new() gives the overlay of every run; for one that is built by upload, at least its root. */
static bool overlay_is_fixed(const Scenario *scenario)
{
    const Group *group = scenario->groups->len ? scenario->groups->pdata[0] : NULL;
    if (scenario->mesh.variant || scenario->overlay_settings.by_site ||
        (group && group->overlay == GROUP_MEMBERS_ONLY) ||
        scenario->overlay_settings.disconnected == DISCONNECTED_LARGEST)
        return false;
    return scenario_overlay(scenario)->build_by_upload ||
           part_has_trait(scenario, &scenario->overlay, TRAIT_NOT_RANDOM);
}

static bool leaves_are_checked(const Scenario *scenario)
{
    if (scenario->nodes > FIXED_NODES_MOST || !overlay_is_fixed(scenario))
        return false;

    g_autofree bool *is_leaf = fixed_leaves(scenario);
    return is_leaf != NULL;
}

void note_unchecked_leaves(Plan *plan)
{
    for (Scenario *const *each = plan->scenarios; *each; each++) {
        const Scenario *scenario = *each;
        if (!scenario->sets || !protocol_has_trait(scenario, TRAIT_LEAF) || scenario_arranges_leaves(scenario) ||
            leaves_are_checked(scenario))
            continue;

        g_ptr_array_add(plan->notes,
                        g_strdup_printf("a run fails if its overlay '%s' needs a leaf as a parent or root; "
                                        "upload-tree and random-tree avoid this",
                                        scenario->overlay.variant->name));
        return;
    }
}

/* Returns the first source of the first workload that lists its sources; NULL if there is none. */
static const NodeId *first_source(const Scenario *scenario)
{
    FOR_PARTS (part, scenario->workloads) {
        PublishSchedule schedule;
        if (publish_schedule(part->variant, part->config, &schedule) && schedule.sources->kind == NODES_LISTED)
            return &schedule.sources->ranges->first;
    }
    return NULL;
}

static void refuse_leaves(const Making *making, const char *cause)
{
    const NodeSets *sets = making->scenario->sets;
    for (uint32_t s = 0; sets && s < sets->count; s++) {
        const Keys *keys = making_keys(making, "nodes", sets->list[s].name);
        if (g_strcmp0(keys_value(keys, "protocol.relay"), "no") == 0) {
            keys_fault(keys, "protocol.relay", "%s", cause);
            return;
        }
    }
    keys_fault(making_keys(making, "protocol", NULL), "relay", "%s", cause);
}

void fits_leaves(const Making *making)
{
    const Scenario *scenario = making->scenario;
    const Protocol *protocol = (const Protocol *)scenario->protocol.variant;
    if (faults_count(making->faults) || scenario->nodes > FIXED_NODES_MOST || !protocol_has_trait(scenario, TRAIT_LEAF))
        return;

    g_autofree bool *is_leaf = fixed_leaves(scenario);
    if (is_leaf && !memchr(is_leaf, false, scenario->nodes * sizeof *is_leaf)) {
        refuse_leaves(making,
                      "no node relays, but a tree needs a root; set protocol.relay = no only for some nodes, in "
                      "a section [nodes NAME]");
        return;
    }
    if (!is_leaf || !protocol->prepare || !overlay_is_fixed(scenario))
        return;

    OverlayScope shape = { .nodes = scenario->nodes, .seed = 1 };
    g_autoptr(Topology) overlay = overlay_new(scenario_overlay(scenario), scenario->overlay.config, &shape, NULL);
    if (!overlay)
        return;

    const NodeId *source = first_source(scenario);
    ProtocolScope scope = { .overlay = overlay,
                            .sources = source,
                            .source_count = source != NULL,
                            .is_leaf = is_leaf,
                            .names = scenario_names(scenario) };
    g_autofree void *shared = g_malloc0(protocol->shared_size);
    g_autoptr(GError) error = NULL;
    if (!protocol->prepare(scenario->protocol.config, &scope, shared, &error))
        refuse_leaves(making, error->message);
    if (protocol->release)
        protocol->release(shared);
}
