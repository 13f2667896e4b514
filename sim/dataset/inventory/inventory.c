/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Chooses the reader for a file of nodes, and has what the readers share. */
#include <string.h>

#include "core/formatted.h"
#include "core/table/title_lines.h"
#include "dataset/inventory/inventory_private.h"
#include "dataset/inventory/node_csv.h"
#include "dataset/pair_ends.h"

#define SURE_HOST_TITLES "host|hostname|name|nodename|id|nodeid" /* no host is called so */

/* ---- JSON ---- */

bool key_is_among(const char *key, const char *words)
{
    char plain[16];
    size_t length = 0;
    for (const char *p = key; p && *p; p++) {
        if (length == sizeof plain || (guchar)*p >= 0x80)
            return false;
        if (g_ascii_isalnum(*p))
            plain[length++] = g_ascii_tolower(*p);
    }

    for (const char *word = words; length && *word; word += *word == '|') {
        size_t size = strcspn(word, "|");
        if (size == length && memcmp(word, plain, length) == 0)
            return true;
        word += size;
    }
    return false;
}

/* ---- the inventory ---- */

void row_origin_clear(RowOrigin *origin)
{
    g_free(origin->place);
    g_free(origin->key);
    g_free(origin->others);
    g_strfreev(origin->paths);
    *origin = (RowOrigin){ 0 };
}

void inventory_note(HostInventory *inventory, const char *format, ...)
{
    g_ptr_array_add(inventory->notes, formatted_arguments(format));
}

Scope *inventory_scope(HostInventory *inventory)
{
    Scope *scope = owner_alloc(inventory->owner, Scope, 1);
    scope->parents = owner_pointers(inventory->owner);
    scope->defaults = owner_pointers(inventory->owner);
    scope->index = inventory->scopes->len;
    g_ptr_array_add(inventory->scopes, scope);
    return scope;
}

const char *inventory_text(HostInventory *inventory, JsonNode *value)
{
    g_autofree char *text = is_scalar(value) ? json_value_text(value) : NULL;
    return text ? g_string_chunk_insert(inventory->strings, text) : NULL;
}

const char *inventory_own_name(HostInventory *inventory, JsonObject *object)
{
    FOR_MEMBERS (member, members_of_object(object))
        if (is_scalar(member->value) && key_is_among(member->key, HOST_TITLES))
            return inventory_text(inventory, member->value);
    return NULL;
}

/* ---- files ---- */

void inventory_replace_text(Sheet *sheet, const GPtrArray *cells, guint width, const unsigned *lines)
{
    g_auto(Text) text = sheet->own;
    TableSource source = sheet->source;
    sheet_of_cells(sheet, text.file, cells, width, lines);
    sheet->source = source;
    sheet->has_decimal_points = false; /* people write these files, so 1.200 can be a thousand and more */
}

/* Like document_load(), but also for a list of names in JSON. */
static bool load_document(Text *text, JsonNode **root, GError **error)
{
    if (!document_load(text, root, error))
        return false;
    if (*root && strstr(text->data, "__ansible_unsafe"))
        ansible_unwrap_texts(*root);
    if (*root)
        return true;

    /* Such a list begins like some lines of a table, so only the parser can tell. */
    const char *start = text->data + strspn(text->data, " \t\r\n");
    bool may_be_list = *start == '[' && start[1 + strspn(start + 1, " \t\r\n")] == '"';
    *root = may_be_list ? json_load(text, NULL) : NULL;
    text->line = *root != NULL;
    return true;
}

/* A word such as "server" or "node" can also be a value, so it makes a header only in a line wider than its titles. */
static HeaderVerdict is_header_of_columns(char *const *cells, unsigned widest)
{
    guint filled = 0;
    bool has_host_title = false;
    for (char *const *cell = cells; *cell; cell++) {
        filled += **cell != '\0';
        has_host_title |= key_is_among(*cell, HOST_TITLES);
    }

    if (!has_host_title)
        return HEADER_NO;
    return filled > 1 && (filled > widest || key_is_among(cells[0], SURE_HOST_TITLES)) ? HEADER_YES : HEADER_MAYBE;
}

