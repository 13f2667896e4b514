/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Marks the failures on an axis of time. */
#include <math.h>
#include <string.h>

#include "core/duration.h"
#include "figure/view/curves.h"
#include "report/summary/setup.h"

enum { MOST_BEGINNINGS = 12 }; /* failures that begin at more times, such as churn, are one span */

#define NEAR_START 0.03 /* of the axis; failures from here to its end would colour the whole panel */

/* Labels for failures, such as "200 nodes crash".  Other failures are labelled with the name of their kind. */
static const struct {
    const char *kind, *one, *many;
} words[] = {
    { "down", "a node crashes", "nodes crash" },
    { "leave", "a node leaves", "nodes leave" },
    { "cut", "a link is cut", "links cut" },
    { "part", "network partitioned", NULL },
};

/* `count` is 0 if it differs between the curves or their runs. */
static char *words_of(const char *kind, int count)
{
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++) {
        if (strcmp(words[i].kind, kind) != 0)
            continue;
        if (!count && words[i].many)
            return g_strdup(words[i].many);
        return count == 1 || !words[i].many ? g_strdup(words[i].one) : g_strdup_printf("%d %s", count, words[i].many);
    }
    return NULL;
}

/* Selects one row per [failure] section of a run.  The columns are:
 * 0: start of the first failure; 1: end of the last failure; 2: number of failures that never end;
 * 3: kind of the failures; 4: number of affected nodes or links; 5: number of different start times; 6: the section. */
static const char spans[] =
    "WITH ends(kind) AS (VALUES ('up'), ('mend'), ('heal'), ('normal'), ('restart'), ('join')) "
    "SELECT min(time_s) FILTER (WHERE kind NOT IN ends), max(time_s) FILTER (WHERE kind IN ends), "
    "count(*) FILTER (WHERE kind NOT IN ends) - count(*) FILTER (WHERE kind IN ends), "
    "min(kind) FILTER (WHERE kind NOT IN ends), count(DISTINCT coalesce(node, 0) || ' ' || coalesce(other, '')) "
    "FILTER (WHERE kind NOT IN ends), count(DISTINCT time_s) FILTER (WHERE kind NOT IN ends), failure "
    "FROM event WHERE run = ? AND kind <> 'absent' GROUP BY failure ORDER BY 1";

/* `kind` is "" if failures begin at many times.  `until` is infinite if they go on to the end. */
typedef struct {
    double from, until;
    const char *kind, *section;
    int count;
} Span;

/* True if events of this kind hit more nodes or links in some runs of the cell than in others. */
static bool count_varies(Samples *samples, const PlotCell *cell, const char *kind)
{
    g_autoptr(sqlite3_stmt) row = plot_cell_query(
        samples, cell->variant, cell->point,
        "SELECT min(n) < max(n) FROM (SELECT count(DISTINCT coalesce(node, 0) || ' ' || coalesce(other, '')) AS n "
        "FROM event WHERE run IN (SELECT id FROM run WHERE variant = ? AND point = ?) AND kind = ? GROUP BY run)",
        kind);
    return query_next(samples, row) && sqlite3_column_int(row, 0);
}

/* The time in a key of the section of a failure, s; `otherwise` if it is not the same for all curves, or not set. */
static double time_of(const PlotCurves *chart, const Span *span, const char *key, double otherwise)
{
    const char *text = plot_shared(chart->samples, chart->ask, span->section, key);
    SimTime time;
    return text && parse_duration(text, &time, NULL) ? (double)time / 1e9 : otherwise;
}

/* Returns the failures of a cell that begin before the time `last`. */
static GArray *spans_of(const PlotCurves *chart, const PlotCell *cell, double last)
{
    Samples *samples = chart->samples;
    GArray *found = g_array_new(FALSE, FALSE, sizeof(Span));
    gint64 run = plot_recorded_run(samples, cell->variant, cell->point, "event");
    g_autoptr(sqlite3_stmt) row = query_new(samples, spans, "i", run);
    while (query_next(samples, row)) {
        double from = query_number(row, 0);
        bool ended = sqlite3_column_type(row, 1) != SQLITE_NULL && sqlite3_column_int(row, 2) <= 0;
        g_autofree char *section = g_strconcat("failure ", query_text(row, 6), NULL);
        Span span = { from, ended ? fmax(sqlite3_column_double(row, 1), from) : from,
                      g_intern_string(query_text(row, 3)), g_intern_string(section), sqlite3_column_int(row, 4) };

        /* Without `at`, a recurring failure lasts from 0 s, whenever it first strikes in this run. */
        if (g_strcmp0(plot_shared(samples, chart->ask, span.section, "at"), "") == 0)
            from = 0;
        if (sqlite3_column_int(row, 5) > MOST_BEGINNINGS)
            span = (Span){ time_of(chart, &span, "at", from), time_of(chart, &span, "until", INFINITY), "",
                           span.section, 0 };
        if (span.from >= 0 && span.from <= last)
            g_array_append_val(found, span);
    }

    const char *kind = NULL;
    bool varies = false;
    for (guint i = 0; i < found->len; i++) {
        Span *span = &g_array_index(found, Span, i);
        if (*span->kind && span->kind != kind) {
            kind = span->kind;
            varies = count_varies(samples, cell, kind);
        }
        if (varies)
            span->count = 0;
    }
    return found;
}

