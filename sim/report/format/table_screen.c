/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lays out the tables of a screen (screen.h).  All widths are in columns of the terminal.
 *
 * A group is a run of columns that share a heading, or a single column.  A part is what is printed side by side: the
 * row labels, and as many groups as fit. */
#include <string.h>

#include "report/format/layout.h"
#include "report/format/layout_cell.h"
#include "report/format/table_private.h"

enum {
    MIN_LABEL_WIDTH = 12, /* texts are not wrapped to fewer columns */
    MIN_PROSE_WIDTH = 24,
};

typedef struct {
    guint gap;           /* between two columns; a mark of one character stands in it */
    guint heading_width; /* a heading is wrapped if it is wider than this, and than its cells */
    guint group_width;   /* the same for the heading of a group */
    guint word_width;    /* a longer word in a heading is broken; 0: none is */
} Spacing;

static const Spacing ROOMY = { .gap = 3, .heading_width = 14, .group_width = 28 };
static const Spacing SNUG = { .gap = 2, .heading_width = 9, .group_width = 20 };
static const Spacing TIGHT = { .gap = 2, .heading_width = 0 };

typedef struct {
    guint index; /* in the table */
    bool is_left;
    bool is_prose;
    const char *group; /* the heading that it shares, or NULL */
    char *heading;     /* its own */
    guint width;
    guint fraction; /* the part of the width for the decimal point and the digits after it */
    guint extra;    /* the part of the width for what follows the number, such as an interval */
    guint overhang; /* 1 if a mark can stand in the gap after it */
} Column;

typedef struct {
    const Table *table;
    Spacing spacing;
    guint labels; /* the number of columns with row labels */
    guint count;
    Column *columns;
} Grid;

/* ---- measuring ---- */

/* Returns the width of the decimal point and the digits after it: 3 for "7.25".  Returns -1 if the text does not end
 * in a digit, like "10 %" or "none". */
static int fraction_width(const char *text)
{
    const char *end = text + strlen(text);
    const char *digits = end;
    while (digits > text && g_ascii_isdigit(digits[-1]))
        digits--;

    if (digits == end)
        return -1;
    return digits > text && digits[-1] == '.' ? (int)(end - digits) + 1 : 0;
}

static guint wrapped_width(const char *text, guint width)
{
    g_autoptr(GPtrArray) lines = layout_wrap(text, width);
    return layout_widest(lines);
}

static guint heading_width(const char *text, guint wanted, Spacing spacing)
{
    guint width = wrapped_width(text, wanted);
    guint limit = MAX(wanted, spacing.word_width);
    return spacing.word_width ? MIN(width, limit) : width;
}

/* Returns the text of a cell.  A number is padded so that decimal points align, and ends with the overhang.  Free it. */
static char *cell_text(const Table *table, const Column *column, guint row)
{
    const TableCell *cell = table_cell(table, row, column->index);
    const char *extra = table_extra(table, row, column->index);
    if (column->is_left)
        return g_strconcat(cell->unbroken, *extra ? " " : "", extra, cell->mark, NULL);

    int fraction = fraction_width(cell->text);
    guint missing = fraction < 0 ? 0 : column->fraction - (guint)fraction;
    GString *text = g_string_new(cell->text);
    g_autofree char *suffix = g_strdup_printf("%*s%s%s", *extra ? (int)missing + 1 : 0, "", extra, cell->mark);
    layout_pad(text, suffix, missing + column->extra + column->overhang, true);
    return g_string_free(text, FALSE);
}

static void measure_numbers(const Table *table, Column *column)
{
    guint suffix = 0;
    for (guint row = 1; row <= table_rows(table); row++) {
        const TableCell *cell = table_cell(table, row, column->index);
        guint extra = layout_width(table_extra(table, row, column->index));
        column->fraction = MAX((int)column->fraction, fraction_width(cell->text));
        column->overhang |= *cell->mark != '\0';
        suffix = MAX(suffix, (extra ? extra + 1 : 0) + layout_width(cell->mark));
    }
    column->extra = suffix - column->overhang;
}

