/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The value each(…) of `members`, which divides a section [nodes NAME] into one set per site or value of a column. */
#include "core/spelling.h"
#include "scenario/nodes/make.h"
#include "scenario/nodes/places.h"

#define KEY "members"

typedef struct {
    const Making *making;
    NodeSet *section;
    const Keys *keys;
    bool is_by_site;
    GHashTable *numbers; /* maps a site or value to its index in NodeSets.parts, plus 1 */
} Division;

/* Returns NULL if there are too many. */
static NodeSet *part_add(const Division *division, const char *value)
{
    NodeSets *sets = division->making->scenario->sets;
    if (sets->part_count == PARTS_MOST) {
        keys_fault(division->keys, KEY, "each() gives too many sets; use at most %d sites or values", PARTS_MOST);
        return NULL;
    }

    /* These characters would end the name in a key, a metric or nodes(NAME). */
    g_autofree char *name = g_strconcat(division->section->name, "-", value, NULL);
    g_strdelimit(name, " \t[]=:,#()/\\.\"", '-');
    if (node_set_index(sets, name) >= 0)
        keys_fault(division->keys, KEY, "'%s' would give a second set '%s'; rename this section, or that site or value",
                   value, name);

    sets->parts = g_renew(NodeSet, sets->parts, sets->part_count + 1);
    NodeSet *part = &sets->parts[sets->part_count++];
    *part = (NodeSet){ .name = g_intern_string(name), .site = division->is_by_site ? g_intern_string(value) : NULL };
    division->section->part_count++;
    g_hash_table_insert(division->numbers, g_strdup(value), GUINT_TO_POINTER(sets->part_count));
    return part;
}

/* Adds a node to the set of its site or value.  Returns false if there are too many sets. */
static bool member_add(const Division *division, const char *value, NodeId node)
{
    guint number = GPOINTER_TO_UINT(g_hash_table_lookup(division->numbers, value));
    NodeSet *part = number ? &division->making->scenario->sets->parts[number - 1] : part_add(division, value);
    if (part)
        nodes_append(&part->members, node);
    return part != NULL;
}

/* A node with an empty cell is in none of the sets. */
static void divide_by_column(const Division *division, const char *argument)
{
    g_autofree char *title = quotes_removed(argument);
    guint column = making_find_column(division->making, division->keys, KEY, title);
    if (column == SHEET_NONE)
        return;

    const NodeRows *rows = division->making->scenario->rows;
    for (NodeId v = 0; v < rows->count; v++) {
        g_autofree char *value = node_rows_text(rows, v, column);
        if (!*value)
            continue;
        if (!member_add(division, value, v))
            return;
        nodes_append(&division->section->members, v);
    }

    if (!division->section->part_count)
        keys_fault(division->keys, KEY, "the column '%s' is empty; name another one", title);
}

static void divide_by_table(const Division *division, const GPtrArray *names, const uint32_t *site_of)
{
    for (NodeId v = 0; v < division->making->scenario->nodes; v++)
        if (!member_add(division, names->pdata[site_of[v]], v))
            return;
}

static void divide_by_blocks(const Division *division, uint64_t blocks, uint32_t nodes)
{
    for (uint64_t block = 0; blocks <= nodes && block < blocks; block++) {
        g_autofree char *number = g_strdup_printf("%u", (unsigned)block);
        NodeSet *part = part_add(division, number);
        if (!part)
            return;

        nodes_append(&part->members, (NodeId)(nodes * block / blocks));
        part->members.ranges->last = (NodeId)(nodes * (block + 1) / blocks) - 1;
    }
}

/* Unless the nodes name their places, only a run knows which places have nodes. */
static void divide_by_places(const Division *division, const Scenario *scenario)
{
    g_autoptr(GPtrArray) names = network_place_names(scenario);
    if (scenario->places) {
        divide_by_table(division, names, scenario->places);
        return;
    }

    NodeSet *part;
    for (guint place = 0; place < names->len && (part = part_add(division, names->pdata[place])); place++) {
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
    else if (scenario->rows && scenario->rows->site_names)
        divide_by_table(division, scenario->rows->site_names, scenario->rows->site_of);
    else if (parse_count(sites, &blocks, NULL))
        divide_by_blocks(division, blocks, scenario->nodes);
    else if (g_ascii_strcasecmp(sites, "places") == 0)
        divide_by_places(division, scenario);
    else if (!making_has_column(division->making, "network", "sites"))
        keys_fault(division->keys, KEY, "the sites are sets of nodes already; remove this section");
}

static void divide(const Making *making, NodeSet *section)
{
    const Keys *keys = making_keys(making, "nodes", section->name);
    g_autofree char *argument = call_arguments(keys_value(keys, KEY), "each");
    g_autofree char *column = call_arguments(argument, "column");
    g_autoptr(GHashTable) numbers = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    Division division = { making, section, keys, !column, numbers };

    section->first_part = making->scenario->sets->part_count;
    if (column)
        divide_by_column(&division, column);
    else if (g_ascii_strcasecmp(argument, "sites") == 0)
        divide_by_sites(&division);
    else
        keys_fault(keys, KEY, "'each(%s)' is not supported; write each(sites) or each(column(NAME))", argument);
}

void making_set_parts(Making *making)
{
    NodeSets *sets = making->scenario->sets;
    for (uint32_t s = 0; sets && making->scenario->nodes && s < sets->count; s++)
        if (sets->list[s].is_divided)
            divide(making, &sets->list[s]);
}
