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

/* Finds two titles such as src_region and dst_region. */
static bool find_compounds(const GPtrArray *keys, guint ends[2])
{
    for (size_t i = 0; i < G_N_ELEMENTS(titles); i++)
        for (ends[0] = 0; !titles[i].weak && ends[0] < keys->len; ends[0]++) {
            const char *key = keys->pdata[ends[0]], *from = titles[i].from;
            bool after = g_str_has_prefix(key, from);
            if (!after && !g_str_has_suffix(key, from))
                continue;

            g_autofree char *rest = after ? g_strdup(key + strlen(from)) : g_strndup(key, strlen(key) - strlen(from));
            for (ends[1] = 0; strlen(rest) > 1 && ends[1] < keys->len; ends[1]++)
                if (is_compound(keys->pdata[ends[1]], titles[i].to, rest, after))
                    return true;
        }
    return false;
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
                g_ptr_array_find_with_equal_func(keys, titles[i].to, g_str_equal, &ends[1]))
                return row;
        }

        bool areas = weak || keys->len < 4; /* with fewer columns, there are no other ends */
        if (!row && !numbers && (find_compounds(keys, ends) || (areas && find_areas(keys, ends))))
            return row;
    }
    return SHEET_NONE;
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
