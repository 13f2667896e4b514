/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/sets/tiers.h"

#include <stdlib.h>
#include <string.h>

#include "core/compare.h"
#include "protocol/extensible.h"
#include "registry/plugins.h"
#include "scenario/effect/effects.h"
#include "scenario/groups.h"
#include "scenario/node_names.h"
#include "scenario/nodes/places.h"
#include "scenario/sets/sets_private.h"
#include "workload/publish.h"

/* If both have such a key, the overlay's decides, and the protocol's must agree. */
static const char *const sections[] = { "overlay", "protocol" };

const Param *core_key(const Variant *kind)
{
    return kind_key_with(kind, KEY_SELECTS_CORE);
}

static const Nodes *core_of(const Part *part)
{
    const Param *key = part->config ? core_key(part->variant) : NULL;
    return key ? G_STRUCT_MEMBER_P(part->config, key->offset) : NULL;
}

const Nodes *scenario_core(const Scenario *scenario)
{
    return core_of(core_key(scenario->overlay.variant) ? &scenario->overlay : &scenario->protocol);
}

static const char *text_of(const Keys *keys, const Param *key)
{
    return keys_value(keys, key->name) ?: key->fallback;
}

/* ---- the sets ---- */

/* The defaults of the protocol depend on the sets, so its section is not filled yet. */
static const Param *written_core_key(const Ini *setting, const char *kind)
{
    const Section *section = ini_section(setting, section_kind(kind), NULL);
    return section ? core_key(section_vocabulary(section).variant) : NULL;
}

Tier tier_named(const Ini *setting, const char *name)
{
    for (size_t i = 0; i < G_N_ELEMENTS(sections); i++) {
        const Param *key = written_core_key(setting, sections[i]);
        if (key && strcmp(name, key->name) == 0)
            return TIER_CORE;
        if (key && strcmp(name, SET_CLIENTS) == 0)
            return TIER_CLIENTS;
    }
    return TIER_NONE;
}

static uint32_t core_size(const Making *making, const Nodes *core)
{
    uint32_t total = making->scenario->nodes;
    if (core->kind == NODES_SET)
        return making_set_size(making, core->group);
    return total ? nodes_count(core, total) : SET_SIZE_UNKNOWN;
}

/* Each run chooses the members, so the rest of the check sees a tier as a set of so many random nodes. */
static void tiers_count(const Making *making, const char *text)
{
    g_auto(Nodes) core = { 0 };
    uint32_t size = text && nodes_parse_members(text, &core, NULL) ? core_size(making, &core) : SET_SIZE_UNKNOWN;

    NodeSets *sets = making->scenario->sets;
    uint32_t total = making->scenario->nodes;
    for (NodeSet *set = sets->list; size != SET_SIZE_UNKNOWN && set < sets->list + sets->count; set++)
        if (set->tier)
            set->members = (Nodes){ .kind = NODES_COUNT, .count = set->tier == TIER_CORE ? size : total - size };
}

static void tier_add(Making *making, const Keys *keys, const char *name)
{
    NodeSet *set = making_keys(making, "nodes", name) ? NULL : node_set_add(making, keys, name);
    if (!set)
        return;

    set->tier = tier_named(making->setting, name);
    set_link_fill(set, making->none);
}

void making_tiers(Making *making)
{
    if (making->scenario->settings.run_on == RUN_ON_SOCKETS) /* such runs have no sets */
        return;

    const Keys *deciding = NULL;
    const char *core = NULL;
    for (size_t i = 0; i < G_N_ELEMENTS(sections); i++) {
        const Param *key = written_core_key(making->setting, sections[i]);
        const Keys *keys = making_keys(making, sections[i], NULL);
        if (key)
            tier_add(making, keys, key->name);
        if (key && !deciding) {
            deciding = keys;
            core = text_of(keys, key);
        }
    }

    if (deciding) {
        tier_add(making, deciding, SET_CLIENTS);
        tiers_count(making, core);
    }
}

char *tier_kinds_text(const char *name)
{
    g_autoptr(GString) kinds = g_string_new(NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(sections); i++)
        for (const Variant *const *kind = category_of(sections[i])->variants; *kind; kind++) {
            const Param *key = core_key(*kind);
            if (key && (strcmp(name, key->name) == 0 || strcmp(name, SET_CLIENTS) == 0))
                g_string_append_printf(kinds, "%sthe %s '%s'", kinds->len ? " or " : "", sections[i], (*kind)->name);
        }
    return kinds->len ? g_strdup(kinds->str) : NULL;
}

