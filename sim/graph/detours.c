/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/detours.h"

#include <math.h>
#include <stdatomic.h>

#include "core/error.h"
#include "graph/heap.h"

struct Detours {
    uint32_t places;
    GArray *pairs;           /* array of LatencyPair, sorted by `from` */
    guint *first;            /* the pairs of place p are first[p] to first[p + 1] - 1 */
    _Atomic(double *) *rows; /* the latencies from each place; NULL: not computed yet */
};

static const LatencyPair *pair_at(const Detours *detours, guint i)
{
    return &g_array_index(detours->pairs, LatencyPair, i);
}

static double *infinite_row(uint32_t places)
{
    double *row = g_new0(double, places);
    for (uint32_t p = 0; p < places; p++)
        row[p] = INFINITY;
    return row;
}

/* Dijkstra's algorithm.  The bits of positive doubles have the same order as the numbers, so they serve as keys. */
static double *shortest_from(const Detours *detours, uint32_t from)
{
    double *best = infinite_row(detours->places);
    g_auto(Heap) heap = { 0 };
    best[from] = 0;
    heap_push(&heap, (HeapItem){ .node = from });

    for (HeapItem item; heap_pop(&heap, &item);) {
        union {
            SimTime key;
            double length;
        } at = { item.key }, next;
        if (at.length > best[item.node])
            continue;

        for (guint i = detours->first[item.node]; i < detours->first[item.node + 1]; i++) {
            const LatencyPair *pair = pair_at(detours, i);
            next.length = at.length + pair->value;
            if (next.length >= best[pair->to])
                continue;
            best[pair->to] = next.length;
            heap_push(&heap, (HeapItem){ .key = next.key, .node = pair->to });
        }
    }

    return best;
}

/* Returns the latencies from one place: the measured value, else the best path of two hops, else the shortest path. */
static double *row_from(const Detours *detours, uint32_t from)
{
    double *row = infinite_row(detours->places);
    for (guint i = detours->first[from]; i < detours->first[from + 1]; i++) {
        const LatencyPair *first_hop = pair_at(detours, i);
        for (guint k = detours->first[first_hop->to]; k < detours->first[first_hop->to + 1]; k++) {
            const LatencyPair *second_hop = pair_at(detours, k);
            row[second_hop->to] = fmin(row[second_hop->to], first_hop->value + second_hop->value);
        }
    }

    row[from] = NAN;
    for (guint i = detours->first[from]; i < detours->first[from + 1]; i++)
        row[pair_at(detours, i)->to] = pair_at(detours, i)->value;

    g_autofree double *shortest = NULL;
    for (uint32_t p = 0; p < detours->places; p++) {
        if (!isinf(row[p]))
            continue;
        if (!shortest)
            shortest = shortest_from(detours, from);
        row[p] = shortest[p];
    }
    return row;
}

double detours_latency(Detours *detours, uint32_t from, uint32_t to)
{
    double *row = atomic_load(&detours->rows[from]);
    if (row)
        return row[to];

    double *made = row_from(detours, from);
    if (atomic_compare_exchange_strong(&detours->rows[from], &row, made))
        return made[to];
    g_free(made); /* another thread was faster */
    return row[to];
}

/* Takes ownership of `pairs`. */
static Detours *detours_from_pairs(uint32_t places, GArray *pairs)
{
    Detours *detours = g_new(Detours, 1);
    *detours = (Detours){ places, pairs, g_new0(guint, places + 1), g_malloc0_n(places, sizeof *detours->rows) };

    g_array_sort(pairs, latency_pair_compare);
    for (guint i = 0; i < pairs->len; i++)
        detours->first[pair_at(detours, i)->from + 1]++;
    for (uint32_t p = 0; p < places; p++)
        detours->first[p + 1] += detours->first[p];
    return detours;
}

/* Returns a place that has no path from place 0, or with `back` to it; 0 if there is none. */
static uint32_t find_unreachable(const Latencies *latencies, bool back)
{
    GArray *pairs = g_array_copy(latencies->pairs);
    for (guint i = 0; back && i < pairs->len; i++) {
        LatencyPair *pair = &g_array_index(pairs, LatencyPair, i);
        *pair = (LatencyPair){ pair->value, pair->to, pair->from };
    }

    Detours *detours = detours_from_pairs(latencies->rows, pairs);
    g_autofree double *shortest = shortest_from(detours, 0);
    detours_free(detours);

    for (uint32_t p = 1; p < latencies->rows; p++)
        if (isinf(shortest[p]))
            return p;
    return 0;
}

Detours *detours_new(Latencies *latencies, bool reverse, GError **error)
{
    g_assert(latencies->pairs);

    uint64_t holes = latencies_holes(latencies), reversed = reverse ? latencies_fill_reverse(latencies) : 0;
    for (int back = 0; back < 2; back++) {
        uint32_t lost = find_unreachable(latencies, back);
        if (lost) {
            error_set(error, SIM_ERROR_TOPOLOGY,
                      "there is no latency from %s to %s, and no path over other "
                      "places exists; %s",
                      latencies->names[back ? lost : 0], latencies->names[back ? 0 : lost],
                      latencies_remedy(latencies));
            return NULL;
        }
    }

    g_string_append_printf(latencies->notes,
                           "; %" G_GUINT64_FORMAT " of %" G_GUINT64_FORMAT " ordered pairs had no "
                           "latency",
                           holes, (uint64_t)latencies->rows * (latencies->rows - 1));
    if (reversed)
        g_string_append_printf(latencies->notes, "; %" G_GUINT64_FORMAT " copied from the reverse direction", reversed);
    g_string_append_printf(latencies->notes, "; %" G_GUINT64_FORMAT " estimated from paths over other places",
                           holes - reversed);
    return detours_from_pairs(latencies->rows, g_array_copy(latencies->pairs));
}

void detours_free(Detours *detours)
{
    if (!detours)
        return;

    for (uint32_t p = 0; p < detours->places; p++)
        g_free(atomic_load(&detours->rows[p]));
    g_free(detours->rows);
    g_free(detours->first);
    g_array_unref(detours->pairs);
    g_free(detours);
}

double detours_least(const Detours *detours)
{
    double least = INFINITY;
    for (guint i = 0; i < detours->pairs->len; i++)
        if (pair_at(detours, i)->from != pair_at(detours, i)->to)
            least = fmin(least, pair_at(detours, i)->value);
    return least;
}

double detours_bound(const Detours *detours)
{
    double sum = 0;
    for (guint i = 0; i < detours->pairs->len; i++)
        sum += pair_at(detours, i)->value;
    return sum;
}
