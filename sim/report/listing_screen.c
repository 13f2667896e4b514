/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The screens of --metric and --all.  Each metric has its name beside it, which [plot], [expect] and --metric need. */
#include <string.h>

#include "report/format/layout.h"
#include "report/format/rounding.h"
#include "report/judge/comparison.h"
#include "report/judge/survivor_bias.h"
#include "report/listing.h"
#include "report/summary/blocks.h"
#include "report/traffic.h"

typedef struct {
    const Samples *samples;
    Document *document;
    GPtrArray *footnotes; /* ResultNotice * */
    guint marks;          /* of all cells so far */
    bool has_intervals;
} Listing;

/* ---- cells ---- */

/* Shares always get a range, which needs no parentheses in a column of its own.  Free the text. */
static char *interval_text(const Printed *printed, const char *metric)
{
    bool is_symmetric = printed->around && !measure_is_share(metric);
    g_autoptr(GString) text = g_string_new(is_symmetric ? printed->around : printed->range);
    g_string_replace(text, "± ", "±", 1);
    return rounded_with_commas(g_strstrip(g_strdelimit(text->str, "()", ' ')));
}

static void add_mean(Listing *listing, Table *table, guint variant, guint point, guint metric, Scale scale)
{
    const Samples *samples = listing->samples;
    const char *name = samples_metric(samples, metric);
    JudgedCell cell = cell_judge(samples, variant, point, name);
    g_auto(Printed) printed = listing->has_intervals ? listing_value(samples, variant, point, metric, scale)
                                                     : listing_bare_value(samples, variant, point, metric, scale);

    g_autofree char *number = rounded_with_commas(printed.number);
    table_add_marked(table, number, cell_symbols(samples, variant, point, &cell, &listing->marks));
    if (!listing->has_intervals)
        return;

    if (cell.estimate.exact) {
        table_add(table, "exact");
    } else if (cell_has_equal_runs(&cell)) {
        table_add(table, equal_runs_text(cell.estimate.count));
        if (!listing->footnotes->len)
            equal_runs_explain(samples, name, listing->footnotes);
    } else {
        table_take(table, interval_text(&printed, name));
    }
}

static const char *difference_symbols(const Samples *samples, guint variant, guint point, guint metric)
{
    Finding finding = comparison_finding(DIFFERENCE_REPORTED, samples, variant, 0, point, metric);
    return finding_why_empty(&finding) ? "" : summary_symbols(finding.marks);
}

static void add_difference(const Listing *listing, Table *table, guint variant, guint point, guint metric, Scale scale)
{
    g_auto(Printed) printed = variant ? listing_difference(listing->samples, variant, point, metric, scale)
                                      : printed_alone(g_strdup("baseline"));
    g_autofree char *number = rounded_with_commas(printed.number);
    table_add_marked(table, number, variant ? difference_symbols(listing->samples, variant, point, metric) : "");
    if (listing->has_intervals)
        table_take(table, interval_text(&printed, samples_metric(listing->samples, metric)));
}

/* `group` may be "". */
static void add_mean_columns(const Listing *listing, Table *table, const char *group)
{
    if (!listing->has_intervals) {
        table_column(table, 'r', *group ? group : "value", "");
        return;
    }

    table_column(table, 'r', group, "mean");
    table_column(table, 'l', group, SUMMARY_INTERVAL_HEADING);
}

/* ---- tables ---- */

static Table *metric_table_new(const Listing *listing)
{
    const Samples *samples = listing->samples;
    Table *table = table_with_row_labels(samples);
    add_mean_columns(listing, table, "");

    g_autofree char *difference = g_strdup_printf("difference to \"%s\"", samples_label(samples, 0));
    if (samples->variants->len > 1)
        add_mean_columns(listing, table, difference);
    return table;
}

/* Adds a table with a row for each sweep point and variant. */
static void add_metric_table(Listing *listing, guint metric)
{
    const Samples *samples = listing->samples;
    guint variants = samples->variants->len;
    Scale scale = listing_scale(samples, metric);

    Table *table = metric_table_new(listing);
    for (guint i = 0; i < samples->points->len * variants; i++) {
        guint variant = i % variants;
        guint point = samples->order[i / variants];
        for (guint k = 0; k < samples->keys->len; k++)
            table_add(table, sweep_value(samples, point, k)->text);
        if (variants > 1)
            table_take(table, layout_variant(samples_label(samples, variant), variant));

        add_mean(listing, table, variant, point, metric, scale);
        if (variants > 1)
            add_difference(listing, table, variant, point, metric, scale);
    }

    g_autofree char *heading = listing_heading(samples, metric, scale);
    g_autofree char *title = g_strconcat(samples_metric(samples, metric), ": ", heading, NULL);
    document_table(listing->document, title, table);
    if (variants > 1)
        document_note(listing->document, "",
                      "The differences compare the runs in pairs. Percentages differ in percentage points.");
}

/* Adds a table with a row for each of these metrics, at the first sweep point and for the first `variants` variants.
 * Only a single column of values leaves room for the metrics in words. */
