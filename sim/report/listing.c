/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/listing.h"

#include <math.h>

#include "report/format/notice.h"
#include "report/format/prose.h"
#include "report/format/rounding.h"
#include "report/judge/cell.h"
#include "report/judge/comparison.h"
#include "report/judge/expectation.h"
#include "report/judge/survivor_bias.h"
#include "report/format/layout.h"
#include "report/stored/sweep.h"

/* The contents and the style of a table. */
typedef struct {
    const Samples *samples;
    bool differences;           /* true: show differences to the first variant; false: show mean values */
    TableStyle style;
    guint first, end;           /* the variants of its columns */
} Sheet;

Scale listing_scale(const Samples *samples, guint metric)
{
    double most = 0;
    for (guint i = 0; i < samples->variants->len * samples->points->len; i++)
        most = fmax(most, samples_mean(samples, i / samples->points->len, i % samples->points->len, metric).most);
    return measure_scale(samples_metric(samples, metric), most);
}

/* Rounds a value to four significant digits if it has no confidence interval. */
static Estimate rounded(Estimate estimate, bool is_share)
{
    bool exact = estimate_half_width(&estimate) == 0 || estimate.count < 2;
    if (!exact || estimate.value == round(estimate.value) || !isfinite(estimate.value)) return estimate;
    int places = 3 - (int)floor(log10(fabs(estimate.value)));
    double unit = pow(10, -places), value = round(estimate.value / unit) * unit;
    if (is_share && percent_target_crossed(estimate.value, places))
        value -= unit;
    estimate.value = estimate.low = estimate.high = value;
    return estimate;
}

char *listing_heading(const Samples *samples, guint metric, Scale scale)
{
    g_autofree char *label = measure_heading(samples_metric(samples, metric), scale);
    return g_strconcat(label, cell_is_median(samples, samples_metric(samples, metric)) ? ", median" : "", NULL);
}

static Printed printed_estimate(const char *metric, Estimate estimate, Scale scale)
{
    bool is_share = measure_is_share(metric);
    Estimate value = rounded(digits_scaled(estimate, scale.factor), is_share);
    return is_share ? digits_share(&value) : digits_printed(&value);
}

Printed listing_value(const Samples *samples, guint variant, guint point, guint metric, Scale scale)
{
    const char *name = samples_metric(samples, metric);
    JudgedCell cell = cell_judge(samples, variant, point, name);
    if (cell.marks & 1U << MARK_NO_VALUE)
        return printed_alone(g_strdup(cell_why_empty(samples, variant, point, name)));

    return printed_estimate(name, cell.estimate, scale);
}

Printed listing_bare_value(const Samples *samples, guint variant, guint point, guint metric, Scale scale)
{
    const char *name = samples_metric(samples, metric);
    JudgedCell cell = cell_judge(samples, variant, point, name);
    if (cell.marks & 1U << MARK_NO_VALUE)
        return listing_value(samples, variant, point, metric, scale);

    cell.estimate.low = cell.estimate.high = cell.estimate.value;
    return printed_estimate(name, cell.estimate, scale);
}

Printed listing_difference(const Samples *samples, guint variant, guint point, guint metric, Scale scale)
{
    Finding finding = comparison_finding(DIFFERENCE_REPORTED, samples, variant, 0, point, metric);
    if (finding_why_empty(&finding))
        return printed_alone(g_strdup(finding_why_empty(&finding)));

    Estimate difference = rounded(finding_difference(&finding, scale.factor), false);
    return digits_signed(&difference, -1);
}

static void add_value(const Samples *samples, Table *table, guint variant, guint point, guint metric, Scale scale)
{
    const char *name = samples_metric(samples, metric);
    JudgedCell cell = cell_judge(samples, variant, point, name);
    if (!measure_is_share(name) || !cell_has_equal_runs(&cell)) {
        table_printed(table, listing_value(samples, variant, point, metric, scale), "");
        return;
    }

    g_auto(Printed) printed = listing_value(samples, variant, point, metric, scale);
    g_autofree char *runs = g_strdup_printf("(%s)", equal_runs_text(cell.estimate.count));
    table_add_pair(table, printed.number, runs);
}

static void add_cells(const Sheet *sheet, Table *table, guint point, guint metric, Scale scale)
{
    for (guint v = sheet->first; v < sheet->end; v++) {
        if (sheet->differences)
            table_printed(table, listing_difference(sheet->samples, v, point, metric, scale), "");
        else
            add_value(sheet->samples, table, v, point, metric, scale);
    }
}

