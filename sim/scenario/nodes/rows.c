/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Loads the node table, and joins its rows with the nodes of the overlay. */

#include "core/name_list.h"
#include "core/suggest.h"
#include "scenario/node_names.h"
#include "scenario/nodes/make.h"

#define KEY "node-table"

enum { MAX_GUESSED_COLUMNS = 50 }; /* each guess reads a whole column */

/* ---- the file; as a Part, it is read once for all sweep points ---- */

typedef struct {
    char *source;
    NodeTable *table;
} Config;

static const Param params[] = { { KEY, PARAM_FILE, FIELD(source), "", 0, 0, "", NULL }, PARAM_END };

static void check(void *data, const Keys *keys)
{
    Config *config = data;
    g_autoptr(GError) error = NULL;
    config->table = node_table_load(config->source, &error);
    if (!config->table)
        keys_fault(keys, KEY, "%s", error->message);
}

static void clear(void *data)
{
    node_table_free(((Config *)data)->table);
}

static const Variant table_file = {
    .name = KEY, .params = params, .config_size = sizeof(Config), .check = check, .clear = clear
};

/* ---- rows ---- */

static NodeRows *rows_new(NodeTable *table, uint32_t count, uint32_t size)
{
    Owner *owner = owner_new();
    NodeRows *rows = owner_alloc(owner, NodeRows, 1);
    *rows = (NodeRows){ table, count, size, .row_of = owner_alloc(owner, guint, size), .owner = owner };
    return rows;
}

