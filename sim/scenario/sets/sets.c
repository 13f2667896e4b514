/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads and checks the members of the sections [nodes NAME], and the keys that name such a set. */
#include <math.h>
#include <string.h>

#include "core/compare.h"
#include "core/condition.h"
#include "core/name_list.h"
#include "core/share.h"
#include "core/suggest.h"
#include "scenario/defaults/supply.h"
#include "scenario/node_names.h"
#include "scenario/nodes/make.h"
#include "scenario/nodes/places.h"
#include "scenario/sets/sets_private.h"
#include "scenario/sets/tiers.h"

#define FORMS "use a share, a number, a range, all, heaviest(10 %%), place(NAME), where(COLUMN = VALUE) or each(sites)"

const Param nodes_params[] = {
    { "members", PARAM_MEMBERS, offsetof(NodeSet, members), NULL, 0, 0,
      "nodes in the set; a larger share selects a superset of a smaller one; heaviest(10 %) or heaviest(5): the nodes "
      "with the largest weights; place(NAME, …): the nodes at these places or sites, where `*` at the end matches any "
      "text; where(COLUMN = VALUE, …): the nodes with these values in the node table; each(sites) or "
      "each(column(COLUMN)): one set NAME-VALUE for each site or value, at most 1000",
      NULL },
    { "spare", PARAM_CHOICE, offsetof(NodeSet, spare), "none", 0, 0,
      "nodes that a random draw of the members takes last: none, or all sources", "none|source" },
    PARAM_END
};

KEY_CONDITIONS(nodes_params, { "spare", "the set is drawn at random and the scenario has workloads" })

KEY_DEFAULTS(nodes_params, { "spare", DEFAULT_SPARE_TEXT, default_spare })

bool node_set_is_drawn(const NodeSet *set)
{
    return !set->places && !set->heaviest && nodes_are_random(&set->members);
}

const char *key_of_section(const char *key, const char *section)
{
    return g_str_has_prefix(key, section) && key[strlen(section)] == '.' ? key + strlen(section) + 1 : NULL;
}

void node_sets_free(NodeSets *sets)
{
    if (!sets)
        return;
    for (NodeSet *set = sets->list; set < sets->list + sets->count; set++) {
        nodes_clear(&set->members);
        g_strfreev(set->places);
        params_clear((const Param *)(void *)set->network_keys->data, &set->network);
        g_array_unref(set->network_keys);
    }

    for (uint32_t i = 0; i < sets->part_count; i++) {
        nodes_clear(&sets->parts[i].members);
        g_strfreev(sets->parts[i].places);
    }

    g_free(sets->parts);
    g_array_unref(sets->givers);
    g_free(sets->profiles);
    g_free(sets);
}

int node_set_index(const NodeSets *sets, const char *name)
{
    for (uint32_t s = 0; sets && s < sets->count; s++)
        if (strcmp(sets->list[s].name, name) == 0)
            return (int)s;
    for (uint32_t i = 0; sets && i < sets->part_count; i++)
        if (strcmp(sets->parts[i].name, name) == 0)
            return (int)(sets->count + 1 + i);
    return sets && strcmp(name, SET_OTHERS) == 0 ? (int)sets->count : -1;
}

const NodeSet *node_set_named(const NodeSets *sets, const char *name)
{
    int index = node_set_index(sets, name);
    if (index < 0 || (uint32_t)index == sets->count)
        return NULL;
    return (uint32_t)index < sets->count ? &sets->list[index] : &sets->parts[(uint32_t)index - sets->count - 1];
}

bool node_set_exists(const NodeSets *sets, const char *name)
{
    const NodeSet *set = node_set_named(sets, name);
    return set ? !set->is_divided : node_set_index(sets, name) >= 0;
}

