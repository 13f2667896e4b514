/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Renders the summary for a terminal of 80 columns.
 *
 * A table is assembled from blocks.  A block is an array of lines (GString *) of equal width: HEADING_LINES for the
 * headings, then one for each row. */
#include <string.h>

#include "experiment/database.h"
#include "report/answer/answer.h"
#include "report/expectation.h"
#include "report/layout.h"
#include "report/plugins.h"
#include "report/source.h"
#include "report/summary/summary_private.h"
#include "report/table.h"
#include "report/traffic.h"

enum {
    WIDTH = 80,
    MIN_NAME_WIDTH = 15, /* a further table leaves this room for sweep points and variants */
    MAX_NAME_WIDTH = 32,
    HEADING_LINES = 3,
};

/* Appends wrapped text, indented by `indent` columns.  `lead` stands in the indentation of the first line. */
static void write_hanging(GString *out, const char *lead, guint indent, const char *text)
{
    g_autoptr(GPtrArray) lines = layout_wrap(text, WIDTH - indent);
    for (guint i = 0; i < lines->len; i++) {
        layout_pad(out, i ? "" : lead, indent, true);
        g_string_append_printf(out, "%s\n", (char *)lines->pdata[i]);
    }
}

/* ---- blocks ---- */

static void line_free(gpointer line)
{
    g_string_free(line, TRUE);
}

static GPtrArray *block_new(const Summary *summary)
{
    GPtrArray *block = g_ptr_array_new_with_free_func(line_free);
    for (guint i = 0; i < HEADING_LINES + summary->rows->len; i++)
        g_ptr_array_add(block, g_string_new(""));
    return block;
}

static const char *block_line(const GPtrArray *block, guint line)
{
    return ((const GString *)block->pdata[line])->str;
}

static guint block_width(const GPtrArray *block)
{
    return layout_width(block_line(block, 0));
}

static void block_append(GPtrArray *block, const GPtrArray *right)
{
    for (guint i = 0; i < block->len; i++)
        g_string_append(block->pdata[i], block_line(right, i));
}

static guint widest(const GPtrArray *texts)
{
    guint width = 0;
    for (guint i = 0; i < texts->len; i++)
        width = MAX(width, layout_width(texts->pdata[i]));
    return width;
}

/* Appends the narrowest column that holds `cells` and the heading, followed by a space or the mark of each cell.
 * Appends nothing if all cells are empty.  `marked` may be NULL. */
static void block_add_column(GPtrArray *block, const char *heading, const GPtrArray *cells, bool left,
                             const SummaryColumn *marked)
{
    g_assert(block->len == HEADING_LINES + cells->len);
    if (!widest(cells))
        return;

    /* The heading extends over all but the last character of the marks. */
    guint overhang = 0;
    for (guint i = 0; marked && i < cells->len; i++)
        overhang = MAX(overhang + 1, layout_width(summary_cell(marked, i)->mark)) - 1;

    g_autoptr(GPtrArray) words = layout_wrap(heading, 1);
    guint width = MAX(widest(cells) + overhang, widest(words));
    g_autoptr(GPtrArray) lines = layout_wrap(heading, width);
    while (lines->len > HEADING_LINES) {
        g_ptr_array_unref(lines);
        lines = layout_wrap(heading, ++width);
    }

    guint gap = left ? 0 : 1, blank_lines = HEADING_LINES - lines->len;
    for (guint i = 0; i < HEADING_LINES; i++) {
        layout_pad(block->pdata[i], i < blank_lines ? "" : lines->pdata[i - blank_lines], width + gap, left);
        g_string_append_c(block->pdata[i], ' ');
    }
    for (guint i = 0; i < cells->len; i++) {
        layout_pad(block->pdata[HEADING_LINES + i], cells->pdata[i], width - overhang + gap, left);
        layout_pad(block->pdata[HEADING_LINES + i], marked ? summary_cell(marked, i)->mark : "", overhang + 1, true);
    }
}

static GPtrArray *block_of_values(const Summary *summary, const SummaryColumn *column)
{
    g_autoptr(GPtrArray) values = g_ptr_array_new();
    g_autoptr(GPtrArray) intervals = g_ptr_array_new();
    for (guint i = 0; i < summary->rows->len; i++) {
        const SummaryCell *cell = summary_cell(column, i);
        g_ptr_array_add(values, cell->value);
        g_ptr_array_add(intervals, cell->interval ? cell->interval : (char *)"");
    }

    GPtrArray *block = block_new(summary);
    block_add_column(block, column->heading, values, false, column);
    block_add_column(block, SUMMARY_INTERVAL_HEADING, intervals, false, NULL);
    return block;
}

