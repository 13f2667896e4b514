/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Removes places that lack latencies, and finds out whether that is good advice. */
#include <math.h>

#include "core/each.h"
#include "dataset/latencies_form.h"

enum { PLACES_NAMED = 8 };

static bool is_hole(const Latencies *l, uint32_t from, uint32_t to)
{
    return from != to && isnan(l->cells[(size_t)from * l->rows + to]);
}

/* ---- connected components, by union-find with path halving ---- */

static uint32_t find_root(uint32_t *parents, uint32_t place)
{
    while (parents[place] != place) {
        parents[place] = parents[parents[place]];
        place = parents[place];
    }
    return place;
}

static void unite(uint32_t *parents, uint32_t a, uint32_t b)
{
    uint32_t root = find_root(parents, a);
    parents[find_root(parents, b)] = root;
}

/* Returns for each place the size of its component.  Free the result. */
static uint32_t *component_sizes(const Latencies *l)
{
    g_autofree uint32_t *parents = g_new0(uint32_t, l->rows);
    for (uint32_t p = 0; p < l->rows; p++)
        parents[p] = p;

    for (guint i = 0; l->pairs && i < l->pairs->len; i++)
        unite(parents, g_array_index(l->pairs, LatencyPair, i).from, g_array_index(l->pairs, LatencyPair, i).to);
    for (uint32_t from = 0; l->cells && from < l->rows; from++)
        for (uint32_t to = 0; to < l->rows; to++)
            if (parents[from] != parents[to] && !is_hole(l, from, to))
                unite(parents, from, to);

    uint32_t *sizes = g_new0(uint32_t, l->rows);
    for (uint32_t p = 0; p < l->rows; p++)
        sizes[find_root(parents, p)]++;
    for (uint32_t p = 0; p < l->rows; p++)
        sizes[p] = sizes[find_root(parents, p)];
    return sizes;
}

uint32_t latencies_connected_places(const Latencies *latencies)
{
    g_autofree uint32_t *sizes = component_sizes(latencies);
    uint32_t largest = 0;
    for (uint32_t p = 0; p < latencies->rows; p++)
        largest = MAX(largest, sizes[p]);
    return largest;
}

/* ---- removal ---- */

static void note_removal(Latencies *l, const GArray *places, const char *reason)
{
    g_string_append_printf(l->notes, "; %u of %u places removed (", places->len, l->rows);
    for (guint i = 0; i < MIN(places->len, PLACES_NAMED); i++) {
        uint32_t place = g_array_index(places, uint32_t, i);
        g_autofree char *number = g_strdup_printf("%u", place + 1);
        g_string_append_printf(l->notes, "%s%s", i ? ", " : "", l->names ? l->names[place] : number);
    }
    g_string_append_printf(l->notes, "%s)%s", places->len > PLACES_NAMED ? ", …" : "", reason);
}

static void renumber_pairs(GArray *pairs, const bool *gone, const uint32_t *numbers)
{
    guint kept = 0;
    FOR_ITEMS (const LatencyPair, pair, pairs)
        if (!gone[pair->from] && !gone[pair->to])
            g_array_index(pairs, LatencyPair, kept++) =
                (LatencyPair){ pair->value, numbers[pair->from], numbers[pair->to] };
    g_array_set_size(pairs, kept);
}

static void remove_places(Latencies *l, const GArray *places)
{
    g_autofree bool *gone = g_new0(bool, l->rows);
    for (guint i = 0; i < places->len; i++)
        gone[g_array_index(places, uint32_t, i)] = true;

    g_autofree uint32_t *numbers = g_new0(uint32_t, l->rows);
    uint32_t kept = 0;
    size_t next = 0;
    for (uint32_t from = 0; from < l->rows; from++) {
        g_autofree char *name = l->names ? g_steal_pointer(&l->names[from]) : NULL;
        if (gone[from])
            continue;

        for (uint32_t to = 0; l->cells && to < l->rows; to++)
            if (!gone[to])
                l->cells[next++] = l->cells[(size_t)from * l->rows + to];
        if (l->names)
            l->names[kept] = g_steal_pointer(&name);
        numbers[from] = kept++;
    }

    if (l->pairs)
        renumber_pairs(l->pairs, gone, numbers);
    l->rows = kept;
}

void latencies_drop_unmeasured(Latencies *latencies)
{
    g_autofree uint32_t *sizes = component_sizes(latencies);
    g_autoptr(GArray) places = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    for (uint32_t p = 0; p < latencies->rows; p++)
        if (sizes[p] == 1)
            g_array_append_val(places, p);
    if (!places->len || places->len == latencies->rows)
        return;

    note_removal(latencies, places, " for lack of any measurement");
    remove_places(latencies, places);
}

/* Returns places without which no value is missing: a greedy vertex cover of the missing pairs. */
static GArray *find_incomplete(const Latencies *l)
{
    g_autofree uint64_t *holes = g_new0(uint64_t, l->rows); /* in the row and the column of each remaining place */
    for (uint32_t from = 0; from < l->rows; from++)
        for (uint32_t to = 0; to < l->rows; to++) {
            holes[from] += is_hole(l, from, to);
            holes[to] += is_hole(l, from, to);
        }

    GArray *places = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    for (;;) {
        uint32_t worst = 0;
        for (uint32_t p = 1; p < l->rows; p++)
            if (holes[p] >= holes[worst])
                worst = p;
        if (!holes[worst])
            return places;

        for (uint32_t p = 0; p < l->rows; p++)
            if (holes[p])
                holes[p] -= (uint64_t)is_hole(l, p, worst) + is_hole(l, worst, p);
        holes[worst] = 0;
        g_array_append_val(places, worst);
    }
}

bool latencies_drop_incomplete(Latencies *latencies, GError **error)
{
    g_autoptr(GArray) places = find_incomplete(latencies);
    uint32_t left = latencies->rows - places->len;
    if (left < 2)
        return error_set(error, SIM_ERROR_TOPOLOGY, "only %u of %u places would be left; %s", left, latencies->rows,
                         latencies_remedy(latencies));

    bool loses_most = 2 * left < latencies_connected_places(latencies);
    note_removal(latencies, places, loses_most ? ", because drop keeps only places with a latency to all others" : "");
    remove_places(latencies, places);
    return true;
}

/* ---- advice ---- */

bool latencies_drop_suffices(const Latencies *latencies)
{
    if (!latencies->cells)
        return false;

    g_autoptr(GArray) places = find_incomplete(latencies);
    return latencies->rows - places->len >= MAX(latencies_connected_places(latencies), 2);
}

const char *latencies_remedy(const Latencies *latencies)
{
    uint32_t connected = latencies_connected_places(latencies);
    if (connected == 1)
        return "add a latency between two places";
    if (connected == latencies->rows)
        return "write missing = reverse";
    if (latencies_drop_suffices(latencies))
        return "add missing = drop";
    return "add a latency that joins the separate groups of places, or keep only one group in the file";
}
