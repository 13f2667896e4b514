/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The selector where(COLUMN = VALUE|VALUE, …).  It becomes a list of node numbers before its key is read. */
#include <string.h>

#include "core/fault.h"
#include "core/spelling.h"
#include "core/strv.h"
#include "core/suggest.h"
#include "scenario/nodes/make.h"

/* The key whose value is being replaced. */
typedef struct {
    const Making *making;
    const Keys *keys;
    const char *key;
} Query;

char **split_unquoted(const char *text, char separator)
{
    g_autoptr(GStrvBuilder) items = g_strv_builder_new();
    unsigned depth = 0;
    bool quoted = false;
    for (const char *p = text, *start = text;; p++) {
        bool is_inch_mark = !quoted && p > text && g_ascii_isalnum(p[-1]);
        quoted ^= *p == '"' && !is_inch_mark;
        depth += !quoted && *p == '(';
        depth -= !quoted && *p == ')' && depth;
        if (*p && (*p != separator || depth || quoted))
            continue;

        g_autofree char *item = g_strndup(start, (gsize)(p - start));
        g_strv_builder_add(items, g_strstrip(item));
        if (!*p)
            return g_strv_builder_end(items);
        start = p + 1;
    }
}

char *call_arguments(const char *text, const char *function)
{
    g_autofree char *inner = NULL;
    g_autofree char *name = parse_call(text, &inner);
    return name && g_ascii_strcasecmp(name, function) == 0 ? g_steal_pointer(&inner) : NULL;
}

/* The values of a condition, so that the time for a cell does not depend on their number. */
typedef struct {
    GHashTable *texts;    /* maps a value to whether some cell has it */
    GHashTable *prefixes; /* the same for values that end with a star, without it */
    size_t longest_prefix;
} ValueIndex;

/* Returns the flag that says whether some node has the value.  Adds the value if it is new. */
static bool *value_index_find_or_add(ValueIndex *index, const char *value)
{
    g_autofree char *key = name_tidy(value) ?: g_strdup(value);
    GHashTable *table = index->texts;
    if (g_str_has_suffix(key, "*")) {
        key[strlen(key) - 1] = '\0';
        index->longest_prefix = MAX(index->longest_prefix, strlen(key));
        table = index->prefixes;
    }

    if (!g_hash_table_contains(table, key))
        g_hash_table_insert(table, g_strdup(key), g_new0(bool, 1));
    return g_hash_table_lookup(table, key);
}

static bool flag_value(GHashTable *table, const char *text)
{
    bool *is_found = g_hash_table_lookup(table, text);
    if (is_found)
        *is_found = true;
    return is_found != NULL;
}

/* Flags all values that the cell matches.  Changes `cell`. */
static bool value_index_match(ValueIndex *index, char *cell)
{
    size_t length = strlen(cell);
    bool matches = flag_value(index->texts, cell);

    /* pandas writes 3 as 3.0 if the column has an empty cell. */
    uint64_t number;
    if (g_str_has_suffix(cell, ".0") && cell_whole(cell, &number)) {
        g_autofree char *whole = g_strndup(cell, length - strlen(".0"));
        matches |= flag_value(index->texts, whole);
    }

    for (size_t end = MIN(length, index->longest_prefix) + 1; g_hash_table_size(index->prefixes) && end-- > 0;) {
        cell[end] = '\0';
        matches |= flag_value(index->prefixes, cell);
    }
    return matches;
}

/* A list also matches by its elements.  Changes `cell`. */
static bool value_index_match_all(ValueIndex *index, char *cell)
{
    g_auto(GStrv) elements = node_table_elements(cell);
    bool matches = value_index_match(index, cell);
    for (char **element = elements; element && *element; element++)
        matches |= value_index_match(index, *element);
    return matches;
}

