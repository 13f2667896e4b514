/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/format/draft.h"

#include <string.h>

static void column_free(gpointer data)
{
    DraftColumn *column = data;
    g_free(column->name);
    if (column->values) g_array_unref(column->values);
    if (column->texts) g_ptr_array_unref(column->texts);
    g_free(column);
}

Draft *draft_new(Text *text)
{
    Draft *draft = g_new0(Draft, 1);
    draft->text = text;
    draft->ids = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    draft->by_id = g_hash_table_new(NULL, NULL);
    draft->by_name = g_hash_table_new(g_str_hash, g_str_equal);
    draft->names = g_ptr_array_new_with_free_func(g_free);
    draft->x = g_array_new(FALSE, FALSE, sizeof(double));
    draft->y = g_array_new(FALSE, FALSE, sizeof(double));
    draft->links = g_array_new(FALSE, FALSE, sizeof(DraftLink));
    draft->columns = g_ptr_array_new_with_free_func(column_free);
    draft->attributes = g_ptr_array_new_with_free_func(column_free);
    draft->strings = g_string_chunk_new(4096);
    draft->notes = g_string_new(NULL);
    return draft;
}

void draft_free(Draft *draft)
{
    g_array_unref(draft->ids);
    g_hash_table_unref(draft->by_id);
    g_hash_table_unref(draft->by_name);
    g_ptr_array_unref(draft->names);
    g_array_unref(draft->x);
    g_array_unref(draft->y);
    g_array_unref(draft->links);
    g_ptr_array_unref(draft->columns);
    g_ptr_array_unref(draft->attributes);
    if (draft->strings) g_string_chunk_free(draft->strings);
    g_string_free(draft->notes, TRUE);
    g_free(draft);
}

bool draft_node(Draft *draft, uint64_t id, GError **error)
{
    gpointer key = (gpointer)(guintptr)id;
    if (draft->ids->len == NODE_NONE - 1)
        return text_fault(draft->text, SIM_ERROR_RANGE, error, "more than 4294967294 nodes");
    g_array_append_val(draft->ids, id);
    if (g_hash_table_insert(draft->by_id, key, (gpointer)(guintptr)draft->ids->len)) return true;
    return text_fault(draft->text, SIM_ERROR_TOPOLOGY, error,
                      "repeated node id %" G_GUINT64_FORMAT "; use a different id for each node", id);
}

static void add_named(Draft *draft, const char *id)
{
    uint64_t number = draft->ids->len;
    g_array_append_val(draft->ids, number);
    g_ptr_array_add(draft->names, g_strdup(id));
    g_hash_table_insert(draft->by_name, g_string_chunk_insert_const(draft->strings, id),
                        GUINT_TO_POINTER(draft->ids->len));
}

bool draft_named_node(Draft *draft, const char *id, GError **error)
{
    if (g_hash_table_contains(draft->by_name, id))
        return text_fault(draft->text, SIM_ERROR_TOPOLOGY, error,
                          "repeated node id '%s'; use a different id for each node", id);
    add_named(draft, id);
    return true;
}

NodeId draft_mention(Draft *draft, const char *id)
{
    guint found = GPOINTER_TO_UINT(g_hash_table_lookup(draft->by_name, id));
    if (found) return found - 1;
    add_named(draft, id);
    return draft->ids->len - 1;
}

bool draft_find_id(const Draft *draft, uint64_t id, NodeId *out, GError **error)
{
    guintptr found = (guintptr)g_hash_table_lookup(draft->by_id, (gpointer)(guintptr)id);
    if (!found)
        return text_fault(draft->text, SIM_ERROR_TOPOLOGY, error, "a link uses node %" G_GUINT64_FORMAT
                          ", which is not in the list of nodes; add this node", id);
    *out = (NodeId)(found - 1);
    return true;
}

bool draft_find_name(const Draft *draft, const char *id, NodeId *out, GError **error)
{
    guint found = GPOINTER_TO_UINT(g_hash_table_lookup(draft->by_name, id));
    if (!found)
        return text_fault(draft->text, SIM_ERROR_TOPOLOGY, error,
                          "a link uses node '%s', which is not in the list of nodes; add this node", id);
    *out = found - 1;
    return true;
}

void draft_place(Draft *draft, double x, double y)
{
    g_array_append_val(draft->x, x);
    g_array_append_val(draft->y, y);
}

void draft_link(Draft *draft, NodeId a, NodeId b)
{
    DraftLink link = { a, b };
    g_array_append_val(draft->links, link);
}

bool draft_named_link(Draft *draft, const char *from, const char *to, GError **error)
{
    NodeId a, b;
    if (!from || !to)
        return text_fault(draft->text, SIM_ERROR_SYNTAX, error, "an edge without a %s", from ? "target" : "source");
    if (!draft_find_name(draft, from, &a, error) || !draft_find_name(draft, to, &b, error)) return false;
    draft_link(draft, a, b);
    return true;
}

/* Returns the column with this name, and creates it if necessary.  Returns NULL if there are too many columns. */
static DraftColumn *find_column(Draft *draft, GPtrArray *columns, const char *name)
{
    for (guint i = 0; i < columns->len; i++)
        if (strcmp(((DraftColumn *)columns->pdata[i])->name, name) == 0) return columns->pdata[i];
    if (columns->len == ATTRIBUTES_MOST) {
        if (!draft->full) draft_note(draft, "more than %d attributes; the others are ignored", ATTRIBUTES_MOST);
        draft->full = true;
        return NULL;
    }
    DraftColumn *column = g_new0(DraftColumn, 1);
    column->name = g_strdup(name);
    column->texts = g_ptr_array_new();
    g_ptr_array_add(columns, column);
    return column;
}

static bool set_text(Draft *draft, GPtrArray *columns, guint item, const char *name, const char *value)
{
    DraftColumn *column = find_column(draft, columns, name);
    if (!column) return true;
    if (column->values) return false;
    if (column->texts->len <= item) g_ptr_array_set_size(column->texts, (gint)item + 1);
    if (column->texts->pdata[item]) return false;
    column->texts->pdata[item] = g_string_chunk_insert_const(draft->strings, value);
    return true;
}

bool draft_text(Draft *draft, bool node, const char *name, const char *value)
{
    return node ? set_text(draft, draft->attributes, draft->ids->len - 1, name, value)
                : set_text(draft, draft->columns, draft->links->len - 1, name, value);
}

void draft_replace_text(Draft *draft, NodeId node, const char *name, const char *value)
{
    DraftColumn *column = find_column(draft, draft->attributes, name);
    if (column && column->texts->len > node) column->texts->pdata[node] = NULL;
    (void)set_text(draft, draft->attributes, node, name, value);
}

DraftColumn *draft_column(Draft *draft, const char *name)
{
    DraftColumn *column = g_new0(DraftColumn, 1);
    column->name = g_strdup(name);
    column->values = g_array_new(FALSE, FALSE, sizeof(double));
    g_ptr_array_add(draft->columns, column);
    return column;
}

void draft_value(DraftColumn *column, double value)
{
    g_array_append_val(column->values, value);
}

void draft_note(Draft *draft, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_string_append_vprintf(draft->notes, format, args);
    va_end(args);
    g_string_append_c(draft->notes, '\n');
}