/* ---- the nodes of a count ---- */

NodeId *core_spread(uint32_t nodes, uint32_t size, const bool *is_source, const uint32_t *site_of)
{
    g_assert(size <= nodes);
    g_autofree uint32_t *turns = g_new0(uint32_t, site_of ? nodes : 1);
    g_autoptr(GArray) ranks = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    for (int sources = 0; sources <= 1; sources++)
        for (NodeId v = 0; v < nodes; v++) {
            uint32_t *turn = &turns[site_of ? site_of[v] : 0];
            if (is_source[v] != sources || *turn == size)
                continue;

            uint64_t rank = (2 * (uint64_t)(*turn)++ + (uint64_t)sources) * nodes + v;
            g_array_append_val(ranks, rank);
        }
    g_array_sort(ranks, compare_u64);

    NodeId *core = g_new(NodeId, size + 1);
    for (uint32_t i = 0; i < size; i++)
        core[i] = (NodeId)(g_array_index(ranks, uint64_t, i) % nodes);
    qsort(core, size, sizeof *core, compare_u32);
    return core;
}

/* Returns false if only a run can tell. */
static bool find_fixed_sources(const Scenario *scenario, bool *is_source)
{
    FOR_PARTS (workload, scenario->workloads) {
        PublishSchedule schedule;
        if (!publish_schedule(workload->variant, workload->config, &schedule) || !schedule.publications)
            continue;

        g_autoptr(GArray) sources = nodes_fixed(scenario, schedule.sources);
        if (!sources)
            return false;
        for (guint k = 0; k < sources->len; k++)
            is_source[g_array_index(sources, NodeId, k)] = true;
    }
    return true;
}

char *core_nodes_text(const Scenario *scenario)
{
    enum { NAMED_MOST = 3 };
    const Nodes *count = scenario_core(scenario);
    if (!count || (count->kind != NODES_COUNT && count->kind != NODES_SHARE) || scenario->nodes > FIXED_NODES_MOST)
        return NULL;

    g_auto(FixedLayout) layout = fixed_layout(scenario);
    g_autofree bool *is_source = g_new0(bool, scenario->nodes);
    if (layout.nodes != scenario->nodes || (scenario->sites && !layout.site_of) ||
        !find_fixed_sources(scenario, is_source))
        return NULL;

    uint32_t size = nodes_count(count, scenario->nodes);
    g_autofree NodeId *core = core_spread(scenario->nodes, size, is_source, layout.site_of);

    GString *text = g_string_new(size == 1 ? "node " : "nodes ");
    for (uint32_t i = 0; i < MIN(size, NAMED_MOST); i++) {
        g_autofree char *label = scenario_node_label(scenario, core[i]);
        g_string_append_printf(text, "%s%s", !i ? "" : i + 1 < size ? ", " : " and ", label);
    }
    if (size > NAMED_MOST)
        g_string_append_printf(text, " and %u more", size - NAMED_MOST);
    return g_string_free(text, FALSE);
}

/* ---- checks ---- */

static Tier tier_of(const Scenario *scenario, const Nodes *nodes)
{
    const NodeSet *set = nodes->kind == NODES_SET ? node_set_named(scenario->sets, nodes->group) : NULL;
    return set ? set->tier : TIER_NONE;
}

/* Lets the overlay check its other keys against the size of the core. */
static void check_overlay(const Making *making, const Keys *keys, uint32_t size)
{
    const Scenario *scenario = making->scenario;
    const Part *overlay = &scenario->overlay;
    g_autofree void *config = g_memdup2(overlay->config, overlay->variant->config_size);
    G_STRUCT_MEMBER(Nodes, config, core_key(overlay->variant)->offset) = (Nodes){ .kind = NODES_COUNT, .count = size };
    if (scenario_overlay(scenario)->fits)
        scenario_overlay(scenario)->fits(config, scenario->nodes, keys);
}

