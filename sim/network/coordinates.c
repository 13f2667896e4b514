/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads network coordinates from a file.  Each node gets one of the points, and the latency
 * between two nodes is the distance between their points. */
#include <math.h>

#include "core/phrase.h"
#include "core/table/source.h"
#include "dataset/coordinates.h"
#include "network/network.h"

typedef struct {
    char *path, *x, *y;
    int unit;
    GArray *points;                     /* array of Coordinates; set by check() */
    char *notes;
} Config;

static const Param params[] = {
    { "file", PARAM_FILE, FIELD(path), NULL, 0, 0,
      "points in two dimensions, in ms: OverSim's <nodelist> or lines 'x y'; can be compressed with gzip", NULL },
    { "x", PARAM_TEXT, FIELD(x), "", 0, 0,
      "column with the first coordinate; default: detected from the header", NULL },
    { "y", PARAM_TEXT, FIELD(y), "", 0, 0, "column with the second coordinate", NULL },
    { "unit", PARAM_CHOICE, FIELD(unit), "ms", 0, 0,
      "unit of the coordinates; if it is not set, a title such as x_us decides", "ns|us|ms|s" },
    PARAM_END
};

/* Returns NULL if the scenario leaves the unit at its default. */
static const char *chosen_unit(const Config *config, const Keys *keys)
{
    static const char *const units[] = { "ns", "us", "ms", "s" };
    const char *unit = units[config->unit], *call = keys_value(keys, "latency");
    g_autofree char *inner = NULL;
    g_free(parse_call(call ? call : "", &inner));
    g_auto(GStrv) arguments = parse_list(inner ? inner : "");

    bool is_written = !g_str_equal(unit, "ms") || g_strv_length(arguments) == G_N_ELEMENTS(params) - 1;
    for (char **argument = arguments; *argument; argument++)
        is_written |= g_regex_match_simple("^unit *=", *argument, G_REGEX_CASELESS | G_REGEX_RAW, 0);
    return is_written ? unit : NULL;
}

static void check(void *data, const Keys *keys)
{
    Config *config = data;
    g_autoptr(GError) error = NULL;
    const char *const choices[] = { "x", config->x, "y", config->y, NULL };
    g_autofree char *source = table_source_text("coordinates", config->path, choices);
    const char *unit = chosen_unit(config, keys);
    config->points = coordinates_load_in(source, &unit, &error);
    if (!config->points) {
        keys_fault(keys, "latency", "%s", error->message);
        return;
    }
    g_autofree char *name = g_path_get_basename(config->path);
    config->notes = g_strdup_printf("%s: %u places, in %s", name, config->points->len,
                                    unit ? unit : "ms; to choose another unit, add unit = us, for example");
}

static void clear(void *data)
{
    Config *config = data;
    g_clear_pointer(&config->points, g_array_unref);
    g_clear_pointer(&config->notes, g_free);
}

static bool position(const void *config, uint32_t place, double *x, double *y)
{
    const Coordinates *point = &g_array_index(((const Config *)config)->points, Coordinates, place);
    *x = point->x;
    *y = point->y;
    return true;
}

static SimTime latency(const void *config, uint32_t a, uint32_t b)
{
    double ax, ay, bx, by;
    position(config, a, &ax, &ay);
    position(config, b, &bx, &by);
    /* Use sqrt(), because the last digit of hypot() differs between machines. */
    double ms = sqrt((ax - bx) * (ax - bx) + (ay - by) * (ay - by));
    return (SimTime)llround(fmin(ms * 1e6, 0x1p60));
}

static const char *place_name(const void *config, uint32_t place)
{
    return g_array_index(((const Config *)config)->points, Coordinates, place).name;
}

static uint32_t places(const void *config) { return ((const Config *)config)->points->len; }
static const char *notes(const void *config) { return ((const Config *)config)->notes; }

const Network network_coordinates = {
    .variant = {
        .name = "coordinates",
        .summary = "distance between measured points: `latency = coordinates(FILE)`",
        .source = "I. Baumgart, B. Heep, S. Krause, \"OverSim: a flexible overlay network simulation framework\", 2007",
        .params = params, .config_size = sizeof(Config), .check = check, .clear = clear,
    },
    .places = places, .latency = latency, .position = position, .notes = notes, .place_name = place_name,
};

KIND_PHRASE(network_coordinates, "by the distance between the points in {file}")
