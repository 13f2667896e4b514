/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/summary/listing.h"

#include <string.h>

#include "core/each.h"
#include "report/format/layout.h"
#include "report/summary/blocks.h"
#include "report/summary/goals.h"
#include "report/summary/summary_private.h"
#include "report/traffic.h"

typedef struct {
    Document *document;
    Summary summary; /* has only rows, and an owner */
    guint marks;     /* of the tables so far */
} Listing;

/* How a table with a row per metric looks. */
typedef struct {
    guint variants; /* it shows the first ones */
    bool has_names; /* otherwise, words name the rows */
    bool has_intervals;
} ListLayout;

static Listing listing_begin(Owner *owner, Document *document, const Samples *samples, guint max_rows)
{
    Summary summary = { .samples = samples,
                        .rows = owner_take(owner, summary_select_rows(samples, max_rows)),
                        .merges_rows = summary_distinct_rows(samples) < row_count(samples),
                        .owner = owner };

    /* These two concern the headline, and are told beside it or on standard error. */
    return (Listing){ document, summary, .marks = 1U << MARK_FEW_RUNS | 1U << MARK_LOAD_UNCHECKED };
}

/* Returns a SummaryColumn * for each metric.  Free the array. */
static GPtrArray *columns_of(const Listing *listing, const guint *metrics, guint count, guint options)
{
    GPtrArray *columns = g_ptr_array_new();
    for (guint i = 0; i < count; i++) {
        const char *metric = samples_metric(listing->summary.samples, metrics[i]);
        g_ptr_array_add(columns, column_of_metric(&listing->summary, metric, options));
    }
    return columns;
}

static void add_with_notes(Listing *listing, const char *title, Table *table, const GPtrArray *columns)
{
    g_autoptr(GPtrArray) footnotes = notices_new();
    columns_explain(&listing->summary, columns, &listing->marks, footnotes);
    table_add_notes(table, footnotes);
    document_table(listing->document, title, table);
}

/* ---- a table per metric ---- */

/* Where each run is a single trial, equal runs are likely, and "same in all runs" would hide a wide interval. */
static void explain_equal_trials(Table *table, const Summary *summary, guint metric)
{
    const Samples *samples = summary->samples;
    const char *name = samples_metric(samples, metric);
    const Estimate *widest = NULL;
    FOR_ITEMS (const SummaryRow, row, summary->rows) {
        JudgedCell shown = cell_judge(samples, row->id, name);
        const CellEstimates *cell = samples_cell(samples, row->id, metric);
        bool shows_interval = shown.estimate.low < shown.estimate.high;
        if (!cell_has_equal_runs(&shown) || shows_interval || shown.estimate.cut ||
            cell->trials != (double)cell->mean.count)
            continue;
        if (cell->mean.high - cell->mean.low > (widest ? widest->high - widest->low : 0))
            widest = &cell->mean;
    }
    if (!widest)
        return;

    g_auto(CellText) text = value_cell(widest, cell_scale(samples, name), "");
    table_note(table, "",
               "A run gives only a yes or a no, so %s in all %zu runs still has a confidence interval of %s.",
               text.value, widest->count, text.interval);
}

static void add_metric_table(Listing *listing, guint metric)
{
    g_autoptr(GPtrArray) columns = columns_of(listing, &metric, 1, COLUMN_INTERVALS);
    SummaryColumn *column = columns->pdata[0];
    g_autofree char *title = g_strconcat(column->metric, ": ", column->heading, NULL);
    column_rename(column, NULL, column->has_intervals ? "" : "value");

    Table *table = summary_make_table(&listing->summary, columns);
    if (measure_is_pooled(column->metric) && listing->summary.samples->replications > 1)
        table_note(table, "", MEASURE_POOLED_LEGEND);
    explain_equal_trials(table, &listing->summary, metric);
    add_with_notes(listing, title, table, columns);
}

static void add_each_once(Listing *listing, const GArray *chosen)
{
    g_autoptr(GHashTable) added = g_hash_table_new(NULL, NULL);
    FOR_ITEMS (const guint, metric, chosen)
        if (g_hash_table_add(added, GUINT_TO_POINTER(*metric)))
            add_metric_table(listing, *metric);

    if (listing->summary.samples->variants->len > 1)
        document_closing(listing->document, "'banyan compare' with the same --metric tests the differences.");
}

/* ---- a row per metric ---- */

/* Only a single column of values leaves room for both name and words. */
static bool has_meanings(ListLayout layout)
{
    return layout.has_names && layout.variants == 1 && !layout.has_intervals;
}

static Table *list_new(const Summary *summary, ListLayout layout)
{
    Table *table = table_new("");
    table_add_column(table, (TableColumn){ .align = 'l', .is_prose = !layout.has_names }, "metric");

    const char *alone = layout.has_intervals ? "mean" : "value";
    for (guint i = 0; i < layout.variants; i++) {
        guint variant = summary_row(summary, i)->id.variant;
        g_autofree char *label = layout_variant(samples_label(summary->samples, variant), variant);
        table_column(table, 'r', layout.variants > 1 ? label : alone, "");
        if (layout.has_intervals)
            table_column(table, 'l', cell_interval_heading(summary->samples), "");
    }

    if (has_meanings(layout))
        table_add_column(table, (TableColumn){ .align = 'l', .is_prose = true }, "meaning");
    return table;
}

