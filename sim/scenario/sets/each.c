/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The value each(…) of `members`, which divides a section [nodes NAME] into one set per site or value of a column. */
#include <string.h>

#include "core/spelling.h"
#include "scenario/nodes/make.h"
#include "scenario/nodes/places.h"
#include "scenario/sets/sets_private.h"
#include "scenario/sites.h"

#define KEY "members"

typedef struct {
    Making *making;
    NodeSet *section;
    const Keys *keys;
} Division;

static NodeSet *part_add(const Division *division, const char *value)
{
    /* These characters would end the name in a key, a metric or nodes(NAME). */
    g_autofree char *name = g_strconcat(division->section->name, "-", value, NULL);
    g_strdelimit(name, " \t[]=:,#()/\\.\"", '-');

    NodeSets *sets = division->making->scenario->sets;
    if (node_set_index(sets, name) >= 0)
        keys_fault(division->keys, KEY, "'%s' would give a second set '%s'; rename this section, or that site or value",
                   value, name);

    sets->parts = g_renew(NodeSet, sets->parts, sets->part_count + 1);
    NodeSet *part = &sets->parts[sets->part_count++];
    *part = (NodeSet){ .name = g_intern_string(name), .size = SET_SIZE_UNKNOWN };
    division->section->part_count++;
    return part;
}

static bool has_room(const Division *division, guint count)
{
    count += division->making->scenario->sets->part_count;
    if (count > PARTS_MOST)
        keys_fault(division->keys, KEY, "each() gives %u sets, but at most %d are possible; use fewer sites or values",
                   count, PARTS_MOST);
    return count <= PARTS_MOST;
}

/* Adds a node that is larger than those of the list. */
static void list_append(Nodes *list, NodeId node)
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

/* A node with an empty cell is in none of the sets. */
static void divide_by_column(const Division *division, const char *argument)
{
    g_autofree char *title = quotes_removed(argument);
    guint column = making_find_column(division->making, division->keys, KEY, title);
    if (column == SHEET_NONE)
        return;

    const Scenario *scenario = division->making->scenario;
    g_autoptr(GHashTable) part_of = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (NodeId v = 0; v < scenario->rows->count; v++) {
        char *value = node_rows_text(scenario->rows, v, column);
        g_hash_table_insert(part_of, value, NULL);
    }
    g_hash_table_remove(part_of, "");
    if (!g_hash_table_size(part_of))
        keys_fault(division->keys, KEY, "the column '%s' is empty; name another one", title);
    if (!has_room(division, g_hash_table_size(part_of)))
        return;

    division->section->members = (Nodes){ .kind = NODES_LISTED };
    for (NodeId v = 0; v < scenario->rows->count; v++) {
        g_autofree char *value = node_rows_text(scenario->rows, v, column);
        if (!*value)
            continue;

        guint number = GPOINTER_TO_UINT(g_hash_table_lookup(part_of, value)); /* from 1 */
        if (!number) {
            part_add(division, value);
            number = scenario->sets->part_count;
            g_hash_table_insert(part_of, g_strdup(value), GUINT_TO_POINTER(number));
        }
        list_append(&scenario->sets->parts[number - 1].members, v);
        list_append(&division->section->members, v);
    }
}

static NodeSet *site_add(const Division *division, const char *name)
{
    NodeSet *part = part_add(division, name);
    part->site = g_intern_string(name);
    return part;
}

static void divide_by_table_sites(const Division *division, const NodeRows *rows)
{
    NodeSets *sets = division->making->scenario->sets;
    if (!rows || !rows->site_names || !has_room(division, rows->site_names->len))
        return;

    for (guint site = 0; site < rows->site_names->len; site++)
        site_add(division, rows->site_names->pdata[site]);
    for (NodeId v = 0; v < rows->count; v++)
        list_append(&sets->parts[division->section->first_part + rows->site_of[v]].members, v);
}

static void divide_by_blocks(const Division *division, uint32_t blocks, uint32_t nodes)
{
    for (uint64_t block = 0; block < blocks && has_room(division, blocks - block); block++) {
        g_autofree char *number = g_strdup_printf("%u", (unsigned)block);
        Nodes *members = &site_add(division, number)->members;
        list_append(members, (NodeId)(nodes * block / blocks));
        members->ranges->last = (NodeId)(nodes * (block + 1) / blocks) - 1;
    }
}

/* Unless the nodes name their places, only a run knows which places have nodes. */
static void divide_by_places(const Division *division, const Scenario *scenario)
{
    if (!network_place_count(scenario))
        return;

    g_autoptr(GPtrArray) names = network_place_names(scenario);
    g_autofree bool *is_used = g_new0(bool, names->len);
    guint count = scenario->places ? 0 : names->len;
    for (NodeId v = 0; scenario->places && v < scenario->nodes; v++) {
        count += !is_used[scenario->places[v]];
        is_used[scenario->places[v]] = true;
    }
    if (!has_room(division, count))
        return;

    for (guint place = 0; place < names->len; place++) {
        if (scenario->places && !is_used[place])
            continue;

        NodeSet *part = site_add(division, names->pdata[place]);
        part->places = g_strdupv((char *[]){ names->pdata[place], NULL });
        part->names_sites = true;
    }
}

/* fits_sites() comes later, because `sites` can name sets.  It reports the errors of that key. */
static void divide_by_sites(const Division *division)
{
    const Scenario *scenario = division->making->scenario;
    const char *sites = scenario->network.sites;
    uint64_t blocks;
    if (!sites)
        keys_fault(division->keys, KEY, "the network has no sites; add 'sites' to [network], as in sites = 4");
    else if (making_has_column(division->making, "network", "sites"))
        divide_by_table_sites(division, scenario->rows);
    else if (parse_count(sites, &blocks, NULL))
        divide_by_blocks(division, blocks <= scenario->nodes ? (uint32_t)blocks : 0, scenario->nodes);
    else if (g_ascii_strcasecmp(sites, "places") == 0)
        divide_by_places(division, scenario);
    else
        keys_fault(division->keys, KEY, "the sites are sets of nodes already; remove this section");
}

static void divide(const Division *division, const char *argument)
{
    g_autofree char *column = call_arguments(argument, "column");
    division->section->first_part = division->making->scenario->sets->part_count;
    if (column)
        divide_by_column(division, column);
    else if (g_ascii_strcasecmp(argument, "sites") == 0)
        divide_by_sites(division);
    else
        keys_fault(division->keys, KEY, "'each(%s)' is not supported; write each(sites) or each(column(NAME))",
                   argument);
}

void making_set_parts(Making *making)
{
    NodeSets *sets = making->scenario->sets;
    uint32_t nodes = making->scenario->nodes;
    for (uint32_t s = 0; sets && nodes && s < sets->count; s++) {
        const Keys *keys = making_keys(making, "nodes", sets->list[s].name);
        g_autofree char *argument = sets->list[s].is_divided ? call_arguments(keys_value(keys, KEY), "each") : NULL;
        if (argument)
            divide(&(Division){ making, &sets->list[s], keys }, g_strstrip(argument));
    }

    for (uint32_t i = 0; sets && i < sets->part_count; i++)
        sets->parts[i].size = node_set_size(&sets->parts[i], nodes);
}
