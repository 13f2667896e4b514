/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws a series over the time of a run, and marks the failures. */
#include <math.h>
#include <string.h>

#include "report/figure/font.h"
#include "report/figure/plot_private.h"

enum {
    MOST_SLICES = 12,
    /* The figure marks a [failure] section only if its failures have at most this many start times. */
    MOST_BEGINNINGS = 12,
};

/* Selects the values of a series, sorted by their step on the time axis. */
static const char in_steps[] =
    "SELECT round(100 * s.time_s / e.last) AS step, s.time_s, s.value FROM series s JOIN run r ON r.id = s.run "
    "JOIN (SELECT run, max(time_s) AS last FROM series GROUP BY run) e ON e.run = s.run "
    "WHERE r.variant = ? AND r.point = ? AND s.name = ? AND step BETWEEN 0 AND 100 ORDER BY step, s.run, s.rowid";

/* Adds the curve of a variant at one sweep point.  The time axis is divided into 100 steps; the curve shows the mean of
 * all runs in each step.  Returns the time of the last step, in seconds. */
static double add_curve(GPtrArray *curves, Samples *samples, const PlotSlice *slice, const char *name, guint colour)
{
    g_autoptr(sqlite3_stmt) rows = plot_slice_query(samples, slice, in_steps, name);
    g_autoptr(GArray) values = g_array_new(FALSE, FALSE, sizeof(double));
    double step = 0, times = 0, last = 0;
    PlotCurve *curve = NULL;
    for (bool more = true; more;) {
        more = query_next(samples, rows);
        double next = more ? sqlite3_column_double(rows, 0) : -1, value = more ? query_number(rows, 2) : NAN;
        if (next != step && values->len) {
            if (!curve) curve = plot_curves_add(curves, slice->name, colour);
            Estimate mean = statistics_mean((double *)(void *)values->data, values->len, 0.95);
            if (measure_is_share(name)) mean = estimate_of_share(mean, 0.95);
            last = times / (double)mean.count;
            plot_curve_point(curve, last, &mean);
            g_array_set_size(values, 0);
            times = 0;
        }
        step = next;
        if (!isfinite(value)) continue;
        times += sqlite3_column_double(rows, 1);
        g_array_append_val(values, value);
    }
    return last;
}

/* ---- failures ---- */

/* Labels for failures, such as "200 nodes crash".  Other failures are labelled with the name of their kind. */
static const struct { const char *kind, *one, *many; } words[] = {
    { "down", "a node crashes", "nodes crash" }, { "leave", "a node leaves", "nodes leave" },
    { "cut", "a link is cut", "links cut" },     { "part", "network partitioned", NULL },
};

static char *words_of(const char *kind, int count)
{
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++) {
        if (strcmp(words[i].kind, kind) != 0) continue;
        return count == 1 || !words[i].many ? g_strdup(words[i].one) : g_strdup_printf("%d %s", count, words[i].many);
    }
    return g_strdelimit(g_strdup(kind), "-_", ' ');
}

/* Selects one row per [failure] section of a run.  The columns are:
 * 0: start of the first failure; 1: end of the last failure; 2: number of failures that never end;
 * 3: kind of the failures; 4: number of affected nodes or links; 5: number of different start times. */
static const char spans[] =
    "WITH ends(kind) AS (VALUES ('up'), ('mend'), ('heal'), ('normal'), ('restart'), ('join')) "
    "SELECT min(time_s) FILTER (WHERE kind NOT IN ends), max(time_s) FILTER (WHERE kind IN ends), "
    "count(*) FILTER (WHERE kind NOT IN ends) - count(*) FILTER (WHERE kind IN ends), "
    "min(kind) FILTER (WHERE kind NOT IN ends), count(DISTINCT coalesce(node, 0) || ' ' || coalesce(other, '')) "
    "FILTER (WHERE kind NOT IN ends), count(DISTINCT time_s) FILTER (WHERE kind NOT IN ends) "
    "FROM event WHERE run = ? AND kind <> 'absent' GROUP BY failure ORDER BY 1";

typedef struct {
    double width;               /* length of the axis, mm */
    double last;                /* time at the end of the axis, s */
    double taken;               /* position at which the previous label ends, mm */
} TimeAxis;

static void add_failure(PlotSheet *sheet, sqlite3_stmt *row, TimeAxis *axis)
{
    if (sqlite3_column_type(row, 0) == SQLITE_NULL || sqlite3_column_int(row, 5) > MOST_BEGINNINGS) return;
    double from = sqlite3_column_double(row, 0);
    bool ended = sqlite3_column_type(row, 1) != SQLITE_NULL && sqlite3_column_int(row, 2) <= 0;
    double until = ended ? sqlite3_column_double(row, 1) : from;
    if (!(from >= 0 && from <= axis->last)) return;
    until = CLAMP(until, from, axis->last);
    plot_sheet_number(sheet, "from", from);
    plot_sheet_number(sheet, "until", until);
    g_autofree char *text = words_of(query_text(row, 3), sqlite3_column_int(row, 4));
    double width = font_width(text, PLOT_FONT, false), middle = (from + until) / 2 / axis->last * axis->width;
    middle = CLAMP(middle, width / 2, axis->width - width / 2 + 8);
    if (middle - width / 2 < axis->taken + 2) return;                   /* no room for the text */
    axis->taken = middle + width / 2;
    plot_sheet_mark(sheet, "mark", text, middle / axis->width * axis->last);
}

PlotSheet *plot_time(Samples *samples, const PlotAsk *ask)
{
    g_autofree char *where = NULL;
    g_autoptr(GArray) slices = plot_slices(samples, ask->at, NULL, MOST_SLICES, &where);
    g_autoptr(GPtrArray) curves = plot_curves_new();
    double last = 0;
    for (guint i = 0; slices && i < slices->len; i++)
        last = fmax(last, add_curve(curves, samples, &g_array_index(slices, PlotSlice, i), ask->y, i));
    if (!curves->len || last <= 0)
        return query_fail(samples, SIM_ERROR_RESULT, "no run recorded the series '%s'", ask->y), NULL;
    PlotSheet *sheet = plot_curves_sheet(curves, "time.gp", ask->y, where, ask->columns);
    bool reached = strcmp(ask->y, "delivery_ratio") == 0;
    plot_sheet_text(sheet, "xlabel", reached ? "time at which a message was sent (s)" : "time (s)");
    plot_sheet_x(sheet, 0, last, false);
    if (reached) plot_sheet_explain(sheet,
        "A message that arrives late also counts; it is shown at the time when it was sent.");
    const PlotSlice *first = &g_array_index(slices, PlotSlice, 0);
    gint64 run = plot_recorded_run(samples, first->variant, first->point, "event");
    g_autoptr(sqlite3_stmt) rows = query_new(samples, spans, "i", run);
    TimeAxis axis = { .width = 60, .last = last, .taken = -10 };
    while (query_next(samples, rows)) add_failure(sheet, rows, &axis);
    return sheet;
}
