/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Fits a table of the summary into a terminal: chooses the height of its headings, and where to divide it. */
#include <string.h>

#include "report/format/layout.h"
#include "report/format/table.h"
#include "report/stored/sweep_scope.h"
#include "report/summary/summary_private.h"

enum {
    WIDTH = SUMMARY_WIDTH,
    MIN_NAME_WIDTH = 15, /* a further table leaves this room for sweep points and variants */
    MAX_LABEL_WIDTH = 24,
    MAX_NAME_WIDTH = 32,
    USUAL_HEADING_LINES = 3,
};

/* One way to write a table. */
typedef struct {
    const Summary *summary;
    const GPtrArray *columns; /* SummaryColumn * */
    guint heading_lines;      /* at most so many */
    GString *out;
    bool is_stacked; /* it has needed subheadings, or lines with only a name */
    bool is_too_wide;
} Draft;

/* The columns of a draft that stand side by side. */
typedef struct {
    guint outer_keys;       /* so many swept keys are left out */
    const GPtrArray *names; /* the name of the variant in each row, or NULL */
    guint first, end;       /* its values are the columns from `first` to before `end` */
    bool has_own_keys;      /* one column has the value of each row's only key, which a subheading names */
} Part;

/* Returns the first swept key from `start` on that concerns a row; the number of keys if there is none. */
static guint concerning_key(const Summary *summary, guint row, guint start)
{
    const SummaryRow *of = summary_row(summary, row);
    guint key = start;
    while (key < summary->samples->keys->len && !sweep_concerns_row(summary->samples, of->variant, of->point, key))
        key++;
    return key;
}

static bool rows_have_own_keys(const Summary *summary)
{
    guint keys = summary->samples->keys->len;
    for (guint row = 0; row < summary->rows->len; row++)
        if (concerning_key(summary, row, concerning_key(summary, row, 0) + 1) < keys)
            return false;
    return summary->merges_rows && !summary->baseline && keys > 1;
}

/* ---- the lines of a part ---- */

static void add_headings(Table *table, const Draft *draft, Part part)
{
    const Samples *samples = draft->summary->samples;
    for (guint k = part.outer_keys; k < samples->keys->len; k++) {
        g_autofree char *heading = table_clean(sweep_key(samples, k)->heading);
        table_add_column(table, (TableColumn){ .align = 'l', .heading_lines = draft->heading_lines }, heading);
    }
    if (part.has_own_keys)
        table_column(table, 'l', "value", "");
    table_column(table, 'l', "variant", "");
    table_column(table, 'l', "", ""); /* the marks of the rows */

    for (guint c = part.first; c < part.end; c++) {
        const SummaryColumn *column = draft->columns->pdata[c];
        TableColumn format = { .align = 'r',
                               .heading_lines = column->group ? 1 : draft->heading_lines,
                               .group = column->group };
        table_add_column(table, format, column->heading);
        table_add_column(table, format, column->is_narrow ? "95" NO_BREAK "% CI" : SUMMARY_INTERVAL_HEADING);
    }
}

static void add_row(Table *table, const Draft *draft, Part part, guint row)
{
    const Summary *summary = draft->summary;
    bool starts_point = row == 0;
    for (guint k = 0; !starts_point && k < summary->samples->keys->len; k++)
        starts_point = !g_str_equal(summary_key_text(summary, row, k), summary_key_text(summary, row - 1, k));

    for (guint k = part.outer_keys; k < summary->samples->keys->len; k++)
        table_take(table, g_strconcat(starts_point ? summary_key_text(summary, row, k) : "", " ", NULL));
    if (part.has_own_keys) {
        guint key = concerning_key(summary, row, 0);
        table_add(table, key < summary->samples->keys->len ? summary_key_text(summary, row, key) : SWEEP_ANY_VALUE);
    }
    table_add(table, part.names ? part.names->pdata[row] : "");
    table_add(table, summary_symbols(summary_row(summary, row)->marks));

    for (guint c = part.first; c < part.end; c++) {
        const SummaryCell *cell = summary_cell(draft->columns->pdata[c], row);
        table_add_marked(table, cell->value, cell->mark);
        table_add(table, cell->interval ? cell->interval : "");
    }
}

