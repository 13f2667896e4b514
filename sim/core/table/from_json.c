/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tables in JSON:
 *
 *     [{"from": "a", "to": "b", "rtt": 5}, …]     one object per row, also one per line
 *     [[0, 5], [5, 0]]                            one list per row
 *     {"a": {"b": 5}, "b": {"a": 5}}              rows by their labels
 *     {"from": ["a", …], "to": ["b", …]}          columns, also in the form {"from": {"0": "a"}} of pandas
 *     {"columns": […], "data": [[…], …]}          titles and rows
 */
#include <string.h>

#include "core/table/from_yaml.h"
#include "core/table/json.h"
#include "core/table/members.h"
#include "core/table/split.h"

enum { SIZE_BASE = 1 << 24, SIZE_RATIO = 20 }; /* limit of the table, compared with the size of the JSON */

#define TITLES_KEYS "columns|labels|names|regions|cities|locations|nodes"
#define ROWS_KEYS "data|matrix|values|latencies|latency|rtt|rows"

JsonNode *json_mean(JsonNode *value)
{
    return json_member_among(json_map(value), "avg|mean|average|median|p50|p_50|latency|rtt|value");
}

char *json_cell_text(JsonNode *value)
{
    return json_value_text(json_mean(value) ?: value);
}

#define FIRST_LINE "sep=;\n"

typedef struct {
    GString *csv;
    const TableSource *unfolds; /* if not NULL, nested values get columns, as these choices call them */
    bool has_objects;           /* some cell is an object */

    /* The other members are only for json_table_lines(). */
    GHashTable *value_lines;
    GArray *row_lines;
    const char *title;
    guint column, titled; /* of the present cell and of `title`, from 1 */
    unsigned line;        /* of the present row */
    guint breaks;         /* line breaks in its cells */
} Output;

static void trace_cell(Output *out, const char *text, JsonNode *value)
{
    out->column++;
    if (!out->titled && strcmp(text, out->title) == 0)
        out->titled = out->column;
    if (value && (!out->line || out->column == out->titled))
        out->line = GPOINTER_TO_UINT(g_hash_table_lookup(out->value_lines, value));

    for (const char *p = text; *p; p++)
        out->breaks += *p == '\n';
}

static void trace_row(Output *out)
{
    for (guint i = 0; i <= out->breaks; i++)
        g_array_append_val(out->row_lines, out->line);
    out->column = out->line = out->breaks = 0;
}

/* Appends a quoted CSV cell: `text`, or `value` if that is NULL. */
static void add_cell(Output *out, const char *text, JsonNode *value)
{
    g_autofree char *own = NULL;
    if (!text) {
        own = json_cell_text(value);
        text = own ? own : "";
        out->has_objects |= json_map(value) != NULL;
    }
    if (out->row_lines)
        trace_cell(out, text, value);

    g_string_append_c(out->csv, '"');
    for (const char *p = text; *p; p++) {
        if (*p == '"')
            g_string_append_c(out->csv, '"');
        g_string_append_c(out->csv, *p);
    }
    g_string_append(out->csv, "\";");
}

static void end_row(Output *out)
{
    if (out->csv->str[out->csv->len - 1] == ';')
        g_string_truncate(out->csv, out->csv->len - 1);
    g_string_append_c(out->csv, '\n');

    if (out->row_lines)
        trace_row(out);
}

static void add_list(Output *out, JsonArray *list)
{
    for (guint i = 0; list && i < json_array_get_length(list); i++)
        add_cell(out, NULL, json_array_get_element(list, i));
}