static bool shares_heading(const Table *table, guint index)
{
    const char *heading = table_cell(table, 0, index)->text;
    if (!*heading || !*table_extra(table, 0, index))
        return false;

    if (index > 0 && g_str_equal(table_cell(table, 0, index - 1)->text, heading))
        return true;
    return index + 1 < table_columns(table) && g_str_equal(table_cell(table, 0, index + 1)->text, heading);
}

static Column measure_column(const Table *table, guint index, Spacing spacing)
{
    const TableColumn *declared = table_column_at(table, index);
    Column column = { .index = index, .is_left = declared->align == 'l', .is_prose = declared->is_prose };
    if (!column.is_left)
        measure_numbers(table, &column);

    for (guint row = 1; row <= table_rows(table); row++) {
        g_autofree char *text = cell_text(table, &column, row);
        column.width = MAX(column.width, layout_width(text) - column.overhang);
    }

    const char *heading = table_cell(table, 0, index)->unbroken;
    column.group = shares_heading(table, index) ? heading : NULL;
    column.heading = g_strjoin(" ", column.group ? "" : heading, table_extra(table, 0, index), NULL);
    guint needed = heading_width(column.heading, MAX(column.width, spacing.heading_width), spacing);
    column.width = MAX(column.width, needed);
    return column;
}

/* Returns the column after the group that begins at `first`. */
static guint group_end(const Grid *grid, guint first)
{
    const char *group = grid->columns[first].group;
    guint end = first + 1;
    while (group && end < grid->count && !g_strcmp0(grid->columns[end].group, group))
        end++;
    return end;
}

/* Returns the width of the columns from `first` to before `end`, with the gaps between them. */
static guint span_width(const Grid *grid, guint first, guint end)
{
    guint width = 0;
    for (guint c = first; c < end; c++)
        width += grid->columns[c].width + (c > first ? grid->spacing.gap : 0);
    return width;
}

/* Returns the width of a part with the row labels and these columns. */
static guint part_width(const Grid *grid, guint first, guint end)
{
    guint labels = grid->labels ? span_width(grid, 0, grid->labels) + grid->spacing.gap : 0;
    return labels + span_width(grid, first, end) + grid->columns[end - 1].overhang;
}

static guint grid_width(const Grid *grid)
{
    return part_width(grid, grid->labels, grid->count);
}

/* Shares the room that the heading of a group needs among its columns of numbers.  The first gets the rest. */
static void widen_group(Grid *grid, guint first, guint spare)
{
    guint end = group_end(grid, first);
    guint share = spare / (end - first);
    for (guint c = first + 1; c < end; c++) {
        if (grid->columns[c].is_left)
            continue;
        grid->columns[c].width += share;
        spare -= share;
    }
    grid->columns[first].width += spare;
}

static Grid grid_measure(const Table *table, Spacing spacing)
{
    guint count = table_columns(table);
    Grid grid = { table, spacing, MIN(table->labels, count - 1), count, g_new0(Column, count) };
    for (guint c = 0; c < count; c++)
        grid.columns[c] = measure_column(table, c, spacing);

    for (guint c = 0; c < count; c = group_end(&grid, c)) {
        if (!grid.columns[c].group)
            continue;
        guint room = span_width(&grid, c, group_end(&grid, c));
        guint needed = heading_width(grid.columns[c].group, MAX(room, spacing.group_width), spacing);
        widen_group(&grid, c, MAX(needed, room) - room);
    }
    return grid;
}

static void grid_clear(Grid *grid)
{
    for (guint c = 0; c < grid->count; c++)
        g_free(grid->columns[c].heading);
    g_free(grid->columns);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Grid, grid_clear)

/* ---- fitting ---- */

/* Takes up to `excess` from the width of a column whose cells can be wrapped. */
static void narrow(Column *column, guint excess, guint minimum)
{
    if (column->is_left && column->width > minimum)
        column->width -= MIN(excess, column->width - minimum);
}

