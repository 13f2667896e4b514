/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Places the nodes in the cities of a file.  The latency between two cities is `local` + `detour` * the time that light
 * in a fibre needs for their great-circle distance.
 *
 * With random placement, a city with a higher weight gets more nodes.  The other placements ignore the weights. */
#include "network/cities.h"

#include <math.h>

#include "core/file_report.h"
#include "core/memory.h"
#include "core/phrase.h"
#include "core/table/source.h"
#include "dataset/cities.h"
#include "graph/format/load.h"

typedef struct {
    char *path;
    double detour;
    SimTime local;
    char *name, *latitude, *longitude, *weight;     /* the chosen columns */
    int missing;                                /* a value of MissingCoordinates */
    GArray *towns;                              /* from check(); the weight of a Town includes all earlier ones */
    char *notes;
} Config;

static const Param params[] = {
    { "file", PARAM_FILE, FIELD(path), NULL, 0, 0,
      "table with the columns name, latitude, longitude and, optionally, weight; latitude and longitude are in degrees",
      NULL },
    { "detour", PARAM_NUMBER, FIELD(detour), "1.5", 1, 100,
      "path inflation: path length divided by the great-circle distance",
      NULL },
    { "local", PARAM_DURATION, FIELD(local), "1 ms", 0, 0, "latency within a city; added to every path", NULL },
    { "weight", PARAM_TEXT, FIELD(weight), "", 0, 0,
      "column with the weights; none: equal weights; default: detected from the header", NULL },
    { "name", PARAM_TEXT, FIELD(name), "", 0, 0, "column with the names", NULL },
    { "latitude", PARAM_TEXT, FIELD(latitude), "", 0, 0, "column with the latitudes", NULL },
    { "longitude", PARAM_TEXT, FIELD(longitude), "", 0, 0, "column with the longitudes", NULL },
    { "missing", PARAM_CHOICE, FIELD(missing), "refuse", 0, 0,
      "if a row has no coordinates: report an error, or leave the row out", "refuse|drop" },
    PARAM_END
};

static void check(void *data, const Keys *keys)
{
    Config *config = data;
    g_autoptr(GError) error = NULL;
    g_autofree char *name = g_path_get_basename(config->path);
    const char *const choices[] = { "weight", config->weight, "name", config->name, "latitude", config->latitude,
                                    "longitude", config->longitude, NULL };
    g_autofree char *source = table_source_text("cities", config->path, choices);
    GArray *towns = config->towns = cities_load(source, (MissingCoordinates)config->missing, &error);
    if (!towns) {
        keys_fault(keys, "latency", "%s", error->message);
        return;
    }
    for (uint32_t i = 1; i < towns->len; i++)
        g_array_index(towns, Town, i).weight += g_array_index(towns, Town, i - 1).weight;
    config->notes = g_strdup_printf("%s: %u cities", name, towns->len);
    file_report_declare(config->path, config->notes + strlen(name) + strlen(": "));
}

static void clear(void *data)
{
    Config *config = data;
    g_clear_pointer(&config->towns, g_array_unref);
    g_clear_pointer(&config->notes, g_free);
}

static const Town *towns_of(const Config *config) { return &g_array_index(config->towns, Town, 0); }
static uint32_t places(const void *config) { return ((const Config *)config)->towns->len; }

/* Draws a random city, according to the weights. */
static uint32_t draw(const void *data, Random *random)
{
    const Town *towns = towns_of(data);
    double drawn = random_unit(random) * towns[places(data) - 1].weight;
    /* Find the first city at which the sum of the weights exceeds `drawn`. */
    return list_place(towns, places(data) - 1, weight, nextafter(drawn, INFINITY));
}

bool cities_are_equal(const Network *network, const void *config)
{
    if (network->draw != draw)
        return false;

    const Town *towns = towns_of(config);
    for (uint32_t i = 1; i < places(config); i++)
        if (towns[i].weight != towns[i - 1].weight + towns[0].weight)
            return false;
    return true;
}

static SimTime latency(const void *data, uint32_t a, uint32_t b)
{
    const Config *config = data;
    /* Always compute from the lower to the higher index, so that rounding gives the same latency in both directions. */
    const Town *from = &towns_of(config)[MIN(a, b)], *to = &towns_of(config)[MAX(a, b)];
    if (a == b) return config->local;
    double ns = great_circle_ns(from->longitude, from->latitude, to->longitude, to->latitude);
    return config->local + (SimTime)llround(ns * config->detour);
}

static bool position(const void *config, uint32_t place, double *x, double *y)
{
    const Town *city = &towns_of(config)[place];
    *x = city->longitude;
    *y = city->latitude;
    return true;
}

static SimTime least(const void *config) { return ((const Config *)config)->local; }
static const char *notes(const void *config) { return ((const Config *)config)->notes; }
static const char *place_name(const void *config, uint32_t i) { return towns_of(config)[i].name; }

const Network network_cities = {
    .variant = {
        .name = "cities",
        .summary = "nodes in the cities of a file, latency by distance: `latency = cities(../topologies/cities.csv)`",
        .source = "signals in optical fibre travel 200 km per ms",
        .params = params, .config_size = sizeof(Config), .check = check, .clear = clear,
    },
    .places = places, .draw = draw, .latency = latency, .least = least, .position = position, .notes = notes,
    .place_name = place_name,
};

KIND_PHRASE(network_cities, "by the distance between the cities in {file}")
