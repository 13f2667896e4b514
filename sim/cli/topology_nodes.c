/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Titles only decide which lines are suggested.  In a scenario, a column has no effect until a key names it. */
#include "cli/topology_nodes.h"

#include <string.h>

#include "cli/topology_table.h"
#include "core/name_list.h"
#include "core/table/cell_lists.h"
#include "dataset/inventory/node_csv.h"
#include "dataset/pair_ends.h"
#include "dataset/suspects.h"
#include "dataset/weights.h"
#include "experiment/outputs.h"
#include "graph/format/load_guess.h"
#include "graph/format/nodes.h"

#define SITE_TITLES "site|region|zone|rack|switch|datacenter|dc|location|city|country|place|office|continent"

enum { COLUMNS_SHOWN = 20, VALUES_SHOWN = 4, MAX_VALUE_BYTES = 60 };

typedef enum { USE_NONE, USE_SET, USE_SITES, USE_UPLOAD, USE_DOWNLOAD, USE_WEIGHTS } ColumnUse;

static bool has_bandwidths(NodeTable *table, guint column, const char *unit)
{
    double rate;
    for (guint row = 0; row < table->sheet.rows; row++)
        if (!node_table_bandwidth(table, row, column, unit, &rate, NULL))
            return false;
    return true;
}

static bool has_weights(NodeTable *table, guint column)
{
    double weight;
    double total = 0;
    for (guint row = 0; row < table->sheet.rows; row++) {
        if (!weight_parse(&table->sheet, row, column, &weight, NULL))
            return false;
        total += weight;
    }
    return total > 0;
}

/* For a column of lists or of empty values: true if where() can select some nodes by it. */
static bool has_labels(const NodeTable *table, guint column)
{
    g_autoptr(GPtrArray) choices = node_table_choices(table, column);
    const char *first = choices->len ? choices->pdata[0] : NULL;
    if (!first || strlen(first) > MAX_VALUE_BYTES || strpbrk(first, "[{\";\n"))
        return false;

    bool is_everywhere = true;
    for (guint row = 0; row < table->sheet.rows; row++)
        is_everywhere &= sheet_cell_is_present(&table->sheet, row, column);
    return *first || !is_everywhere;
}

/* True if each cell is a path such as /east/rack1, as the racks of Hadoop are. */
static bool has_rack_paths(const Sheet *sheet, guint column)
{
    for (guint row = 0; row < sheet->rows; row++)
        if (*sheet_cell(sheet, row, column) != '/')
            return false;
    return true;
}

static ColumnUse likely_use(NodeTable *table, guint column)
{
    const char *title = table->sheet.titles[column];
    g_autoptr(GPtrArray) values = node_table_values(table, column);
    if (column == table->name_column || !*title || title_match(title, HOST_TITLES) > TITLE_PART ||
        title_means_peers(title))
        return USE_NONE;
    if (!values->len || *(char *)values->pdata[0] == '[')
        return has_labels(table, column) ? USE_SET : USE_NONE;
    if (strlen(values->pdata[0]) > MAX_VALUE_BYTES || strpbrk(values->pdata[0], "[{\";\n"))
        return USE_NONE; /* nested data or prose */
    if (title_match(title, SITE_TITLES) || (table->sheet.width == 2 && has_rack_paths(&table->sheet, column)))
        return USE_SITES;
    if (!sheet_has_numbers(&table->sheet, 0, column))
        return values->len < table->sheet.rows || title_match(title, "role") ? USE_SET : USE_NONE;

    const char *unit = title_unit(title, UNIT_BANDWIDTH) ? NULL : "Mbit/s";
    if (title_match(title, "download|downlink|downstream|down") && has_bandwidths(table, column, unit))
        return USE_DOWNLOAD;
    if (has_bandwidths(table, column, title_match(title, "upload|uplink|up|bandwidth|speed") ? unit : NULL))
        return USE_UPLOAD;
    return title_rank_weight(title) > TITLE_PART && has_weights(table, column) ? USE_WEIGHTS : USE_NONE;
}

