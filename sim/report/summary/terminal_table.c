/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Renders a table of the summary for a terminal.
 *
 * A table is assembled from blocks.  A block is an array of lines (GString *) of equal width: HEADING_LINES for the
 * headings, then one for each row. */
#include <string.h>

#include "report/format/layout.h"
#include "report/summary/summary_private.h"
#include "report/format/table.h"

enum {
    WIDTH = SUMMARY_WIDTH,
    MIN_NAME_WIDTH = 15, /* a further table leaves this room for sweep points and variants */
    MAX_NAME_WIDTH = 32,
    USUAL_HEADING_LINES = 3,
    HEADING_LINES = 4,
};

/* One way to write a table. */
typedef struct {
    const Summary *summary;
    guint heading_lines; /* at most so many */
    GString *out;
    bool is_stacked; /* it has needed subheadings, or lines with only a name */
    bool is_too_wide;
} Draft;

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

/* The width without the last column, if that has only spaces. */
static guint text_width(const GPtrArray *block)
{
    for (guint i = 0; i < block->len; i++)
        if (!g_str_has_suffix(block_line(block, i), " "))
            return block_width(block);
    return block_width(block) - 1;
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
static void block_add_column(GPtrArray *block, const char *heading, guint heading_lines, const GPtrArray *cells,
                             bool left, const SummaryColumn *marked)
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
    while (lines->len > heading_lines) {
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

static GPtrArray *block_of_values(const Draft *draft, const SummaryColumn *column)
{
    const Summary *summary = draft->summary;
    g_autoptr(GPtrArray) values = g_ptr_array_new();
    g_autoptr(GPtrArray) intervals = g_ptr_array_new();
    for (guint i = 0; i < summary->rows->len; i++) {
        const SummaryCell *cell = summary_cell(column, i);
        g_ptr_array_add(values, cell->value);
        g_ptr_array_add(intervals, cell->interval ? cell->interval : (char *)"");
    }

    GPtrArray *block = block_new(summary);
    const char *interval_heading = column->is_narrow ? "95" NO_BREAK "% CI" : SUMMARY_INTERVAL_HEADING;
    block_add_column(block, column->heading, column->group ? 1 : draft->heading_lines, values, false, column);
    block_add_column(block, interval_heading, draft->heading_lines, intervals, false, NULL);
    return block;
}

/* Returns the block of the column number *next, with all others of its group, and advances *next. */
static GPtrArray *block_of_group(const Draft *draft, const GPtrArray *columns, guint *next)
{
    const SummaryColumn *first = columns->pdata[(*next)++];
    GPtrArray *block = block_of_values(draft, first);
    if (!first->group)
        return block;

    while (*next < columns->len && ((const SummaryColumn *)columns->pdata[*next])->group == first->group) {
        g_autoptr(GPtrArray) more = block_of_values(draft, columns->pdata[(*next)++]);
        block_append(block, more);
    }

    g_autofree char *heading = g_strconcat(" ", first->group, " ", NULL);
    guint width = MAX(block_width(block), layout_width(heading));
    g_string_assign(block->pdata[HEADING_LINES - 2], heading);
    for (guint i = 0; i < block->len; i++)
        layout_pad(block->pdata[i], "", width - layout_width(block_line(block, i)), true);
    return block;
}

static GPtrArray *block_of_marks(const Summary *summary)
{
    g_autoptr(GPtrArray) cells = g_ptr_array_new();
    for (guint i = 0; i < summary->rows->len; i++)
        g_ptr_array_add(cells, (char *)summary_symbols(summary_row(summary, i)->marks));

    GPtrArray *block = block_new(summary);
    block_add_column(block, "", 1, cells, true, NULL);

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

/* The swept keys from number `first` on. */
static GPtrArray *block_of_points(const Draft *draft, guint first)
{
    const Summary *summary = draft->summary;
    GPtrArray *block = block_new(summary);
    for (guint k = first; k < summary->samples->keys->len; k++) {
        g_autoptr(GPtrArray) cells = g_ptr_array_new_with_free_func(g_free);
        for (guint i = 0; i < summary->rows->len; i++) {
            const char *value = sweep_value(summary->samples, summary_row(summary, i)->point, k)->text;
            g_autofree char *padded = g_strconcat(starts_point(summary, i) ? value : "", " ", NULL);
            g_ptr_array_add(cells, table_clean(padded));
        }

        g_autofree char *heading = table_clean(sweep_key(summary->samples, k)->heading);
        block_add_column(block, heading, draft->heading_lines, cells, true, NULL);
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
    return *name && MAX(layout_width(name), strlen("variant")) + 1 + text_width(values) > WIDTH;
}

/* Names the values of the first `outer` swept keys.  Free the text. */
static char *subheading_of(const Samples *samples, guint point, guint outer)
{
    g_autoptr(GString) text = g_string_new("");
    for (guint k = 0; k < outer; k++)
        g_string_append_printf(text, "%s%s = %s", k ? ", " : "", sweep_key(samples, k)->heading,
                               sweep_value(samples, point, k)->text);
    return table_clean(text->str);
}

static void write_line(Draft *draft, const char *line)
{
    g_autofree char *trimmed = g_strchomp(g_strdup(line));
    if (*trimmed)
        g_string_append_printf(draft->out, "%s\n", trimmed);
    draft->is_too_wide |= layout_width(trimmed) > WIDTH;
}

/* Puts as many swept keys as fit to the left of `rest`, the innermost first.  Sets *outer to the number of the others. */
static GPtrArray *block_with_points(const Draft *draft, const GPtrArray *rest, guint *outer)
{
    for (;; ++*outer) {
        GPtrArray *block = block_of_points(draft, *outer);
        block_append(block, rest);
        if (text_width(block) <= WIDTH || *outer == draft->summary->samples->keys->len)
            return block;
        g_ptr_array_unref(block);
    }
}

/* Writes the sweep points and variants beside `values`.  The outer swept keys that do not fit become subheadings. */
static void write_rows(Draft *draft, const GPtrArray *values)
{
    const Summary *summary = draft->summary;
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) short_names = g_ptr_array_new();
    for (guint i = 0; i < summary->rows->len; i++) {
        char *name = variant_name(summary, i);
        g_ptr_array_add(names, name);
        g_ptr_array_add(short_names, needs_own_line(name, values) ? (char *)"" : name);
    }

    g_autoptr(GPtrArray) named = block_new(summary);
    block_add_column(named, "variant", 1, short_names, true, NULL);
    block_append(named, values);

    bool has_own_lines = widest(names) > widest(short_names);
    guint outer = has_own_lines ? summary->samples->keys->len : 0;
    g_autoptr(GPtrArray) block = block_with_points(draft, named, &outer);
    draft->is_stacked |= has_own_lines || outer > 0;

    g_string_append_c(draft->out, '\n');
    for (guint i = 0; i < HEADING_LINES; i++)
        write_line(draft, block_line(block, i));

    g_autofree char *previous = NULL;
    for (guint i = 0; i < summary->rows->len; i++) {
        char *subheading = subheading_of(summary->samples, summary_row(summary, i)->point, outer);
        if (g_strcmp0(subheading, previous) != 0)
            layout_hanging(draft->out, "--", strlen("-- "), subheading, WIDTH);
        g_free(previous);
        previous = subheading;

        if (needs_own_line(names->pdata[i], values))
            layout_paragraph(draft->out, names->pdata[i], WIDTH);
        write_line(draft, block_line(block, HEADING_LINES + i));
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

static Draft draft_new(const Summary *summary, const SummaryTable *table, guint heading_lines)
{
    Draft draft = { .summary = summary, .heading_lines = heading_lines, .out = g_string_new("") };
    g_autoptr(GPtrArray) values = block_of_marks(summary);
    for (guint next = 0; next < table->columns->len;) {
        bool may_split = next > 0 && !table->is_main;
        g_autoptr(GPtrArray) more = block_of_group(&draft, table->columns, &next);
        if (may_split && block_width(values) + block_width(more) > values_width(summary->samples)) {
            write_rows(&draft, values);
            g_ptr_array_unref(values);
            values = block_of_marks(summary);
        }
        block_append(values, more);
    }

    write_rows(&draft, values);
    return draft;
}

static void draft_clear(Draft *draft)
{
    g_string_free(draft->out, TRUE);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Draft, draft_clear)

static bool is_better(const Draft *draft, const Draft *other)
{
    if (draft->is_too_wide != other->is_too_wide)
        return other->is_too_wide;

    guint lines = layout_lines(draft->out->str), other_lines = layout_lines(other->out->str);
    return lines != other_lines ? lines < other_lines : other->is_stacked && !draft->is_stacked;
}

bool summary_table_fits(const Summary *summary, const SummaryTable *table)
{
    g_auto(Draft) draft = draft_new(summary, table, USUAL_HEADING_LINES);
    return !draft.is_stacked && !draft.is_too_wide;
}

void summary_write_table(GString *out, const Summary *summary, const SummaryTable *table)
{
    /* Taller headings make narrower columns, which can save subheadings or a second part of the table. */
    g_auto(Draft) low = draft_new(summary, table, USUAL_HEADING_LINES - 1);
    g_auto(Draft) usual = draft_new(summary, table, USUAL_HEADING_LINES);
    g_auto(Draft) tall = draft_new(summary, table, HEADING_LINES);
    const Draft *best = is_better(&low, &usual) ? &low : &usual;
    if (is_better(&tall, best))
        best = &tall;

    g_string_append(out, best->out->str);
    summary_write_footnotes(out, table->footnotes);
}

void summary_write_footnotes(GString *out, const GPtrArray *footnotes)
{
    for (guint i = 0; i < footnotes->len; i++) {
        g_autofree char *line = notice_line(footnotes->pdata[i]);
        layout_paragraph(out, line, WIDTH);
    }
}
