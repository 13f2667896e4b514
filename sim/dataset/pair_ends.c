/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "dataset/pair_ends.h"

#include <string.h>

enum {
    HEADER_SEARCH_ROWS = 10, /* captions and remarks above a header are short */
    MAX_COLUMNS = 200,       /* bounds the search in a wide matrix */
    UNAMBIGUOUS_PAIRS = 5,
};

/* In order of preference; the first UNAMBIGUOUS_PAIRS have no other meaning.  The titles are as from title_key(). */
static const struct {
    const char *from, *to;
    bool weak;
} titles[] = {
    { "source", "target", false },
    { "from", "to", false },
    { "src", "dst", false },
    { "source", "destination", false },
    { "src", "dest", false },
    { "node1", "node2", false },
    { "node1id", "node2id", false },
    { "a", "b", true },
    { "u", "v", true },
    { "i", "j", true },
    { "origin", "destination", false },
    { "fromnodeid", "tonodeid", false },
    { "fromnode", "tonode", false },
    { "sourceid", "targetid", false },
    { "nodea", "nodeb", false },
    { "source", "dest", false },
    { "source", "dst", false },
    { "src", "target", false },
    { "src", "tgt", false },
    { "node1pub", "node2pub", false },
    { "sender", "receiver", false },
    { "peer", "neighbor", false },
    { "peer", "neighbour", false },
    { "node", "neighbor", false },
    { "node", "neighbour", false },
    { "peer1", "peer2", false },
    { "peera", "peerb", false },
    { "city1", "city2", false },
    { "citya", "cityb", false },
    { "id1", "id2", false },
    { "vertex1", "vertex2", false },
    { "startid", "endid", false },
    { "von", "nach", false },
    { "quelle", "ziel", false },
    { "origen", "destino", false },
    { "source", "cible", false },
    { "parent", "child", false },
    { "start", "end", true },
    { "x", "y", true },
    { "head", "tail", true },
    { "v1", "v2", true },
    { "client", "server", true },
};

/* True if `key` is `word` with `rest` after or before it, such as "srcregion" for "src" and "region". */
static bool is_compound(const char *key, const char *word, const char *rest, bool after)
{
    return strlen(key) == strlen(word) + strlen(rest) && g_str_has_prefix(key, after ? word : rest) &&
           g_str_has_suffix(key, after ? rest : word);
}

/* Finds two titles such as src_region and dst_region; with `ports`, such as src_port and dst_port. */
static bool find_compounds(const GPtrArray *keys, guint ends[2], bool ports)
{
    for (size_t i = 0; i < G_N_ELEMENTS(titles); i++)
        for (ends[0] = 0; !titles[i].weak && ends[0] < keys->len; ends[0]++) {
            const char *key = keys->pdata[ends[0]], *from = titles[i].from;
            bool after = g_str_has_prefix(key, from);
            if (!after && !g_str_has_suffix(key, from))
                continue;

            g_autofree char *rest = after ? g_strdup(key + strlen(from)) : g_strndup(key, strlen(key) - strlen(from));
            if ((title_match(rest, "port|interface|iface|intf|if") > 0) != ports)
                continue;

            for (ends[1] = 0; strlen(rest) > 1 && ends[1] < keys->len; ends[1]++)
                if (is_compound(keys->pdata[ends[1]], titles[i].to, rest, after))
                    return true;
        }
    return false;
}

/* Finds two titles such as device_a and device_b, or router1 and router2. */
static bool find_devices(GPtrArray *keys, guint ends[2])
{
    for (guint c = 0; c < keys->len; c++) {
        g_autofree char *twin = g_strdup(keys->pdata[c]);
        if (!g_str_has_suffix(twin, "a") && !g_str_has_suffix(twin, "1"))
            continue;

        g_autofree char *stem = g_strndup(twin, strlen(twin) - 1);
        twin[strlen(stem)]++;
        if (title_match(stem, "device|router|switch|server|" NAME_TITLES) &&
            g_ptr_array_find_with_equal_func(keys, twin, g_str_equal, &ends[1])) {
            ends[0] = c;
            return true;
        }
    }
    return false;
}

/* Ports are the ends of links only if no columns name their devices. */
static bool find_longer_titles(GPtrArray *keys, guint ends[2])
{
    if (find_compounds(keys, ends, false))
        return true;
    if (!find_compounds(keys, ends, true))
        return false;

    (void)find_devices(keys, ends);
    return true;
}

bool pair_ends_recur(const Sheet *table, guint first, const guint ends[2])
{
    const char *from = sheet_cell(table, first, ends[0]);
    const char *to = sheet_cell(table, first, ends[1]);
    for (guint row = first + 1; row < table->rows; row++) {
        const char *a = sheet_cell(table, row, ends[0]);
        const char *b = sheet_cell(table, row, ends[1]);
        bool is_repetition = strcmp(a, from) == 0 && strcmp(b, to) == 0;
        bool has_end = strcmp(a, from) == 0 || strcmp(b, from) == 0 || strcmp(a, to) == 0 || strcmp(b, to) == 0;
        if (!is_repetition && has_end)
            return true;
    }
    return false;
}

/* True if a first row such as node1,node2 is a link: another link has one of these nodes, and none of its other cells
 * is a title above numbers. */
static bool is_first_link(const Sheet *table, const guint ends[2])
{
    for (guint c = 0; c < MIN(sheet_count(table, 0), MAX_COLUMNS); c++) {
        const char *cell = sheet_cell(table, 0, c);
        if (*cell == '{')
            return true;
        if ((!c || !cell_is_missing(cell)) && sheet_has_numbers(table, 1, c))
            return false;
    }
    return pair_ends_recur(table, 0, ends);
}

