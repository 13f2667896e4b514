/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Places the nodes in the cities of a file.  The latency between two cities is `local` + `detour` * the time that light
 * in a fibre needs for their great-circle distance.
 *
 * With random placement, a city with a higher weight gets more nodes.  The other placements ignore the weights. */
#include <math.h>

#include "core/memory.h"
#include "core/text.h"
#include "graph/format/load.h"
#include "network/network.h"

typedef struct { double latitude, longitude, up_to; } City;

typedef struct {
    char *path;
    double detour;
    SimTime local;
    City *cities;                               /* check() sets `cities`, `count` and `notes` */
    uint32_t count;
    char *notes;
} Config;

static const Param params[] = {
    { "file", PARAM_FILE, FIELD(path), NULL, 0, 0,
      "file with lines NAME, LATITUDE, LONGITUDE, WEIGHT; latitude and longitude are in degrees", NULL },
    { "detour", PARAM_NUMBER, FIELD(detour), "1.5", 1, 100,
      "length of a path divided by the great-circle distance", NULL },
    { "local", PARAM_DURATION, FIELD(local), "1 ms", 0, 0, "latency within a city; added to every path", NULL },
    PARAM_END
};

/* Parses one line and appends its city.  City.up_to is the sum of the weights of this city and all earlier ones. */
static bool read_city(const char *line, GArray *cities, GError **error)
{
    City city = { .up_to = cities->len ? g_array_index(cities, City, cities->len - 1).up_to : 0 };
    double weight;
    g_auto(GStrv) fields = parse_list(line);
    if (g_strv_length(fields) != 4)
        return error_set(error, SIM_ERROR_SYNTAX, "wrong line '%s'; write 'NAME, LATITUDE, LONGITUDE, WEIGHT'", line);
    if (!parse_number(fields[1], &city.latitude, error) || !parse_number(fields[2], &city.longitude, error) ||
        !parse_number(fields[3], &weight, error)) return false;
    if (fabs(city.latitude) > 90 || fabs(city.longitude) > 180 || !(weight > 0))
        return error_set(error, SIM_ERROR_RANGE,
                         "'%s' is out of range; use latitude -90 to 90, longitude -180 to 180 and a weight above 0",
                         line);
    city.up_to += weight;
    g_array_append_val(cities, city);
    return true;
}

static bool read_cities(const char *path, GArray *cities, GError **error)
{
    g_auto(Text) text = { 0 };
    g_autoptr(GError) reason = NULL;
    if (!text_open(&text, path, error)) return false;
    for (char *line; (line = text_data_line(&text)); )
        if (!read_city(line, cities, &reason)) return text_fault(&text, reason->code, error, "%s", reason->message);
    return cities->len || text_fault(&text, SIM_ERROR_SYNTAX, error,
                                     "no cities found; write lines 'NAME, LATITUDE, LONGITUDE, WEIGHT'");
}

static void check(void *data, const Keys *keys)
{
    Config *config = data;
    g_autoptr(GError) error = NULL;
    g_autofree char *name = g_path_get_basename(config->path);
    g_autoptr(GArray) cities = g_array_new(FALSE, FALSE, sizeof(City));
    if (!read_cities(config->path, cities, &error)) {
        keys_fault(keys, "latency", "%s", error->message);
        return;
    }
    config->count = cities->len;
    config->cities = (City *)g_array_free(g_steal_pointer(&cities), FALSE);
    config->notes = g_strdup_printf("%s: %u cities", name, config->count);
}

static void clear(void *data)
{
    Config *config = data;
    g_clear_pointer(&config->cities, g_free);
    g_clear_pointer(&config->notes, g_free);
}

/* Draws a random city, according to the weights. */
static uint32_t draw(const void *data, Random *random)
{
    const Config *config = data;
    double drawn = random_unit(random) * config->cities[config->count - 1].up_to;
    /* Find the first city at which the sum of the weights exceeds `drawn`. */
    return list_place(config->cities, config->count - 1, up_to, nextafter(drawn, INFINITY));
}

static SimTime latency(const void *data, uint32_t a, uint32_t b)
{
    const Config *config = data;
    /* Always compute from the lower to the higher index, so that rounding gives the same latency in both directions. */
    const City *from = &config->cities[MIN(a, b)], *to = &config->cities[MAX(a, b)];
    if (a == b) return config->local;
    double ns = great_circle_ns(from->longitude, from->latitude, to->longitude, to->latitude);
    return config->local + (SimTime)llround(ns * config->detour);
}

static bool position(const void *config, uint32_t place, double *x, double *y)
{
    const City *city = &((const Config *)config)->cities[place];
    *x = city->longitude;
    *y = city->latitude;
    return true;
}

static SimTime least(const void *config) { return ((const Config *)config)->local; }
static uint32_t places(const void *config) { return ((const Config *)config)->count; }
static const char *notes(const void *config) { return ((const Config *)config)->notes; }

const Network network_cities = {
    .variant = {
        .name = "cities",
        .summary = "nodes in the cities of a file, latency by distance: `latency = cities(../topologies/cities.csv)`",
        .source = "signals in optical fibre travel 200 km per ms",
        .params = params, .config_size = sizeof(Config), .check = check, .clear = clear,
    },
    .places = places, .draw = draw, .latency = latency, .least = least, .position = position, .notes = notes,
};
