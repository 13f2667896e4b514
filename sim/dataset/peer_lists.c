/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Two kinds of cell in brackets stay names: points, as in links from hub to [0, 1] and to [1, 0]; and one repeated
 * cell such as ["eu", "west"] under `source`, `target`, `from` or `to`, unless an item has a row. */
#include "dataset/peer_lists.h"

#include <string.h>

#include "core/each.h"
#include "core/excerpt.h"
#include "core/table/literal.h"
#include "dataset/inventory/inventory.h"

enum { HEADER_SEARCH_ROWS = 2 };           /* a row above the header can group its titles */
enum { MAX_COLUMNS = 200, MAX_TRIES = 5 }; /* they bound the search in a wide table */

static bool title_may_own_peers(const char *title)
{
    return title_match(title, HOST_TITLES "|peerid|source|from|src|target|to") > TITLE_PART;
}

static bool has_row_per_owner(const ListColumn *column)
{
    return g_hash_table_size(column->names) == column->owners->len;
}

static bool has_empty_cell(const GPtrArray *cells)
{
    for (guint row = 0; row < cells->len; row++)
        if (g_strcmp0(cells->pdata[row], "") == 0)
            return true;
    return false;
}

/* ---- lists in brackets ---- */

static bool may_be_tuples(const ListCounts *lists)
{
    return lists->shortest == lists->longest && (lists->longest == 2 || lists->longest == 3);
}

/* Replaces *best by another reading of the column, if that finds at least `least_known` owners. */
static void try_notation(const ListColumn *column, ListNotation notation, guint least_known, CellLists **best)
{
    g_autoptr(CellLists) other = cell_lists_read(column, notation);
    if (other->outer.known < least_known)
        return;

    cell_lists_free(*best);
    *best = g_steal_pointer(&other);
}

static CellLists *read_brackets(const ListColumn *column)
{
    bool names_have_commas = cells_have(column->owners, ",") && cells_have(column->cells, ";");
    CellLists *lists = cell_lists_read(column, (ListNotation){ .enclosed = names_have_commas ? ";\n" : ",;\n" });

    /* NumPy separates by blanks, but names can have blanks too. */
    ListNotation notation = lists->notation;
    notation.enclosed = " \n";
    if (!lists->has_commas && cells_have(lists->names, " "))
        try_notation(column, notation, lists->outer.known + cells_have(column->owners, " "), &lists);

    notation = lists->notation;
    notation.keeps_inner = lists->known_inner || (!lists->inner.known && may_be_tuples(&lists->inner));
    notation.takes_values = !notation.keeps_inner && lists->has_values && !lists->outer.known;
    if (notation.keeps_inner || notation.takes_values)
        try_notation(column, notation, notation.takes_values, &lists);
    return lists;
}

/* Tuples are short and equally long.  A node mostly has one list of peers, with other nodes of the file. */
static bool are_tuples(const ListColumn *column, const ListCounts *lists)
{
    if (!may_be_tuples(lists))
        return false;

    if (lists->in_parentheses == lists->count && (lists->has_own_owner || 2 * lists->known <= lists->items))
        return true;

    bool are_no_peers = lists->has_own_owner || !lists->known;
    return column->cells->len > 1 && (lists->has_coordinate || (are_no_peers && !has_row_per_owner(column)));
}

static bool is_one_hub(const CellLists *lists, const char *title)
{
    return lists->outer.count > 1 && lists->are_equal && !lists->outer.empty && !lists->outer.known &&
           title_match(title, "source|target|from|to|src|dst|dest|destination") > TITLE_PART;
}

/* Where the owners have brackets too, as the points of a grid do, such names are expected. */
static bool owners_have_brackets(const ListColumn *column)
{
    for (guint row = 0; row < column->owners->len; row++) {
        char bracket;
        g_autofree char *inside = literal_inside(column->owners->pdata[row], &bracket);
        if (inside)
            return true;
    }
    return false;
}

static bool brackets_are_lists(const ListColumn *column, const CellLists *lists, const char *title, bool is_json)
{
    const ListCounts *outer = &lists->outer;
    if (lists->known_inner || lists->too_deep)
        return true;
    if (owners_have_brackets(column))
        return title_means_peers(title) && (outer->known || outer->empty || lists->inner.count);
    if (title_means_peers(title))
        return true;
    if (is_one_hub(lists, title) || are_tuples(column, outer))
        return false;

    bool has_several = outer->count > outer->single;
    if (lists->plain && !is_json)
        return outer->known && has_several;
    return is_json || outer->known || (has_several && has_row_per_owner(column));
}

