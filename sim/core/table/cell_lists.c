/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/table/cell_lists.h"

#include <string.h>

#include "core/each.h"
#include "core/spelling.h"
#include "core/table/json.h"
#include "core/table/literal.h"

#define BLANKS " \t\r\n"

enum { MAX_WORDS = 8 }; /* of a name that contains separators, and has no quotes */

bool title_means_peers(const char *title)
{
    return title_match(title, "peers|neighbors|neighbours") > TITLE_PART;
}

/* ---- owners ---- */

static char *key_of(const ListColumn *column, const char *name)
{
    uint64_t number;
    if (column->is_numbered && cell_whole(name, &number))
        return g_strdup_printf("%" G_GUINT64_FORMAT, number);

    return name_tidy(name) ?: g_strdup(name);
}

ListColumn list_column(const GPtrArray *owners, const GPtrArray *cells)
{
    ListColumn column = { owners, cells, g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL), true };
    uint64_t number;
    for (guint row = 0; row < owners->len && column.is_numbered; row++)
        column.is_numbered = cell_whole(owners->pdata[row], &number);

    for (guint row = 0; row < owners->len; row++)
        if (*(const char *)owners->pdata[row])
            g_hash_table_add(column.names, key_of(&column, owners->pdata[row]));
    return column;
}

void list_column_clear(ListColumn *column)
{
    g_hash_table_unref(column->names);
}

bool list_column_has_owner(const ListColumn *column, const char *name)
{
    g_autofree char *key = key_of(column, name);
    return g_hash_table_contains(column->names, key);
}

bool cells_have(const GPtrArray *cells, const char *characters)
{
    for (guint row = 0; row < cells->len; row++)
        if (cells->pdata[row] && strpbrk(cells->pdata[row], characters))
            return true;
    return false;
}

/* ---- the items of one list ---- */

typedef struct {
    const ListColumn *column;
    CellLists *lists;
    guint row;
    guint depth;
    GHashTable *first_words; /* of the owners that contain a separator */
} ListReader;

static char *trimmed(const char *start, const char *end)
{
    return g_strstrip(g_strndup(start, (gsize)(end - start)));
}

static const char *item_end(const ListReader *reader, const char *start, const char *separators)
{
    /* NumPy puts only blanks between strings or rows. */
    const char *word_end = strchr("'\"[", *start) ? literal_end(start, BLANKS ",;|") : NULL;
    const char *next = word_end ? word_end + strspn(word_end, BLANKS) : "";
    if (*next && strchr("'\"[", *next))
        return word_end;

    const char *end = literal_end(start, separators);
    g_autofree char *word = g_hash_table_size(reader->first_words) ? trimmed(start, end) : NULL;
    if (!word || !g_hash_table_contains(reader->first_words, word))
        return end;

    const char *further = end;
    for (int words = 1; words < MAX_WORDS && *further; words++) {
        further = literal_end(further + 1, separators);
        g_autofree char *name = trimmed(start, further);
        if (list_column_has_owner(reader->column, name))
            end = further;
    }
    return end;
}

static GPtrArray *split(ListReader *reader, const char *text, const char *separators)
{
    GPtrArray *items = g_ptr_array_new_with_free_func(g_free);
    for (const char *p = text + strspn(text, BLANKS); *p; p += strspn(p, BLANKS)) {
        const char *end = item_end(reader, p, separators);
        if (end > p)
            g_ptr_array_add(items, trimmed(p, end));

        reader->lists->has_commas |= *end == ',' || *end == ';';
        p = end + (*end != '\0');
    }
    return items;
}

static void add_name(ListReader *reader, const char *literal)
{
    char *name = literal_text(literal);
    size_t digits = strspn(name, G_CSET_DIGITS);
    if (digits && g_str_equal(literal + strspn(literal, G_CSET_DIGITS), "."))
        name[digits] = '\0'; /* NumPy writes 1.0 as 1. */
    g_ptr_array_add(reader->lists->names, name);
}

