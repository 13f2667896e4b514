/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Chooses the values that the text of a report states: those that a figure shows, and the main ones that none does. */
#include <math.h>

#include "figure/plot_parts.h"
#include "report/stored/headline.h"
#include "report/stored/sweep_scope.h"
#include "report/stored/work.h"
#include "scenario/quantity.h"
#include "web/page/page_values.h"

/* What the text on one figure is about. */
typedef struct {
    GPtrArray *metrics; /* const char * */
    GArray *first;      /* the RowId at the left end of each curve; without curves, all rows */
    GArray *last;       /* those at the right ends; empty without curves */
    GPtrArray *curves;  /* a GArray with all RowId of each */
    bool has_misses;    /* the figure shows 100 % minus a share */
} Topic;

static GArray *rows_new(void)
{
    return g_array_new(FALSE, FALSE, sizeof(RowId));
}

static Topic topic_new(void)
{
    GPtrArray *curves = g_ptr_array_new_with_free_func((GDestroyNotify)g_array_unref);
    return (Topic){ g_ptr_array_new(), rows_new(), rows_new(), curves, .has_misses = false };
}

static void topic_clear(Topic *topic)
{
    g_ptr_array_unref(topic->metrics);
    g_array_unref(topic->first);
    g_array_unref(topic->last);
    g_ptr_array_unref(topic->curves);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Topic, topic_clear)

/* ---- metrics ---- */

/* Losing slow work can raise the throughput, so `compare` refuses some such pairs. */
static bool completes_equal_shares(const Summary *summary)
{
    const SummaryColumn *column = page_find_column(summary, WORK_COMPLETED, NULL);
    for (guint i = 1; column && i < column->cells->len; i++)
        if (!g_str_equal(summary_cell(column, i)->value, summary_cell(column, 0)->value))
            return false;
    return true;
}

/* The tables omit the cost in bytes if it equals that in messages. */
static const char *metric_in_tables(const Page *page, const char *metric)
{
    bool is_omitted = g_str_equal(metric, "bytes_per_byte") && !page_find_column(page->summary, metric, NULL);
    return is_omitted ? "all_messages_per_delivery" : metric;
}

GHashTable *page_stated_metrics(const Page *page)
{
    GHashTable *stated = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < page->samples->metrics->len; i++) {
        const char *metric = samples_metric(page->samples, i);
        if (values_are_all_stated(page, metric_in_tables(page, metric)))
            g_hash_table_add(stated, (gpointer)metric);
    }
    return stated;
}

static void add_metric(Topic *topic, const Page *page, const char *metric)
{
    bool may_mislead =
        g_str_equal(metric, WORK_RATE) && page->samples->variants->len > 1 && !completes_equal_shares(page->summary);
    if (!may_mislead)
        g_ptr_array_add(topic->metrics, (gpointer)metric_in_tables(page, metric));
}

/* The tables have no series, so the metrics of the failure stand for them. */
static void add_metrics_of_series(Topic *topic, const Page *page, const char *series)
{
    const MetricName *declared = measure_find(series);
    if (declared && metric_is_reach(declared)) {
        if (plot_metric_extent(page->samples, HEADLINE_BEFORE).least < 1)
            add_metric(topic, page, HEADLINE_BEFORE);
        add_metric(topic, page, headline_metric(page->samples));
        add_metric(topic, page, HEADLINE_AFTER);
        add_metric(topic, page, HEADLINE_END);
        add_metric(topic, page, HEADLINE_INTERRUPTION);
    } else if (declared && metric_is_delivery_latency(declared)) {
        add_metric(topic, page, headline_latency(page->samples));
    }
}

static void add_metrics_of_figure(Topic *topic, const Page *page, const ReportFigure *figure)
{
    const PlotEntry *entry = figure->entry;
    const GPtrArray *shown = figure->sheet->metrics;
    if (entry->make == plot_distribution || entry->make == plot_box) {
        if (g_strcmp0(entry->x, "latency") == 0)
            add_metric(topic, page, "latency_p50_ms");
    } else if (entry->make == plot_interruption) {
        add_metric(topic, page, HEADLINE_INTERRUPTION);
    } else if (entry->make == plot_time) {
        for (guint i = 0; i < shown->len; i++)
            add_metrics_of_series(topic, page, shown->pdata[i]);
        if (entry->rank == PLOT_MAIN && !topic->metrics->len && work_is_measured(page->samples))
            add_metric(topic, page, *work_metrics(page->samples));
    } else if (entry->make == plot_summary || plot_shows_means(&(PlotAsk){ .make = entry->make })) {
        for (guint i = 0; i < shown->len; i++)
            add_metric(topic, page, shown->pdata[i]);
    }
}

