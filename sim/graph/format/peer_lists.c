/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/format/peer_lists.h"

#include <string.h>

#include "core/table/json.h"
#include "core/units.h"

static bool has_brackets(const char *cell)
{
    return (*cell == '[' && g_str_has_suffix(cell, "]")) || (*cell == '{' && g_str_has_suffix(cell, "}"));
}

static bool column_has_any(const Sheet *table, guint column, const char *characters)
{
    for (guint row = 0; row < table->rows; row++)
        if (strpbrk(sheet_cell(table, row, column), characters))
            return true;
    return false;
}

/* Adds the nodes of a list in JSON, which can also be objects.  Returns false if the cell is not JSON. */
static bool add_json_items(GPtrArray *peers, const char *cell)
{
    g_auto(Text) text = { .file = g_strdup(""), .data = g_strdup(cell), .size = strlen(cell) };
    text.next = text.data;
    g_autoptr(JsonNode) root = json_load(&text, NULL);

    g_autoptr(GList) keys = json_map(root) ? json_object_get_members(json_map(root)) : NULL;
    for (const GList *key = keys; key; key = key->next)
        g_ptr_array_add(peers, g_utf8_make_valid(key->data, -1));

    /* The reader refuses an empty name. */
    for (guint i = 0; json_list(root) && i < json_array_get_length(json_list(root)); i++) {
        char *id = json_node_id(json_array_get_element(json_list(root), i));
        g_ptr_array_add(peers, id ? id : g_strdup(""));
    }
    return root != NULL;
}

static void add_split_items(GPtrArray *peers, const char *text, const char *separators)
{
    g_auto(GStrv) items = g_strsplit_set(text, separators, -1);
    for (char **item = items; *item; item++) {
        const char *name = g_strstrip(*item);
        size_t length = strlen(name);
        bool is_quoted = length > 1 && strchr("'\"", *name) && name[length - 1] == *name;
        if (length)
            g_ptr_array_add(peers, is_quoted ? g_strndup(name + 1, length - 2) : g_strdup(name));
    }
}

/* A cell without brackets is one name if `separators` is empty.  Within brackets, NumPy separates by blanks. */
static void add_items(GPtrArray *peers, const char *cell, const char *separators)
{
    if (!has_brackets(cell)) {
        add_split_items(peers, cell, separators);
    } else if (!strpbrk(cell, "\"'") || !add_json_items(peers, cell)) {
        g_autofree char *inner = g_strndup(cell + 1, strlen(cell) - 2);
        add_split_items(peers, inner, strpbrk(inner, ",;") ? ",;" : " ");
    }
}

/* ---- lists or tuples? ---- */

/* True for a number that cannot be a node like `owner`: a fraction, or any number beside a name. */
static bool is_coordinate(const char *item, const char *owner)
{
    uint64_t id;
    double value;
    if (cell_whole(item, &id))
        return !g_ascii_isdigit(*owner);
    return strpbrk(item, ".-") && parse_number(item, &value, NULL);
}

/* Tuples are short, and equally long.  A node mostly has one list of peers, with other nodes of the file. */
bool peer_lists_are_tuples(const GPtrArray *owners, const GPtrArray *cells)
{
    enum { MIN_LENGTH = 2, MAX_LENGTH = 3 };
    g_autoptr(GHashTable) names = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint row = 0; row < owners->len; row++)
        g_hash_table_add(names, owners->pdata[row]);

    guint length = 0;
    bool has_coordinate = false;
    bool has_known = false;
    bool has_owner = false;
    for (guint row = 0; row < cells->len; row++) {
        if (!has_brackets(cells->pdata[row]))
            continue;

        g_autoptr(GPtrArray) items = g_ptr_array_new_with_free_func(g_free);
        add_items(items, cells->pdata[row], "");
        if (items->len < MIN_LENGTH || items->len > MAX_LENGTH || (length && items->len != length))
            return false;

        length = items->len;
        for (guint i = 0; i < length; i++) {
            bool is_known = g_hash_table_contains(names, items->pdata[i]);
            has_known |= is_known;
            has_coordinate |= !is_known && is_coordinate(items->pdata[i], owners->pdata[row]);
            has_owner |= g_str_equal(items->pdata[i], owners->pdata[row]);
        }
    }

    bool repeats_owner = g_hash_table_size(names) < owners->len;
    return cells->len > 1 && (has_coordinate || (repeats_owner && (has_owner || !has_known)));
}

/* ---- lists or names? ---- */

typedef struct {
    Sheet *table;
    guint owners, column;
    GHashTable *names; /* of the owners */
} PeerColumn;