static void check_core(const Making *making, const Part *part, const Keys *keys)
{
    const Scenario *scenario = making->scenario;
    const char *key = core_key(part->variant)->name;
    const Nodes *core = core_of(part);
    uint32_t size = core_size(making, core);
    fits_node_count(keys, key, core, scenario->nodes);
    fits_set_named(making, keys, key, core, false);

    if (core->kind == NODES_RANDOM || core->kind == NODES_EACH || core->kind == NODES_MEMBERS)
        keys_fault(keys, key, "'%s' is not supported here; use a count, or nodes(SET)", keys_value(keys, key));
    else if (tier_of(scenario, core))
        keys_fault(keys, key,
                   "the set '%s' follows from this key; use a count, or add a section [nodes %s] with "
                   "'members'",
                   core->group, core->group);
    else if (!size)
        keys_fault(keys, key, "'%s' selects no node, so nothing would relay; use 1 or more", keys_value(keys, key));
    else if (size != SET_SIZE_UNKNOWN && part == &scenario->overlay)
        check_overlay(making, keys, size);
}

/* The tiers are chosen among all nodes, before the overlay is built. */
static void check_extent(const Making *making, const Part *part, const Keys *keys)
{
    const Scenario *scenario = making->scenario;
    const Keys *overlay = making_keys(making, "overlay", NULL);
    const char *name = part->variant->name;
    if (scenario->overlay_settings.by_site)
        keys_conflict(keys, "kind", overlay, "by-site",
                      "'%s' is not supported with by-site = yes; set by-site = no, since a count in '%s' is spread "
                      "over the sites anyway",
                      name, core_key(part->variant)->name);
    if (part == &scenario->overlay && scenario->overlay_settings.disconnected == DISCONNECTED_LARGEST)
        keys_fault(overlay, "disconnected", "'largest' is not supported with '%s'; use 'keep' or 'refuse'", name);
    if (scenario_group_overlay(scenario) != GROUP_ALL_FORWARD)
        keys_conflict(keys, "kind", making_keys(making, "group", ((const Group *)scenario->groups->pdata[0])->name),
                      "overlay", "'%s' needs all nodes on its overlay; use overlay = all in [group]", name);
}

bool clients_may_relay(const Scenario *scenario)
{
    const Variant *protocol = scenario->protocol.variant;
    return core_key(scenario->overlay.variant) && registry_is_added(extension_base(protocol)) && !core_key(protocol) &&
           !protocol_has_trait_everywhere(scenario, TRAIT_SPARES_LEAVES) &&
           !protocol_has_trait_everywhere(scenario, TRAIT_SOURCE_SENDS_ALL);
}

/* A protocol with a core of its own keeps the clients from relaying if both cores are the same. */
static void check_protocol(const Making *making, const Keys *overlay, const Keys *protocol)
{
    const Scenario *scenario = making->scenario;
    const char *kind = scenario->protocol.variant->name, *core = core_key(scenario->overlay.variant)->name;
    const Param *own = core_key(scenario->protocol.variant);
    if (own) {
        if (tier_of(scenario, core_of(&scenario->protocol)) != TIER_CORE &&
            strcmp(text_of(protocol, own), text_of(overlay, core_key(scenario->overlay.variant))) != 0)
            keys_conflict(overlay, core, protocol, own->name,
                          "'%s' differs from '%s', so clients of '%s' would relay; give both the same value, or use "
                          "overlay.kind = complete with '%s'",
                          own->name, core, scenario->overlay.variant->name, kind);
        return;
    }

    if (clients_may_relay(scenario) || protocol_has_trait_everywhere(scenario, TRAIT_SPARES_LEAVES) ||
        protocol_has_trait_everywhere(scenario, TRAIT_SOURCE_SENDS_ALL))
        return;
    g_autofree char *able = protocols_with_trait(TRAIT_SPARES_LEAVES);
    keys_conflict(overlay, "kind", protocol, "kind", "'%s' cannot keep the clients of '%s' from relaying; use %s", kind,
                  scenario->overlay.variant->name, able);
}

void fits_tiers(const Making *making)
{
    const Scenario *scenario = making->scenario;
    const Keys *overlay = making_keys(making, "overlay", NULL), *protocol = making_keys(making, "protocol", NULL);
    if (core_key(scenario->mesh.variant))
        keys_fault(overlay, "mesh",
                   "a tree computed from '%s' would let its clients relay; use kind = %s with the "
                   "protocol tree",
                   scenario->mesh.variant->name, scenario->mesh.variant->name);
    if (!scenario->nodes || !scenario_core(scenario))
        return;

    bool of_overlay = core_key(scenario->overlay.variant) != NULL;
    const Part *part = of_overlay ? &scenario->overlay : &scenario->protocol;
    check_core(making, part, of_overlay ? overlay : protocol);
    check_extent(making, part, of_overlay ? overlay : protocol);
    if (of_overlay && protocol && scenario->protocol.config)
        check_protocol(making, overlay, protocol);
}