char *node_set_hint(const NodeSets *sets, const char *name)
{
    g_autofree char *kinds = tier_kinds_text(name);
    if (kinds)
        return g_strdup_printf(", which exists only with %s; name it only in such variants, or add a section "
                               "[nodes %s] with 'members'",
                               kinds, name);
    if (!sets)
        return g_strdup("; add a section [nodes NAME]");

    const NodeSet *divided = node_set_named(sets, name);
    if (divided && divided->part_count)
        return g_strdup_printf("; each() gives one set per site or value, such as '%s'",
                               sets->parts[divided->first_part].name);

    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (uint32_t s = 0; s < sets->count; s++)
        if (!sets->list[s].is_divided)
            g_ptr_array_add(names, (gpointer)sets->list[s].name);
    for (uint32_t i = 0; i < sets->part_count; i++)
        g_ptr_array_add(names, (gpointer)sets->parts[i].name);
    g_ptr_array_add(names, SET_OTHERS);
    return suggest_from(name, names);
}

/* Counts the listed nodes below `total`, without memory for each.  Ranges can overlap. */
static uint32_t listed_count(const Nodes *nodes, uint32_t total)
{
    g_autoptr(GArray) ranges = g_array_new(FALSE, FALSE, sizeof(NodeRange));
    g_array_append_vals(ranges, nodes->ranges, nodes->count);
    g_array_sort(ranges, compare_u32); /* by their first member */

    uint32_t count = 0;
    NodeId next = 0; /* the nodes below it are counted */
    for (guint i = 0; i < ranges->len && next < total; i++) {
        NodeRange range = g_array_index(ranges, NodeRange, i);
        NodeId begin = MAX(range.first, next);
        NodeId end = MIN(range.last, total - 1) + 1;
        if (begin < end) {
            count += end - begin;
            next = end;
        }
    }
    return count;
}

uint32_t nodes_count(const Nodes *nodes, uint32_t total)
{
    switch (nodes->kind) {
    case NODES_ALL:
        return total;
    case NODES_COUNT:
    case NODES_RANDOM:
        return MIN(nodes->count, total);
    case NODES_SHARE:
        return (uint32_t)share_count(nodes->share, total);
    case NODES_LISTED:
        return listed_count(nodes, total);
    default:
        return SET_SIZE_UNKNOWN;
    }
}

void nodes_append(Nodes *list, NodeId node)
{
    list->kind = NODES_LISTED;
    if (list->count && list->ranges[list->count - 1].last + 1 == node) {
        list->ranges[list->count - 1].last = node;
        return;
    }

    if (!(list->count & (list->count - 1))) /* doubles the room */
        list->ranges = g_renew(NodeRange, list->ranges, MAX(2 * (size_t)list->count, 1));
    list->ranges[list->count++] = (NodeRange){ node, node };
}

char *const *scenario_node_names(const Scenario *scenario, uint32_t *count)
{
    const Names *names = scenario_names(scenario);
    *count = 0;
    return names ? names_list(names, count) : NULL;
}

/* True if `place` is the number of a site.  The key `sites` is read only later, because it can name sets. */
static bool is_site_number(const Scenario *scenario, const char *place)
{
    const char *sites = scenario->network.sites;
    uint64_t number, count;
    if (!sites || !parse_count(place, &number, NULL) || (place[0] == '0' && place[1]))
        return false;
    if (parse_count(sites, &count, NULL))
        return number < count;

    return g_ascii_strcasecmp(sites, "places") == 0 && number < network_place_count(scenario) &&
           !network_place_name(scenario, (uint32_t)number);
}

static void places_read(const Scenario *scenario, NodeSet *set, const Keys *keys, const char *text,
                        const GPtrArray *known)
{
    set->places = place_patterns(scenario, text);
    if (!*set->places)
        keys_fault(keys, "members", "place missing; write place(NAME)");

    for (char **place = set->places; *place; place++) {
        guint i = 0;
        while (i < known->len && !pattern_matches(*place, known->pdata[i]))
            i++;
        bool is_site = is_site_number(scenario, *place);
        set->names_sites |= is_site || (scenario->rows && scenario->rows->site_names);
        if (is_site || i < known->len)
            continue;

        g_autofree char *hint = known->len ? suggest_from(*place, known) : NULL;
        if (!hint && scenario->network.sites)
            hint = g_strdup("; with sites = N, use a site from 0 to N - 1");
        keys_fault(keys, "members", "unknown place '%s'%s", *place,
                   hint ? hint
                        : ", because no place has a name; use "
                          "latency = cities(FILE), a matrix with names, or an overlay file with names");
    }
}