/* Wraps the columns of prose as far as necessary.  Returns whether the table then fits in one part. */
static bool fit_whole(Grid *grid, guint width)
{
    for (guint c = grid->count; c > 0 && grid_width(grid) > width; c--)
        if (grid->columns[c - 1].is_prose)
            narrow(&grid->columns[c - 1], grid_width(grid) - width, MIN_PROSE_WIDTH);
    return grid_width(grid) <= width;
}

static guint longest_word(const Grid *grid, guint c)
{
    guint longest = 0;
    for (guint row = 1; row <= table_rows(grid->table); row++) {
        guint own = wrapped_width(table_cell(grid->table, row, c)->unbroken, 1);
        longest = MAX(longest, own);
    }
    return longest;
}

/* Returns the width that the row labels need if no word in them is broken. */
static guint unbroken_labels_width(const Grid *grid)
{
    guint width = span_width(grid, 0, grid->labels);
    for (guint c = 0; c < grid->labels; c++)
        if (grid->columns[c].is_left)
            width -= grid->columns[c].width - longest_word(grid, c);
    return width;
}

/* Prepares a table for several parts: the labels get at most half of the width, and a text at most the rest.  The labels
 * get up to two thirds if that keeps their names in one piece. */
static void fit_parts(Grid *grid, guint width)
{
    guint unbroken = unbroken_labels_width(grid);
    guint room = unbroken <= 2 * width / 3 ? MAX(unbroken, width / 2) : width / 2;
    for (guint limit = room; limit >= MIN_LABEL_WIDTH && span_width(grid, 0, grid->labels) > room; limit--)
        for (guint c = 0; c < grid->labels; c++)
            narrow(&grid->columns[c], G_MAXUINT, limit);

    for (guint c = grid->labels; c < grid->count; c++)
        if (part_width(grid, c, c + 1) > width)
            narrow(&grid->columns[c], part_width(grid, c, c + 1) - width, MIN_LABEL_WIDTH);
}

/* Returns the column after the part that begins at `first`.  Only a group that is too wide by itself is divided. */
static guint part_end(const Grid *grid, guint first, guint width)
{
    guint end = first;
    while (end < grid->count && part_width(grid, first, group_end(grid, end)) <= width)
        end = group_end(grid, end);
    if (end > first)
        return end;

    end = first + 1;
    while (end < grid->count && part_width(grid, first, end + 1) <= width)
        end++;
    return end;
}

/* ---- writing ---- */

static void line_free(gpointer line)
{
    g_string_free(line, TRUE);
}

/* Appends a text to one of the lines (GString *), so that it begins at column `x`. */
static void put(GPtrArray *lines, guint index, guint x, const char *text)
{
    while (lines->len <= index)
        g_ptr_array_add(lines, g_string_new(""));

    GString *line = lines->pdata[index];
    layout_pad(line, "", x - MIN(x, layout_width(line->str)), true);
    g_string_append(line, text);
}

static guint column_x(const Grid *part, guint c)
{
    return c ? span_width(part, 0, c) + part->spacing.gap : 0;
}

static char *rule_new(guint width)
{
    GString *rule = g_string_new("");
    for (guint i = 0; i < width; i++)
        g_string_append(rule, "─");
    return g_string_free(rule, FALSE);
}

/* The lines of headings count from the bottom.  Returns how many this one takes. */
static guint put_heading(GPtrArray *lines, const Grid *part, guint c)
{
    const Column *column = &part->columns[c];
    g_autoptr(GPtrArray) texts = layout_wrap_cell(column->heading, column->width);
    for (guint i = 0; i < texts->len; i++) {
        guint space = column->width - MIN(column->width, layout_width(texts->pdata[i]));
        put(lines, texts->len - 1 - i, column_x(part, c) + (column->is_left ? 0 : space), texts->pdata[i]);
    }
    return texts->len;
}