static void show_values(const char *title, const GPtrArray *values)
{
    g_autoptr(GString) text = g_string_new(NULL);
    for (guint i = 0; i < MIN(values->len, VALUES_SHOWN); i++)
        g_string_append_printf(text, "%s%s", i ? ", " : "",
                               *(char *)values->pdata[i] ? (char *)values->pdata[i] : "\"\"");
    if (values->len > VALUES_SHOWN)
        g_string_append_printf(text, " and %u more", values->len - VALUES_SHOWN);
    topology_row("node column", "%s: %s", title, text->str);
}

/* True if a value of `column` occurs with several values of `outer`. */
static bool spans_values(const Sheet *sheet, guint column, guint outer)
{
    g_autoptr(GHashTable) outer_of = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint row = 0; row < sheet->rows; row++) {
        const char *cell = sheet_cell(sheet, row, column), *own = sheet_cell(sheet, row, outer);
        const char *earlier = g_hash_table_lookup(outer_of, cell);
        if (*cell && earlier && !g_str_equal(earlier, own))
            return true;
        g_hash_table_insert(outer_of, (gpointer)cell, (gpointer)own);
    }
    return false;
}

/* Offers column(site, rack) if the sites may number their own racks. */
static void show_racks_of_sites(NodeTable *table, guint column, const char *title)
{
    const Sheet *sheet = &table->sheet;
    if (!title_match(sheet->titles[column], "rack"))
        return;

    for (guint outer = 0; outer < MIN(sheet->width, COLUMNS_SHOWN); outer++) {
        bool is_site = !title_match(sheet->titles[outer], "rack") && likely_use(table, outer) == USE_SITES;
        if (!is_site || !spans_values(sheet, column, outer))
            continue;

        g_autofree char *site = title_as_argument(sheet->titles[outer]);
        topology_row("  or, per site", "domains = column(%s, %s)", site, title);
    }
}

static void show_use(NodeTable *table, guint column, ColumnUse use, const char *value)
{
    g_autofree char *title = title_as_argument(table->sheet.titles[column]);
    if (use == USE_SET) {
        const char *quote = !*value || strpbrk(value, ",|=()#") ? "\"" : "";
        topology_row("  in [nodes NAME]", "members = where(%s = %s%s%s)", title, quote, value, quote);
    } else if (use == USE_SITES) {
        topology_row("  in [network]", "sites = column(%s)", title);
        topology_row("  if it has places", "placement = column(%s)", title);
        topology_row("  in [failure NAME]", "domains = column(%s)", title);
        show_racks_of_sites(table, column, title);
    } else if (use == USE_WEIGHTS) {
        topology_row("  in [overlay]", "weights = column(%s)", title);
    } else {
        bool has_unit = has_bandwidths(table, column, NULL);
        topology_row("  in [network]", "%s = column(%s%s)", use == USE_UPLOAD ? "upload" : "download", title,
                     has_unit ? "" : ", Mbit/s");
        if (!has_unit)
            topology_row("", "the file has no unit; if it is not Mbit/s, write another, such as kbit/s or MB/s");
    }
}

void topology_show_node_columns(NodeTable *table)
{
    for (guint column = 0; column < MIN(table->sheet.width, COLUMNS_SHOWN); column++) {
        ColumnUse use = likely_use(table, column);
        if (use == USE_NONE)
            continue;

        g_autoptr(GPtrArray) values = node_table_choices(table, column);
        show_values(table->sheet.titles[column], values);
        show_use(table, column, use, values->pdata[0]);
    }
}

/* True if most cells of the column are names of other rows, as the parents in a tree are. */
static bool refers_to_nodes(const NodeTable *table, guint column)
{
    guint references = 0;
    for (guint row = 0; row < table->sheet.rows; row++) {
        NodeId other = names_find(table->index, sheet_cell(&table->sheet, row, column));
        references += other != NODE_NONE && other != row;
    }
    return 2 * references >= table->sheet.rows;
}

/* True if the first two columns could be the ends of links.  Numbers can equal names by chance, so if a later column
 * has the names, both must refer to them. */
