/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sentences on how the rate of completed calls or messages ends after a failure.  No table has this. */
#include <math.h>

#include "figure/plot_parts.h"
#include "figure/plot_setting.h"
#include "report/stored/query.h"
#include "report/stored/row_pair.h"
#include "report/stored/work.h"
#include "web/page/page_private.h"

/* The text has these two shares in words. */
#define LAST_PART 0.25
#define RECOVERED 0.8

enum { MAX_NAMES = 8 }; /* more make a sentence hard to read */

/* ---- the rates ---- */

/* Mean rates of one run, per second; NaN if it has no step in that time. */
typedef struct {
    double before; /* from the first completion to the failure */
    double last;   /* in the LAST_PART of the work after the failure began */
} Rates;

static Rates rates_of_run(Samples *samples, gint64 run)
{
    g_autoptr(sqlite3_stmt) row = query_new(
        samples,
        "WITH steps AS (SELECT time_s, value FROM series WHERE run = ?1 AND name = ?2), "
        "times AS (SELECT (SELECT min(time_s) FROM steps WHERE value > 0) AS start, "
        "  (SELECT min(time_s) FROM event WHERE run = ?1 AND time_s > 0) AS failure, "
        "  (SELECT max(time_s) FROM steps WHERE time_s <= ?3) AS until) "
        "SELECT avg(CASE WHEN time_s BETWEEN start AND failure THEN value END), "
        "  avg(CASE WHEN time_s <= until AND time_s > until - ?4 * (until - failure) THEN value END) FROM steps, times",
        "isdd", run, WORK_RATE, work_last_step(samples, run, WORK_RATE), LAST_PART);

    if (!query_next(samples, row))
        return (Rates){ NAN, NAN };
    return (Rates){ query_number(row, 0), query_number(row, 1) };
}

/* Returns the last rate as a share of that before the failure; NaN unless each run has both. */
static double last_share(Samples *samples, RowId row)
{
    g_autoptr(sqlite3_stmt) runs = plot_cell_query(
        samples, row.variant, row.point,
        "SELECT id FROM run WHERE variant = ?1 AND point = ?2 AND EXISTS (SELECT 1 FROM series WHERE run = id AND name = ?3)",
        WORK_RATE);

    Rates sum = { 0, 0 };
    while (query_next(samples, runs)) {
        Rates rates = rates_of_run(samples, sqlite3_column_int64(runs, 0));
        sum.before += rates.before;
        sum.last += rates.last;
    }
    return sum.before > 0 ? sum.last / sum.before : NAN;
}

/* ---- the text ---- */

static void write_names(Passage *passage, const GPtrArray *names)
{
    passage_text(passage, " for ");
    for (guint i = 0; i < names->len; i++) {
        if (i > 0)
            passage_text(passage, i + 1 < names->len ? ", " : " and ");
        passage_emphasis(passage, names->pdata[i]);
    }
}

static bool shows_variant(const PlotSheet *sheet, guint variant)
{
    for (guint i = 0; i < sheet->cells->len; i++)
        if (g_array_index(sheet->cells, PlotCell, i).variant == variant)
            return true;
    return false;
}

void page_state_recovery(const Page *page, Passage *passage, const ReportFigure *figure)
{
    Samples *samples = page->samples;
    const PlotEntry *entry = figure->entry;
    bool shows_rate = entry->rank == PLOT_MAIN && entry->make == plot_time && g_str_equal(entry->y, WORK_RATE);
    if (!shows_rate || samples->points->len > 1 || samples->variants->len > MAX_NAMES)
        return;

    g_autoptr(GPtrArray) high = g_ptr_array_new();
    g_autoptr(GPtrArray) low = g_ptr_array_new();
    for (guint v = 0; v < samples->variants->len; v++) {
        double share = shows_variant(figure->sheet, v) ? last_share(samples, (RowId){ .variant = v }) : NAN;
        if (!isnan(share))
            g_ptr_array_add(share >= RECOVERED ? high : low, (gpointer)samples_label(samples, v));
    }
    if (!high->len && !low->len)
        return;

    passage_next_sentence(passage);
    passage_text(passage, "Towards the end of the work, the rate is %s four fifths of its mean before the failure",
                 high->len ? "at least" : "less than");
    if (samples->variants->len > 1)
        write_names(passage, high->len ? high : low);
    if (high->len && low->len) {
        passage_text(passage, ", but not");
        write_names(passage, low);
    }
    passage_text(passage,
                 ". This measure of the recovery covers the last quarter of the work's time after the failure began.");
}
