/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "dataset/latencies.h"

#include <math.h>
#include <stdlib.h>

#include "core/compare.h"
#include "core/each.h"
#include "core/owner.h"
#include "dataset/latencies_form.h"

#define WORK_MOST 2e10              /* limit for the loop steps that estimate missing values: about 20 s */

Latencies *latencies_new(uint32_t rows, double *cells)
{
    Latencies *latencies = g_new0(Latencies, 1);
    latencies->rows = rows;
    latencies->cells = cells;
    latencies->notes = g_string_new(NULL);
    return latencies;
}

void latencies_free(Latencies *latencies)
{
    if (!latencies) return;
    g_free(latencies->cells);
    if (latencies->pairs) g_array_unref(latencies->pairs);
    g_strfreev(latencies->names);
    g_free(latencies->lines);
    g_string_free(latencies->notes, TRUE);
    g_free(latencies);
}

static double *cell(const Latencies *l, uint32_t from, uint32_t to) { return &l->cells[(size_t)from * l->rows + to]; }
static bool is_hole(const Latencies *l, uint32_t from, uint32_t to) { return from != to && isnan(*cell(l, from, to)); }

int latency_pair_compare(const void *a, const void *b)
{
    const LatencyPair *x = a, *y = b;
    return x->from != y->from ? compare_u32(&x->from, &y->from) : compare_u32(&x->to, &y->to);
}

static uint64_t pairs_holes(const Latencies *l)
{
    uint64_t holes = (uint64_t)l->rows * (l->rows - 1);
    for (guint i = 0; i < l->pairs->len; i++)
        holes -= g_array_index(l->pairs, LatencyPair, i).from != g_array_index(l->pairs, LatencyPair, i).to;
    return holes;
}

static uint64_t pairs_fill_reverse(GArray *pairs)
{
    guint count = pairs->len;
    for (guint i = 0; i < count; i++) {
        LatencyPair pair = g_array_index(pairs, LatencyPair, i), back = { pair.value, pair.to, pair.from };
        if (!bsearch(&back, pairs->data, count, sizeof back, latency_pair_compare)) g_array_append_val(pairs, back);
    }
    g_array_sort(pairs, latency_pair_compare);
    return pairs->len - count;
}

uint64_t latencies_holes(const Latencies *l)
{
    if (l->pairs) return pairs_holes(l);
    uint64_t holes = 0;
    for (uint32_t i = 0; i < l->rows; i++)
        for (uint32_t j = 0; j < l->rows; j++) holes += is_hole(l, i, j);
    return holes;
}

/* Describes the first missing value, as "row 3, column 7" or "from NAME to NAME". */
static char *first_hole(const Latencies *l)
{
    for (uint32_t i = 0; i < l->rows; i++)
        for (uint32_t j = 0; j < l->rows; j++) {
            if (!is_hole(l, i, j)) continue;
            return l->names ? g_strdup_printf("from %s to %s", l->names[i], l->names[j])
                            : g_strdup_printf("row %u, column %u", i + 1, j + 1);
        }
    g_assert_not_reached();
}

uint64_t latencies_fill_reverse(Latencies *l)
{
    if (l->pairs) return pairs_fill_reverse(l->pairs);
    uint64_t filled = 0;
    for (uint32_t i = 0; i < l->rows; i++)
        for (uint32_t j = 0; j < l->rows; j++) {
            if (!is_hole(l, i, j) || is_hole(l, j, i)) continue;
            *cell(l, i, j) = *cell(l, j, i);
            filled++;
        }
    return filled;
}

/* Lists the columns with known latencies for each row.  The list of row i starts at columns[first[i]]. */
typedef struct { GArray *columns; size_t *first; } Known;

static Known find_known(Owner *owner, const Latencies *l)
{
    Known known = { owner_array(owner, uint32_t), owner_alloc(owner, size_t, l->rows + 1) };
    for (uint32_t i = 0; i < l->rows; i++) {
        for (uint32_t j = 0; j < l->rows; j++)
            if (i != j && !is_hole(l, i, j)) g_array_append_val(known.columns, j);
        known.first[i + 1] = known.columns->len;
    }
    return known;
}

static size_t degree(const Known *known, uint32_t i) { return known->first[i + 1] - known->first[i]; }

static uint32_t column(const Known *known, size_t at) { return g_array_index(known->columns, uint32_t, at); }

/* Returns how many sums fill_row() would compute for row i. */
static double row_work(const Known *known, uint32_t i)
{
    double work = 0;
    for (size_t k = known->first[i]; k < known->first[i + 1]; k++) work += (double)degree(known, column(known, k));
    return work;
}

/* Fills each missing value (i, j) of row i with the lowest sum of two known values (i, k) and (k, j).  Fast if few
 * values are known. */
