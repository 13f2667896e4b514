/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "dataset/pair_ends.h"

#include <string.h>

enum {
    HEADER_SEARCH_ROWS = 10, /* captions and remarks above a header are short */
    MAX_COLUMNS = 200,       /* bounds the search in a wide matrix */
    UNAMBIGUOUS_PAIRS = 5,
};

typedef enum {
    PAIR_PLAIN, /* also with another word, as in src_region and dst_region */
    PAIR_WEAK,  /* can mean something else */
    PAIR_AREAS, /* can be the locations of the ends */
} PairKind;

/* In order of preference; the first UNAMBIGUOUS_PAIRS have no other meaning.  The titles are as from title_key(). */
static const struct {
    const char *from, *to;
    PairKind kind;
} titles[] = {
    { "source", "target", PAIR_PLAIN },
    { "from", "to", PAIR_PLAIN },
    { "src", "dst", PAIR_PLAIN },
    { "source", "destination", PAIR_PLAIN },
    { "src", "dest", PAIR_PLAIN },
    { "node1", "node2", PAIR_PLAIN },
    { "node1id", "node2id", PAIR_PLAIN },
    { "a", "b", PAIR_WEAK },
    { "u", "v", PAIR_WEAK },
    { "i", "j", PAIR_WEAK },
    { "origin", "destination", PAIR_PLAIN },
    { "fromnodeid", "tonodeid", PAIR_PLAIN },
    { "fromnode", "tonode", PAIR_PLAIN },
    { "sourceid", "targetid", PAIR_PLAIN },
    { "nodea", "nodeb", PAIR_PLAIN },
    { "source", "dest", PAIR_PLAIN },
    { "source", "dst", PAIR_PLAIN },
    { "src", "target", PAIR_PLAIN },
    { "src", "tgt", PAIR_PLAIN },
    { "node1pub", "node2pub", PAIR_PLAIN },
    { "sender", "receiver", PAIR_PLAIN },
    { "peer", "neighbor", PAIR_PLAIN },
    { "peer", "neighbour", PAIR_PLAIN },
    { "node", "neighbor", PAIR_PLAIN },
    { "node", "neighbour", PAIR_PLAIN },
    { "peer1", "peer2", PAIR_PLAIN },
    { "peera", "peerb", PAIR_PLAIN },
    { "city1", "city2", PAIR_PLAIN },
    { "citya", "cityb", PAIR_PLAIN },
    { "id1", "id2", PAIR_PLAIN },
    { "vertex1", "vertex2", PAIR_PLAIN },
    { "startid", "endid", PAIR_PLAIN },
    { "von", "nach", PAIR_PLAIN },
    { "quelle", "ziel", PAIR_PLAIN },
    { "origen", "destino", PAIR_PLAIN },
    { "source", "cible", PAIR_PLAIN },
    { "parent", "child", PAIR_PLAIN },
    { "start", "end", PAIR_WEAK },
    { "x", "y", PAIR_WEAK },
    { "head", "tail", PAIR_WEAK },
    { "v1", "v2", PAIR_WEAK },
    { "client", "server", PAIR_WEAK },
    { "cty1", "cty2", PAIR_AREAS },
    { "country1", "country2", PAIR_AREAS },
    { "region1", "region2", PAIR_AREAS },
};

/* Returns the title that makes a pair with `key` by titles[i], such as "dstregion" for "srcregion"; or NULL.  Free it. */
static char *partner_title(const char *key, size_t i)
{
    const char *from = titles[i].from;
    if (titles[i].kind != PAIR_PLAIN)
        return g_str_equal(key, from) ? g_strdup(titles[i].to) : NULL;

    bool begins = g_str_has_prefix(key, from);
    if (!begins && !g_str_has_suffix(key, from))
        return NULL;

    /* Ports only describe a link between the devices in other columns. */
    g_autofree char *rest = g_strndup(begins ? key + strlen(from) : key, strlen(key) - strlen(from));
    if (strlen(rest) < 2 || title_match(rest, "port|interface|iface|intf|if"))
        return NULL;
    return begins ? g_strconcat(titles[i].to, rest, NULL) : g_strconcat(rest, titles[i].to, NULL);
}

/* True for a key such as "srchost" or "fromnodeid".  Another word, as in "srccountry", can describe the ends. */
static bool names_nodes(const char *key)
{
    return g_regex_match_simple("node|host|peer|router|device|machine|server|addr|ip$|^(src|source|from)(id|name)$",
                                key, G_REGEX_RAW, 0);
}

/* Finds titles such as src_region and dst_region, unless another pair could be meant.  Any two columns before them are
 * such a pair, except before titles that name nodes. */
static bool find_doubtful_pair(GPtrArray *keys, guint ends[2], bool weak)
{
    guint pairs = 0;
    bool is_weak = false, has_rival = false;
    for (guint c = 0; c < keys->len; c++)
        for (size_t i = 0; i < G_N_ELEMENTS(titles); i++) {
            g_autofree char *partner = partner_title(keys->pdata[c], i);
            guint other;
            if (!partner || !g_ptr_array_find_with_equal_func(keys, partner, g_str_equal, &other) ||
                (titles[i].kind != PAIR_PLAIN && MIN(c, other) > 1))
                continue;

            pairs++;
            is_weak = titles[i].kind == PAIR_WEAK;
            has_rival = MIN(c, other) > 1 && !names_nodes(keys->pdata[c]);
            ends[0] = c;
            ends[1] = other;
            break;
        }
    return pairs == 1 && !has_rival && (weak || !is_weak);
}

bool pair_ends_leave_only_values(const Sheet *table, const guint ends[2])
{
    for (guint c = sheet_is_index(table, 0) || !*table->titles[0]; c < table->width; c++)
        if (c != ends[0] && c != ends[1] && !title_rank_latency(table->titles[c]) &&
            !title_match(table->titles[c], "weight|cost|distance|length|loss|bandwidth|capacity"))
            return false;
    return *table->titles[ends[1]] != '\0'; /* a row that groups the titles below it has gaps */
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
            bool sure = i < UNAMBIGUOUS_PAIRS, allowed = titles[i].kind == PAIR_PLAIN && (sure || !row);
            if (allowed && (!numbers || (sure && !row)) &&
                g_ptr_array_find_with_equal_func(keys, titles[i].from, g_str_equal, &ends[0]) &&
                g_ptr_array_find_with_equal_func(keys, titles[i].to, g_str_equal, &ends[1]) &&
                (sure || weak || !is_first_link(table, ends)))
                return row;
        }

        if (!row && !numbers && find_doubtful_pair(keys, ends, weak) && (weak || !is_first_link(table, ends)))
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
