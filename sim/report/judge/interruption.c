/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/interruption.h"

#include <math.h>

#include "report/format/layout.h"
#include "report/format/table.h"
#include "report/judge/cell.h"
#include "report/stored/headline.h"
#include "report/stored/row_facts.h"
#include "report/stored/sweep_scope.h"

/* ---- the runs behind a mark ---- */

/* Returns a text such as "4 of 10 runs"; NULL if there are none.  Free it. */
typedef char *RunsText(const Samples *samples, guint variant);

static char *count_text(const Samples *samples, size_t count, size_t all)
{
    if (!count)
        return NULL;
    return all == 1 ? g_strdup("the run") : runs_share_text(samples, count, all);
}

static char *growing_runs(const Samples *samples, guint variant)
{
    size_t growing = 0;
    size_t all = 0;
    for (RowId row = { variant, 0 }; row.point < samples->points->len; row.point++) {
        if (sweep_original(samples, row) != row.point)
            continue;

        FinalLosses losses = final_losses_of_row(samples, row);
        all += losses.runs;
        if (!final_losses_persist(losses))
            continue;

        /* Noise hides which of the runs have recovered. */
        if (losses.lasting > losses.open && losses.runs > 1)
            return g_strdup("some or all runs");
        growing += MAX(losses.open, losses.lasting);
    }
    return count_text(samples, growing, all);
}

static char *undefined_runs(const Samples *samples, guint variant)
{
    size_t undefined = 0;
    size_t all = 0;
    for (RowId row = { variant, 0 }; row.point < samples->points->len; row.point++) {
        size_t runs = row_facts(samples, row)->runs;
        size_t measured = samples_named(samples, row, HEADLINE_INTERRUPTION).count;
        if (measured && sweep_original(samples, row) == row.point) {
            undefined += runs - measured;
            all += runs;
        }
    }
    return count_text(samples, undefined, all);
}

/* Returns a text such as `4 of 10 runs of "tree" and 1 of 10 runs of "mesh"`.  Free it. */
static char *list_runs(const Samples *samples, RunsText *runs_of)
{
    enum { MAX_NAMED = 8 };
    g_autoptr(GPtrArray) parts = g_ptr_array_new_with_free_func(g_free);
    for (guint variant = 0; variant < samples->variants->len; variant++) {
        g_autofree char *runs = runs_of(samples, variant);
        if (!runs)
            continue;

        g_autofree char *named = g_strdup_printf("%s of \"%s\"", runs, samples_label(samples, variant));
        g_ptr_array_add(parts, table_clean(samples->variants->len > 1 ? named : runs));
    }

    if (!parts->len || parts->len > MAX_NAMED)
        return g_strdup("at least one run");
    return layout_list(parts);
}

char *interruption_growing_text(const Samples *samples)
{
    g_autofree char *runs = list_runs(samples, growing_runs);
    return g_strdup_printf("Still growing when the stream ended, in %s.", runs);
}

char *interruption_undefined_text(const Samples *samples)
{
    g_autofree char *runs = list_runs(samples, undefined_runs);
    return g_strdup_printf("The mean leaves out %s, where the interruption is undefined. If the stream is short or "
                           "unsteady before the failure, the other runs can be far off too.",
                           runs);
}

/* ---- limits of lateness ---- */

void interruption_explain(GPtrArray *footnotes)
{
    notices_add(footnotes, NOTICE_FOOTNOTE,
                "The interruption is how much of the stream a receiver misses or gets late.");
    if (measure_is_built_in(INTERRUPTION_OPEN))
        return;

    notices_advise(footnotes,
                   "The study's own metric \"" INTERRUPTION_OPEN "\" replaces the built-in one. So an interruption "
                   "that is still growing may lack its mark, or meet a goal.",
                   "Give your metric another name.");
}

/* The largest limit, so that the slowest row keeps a value.  It is rounded up to two digits, and to whole microseconds. */
static char *common_deadline(const Samples *samples)
{
    double microseconds = 1;
    FOR_ROWS (row, samples)
        microseconds = fmax(microseconds, 1e3 * samples_named(samples, row, INTERRUPTION_LIMIT).value);

    double step = 1;
    while (microseconds > 100 * step)
        step *= 10;

    g_autofree char *number = digits_format("%.12g", ceil(microseconds / step) * step / 1e3);
    return g_strconcat("deadline" NO_BREAK "=" NO_BREAK, number, NO_BREAK "ms", NULL);
}

void interruption_explain_limits(const Samples *samples, GPtrArray *footnotes)
{
    g_autofree char *line = common_deadline(samples);
    notices_advise(footnotes,
                   "A slower row has a more generous limit of lateness. Its smaller interruption wins only if it also "
                   "delivers more within that limit.",
                   "To give all the same limit, write \"%s\" in [scenario].", line);
}