/* Appends rows that are objects.  `labels` is NULL, or has a label for each row. */
static void add_objects(Output *out, const GList *rows, const GList *labels, gsize max_bytes)
{
    g_autolist(JsonNode) unfolded = out->unfolds ? json_unfold_rows(rows, out->unfolds) : NULL;
    if (unfolded)
        rows = unfolded;

    g_autoptr(GPtrArray) titles = g_ptr_array_new();
    g_autoptr(GHashTable) all = g_hash_table_new(g_str_hash, g_str_equal);
    for (const GList *row = rows; row; row = row->next)
        FOR_MEMBERS (cell, members_of_object(json_map(row->data)))
            if (g_hash_table_add(all, (gpointer)cell->key))
                g_ptr_array_add(titles, (gpointer)cell->key);

    /* The columns of a matrix have the order of its rows, also if each row leaves out its own place. */
    g_autoptr(GPtrArray) order = g_ptr_array_new();
    for (const GList *label = labels; label; label = label->next)
        if (g_hash_table_remove(all, label->data))
            g_ptr_array_add(order, label->data);
    for (guint i = 0; i < titles->len; i++)
        if (g_hash_table_contains(all, titles->pdata[i]))
            g_ptr_array_add(order, titles->pdata[i]);

    if (labels)
        add_cell(out, "name", NULL);
    for (guint i = 0; i < order->len; i++)
        add_cell(out, order->pdata[i], NULL);
    end_row(out);

    for (const GList *row = rows; row && out->csv->len <= max_bytes; row = row->next) {
        if (labels) {
            add_cell(out, labels->data, NULL);
            labels = labels->next;
        }
        for (guint i = 0; i < order->len; i++)
            add_cell(out, NULL, json_member(json_map(row->data), order->pdata[i]));
        end_row(out);
    }
}

/* Appends columns that are lists, or objects whose keys are the numbers of the rows. */
static void add_columns(Output *out, const GList *columns, const GList *titles, gsize max_bytes)
{
    for (; titles; titles = titles->next)
        add_cell(out, titles->data, NULL);
    end_row(out);

    JsonArray *first = json_list(columns->data);
    g_autoptr(GList) keys = first ? NULL : json_object_get_members(json_map(columns->data));
    const GList *key = keys;

    guint rows = first ? json_array_get_length(first) : g_list_length(keys);
    for (guint row = 0; row < rows && out->csv->len <= max_bytes; row++) {
        for (const GList *column = columns; column; column = column->next) {
            JsonArray *list = json_list(column->data);
            JsonNode *value = NULL;
            if (key)
                value = json_member(json_map(column->data), key->data);
            else if (list && row < json_array_get_length(list))
                value = json_array_get_element(list, row);
            add_cell(out, NULL, value);
        }
        end_row(out);
        if (key)
            key = key->next;
    }
}

static void add_rows(Output *out, JsonArray *rows, JsonArray *labels)
{
    for (guint i = 0; i < json_array_get_length(rows); i++) {
        JsonNode *row = json_array_get_element(rows, i);
        if (labels)
            add_cell(out, NULL, i < json_array_get_length(labels) ? json_array_get_element(labels, i) : NULL);
        if (json_list(row))
            add_list(out, json_list(row));
        else
            add_cell(out, NULL, row);
        end_row(out);
    }
}

bool json_has_titled_rows(JsonObject *object)
{
    JsonArray *rows = json_list(json_member_among(object, ROWS_KEYS));
    return json_list(json_member_among(object, TITLES_KEYS)) && rows && json_array_get_length(rows) &&
           json_list(json_array_get_element(rows, 0));
}

JsonNode *json_wrapped_table(JsonObject *object)
{
    JsonNode *found = json_member_among(object, "data|pingData|latencies|matrix|results|rows|events|items|records");
    if (!found && json_map(json_member(object, "nodes")))
        found = json_member(object, "nodes");
    if (json_map(found) || json_list(found))
        return found;

    g_autoptr(GList) values = json_object_get_values(object);
    guint tables = 0;
    for (const GList *value = values; value; value = value->next) {
        if (!json_map(value->data) && !json_list(value->data))
            continue;
        found = value->data;
        tables++;
    }
    if (tables != 1)
        return NULL;

    g_autoptr(GList) inner =
        json_map(found) ? json_object_get_values(json_map(found)) : json_array_get_elements(json_list(found));
    return inner && (json_map(inner->data) || json_list(inner->data)) ? found : NULL;
}