static GPtrArray *block_of_marks(const Summary *summary)
{
    g_autoptr(GPtrArray) cells = g_ptr_array_new();
    for (guint i = 0; i < summary->rows->len; i++)
        g_ptr_array_add(cells, (char *)summary_symbols(summary_row(summary, i)->marks));

    GPtrArray *block = block_new(summary);
    block_add_column(block, "", cells, true, NULL);

    /* Remove the last space, because the next column begins with one. */
    guint width = widest(cells);
    for (guint i = 0; i < block->len; i++)
        g_string_truncate(block->pdata[i], width);
    return block;
}

static bool starts_point(const Summary *summary, guint row)
{
    return row == 0 || summary_row(summary, row)->point != summary_row(summary, row - 1)->point;
}

static GPtrArray *block_of_points(const Summary *summary)
{
    GPtrArray *block = block_new(summary);
    for (guint k = 0; k < summary->samples->keys->len; k++) {
        g_autoptr(GPtrArray) cells = g_ptr_array_new_with_free_func(g_free);
        for (guint i = 0; i < summary->rows->len; i++) {
            const char *value = sweep_value(summary->samples, summary_row(summary, i)->point, k)->text;
            g_autofree char *padded = g_strconcat(starts_point(summary, i) ? value : "", " ", NULL);
            g_ptr_array_add(cells, table_clean(padded));
        }

        g_autofree char *heading = table_clean(sweep_key(summary->samples, k)->heading);
        block_add_column(block, heading, cells, true, NULL);
    }
    return block;
}

/* ---- tables ---- */

static char *variant_name(const Summary *summary, guint row)
{
    guint variant = summary_row(summary, row)->variant;
    if (summary->samples->variants->len == 1)
        return g_strdup("");
    return layout_variant(samples_label(summary->samples, variant), variant);
}

static bool needs_own_line(const char *name, const GPtrArray *values)
{
    return *name && MAX(layout_width(name), strlen("variant")) + 1 + block_width(values) > WIDTH;
}

static void write_subheading(GString *out, const Samples *samples, guint point)
{
    g_autoptr(GString) text = g_string_new("");
    for (guint k = 0; k < samples->keys->len; k++)
        g_string_append_printf(text, "%s%s = %s", k ? ", " : "", sweep_key(samples, k)->heading,
                               sweep_value(samples, point, k)->text);

    g_autofree char *clean = table_clean(text->str);
    write_hanging(out, "--", strlen("-- "), clean);
}

static void write_line(GString *out, const char *line)
{
    if (!line[strspn(line, " ")])
        return;
    g_string_append(out, line);
    layout_end_line(out);
}

/* Writes the sweep points and variants beside `values`.  If they do not fit, the points become subheadings. */
static void write_rows(GString *out, const Summary *summary, const GPtrArray *values)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) short_names = g_ptr_array_new();
    for (guint i = 0; i < summary->rows->len; i++) {
        char *name = variant_name(summary, i);
        g_ptr_array_add(names, name);
        g_ptr_array_add(short_names, needs_own_line(name, values) ? (char *)"" : name);
    }

    g_autoptr(GPtrArray) narrow = block_new(summary);
    block_add_column(narrow, "variant", short_names, true, NULL);
    block_append(narrow, values);
    g_autoptr(GPtrArray) wide = block_of_points(summary);
    block_append(wide, narrow);
    bool stacked = widest(names) > widest(short_names) || block_width(wide) > WIDTH;
    const GPtrArray *block = stacked ? narrow : wide;

    g_string_append_c(out, '\n');
    for (guint i = 0; i < HEADING_LINES; i++)
        write_line(out, block_line(block, i));
    for (guint i = 0; i < summary->rows->len; i++) {
        if (stacked && starts_point(summary, i))
            write_subheading(out, summary->samples, summary_row(summary, i)->point);
        if (needs_own_line(names->pdata[i], values))
            layout_paragraph(out, names->pdata[i], WIDTH);
        write_line(out, block_line(block, HEADING_LINES + i));
    }
}

/* The width at which a further table is split, so that the names of the variants fit beside it. */
static guint values_width(const Samples *samples)
{
    guint longest = 0;
    for (guint v = 0; v < samples->variants->len; v++) {
        g_autofree char *name = table_clean(samples_label(samples, v));
        longest = MAX(longest, layout_width(name));
    }

    guint minimum = samples->keys->len ? MIN_NAME_WIDTH : (guint)strlen("variant ");
    return WIDTH - CLAMP(longest + 1, minimum, MAX_NAME_WIDTH);
}

