/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads network coordinates from a file.  Each node gets one of the points, and the latency
 * between two nodes is the distance between their points. */
#include <math.h>

#include "dataset/coordinates.h"
#include "network/network.h"

typedef struct {
    char *path;
    GArray *points;                     /* array of Coordinates; set by check() */
    char *notes;
} Config;

static const Param params[] = {
    { "file", PARAM_FILE, FIELD(path), NULL, 0, 0,
      "points in two dimensions, in ms: OverSim's <nodelist> or lines 'x y'; can be compressed with gzip", NULL },
    PARAM_END
};

static void check(void *data, const Keys *keys)
{
    Config *config = data;
    g_autoptr(GError) error = NULL;
    config->points = coordinates_load(config->path, &error);
    if (!config->points) {
        keys_fault(keys, "latency", "%s", error->message);
        return;
    }
    g_autofree char *name = g_path_get_basename(config->path);
    config->notes = g_strdup_printf("%s: %u places", name, config->points->len);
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

static uint32_t places(const void *config) { return ((const Config *)config)->points->len; }
static const char *notes(const void *config) { return ((const Config *)config)->notes; }

const Network network_coordinates = {
    .variant = {
        .name = "coordinates",
        .summary = "distance between measured points: `latency = coordinates(FILE)`",
        .source = "I. Baumgart, B. Heep, S. Krause, \"OverSim: a flexible overlay network simulation framework\", 2007",
        .params = params, .config_size = sizeof(Config), .check = check, .clear = clear,
    },
    .places = places, .latency = latency, .position = position, .notes = notes,
};
