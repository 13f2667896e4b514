/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads latencies in JSON or YAML with one object per place, which has its name and its latencies to the others:
 *
 *     [{"from": "a", "rtt": {"b": 5}}, {"from": "b", "rtt": {"a": 6}}]
 */
#include "core/table/members.h"
#include "dataset/latencies_form.h"

typedef struct {
    const char *label;  /* the member with the name of the place */
    const char *values; /* the member with the latencies, by the name of the other place */
} NestedKeys;

static JsonNode *member_of_row(JsonArray *rows, guint row, const char *key)
{
    return json_member(json_map(json_array_get_element(rows, row)), key);
}

/* True if all rows have both members, and some row has a value for the place of the row before or after it. */
static bool keys_fit(JsonArray *rows, NestedKeys keys)
{
    guint count = json_array_get_length(rows);
    bool names_neighbor = false;
    for (guint row = 0; row < count; row++) {
        JsonNode *label = member_of_row(rows, row, keys.label);
        if (!label || !JSON_NODE_HOLDS_VALUE(label) || !json_map(member_of_row(rows, row, keys.values)))
            return false;

        g_autofree char *name = json_value_text(label);
        JsonObject *before = json_map(member_of_row(rows, (row + count - 1) % count, keys.values));
        JsonObject *after = json_map(member_of_row(rows, (row + 1) % count, keys.values));
        names_neighbor |= name && (json_member(before, name) || json_member(after, name));
    }
    return names_neighbor;
}

/* False unless exactly one choice of members fits. */
static bool find_keys(JsonArray *rows, NestedKeys *found)
{
    enum { MAX_MEMBERS = 20 };
    JsonObject *first = json_array_get_length(rows) ? json_map(json_array_get_element(rows, 0)) : NULL;
    if (!first || json_object_get_size(first) > MAX_MEMBERS)
        return false;

    guint choices = 0;
    FOR_MEMBERS (values, members_of_object(first))
        FOR_MEMBERS (label, members_of_object(first)) {
            NestedKeys keys = { label->key, values->key };
            if (keys_fit(rows, keys)) {
                *found = keys;
                choices++;
            }
        }
    return choices == 1;
}

/* Takes `value`. */
static void add_line(JsonArray *lines, const char *first, const char *second, JsonNode *value)
{
    JsonArray *line = json_array_new();
    json_array_add_string_element(line, first);
    json_array_add_string_element(line, second);
    json_array_add_element(line, value);
    json_array_add_array_element(lines, line);
}

/* Returns a table with a header, and a line for each pair. */
static JsonNode *pairs_of(JsonArray *rows, NestedKeys keys)
{
    const char *targets = "to|target|destination|dest|dst|receiver";
    const char *sources = "from|source|sources|src|sender";
    bool is_inbound =
        title_match(keys.label, targets) || (title_match(keys.values, sources) && !title_match(keys.label, sources));

    /* The title of the values must not look like that of an end, but keeps its unit. */
    bool names_end = title_match(keys.values, targets) || title_match(keys.values, sources);
    g_autofree char *neutral = g_strjoin("_", "latency", title_unit(keys.values, UNIT_TIME), NULL);

    g_autoptr(JsonArray) lines = json_array_new();
    add_line(lines, is_inbound ? "to" : "from", is_inbound ? "from" : "to",
             json_node_init_string(json_node_alloc(), names_end ? neutral : keys.values));

    for (guint row = 0; row < json_array_get_length(rows); row++) {
        g_autofree char *name = json_value_text(member_of_row(rows, row, keys.label));
        FOR_MEMBERS (other, members_of(member_of_row(rows, row, keys.values)))
            add_line(lines, name, other->key, json_node_copy(other->value));
    }
    return json_node_init_array(json_node_alloc(), lines);
}

/* Returns true after a note on the unit that an object names.  `object` may be NULL. */
static bool check_unit(Sheet *table, JsonObject *object, const LatencyFile *file)
{
    FOR_MEMBERS (member, members_of_object(object)) {
        bool is_unit = JSON_NODE_HOLDS_VALUE(member->value) && title_match(member->key, "unit|units");
        g_autofree char *text = is_unit ? json_value_text(member->value) : NULL;
        if (text && latency_check_unit_member(table, text, file))
            return true;
    }
    return false;
}

/* A column that the user names can be a nested value. */
static void unfold_chosen(Sheet *table, const LatencyFile *file)
{
    static const SheetColumn wanted[] = { { "from", "from", true, NULL },
                                          { "to", "to", true, NULL },
                                          { "value", "value", true, NULL } };
    const char *const choices[] = { "from", file->from, "to", file->to, "value", file->value, NULL };
    g_autofree char *source = table_source_text("matrix", "FILE", choices);
    table_source_parse(&table->source, source);
    sheet_unfold(table, wanted, G_N_ELEMENTS(wanted));
}

bool latency_read_table(Sheet *table, Text *text, const LatencyFile *file, bool *is_nested, GError **error)
{
    g_autoptr(JsonNode) root = NULL;
    if (!document_load(text, &root, error))
        return false;
    if (!root)
        return sheet_read(table, text, 2, error);

    NestedKeys keys = { 0 };
    JsonArray *rows = json_list(json_map(root) ? json_wrapped_table(json_map(root)) : root);
    *is_nested = rows && find_keys(rows, &keys);

    g_autoptr(JsonNode) pairs = *is_nested ? pairs_of(rows, keys) : NULL;
    if (!sheet_read_json(table, text, pairs ? pairs : root, 2, error))
        return false;

    if (latency_has_choice(file))
        unfold_chosen(table, file);

    bool is_noted = check_unit(table, json_map(root), file);
    for (guint row = 0; *is_nested && !is_noted && row < json_array_get_length(rows); row++)
        is_noted = check_unit(table, json_map(json_array_get_element(rows, row)), file);
    return true;
}
