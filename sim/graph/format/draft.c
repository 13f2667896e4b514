/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/format/draft.h"

#include <math.h>
#include <string.h>

#include "core/formatted.h"
#include "core/spelling.h"

enum { ATTRIBUTES_MOST = 500 };

static void column_free(gpointer data)
{
    DraftColumn *column = data;
    g_free(column->name);
    if (column->values) g_array_unref(column->values);
    if (column->texts) g_ptr_array_unref(column->texts);
    g_free(column);
}

Draft *draft_new(Text *text, GError **error)
{
    Draft *draft = g_new0(Draft, 1);
    Owner *owner = draft->owner = owner_new();
    draft->text = text;
    draft->error = error;
    draft->ids = owner_array(owner, uint64_t);
    draft->by_id = owner_take(owner, g_hash_table_new(NULL, NULL));
    draft->by_name = owner_take(owner, g_hash_table_new(g_str_hash, g_str_equal));
    draft->names = owner_pointers(owner);
    draft->x = owner_array(owner, double);
    draft->y = owner_array(owner, double);
    draft->ways = owner_take(owner, g_byte_array_new());
    draft->columns = owner_take(owner, g_ptr_array_new_with_free_func(column_free));
    draft->attributes = owner_take(owner, g_ptr_array_new_with_free_func(column_free));
    draft->details = owner_take(owner, g_ptr_array_new_with_free_func(column_free));
    draft->lines = owner_array(owner, unsigned);
    draft->strings = g_string_chunk_new(4096);
    draft->notes = owner_string(owner, NULL);
    return draft;
}

void draft_free(Draft *draft)
{
    owner_free(draft->owner);
    edges_clear(&draft->links);
    if (draft->strings) g_string_chunk_free(draft->strings);
    g_free(draft);
}

bool draft_read_count(const Draft *draft, const char *field, const char *what, uint64_t most, uint64_t *out)
{
    return text_count(draft->text, field, what, most, out, draft->error);
}

bool draft_read_number(const Draft *draft, const char *field, const char *what, double *out)
{
    return text_number(draft->text, field, what, out, draft->error);
}

bool draft_read_id(const Draft *draft, const char *field, uint64_t *out)
{
    return draft_read_count(draft, field, "node id", G_MAXUINT64, out);
}

bool draft_node(Draft *draft, uint64_t id)
{
    gpointer key = (gpointer)(guintptr)id;
    if (draft->ids->len == NODE_NONE - 1)
        return text_fault(draft->text, SIM_ERROR_RANGE, draft->error, "more than 4294967294 nodes");
    g_array_append_val(draft->ids, id);
    g_array_append_val(draft->lines, draft->text->line);
    if (g_hash_table_insert(draft->by_id, key, (gpointer)(guintptr)draft->ids->len)) return true;
    return text_fault(draft->text, SIM_ERROR_TOPOLOGY, draft->error,
                      "repeated node id %" G_GUINT64_FORMAT "; use a different id for each node", id);
}

NodeId draft_mention(Draft *draft, const char *id)
{
    guint found = GPOINTER_TO_UINT(g_hash_table_lookup(draft->by_name, id));
    if (found) return found - 1;
    uint64_t node = draft->ids->len;
    char *name = g_string_chunk_insert(draft->strings, id);
    g_array_append_val(draft->ids, node);
    g_array_append_val(draft->lines, draft->text->line);
    g_ptr_array_add(draft->names, name);
    g_hash_table_insert(draft->by_name, name, GUINT_TO_POINTER(node + 1));
    return (NodeId)node;
}

bool draft_named_node(Draft *draft, const char *id)
{
    if (!id) return draft_fault(draft, "a node without an id");
    if (g_hash_table_contains(draft->by_name, id))
        return text_fault(draft->text, SIM_ERROR_TOPOLOGY, draft->error,
                          "repeated node id '%s'; use a different id for each node", id);
    draft_mention(draft, id);
    return true;
}

bool draft_find_name(const Draft *draft, const char *id, NodeId *out)
{
    guint found = GPOINTER_TO_UINT(g_hash_table_lookup(draft->by_name, id));
    if (!found)
        return text_fault(draft->text, SIM_ERROR_TOPOLOGY, draft->error,
                          "a link uses node '%s', which is not in the list of nodes; add this node", id);
    *out = found - 1;
    return true;
}

char *draft_id_text(const Draft *draft, NodeId node)
{
    if (g_hash_table_size(draft->by_name) && node < draft->names->len) return g_strdup(draft->names->pdata[node]);
    return g_strdup_printf("%" G_GUINT64_FORMAT, g_array_index(draft->ids, uint64_t, node));
}

void draft_place(Draft *draft, double x, double y)
{
    g_array_append_val(draft->x, x);
    g_array_append_val(draft->y, y);
}

