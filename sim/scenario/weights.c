/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The key `weights` of [overlay]: a distribution, or a table with one row for each node. */
#include "dataset/weights.h"

#include <math.h>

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
    if (call || parse_number(config->text, &number, NULL)) {
        bool read = distribution_parse(config->text, UNIT_NONE, keys_directory(keys), &config->law, &error);
        if (read && distribution_mean(&config->law) == 0)
            keys_fault(keys, "weights", "all weights are 0; use larger ones");
    } else {
        config->path = path_typed(config->text, keys_directory(keys));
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

/* Returns the node with this number or name; UINT64_MAX if there is none. */
static uint64_t node_named(const Making *making, const char *name)
{
    uint64_t node;
    if (cell_whole(name, &node)) return node;
    g_autofree char *quoted = g_strdup_printf("\"%s\"", name);
    g_autofree char *number = making->names ? names_replace(making->names, quoted, NULL) : NULL;
    return number && parse_count(number, &node, NULL) ? node : UINT64_MAX;
}

/* A row belongs to the node that it names.  If its name cannot mean a node, as a public key, the order decides. */
static void rows_assign(const Making *making, const Config *config, const Keys *keys)
{
    Scenario *scenario = making->scenario;
    const Weighted *rows = (const Weighted *)(const void *)config->rows->data;
    bool named = rows->name && (making->names || node_named(making, rows->name) != UINT64_MAX);
    if (rows->name && !named) file_note(config->path, "the nodes have no names, so the first row is node 0", "");
    scenario->weights = g_new(double, scenario->nodes);
    for (NodeId v = 0; v < scenario->nodes; v++) scenario->weights[v] = NAN;
    for (guint i = 0; i < config->rows->len; i++) {
        uint64_t node = named ? node_named(making, rows[i].name) : i;
        if (node >= scenario->nodes || !isnan(scenario->weights[node])) {
            keys_fault(keys, "weights", "%s:%u: the node '%s' is %s; write one row for each node, from 0 to %u",
                       config->path, rows[i].line, rows[i].name, node < scenario->nodes ? "repeated" : "unknown",
                       scenario->nodes - 1);
            return;
        }
        scenario->weights[node] = rows[i].weight;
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
                   "from the file with empirical(%s)", config->rows->len, scenario->nodes, config->text);
    else if (scenario->overlay_settings.disconnected == DISCONNECTED_LARGEST)
        keys_conflict(keys, "weights", keys, "disconnected", "weights from a file do not support disconnected = "
                      "largest, which gives the nodes new numbers; use 'keep'");
    else
        rows_assign(making, config, keys);
}