static uint64_t fill_row(Latencies *l, const Known *known, uint32_t i, double *best)
{
    uint64_t filled = 0;
    for (uint32_t j = 0; j < l->rows; j++) best[j] = INFINITY;
    for (size_t a = known->first[i]; a < known->first[i + 1]; a++) {
        uint32_t k = column(known, a);
        double there = *cell(l, i, k);
        for (size_t b = known->first[k]; b < known->first[k + 1]; b++) {
            double *sum = &best[column(known, b)];
            *sum = fmin(*sum, there + *cell(l, k, column(known, b)));
        }
    }
    for (uint32_t j = 0; j < l->rows; j++) {
        if (!is_hole(l, i, j) || !isfinite(best[j])) continue;
        *cell(l, i, j) = best[j];
        filled++;
    }
    return filled;
}

/* Computes the same values as fill_row(), but appends them to `found`.  Fast if few values are missing. */
static void find_each(const Latencies *l, uint32_t i, GArray *found)
{
    for (uint32_t j = 0; j < l->rows; j++) {
        if (!is_hole(l, i, j)) continue;
        LatencyPair filled = { INFINITY, i, j };
        for (uint32_t k = 0; k < l->rows; k++) {
            double sum = *cell(l, i, k) + *cell(l, k, j);
            if (k != i && k != j && sum < filled.value) filled.value = sum;         /* no effect if `sum` is NaN */
        }
        if (isfinite(filled.value)) g_array_append_val(found, filled);
    }
}

/* Estimates each missing latency from the shortest path with two hops.  Returns the number of filled values, or -1 if
 * this would take too long. */
static int64_t fill_two_hop(Latencies *l)
{
    g_autoptr(Owner) owner = owner_new();
    Known known = find_known(owner, l);
    g_autofree double *best = g_new(double, l->rows);
    g_autoptr(GArray) rows = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    g_autoptr(GArray) found = g_array_new(FALSE, FALSE, sizeof(LatencyPair));
    double work = 0, n = l->rows;
    int64_t filled = 0;
    for (uint32_t i = 0; i < l->rows; i++) {
        double each = (n - 1 - (double)degree(&known, i)) * n, whole = row_work(&known, i);
        work += fmin(each, whole);
        if (each > whole) g_array_append_val(rows, i);
        else if (work <= WORK_MOST) find_each(l, i, found);
    }
    for (guint r = 0; r < rows->len && work <= WORK_MOST; r++)
        filled += (int64_t)fill_row(l, &known, g_array_index(rows, uint32_t, r), best);
    if (work > WORK_MOST) return -1;

    FOR_ITEMS (const LatencyPair, pair, found) *cell(l, pair->from, pair->to) = pair->value;
    return filled + found->len;
}

/* Reports the missing values.  `rest` is the end of the message.  Returns false. */
static bool holes_fault(const Latencies *l, const char *rest, GError **error)
{
    g_autofree char *where = first_hole(l);
    return error_set(error, SIM_ERROR_TOPOLOGY,
                     "%" G_GUINT64_FORMAT " of %u ordered pairs have no latency (first: %s)%s",
                     latencies_holes(l), l->rows * (l->rows - 1), where, rest);
}

static bool fill_from_others(Latencies *l, Missing policy, GError **error)
{
    /* The remedy depends on the measured values, so it is found before any is estimated. */
    g_autofree char *no_path = g_strconcat(", and no path over other places exists; ", latencies_remedy(l), NULL);
    uint64_t reversed = policy == MISSING_REVERSE ? latencies_fill_reverse(l) : 0, left;
    int64_t hops = fill_two_hop(l), more = 0, round = hops;
    while ((left = latencies_holes(l)) && round > 0 && (round = fill_two_hop(l)) > 0) more += round;
    if (left && round < 0) return holes_fault(l, ", and an estimate would take minutes; use fewer places", error);
    if (left) return holes_fault(l, no_path, error);
    if (reversed)
        g_string_append_printf(l->notes, "; %" G_GUINT64_FORMAT " copied from the reverse direction", reversed);
    if (hops) g_string_append_printf(l->notes, "; %" G_GINT64_FORMAT " estimated from paths of two hops", hops);
    if (more) g_string_append_printf(l->notes, "; %" G_GINT64_FORMAT " estimated from longer paths", more);
    return true;
}

bool latencies_fill(Latencies *l, Missing policy, GError **error)
{
    uint64_t holes = latencies_holes(l), pairs = (uint64_t)l->rows * (l->rows - 1);
    if (!holes) return true;
    if (policy == MISSING_REFUSE) return holes_fault(l, "; to estimate them, write missing = reverse", error);
    g_string_append_printf(l->notes, "; %" G_GUINT64_FORMAT " of %" G_GUINT64_FORMAT " ordered pairs had no latency",
                           holes, pairs);
    return policy == MISSING_DROP ? latencies_drop_incomplete(l, error) : fill_from_others(l, policy, error);
}