/* Appends `root` as CSV.  Returns false if it is no table.  The output may be incomplete if it exceeds `max_bytes`. */
static bool add_table(Output *out, JsonNode *root, gsize max_bytes)
{
    JsonArray *list = json_list(root);
    JsonObject *object = json_map(root);
    if (list) {
        g_autoptr(GList) rows = json_array_get_elements(list);
        if (rows && json_map(rows->data))
            add_objects(out, rows, NULL, max_bytes);
        else
            add_rows(out, list, NULL);
        return true;
    }
    if (!object)
        return false;

    if (json_has_titled_rows(object)) {
        JsonArray *labels = json_list(json_member(object, "index"));
        if (labels)
            add_cell(out, "", NULL);
        add_list(out, json_list(json_member_among(object, TITLES_KEYS)));
        end_row(out);
        add_rows(out, json_list(json_member_among(object, ROWS_KEYS)), labels);
        return true;
    }

    if (json_wrapped_table(object))
        return add_table(out, json_wrapped_table(object), max_bytes);

    g_autoptr(GList) names = json_object_get_members(object), values = json_object_get_values(object);
    if (!values)
        return false;

    JsonObject *first = json_map(values->data);
    if (json_list(values->data) || (json_member(first, "0") && !json_member(object, "0")))
        add_columns(out, values, names, max_bytes);
    else if (first)
        add_objects(out, values, names, max_bytes);
    else
        for (const GList *name = names; name; name = name->next) {
            add_cell(out, name->data, NULL);
            add_cell(out, NULL, json_member(object, name->data));
            end_row(out);
        }
    return true;
}

static gsize size_limit(const Text *text)
{
    return MIN(SIZE_BASE + SIZE_RATIO * text->size, (gsize)G_MAXINT32);
}

GArray *json_table_lines(const Text *text, const char *title)
{
    bool is_json = json_begins(text->data);
    if (!is_json && !text_is_yaml(text))
        return NULL;

    g_auto(Text) copy = { .file = g_strdup(text->file), .data = g_strdup(text->data), .size = strlen(text->data) };
    if (!is_json && !text_yaml_to_json(&copy, true, NULL))
        return NULL;

    g_autoptr(GHashTable) value_lines = g_hash_table_new(NULL, NULL);
    g_autoptr(JsonNode) root = json_load_lines(&copy, value_lines, NULL);
    g_autoptr(GString) csv = g_string_new(FIRST_LINE);
    g_autoptr(GArray) row_lines = g_array_new(FALSE, TRUE, sizeof(unsigned));
    g_array_set_size(row_lines, 2); /* the first row is in line 2 */

    Output out = { .csv = csv, .value_lines = value_lines, .row_lines = row_lines, .title = title };
    return root && add_table(&out, root, size_limit(&copy)) ? g_steal_pointer(&row_lines) : NULL;
}

bool sheet_from_json(Sheet *table, JsonNode *root, bool unfolds, GError **error)
{
    Text *text = table->text;
    g_autoptr(GString) out = g_string_new(FIRST_LINE);
    gsize max_bytes = size_limit(text);
    Output output = { .csv = out, .unfolds = unfolds ? &table->source : NULL };
    if (!add_table(&output, root, max_bytes))
        return text_fault(text, SIM_ERROR_SYNTAX, error, "no table found in the JSON; write a list of objects");
    if (out->len > max_bytes)
        return text_fault(text, SIM_ERROR_RANGE, error,
                          "the objects in the JSON have too many different keys; write "
                          "a list of objects with the same keys");

    if (output.has_objects && !table->document)
        table->document = json_node_ref(root);

    g_free(text->data);
    text->size = out->len;
    text->next = text->data = g_string_free(g_steal_pointer(&out), FALSE);
    text->line = 0;
    return true;
}

void sheet_blame_geojson(const Sheet *table, GError **error)
{
    g_autofree char *type = json_value_text(json_child(table->document, "type"));
    if (g_strcmp0(type, "FeatureCollection") != 0)
        return;

    g_clear_error(error);
    sheet_fault(table, SHEET_NONE, SIM_ERROR_SYNTAX, error,
                "the positions of GeoJSON are not supported; export a table with the columns name, latitude and "
                "longitude");
}