/* ---- rows ---- */

static void add_row(GArray *rows, const Samples *samples, guint variant, guint point)
{
    RowId row = { .variant = variant, .point = sweep_original(samples, variant, point) };
    for (guint i = 0; i < rows->len; i++)
        if (g_array_index(rows, RowId, i).variant == row.variant && g_array_index(rows, RowId, i).point == row.point)
            return;
    g_array_append_val(rows, row);
}

static void add_rows_of_figure(Topic *topic, const Samples *samples, const ReportFigure *figure)
{
    const GArray *cells = figure->sheet->cells;
    PlotMaker *make = figure->entry->make;
    bool has_curves = figure->sheet->has_swept_axis && (make == plot_summary || make == plot_sweep);

    const PlotCell *previous = NULL;
    for (guint i = 0; i < cells->len; i++) {
        const PlotCell *cell = &g_array_index(cells, PlotCell, i);
        if (*cell->set && make != plot_summary) /* the main tables cover all nodes */
            continue;

        if (has_curves && (!previous || previous->panel != cell->panel || previous->curve != cell->curve))
            g_ptr_array_add(topic->curves, rows_new());
        add_row(has_curves ? topic->curves->pdata[topic->curves->len - 1] : topic->first, samples, cell->variant,
                cell->point);
        previous = cell;
    }

    for (guint c = 0; c < topic->curves->len; c++) {
        const GArray *curve = topic->curves->pdata[c];
        RowId first = g_array_index(curve, RowId, 0);
        RowId last = g_array_index(curve, RowId, curve->len - 1);
        add_row(topic->first, samples, first.variant, first.point);
        add_row(topic->last, samples, last.variant, last.point);
    }
}

/* ---- between the ends of a curve ---- */

static JudgedCell cell_of_curve(const Samples *samples, const GArray *curve, guint i, const char *metric)
{
    RowId row = g_array_index(curve, RowId, i);
    return cell_judge(samples, row.variant, row.point, metric);
}

/* True if `low` is at least a tenth smaller than `high`, and their intervals do not overlap. */
static bool is_clearly_below(JudgedCell low, JudgedCell high)
{
    bool is_marked = *summary_symbols(low.marks | high.marks) != '\0';
    return !is_marked && low.estimate.value < 0.9 * high.estimate.value && !(low.estimate.high >= high.estimate.low);
}

/* Returns the place of the curve's minimum, or else maximum, if it differs clearly from both ends; else 0. */
static guint find_turn(const Samples *samples, const GArray *curve, const char *metric, bool is_minimum)
{
    guint found = 0;
    JudgedCell first = cell_of_curve(samples, curve, 0, metric);
    JudgedCell turn = first;
    for (guint i = 1; i < curve->len; i++) {
        JudgedCell cell = cell_of_curve(samples, curve, i, metric);
        if (is_minimum ? cell.estimate.value < turn.estimate.value : cell.estimate.value > turn.estimate.value) {
            turn = cell;
            found = i;
        }
    }

    JudgedCell last = cell_of_curve(samples, curve, curve->len - 1, metric);
    if (is_minimum)
        return is_clearly_below(turn, first) && is_clearly_below(turn, last) ? found : 0;
    return is_clearly_below(first, turn) && is_clearly_below(last, turn) ? found : 0;
}

/* Two similar ends would suggest a flat curve. */
static void state_turns(ValueText *text, const Topic *topic, const char *metric, bool is_minimum)
{
    const Samples *samples = text->page->samples;
    g_autoptr(GArray) rows = rows_new();
    for (guint c = 0; c < topic->curves->len; c++) {
        const GArray *curve = topic->curves->pdata[c];
        guint place = find_turn(samples, curve, metric, is_minimum);
        if (place)
            g_array_append_val(rows, g_array_index(curve, RowId, place));
    }

    text->rows = rows;
    text->names_setting = false;
    values_state_as(text, wording_of(text, metric), is_minimum ? "has a minimum of" : "has a maximum of");
    text->rows = NULL;
}