static bool has_link_ends(NodeTable *table)
{
    guint references = 0;
    for (guint column = 0; column < MIN(table->sheet.width, 2); column++) {
        ColumnUse use = likely_use(table, column);
        if ((use != USE_NONE && use != USE_SET) || column == table->name_column)
            continue;
        if (title_match(table->sheet.titles[column], "parent|peer|upstream"))
            return true;
        references += refers_to_nodes(table, column);
    }
    return references > (table->name_column >= 2);
}

static bool is_node_table(NodeTable *table, NodeEvidence evidence)
{
    const Sheet *sheet = &table->sheet;
    if (has_link_ends(table))
        return false;
    if (table->origin.key && evidence != NODES_AS_WELL)
        return true;

    bool has_groups = false;
    bool has_rates = false;
    for (guint column = 0; column < MIN(sheet->width, COLUMNS_SHOWN); column++) {
        ColumnUse use = likely_use(table, column);
        has_groups |= (use == USE_SET || use == USE_SITES) &&
                      (evidence == NODES_IF_NO_LINKS || !node_table_is_key(table, column));
        has_rates |= use == USE_UPLOAD || use == USE_DOWNLOAD;
    }

    bool is_titled =
        table->name_column != SHEET_NONE && title_match(sheet->titles[table->name_column], HOST_TITLES) > TITLE_PART;
    if (evidence == NODES_BESIDE_PAIRS)
        return is_titled;

    bool may_be_links = sheet->width > 1 && pair_ends_leave_only_values(sheet, (const guint[]){ 0, 1 });
    if (evidence == NODES_IF_GROUPED)
        return has_groups || (is_titled && (!may_be_links || (table->origin.paths && !table->origin.is_labelled)));
    return is_titled && (has_groups || has_rates);
}

/* False for a format such as GML, whose lines can look like the rows of a table. */
static bool may_be_table(const char *path)
{
    TopologyFormat format = topology_format_of(path);
    return format == FORMAT_AUTO || format == FORMAT_CSV || format == FORMAT_EDGELIST || format == FORMAT_ROCKETFUEL ||
           format == FORMAT_JSON || format == FORMAT_YAML;
}

static bool is_document(const char *path)
{
    TopologyFormat format = topology_format_of(path);
    return format == FORMAT_JSON || format == FORMAT_YAML;
}

static void show_table(NodeTable *table, const char *path, const char *heading)
{
    g_autofree char *found = node_table_describe(table);
    topology_row(heading, "%s", found);
    if (table->sheet.notes->len)
        topology_row("note", "%s", table->sheet.notes->str);

    g_autofree char *unread = table->origin.place ? NULL : suspects_unread_peers(&table->sheet, NULL);
    if (unread)
        topology_row("note", "%s", unread);

    topology_row("in [overlay]", "node-table = %s", path);
    topology_show_node_columns(table);
}

bool topology_show_nodes(const char *path, NodeEvidence evidence)
{
    g_autoptr(NodeTable) table = may_be_table(path) ? node_table_read(path, NULL) : NULL;
    if (!table || !is_node_table(table, evidence))
        return false;

    bool is_second = evidence == NODES_AS_WELL || evidence == NODES_BESIDE_PAIRS;
    if (is_second)
        g_print("\n");
    show_table(table, path, is_second ? "as nodes" : "content");
    return true;
}

bool topology_show_racks(const char *path)
{
    g_autofree char *source = g_strdup_printf("table(%s, name = 1)", path);
    g_autoptr(NodeTable) table = may_be_table(path) ? node_table_read(source, NULL) : NULL;
    if (!table || table->sheet.width != 2 || !has_rack_paths(&table->sheet, 1) || has_rack_paths(&table->sheet, 0))
        return false;

    g_print("\n");
    show_table(table, source, "as nodes");
    return true;
}

bool topology_is_inventory(const char *path)
{
    g_auto(TableSource) source = { 0 };
    table_source_parse(&source, path);
    return table_source_value(&source, "rows") || table_source_value(&source, "name") || inventory_is_evident(path);
}