void draft_link_row(Draft *draft, size_t link, unsigned line)
{
    const GArray *lines = draft->table_lines;
    if (lines)
        line = line < lines->len ? g_array_index(lines, unsigned, line) : 0;
    draft_link_line(draft, link, line);
}

bool draft_id_link(Draft *draft, uint64_t from, uint64_t to)
{
    guint a = GPOINTER_TO_UINT(g_hash_table_lookup(draft->by_id, (gpointer)(guintptr)from));
    guint b = GPOINTER_TO_UINT(g_hash_table_lookup(draft->by_id, (gpointer)(guintptr)to));
    if (!a || !b)
        return text_fault(draft->text, SIM_ERROR_TOPOLOGY, draft->error, "a link uses node %" G_GUINT64_FORMAT
                          ", which is not in the list of nodes; add this node", a ? to : from);
    draft_link(draft, a - 1, b - 1);
    return true;
}

bool draft_named_link(Draft *draft, const char *from, const char *to)
{
    NodeId a, b;
    if (!from || !to) return draft_fault(draft, "an edge without a %s", from ? "target" : "source");
    if (!draft_find_name(draft, from, &a) || !draft_find_name(draft, to, &b)) return false;
    draft_link(draft, a, b);
    return true;
}

void draft_typed_link(Draft *draft, const char *from, const char *to)
{
    g_autofree char *a = name_tidy(from), *b = name_tidy(to);
    draft->typed = true;
    NodeId first = draft_mention(draft, a ? a : from);
    draft_link(draft, first, draft_mention(draft, b ? b : to));
}

static DraftColumn *add_column(GPtrArray *columns, const char *name, GArray *values)
{
    DraftColumn *column = g_new(DraftColumn, 1);
    *column = (DraftColumn){ .name = g_strdup(name), .values = values, .texts = values ? NULL : g_ptr_array_new() };
    g_ptr_array_add(columns, column);
    return column;
}

DraftColumn *draft_column_named(const GPtrArray *columns, const char *name)
{
    for (guint i = 0; i < columns->len; i++)
        if (strcmp(((DraftColumn *)columns->pdata[i])->name, name) == 0)
            return columns->pdata[i];
    return NULL;
}

/* Returns the column with this name, and creates it if necessary.  Returns NULL if there are too many columns. */
static DraftColumn *find_column(Draft *draft, GPtrArray *columns, const char *name)
{
    DraftColumn *known = draft_column_named(columns, name);
    if (known) return known;
    if (columns->len < ATTRIBUTES_MOST) return add_column(columns, name, NULL);
    if (!draft->full) draft_note(draft, "more than %d attributes; the others are ignored", ATTRIBUTES_MOST);
    draft->full = true;
    return NULL;
}

/* Returns the address of the text for one node or link; NULL if the column is missing or contains numbers. */
static gpointer *find_cell(DraftColumn *column, guint item)
{
    if (!column || !column->texts) return NULL;
    if (column->texts->len <= item) g_ptr_array_set_size(column->texts, (gint)item + 1);
    return &column->texts->pdata[item];
}

bool draft_text(Draft *draft, bool node, const char *name, const char *value)
{
    if (!name || !value) return true;
    DraftColumn *column = find_column(draft, node ? draft->attributes : draft->columns, name);
    gpointer *cell = find_cell(column, (node ? draft->ids->len : (guint)draft->links.count) - 1);
    if (!cell || *cell) return !column;
    *cell = g_string_chunk_insert_const(draft->strings, value);
    return true;
}

void draft_detail(Draft *draft, const char *name, const char *value)
{
    gpointer *cell = value ? find_cell(find_column(draft, draft->details, name), draft->ids->len - 1) : NULL;
    if (cell) *cell = g_string_chunk_insert_const(draft->strings, value);
}

void draft_replace_text(Draft *draft, NodeId node, const char *name, const char *value)
{
    gpointer *cell = find_cell(find_column(draft, draft->attributes, name), node);
    if (cell) *cell = g_string_chunk_insert_const(draft->strings, value);
}

void draft_link_text(Draft *draft, guint link, const char *name, const char *value)
{
    gpointer *cell = find_cell(find_column(draft, draft->columns, name), link);
    if (cell) *cell = g_string_chunk_insert_const(draft->strings, value);
}

void draft_default_weights(Draft *draft, DraftColumn *weights)
{
    double *values = (double *)weights->values->data;
    bool some = false;
    for (guint i = 0; i < weights->values->len; i++) {
        some = some || !isnan(values[i]);
        if (isnan(values[i]) && !draft->link_lines) values[i] = 1;
    }
    if (!some) g_ptr_array_remove(draft->columns, weights);
}

DraftColumn *draft_column(Draft *draft, const char *name)
{
    return add_column(draft->columns, name, g_array_new(FALSE, FALSE, sizeof(double)));
}

void draft_note(Draft *draft, const char *format, ...)
{
    g_autofree char *note = formatted_arguments(format);
    g_string_append_printf(draft->notes, "%s\n", note);
}
