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

#include "core/table/json.h"
#include "core/table/split.h"

enum { SIZE_BASE = 1 << 24, SIZE_RATIO = 20 }; /* limit of the table, compared with the size of the JSON */

#define TITLES_KEYS "columns|labels|names|regions|cities|locations|nodes"
#define ROWS_KEYS "data|matrix|values|latencies|latency|rtt|rows"

char *json_cell_text(JsonNode *value)
{
    JsonNode *mean = json_member_among(json_map(value), "avg|mean|average|median|p50|p_50|latency|rtt|value");
    return json_value_text(mean ? mean : value);
}

/* Appends a quoted CSV cell: `text`, or `value` if that is NULL. */
static void add_cell(GString *out, const char *text, JsonNode *value)
{
    g_autofree char *own = NULL;
    if (!text) {
        own = json_cell_text(value);
        text = own ? own : "";
    }

    g_string_append_c(out, '"');
    for (const char *p = text; *p; p++) {
        if (*p == '"')
            g_string_append_c(out, '"');
        g_string_append_c(out, *p);
    }
    g_string_append(out, "\";");
}

static void end_row(GString *out)
{
    if (out->str[out->len - 1] == ';')
        g_string_truncate(out, out->len - 1);
    g_string_append_c(out, '\n');
}

static void add_list(GString *out, JsonArray *list)
{
    for (guint i = 0; list && i < json_array_get_length(list); i++)
        add_cell(out, NULL, json_array_get_element(list, i));
}

/* Appends rows that are objects.  `labels` is NULL, or has a label for each row. */
static void add_objects(GString *out, const GList *rows, const GList *labels, gsize max_bytes)
{
    g_autoptr(GPtrArray) titles = g_ptr_array_new();
    g_autoptr(GHashTable) all = g_hash_table_new(g_str_hash, g_str_equal);
    for (const GList *row = rows; row; row = row->next) {
        g_autoptr(GList) names = json_map(row->data) ? json_object_get_members(json_map(row->data)) : NULL;
        for (const GList *name = names; name; name = name->next)
            if (g_hash_table_add(all, name->data))
                g_ptr_array_add(titles, name->data);
    }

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

    for (const GList *row = rows; row && out->len <= max_bytes; row = row->next) {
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
static void add_columns(GString *out, const GList *columns, const GList *titles, gsize max_bytes)
{
    for (; titles; titles = titles->next)
        add_cell(out, titles->data, NULL);
    end_row(out);

    JsonArray *first = json_list(columns->data);
    g_autoptr(GList) keys = first ? NULL : json_object_get_members(json_map(columns->data));
    const GList *key = keys;

    for (guint row = 0; (first ? row < json_array_get_length(first) : key != NULL) && out->len <= max_bytes; row++) {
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

static void add_rows(GString *out, JsonArray *rows, JsonArray *labels)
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
static bool add_table(GString *out, JsonNode *root, gsize max_bytes)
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

bool sheet_from_json(Text *text, JsonNode *root, GError **error)
{
    g_autoptr(GString) out = g_string_new("sep=;\n");
    gsize max_bytes = MIN(SIZE_BASE + SIZE_RATIO * text->size, (gsize)G_MAXINT32);
    if (!add_table(out, root, max_bytes))
        return text_fault(text, SIM_ERROR_SYNTAX, error, "no table found in the JSON; write a list of objects");
    if (out->len > max_bytes)
        return text_fault(text, SIM_ERROR_RANGE, error,
                          "the objects in the JSON have too many different keys; write "
                          "a list of objects with the same keys");

    g_free(text->data);
    text->size = out->len;
    text->next = text->data = g_string_free(g_steal_pointer(&out), FALSE);
    text->line = 0;
    return true;
}