void summary_write_table(GString *out, const Summary *summary, const SummaryTable *table)
{
    g_autoptr(GPtrArray) values = block_of_marks(summary);
    for (guint i = 0; i < table->columns->len; i++) {
        g_autoptr(GPtrArray) column = block_of_values(summary, table->columns->pdata[i]);
        if (i > 0 && !table->is_main && block_width(values) + block_width(column) > values_width(summary->samples)) {
            write_rows(out, summary, values);
            g_ptr_array_unref(values);
            values = block_of_marks(summary);
        }
        block_append(values, column);
    }
    write_rows(out, summary, values);

    for (guint i = 0; i < table->footnotes->len; i++) {
        g_autofree char *line = notice_line(table->footnotes->pdata[i]);
        layout_paragraph(out, line, WIDTH);
    }
}

/* Writes the tables of the producers, consumers, queues and other sections of a messaging scenario. */
static void write_section_tables(GString *out, const Samples *samples)
{
    enum { MAX_SECTIONS = 60 };
    g_autoptr(GPtrArray) tables = exchange_tables(samples);
    bool omits = false;
    for (guint i = 0; i < tables->len; i++) {
        const Table *table = tables->pdata[i];
        guint rows = MIN(table_rows(table), MAX_SECTIONS);
        g_autofree char *text = table_screen(table, rows, WIDTH);
        g_string_append_printf(out, "\n%s", text);
        omits |= rows < table_rows(table) ||
                 table_columns_shown(table, rows, WIDTH) < table_columns_shown(table, rows, G_MAXUINT);
    }

    if (omits)
        g_string_append(out, "Some rows or columns are omitted; --all prints them.\n");
}

/* ---- the lines around the tables ---- */

static void write_expectations(GString *out, const Samples *samples, const GArray *verdicts)
{
    g_autoptr(GString) failed = g_string_new("");
    guint met = 0;
    bool has_mean_cost = false;
    for (guint i = 0; i < verdicts->len; i++) {
        const Verdict *verdict = &g_array_index(verdicts, Verdict, i);
        has_mean_cost |= expectation_has_mean_cost(verdict->expect, samples);
        if (verdict->holds)
            met++;
        else
            g_string_append_printf(failed, "%s%s", failed->len ? ", " : ". Failed: ", verdict->expect->name);
    }

    g_autofree char *names = table_clean(failed->str);
    g_autofree char *text = g_strdup_printf("Expectations met: %u of %u%s.%s", met, verdicts->len, names,
                                            has_mean_cost ? " They use mean costs, not pooled ones." : "");
    layout_paragraph(out, text, WIDTH);
}

/* The comment is a shell comment, so that the whole command can be pasted. */
static void write_command(GString *out, const char *command, const char *arguments, const char *comment)
{
    g_autofree char *line = g_strdup_printf("%s %s", command, arguments);
    bool fits = layout_width(line) + strlen("   # ") + strlen(comment) <= WIDTH;
    g_string_append_printf(out, "%s%s   # %s\n", line, fits ? "" : "\n   ", comment);
}

static void write_next_commands(GString *out, const Samples *samples, const char *results)
{
    g_autofree char *path = layout_shell_path(results);
    g_autofree char *plugins = plugin_options_here(samples->db);
    g_autofree char *arguments = g_strconcat(path, plugins, NULL);
    bool has_publications = samples_find(samples->metrics, "delivery_ratio") >= 0;

    /* Given a scenario file, `compare` and `why` would simulate it without the stored values of --set. */
    bool is_file = g_file_test(results, G_FILE_TEST_IS_REGULAR);
    g_autofree char *overrides = is_file ? database_meta(samples->db, "overrides") : NULL;
    bool offers_why = has_publications && !(overrides && *overrides);
    write_command(out, "Next: banyan plot", arguments, offers_why ? "or report, why" : "or report");
    if (samples->variants->len < 2)
        return;

    g_autofree char *directory = is_file ? source_default_results(results) : g_strdup(results);
    g_autofree char *quoted = layout_shell_path(directory);
    g_autofree char *of_directory = g_strconcat(quoted, plugins, NULL);
    write_command(out, "      banyan compare", of_directory, "tests the differences");
}

char *summary_text(const Summary *summary, const GArray *verdicts, const char *results, bool colored)
{
    const Samples *samples = summary->samples;
    g_autoptr(GString) out = g_string_new("");
    g_autofree char *title = table_clean(samples->title);
    g_autofree char *bold = layout_bold(title);
    g_autofree char *heading = g_strdup_printf("%s (%s)", bold, summary->runs);
    layout_paragraph(out, heading, WIDTH);
    layout_paragraph(out, summary->setup, WIDTH);
    if (!samples->metrics->len)
        return layout_print(out->str, colored);

    for (guint i = 0; i < summary->tables->len; i++)
        summary_write_table(out, summary, summary->tables->pdata[i]);
    if (exchange_applies(samples))
        write_section_tables(out, samples);
    traffic_write(out, samples, WIDTH);

    g_string_append_c(out, '\n');
    if (verdicts && verdicts->len)
        write_expectations(out, samples, verdicts);
    write_next_commands(out, samples, results);
    return layout_print(out->str, colored);
}
