/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads measured latencies from a matrix or a list of pairs.  Each node gets one row of the matrix. */
#include <math.h>

#include "core/each.h"
#include "core/file.h"
#include "core/memory.h"
#include "core/phrase.h"
#include "core/spelling.h"
#include "core/warning.h"
#include "core/table/probes.h"
#include "dataset/weights.h"
#include "graph/detours.h"
#include "network/network.h"

typedef enum { DIRECTION_RTT, DIRECTION_ONE_WAY } Direction;

typedef struct { double weight, up_to; } Share;     /* `up_to` is the sum of this weight and all earlier ones */

typedef struct {
    char *path, *from, *to, *value, *weights;
    int unit, direction, missing, diagonal, repeats, form, zero;
    /* The next members are set by check(). */
    uint32_t rows;              /* number of rows of the matrix */
    SimTime *cells;             /* rows * rows one-way latencies in ns; from row a to row b: cells[a * rows + b] */
    Detours *detours;           /* instead of `cells`, for a long list of few pairs */
    double factor;              /* converts a value of the file to a one-way latency in ns */
    char *notes;
    char **names;               /* of the places; may be NULL */
    Share *shares;              /* one for each place; NULL without `weights` */
} Config;

static const Param params[] = {
    { "file", PARAM_FILE, FIELD(path), NULL, 0, 0,
      "matrix, with or without labels, or list of pairs; as CSV, TSV, Markdown or JSON; can be compressed with gzip",
      NULL },
    { "unit", PARAM_CHOICE, FIELD(unit), NULL, 0, 0, "unit of the values", "ns|us|ms|s" },
    { "direction", PARAM_CHOICE, FIELD(direction), NULL, 0, 0,
      "type of the values: round-trip times, which are divided by two, or one-way latencies", "rtt|one-way" },
    { "from", PARAM_TEXT, FIELD(from), "", 0, 0,
      "title or number of the column with the first place of each pair; default: detected from the header", NULL },
    { "to", PARAM_TEXT, FIELD(to), "", 0, 0, "column with the second place of each pair", NULL },
    { "value", PARAM_TEXT, FIELD(value), "", 0, 0,
      "column with the latency; if there are several, choose the mean or the minimum, not the maximum", NULL },
    { "missing", PARAM_CHOICE, FIELD(missing), "reverse", 0, 0,
      "how to handle pairs without a value (empty, NaN, 0 or negative); two-hop: use the shortest path via other "
      "places; reverse: copy the opposite direction if possible, otherwise as two-hop; drop: remove places that lack "
      "values; refuse: report an error",
      MISSING_NAMES },
    { "diagonal", PARAM_CHOICE, FIELD(diagonal), "use", 0, 0,
      "latency between two nodes at the same place; use: the value on the diagonal, or 0 if it has none; ignore: 0",
      "ignore|use" },
    { "repeats", PARAM_CHOICE, FIELD(repeats), "refuse", 0, 0,
      "if a pair has several values: report an error, or use their minimum, mean or median", REPEATS_NAMES },
    { "form", PARAM_CHOICE, FIELD(form), "auto", 0, 0,
      "layout of the file: a matrix, or one pair per line; auto: detect it from the first lines", LATENCIES_FORMS },
    { "weights", PARAM_FILE, FIELD(weights), "", 0, 0,
      "table with the name and the weight of each place; with random placement, places with more weight get more "
      "nodes; for a matrix without labels, the table's rows name the places in matrix order", NULL },
    { "zero", PARAM_CHOICE, FIELD(zero), "missing", 0, 0,
      "meaning of a 0 between two places; missing: not measured; keep: zero latency", "missing|keep" },
    PARAM_END
};

/* Some programs fill the diagonal with a number such as 9999, so that no place is its own nearest neighbor. */
static bool diagonal_is_placeholder(const Config *config)
{
    size_t count = (size_t)config->rows * config->rows, step = config->rows + 1;
    SimTime shortest = SIM_NEVER;
    for (size_t i = 0; i < count; i += step)
        shortest = MIN(shortest, config->cells[i]);

    for (size_t i = 0; i < count; i++)
        if (i % step && config->cells[i] >= shortest)
            return false;
    return config->rows > 1;
}