GArray *curves_failure_times_of(const PlotCurves *chart, const PlotCell *cell)
{
    GArray *times = g_array_new(FALSE, FALSE, sizeof(double));
    g_autoptr(GArray) own = spans_of(chart, cell, INFINITY);
    for (guint i = 0; i < own->len; i++) {
        const Span *span = &g_array_index(own, Span, i);
        g_array_append_vals(times, (double[]){ span->from, span->until }, 2);
    }
    return times;
}

GArray *curves_failure_times(const PlotCurves *chart)
{
    for (guint c = 0; c < chart->roles->cells->len; c++) {
        g_autoptr(GArray) times = curves_failure_times_of(chart, plot_cell(chart->roles, c));
        if (times->len)
            return g_steal_pointer(&times);
    }
    return g_array_new(FALSE, FALSE, sizeof(double));
}

static char *name_of(const PlotCurves *chart, const Span *span)
{
    g_autoptr(GArray) variants = plot_variants_of(chart->samples, chart->ask);
    char *name = words_of(span->kind, span->count);
    if (!name)
        name = setup_failure_name(chart->samples, variants, span->section);
    if (!name)
        name = g_strdelimit(g_strdup(*span->kind ? span->kind : "failures"), "-_", ' ');
    return name;
}

static void add_span(PlotCurves *chart, PlotSheet *sheet, const Span *span)
{
    g_autofree char *text = name_of(chart, span), *when = duration_text(span->from);
    double f = chart->x.scale.factor;
    GridFailure failure = { span->from * f, span->until * f, g_intern_string(text) };
    bool goes_on = failure.until > chart->x.high;

    if (failure.until < chart->x.low)
        plot_sheet_explain(sheet, "Before the time shown, at %s: %s.", when, text);
    if (failure.from > chart->x.high || failure.until < chart->x.low)
        return;

    if (!*span->kind && goes_on && axis_share(&chart->x, failure.from) < NEAR_START) {
        plot_sheet_explain(sheet, "During the whole time: %s.", text);
        return;
    }

    if (goes_on && isfinite(span->until)) {
        g_autofree char *end = duration_text(span->until);
        plot_sheet_explain(sheet, "The failure that begins at %s ends at %s, after the time shown.", when, end);
    }

    failure.from = fmax(failure.from, chart->x.low);
    failure.until = fmin(failure.until, chart->x.high);
    g_array_append_val(chart->failures, failure);
    if (chart->ask->above)
        return; /* those of the first part are drawn in all parts */

    plot_sheet_number(sheet, "ends", !goes_on);
    plot_sheet_number(sheet, "from", failure.from);
    plot_sheet_number(sheet, "until", failure.until);
}

void curves_add_failures(PlotCurves *chart, PlotSheet *sheet, double last)
{
    g_autoptr(GArray) shown = NULL;
    bool differ = false;
    chart->failures = g_array_new(FALSE, FALSE, sizeof(GridFailure));
    for (guint c = 0; c < chart->roles->cells->len; c++) {
        g_autoptr(GArray) own = spans_of(chart, plot_cell(chart->roles, c), last);
        differ = differ || (shown && own->len != shown->len);
        for (guint i = 0; shown && i < MIN(own->len, shown->len); i++) {
            Span *a = &g_array_index(shown, Span, i), *b = &g_array_index(own, Span, i);
            differ = differ || a->from != b->from || a->until != b->until || a->kind != b->kind;
            if (a->count != b->count)
                a->count = 0;
        }

        if (shown && shown->len)
            continue;
        g_clear_pointer(&shown, g_array_unref);
        shown = g_steal_pointer(&own);
    }

    for (guint i = 0; shown && i < shown->len; i++)
        add_span(chart, sheet, &g_array_index(shown, Span, i));
    if (chart->failures->len)
        plot_sheet_explain(sheet, "Red: the failures of one run%s.",
                           differ ? "; they are not the same for all curves" : "");
}
