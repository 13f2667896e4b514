/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/format/peer_lists.h"

#include <string.h>

#include "core/table/json.h"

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

/* Names can have brackets too: the points [0, 1] of a grid, which both columns then have, or the address [::1]. */
static bool has_bracketed_lists(const Sheet *table, guint owners, guint column)
{
    bool found = false;
    for (guint row = 0; row < table->rows; row++) {
        if (has_brackets(sheet_cell(table, row, owners)))
            return false;

        const char *cell = sheet_cell(table, row, column);
        found |= has_brackets(cell) && (strpbrk(cell, ",;'\"") || !strpbrk(cell, ":-"));
    }
    return found;
}

/* Names can have a separator too, as "Paris, Texas" has.  So no owner may have it, and most items must be owners. */
static bool has_plain_lists(const Sheet *table, guint owners, guint column, const char *separator)
{
    if (column_has_any(table, owners, separator))
        return false;

    g_autoptr(GPtrArray) items = g_ptr_array_new_with_free_func(g_free);
    for (guint row = 0; row < table->rows; row++) {
        const char *cell = sheet_cell(table, row, column);
        bool is_number = g_ascii_isdigit(*cell) && strpbrk(cell, separator) &&
                         g_regex_match_simple("^[0-9]+([, ][0-9]{3}|,0+)$", cell, G_REGEX_RAW, 0);
        if (strpbrk(cell, separator) && !is_number)
            add_split_items(items, cell, separator);
    }

    g_autoptr(GHashTable) names = sheet_column_set(table, 0, owners);
    guint known = 0;
    for (guint i = 0; i < items->len; i++)
        known += g_hash_table_contains(names, items->pdata[i]);
    return 2 * known > items->len;
}

/* Returns "" for lists in brackets, and NULL if the column has no lists. */
static const char *find_separator(const Sheet *table, guint owners, guint column)
{
    static const char *const separators[] = { ";", "|", ",", " " };
    if (!column_has_any(table, column, "[{;|, "))
        return NULL;
    if (has_bracketed_lists(table, owners, column))
        return "";

    for (size_t i = 0; i < G_N_ELEMENTS(separators); i++)
        if (column_has_any(table, column, separators[i]) && has_plain_lists(table, owners, column, separators[i]))
            return separators[i];
    return NULL;
}

GPtrArray *peer_lists_expand(Sheet *table, guint owners, guint column, GPtrArray *nodes)
{
    const char *separator = find_separator(table, owners, column);
    if (!separator)
        return NULL;

    GPtrArray *peers = g_ptr_array_new_with_free_func(g_free);
    g_autofree guint *copies = g_new(guint, table->rows);
    for (guint row = 0; row < table->rows; row++) {
        guint before = peers->len;
        add_items(peers, sheet_cell(table, row, column), separator);
        copies[row] = peers->len - before;

        if (*sheet_cell(table, row, owners))
            g_ptr_array_add(nodes, (gpointer)sheet_cell(table, row, owners));
    }

    sheet_repeat_rows(table, copies);
    sheet_note(table, "the column '%s' is read as lists of nodes, with a link for each", table->titles[column]);
    return peers;
}