/* A curve is shorter than its axis if the outer rows have no value, as a latency without any delivery. */
static void state_inner_ends(ValueText *text, const Topic *topic, const char *metric, bool is_left)
{
    const Samples *samples = text->page->samples;
    g_autoptr(GArray) rows = rows_new();
    for (guint c = 0; c < topic->curves->len; c++) {
        const GArray *curve = topic->curves->pdata[c];
        for (guint i = 0; i < curve->len; i++) {
            guint place = is_left ? i : curve->len - 1 - i;
            if (isnan(cell_of_curve(samples, curve, place, metric).estimate.value))
                continue;

            RowId row = g_array_index(curve, RowId, place);
            if (i > 0)
                add_row(rows, samples, row.variant, row.point);
            break;
        }
    }

    text->rows = rows;
    text->names_setting = false;
    values_state(text, wording_of(text, metric));
    text->rows = NULL;
}

/* ---- text ---- */

/* A metric that is equal in all rows gets one sentence for the whole sweep. */
static void state_equal_metrics(ValueText *text, const Topic *topic)
{
    text->rows = topic->last;
    for (guint i = 0; i < topic->metrics->len; i++)
        values_state_if_equal(text, wording_of(text, topic->metrics->pdata[i]));
}

static void state_rows(ValueText *text, const Topic *topic, const GArray *rows)
{
    text->rows = rows;
    text->names_setting = false;
    for (guint i = 0; i < topic->metrics->len; i++)
        values_state(text, wording_of(text, topic->metrics->pdata[i]));
}

static void end_paragraph(ValueText *text)
{
    values_give_reasons(text);
    if (text->sentences)
        passage_next_paragraph(text->passage);
    text->sentences = 0;
}

static void state_topic(const Page *page, Passage *passage, const Topic *topic)
{
    g_autoptr(GPtrArray) reasons = g_ptr_array_new();
    ValueText text = { .page = page, .passage = passage, .reasons = reasons, .adds_misses = topic->has_misses };
    page->text->last_cited = 0;
    if (topic->last->len)
        state_equal_metrics(&text, topic);

    guint general = text.sentences;
    state_rows(&text, topic, topic->first);
    if (text.sentences > general + 1)
        end_paragraph(&text);
    state_rows(&text, topic, topic->last);

    for (guint i = 0; i < topic->metrics->len; i++) {
        state_inner_ends(&text, topic, topic->metrics->pdata[i], true);
        state_inner_ends(&text, topic, topic->metrics->pdata[i], false);
        state_turns(&text, topic, topic->metrics->pdata[i], true);
        state_turns(&text, topic, topic->metrics->pdata[i], false);
    }
    end_paragraph(&text);
}

void page_describe_figure(const Page *page, Passage *passage, const ReportFigure *figure)
{
    g_auto(Topic) topic = topic_new();
    topic.has_misses = figure->entry->has_misses;
    add_metrics_of_figure(&topic, page, figure);
    if (topic.metrics->len)
        add_rows_of_figure(&topic, page->samples, figure);

    const PlotEntry *entry = figure->entry;
    if (entry->rank == PLOT_MAIN && entry->make == plot_time && g_str_equal(entry->y, WORK_RATE))
        page_state_recovery(page, passage, topic.first);
    state_topic(page, passage, &topic);
    if (entry->rank != PLOT_FURTHER)
        page_state_extremes(passage, figure);
}

static void add_main_metrics(Topic *topic, const Page *page)
{
    const Samples *samples = page->samples;
    add_metric(topic, page, headline_metric(samples));
    add_metric(topic, page, HEADLINE_INTERRUPTION);
    add_metric(topic, page, headline_latency(samples));
    add_metric(topic, page, headline_cost(samples));
    if (!work_is_measured(samples))
        return;

    for (const char *const *metric = work_metrics(samples); *metric; metric++)
        add_metric(topic, page, *metric);
    add_metric(topic, page, "consumer_duplicates");
}

void page_state_other_findings(const Page *page, Passage *passage)
{
    const Samples *samples = page->samples;
    if (samples->keys->len > 1)
        return;

    g_auto(Topic) topic = topic_new();
    add_main_metrics(&topic, page);
    for (guint i = topic.metrics->len; i-- > 0;)
        if (values_are_stated(page, topic.metrics->pdata[i]))
            g_ptr_array_remove_index(topic.metrics, i);

    guint points = samples->points->len;
    bool has_ends = points > 1 && !plot_key_is_names(sweep_key(samples, 0));
    for (guint v = 0; v < samples->variants->len; v++) {
        for (guint p = 0; p < (has_ends ? 1 : points); p++)
            add_row(topic.first, samples, v, samples->order[p]);
        if (has_ends)
            add_row(topic.last, samples, v, samples->order[points - 1]);
    }
    state_topic(page, passage, &topic);
}