/* Marks the nodes that have one of the values.  Returns the last value that no node has, or NULL. */
static const char *mark_nodes(const NodeRows *rows, guint column, char **values, bool *marked)
{
    g_autoptr(GHashTable) texts = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    g_autoptr(GHashTable) prefixes = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    ValueIndex index = { texts, prefixes, 0 };
    for (char **value = values; *value; value++)
        (void)value_index_find_or_add(&index, *value);

    /* "" stands for a missing value only if no node has an empty one. */
    bool has_empty_value = node_table_has_empty_value(rows->table, column);
    for (NodeId v = 0; v < rows->count; v++) {
        g_autofree char *cell = node_rows_text(rows, v, column);
        if (sheet_cell_is_present(&rows->table->sheet, rows->row_of[v], column))
            marked[v] = value_index_match_all(&index, cell);
        else
            marked[v] = !has_empty_value && flag_value(index.texts, "");
    }

    const char *unknown = NULL;
    for (char **value = values; *value; value++)
        if (!*value_index_find_or_add(&index, *value))
            unknown = *value;
    return unknown;
}

/* Returns the letters and digits of a text, in lower case and in their usual Unicode form.  The words that YAML has
 * for one truth value give the same result.  Free it. */
static char *skeleton(const char *text)
{
    g_autofree char *normal = g_str_is_ascii(text) ? NULL : g_utf8_normalize(text, -1, G_NORMALIZE_ALL_COMPOSE);
    g_autofree char *folded = normal ? g_utf8_casefold(normal, -1) : NULL;
    g_autofree char *key = title_key(folded ? folded : text, false);
    if (strcmp(key, "yes") == 0 || strcmp(key, "on") == 0)
        return g_strdup("true");
    if (strcmp(key, "no") == 0 || strcmp(key, "off") == 0)
        return g_strdup("false");
    return g_steal_pointer(&key);
}

/* Notes the first value that only Ansible would evaluate, if the selector leaves it out. */
static void note_expressions(const Query *query, guint column, const bool *marked)
{
    const NodeRows *rows = query->making->scenario->rows;
    for (NodeId v = 0; rows->table->origin.key && v < rows->count; v++) {
        const char *cell = sheet_cell(&rows->table->sheet, rows->row_of[v], column);
        bool is_tuple = *cell == '(' && strchr(cell, ',') && g_str_has_suffix(cell, ")");
        if (marked[v] || (!is_tuple && !strstr(cell, "{{")))
            continue;

        keys_note(query->keys, query->key, "'%s' is compared as a text, so its node is not selected; %s", cell,
                  is_tuple ? "write a list in square brackets" : "replace the template with its value");
        return;
    }
}

/* Notes values such as "EU" or "eu." beside "eu", which the selector leaves out. */
static void note_other_spellings(const Query *query, guint column, char **values, const bool *marked)
{
    enum { MAX_NOTES = 5 };
    g_autoptr(GHashTable) wanted = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (char **value = values; *value; value++) {
        g_autofree char *key = skeleton(*value);
        if (*key && !g_ascii_isdigit(*key)) /* in numbers and addresses, punctuation matters */
            g_hash_table_insert(wanted, g_steal_pointer(&key), *value);
    }

    const NodeRows *rows = query->making->scenario->rows;
    g_autoptr(GHashTable) noted = g_hash_table_new(g_str_hash, g_str_equal);
    for (NodeId v = 0; v < rows->count && g_hash_table_size(wanted) && g_hash_table_size(noted) < MAX_NOTES; v++) {
        const char *cell = sheet_cell(&rows->table->sheet, rows->row_of[v], column);
        g_autofree char *key = marked[v] ? NULL : skeleton(cell);
        const char *value = key ? g_hash_table_lookup(wanted, key) : NULL;
        if (!value || !g_hash_table_add(noted, (char *)cell))
            continue;

        keys_note(query->keys, query->key, "'%s' does not select the nodes with '%s'; for both, write %s|%s", value,
                  cell, value, cell);
    }
}