/* What the cells of a column would give as lists of one form. */
typedef struct {
    guint plain;         /* cells with a name that does not have this form */
    guint lists;         /* cells that have it, with no item or several */
    guint items, known;  /* of all cells that have it; a known item is an owner */
    const char *example; /* the first list */
} Survey;

/* An empty separator stands for brackets. */
static bool has_form(const char *cell, const char *separator)
{
    if (!*separator)
        return has_brackets(cell);
    if (!strpbrk(cell, separator))
        return false;
    return !g_ascii_isdigit(*cell) || !g_regex_match_simple("^[0-9]+([, ][0-9]{3}|,0+)$", cell, G_REGEX_RAW, 0);
}

/* Finds nothing if an owner has this form too, as the points [0, 1] of a grid or "Paris, Texas" have. */
static Survey survey_cells(const PeerColumn *peers, const char *separator)
{
    Survey survey = { 0 };
    for (guint row = 0; row < peers->table->rows; row++) {
        if (has_form(sheet_cell(peers->table, row, peers->owners), separator))
            return (Survey){ 0 };

        const char *cell = sheet_cell(peers->table, row, peers->column);
        if (!has_form(cell, separator)) {
            survey.plain += !cell_is_missing(cell);
            continue;
        }

        g_autoptr(GPtrArray) items = g_ptr_array_new_with_free_func(g_free);
        add_items(items, cell, separator);
        survey.items += items->len;
        for (guint i = 0; i < items->len; i++)
            survey.known += g_hash_table_contains(peers->names, items->pdata[i]);

        survey.lists += items->len != 1;
        if (survey.lists && !survey.example)
            survey.example = cell;
    }
    return survey;
}

static bool has_tuples(const PeerColumn *peers)
{
    g_autoptr(GPtrArray) owners = g_ptr_array_new();
    g_autoptr(GPtrArray) cells = g_ptr_array_new();
    for (guint row = 0; row < peers->table->rows; row++) {
        g_ptr_array_add(owners, (gpointer)sheet_cell(peers->table, row, peers->owners));
        g_ptr_array_add(cells, (gpointer)sheet_cell(peers->table, row, peers->column));
    }
    return peer_lists_are_tuples(owners, cells);
}

/* Names such as [deleted], "Anna Maria" or r1|r2 look like lists, so one sign is not enough. */
static bool shows_lists(const PeerColumn *peers, const Survey *survey, const char *separator)
{
    bool has_row_per_owner = g_hash_table_size(peers->names) == peers->table->rows;
    if (*separator)
        return 2 * survey->known > survey->items && (*separator == ';' || (has_row_per_owner && survey->lists > 1));
    if (survey->lists && has_tuples(peers))
        return false;
    if (survey->plain)
        return survey->known && survey->lists;
    return survey->known || (survey->lists && has_row_per_owner);
}

/* Returns "" for lists in brackets.  Returns NULL if the column has names, with a note if that is in doubt. */
static const char *find_separator(const PeerColumn *peers)
{
    static const char *const separators[] = { "", ";", "|", ",", " " };
    const char *doubtful = NULL;
    for (size_t i = 0; i < G_N_ELEMENTS(separators); i++) {
        Survey survey = survey_cells(peers, separators[i]);
        if (shows_lists(peers, &survey, separators[i]))
            return separators[i];

        if (!doubtful && (*separators[i] != ' ' || 2 * survey.known > survey.items))
            doubtful = survey.example;
    }

    if (doubtful)
        sheet_note(peers->table, "'%s' is read as one node; if it means several, write a row for each", doubtful);
    return NULL;
}

GPtrArray *peer_lists_expand(Sheet *table, guint owners, guint column, GPtrArray *nodes)
{
    if (!column_has_any(table, column, "[{;|, "))
        return NULL;

    g_autoptr(GHashTable) names = sheet_column_set(table, 0, owners);
    const char *separator = find_separator(&(PeerColumn){ table, owners, column, names });
    if (!separator)
        return NULL;

    GPtrArray *peers = g_ptr_array_new_with_free_func(g_free);
    g_autofree guint *copies = g_new(guint, table->rows);
    for (guint row = 0; row < table->rows; row++) {
        guint before = peers->len;
        const char *cell = sheet_cell(table, row, column);
        if (!cell_is_missing(cell) || g_hash_table_contains(names, cell))
            add_items(peers, cell, separator);
        copies[row] = peers->len - before;

        if (*sheet_cell(table, row, owners))
            g_ptr_array_add(nodes, (gpointer)sheet_cell(table, row, owners));
    }

    sheet_repeat_rows(table, copies);
    sheet_note(table, "the column '%s' is read as lists of nodes, with a link for each", table->titles[column]);
    return peers;
}