/* Converts the values of the file to one-way latencies in ns.  Returns false if a latency is above 36 years. */
static bool convert(Config *config, const Latencies *l, double factor)
{
    size_t count = l->cells ? (size_t)l->rows * l->rows : 0;
    config->rows = l->rows;
    config->factor = factor;
    if (config->detours && detours_bound(config->detours) * factor >= 0x1p60) return false;
    config->cells = g_new(SimTime, count);
    for (size_t i = 0; i < count; i++) {
        bool within = i % (l->rows + 1) == 0;
        double ns = within && (!config->diagonal || isnan(l->cells[i])) ? 0 : l->cells[i] * factor;
        if (ns >= 0x1p60) return false;
        config->cells[i] = (SimTime)llround(ns);
    }
    g_autofree char *name = g_path_get_basename(config->path);
    config->notes = g_strdup_printf("%s: %s", name, l->notes->str);
    if (l->zeros) file_note(config->path, "a 0 is read as missing; " PROBE_KEEP_ZEROS, "");
    if (count && diagonal_is_placeholder(config))
        file_note(config->path, "the diagonal is above all other latencies; if it is a placeholder, add diagonal = ignore", "");
    return true;
}

static bool columns_make_sense(const Config *config, const Keys *keys)
{
    static const char *const policies[] = { "reverse", "two-hop", "drop", "refuse", NULL };
    if (!config->from || (config->to && config->value) || !g_strv_contains(policies, config->from)) return true;
    keys_fault(keys, "latency", "'%s' was read as a column name; write missing = %s", config->from, config->from);
    return false;
}

static void note_weights(const Config *config, const char *note)
{
    g_auto(TableSource) source = { 0 };
    table_source_parse(&source, config->weights);
    file_note(source.path, note, "");
}

/* Finds the weight of each place by its name.  Rows of other places are left out, with a note. */
static bool weights_match(Config *config, const GArray *rows, const Keys *keys)
{
    g_autoptr(GHashTable) by_name = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    FOR_ITEMS (Weighted, row, rows) {
        if (g_hash_table_insert(by_name, name_folded(row->name), row)) continue;
        keys_fault(keys, "latency", "%s:%u: the place '%s' is repeated; remove one row", config->weights, row->line,
                   row->name);
        return false;
    }
    for (uint32_t p = 0; p < config->rows; p++) {
        g_autofree char *name = name_folded(config->names[p]);
        const Weighted *row = g_hash_table_lookup(by_name, name);
        if (!row) {
            keys_fault(keys, "latency", "%s: the place '%s' has no weight; add a row, with 0 if it has no nodes",
                       config->weights, config->names[p]);
            return false;
        }
        config->shares[p].weight = row->weight;
    }
    if (rows->len <= config->rows) return true;
    g_autofree char *note = g_strdup_printf("%u left out that the matrix does not have", rows->len - config->rows);
    note_weights(config, note);
    return true;
}

static bool has_place(const Config *config, const char *name)
{
    for (uint32_t p = 0; p < config->rows; p++)
        if (g_ascii_strcasecmp(config->names[p], name) == 0) return true;
    return false;
}

static void weights_read(Config *config, const Keys *keys)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(GArray) rows = weights_load(config->weights, &error);
    if (!rows) {
        keys_fault(keys, "latency", "%s", error->message);
        return;
    }
    const Weighted *row = (const Weighted *)(const void *)rows->data;
    config->shares = g_new0(Share, config->rows);
    if (config->names && row->name && (!row->guessed || has_place(config, row->name))) {
        if (!weights_match(config, rows, keys)) return;
    } else if (rows->len != config->rows) {
        keys_fault(keys, "latency", "%s has %u weights, but the matrix has %u places; write one row for each place",
                   config->weights, rows->len, config->rows);
        return;
    } else {
        bool names = row->name && !config->names && (!row->guessed || g_ascii_isalpha(*row->name));
        if (names) config->names = g_new0(char *, config->rows + 1);
        for (uint32_t i = 0; i < config->rows; i++) {
            uint32_t p = row->index == WEIGHTED_NO_INDEX ? i : row[i].index;
            config->shares[p].weight = row[i].weight;
            if (names) config->names[p] = g_strdup(row[i].name);
        }
        if (row->index != WEIGHTED_NO_INDEX) note_weights(config, "the column of indices assigns the rows");
    }
    double sum = 0;
    for (uint32_t p = 0; p < config->rows; p++) config->shares[p].up_to = sum += config->shares[p].weight;
    if (sum == 0) keys_fault(keys, "latency", "%s: all places have the weight 0; use larger ones", config->weights);
    const char *placement = keys_value(keys, "placement");
    if (placement && !g_str_equal(placement, "random"))
        keys_warn(keys, "latency", "the weights have no effect with placement = %s; use placement = random", placement);
}

