/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The messages between processes, as JSON for sequence.js.
 *
 * "charts": [null or { "packets": N,                              in the rows, which may be only a part of the run
 *                      "from", "until",                           the time span that is shown first
 *                      "figure", "key",                           the SVG of `banyan plot`, and how to read it
 *                      "focus": [node, …],                        the nodes whose lifelines are shown first
 *                      "columns": [{ "node", "number": text, "names": [text, …] }],
 *                      "rows": [[begin, end, from, to, fate, text, plain text, packets, flags, note, …], …],
 *                      "marks": [[kind, column, begin, end, label], …] }]
 *
 * Times are in ns; an end of -1 means the end of the run.  figure/sequence/chart.h explains the fields.
 */
#include "core/each.h"
#include "report/answer/answer.h"
#include "figure/plot_parts.h"
#include "web/page/page_private.h"
#include "figure/sequence/chart.h"

enum { BAD = 1, SETUP = 2, TRANSPORT = 4 };         /* bits that describe a row of a chart */

enum { MOST_ALL = 6000 };       /* maximum number of rows in all charts together; keeps the page below 1.5 MB */
enum { MOST_FIGURES = 48 };     /* number of charts that also have the drawing of `banyan plot` */
enum { LEAST_ROWS = 200 };      /* each chart may have this many rows, even if the total exceeds MOST_ALL */

static void add_columns(JsonBuilder *json, const Chart *chart)
{
    json_add(json, "columns: [");
    FOR_POINTERS (const ChartColumn, column, chart->columns) {
        g_autofree char *number = g_strdup_printf("%lu", chart_number(chart, column->node));
        json_add(json, "{ node: %d, number: %s, names: [", column->node, number);
        for (guint k = 0; k < column->names->len; k++) json_add(json, "%s", column->names->pdata[k]);
        json_add(json, "]}");
    }
    json_add(json, "]");
}

static void add_rows(JsonBuilder *json, const Chart *chart, guint count)
{
    json_add(json, "rows: [");
    for (guint i = 0; i < count; i++) {
        const ChartRow *row = chart_row(chart, i);
        int flags = (row->bad ? BAD : 0) | (row->setup ? SETUP : 0) | (row->transport ? TRANSPORT : 0);
        json_add(json, "[%t, %t, %d, %d, %d, %s, %s, %d, %d", row->begin, row->end, row->from, row->to, row->fate,
                 row->text, row->plain, row->packets, flags);
        for (guint k = 0; row->notes && k < row->notes->len; k++) json_add(json, "%s", row->notes->pdata[k]);
        json_add(json, "]");
    }
    json_add(json, "]");
}

/* Adds the bars, outages and lines that begin at the time `last` or earlier. */
static void add_marks(JsonBuilder *json, const Chart *chart, SimTime last)
{
    json_add(json, "marks: [");
    FOR_ITEMS (const ChartMark, mark, chart->marks) {
        const char *label = mark->kind >= CHART_OUTAGE ? mark->text : "";
        if (mark->begin <= last)
            json_add(json, "[%d, %d, %t, %t, %s]", mark->kind, mark->column, mark->begin, mark->end, label);
    }
    json_add(json, "]");
}

/* Adds the time range and the nodes that the figure of `banyan plot` shows.  At first, the page shows only this part of
 * the chart. */
static void add_part(JsonBuilder *json, const Chart *figure)
{
    SimTime from = figure ? INT64_MAX : 0, until = figure ? 0 : INT64_MAX;
    for (guint i = 0; figure && i < figure->rows->len; i++) {
        from = MIN(from, chart_row(figure, i)->begin);
        until = MAX(until, chart_row(figure, i)->end);
    }
    for (guint i = 0; figure && i < figure->marks->len; i++)
        if (chart_mark(figure, i)->kind == CHART_OUTAGE) until = MAX(until, chart_mark(figure, i)->begin);
    json_add(json, "from: %t, until: %t, focus: [", from, until);
    for (guint i = 0; figure && i < figure->columns->len; i++) json_add(json, "%d", chart_column_at(figure, i)->node);
    json_add(json, "]");
}

/* Returns the [plot] section that asks for a sequence chart of this variant, or else the default. */
static PlotAsk ask_for(const Samples *samples, const GPtrArray *asked, guint variant)
{
    FOR_POINTERS (const PlotAsk, ask, asked)
        if (ask->make == plot_sequence && (ask->of ? samples_find(samples->variants, ask->of) : 0) == (int)variant)
            return (PlotAsk){ .from = ask->from, .until = ask->until, .transport = ask->transport,
                              .nodes = ask->nodes };
    return (PlotAsk){ .from = -1, .until = -1 };
}

static void add_figure(JsonBuilder *json, Samples *samples, const PlotAsk *ask, guint variant, guint point)
{
    if (samples->error) return;
    g_autoptr(PlotSheet) sheet = plot_sequence_of(samples, ask, variant, point);
    g_clear_error(&samples->error);                     /* without a drawing, the page arranges the rows itself */
    if (sheet) json_add(json, "figure: %s, key: %s", sheet->svg, sheet->key->str);
}

static bool add_chart(JsonBuilder *json, Samples *samples, const PlotAsk *ask, guint variant, guint point, guint most)
{
    gint64 run = plot_recorded_run(samples, variant, point, "packet");
    g_autoptr(Chart) chart = chart_read_all(samples, run);
    if (!chart) {
        json_builder_add_null_value(json);
        return false;
    }
    ChartPart part = { ask->from, ask->until, ask->transport, ask->nodes };
    g_autoptr(Chart) figure = chart_read(samples, run, &part);
    guint count = MIN(chart->rows->len, most);
    guint packets = 0;
    for (guint i = 0; i < count; i++)
        packets += chart_row(chart, i)->packets;

    json_add(json, "{ packets: %d", packets);
    if (variant * samples->points->len + point < MOST_FIGURES) add_figure(json, samples, ask, variant, point);
    add_part(json, figure);
    add_columns(json, chart);
    add_rows(json, chart, count);
    add_marks(json, chart, count < chart->rows->len ? chart_row(chart, count - 1)->end : INT64_MAX);
    json_add(json, "}");
    return true;
}

bool page_charts(JsonBuilder *json, Samples *samples)
{
    guint points = samples->points->len, cells = samples->variants->len * points;
    bool models = choice_of_models(samples);
    g_autoptr(GPtrArray) asked = g_ptr_array_new_with_free_func(g_free);
    if (models) plot_choice_asked(asked, samples);
    bool has_chart = false;
    json_add(json, "charts: [");
    for (guint cell = 0; cell < cells && models; cell++) {
        PlotAsk ask = ask_for(samples, asked, cell / points);
        has_chart |= add_chart(json, samples, &ask, cell / points, cell % points, MAX(MOST_ALL / cells, LEAST_ROWS));
    }
    json_add(json, "]");
    return has_chart;
}
