/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws a series over the time of a run, and marks the failures. */
#include <math.h>
#include <string.h>

#include "report/figure/plot_parts.h"
#include "scenario/metrics.h"

#define ROUNDING 0.08           /* the axis grows by at most this share to end at a round time */

enum {
    /* The figure marks a [failure] section only if its failures have at most this many start times. */
    MOST_BEGINNINGS = 12,
};

/* Selects the values of a series, sorted by their step on the time axis. */
static const char in_steps[] =
    "SELECT round(100 * s.time_s / e.last) AS step, s.time_s, s.value FROM series s JOIN run r ON r.id = s.run "
    "JOIN (SELECT run, max(time_s) AS last FROM series WHERE run IN "
    "  (SELECT id FROM run WHERE variant = ?1 AND point = ?2) GROUP BY run) e ON e.run = s.run "
    "WHERE r.variant = ?1 AND r.point = ?2 AND s.name = ?3 AND step BETWEEN 0 AND 100 ORDER BY step, s.run, s.rowid";

/* Adds the curve of a variant at one sweep point.  The time axis is divided into 100 steps; the curve shows the mean of
 * all runs in each step.  Returns the time of the last step, in seconds. */
static double add_curve(GPtrArray *curves, Samples *samples, const PlotCell *cell, const char *name)
{
    g_autoptr(sqlite3_stmt) rows = plot_cell_query(samples, cell->variant, cell->point, in_steps, name);
    g_autoptr(GArray) values = g_array_new(FALSE, FALSE, sizeof(double));
    double step = 0, times = 0, last = 0;
    PlotCurve *curve = plot_curves_of(curves, cell);
    for (bool more = true; more;) {
        more = query_next(samples, rows);
        double next = more ? sqlite3_column_double(rows, 0) : -1, value = more ? query_number(rows, 2) : NAN;
        if (next != step && values->len) {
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

/* `count` is 0 if it differs between the curves or their runs. */
static char *words_of(const char *kind, int count)
{
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++) {
        if (strcmp(words[i].kind, kind) != 0) continue;
        if (!count && words[i].many) return g_strdup(words[i].many);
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

typedef struct { double from, until; const char *kind; int count; } Span;

/* True if events of this kind hit more nodes or links in some runs of the cell than in others. */
static bool count_varies(Samples *samples, const PlotCell *cell, const char *kind)
{
    g_autoptr(sqlite3_stmt) row = plot_cell_query(
        samples, cell->variant, cell->point,
        "SELECT min(n) < max(n) FROM (SELECT count(DISTINCT coalesce(node, 0) || ' ' || coalesce(other, '')) AS n "
        "FROM event WHERE run IN (SELECT id FROM run WHERE variant = ? AND point = ?) AND kind = ? GROUP BY run)", kind);
    return query_next(samples, row) && sqlite3_column_int(row, 0);
}

/* Returns the failures of a cell that begin before the time `last`.  Sets *many if others are too many to mark. */
static GArray *spans_of(Samples *samples, const PlotCell *cell, double last, bool *many)
{
    GArray *found = g_array_new(FALSE, FALSE, sizeof(Span));
    gint64 run = plot_recorded_run(samples, cell->variant, cell->point, "event");
    g_autoptr(sqlite3_stmt) row = query_new(samples, spans, "i", run);
    while (query_next(samples, row)) {
        double from = query_number(row, 0);
        bool ended = sqlite3_column_type(row, 1) != SQLITE_NULL && sqlite3_column_int(row, 2) <= 0;
        Span span = { from, ended ? fmax(sqlite3_column_double(row, 1), from) : from,
                      g_intern_string(query_text(row, 3)), sqlite3_column_int(row, 4) };
        if (sqlite3_column_int(row, 5) > MOST_BEGINNINGS) *many = true;
        else if (from >= 0 && from <= last) g_array_append_val(found, span);
    }
    const char *kind = NULL;
    bool varies = false;
    for (guint i = 0; i < found->len; i++) {
        Span *span = &g_array_index(found, Span, i);
        if (span->kind != kind) varies = count_varies(samples, cell, kind = span->kind);
        if (varies) span->count = 0;
    }
    return found;
}

/* Marks the failures of the first curve that has some, and says so if those of other curves differ. */
static void add_failures(PlotCurves *chart, PlotSheet *sheet, double last)
{
    g_autoptr(GArray) shown = NULL;
    bool many = false, differ = false;
    for (guint c = 0; c < chart->roles->cells->len; c++) {
        g_autoptr(GArray) own = spans_of(chart->samples, plot_cell(chart->roles, c), last, &many);
        differ = differ || (shown && own->len != shown->len);
        for (guint i = 0; shown && i < MIN(own->len, shown->len); i++) {
            Span *a = &g_array_index(shown, Span, i), *b = &g_array_index(own, Span, i);
            differ = differ || a->from != b->from || a->until != b->until || a->kind != b->kind;
            if (a->count != b->count) a->count = 0;
        }
        if (shown && shown->len) continue;
        g_clear_pointer(&shown, g_array_unref);
        shown = g_steal_pointer(&own);
    }
    for (guint i = 0; shown && i < shown->len; i++) {
        const Span *span = &g_array_index(shown, Span, i);
        g_autofree char *text = words_of(span->kind, span->count);
        double f = chart->x.scale.factor;
        GridFailure failure = { span->from * f, span->until * f, g_intern_string(text) };
        g_autofree char *when = measure_duration(span->from);
        if (failure.until < chart->x.low) plot_sheet_explain(sheet, "Before the time shown, at %s: %s.", when, text);
        if (failure.from > chart->x.high || failure.until < chart->x.low) continue;
        bool goes_on = failure.until > chart->x.high;
        g_autofree char *end = measure_duration(span->until);
        if (goes_on)
            plot_sheet_explain(sheet, "The failure that begins at %s ends at %s, after the time shown.", when, end);
        plot_sheet_number(sheet, "ends", !goes_on);
        plot_sheet_number(sheet, "from", failure.from = fmax(failure.from, chart->x.low));
        plot_sheet_number(sheet, "until", failure.until = fmin(failure.until, chart->x.high));
        g_array_append_val(chart->failures, failure);
    }
    if (chart->failures->len) plot_sheet_explain(sheet, "Red: failures in one run%s.",
                                                 differ ? "; they are not the same for all curves" : "");
    if (many) plot_sheet_explain(sheet, "Failures that begin at many times are not marked.");
}

void plot_time_ends(const Extent *times, double *first, double *last)
{
    double range = times->most > times->least ? times->most - times->least : times->most / 10, step = axis_step(range);
    double before = floor(times->least / step) * step, after = ceil(times->most / step) * step;
    *first = times->least - before <= ROUNDING * range ? before : times->least - 0.02 * range;
    *last = after - times->most <= ROUNDING * range ? after : times->most;
}

PlotSheet *plot_time(Samples *samples, const PlotAsk *ask)
{
    g_autoptr(PlotRoles) roles = plot_roles(samples, ask, &(RoleRules){ .most_curves = PLOT_MOST_CURVES,
        .most_panels = PLOT_MOST_PANELS, .most_parts = PLOT_MOST_PARTS, .most_settings = PLOT_MOST_SETTINGS });
    if (!roles) return NULL;
    g_autoptr(GPtrArray) curves = plot_curves_new();
    double last = 0;
    for (guint i = 0; i < roles->cells->len; i++)
        last = fmax(last, add_curve(curves, samples, plot_cell(roles, i), ask->y));
    if (last <= 0) return query_fail(samples, SIM_ERROR_RESULT, "no run recorded the series '%s'", ask->y), NULL;
    g_autoptr(GArray) marks = g_array_new(FALSE, FALSE, sizeof(GridFailure));
    PlotCurves chart = { .samples = samples, .ask = ask, .roles = roles, .kind = CURVES_TIME, .curves = curves,
                         .failures = marks };
    /* Over time, "delivery_ratio" includes late deliveries, so it needs other titles. */
    bool reached = strcmp(ask->y, "delivery_ratio") == 0;
    PlotSheet *sheet = plot_curves_of_metric(&chart, ask->y, reached ? "nodes reached, even if late (%)" : NULL);
    if (reached) plot_sheet_explain(sheet,
        "A message that arrives late also counts; it is shown at the time when it was sent.");
    g_autofree char *base = measure_base(ask->y), *counted_by = metric_protocols(base);
    if (counted_by) plot_sheet_explain(sheet, "Each point counts one hundredth of the run.");
    chart.x = axis_new(reached ? "time at which a message was sent (s)" : "time (s)",
                       (Scale){ .factor = 1, .unit = "s" }, &ask->x_axis);
    Extent times = plot_curves_extent(curves, EXTENT_X, chart.x.scale.factor);
    double first, end;
    plot_time_ends(&times, &first, &end);
    axis_span(&chart.x, first, end, false, &times, sheet, samples);
    add_failures(&chart, sheet, last);
    plot_curves_finish(&chart, sheet);
    return sheet;
}