static void add_list(Listing *listing, const char *title, const GArray *metrics, guint variants)
{
    const Samples *samples = listing->samples;
    if (!metrics->len)
        return;

    Table *table = table_new("");
    table_column(table, 'l', "metric", "");
    for (guint v = 0; v < variants; v++) {
        g_autofree char *label = layout_variant(samples_label(samples, v), v);
        add_mean_columns(listing, table, variants > 1 ? label : "");
    }
    bool has_words = variants == 1 && !listing->has_intervals;
    if (has_words)
        table_add_column(table, (TableColumn){ .align = 'l', .is_prose = true }, "meaning");

    for (guint i = 0; i < metrics->len; i++) {
        guint metric = g_array_index(metrics, guint, i);
        const char *name = samples_metric(samples, metric);
        Scale scale = listing_scale(samples, metric);

        table_take(table, *scale.unit ? g_strdup_printf("%s (%s)", name, scale.unit) : g_strdup(name));
        for (guint v = 0; v < variants; v++)
            add_mean(listing, table, v, 0, metric, scale);
        if (has_words)
            table_take(table, listing_heading(samples, metric, (Scale){ .unit = "" }));
    }
    document_table(listing->document, title, table);
}

/* True if all runs of all rows have one value, which no mark qualifies. */
static bool is_constant(const Samples *samples, guint metric)
{
    double least, most;
    if (!samples_extremes(samples, metric, &least, &most) || least != most)
        return false;

    for (guint v = 0; v < samples->variants->len; v++)
        for (guint p = 0; p < samples->points->len; p++)
            if (cell_judge(samples, v, p, samples_metric(samples, metric)).marks)
                return false;
    return true;
}

static void add_all(Listing *listing, const GArray *chosen)
{
    const Samples *samples = listing->samples;
    bool has_several_runs = listing->has_intervals || samples->variants->len * samples->points->len > 1;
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

    listing->has_intervals &= samples->variants->len == 1;
    add_list(listing, "Metrics", varying, samples->variants->len);
    add_list(listing, "Metrics of single sections", of_parts, samples->variants->len);
    listing->has_intervals = false;
    add_list(listing, "Metrics with the same value in every run", constant, 1);

    traffic_add_to_document(listing->document, samples);
    document_closing(listing->document, "For single metrics with intervals and differences, use --metric NAME,NAME.");
    document_closing(listing->document, "'banyan explain NAME' defines a metric.");
}

static void add_each_once(Listing *listing, const GArray *chosen)
{
    g_autoptr(GHashTable) added = g_hash_table_new(NULL, NULL);
    for (guint i = 0; i < chosen->len; i++) {
        guint metric = g_array_index(chosen, guint, i);
        if (g_hash_table_add(added, GUINT_TO_POINTER(metric)))
            add_metric_table(listing, metric);
    }
}

/* Returns the marks of the metrics that leave out too little to have a caveat of their own. */
static guint marks_without_caveat(const Samples *samples, const GArray *chosen)
{
    guint marks = 0;
    for (guint i = 0; i < chosen->len; i++) {
        const char *metric = samples_metric(samples, g_array_index(chosen, guint, i));
        if (caveat_of(samples, metric))
            continue;

        for (guint v = 0; v < samples->variants->len; v++)
            for (guint p = 0; p < samples->points->len; p++)
                marks |= cell_judge(samples, v, p, metric).marks;
    }
    return marks;
}

static void add_notes(Listing *listing, const GArray *chosen)
{
    const Samples *samples = listing->samples;
    if (samples_pools_any(samples, chosen))
        notices_add(listing->footnotes, NOTICE_FOOTNOTE, MEASURE_POOLED_LEGEND);

    g_auto(GStrv) caveats = caveat_list(samples, chosen);
    for (char **text = caveats; *text; text++)
        notices_add(listing->footnotes, NOTICE_FOOTNOTE, "%s", *text)->mark =
            summary_symbols(listing->marks & MARKS_PARTIAL);

    /* The caveats are more precise than the general footnotes, and standard error has the other two. */
    guint explained = MARKS_PARTIAL & ~marks_without_caveat(samples, chosen);
    explained |= 1U << MARK_FEW_RUNS | 1U << MARK_LOAD_UNCHECKED;
    marks_explain(samples, listing->marks & ~explained, listing->footnotes);
    notices_add_to_document(listing->document, listing->footnotes);
}

Document *listing_document(const Samples *samples, const GArray *chosen, const GArray *verdicts, bool is_complete)
{
    g_autoptr(GPtrArray) footnotes = notices_new();
    Listing listing = { samples, document_new(), footnotes, .has_intervals = samples->replications > 1 };
    setup_add_to_document(listing.document, samples);

    if (is_complete)
        add_all(&listing, chosen);
    else
        add_each_once(&listing, chosen);

    if (verdicts && verdicts->len)
        document_table(listing.document, "Expectations", listing_verdicts(verdicts));
    add_notes(&listing, chosen);
    return listing.document;
}