static void add_item(ListReader *reader, const char *item);

/* Adds the keys of a dict.  Within a list, a dict is one node with its id, unless its keys are nodes. */
static void add_dict(ListReader *reader, const char *inside)
{
    g_autoptr(JsonObject) object = json_object_new();
    g_autoptr(GPtrArray) items = g_ptr_array_new_with_free_func(g_free);
    bool has_known_key = false;
    for (const char *p = inside, *colon; (colon = literal_colon(p)); p += strspn(p, BLANKS ",")) {
        const char *end = literal_end(colon + 1, ",");
        g_autofree char *key = trimmed(p, colon);
        g_autofree char *value = trimmed(colon + 1, end);
        g_autofree char *name = literal_text(key);
        g_autofree char *text = literal_text(value);
        json_object_set_string_member(object, name, text);
        has_known_key |= list_column_has_owner(reader->column, name);

        if (!reader->lists->notation.takes_values)
            g_ptr_array_add(items, g_steal_pointer(&key));
        else if (!cell_is_quantity(text))
            g_ptr_array_add(items, g_steal_pointer(&value));
        p = end;
    }

    g_autoptr(JsonNode) node = json_node_init_object(json_node_alloc(), object);
    char *id = reader->depth > 1 ? json_node_id(node) : NULL;
    if (id || (reader->depth > 1 && !has_known_key)) {
        g_ptr_array_add(reader->lists->names, id ? id : g_strdup("")); /* readers refuse an empty name */
        return;
    }

    reader->lists->has_values |= !reader->lists->notation.takes_values;
    for (guint i = 0; i < items->len; i++)
        add_item(reader, items->pdata[i]);
}

/* True for the second part of a pair such as ('a', 5), (1, 2.5) or ('a', {'delay': 5}). */
static bool is_value(const ListReader *reader, const char *first_item, const char *item)
{
    g_autofree char *first = literal_text(first_item);
    g_autofree char *text = literal_text(item);
    double number;
    if (*item == '{')
        return *first_item != '{' && (item[1] == '}' || literal_colon(item + 1));
    if (strpbrk(item, "'\"") || !text_is_number(text, &number))
        return false;
    if (text_is_number(first, &number))
        return strchr(text, '.') && !strchr(first, '.');
    return !list_column_has_owner(reader->column, text);
}

static void add_items(ListReader *reader, const char *text, const char *separators)
{
    g_autoptr(GPtrArray) items = split(reader, text, separators);
    for (guint i = 0; i < items->len; i++) {
        if (reader->depth > 1 && i && is_value(reader, items->pdata[0], items->pdata[i]))
            reader->lists->has_values = true;
        else
            add_item(reader, items->pdata[i]);
    }
}

/* ---- lists ---- */

/* True for a fraction, or for any number beside an owner that is a word. */
static bool is_coordinate(const char *item, const char *owner)
{
    uint64_t id;
    double value;
    if (cell_whole(item, &id))
        return !g_ascii_isdigit(*owner);
    return text_is_number(item, &value) && strpbrk(item, ".-");
}

/* Counts the list whose names begin at `first`. */
static void count_list(const ListReader *reader, guint first, char bracket, ListCounts *counts)
{
    const GPtrArray *names = reader->lists->names;
    guint length = names->len - first;
    counts->shortest = counts->count++ ? MIN(counts->shortest, length) : length;
    counts->longest = MAX(counts->longest, length);
    counts->empty += length == 0;
    counts->single += length == 1;
    counts->items += length;
    counts->in_parentheses += bracket == '(';

    const char *owner = reader->column->owners->pdata[reader->row];
    for (guint i = first; i < names->len; i++) {
        bool is_known = list_column_has_owner(reader->column, names->pdata[i]);
        counts->known += is_known;
        counts->has_coordinate |= !is_known && is_coordinate(names->pdata[i], owner);
        counts->has_own_owner |= g_str_equal(names->pdata[i], owner);
    }
}