static HeaderVerdict is_header_of_any(char *const *cells, unsigned widest)
{
    if (!cells[1] && widest == 1 && key_is_among(cells[0], SURE_HOST_TITLES))
        return HEADER_YES;
    return is_header_of_columns(cells, widest);
}

/* Returns the line of the header if titles stood above it; else 0.  In Ansible's form, a single word is a host. */
static unsigned skip_titles(Text *text)
{
    return text_skip_titles(text, ansible_is_ini(text) ? is_header_of_columns : is_header_of_any);
}

bool inventory_is_evident(const char *path)
{
    g_auto(Text) text = { 0 };
    g_autoptr(JsonNode) root = NULL;
    if (!text_open(&text, path, NULL))
        return false;
    if (rack_map_is(&text))
        return true;
    if (skip_titles(&text) || text_skip_titles(&text, pair_ends_are_among))
        return false;
    if (ansible_is_ini(&text))
        return true;

    /* The first test saves parsing a large graph once more. */
    return strstr(text.data, "hosts") && load_document(&text, &root, NULL) && ansible_is_document(root);
}

static bool read_document(HostInventory *inventory, JsonNode *root, Sheet *sheet)
{
    g_ptr_array_add(inventory->nodes, root);
    if (ansible_is_document(root) && !ansible_read_document(inventory, root))
        return false;

    JsonNode *table = NULL;
    if (!inventory->listings->len && !inventory_find_rows(inventory, root, &table))
        return false;
    if (json_is_nested_tree(root, 2) && (!inventory->origin->key || strcmp(inventory->origin->key, "children") == 0))
        return inventory_fault(inventory, JSON_NESTED_TREE);
    if (table)
        return sheet_read_json(sheet, inventory->text, table, 2, inventory->error);
    return inventory_fill(inventory, sheet);
}

/* Fails if JSON begins in one of the first lines, as it does below a remark or in a block of Markdown. */
static bool check_no_json(Text *text, GError **error)
{
    enum { SEARCH_LINES = 20 };
    const char *line = text->data;
    for (unsigned number = 1; line && number <= SEARCH_LINES; number++) {
        if ((*line == '{' || *line == '[') && json_begins(line)) {
            text->line = number;
            return text_fault(text, SIM_ERROR_SYNTAX, error, "JSON below other text; remove the lines around it");
        }

        line = strchr(line, '\n');
        line = line ? line + 1 : NULL;
    }
    return true;
}

bool inventory_read_nodes(Sheet *sheet, RowOrigin *origin, GError **error)
{
    Text *text = &sheet->own;
    if (!text_open(text, sheet->source.path, error))
        return false;

    g_autoptr(Owner) owner = owner_new();
    HostInventory inventory = {
        .owner = owner,
        .text = text,
        .error = error,
        .origin = origin,
        .chosen = table_source_value(&sheet->source, "rows"),
        .listings = owner_array(owner, Listing),
        .scopes = owner_pointers(owner),
        .nodes = owner_take(owner, g_ptr_array_new_with_free_func((GDestroyNotify)json_node_unref)),
        .strings = owner_take_with(owner, g_string_chunk_new(4096), (GDestroyNotify)g_string_chunk_free),
        .notes = owner_take(owner, g_ptr_array_new_with_free_func(g_free)),
    };
    if (!inventory.chosen && node_csv_read(sheet))
        return true;
    if (!inventory.chosen && rack_map_is(text))
        return rack_map_read(&inventory, sheet);

    unsigned header = inventory.chosen ? 0 : skip_titles(text);
    if (header) {
        if (!sheet_read(sheet, text, 2, error))
            return false;
        sheet_note(sheet, TITLES_IGNORED, header);
        return true;
    }
    if (ansible_is_ini(text))
        return ansible_read_ini(&inventory) && inventory_fill(&inventory, sheet);

    JsonNode *root = NULL;
    if (!load_document(text, &root, error))
        return false;
    if (root)
        return read_document(&inventory, root, sheet);

    if (inventory.chosen)
        return error_set(error, SIM_ERROR_SYNTAX,
                         "'rows' is supported only with JSON, YAML and the inventories of Ansible; remove it");
    return check_no_json(text, error) && sheet_read(sheet, text, 2, error);
}
