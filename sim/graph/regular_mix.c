/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The neighbors of each node are a row of short numbers.  The loops over a row have a fixed length, and no branch
 * depends on their data, so the compiler turns them into a few vector instructions. */
#include "graph/regular_mix.h"

#include <string.h>

#include "core/memory.h"

enum { NARROW = 8, WIDE = 24 }; /* the widths of a row */

/* A row has the neighbors in ascending order, followed by ABOVE_ALL up to row[width].  row[-1] is BELOW_ALL. */
enum { BELOW_ALL = -1, ABOVE_ALL = INT16_MAX, BORDERS = 2 };

static ALWAYS_INLINE int16_t *row_of(int16_t *rows, int width, int node)
{
    return &rows[node * (width + BORDERS) + 1];
}

static ALWAYS_INLINE bool row_has(const int16_t *row, int width, int16_t node)
{
    int16_t found = 0;
    for (int i = 0; i < width; i++)
        found |= row[i] == node ? -1 : 0;
    return found;
}

/* Returns item `i` of the row without the neighbor `old`. */
static ALWAYS_INLINE int16_t item_without(const int16_t *row, int i, int16_t old)
{
    int16_t item = row[i], next = row[i + 1];
    return item < old ? item : next;
}

static ALWAYS_INLINE void row_replace(int16_t *row, int width, int16_t old, int16_t new)
{
    int16_t result[WIDE];
    for (int i = 0; i < width; i++) {
        int16_t before = item_without(row, i - 1, old);
        int16_t here = item_without(row, i, old);
        int16_t lower = MIN(new, here);
        result[i] = MAX(before, lower);
    }
    memcpy(row, result, (size_t)width * sizeof *row);
}

/* Replaces the random links u-v and x-y by u-x and v-y.  If that is not allowed, each link replaces itself. */
static ALWAYS_INLINE void rows_exchange(int16_t *rows, int width, uint32_t ends, uint32_t degree, Random *random)
{
    uint32_t first = (uint32_t)random_below(random, ends);
    uint32_t second = (uint32_t)random_below(random, ends);
    int16_t u = (int16_t)(first / degree), v = row_of(rows, width, u)[first % degree];
    int16_t x = (int16_t)(second / degree), y = row_of(rows, width, x)[second % degree];

    bool is_refused = (x == u) | (x == v) | (y == u) | (y == v);
    is_refused |= row_has(row_of(rows, width, u), width, x);
    is_refused |= row_has(row_of(rows, width, v), width, y);

    row_replace(row_of(rows, width, u), width, v, is_refused ? v : x);
    row_replace(row_of(rows, width, v), width, u, is_refused ? u : y);
    row_replace(row_of(rows, width, x), width, y, is_refused ? y : u);
    row_replace(row_of(rows, width, y), width, x, is_refused ? x : v);
}

bool regular_mix(Graph *graph, uint64_t attempts, Random *random)
{
    uint32_t degree = graph_degree(graph, 0);
    if (graph->nodes >= ABOVE_ALL || degree > WIDE)
        return false;

    int nodes = (int)graph->nodes;
    int width = degree <= NARROW ? NARROW : WIDE;
    g_autofree int16_t *rows = g_new(int16_t, (size_t)nodes * (size_t)(width + BORDERS));
    for (int v = 0; v < nodes; v++) {
        int16_t *row = row_of(rows, width, v);
        row[-1] = BELOW_ALL;
        for (uint32_t i = 0; i <= (uint32_t)width; i++)
            row[i] = (int16_t)(i < degree ? graph->links[graph->first[v] + i].to : ABOVE_ALL);
    }

    uint32_t ends = graph->first[nodes];
    for (uint64_t i = 0; i < attempts; i++) {
        if (width == NARROW)
            rows_exchange(rows, NARROW, ends, degree, random);
        else
            rows_exchange(rows, WIDE, ends, degree, random);
    }

    for (int v = 0; v < nodes; v++)
        for (uint32_t i = 0; i < degree; i++)
            graph->links[graph->first[v] + i].to = (NodeId)row_of(rows, width, v)[i];
    return true;
}