/* Finds two titles such as country1 and country2.  If other columns name the ends, these are only their locations. */
static bool find_areas(GPtrArray *keys, guint ends[2])
{
    static const char *const areas[][2] = { { "cty1", "cty2" }, { "country1", "country2" }, { "region1", "region2" } };
    for (size_t i = 0; i < G_N_ELEMENTS(areas); i++)
        if (g_ptr_array_find_with_equal_func(keys, areas[i][0], g_str_equal, &ends[0]) &&
            g_ptr_array_find_with_equal_func(keys, areas[i][1], g_str_equal, &ends[1]))
            return true;
    return false;
}

guint pair_ends_find(const Sheet *table, guint ends[2], bool weak)
{
    for (guint row = 0; row < MIN(table->rows, HEADER_SEARCH_ROWS); row++) {
        g_autoptr(GPtrArray) keys = g_ptr_array_new_with_free_func(g_free);
        bool numbers = false;
        for (guint c = 0; c < MIN(sheet_count(table, row), MAX_COLUMNS); c++) {
            numbers = numbers || cell_is_quantity(sheet_cell(table, row, c));
            g_ptr_array_add(keys, title_key(sheet_cell(table, row, c), false));
        }

        for (size_t i = 0; i < G_N_ELEMENTS(titles); i++) {
            /* "node1" and "parent" can also be the names of nodes, so they count only in the first row. */
            bool sure = i < UNAMBIGUOUS_PAIRS, allowed = titles[i].weak ? weak && !row : sure || !row;
            if (allowed && (!numbers || (sure && !row)) &&
                g_ptr_array_find_with_equal_func(keys, titles[i].from, g_str_equal, &ends[0]) &&
                g_ptr_array_find_with_equal_func(keys, titles[i].to, g_str_equal, &ends[1]) &&
                (sure || weak || !is_first_link(table, ends)))
                return row;
        }

        bool areas = weak || keys->len < 4; /* with fewer columns, there are no other ends */
        if (!row && !numbers && (find_longer_titles(keys, ends) || (areas && find_areas(keys, ends))) &&
            (weak || !is_first_link(table, ends)))
            return row;
    }
    return SHEET_NONE;
}

/* True if a title in the first row says that its column does not have one-way latencies in ms. */
static bool has_other_unit(const Sheet *table)
{
    for (guint c = 2; c < MIN(table->width, MAX_COLUMNS); c++) {
        const char *title = sheet_cell(table, 0, c);
        const char *unit = title_unit(title, UNIT_TIME);
        if (title_rank_latency(title) && (title_is_round_trip(title) || (unit && strcmp(unit, "ms") != 0)))
            return true;
    }
    return false;
}

bool pair_ends_adopt_comment(Sheet *table, bool always)
{
    guint ends[2];
    bool has_header = !table->rows || (!sheet_has_value(table, 0) && sheet_has_value(table, table->rows - 1));
    if (has_header || pair_ends_find(table, ends, false) != SHEET_NONE || !sheet_show_comment(table))
        return false;

    /* Above a square table, node1,node2,node3 are the labels of a matrix. */
    bool has_ends = pair_ends_find(table, ends, false) == 0;
    bool is_certain = has_ends && pair_ends_are_certain(sheet_cell(table, 0, ends[0]), sheet_cell(table, 0, ends[1]));
    bool is_header = is_certain || (has_ends && table->rows != table->width + 1);
    if (is_header && (always || MAX(ends[0], ends[1]) > 1 || (is_certain && ends[0]) || has_other_unit(table))) {
        sheet_note(table, SHEET_COMMENT_IS_HEADER, sheet_row(table, 0)->line);
        return true;
    }

    sheet_hide_comment(table);
    return false;
}

bool pair_ends_check_row_names(const Sheet *table, const guint ends[2], GError **error)
{
    if (!table->guessed_row_names || MAX(ends[0], ends[1]) != 2)
        return true;

    g_autoptr(GHashTable) names = sheet_column_set(table, 0, 0);
    bool are_nodes =
        !sheet_has_numbers(table, 0, 0) && !sheet_has_numbers(table, 0, 1) && sheet_has_numbers(table, 0, 2);
    for (guint row = 0; row < table->rows; row++) {
        if (strcmp(sheet_cell(table, row, 0), sheet_cell(table, row, 1)) == 0)
            return true; /* the other reading would link a node to itself */
        are_nodes |= g_hash_table_contains(names, sheet_cell(table, row, 1));
    }

    return !are_nodes || sheet_fault(table, 0, SIM_ERROR_SYNTAX, error,
                                     "this line has %u fields, but the header has %u, and the first can be a node or "
                                     "a row name; give each column a title",
                                     table->width, table->width - 1);
}

bool pair_ends_are_certain(const char *from, const char *to)
{
    g_autofree char *first = title_key(from, false), *second = title_key(to, false);
    for (size_t i = 0; i < UNAMBIGUOUS_PAIRS; i++)
        if (strcmp(first, titles[i].from) == 0 && strcmp(second, titles[i].to) == 0)
            return true;
    return false;
}

HeaderVerdict pair_ends_are_among(char *const *cells, unsigned widest)
{
    for (char *const *cell = cells; cell[0] && cell[1]; cell++)
        if (pair_ends_are_certain(cell[0], cell[1]))
            return HEADER_YES;
    return HEADER_NO;
}