/* `bracket` is 0 for a list without brackets. */
static void add_list(ListReader *reader, const char *inside, char bracket)
{
    CellLists *lists = reader->lists;
    if (!reader->depth && !lists->too_deep && literal_depth(inside) >= CELL_LISTS_MAX_DEPTH)
        lists->too_deep = reader->row + 1;
    if (lists->too_deep)
        return;

    guint first = lists->names->len;
    bool is_dict = bracket == '{' && literal_colon(inside);
    reader->depth++;
    if (is_dict)
        add_dict(reader, inside);
    else
        add_items(reader, inside, bracket ? lists->notation.enclosed : lists->notation.bare);
    reader->depth--;

    /* Deeper lists are counted with those around them.  Brackets do not speak for a notation without them. */
    if (reader->depth == 1 && !is_dict)
        count_list(reader, first, bracket, &lists->inner);
    else if (reader->depth == 0 && !(bracket && lists->notation.bare))
        count_list(reader, first, bracket, &lists->outer);
}

static void add_item(ListReader *reader, const char *item)
{
    char bracket;
    g_autofree char *inside = literal_inside(item, &bracket);
    bool is_known = list_column_has_owner(reader->column, item);
    bool is_kept = inside && reader->lists->notation.keeps_inner && !literal_colon(inside);
    reader->lists->known_inner += inside && is_known;

    if (is_known || is_kept)
        g_ptr_array_add(reader->lists->names, g_strdup(item));
    else if (inside)
        add_list(reader, inside, bracket);
    else if (!literal_is_null(item))
        add_name(reader, item);
}

static void add_cell(ListReader *reader, const char *cell)
{
    CellLists *lists = reader->lists;
    bool is_known = list_column_has_owner(reader->column, cell);
    char bracket = 0;
    g_autofree char *inside = is_known ? NULL : literal_inside(cell, &bracket);
    const char *bare = lists->notation.bare;

    if (bare ? !is_known && *literal_end(cell, bare) : inside != NULL) {
        lists->are_equal = !lists->example || (lists->are_equal && g_str_equal(cell, lists->example));
        lists->example = lists->example ? lists->example : cell;
        add_list(reader, bare ? cell : inside, bare ? 0 : bracket);
    } else if (inside && bracket != '(') {
        add_list(reader, inside, bracket);
    } else if (is_known || !cell_is_missing(cell)) {
        lists->plain++;
        g_ptr_array_add(lists->names, is_known ? g_strdup(cell) : literal_text(cell));
    }
}

static GHashTable *find_first_words(const ListColumn *column, const char *separators)
{
    GHashTable *words = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    FOR_POINTERS (const char, owner, column->owners) {
        const char *end = literal_end(owner, separators);
        if (*end)
            g_hash_table_add(words, trimmed(owner, end));
    }
    return words;
}

CellLists *cell_lists_read(const ListColumn *column, ListNotation notation)
{
    CellLists *lists = g_new(CellLists, 1);
    *lists = (CellLists){ .notation = notation,
                          .names = g_ptr_array_new_with_free_func(g_free),
                          .lengths = g_array_new(FALSE, FALSE, sizeof(guint)) };

    g_autoptr(GHashTable) first_words = find_first_words(column, notation.bare ? notation.bare : notation.enclosed);
    ListReader reader = { .column = column, .lists = lists, .first_words = first_words };
    for (; reader.row < column->cells->len; reader.row++) {
        guint before = lists->names->len;
        if (column->cells->pdata[reader.row])
            add_cell(&reader, column->cells->pdata[reader.row]);

        guint length = lists->names->len - before;
        g_array_append_val(lists->lengths, length);
    }
    return lists;
}

void cell_lists_free(CellLists *lists)
{
    g_ptr_array_unref(lists->names);
    g_array_unref(lists->lengths);
    g_free(lists);
}
