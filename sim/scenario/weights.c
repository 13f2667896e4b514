/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The key `weights` of [overlay]: a distribution, or a table with one row for each node. */
#include "dataset/weights.h"

#include <math.h>
#include <string.h>

#include "core/file.h"
#include "core/spelling.h"
#include "core/table/sheet.h"
#include "scenario/make.h"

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
    if (error) keys_fault(keys, "weights", "%s", error->message);
}

static void clear(void *data)
{
    Config *config = data;
    distribution_clear(&config->law);
    g_clear_pointer(&config->path, g_free);
    g_clear_pointer(&config->rows, g_array_unref);
}

static const Variant weights = { .name = "weights", .params = params, .config_size = sizeof(Config), .check = check,
                                 .clear = clear };

typedef enum { BY_NUMBER, BY_NAME, BY_INDEX, BY_ORDER } Way;

/* Returns the node of row `i`; UINT64_MAX if there is none.  BY_NUMBER also accepts names. */
static uint64_t node_of(const Making *making, const Weighted *rows, guint i, Way way)
{
    uint64_t node;
    if (way == BY_ORDER) return i;
    if (way == BY_INDEX) return rows[i].index == WEIGHTED_NO_INDEX ? UINT64_MAX : rows[i].index;
    if (!rows[i].name) return UINT64_MAX;
    if (way == BY_NUMBER && cell_whole(rows[i].name, &node)) return node;
    g_autofree char *quoted = g_strdup_printf("\"%s\"", rows[i].name);
    g_autofree char *number = making->names ? names_replace(making->names, quoted, NULL) : NULL;
    return number && parse_count(number, &node, NULL) ? node : UINT64_MAX;
}

/* Gives each node the weight of its row.  Returns the first row with a wrong node, else the number of rows. */
static guint rows_try(const Making *making, const Weighted *rows, Way way)
{
    Scenario *scenario = making->scenario;
    for (NodeId v = 0; v < scenario->nodes; v++) scenario->weights[v] = NAN;
    for (guint i = 0; i < scenario->nodes; i++) {
        uint64_t node = node_of(making, rows, i, way);
        if (node >= scenario->nodes || !isnan(scenario->weights[node])) return i;
        scenario->weights[node] = rows[i].weight;
    }
    return scenario->nodes;
}

/* A row belongs to the node that it names, else to that of its index.  If its name cannot mean a node, as a public key,
 * the order decides. */
static void rows_assign(const Making *making, const Config *config, const Keys *keys)
{
    Scenario *scenario = making->scenario;
    const Weighted *rows = (const Weighted *)(const void *)config->rows->data;
    const guint all = scenario->nodes;
    g_auto(TableSource) source = { 0 };
    table_source_parse(&source, config->path);
    const char *typed = keys_value(keys, "path");
    g_autofree char *graph = typed ? path_typed(typed, keys_directory(keys)) : NULL;
    scenario->weights = g_new(double, all);
    /* In the file of the overlay, a number is the name of a node, and not its position. */
    if (g_strcmp0(graph, source.path) == 0 && rows_try(making, rows, BY_NAME) == all) return;
    guint wrong = rows_try(making, rows, BY_NUMBER);
    if (wrong == all || rows_try(making, rows, BY_NAME) == all) {
        if (rows->guessed) file_note(source.path, "each row belongs to the node that it names", "");
    } else if (rows_try(making, rows, BY_INDEX) == all) {
        g_autofree char *note = g_strdup_printf("the column of indices assigns the rows, so the first row is node %u; "
                                                "to choose another, write table(FILE, name = COLUMN)", rows->index);
        file_note(source.path, note, "");
    } else if (rows->name && !rows->guessed && (making->names || node_of(making, rows, 0, BY_NUMBER) != UINT64_MAX)) {
        keys_fault(keys, "weights", "%s:%u: the node '%s' is %s; write one row for each node, from 0 to %u",
                   source.path, rows[wrong].line, rows[wrong].name,
                   node_of(making, rows, wrong, BY_NUMBER) < all ? "repeated" : "unknown", all - 1);
    } else {
        rows_try(making, rows, BY_ORDER);
        if (rows->name)
            file_note(source.path, making->names ? "no column has the names of the nodes, so the first row is node 0"
                                                 : "the nodes have no names, so the first row is node 0", "");
    }
}

void making_weights(Making *making)
{
    Scenario *scenario = making->scenario;
    const Keys *keys = making_keys(making, "overlay", NULL);
    if (!scenario->overlay_settings.weights) return;
    Part part;
    part_fill(&part, making->parts,
              &(PartSource){ .variant = &weights, .kind = section_kind("overlay"), .keys = keys });
    const Config *config = part.config;
    if (!config || !scenario->nodes) return;
    if (!config->rows)
        scenario->weight_law = &config->law;
    else if (config->rows->len != scenario->nodes)
        keys_fault(keys, "weights", "the file has %u weights, but the overlay has %u nodes; use as many nodes, or draw "
                   "from the file with empirical(%s)", config->rows->len, scenario->nodes,
                   g_str_has_prefix(config->text, "table(") ? "FILE, value = COLUMN" : config->text);
    else if (scenario->overlay_settings.disconnected == DISCONNECTED_LARGEST)
        keys_conflict(keys, "weights", keys, "disconnected", "weights from a file do not support disconnected = "
                      "largest, which gives the nodes new numbers; use 'keep'");
    else
        rows_assign(making, config, keys);
}
