/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The value column(NAME): places, sites, bandwidths and weights from the node table. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "core/compare.h"
#include "core/name_list.h"
#include "core/spelling.h"
#include "core/suggest.h"
#include "dataset/weights.h"
#include "scenario/nodes/make.h"
#include "scenario/nodes/places.h"

typedef struct {
    Scenario *scenario;
    NodeRows *rows;
    Sheet *sheet;
    guint index;
    const char *unit; /* of bare numbers; may be NULL */
} Column;

/* Notes the nodes whose cell is empty; with `quantity`, also those with a word such as N/A. */
static void note_empty_cells(const Column *column, bool quantity, const char *effect)
{
    const NodeRows *rows = column->rows;
    const char *first = NULL;
    uint32_t count = 0;
    for (NodeId v = 0; v < rows->count; v++) {
        const char *cell = sheet_cell(column->sheet, rows->row_of[v], column->index);
        if ((quantity ? cell_is_missing(cell) : !*cell) && !count++)
            first = rows->table->names[rows->row_of[v]];
    }

    if (count)
        sheet_note(column->sheet, "the column '%s' is empty for %u node%s (the first is '%s'); such a node %s",
                   column->sheet->titles[column->index], count, count == 1 ? "" : "s", first, effect);
}

/* ---- places ---- */

static bool refuse_place(const Column *column, guint row, const char *name, GPtrArray *places, GError **error)
{
    if (!*name)
        return sheet_fault(column->sheet, row, SIM_ERROR_SYNTAX, error, "place missing; write one, such as '%s'",
                           (char *)places->pdata[0]);
    if (g_ptr_array_find_with_equal_func(places, name, g_str_equal, NULL))
        return sheet_fault(column->sheet, row, SIM_ERROR_UNKNOWN, error,
                           "the network has several places called '%s'; give each place its own name", name);

    g_autofree char *hint = suggest_from(name, places);
    return sheet_fault(column->sheet, row, SIM_ERROR_UNKNOWN, error, "unknown place '%s'%s", name, hint);
}

static bool read_places(const Column *column, GError **error)
{
    Scenario *scenario = column->scenario;
    if (!scenario->latency.config || !scenario_network(scenario)->places)
        return true; /* the conditions of the key report that it has no effect */

    g_autoptr(GPtrArray) names = network_place_names(scenario);
    g_autoptr(Names) index = names_new((char *const *)names->pdata, names->len);
    g_autofree uint32_t *places = g_new(uint32_t, column->rows->size);
    for (NodeId v = 0; v < column->rows->size; v++) {
        g_autofree char *name = node_rows_text(column->rows, v, column->index);
        places[v] = names_find(index, name);
        if (places[v] == NODE_NONE)
            return refuse_place(column, column->rows->row_of[v], name, names, error);
    }

    scenario->places = g_steal_pointer(&places);
    return true;
}

/* ---- sites ---- */

GPtrArray *node_rows_group(const NodeRows *rows, guint column, uint32_t *group_of)
{
    GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GHashTable) groups = g_hash_table_new(g_str_hash, g_str_equal);
    for (NodeId v = 0; v < rows->count; v++) {
        g_autofree char *name = node_rows_text(rows, v, column);
        gpointer group;
        if (g_hash_table_lookup_extended(groups, name, NULL, &group)) {
            group_of[v] = GPOINTER_TO_UINT(group);
            continue;
        }

        group_of[v] = names->len;
        g_ptr_array_add(names, g_strdup(*name ? name : rows->table->names[rows->row_of[v]]));
        if (*name)
            g_hash_table_insert(groups, names->pdata[group_of[v]], GUINT_TO_POINTER(group_of[v]));
    }
    return names;
}

/* Notes the cells by which nodes may be grouped in another way than the user means.  `noun` is "site" or "domain". */
static void note_groups(const Column *column, const GPtrArray *names, const char *noun)
{
    g_autofree char *doubt = names_doubt_note((char *const *)names->pdata, names->len);
    if (doubt)
        sheet_note(column->sheet, "%ss: %s", noun, doubt);

    g_autofree char *effect = g_strconcat("is a separate ", noun, NULL);
    note_empty_cells(column, false, effect);

    for (NodeId v = 0; v < column->rows->count; v++) {
        const char *cell = sheet_cell(column->sheet, column->rows->row_of[v], column->index);
        if (*cell && cell_is_missing(cell) && g_ascii_strcasecmp(cell, "NA") != 0) { /* North America */
            sheet_note(column->sheet, "'%s' is read as the name of a %s; for a node without one, leave the cell empty",
                       cell, noun);
            return;
        }
    }
}

void node_rows_note_domains(NodeRows *rows, guint column)
{
    g_autofree uint32_t *domain_of = g_new(uint32_t, rows->count);
    g_autoptr(GPtrArray) names = node_rows_group(rows, column, domain_of);
    note_groups(&(Column){ .rows = rows, .sheet = &rows->table->sheet, .index = column }, names, "domain");
    node_table_tell(rows->table);
}

static bool read_sites(const Column *column, GError **error)
{
    NodeRows *rows = column->rows;
    rows->site_of = owner_alloc(rows->owner, uint32_t, rows->size);
    rows->site_names = owner_take(rows->owner, node_rows_group(rows, column->index, rows->site_of));
    note_groups(column, rows->site_names, "site");
    return true;
}

/* ---- bandwidths ---- */

/* The key gets the empirical distribution of the column, which estimates can read and `sensitivity` can scale.
 * Returns the index of each node's value in it, or NULL on failure. */