/* ---- lists without brackets ---- */

/* True if each cell with the separator can be one number, such as 1,200 or 3,0. */
static bool are_numbers(const ListColumn *column, const char *separator)
{
    FOR_POINTERS (const char, cell, column->cells)
        if (cell && strpbrk(cell, separator) &&
            !g_regex_match_simple("^[0-9]+([, ][0-9]{3}|,0+)$", cell, G_REGEX_RAW, 0))
            return false;
    return true;
}

/* True for items such as 7, n7 and 10.0.0.7, which are no words of a longer name. */
static bool are_ids(const ListColumn *column, const CellLists *lists)
{
    FOR_POINTERS (const char, name, lists->names)
        if (!g_ascii_isalnum(*name) || !strpbrk(name, G_CSET_DIGITS))
            return false;
    return !cells_have(column->owners, " ");
}

/* Names such as "Anna Maria" or r1|r2 can consist of other names, so they need more than one sign. */
static bool cells_are_lists(const ListColumn *column, const CellLists *lists, const char *title)
{
    const ListCounts *outer = &lists->outer;
    const char *separator = lists->notation.bare;
    bool are_known = 2 * outer->known > outer->items;
    if (are_numbers(column, separator))
        return title_means_peers(title) && outer->known == outer->items;
    if (title_means_peers(title))
        return *separator == ' ' ? are_known || are_ids(column, lists)
                                 : outer->known || !cell_is_quantity(lists->example);
    if (!are_known || cells_have(column->owners, separator))
        return false;

    guint without_name = column->cells->len - lists->plain - outer->count;
    bool has_sign = outer->count - outer->single + without_name > 1 || (*separator == ',' && !outer->has_own_owner);
    return strchr(";\n", *separator) || (has_sign && has_row_per_owner(column));
}

/* ---- the decision ---- */

char *peer_lists_outsiders(const GPtrArray *names, guint first)
{
    enum { NAMES_SHOWN = 5 };
    guint count = names->len - first;
    if (!count)
        return NULL;

    g_autoptr(GString) text = g_string_new(NULL);
    g_string_printf(text, "%u node%s named only as a peer: ", count, count == 1 ? " is" : "s are");
    for (guint i = 0; i < MIN(count, NAMES_SHOWN); i++)
        g_string_append_printf(text, "%s'%.*s'", i ? ", " : "", EXCERPT((char *)names->pdata[first + i], 40));
    if (count > NAMES_SHOWN)
        g_string_append_printf(text, " and %u more", count - NAMES_SHOWN);
    return error_text(text->str);
}

static PeerLists accept_lists(const ListColumn *column, CellLists *lists, const char *title)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (guint i = 0; i < lists->names->len; i++)
        if (!list_column_has_owner(column, lists->names->pdata[i]) && g_hash_table_add(seen, lists->names->pdata[i]))
            g_ptr_array_add(names, lists->names->pdata[i]);

    g_autofree char *outsiders = peer_lists_outsiders(names, 0);
    g_autofree char *shown = error_text(title);
    GString *note = g_string_new(NULL);
    g_string_printf(note, "the column '%s' is read as lists of nodes, with a link for each", shown);
    if (lists->inner.count)
        g_string_append(note, ", also in inner lists");
    if (lists->has_values)
        g_string_append(note, "; the values beside the nodes are not used");
    if (outsiders)
        g_string_append_printf(note, "; %s", outsiders);
    if (lists->notation.keeps_inner && !lists->notation.bare)
        g_string_append(note, "; an inner list is read as one node, so remove its brackets if it means several");
    else if (outsiders || lists->inner.count || lists->notation.bare)
        g_string_append(note, "; to keep a name whole, write it as 'NAME'");

    bool is_confirmed = lists->example && (lists->outer.known || title_means_peers(title));
    return (PeerLists){ lists, is_confirmed, g_string_free(note, FALSE) };
}

static PeerLists accept_names(const char *doubtful, const char *title)
{
    const char *remedy = title_means_peers(title) ? "write them as [a, b]" : "change the title of its column to peers";
    g_autofree char *note =
        g_strdup_printf("'%.*s' is read as one node; if it means several, %s", EXCERPT(doubtful, 60), remedy);
    return (PeerLists){ .note = error_text(note) };
}

