/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/summary/blocks.h"

#include "core/metric_text.h"
#include "report/answer/answer.h"
#include "report/answer/doubts.h"
#include "report/format/layout.h"
#include "report/stored/account.h"
#include "report/stored/headline.h"
#include "report/stored/final_losses.h"
#include "report/stored/plugins.h"
#include "report/stored/settings.h"
#include "report/summary/goals.h"
#include "report/setup/setup.h"
#include "report/stored/sweep_mean.h"
#include "report/traffic.h"
#include "scenario/ini.h"

static void add_fields(Document *document, const GPtrArray *fields)
{
    FOR_POINTERS (const SetupField, field, fields) {
        if (field->name)
            document_named_field(document, field->label, field->name, field->text);
        else
            document_field(document, field->label, "%s", field->text);
    }
}

void setup_add_fields(Document *document, const Samples *samples, SetupFields *fields_of)
{
    g_autoptr(GPtrArray) fields = fields_of(samples, false);
    add_fields(document, fields);

    g_autoptr(GPtrArray) brief_fields = fields_of(samples, true);
    g_autoptr(Document) brief = document_new();
    add_fields(brief, brief_fields);
    document_abridge_fields(document, fields->len, brief);
}

void setup_add_to_document(Document *document, const Samples *samples)
{
    setup_add_fields(document, samples, setup_fields);
}

/* ---- tables ---- */

static void add_headings(Table *table, const Samples *samples, const SummaryColumn *column)
{
    const char *value =
        metric_text(measure_find(column->metric ? column->metric : ""), METRIC_HISTOGRAM) ? "value" : "mean";
    if (column->group)
        table_group_column(table, column->group, column->heading);
    else if (column->metric && is_interruption(column->metric) && !column->has_intervals)
        table_add_column(table, (TableColumn){ .align = 'r', .hyphen = sizeof "inter" - 1 }, column->heading);
    else
        table_column(table, column->is_text ? 'l' : 'r', column->heading, column->has_intervals ? value : "");

    if (column->has_intervals)
        table_annex_column(table, ANNEX_INTERVAL, cell_interval_heading(samples));
}

/* The marks of a row follow its variant, or else its first number. */
static void add_row(Table *table, const Summary *summary, const GPtrArray *columns, guint index)
{
    const Samples *samples = summary->samples;
    const SummaryRow *row = summary_row(summary, index);
    const char *row_marks = summary_symbols(row->marks);

    for (guint k = 0; k < samples->keys->len; k++)
        table_add(table, summary_key_text(summary, index, k));
    if (samples->variants->len > 1) {
        g_autofree char *name = layout_variant(samples_label(samples, row->id.variant), row->id.variant);
        table_take(table, g_strconcat(name, *row_marks ? NO_BREAK : "", row_marks, NULL));
        row_marks = "";
    }
    if (summary->section_heading)
        table_add(table, row->section ? row->section : "none");

    for (guint c = 0; c < columns->len; c++) {
        const SummaryColumn *column = columns->pdata[c];
        const SummaryCell *cell = summary_cell(column, index);
        g_autofree char *marks = g_strconcat(cell->mark, c ? "" : row_marks, NULL);
        table_add_marked(table, cell->value, marks);
        if (column->has_intervals)
            table_add(table, cell->interval ? cell->interval : "");
    }
}

Table *summary_make_table(const Summary *summary, const GPtrArray *columns)
{
    const Samples *samples = summary->samples;
    bool has_variants = samples->variants->len > 1;
    Table *table = table_new("");

    /* These columns label a row. */
    table_set_labels(table, samples->keys->len + has_variants + (summary->section_heading != NULL));
    for (guint k = 0; k < samples->keys->len; k++)
        sweep_column_add(table, sweep_key(samples, k));
    if (has_variants)
        table_column(table, 'l', "variant", "");
    if (summary->section_heading)
        table_column(table, 'l', summary->section_heading, "");
    for (guint c = 0; c < columns->len; c++)
        add_headings(table, samples, columns->pdata[c]);

    /* Below the heading of the three ratios, an interval has no room for one of its own. */
    if (columns->len && headline_has_window(samples) && ((const SummaryColumn *)columns->pdata[0])->group)
        table_join_annexes(table, cells_show_ranges(samples) ? "(range of the" NO_BREAK "runs)" : INTERVAL_HINT);

    for (guint i = 0; i < summary->rows->len; i++)
        add_row(table, summary, columns, i);
    return table;
}

static void add_table(Document *document, const Summary *summary, const SummaryTable *table, bool has_title)
{
    Summary view = summary_with_rows_of(summary, table);
    Table *cells = summary_make_table(&view, table->columns);
    table_add_notes(cells, table->footnotes);
    if (summary->width)
        table_join_last_columns(cells, 1); /* so that a screen rather lifts the labels than divides the table */

    document_table(document, has_title ? table->caption : NULL, cells);
    if (table->subject)
        document_table_label(document, table->subject);
}