/* Returns lines as table_compact() does. */
static GPtrArray *lines_of(const Draft *draft, Part part)
{
    g_autoptr(Table) table = table_new("");
    add_headings(table, draft, part);
    for (guint row = 0; row < draft->summary->rows->len; row++)
        add_row(table, draft, part, row);
    return table_compact(table);
}

/* Returns the lines without sweep points and variants. */
static GPtrArray *lines_of_values(const Draft *draft, guint first, guint end)
{
    return lines_of(draft, (Part){ .outer_keys = draft->summary->samples->keys->len, .first = first, .end = end });
}

/* The width without the last character, if that is a space in all lines. */
static guint text_width(const GPtrArray *lines)
{
    guint width = layout_width(lines->pdata[0]);
    for (guint i = 0; i < lines->len; i++)
        if (!g_str_has_suffix(lines->pdata[i], " "))
            return width;
    return width - 1;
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
static char *subheading_of(const Summary *summary, guint row, guint outer)
{
    g_autoptr(GString) text = g_string_new("");
    for (guint k = 0; k < outer; k++)
        g_string_append_printf(text, "%s%s = %s", k ? ", " : "", sweep_key(summary->samples, k)->heading,
                               summary_key_text(summary, row, k));
    return table_clean(text->str);
}

static char *own_key_heading(const Summary *summary, guint row)
{
    guint key = concerning_key(summary, row, 0);
    return table_clean(key < summary->samples->keys->len ? sweep_key(summary->samples, key)->title : "reference");
}

static void write_line(Draft *draft, const char *line)
{
    g_autofree char *trimmed = g_strchomp(g_strdup(line));
    if (*trimmed)
        g_string_append_printf(draft->out, "%s\n", trimmed);
    draft->is_too_wide |= layout_width(trimmed) > WIDTH;
}

/* Leaves out further swept keys, the outermost first, until the lines fit. */
static GPtrArray *fitting_lines(const Draft *draft, Part *part)
{
    for (;; part->outer_keys++) {
        GPtrArray *lines = lines_of(draft, *part);
        if (text_width(lines) <= WIDTH || part->outer_keys == draft->summary->samples->keys->len)
            return lines;
        g_ptr_array_unref(lines);

        part->has_own_keys = rows_have_own_keys(draft->summary);
        if (part->has_own_keys)
            part->outer_keys = draft->summary->samples->keys->len - 1;
    }
}

/* Writes the sweep points and variants beside some columns.  Outer swept keys that do not fit become subheadings. */
static void write_part(Draft *draft, guint first, guint end)
{
    const Summary *summary = draft->summary;
    g_autoptr(GPtrArray) values = lines_of_values(draft, first, end);
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) short_names = g_ptr_array_new();
    for (guint i = 0; i < summary->rows->len; i++) {
        char *name = variant_name(summary, i);
        g_ptr_array_add(names, name);
        g_ptr_array_add(short_names, needs_own_line(name, values) ? (char *)"" : name);
    }

    bool has_own_lines = layout_widest(names) > layout_widest(short_names);
    Part part = { has_own_lines ? summary->samples->keys->len : 0, short_names, first, end, false };
    g_autoptr(GPtrArray) lines = fitting_lines(draft, &part);
    draft->is_stacked |= has_own_lines || part.outer_keys > 0;

    g_string_append_c(draft->out, '\n');
    guint headings = lines->len - summary->rows->len;
    for (guint i = 0; i < headings; i++)
        write_line(draft, lines->pdata[i]);

    g_autofree char *previous = NULL;
    for (guint i = 0; i < summary->rows->len; i++) {
        char *subheading = part.has_own_keys ? own_key_heading(summary, i) : subheading_of(summary, i, part.outer_keys);
        if (g_strcmp0(subheading, previous) != 0)
            layout_hanging(draft->out, "--", strlen("-- "), subheading, WIDTH);
        g_free(previous);
        previous = subheading;

        if (needs_own_line(names->pdata[i], values))
            layout_paragraph(draft->out, names->pdata[i], WIDTH);
        write_line(draft, lines->pdata[headings + i]);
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

/* Returns the number of the first column after column `c` and its group. */
static guint group_end(const GPtrArray *columns, guint c)
{
    const char *group = ((const SummaryColumn *)columns->pdata[c++])->group;
    while (group && c < columns->len && ((const SummaryColumn *)columns->pdata[c])->group == group)
        c++;
    return c;
}

static Draft draft_new(const Summary *summary, const SummaryTable *table, guint heading_lines)
{
    const GPtrArray *columns = table->columns;
    Draft draft = { .summary = summary, .columns = columns, .heading_lines = heading_lines, .out = g_string_new("") };

    guint first = 0;
    for (guint c = group_end(columns, 0); !table->is_main && c < columns->len; c = group_end(columns, c)) {
        g_autoptr(GPtrArray) wider = lines_of_values(&draft, first, group_end(columns, c));
        if (layout_widest(wider) > values_width(summary->samples)) {
            write_part(&draft, first, c);
            first = c;
        }
    }

    write_part(&draft, first, columns->len);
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
    g_auto(Draft) tall = draft_new(summary, table, USUAL_HEADING_LINES + 1);
    const Draft *best = is_better(&low, &usual) ? &low : &usual;
    if (is_better(&tall, best))
        best = &tall;

    g_string_append(out, best->out->str);
    summary_write_footnotes(out, table->footnotes);
}

void summary_write_footnotes(GString *out, const GPtrArray *footnotes)
{
    for (guint i = 0; i < footnotes->len; i++) {
        if (((const ResultNotice *)footnotes->pdata[i])->kind == NOTICE_DEFINITION)
            continue;

        g_autofree char *line = notice_line(footnotes->pdata[i]);
        layout_paragraph(out, line, WIDTH);
    }
}

static void write_variants(GString *out, const Samples *samples, const GPtrArray *lines)
{
    g_autoptr(GPtrArray) labels = g_ptr_array_new_with_free_func(g_free);
    guint width = 0;
    for (guint v = 0; v < lines->len; v++) {
        g_ptr_array_add(labels, layout_variant(samples_label(samples, v), v));
        if (layout_width(labels->pdata[v]) <= MAX_LABEL_WIDTH)
            width = MAX(width, layout_width(labels->pdata[v]));
    }

    const guint margin = strlen("  ");
    for (guint v = 0; v < lines->len; v++) {
        bool fits = layout_width(labels->pdata[v]) <= width;
        g_autofree char *lead = g_strconcat("  ", fits ? labels->pdata[v] : "", NULL);
        if (!fits)
            layout_hanging(out, "", margin, labels->pdata[v], WIDTH);
        layout_hanging(out, lead, margin + width + margin, lines->pdata[v], WIDTH);
    }
}

void summary_write_head(GString *out, const Summary *summary)
{
    g_autofree char *title = table_clean(summary->samples->title);
    g_autofree char *bold = layout_bold(title);
    for (char **paragraph = summary->setup; *paragraph; paragraph++) {
        g_autoptr(GString) text = g_string_new(*paragraph);
        if (paragraph == summary->setup)
            g_string_printf(text, "%s: %s", bold, *paragraph);
        else
            *text->str = g_ascii_toupper(*text->str);
        if (!paragraph[1])
            g_string_append_printf(text, "; %s", summary->runs);
        layout_paragraph(out, text->str, WIDTH);
    }

    if (summary->samples->metrics->len)
        write_variants(out, summary->samples, summary->lines);
}