/* Returns NULL if the cells are no lists without brackets.  Then sets *doubtful to a cell that may be one, if any. */
static CellLists *read_bare(const ListColumn *column, const char *title, const char **doubtful)
{
    static const char *const separators[] = { ";", "\n", "|", ",", " " };
    for (size_t i = 0; i < G_N_ELEMENTS(separators); i++) {
        ListNotation notation = { .bare = separators[i], .enclosed = ",;\n", .keeps_inner = true };
        g_autoptr(CellLists) lists =
            cells_have(column->cells, notation.bare) ? cell_lists_read(column, notation) : NULL;
        if (!lists)
            continue;

        bool has_terminators = *notation.bare == ';' && lists->outer.known; /* as in b; */
        if (lists->outer.count == lists->outer.single && !has_terminators)
            continue;
        if (cells_are_lists(column, lists, title))
            return g_steal_pointer(&lists);

        bool is_usual =
            (*notation.bare == ' ' && !title_means_peers(title)) || cells_have(column->owners, notation.bare);
        if (!*doubtful &&
            (is_usual ? 2 * lists->outer.known > lists->outer.items : !are_numbers(column, notation.bare)))
            *doubtful = lists->example;
    }
    return NULL;
}

PeerLists peer_lists_read(const GPtrArray *owners, const GPtrArray *cells, const char *title, bool is_json)
{
    bool has_empty_list = title_means_peers(title) && has_empty_cell(cells);
    if (!has_empty_list && !cells_have(cells, "[{(;\n|, "))
        return (PeerLists){ 0 };

    g_auto(ListColumn) column = list_column(owners, cells);
    g_autoptr(CellLists) enclosed = read_brackets(&column);
    bool are_lists = enclosed->example && brackets_are_lists(&column, enclosed, title, is_json);
    const char *doubtful = enclosed->outer.known || !owners_have_brackets(&column) ? enclosed->example : NULL;

    CellLists *bare =
        enclosed->plain && !(are_lists && enclosed->outer.known) ? read_bare(&column, title, &doubtful) : NULL;
    if (bare)
        return accept_lists(&column, bare, title);
    if (are_lists || (has_empty_list && !enclosed->example))
        return accept_lists(&column, g_steal_pointer(&enclosed), title);
    return doubtful ? accept_names(doubtful, title) : (PeerLists){ 0 };
}

PeerLists peer_lists_of_table(const Sheet *table, guint owners, guint column)
{
    g_autoptr(GPtrArray) names = g_ptr_array_sized_new(table->rows);
    g_autoptr(GPtrArray) cells = g_ptr_array_sized_new(table->rows);
    for (guint row = 0; row < table->rows; row++) {
        g_ptr_array_add(names, (char *)sheet_cell(table, row, owners));
        g_ptr_array_add(cells, (char *)sheet_cell(table, row, column));
    }
    return peer_lists_read(names, cells, table->titles[column], table->json);
}

guint peer_lists_find_header(const Sheet *table)
{
    for (guint row = 0; row < MIN(table->rows, HEADER_SEARCH_ROWS); row++) {
        bool has_peers = false;
        bool has_owners = false;
        for (guint c = 0; c < MIN(sheet_count(table, row), MAX_COLUMNS); c++) {
            has_peers |= title_means_peers(sheet_cell(table, row, c));
            has_owners |= title_may_own_peers(sheet_cell(table, row, c));
        }
        if (has_peers && has_owners)
            return row;
    }
    return SHEET_NONE;
}

/* Of several columns such as `id` and `host`, the peers refer to one. */
static PeerLists find_owners(const Sheet *table, guint column, guint *owners)
{
    PeerLists best = { 0 };
    for (guint c = 0, tries = 0; c < MIN(table->width, MAX_COLUMNS) && tries < MAX_TRIES; c++) {
        if (!title_may_own_peers(table->titles[c]))
            continue;

        tries++;
        PeerLists other = peer_lists_of_table(table, c, column);
        bool is_better = other.is_confirmed && (!best.lists || other.lists->outer.known > best.lists->outer.known);
        peer_lists_clear(is_better ? &best : &other);
        if (is_better) {
            best = other;
            *owners = c;
        }
    }
    return best;
}

/* A column `peers` can count the nodes that a column `neighbors` lists. */
PeerLists peer_lists_find(const Sheet *table, guint *owners, guint *column)
{
    PeerLists found = { 0 };
    for (guint c = 0, tries = 0; !found.lists && c < MIN(table->width, MAX_COLUMNS) && tries < MAX_TRIES; c++) {
        if (!title_means_peers(table->titles[c]))
            continue;

        tries++;
        found = find_owners(table, c, owners);
        *column = c;
    }
    return found;
}

void peer_lists_clear(PeerLists *peers)
{
    g_clear_pointer(&peers->lists, cell_lists_free);
    g_clear_pointer(&peers->note, g_free);
}