static bool has_subject(const Summary *summary, const char *subject)
{
    FOR_POINTERS (const SummaryTable, table, summary->tables)
        if (g_strcmp0(table->subject, subject) == 0)
            return true;
    return false;
}

void summary_add_tables(Document *document, const Summary *summary, bool have_titles)
{
    for (guint i = 0; i < (summary->has_answer ? 1 : summary->tables->len); i++)
        add_table(document, summary, summary->tables->pdata[i], have_titles);
    if (!summary->has_answer)
        document_add_notes(document, summary->footnotes);
    else if (!has_subject(summary, "further"))
        document_table_label(document, "further"); /* documents refer to the metrics of `answer` by it */
}

void summary_add_details(Document *document, const Summary *summary)
{
    for (guint i = 1; summary->has_answer && i < summary->tables->len; i++)
        add_table(document, summary, summary->tables->pdata[i], true);
    if (summary->has_answer)
        document_add_notes(document, summary->footnotes);
}

static const SummaryTable *first_table(const Summary *summary)
{
    g_assert(summary->tables->len > 0);
    FOR_POINTERS (SummaryTable, table, summary->tables)
        if (table->is_headline)
            return table;
    return summary->tables->pdata[0];
}

void summary_add_caption(Document *document, const Samples *samples)
{
    g_autofree char *setup = setup_caption(samples, NULL, NULL);
    g_autofree char *runs = setup_runs(samples);
    g_autofree char *caption = g_strdup_printf("%s. %s", runs, setup);
    document_table_caption(document, caption);
}

Document *summary_main_table(const Samples *samples)
{
    g_autoptr(Summary) summary = summary_for_screen(samples, SUMMARY_PAPER);
    Document *document = document_new();
    add_table(document, summary, first_table(summary), true);
    summary_add_caption(document, samples);
    document_table_label(document, "");
    return document;
}

/* ---- next commands ---- */

/* `why` repeats runs in the simulator. */
static bool can_explain(const Samples *samples)
{
    const Entry *run_on = settings_entry(settings_shared(samples, NULL), "scenario", "run-on");
    bool is_simulated = !run_on || g_strcmp0(run_on->value, "simulator") == 0;
    return is_simulated && samples_find(samples->metrics, "delivery_ratio") >= 0;
}

static bool has_incomplete_work(const Samples *samples)
{
    g_autoptr(GPtrArray) states = account_states(samples);
    return choice_of_models(samples) && account_is_recorded(samples) && states->len > 1;
}

static void add_next_commands(Document *document, const Summary *summary, const char *directory, const char *files)
{
    const Samples *samples = summary->samples;
    g_autofree char *stored = layout_shell_path(directory);
    g_autofree char *plugins = plugin_options_here(samples->db);
    const char *source = files ? files : stored;

    const char *further = summary->has_answer ? "further tables" : "more";
    if (summary->omits_details && !files)
        document_closing(document, "The results are in %s. The option --details adds %s.", directory, further);
    else
        document_closing(document, "The results are in %s.", directory);
    document_command(document, "draw the figures", "banyan plot %s%s", source, plugins);
    if (samples->variants->len > 1)
        document_command(document, "test the differences", "banyan compare %s%s", source, plugins);
    if (can_explain(samples))
        document_command(document,
                         headline_stream_has_misses(samples) ? "explain the missed deliveries" : "explain the latency",
                         "banyan why %s%s", stored, plugins);
    if (has_incomplete_work(samples))
        document_command(document, "explain what was not completed", "banyan why %s%s", stored, plugins);
    if (files && summary->omits_details)
        document_command(document, summary->has_answer ? "show further tables" : "show further columns",
                         "banyan run %s%s --details", source, plugins);
    else if (files)
        document_command(document, "show all metrics", "banyan run %s%s --all", source, plugins);
    document_command(document, "define the columns", "banyan explain summary");
}

Document *summary_document(const Summary *summary, const Goals *goals, const char *directory, const char *files)
{
    const Samples *samples = summary->samples;
    Document *document = document_new();
    setup_add_fields(document, samples, summary->has_answer && summary->width ? setup_terse_fields : setup_fields);
    if (!samples->metrics->len)
        return document;

    summary_add_tables(document, summary, summary->tables->len > 1);
    summary_add_details(document, summary);
    traffic_add_to_document(document, samples);
    goals_add_sentence(document, goals, true);
    doubts_state_of_goals(document, goals);
    add_next_commands(document, summary, directory, files);
    return document;
}