/* Marks the nodes that have one of the values.  An unknown value is an error only if no node is marked. */
static bool mark_values(const Query *query, guint column, const char *text, bool *marked)
{
    const NodeRows *rows = query->making->scenario->rows;
    g_auto(GStrv) values = split_unquoted(text, '|');
    for (char **value = values; *value; value++) {
        g_autofree char *quoted = *value;
        *value = strcmp(quoted, "\"\"") == 0 ? g_strdup("") : quotes_removed(quoted);
    }

    const char *unknown = mark_nodes(rows, column, values, marked);
    note_other_spellings(query, column, values, marked);
    note_expressions(query, column, marked);
    if (!unknown)
        return true;

    bool found = memchr(marked, true, rows->count) != NULL;
    const Sheet *sheet = &rows->table->sheet;
    g_autoptr(GPtrArray) known = node_table_choices(rows->table, column);
    bool is_surplus = g_ptr_array_find_with_equal_func(known, unknown, g_str_equal, NULL);
    g_autofree char *hint = is_surplus ? g_strdup("; add such a node to the overlay") : suggest_from(unknown, known);
    g_autofree char *file = g_path_get_basename(sheet->text->file);
    (found ? keys_note : keys_fault)(query->keys, query->key, "no node has the %s '%s' in %s%s", sheet->titles[column],
                                     unknown, file, hint);
    return found;
}

/* Returns for each node whether it meets the condition; free it.  NULL after an error. */
static bool *evaluate_condition(const Query *query, const char *condition)
{
    g_auto(GStrv) sides = split_unquoted(condition, '=');
    if (g_strv_length(sides) != 2 || !*sides[0] || !*sides[1] || strchr("!<>~", sides[0][strlen(sides[0]) - 1])) {
        keys_fault(query->keys, query->key,
                   "'%s' is not supported in where(); write COLUMN = VALUE, as in where(role = edge|origin, region = "
                   "eu*)",
                   condition);
        return NULL;
    }

    g_autofree char *title = quotes_removed(sides[0]);
    guint column = making_find_column(query->making, query->keys, query->key, title);
    if (column == SHEET_NONE)
        return NULL;

    g_autofree bool *marked = g_new0(bool, query->making->scenario->rows->count);
    return mark_values(query, column, sides[1], marked) ? g_steal_pointer(&marked) : NULL;
}

/* Like evaluate_condition(), for all conditions of a list. */
static bool *evaluate(const Query *query, const char *text)
{
    g_auto(GStrv) conditions = split_unquoted(text, ',');
    g_autofree bool *selected = evaluate_condition(query, conditions[0]);
    for (char **condition = conditions + 1; selected && *condition; condition++) {
        g_autofree bool *marked = evaluate_condition(query, *condition);
        if (!marked)
            return NULL;
        for (NodeId v = 0; v < query->making->scenario->rows->count; v++)
            selected[v] &= marked[v];
    }
    return g_steal_pointer(&selected);
}

/* Appends the selected nodes, as in "0..3, 7", and returns their number. */
static uint32_t append_nodes(GString *out, const bool *selected, uint32_t nodes, bool ranges)
{
    uint32_t count = 0;
    for (NodeId v = 0; v < nodes; v++) {
        if (!selected[v])
            continue;

        NodeId first = v;
        while (v + 1 < nodes && selected[v + 1])
            v++;
        g_string_append_printf(out, "%s%u", count ? ", " : "", first);
        if (ranges || v > first)
            g_string_append_printf(out, "..%u", v);
        count += v - first + 1;
    }
    return count;
}

char *where_replace(const Making *making, const Keys *keys, const char *key, const char *text, bool ranges, bool single)
{
    g_auto(GStrv) items = split_unquoted(text, ',');
    bool changed = false;
    for (char **item = items; *item; item++) {
        g_autofree char *conditions = call_arguments(*item, "where");
        if (!conditions)
            continue;

        g_autofree bool *selected = evaluate(&(Query){ making, keys, key }, conditions);
        if (!selected)
            return NULL;

        g_autoptr(GString) numbers = g_string_new(NULL);
        uint32_t count = append_nodes(numbers, selected, making->scenario->rows->count, ranges);
        if (!count) {
            keys_fault(keys, key, "no node meets all conditions of %s; remove one, or separate alternatives with |",
                       *item);
            return NULL;
        }
        if (single && count > 1) {
            keys_fault(keys, key, "%s selects %u nodes, but this key takes one; add a condition", *item, count);
            return NULL;
        }

        string_reset(item, g_strdup(numbers->str));
        changed = true;
    }
    return changed ? g_strjoinv(", ", items) : g_strdup(text);
}