void node_rows_free(NodeRows *rows)
{
    if (rows)
        owner_free(rows->owner);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC(NodeRows, node_rows_free)

/* ---- an overlay from a file ---- */

typedef enum { BY_NAME, BY_ID } JoinKey;

/* Returns the name or the id of a node in its file.  Free it. */
static char *join_text(const OverlayFile *file, NodeId node, JoinKey by)
{
    if (by == BY_ID && file->used->ids)
        return g_strdup(file->used->ids->pdata[node]);
    if (file->used->names)
        return g_strdup(file->used->names[node]);
    return g_strdup_printf("%" G_GUINT64_FORMAT, file->numbers[node]);
}

/* Returns the cells of a column.  With `numeric`, 007 and 7.0 become 7, as in a list of links.  Free the list. */
static char **row_keys(const NodeTable *table, guint column, bool numeric)
{
    const Sheet *sheet = &table->sheet;
    char **keys = g_new0(char *, sheet->rows + 1);
    for (guint row = 0; row < sheet->rows; row++) {
        uint64_t number;
        const char *cell = column == SHEET_NONE ? table->names[row] : sheet_cell(sheet, row, column);
        if (numeric && cell_whole(cell, &number))
            keys[row] = g_strdup_printf("%" G_GUINT64_FORMAT, number);
        else
            keys[row] = g_strdup(cell);
    }
    return keys;
}

/* A hash join that fills rows->row_of, with NODE_NONE for the nodes without a row.  Returns the number of these. */
static uint32_t join_by(NodeRows *rows, const OverlayFile *file, guint column, JoinKey by)
{
    const Sheet *sheet = &rows->table->sheet;
    g_auto(GStrv) texts = row_keys(rows->table, column, false);
    g_auto(GStrv) numbers = row_keys(rows->table, column, true);
    g_autoptr(Names) by_text = names_new(texts, sheet->rows);
    g_autoptr(Names) by_number = names_new(numbers, sheet->rows);

    uint32_t missing = 0;
    for (NodeId v = 0; v < rows->count; v++) {
        g_autofree char *key = join_text(file, v, by);
        rows->row_of[v] = names_find(by_text, key);
        if (rows->row_of[v] == NODE_NONE)
            rows->row_of[v] = names_find(by_number, key);
        missing += rows->row_of[v] == NODE_NONE;
    }

    for (NodeId v = rows->count; v < rows->size; v++)
        rows->row_of[v] = rows->row_of[0];
    return missing;
}

/* Joins all nodes by name or all by id, whichever leaves fewer without a row. */
static uint32_t join(NodeRows *rows, const OverlayFile *file, guint column)
{
    uint32_t by_name = join_by(rows, file, column, BY_NAME);
    if (!by_name || !file->used->ids)
        return by_name;

    uint32_t by_id = join_by(rows, file, column, BY_ID);
    return by_id < by_name ? by_id : join_by(rows, file, column, BY_NAME);
}

/* Returns the names of the rows that no node has.  Free the array. */
static GPtrArray *surplus_rows(const NodeRows *rows)
{
    g_autofree bool *used = g_new0(bool, rows->table->sheet.rows);
    for (NodeId v = 0; v < rows->count; v++)
        if (rows->row_of[v] != NODE_NONE)
            used[rows->row_of[v]] = true;

    GPtrArray *names = g_ptr_array_new();
    for (guint row = 0; row < rows->table->sheet.rows; row++)
        if (!used[row])
            g_ptr_array_add(names, rows->table->names[row]);
    return names;
}

/* Returns the remedy for a node without a row; free it.  Overwrites rows->row_of. */
static char *missing_row_remedy(NodeRows *rows, const OverlayFile *file, const char *name)
{
    const Sheet *sheet = &rows->table->sheet;
    g_autoptr(GPtrArray) surplus = surplus_rows(rows);
    for (guint c = 0; c < MIN(sheet->width, MAX_GUESSED_COLUMNS); c++)
        if (*sheet->titles[c] && !join(rows, file, c)) {
            g_autofree char *title = title_as_argument(sheet->titles[c]);
            return g_strdup_printf("write table(FILE, name = %s)", title);
        }

    if (!surplus->len)
        return g_strdup("add one row for each node");
    const char *similar = suggest_nearest(name, (char *const *)surplus->pdata, surplus->len);
    return g_strdup_printf("add one row for each node, or rename a row without a node, such as '%s'",
                           similar ? similar : (char *)surplus->pdata[0]);
}

static void refuse_missing_rows(NodeRows *rows, const OverlayFile *file, uint32_t missing, const Keys *keys)
{
    NodeId first = 0;
    while (rows->row_of[first] != NODE_NONE)
        first++;

    g_autofree char *name = join_text(file, first, BY_NAME);
    g_autofree char *remedy = missing_row_remedy(rows, file, name);
    g_autofree char *others = missing > 1 ? g_strdup_printf(" and %u more", missing - 1) : g_strdup("");
    keys_fault(keys, KEY, "%s has no row for the node '%s'%s; %s", rows->table->sheet.text->file, name, others, remedy);
}

static NodeRows *rows_of_file(const Scenario *scenario, NodeTable *table, const Keys *keys)
{
    const OverlayFile *file = scenario_file(scenario);
    g_autoptr(NodeRows) rows = rows_new(table, file->used->nodes, scenario_implied_nodes(scenario));
    if (table == file->details.nodes)
        return join_by(rows, file, table->name_column, BY_ID) ? NULL : g_steal_pointer(&rows);

    uint32_t missing = join(rows, file, table->name_column);
    if (missing) {
        refuse_missing_rows(rows, file, missing, keys);
        return NULL;
    }

    g_autoptr(GPtrArray) surplus = surplus_rows(rows);
    if (surplus->len)
        sheet_note(&table->sheet, "%u row%s without a node in the overlay left out; the first is '%s'", surplus->len,
                   surplus->len == 1 ? "" : "s", (char *)surplus->pdata[0]);
    return g_steal_pointer(&rows);
}

/* ---- a generated overlay ---- */

static void note_numeric_names(NodeTable *table)
{
    for (guint row = 0; row < table->sheet.rows; row++) {
        uint64_t number;
        if (!cell_whole(table->names[row], &number) || number == row || number >= table->sheet.rows)
            continue;

        g_autofree char *title = title_as_argument(table->sheet.titles[table->name_column]);
        sheet_note(&table->sheet,
                   "Banyan counts the nodes from 0, so the row '%s' is node %u of the scenario; to select it by name, "
                   "write where(%s = %s)",
                   table->names[row], row, title, table->names[row]);
        return;
    }
}

static NodeRows *rows_in_order(const Scenario *scenario, NodeTable *table, const Keys *keys)
{
    uint32_t count = table->sheet.rows;
    uint32_t given = scenario->overlay_settings.nodes;
    uint32_t implied = scenario_implied_nodes(scenario);
    if (given != PARAM_NO_COUNT && given != count) {
        keys_conflict(keys, "nodes", keys, KEY, "nodes = %u conflicts with the %u rows of '" KEY "'; remove 'nodes'",
                      given, count);
        return NULL;
    }
    if (implied && implied != count) {
        keys_fault(keys, KEY, "the table has %u rows, but the other keys result in %u nodes; use equal numbers", count,
                   implied);
        return NULL;
    }

    NodeRows *rows = rows_new(table, count, count);
    rows->defines_nodes = true;
    for (NodeId v = 0; v < count; v++)
        rows->row_of[v] = v;
    note_numeric_names(table);
    return rows;
}

/* ---- both ---- */

/* True if only a run can tell which nodes remain. */
static bool run_renumbers_nodes(const Scenario *scenario)
{
    const OverlayFile *file = scenario_file(scenario);
    if (!file)
        return scenario->overlay_settings.disconnected == DISCONNECTED_LARGEST;
    return scenario->mesh.variant && file->used->nodes < scenario_implied_nodes(scenario);
}

static NodeRows *rows_of_key(const Making *making, const Keys *keys)
{
    const Scenario *scenario = making->scenario;
    if (run_renumbers_nodes(scenario)) {
        keys_conflict(keys, KEY, keys, "disconnected",
                      "'" KEY "' is not supported with disconnected = largest, which renumbers the nodes of a "
                      "generated overlay; use 'keep'");
        return NULL;
    }

    Part part;
    part_fill(&part, making->parts,
              &(PartSource){ .variant = &table_file, .kind = section_kind("overlay"), .keys = keys });
    if (!part.config)
        return NULL;

    NodeTable *table = ((Config *)part.config)->table;
    node_table_tell(table);
    NodeRows *rows =
        scenario_file(scenario) ? rows_of_file(scenario, table, keys) : rows_in_order(scenario, table, keys);
    node_table_tell(table);
    if (rows)
        rows->is_named = true;
    return rows;
}

void making_node_rows(Making *making)
{
    Scenario *scenario = making->scenario;
    const Keys *keys = making_keys(making, "overlay", NULL);
    const OverlayFile *file = scenario_file(scenario);
    if (!scenario->overlay.config || (scenario_overlay(scenario)->from_mesh && !scenario->mesh.config)) {
        making->table_failed = true;
        return;
    }

    if (keys_given(keys, KEY)) {
        scenario->rows = scenario->overlay_settings.node_table ? rows_of_key(making, keys) : NULL;
        making->table_failed = !scenario->rows;
    } else if (file && file->details.nodes && !run_renumbers_nodes(scenario)) {
        scenario->rows = rows_of_file(scenario, file->details.nodes, keys);
    }
}

guint making_find_column(const Making *making, const Keys *keys, const char *key, const char *title)
{
    NodeRows *rows = making->scenario->rows;
    if (!rows) {
        if (!making->table_failed)
            keys_fault(keys, key, NO_NODE_TABLE, title);
        return SHEET_NONE;
    }

    g_autoptr(GError) error = NULL;
    guint column = node_table_column(rows->table, title, &error);
    if (error)
        keys_fault(keys, key, "%s", error->message);
    rows->is_named = true;
    return column;
}
