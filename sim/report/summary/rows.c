/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Selects the rows of the tables. */
#include "core/compare.h"
#include "core/each.h"
#include "report/stored/sweep_mean.h"
#include "report/stored/sweep_scope.h"
#include "report/summary/summary_private.h"

/* True if each parameter of the point has one of `kept` evenly spaced values, which include both ends.  All cases
 * stay. */
static bool is_on_grid(const Samples *samples, guint point, guint kept)
{
    bool zip_is_thinned = false;
    FOR_POINTERS (const SweepKey, key, samples->keys) {
        if (key->count <= kept || (key->zipped && zip_is_thinned) || key == sweep_cases(samples))
            continue;

        guint last = key->count - 1;
        guint nearest = (key->places[point] * (kept - 1) + last - 1) / last;
        if (nearest * last / (kept - 1) != key->places[point])
            return false;
        zip_is_thinned |= key->zipped;
    }
    return true;
}

guint summary_distinct_rows(const Samples *samples)
{
    guint count = 0;
    FOR_ROWS (row, samples)
        count += sweep_original(samples, row) == row.point;
    return count;
}

/* Brings together the rows of a case that the same keys concern.  The sort is stable. */
static int by_concerning_keys(gconstpointer a, gconstpointer b, gpointer data)
{
    const Samples *samples = data;
    const SummaryRow *x = a, *y = b;
    int order = COMPARE(sweep_case(samples, x->id.point), sweep_case(samples, y->id.point));
    for (guint k = 0; !order && k < samples->keys->len; k++)
        order = sweep_concerns_row(samples, y->id, k) - sweep_concerns_row(samples, x->id, k);
    return order;
}

GArray *summary_select_rows(const Samples *samples, guint limit)
{
    GArray *rows = g_array_new(FALSE, FALSE, sizeof(SummaryRow));
    for (guint kept = limit; kept >= 2 && (!rows->len || rows->len > limit); kept--) {
        g_array_set_size(rows, 0);
        for (guint i = 0; i < row_count(samples); i++) {
            SummaryRow row = { .id = { i % samples->variants->len, i / samples->variants->len } };
            bool is_wanted = row.id.point == samples->order[0] || is_on_grid(samples, row.id.point, kept);
            if (is_wanted && sweep_original(samples, row.id) == row.id.point)
                g_array_append_val(rows, row);
        }
    }

    if (summary_distinct_rows(samples) < row_count(samples))
        g_array_sort_with_data(rows, by_concerning_keys, (gpointer)samples);

    FOR_ITEMS (SummaryRow, row, rows)
        row->marks = marks_of_row(samples, row->id);
    return rows;
}

const char *summary_key_text(const Summary *summary, guint row, guint key)
{
    const SummaryRow *of = summary_row(summary, row);
    bool is_ignored = summary->merges_rows && !sweep_concerns_row(summary->samples, of->id, key);
    return is_ignored ? SWEEP_ANY_VALUE : sweep_cell_text(summary->samples, of->id.point, key);
}