/* Starts a table with one column per variant. */
static Table *start(const Sheet *sheet, const char *corner)
{
    Table *table = table_new("");
    table_column(table, 'l', corner, "");
    for (guint v = sheet->first; v < sheet->end; v++)
        table_column(table, 'r', samples_label(sheet->samples, v), "");
    return table;
}

/* Writes a table with a row per metric.  If there is a sweep, writes a table per metric, with a row per setting. */
static void write_part(const Sheet *sheet, const GArray *chosen, GString *out)
{
    const Samples *samples = sheet->samples;
    bool swept = samples->points->len > 1;
    Table *table = NULL;
    for (guint i = 0; i < chosen->len; i++) {
        guint m = g_array_index(chosen, guint, i);
        Scale scale = listing_scale(samples, m);
        g_autofree char *heading = sheet->differences ? measure_heading(samples_metric(samples, m), scale)
                                                      : listing_heading(samples, m, scale);
        if (!table) table = start(sheet, swept ? heading : "");
        for (guint p = 0; p < samples->points->len; p++) {
            table_take(table, swept ? sweep_phrase(samples, samples->order[p]) : g_strdup(heading));
            add_cells(sheet, table, samples->order[p], m, scale);
        }
        if (!swept && i + 1 < chosen->len) continue;
        prose_table(g_steal_pointer(&table), sheet->style, out);
    }
}

static void write_sheet(Sheet *sheet, const GArray *chosen, GString *out)
{
    enum { PAPER_COLUMNS = 6 };
    guint variants = sheet->samples->variants->len;
    for (sheet->first = sheet->differences; sheet->first < variants; sheet->first = sheet->end) {
        sheet->end = sheet->style == TABLE_LATEX ? MIN(sheet->first + PAPER_COLUMNS, variants) : variants;
        write_part(sheet, chosen, out);
    }
}

Table *listing_verdicts(const GArray *verdicts)
{
    Table *table = table_new("llrll");
    table_row(table, "expectation", "metric", "value", "expected", "result", NULL);
    for (guint i = 0; i < verdicts->len; i++) {
        const Verdict *verdict = &g_array_index(verdicts, Verdict, i);
        table_add(table, verdict->expect->name);
        g_autofree char *label = measure_label(verdict->expect->metric);
        const char *against = verdict->expect->against;
        table_take(table, against ? g_strdup_printf("%s, difference to %s", label, against) : g_steal_pointer(&label));
        double observed = expectation_rounded(verdict->expect, verdict->observed, 6);
        table_take(table, isnan(observed) ? g_strdup("no value") : digits_format("%.15g", observed));
        table_take(table, expectation_text(verdict->expect));
        table_add(table, verdict->holds ? "holds" : "fails");
    }
    return table;
}

static void write_equal_runs(const Samples *samples, const GArray *chosen, TableStyle style, GString *out)
{
    g_autoptr(GPtrArray) footnotes = notices_new();
    for (guint i = 0; i < chosen->len && !footnotes->len; i++) {
        const char *metric = samples_metric(samples, g_array_index(chosen, guint, i));
        if (measure_is_share(metric))
            equal_runs_explain(samples, metric, footnotes);
    }
    if (footnotes->len)
        prose_paragraph(((const ResultNotice *)footnotes->pdata[0])->text, style, out);
}

char *listing_text(const Samples *samples, const GArray *chosen, const GArray *verdicts, TableStyle style)
{
    Sheet sheet = { .samples = samples, .style = style };
    GString *out = g_string_new("");
    g_autofree char *mean = g_strdup_printf("Mean of %s with its 95 %% confidence interval",
                                            run_count_text(run_count_of_all(samples, NULL)));
    g_autofree char *runs = g_strdup_printf("%s; seed %" G_GUINT64_FORMAT ".", samples->replications > 1 ? mean :
                                            "One run, so there is no confidence interval", samples->seed);
    prose_begin(samples->title, style, out);
    write_sheet(&sheet, chosen, out);
    if (samples->variants->len > 1) {
        g_autofree char *text = g_strdup_printf("Differences to %s, paired by replication:",
                                                samples_label(samples, 0));
        prose_paragraph(text, style, out);
        sheet.differences = true;
        write_sheet(&sheet, chosen, out);
    }
    if (verdicts && verdicts->len) prose_table(listing_verdicts(verdicts), style, out);
    g_auto(GStrv) caveats = caveat_list(samples, chosen);
    for (char **caveat = caveats; *caveat; caveat++) prose_paragraph(*caveat, style, out);
    write_equal_runs(samples, chosen, style, out);
    if (samples_pools_any(samples, chosen))
        prose_paragraph(MEASURE_POOLED_LEGEND, style, out);
    prose_paragraph(runs, style, out);
    prose_end(style, out);
    return g_string_free(out, FALSE);
}