bool topology_show_inventory(const char *path, GError **error)
{
    g_autoptr(NodeTable) table = node_table_load(path, error);
    if (table)
        show_table(table, path, "content");
    return table != NULL;
}

/* True if a title says that a column names nodes. */
static bool has_host_title(const NodeTable *table)
{
    for (guint column = 0; column < MIN(table->sheet.width, COLUMNS_SHOWN); column++)
        if (title_match(table->sheet.titles[column], HOST_TITLES) > TITLE_PART)
            return true;
    return false;
}

/* A single column can have no links. */
static bool is_list_of_names(const char *path)
{
    g_auto(Sheet) table = { .has_texts = true };
    return sheet_open(&table, path, 1, NULL) && table.width == 1 && table.rows > 1 && !sheet_has_numbers(&table, 0, 0);
}

GError *topology_node_table_fault(const char *path, bool *is_table)
{
    *is_table = false;
    if (!may_be_table(path))
        return NULL;

    GError *reason = NULL;
    g_autoptr(NodeTable) rows = node_table_read_rows(path, &reason);
    if (!rows) {
        *is_table = is_list_of_names(path);
        if (!*is_table && !g_error_matches(reason, SIM_ERROR, SIM_ERROR_UNKNOWN) && !is_document(path))
            g_clear_error(&reason);
        return reason;
    }

    *is_table = rows->origin.key || has_host_title(rows);
    if (*is_table)
        node_table_free(node_table_read(path, &reason));
    return reason;
}

char *topology_node_candidates(const char *path)
{
    bool is_table;
    g_autoptr(GError) reason = topology_node_table_fault(path, &is_table);
    if (!reason || !(is_table || reason->code == SIM_ERROR_UNKNOWN))
        return NULL;
    return g_strconcat("as a node table: ", reason->message, NULL);
}

/* ---- -o FILE.csv ---- */

/* Returns the file with the choices in words such as rows=hosts.  Free it. */
static char *source_of(char *const *words, GError **error)
{
    g_autoptr(GString) choices = g_string_new(NULL);
    for (char *const *word = words + 1; *word; word++) {
        if (!g_str_has_prefix(*word, "rows=") && !g_str_has_prefix(*word, "name=")) {
            error_set(error, SIM_ERROR_UNKNOWN,
                      "topology: '%s' does not apply to a node table; use rows=KEY or name=COLUMN", *word);
            return NULL;
        }
        g_string_append_printf(choices, ", %s", *word);
    }
    return choices->len ? g_strdup_printf("table(%s%s)", words[0], choices->str) : g_strdup(words[0]);
}

bool topology_chooses_nodes(char *const *words)
{
    for (char *const *word = words + 1; *word; word++)
        if (g_str_has_prefix(*word, "rows=") || g_str_has_prefix(*word, "name="))
            return true;
    return false;
}

static bool has_links(const NodeTable *table)
{
    const Sheet *sheet = &table->sheet;
    return sheet->width > 1 && pair_ends_are_certain(sheet->titles[0], sheet->titles[1]);
}

bool topology_write_nodes(char *const *words, const char *output, GError **error)
{
    g_autofree char *source = source_of(words, error);
    if (!source || !topology_check_readable(words[0], error))
        return false;

    g_autoptr(NodeTable) rows = topology_is_graph_language(words[0]) ? NULL : node_table_read_rows(source, NULL);
    if (rows && has_links(rows))
        return error_set(error, SIM_ERROR_UNKNOWN,
                         "%s has links, but a .csv file is written only for a node table; use .graphml, .gml, .dot or "
                         ".edges",
                         words[0]);

    g_autoptr(NodeTable) table = node_table_load(source, error);
    if (!table)
        return false;

    g_autofree char *text = output ? node_csv_text(&table->sheet, &table->origin, table->name_column) : NULL;
    if (output && !output_write_named(output, text, error))
        return false;

    show_table(table, output ? output : source, "content");
    return true;
}
