/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/format/nodes.h"

#include "core/each.h"
#include "core/error_pass.h"
#include "graph/format/draft.h"

/* Appends the columns whose titles are new. */
static void add_columns(GPtrArray *columns, GPtrArray *titles, const GPtrArray *from)
{
    FOR_POINTERS (const DraftColumn, column, from) {
        if (g_ptr_array_find_with_equal_func(titles, column->name, g_str_equal, NULL))
            continue;
        g_ptr_array_add(titles, column->name);
        g_ptr_array_add(columns, column->texts);
    }
}

NodeTable *draft_node_table(const Draft *draft, TopologyFormat format)
{
    g_autoptr(GPtrArray) cells = g_ptr_array_new();
    g_autoptr(GPtrArray) columns = g_ptr_array_new();
    add_columns(columns, cells, draft->attributes);
    bool has_own_id = g_ptr_array_find_with_equal_func(cells, "id", g_str_equal, NULL);
    g_ptr_array_insert(cells, 0, has_own_id ? "file id" : "id");
    add_columns(columns, cells, draft->details);

    g_autoptr(GPtrArray) ids = g_ptr_array_new_with_free_func(g_free);
    for (NodeId v = 0; v < draft->ids->len; v++) {
        g_ptr_array_add(ids, draft_id_text(draft, v));
        g_ptr_array_add(cells, ids->pdata[v]);
        FOR_POINTERS (const GPtrArray, texts, columns)
            g_ptr_array_add(cells, v < texts->len ? texts->pdata[v] : NULL);
    }

    bool has_lines = format != FORMAT_JSON && format != FORMAT_YAML && draft->lines->len == draft->ids->len;
    const unsigned *lines = has_lines ? &g_array_index(draft->lines, unsigned, 0) : NULL;
    NodeTable *table = g_new0(NodeTable, 1);
    sheet_of_cells(&table->sheet, draft->text->file, cells, columns->len + 1, lines);
    return table;
}

static const char *title_of_names(const NodeTable *table)
{
    static const char *const titles[] = { "label", "name" };
    for (size_t i = 0; i < G_N_ELEMENTS(titles); i++) {
        guint column = node_table_column(table, titles[i], NULL);
        if (column != SHEET_NONE && node_table_is_key(table, column))
            return titles[i];
    }
    return table->sheet.titles[0];
}

/* Returns NULL without an error if the file is no graph with a list of nodes. */
static NodeTable *read_graph_nodes(const TableSource *source, GError **error)
{
    TopologyFormat format = topology_format_of(source->path);
    g_auto(Text) text = { 0 };
    bool may_be_table = format == FORMAT_JSON || format == FORMAT_YAML;
    bool is_graph = format == FORMAT_GRAPHML || format == FORMAT_GML || format == FORMAT_GEXF || format == FORMAT_DOT ||
                    format == FORMAT_SNDLIB;
    bool has_rows = table_source_value(source, "rows") != NULL;
    if (has_rows || (!is_graph && !may_be_table) || (may_be_table && inventory_is_evident(source->path)))
        return NULL;
    if (!text_open(&text, source->path, error))
        return NULL;

    g_autoptr(Draft) draft = draft_new(&text, error);
    bool read = draft_read(draft, format);
    if (may_be_table && (!read || !draft_describes_nodes(draft))) {
        g_clear_error(error);
        return NULL;
    }
    if (!read)
        return NULL;

    g_autoptr(NodeTable) table = draft_node_table(draft, format);
    table->origin.place = g_strdup("of the graph");
    const char *chosen = table_source_value(source, "name");
    if (!sheet_check_filled(&table->sheet, error) ||
        !node_table_name_rows(table, chosen ? chosen : title_of_names(table), error))
        return NULL;
    return g_steal_pointer(&table);
}

NodeTable *node_table_load(const char *source, GError **error)
{
    g_auto(TableSource) parsed = { 0 };
    table_source_parse(&parsed, source);
    if (!table_source_check(&parsed, (const char *const[]){ "name", "rows", NULL }, error))
        return NULL;

    GError *reason = NULL;
    NodeTable *table = read_graph_nodes(&parsed, &reason);
    if (error_pass_on(&reason, error))
        return NULL;
    return table ? table : node_table_read(source, error);
}