static void put_group_headings(GPtrArray *lines, const Grid *part, guint first)
{
    guint end = group_end(part, first);
    guint height = 0;
    for (guint c = first; c < end; c++) {
        guint own = put_heading(lines, part, c);
        height = MAX(height, own);
    }
    if (!part->columns[first].group)
        return;

    guint width = span_width(part, first, end);
    g_autofree char *rule = rule_new(width);
    put(lines, height, column_x(part, first), rule);

    g_autoptr(GPtrArray) texts = layout_wrap_cell(part->columns[first].group, width);
    for (guint i = 0; i < texts->len; i++) {
        guint space = width - MIN(width, layout_width(texts->pdata[i]));
        put(lines, height + texts->len - i, column_x(part, first) + space / 2, texts->pdata[i]);
    }
}

static void write_headings(GString *out, const Grid *part)
{
    g_autoptr(GPtrArray) lines = g_ptr_array_new_with_free_func(line_free);
    for (guint c = 0; c < part->count; c = group_end(part, c))
        put_group_headings(lines, part, c);

    for (guint i = lines->len; i > 0; i--)
        layout_end_line(g_string_append(out, ((GString *)lines->pdata[i - 1])->str));
}

/* Returns how many labels of a row only repeat those above them.  Its last label is always printed. */
static guint repeated_labels(const Grid *part, guint row)
{
    guint c = 0;
    while (row > 1 && c + 1 < part->labels &&
           g_str_equal(table_cell(part->table, row, c)->text, table_cell(part->table, row - 1, c)->text))
        c++;
    return c;
}

static void write_row(GString *out, const Grid *part, guint row)
{
    g_autoptr(GPtrArray) lines = g_ptr_array_new_with_free_func(line_free);
    for (guint c = repeated_labels(part, row); c < part->count; c++) {
        const Column *column = &part->columns[c];
        g_autofree char *text = cell_text(part->table, column, row);
        guint x = column_x(part, c);

        if (!column->is_left) {
            put(lines, 0, x + column->width + column->overhang - layout_width(text), text);
        } else if (layout_width(text) <= column->width) {
            put(lines, 0, x, text);
        } else {
            g_autoptr(GPtrArray) texts = layout_wrap_cell(text, column->width);
            for (guint i = 0; i < texts->len; i++)
                put(lines, i, x, texts->pdata[i]);
        }
    }

    for (guint i = 0; i < lines->len; i++)
        layout_end_line(g_string_append(out, ((GString *)lines->pdata[i])->str));
}

static void write_part(GString *out, const Grid *grid, guint first, guint end)
{
    Grid part = *grid;
    part.count = grid->labels + end - first;
    g_autofree Column *columns = g_new0(Column, part.count);
    for (guint c = 0; c < part.count; c++)
        columns[c] = grid->columns[c < grid->labels ? c : first + c - grid->labels];
    part.columns = columns;

    g_autofree char *rule = rule_new(span_width(&part, 0, part.count));
    write_headings(out, &part);
    for (guint row = 1; row <= table_rows(part.table); row++) {
        if (row == 1 || row == part.table->first_total)
            g_string_append_printf(out, "%s\n", rule);
        write_row(out, &part, row);
    }
}

static bool write_whole(GString *out, const Table *table, Spacing spacing, guint width)
{
    g_auto(Grid) grid = grid_measure(table, spacing);
    if (!fit_whole(&grid, width))
        return false;

    write_part(out, &grid, grid.labels, grid.count);
    return true;
}

void table_write_screen(const Table *table, guint width, GString *out)
{
    g_assert(table_columns(table) > 0 && table->cells->len % table_columns(table) == 0);
    Table view = table_in_one_notation(table, table_rows(table), table_columns(table));
    if (write_whole(out, &view, ROOMY, width) || write_whole(out, &view, SNUG, width) ||
        write_whole(out, &view, TIGHT, width))
        return;

    Spacing spacing = ROOMY;
    spacing.word_width = width / 4;
    g_auto(Grid) grid = grid_measure(&view, spacing);
    fit_parts(&grid, width);
    for (guint first = grid.labels; first < grid.count; first = part_end(&grid, first, width)) {
        if (first > grid.labels)
            g_string_append_c(out, '\n');
        write_part(out, &grid, first, part_end(&grid, first, width));
    }
}