static void add_list_row(Table *table, const Summary *summary, const SummaryColumn *column, ListLayout layout)
{
    const char *unit = cell_scale(summary->samples, column->metric).unit;
    g_autofree char *name = *unit ? g_strdup_printf("%s (%s)", column->metric, unit) : g_strdup(column->metric);
    table_add(table, layout.has_names ? name : column->heading);

    for (guint i = 0; i < layout.variants; i++) {
        SummaryCell cell = *summary_cell(column, i);
        g_autofree char *marks = g_strconcat(cell.mark, summary_symbols(summary_row(summary, i)->marks), NULL);
        cell.mark = cell.is_empty ? "" : marks;
        table_add_value(table, &cell, layout.has_intervals);
    }

    if (has_meanings(layout))
        table_take(table, column_heading(summary->samples, column->metric));
}

static void add_list(Listing *listing, const char *title, const GArray *metrics, ListLayout layout)
{
    if (!metrics->len)
        return;

    guint options = layout.has_intervals ? COLUMN_INTERVALS : 0;
    g_autoptr(GPtrArray) columns = columns_of(listing, &g_array_index(metrics, guint, 0), metrics->len, options);
    Table *table = list_new(&listing->summary, layout);
    for (guint i = 0; i < columns->len; i++)
        add_list_row(table, &listing->summary, columns->pdata[i], layout);
    add_with_notes(listing, title, table, columns);
}

/* True if all runs of all rows have one value, which no mark qualifies. */
static bool is_constant(const Samples *samples, guint metric)
{
    Range means = samples_range(samples, samples_metric(samples, metric));
    if (means.min != means.max)
        return false;

    FOR_ROWS (row, samples) {
        Estimate runs = samples_mean(samples, row, metric);
        if (runs.least != runs.most || cell_judge(samples, row, samples_metric(samples, metric)).marks)
            return false;
    }
    return true;
}

/* Such a value stands for all rows, so the marks of one do not apply. */
static void add_constants(const Listing *listing, const GArray *metrics)
{
    Listing first = { listing->document, listing->summary, 0 };
    first.summary.rows = owner_take(first.summary.owner, g_array_new(FALSE, TRUE, sizeof(SummaryRow)));
    g_array_set_size(first.summary.rows, 1);

    add_list(&first, "Metrics with the same value in every run", metrics, (ListLayout){ 1, .has_names = true });
}

static void add_all(Listing *listing, const GArray *chosen)
{
    const Samples *samples = listing->summary.samples;
    bool has_several_runs = samples->replications > 1 || row_count(samples) > 1;
    g_autoptr(GArray) varying = g_array_new(FALSE, FALSE, sizeof(guint));
    g_autoptr(GArray) of_parts = g_array_new(FALSE, FALSE, sizeof(guint));
    g_autoptr(GArray) constant = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint i = 0; i < chosen->len; i++) {
        guint metric = g_array_index(chosen, guint, i);
        if (has_several_runs && is_constant(samples, metric))
            g_array_append_val(constant, metric);
        else if (samples->points->len > 1)
            add_metric_table(listing, metric);
        else if (strchr(samples_metric(samples, metric), '['))
            g_array_append_val(of_parts, metric);
        else
            g_array_append_val(varying, metric);
    }

    ListLayout layout = { .variants = samples->variants->len, .has_names = true };
    layout.has_intervals = layout.variants == 1 && samples->replications > 1;
    add_list(listing, "Metrics", varying, layout);
    add_list(listing, "Metrics of single sections", of_parts, layout);
    add_constants(listing, constant);

    traffic_add_to_document(listing->document, samples);
    document_closing(listing->document, "For single metrics with their intervals, use --metric NAME,NAME.");
    document_closing(listing->document, "'banyan explain NAME' defines a metric.");
}

Document *listing_document(const Samples *samples, const GArray *chosen, const Goals *goals, bool is_complete)
{
    Document *document = document_new();
    setup_add_to_document(document, samples);

    g_autoptr(Owner) owner = owner_new();
    Listing listing = listing_begin(owner, document, samples, G_MAXUINT);
    if (is_complete)
        add_all(&listing, chosen);
    else
        add_each_once(&listing, chosen);

    goals_add_table(document, goals);
    return document;
}

void listing_add_means(Document *document, const Samples *samples, const GArray *chosen, const char *title)
{
    enum { MAX_SIDE_BY_SIDE = 4 }; /* variants */
    g_autoptr(Owner) owner = owner_new();
    Listing listing = listing_begin(owner, document, samples, SUMMARY_MAX_ROWS);
    if (samples->points->len == 1 && samples->variants->len <= MAX(chosen->len, MAX_SIDE_BY_SIDE)) {
        add_list(&listing, title, chosen, (ListLayout){ .variants = samples->variants->len });
        return;
    }

    g_autoptr(GPtrArray) columns = columns_of(&listing, &g_array_index(chosen, guint, 0), chosen->len, 0);
    add_with_notes(&listing, title, summary_make_table(&listing.summary, columns), columns);
}