static void heaviest_read(const Making *making, NodeSet *set, const Keys *keys, const char *text)
{
    set->heaviest = true;
    bool read = nodes_parse_members(text, &set->members, NULL);
    if (!read || (set->members.kind != NODES_SHARE && set->members.kind != NODES_COUNT))
        keys_fault(keys, "members", "'%s' is neither a share nor a number; write heaviest(10 %%) or heaviest(5)", text);
    else if (!making->scenario->overlay_settings.weights)
        keys_fault(keys, "members", "the nodes have no weights; add 'weights' to [overlay]");
}

static void members_read(const Making *making, NodeSet *set, const Keys *keys)
{
    const char *text = keys_value(keys, "members");
    g_autofree char *inner = NULL, *call = text ? parse_call(text, &inner) : NULL;
    bool word = text && !call && g_unichar_isalpha(g_utf8_get_char(text)) && g_ascii_strcasecmp(text, "all") != 0;
    bool place = g_strcmp0(call, "place") == 0;
    if ((word || place) && !making->scenario->latency.config)
        return; /* the error in [network] is reported */

    set->is_divided = g_strcmp0(call, "each") == 0;
    if (set->is_divided) {
        set->members.kind = NODES_ALL; /* see making_set_parts() */
        return;
    }

    g_autoptr(GPtrArray) known = word || place ? scenario_place_names(making->scenario) : NULL;
    if (place || (word && known->len))
        places_read(making->scenario, set, keys, place ? inner : text, known);
    else if (g_strcmp0(call, "heaviest") == 0)
        heaviest_read(making, set, keys, inner);
    else if (word || (call && strcmp(call, "random") != 0))
        keys_fault(keys, "members", "'%s' is not supported here; " FORMS, text);
    else
        params_fill((const Param[]){ nodes_params[0], PARAM_END }, keys, set);
}

NodeSet *node_set_add(Making *making, const Keys *keys, const char *name)
{
    NodeSets *sets = making->scenario->sets;
    if (!sets) {
        sets = making->scenario->sets = g_new0(NodeSets, 1);
        sets->givers = g_array_new(FALSE, TRUE, sizeof(uint64_t));
    }

    if (sets->count == SETS_MOST) {
        if (!sets->too_many)
            keys_fault(keys, NULL, "more than %d sets of nodes; use fewer", SETS_MOST);
        sets->too_many = true;
        return NULL;
    }

    sets->list[sets->count].name = name;
    return &sets->list[sets->count++];
}

void making_set(Making *making, const Section *section)
{
    NodeSet *set = node_set_add(making, section->keys, section->name);
    if (!set)
        return;

    if (strcmp(section->name, SET_OTHERS) == 0)
        keys_fault(section->keys, NULL,
                   "'" SET_OTHERS "' is reserved for the nodes in no set; use another name, or "
                   "write the keys of these nodes in [protocol] and [network]");
    if (strchr(section->name, '.'))
        keys_fault(section->keys, NULL, "the name has a dot, which separates the parts of keys; use a hyphen");

    g_autofree char *kinds = keys_given(section->keys, "members") ? NULL : tier_kinds_text(section->name);
    set->tier = kinds ? tier_named(making->setting, section->name) : TIER_NONE;
    if (!kinds)
        members_read(making, set, section->keys);
    else if (!set->tier)
        keys_fault(section->keys, "members",
                   "'members' is missing, and only %s has a set '%s' of its own; add 'members', or write the keys in "
                   "such a variant, as nodes.%s.KEY",
                   kinds, section->name, section->name);

    params_fill(nodes_params + 1, section->keys, set); /* all keys except `members` */
    set_link_fill(set, section->keys);
}