static uint32_t *read_bandwidths(const Column *column, Distribution *law, GError **error)
{
    const NodeRows *rows = column->rows;
    g_autofree double *rates = g_new(double, rows->count);
    for (NodeId v = 0; v < rows->count; v++)
        if (!node_table_bandwidth(rows->table, rows->row_of[v], column->index, column->unit, &rates[v], error))
            return NULL;

    double *sorted = g_memdup2(rates, rows->count * sizeof *rates);
    qsort(sorted, rows->count, sizeof *sorted, compare_doubles);
    *law = (Distribution){ .kind = LAW_EMPIRICAL, .values = sorted, .count = rows->count };

    uint32_t *index = g_new0(uint32_t, rows->size);
    for (NodeId v = 0; v < rows->count; v++) {
        const double *found = bsearch(&rates[v], sorted, rows->count, sizeof *sorted, compare_doubles);
        index[v] = (uint32_t)(found - sorted);
    }

    note_empty_cells(column, true, "has unlimited bandwidth");
    return index;
}

static bool read_uploads(const Column *column, GError **error)
{
    uint32_t *index = read_bandwidths(column, &column->scenario->network.upload, error);
    column->rows->upload_index = owner_take_with(column->rows->owner, index, g_free);
    return index != NULL;
}

static bool read_downloads(const Column *column, GError **error)
{
    uint32_t *index = read_bandwidths(column, &column->scenario->network.download, error);
    column->rows->download_index = owner_take_with(column->rows->owner, index, g_free);
    return index != NULL;
}

double scenario_column_bandwidth(const Scenario *scenario, const Distribution *law, NodeId node)
{
    const NodeRows *rows = scenario->rows;
    if (!rows || law->kind != LAW_EMPIRICAL)
        return NAN;

    if (law == &scenario->network.upload && rows->upload_index)
        return law->values[rows->upload_index[node]];
    if (law == &scenario->network.download && rows->download_index)
        return law->values[rows->download_index[node]];
    return NAN;
}

/* ---- weights ---- */

static bool read_weights(const Column *column, GError **error)
{
    const NodeRows *rows = column->rows;
    double *weights = column->scenario->weights = g_new0(double, rows->size);
    double total = 0;
    for (NodeId v = 0; v < rows->count; v++) {
        if (!weight_parse(column->sheet, rows->row_of[v], column->index, &weights[v], error))
            return false;
        total += weights[v];
    }
    return total > 0 ||
           sheet_fault(column->sheet, SHEET_NONE, SIM_ERROR_RANGE, error, "all weights are 0; use larger ones");
}

/* ---- the keys ---- */

typedef struct {
    const char *section, *key;
    const char *stand_in; /* the value with which the section is filled; NULL: the key takes any text */
    Unit unit;
    bool (*read)(const Column *column, GError **error);
} ColumnReader;

static const ColumnReader readers[] = {
    { "network", "placement", "by-name", UNIT_NONE, read_places },
    { "network", "sites", NULL, UNIT_NONE, read_sites },
    { "network", "upload", "unlimited", UNIT_BANDWIDTH, read_uploads },
    { "network", "download", "unlimited", UNIT_BANDWIDTH, read_downloads },
    { "overlay", "weights", NULL, UNIT_NONE, read_weights },
};

/* Returns the arguments of column(…), or NULL if the key has another value.  Free them. */
static char *written_arguments(const Making *making, const char *kind, const char *key)
{
    const Entry *entry = ini_entry(making->setting, kind, NULL, key);
    return entry ? call_arguments(entry->value, "column") : NULL;
}

bool making_has_column(const Making *making, const char *section, const char *key)
{
    g_autofree char *arguments = written_arguments(making, section, key);
    return arguments != NULL;
}

void columns_defer(const Making *making)
{
    for (const ColumnReader *reader = readers; reader < readers + G_N_ELEMENTS(readers); reader++)
        if (reader->stand_in && making_has_column(making, reader->section, reader->key))
            keys_replace((Keys *)making_keys(making, reader->section, NULL), reader->key, reader->stand_in);
}

const char *unit_argument(const char *text, Unit unit)
{
    g_auto(GStrv) sides = split_unquoted(text, '=');
    bool named = g_strv_length(sides) == 2 && strcmp(sides[0], "unit") == 0;
    return unit_spelled(named ? sides[1] : text, unit);
}

static void read_column(const Making *making, const ColumnReader *reader, const char *text)
{
    const Keys *keys = making_keys(making, reader->section, NULL);
    g_auto(GStrv) arguments = split_unquoted(text, ',');
    bool has_unit = reader->unit != UNIT_NONE;
    if (!*arguments[0] || g_strv_length(arguments) > 1u + has_unit) {
        keys_fault(keys, reader->key, "wrong arguments in 'column(%s)'; write column(NAME%s)", text,
                   has_unit ? ", UNIT" : "");
        return;
    }

    const char *unit = arguments[1] ? unit_argument(arguments[1], reader->unit) : NULL;
    if (arguments[1] && !unit) {
        keys_fault(keys, reader->key, "unknown unit '%s'; use bit/s, kbit/s, Mbit/s, Gbit/s, kB/s or MB/s",
                   arguments[1]);
        return;
    }

    g_autofree char *title = quotes_removed(arguments[0]);
    guint index = making_find_column(making, keys, reader->key, title);
    if (index == SHEET_NONE)
        return;

    NodeRows *rows = making->scenario->rows;
    g_autoptr(GError) error = NULL;
    if (!reader->read(&(Column){ making->scenario, rows, &rows->table->sheet, index, unit }, &error))
        keys_fault(keys, reader->key, "%s", error->message);
    node_table_tell(rows->table);
}

void making_columns(const Making *making)
{
    for (const ColumnReader *reader = readers; reader < readers + G_N_ELEMENTS(readers); reader++) {
        g_autofree char *arguments = written_arguments(making, reader->section, reader->key);
        if (arguments)
            read_column(making, reader, arguments);
    }
}