static void check(void *data, const Keys *keys)
{
    static const double ns[] = { 1, 1e3, 1e6, 1e9 };
    Config *config = data;
    if (!columns_make_sense(config, keys)) return;
    bool estimates = config->missing == MISSING_REVERSE || config->missing == MISSING_TWO_HOP;
    LatencyFile file = { config->path, config->from, config->to, config->value, (Repeats)config->repeats,
                         (LatencyLayout)config->form, ns[config->unit], estimates, config->zero, false };
    g_autoptr(GError) error = NULL;
    g_autoptr(Latencies) l = latencies_load(&file, &error);
    if (l && estimates) latencies_drop_unmeasured(l);
    double factor = ns[config->unit] * (config->direction == DIRECTION_RTT ? 0.5 : 1);
    if (!l)
        keys_fault(keys, "latency", "%s", error->message);
    else if (l->pairs ? !(config->detours = detours_new(l, config->missing == MISSING_REVERSE, &error))
                      : !latencies_fill(l, (Missing)config->missing, &error))
        keys_fault(keys, "latency", "%s: %s", config->path, error->message);
    else if (!convert(config, l, factor))
        keys_fault(keys, "latency", "%s: a latency is above 36 years; check the unit", config->path);
    else {
        config->names = g_strdupv(l->names);
        if (config->weights) weights_read(config, keys);
    }
}

static void clear(void *data)
{
    g_free(((Config *)data)->cells);
    detours_free(((Config *)data)->detours);
    g_free(((Config *)data)->notes);
    g_strfreev(((Config *)data)->names);
    g_free(((Config *)data)->shares);
}

static SimTime latency(const void *data, uint32_t a, uint32_t b)
{
    const Config *config = data;
    if (!config->detours) return config->cells[(size_t)a * config->rows + b];
    double value = a == b && !config->diagonal ? NAN : detours_latency(config->detours, a, b);
    return isnan(value) ? 0 : (SimTime)llround(value * config->factor);
}

static SimTime least(const void *data)
{
    const Config *config = data;
    if (config->detours) return (SimTime)llround(detours_least(config->detours) * config->factor);
    SimTime least = SIM_NEVER;
    for (size_t i = 0; i < (size_t)config->rows * config->rows; i++)
        if (i % (config->rows + 1)) least = MIN(least, config->cells[i]);
    return least;
}

static uint32_t draw(const void *data, Random *random)
{
    const Config *config = data;
    double drawn = random_unit(random) * config->shares[config->rows - 1].up_to;
    return list_place(config->shares, config->rows - 1, up_to, nextafter(drawn, INFINITY));
}

static const char *place_name(const void *data, uint32_t place)
{
    const Config *config = data;
    return config->names ? config->names[place] : NULL;
}

static bool weighted(const void *config) { return ((const Config *)config)->shares != NULL; }
static uint32_t places(const void *config) { return ((const Config *)config)->rows; }
static const char *notes(const void *config) { return ((const Config *)config)->notes; }

const Network network_matrix = {
    .variant = {
        .name = "matrix",
        .summary = "measured latencies between places: `latency = matrix(FILE, ms, rtt)`",
        .source = "data sets such as PlanetLab, WonderProxy, King and RIPE Atlas",
        .params = params, .config_size = sizeof(Config), .check = check, .clear = clear,
    },
    .places = places, .latency = latency, .least = least, .notes = notes, .place_name = place_name, .draw = draw,
    .weighted = weighted,
};

KIND_PHRASE(network_matrix, "between the places in the matrix {file}")