void making_set_defaults(Making *making, const Section *section)
{
    NodeSets *sets = making->scenario->sets;
    int index = node_set_index(sets, section->name);
    if (index >= 0 && (uint32_t)index < sets->count)
        defaults_apply(defaults_supply(making, section, nodes_params, sizeof(NodeSet)), section->keys,
                       &sets->list[index]);
}

static void members_check(const NodeSet *set, const Keys *keys, uint32_t total)
{
    const Nodes *members = &set->members;
    fits_node_count(keys, "members", members, total);
    if (members->kind == NODES_SHARE && members->share > 0 && !nodes_count(&set->members, total))
        keys_fault(keys, "members", "%s of %u nodes selects no node; use 0 %%, or %g %% or more",
                   keys_value(keys, "members"), total, ceil(1e4 / total) / 100);
}

void fits_sets(Making *making)
{
    NodeSets *sets = making->scenario->sets;
    uint32_t nodes = making->scenario->nodes;
    if (!sets)
        return;

    for (NodeSet *set = sets->list; nodes && set < sets->list + sets->count; set++) {
        if (!set->tier)
            members_check(set, making_keys(making, "nodes", set->name), nodes);
        set->size = nodes_count(&set->members, nodes);
    }
    profiles_make(making);
}

uint32_t making_set_size(const Making *making, const char *name)
{
    const NodeSets *sets = making->scenario->sets;
    int index = node_set_index(sets, name);
    uint32_t total = making->scenario->nodes;
    if (index < 0 || !total)
        return SET_SIZE_UNKNOWN;
    if ((uint32_t)index != sets->count)
        return nodes_count(&node_set_named(sets, name)->members, total);

    uint32_t written = 0, size = total;
    for (const NodeSet *set = sets->list; set < sets->list + sets->count; set++)
        if (!set->tier && !written++)
            size = nodes_count(&set->members, total);
    return written <= 1 && size != SET_SIZE_UNKNOWN ? total - size : SET_SIZE_UNKNOWN;
}

double making_set_share(const Making *making, const char *name)
{
    const Scenario *scenario = making->scenario;
    uint32_t size = making_set_size(making, name);
    if (size != SET_SIZE_UNKNOWN)
        return (double)size / scenario->nodes;

    const NodeSet *set = node_set_named(scenario->sets, name);
    if (!set || !set->places)
        return 1;

    const char *const *places = (const char *const *)set->places;
    if (scenario_uses_table(scenario))
        return table_share_at_places(scenario, places);

    /* Assume that all sites or places have equally many nodes. */
    uint64_t sites;
    if (set->names_sites && !parse_count(scenario->network.sites, &sites, NULL))
        sites = scenario_network(scenario)->places(scenario->latency.config);
    if (set->names_sites)
        return fmin(g_strv_length(set->places) / (double)sites, 1);

    g_autoptr(GPtrArray) known = scenario_place_names(making->scenario);
    double matching = 0;
    for (guint i = 0; i < known->len; i++)
        matching += patterns_match(places, known->pdata[i]);
    return matching / MAX(known->len, 1);
}

void fits_set_named(const Making *making, const Keys *keys, const char *key, const Nodes *nodes, bool needs_nodes)
{
    const NodeSets *sets = making->scenario->sets;
    if (nodes->kind != NODES_SET)
        return;
    if (needs_nodes && !making_set_size(making, nodes->group))
        keys_fault(keys, key, "the set '%s' has no nodes; give it at least one member", nodes->group);
    if (node_set_exists(sets, nodes->group))
        return;

    if (making->scenario->settings.run_on == RUN_ON_SOCKETS && tier_named(making->setting, nodes->group)) {
        keys_fault(keys, key, "run-on = sockets does not support the set '%s'; list the nodes, as in 0..2",
                   nodes->group);
        return;
    }

    g_autofree char *hint = node_set_hint(sets, nodes->group);
    keys_fault(keys, key, "unknown set of nodes '%s'%s", nodes->group, hint);
}
