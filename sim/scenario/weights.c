/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The key `weights` of [overlay]: a distribution, or a table with one row for each node. */
#include "dataset/weights.h"

#include <math.h>
#include <string.h>

#include "core/file.h"
#include "core/name_list.h"
#include "core/table/sheet.h"
#include "scenario/node_names.h"
#include "scenario/nodes/make.h"

typedef struct {
    char *text;
    /* check() sets either `law`, or `path` and `rows`. */
    Distribution law;
    char *path;
    GArray *rows;
} Config;

static const Param params[] = { { "weights", PARAM_TEXT, FIELD(text), "", 0, 0, "", NULL }, PARAM_END };

static void check(void *data, const Keys *keys)
{
    Config *config = data;
    g_autoptr(GError) error = NULL;
    g_autofree char *inner = NULL, *call = parse_call(config->text, &inner);
    double number;
    if (call ? strcmp(call, "table") != 0 : parse_number(config->text, &number, NULL)) {
        bool read = distribution_parse(config->text, UNIT_NONE, keys_directory(keys), &config->law, &error);
        if (read && distribution_mean(&config->law) == 0)
            keys_fault(keys, "weights", "all weights are 0; use larger ones");
    } else {
        config->path = table_source_typed(config->text, keys_directory(keys));
        config->rows = weights_load(config->path, &error);
    }
    if (error)
        keys_fault(keys, "weights", "%s", error->message);
}

static void clear(void *data)
{
    Config *config = data;
    distribution_clear(&config->law);
    g_clear_pointer(&config->path, g_free);
    g_clear_pointer(&config->rows, g_array_unref);
}

static const Variant weights = {
    .name = "weights", .params = params, .config_size = sizeof(Config), .check = check, .clear = clear
};

typedef enum { BY_NUMBER, BY_NAME, BY_INDEX, BY_ORDER } RowMapping;

/* Returns the node of row `i`; UINT64_MAX if there is none.  For BY_NUMBER, a number is a position. */
static uint64_t node_of(const Making *making, const Weighted *rows, guint i, RowMapping mapping)
{
    uint64_t node;
    if (mapping == BY_ORDER)
        return i;
    if (mapping == BY_INDEX)
        return rows[i].index == WEIGHTED_NO_INDEX ? UINT64_MAX : rows[i].index;
    if (!rows[i].name)
        return UINT64_MAX;
    if (mapping == BY_NUMBER && cell_whole(rows[i].name, &node))
        return node;
    NodeId named = scenario_node_named(making->scenario, rows[i].name);
    return named == NODE_NONE ? UINT64_MAX : named;
}

/* Gives each node the weight of its row.  Returns the first row with a wrong node, else the number of rows. */
static guint rows_try(const Making *making, const Weighted *rows, RowMapping mapping)
{
    Scenario *scenario = making->scenario;
    for (NodeId v = 0; v < scenario->nodes; v++)
        scenario->weights[v] = NAN;

    for (guint i = 0; i < scenario->nodes; i++) {
        uint64_t node = node_of(making, rows, i, mapping);
        if (node >= scenario->nodes || !isnan(scenario->weights[node]))
            return i;
        scenario->weights[node] = rows[i].weight;
    }
    return scenario->nodes;
}

/* Gives each node the row that has its name or id, or else its position.  Returns false if neither fits all rows. */
static bool rows_match(const Making *making, const Weighted *rows, const char *path, const Keys *keys)
{
    const guint all = making->scenario->nodes;
    const OverlayFile *file = scenario_file(making->scenario);
    bool own = file && strcmp(file->path, path) == 0;

    bool positions = !names_numbers(making->names) && rows_try(making, rows, BY_NUMBER) == all;
    if (positions && !own && g_strcmp0(keys_value(keys, "numbers"), "position") == 0)
        return true;
    if (rows_try(making, rows, BY_NAME) < all)
        return positions && rows_try(making, rows, BY_NUMBER) == all;

    if (rows->guessed && !own)
        file_notef(path, "each row belongs to the node that it names");
    return true;
}

/* Reports the first row whose node is unknown or repeated.  There must be such a row. */
static void refuse_row(const Making *making, const Weighted *rows, const char *path, const Keys *keys)
{
    const guint all = making->scenario->nodes;
    const Weighted *wrong = &rows[rows_try(making, rows, BY_NAME)];
    g_assert(wrong < rows + all);

    const char *what = node_of(making, wrong, 0, BY_NAME) < all ? "repeated" : "unknown";
    g_autofree char *which = making->names ? g_strdup("with its name or id in the overlay's file")
                                           : g_strdup_printf("from 0 to %u", all - 1);
    keys_fault(keys, "weights", "%s:%u: the node '%s' is %s; write one row for each node, %s", path, wrong->line,
               wrong->name, what, which);
}

/* Maps rows to nodes by name, else by index.  If the names cannot refer to nodes (public keys, for example), maps them
 * in order. */
static void rows_assign(const Making *making, const Config *config, const Keys *keys)
{
    Scenario *scenario = making->scenario;
    const Weighted *rows = (const Weighted *)(const void *)config->rows->data;
    bool named = making->names && !scenario->mesh.variant;
    uint64_t number;
    g_auto(TableSource) source = { 0 };
    table_source_parse(&source, config->path);

    scenario->weights = g_new(double, scenario->nodes);
    if (rows_match(making, rows, source.path, keys))
        return;

    if (rows_try(making, rows, BY_INDEX) == scenario->nodes) {
        file_notef(source.path,
                   "the column of indices assigns the rows, so the first row is node %lu; to choose "
                   "another, write table(FILE, name = COLUMN)",
                   scenario_node_number(scenario, rows->index));
    } else if (rows->name && !rows->guessed && (named || cell_whole(rows->name, &number))) {
        refuse_row(making, rows, source.path, keys);
    } else {
        rows_try(making, rows, BY_ORDER);
        if (rows->name)
            file_notef(source.path, "%s, so the first row is node %lu",
                       making->names ? "no column has the names of the nodes" : "the nodes have no names",
                       scenario_node_number(scenario, 0));
    }
}

void making_weights(Making *making)
{
    Scenario *scenario = making->scenario;
    const Keys *keys = making_keys(making, "overlay", NULL);
    if (!scenario->overlay_settings.weights || making_has_column(making, "overlay", "weights"))
        return;

    Part part;
    part_fill(&part, making->parts,
              &(PartSource){ .variant = &weights, .kind = section_kind("overlay"), .keys = keys });
    const Config *config = part.config;
    if (!config || !scenario->nodes)
        return;

    if (!config->rows)
        scenario->weight_law = &config->law;
    else if (config->rows->len != scenario->nodes)
        keys_fault(keys, "weights",
                   "the file has %u weights, but the overlay has %u nodes; use as many nodes, or draw "
                   "from the file with empirical(%s)",
                   config->rows->len, scenario->nodes,
                   g_str_has_prefix(config->text, "table(") ? "FILE, value = COLUMN" : config->text);
    else if (scenario->overlay_settings.disconnected == DISCONNECTED_LARGEST)
        keys_conflict(keys, "weights", keys, "disconnected",
                      "weights from a file do not support disconnected = "
                      "largest, which gives the nodes new numbers; use 'keep'");
    else
        rows_assign(making, config, keys);
}
