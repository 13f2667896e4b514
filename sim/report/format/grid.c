/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/grid_private.h"

#include <string.h>

#include "core/strv.h"
#include "report/format/layout.h"
#include "report/format/value.h"

enum {
    MIN_LABEL_WIDTH = 12, /* texts are not wrapped to fewer columns */
    MIN_PROSE_WIDTH = 24,
};

/* A table gets the first with which it fits in one part. */
static const GridSpacing spacings[] = {
    { .gap = 3, .heading_width = 15, .group_width = 28 },
    { .gap = 3, .heading_width = 11, .group_width = 24 },
    { .gap = 2, .heading_width = 11, .group_width = 20 },
    { .gap = 2, .heading_width = 9, .group_width = 20 },
    { .gap = 2, .heading_width = 0 },
};

enum { READABLE_SPACINGS = 3 }; /* the first ones are better than wrapped cells */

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

static guint heading_width(const char *text, guint wanted, GridSpacing spacing)
{
    guint width = wrapped_width(text, wanted);
    guint limit = MAX(wanted, spacing.word_width);
    return spacing.word_width ? MIN(width, limit) : width;
}

guint grid_missing_decimals(const GridColumn *column, const char *number)
{
    int fraction = fraction_width(number);
    return fraction < 0 ? 0 : column->fraction - (guint)fraction;
}

char *grid_annex_text(const Table *table, const GridColumn *column, guint row)
{
    const TableCell *cell = column->annex ? table_cell(table, row, column->index + 1) : NULL;
    if (!cell || !*cell->text)
        return g_strdup("");
    if (column->annex == ANNEX_WORDS)
        return g_strconcat(cell->text, cell->mark, NULL);
    return value_joined_interval(cell->text, table->annexes == ANNEXES_BELOW);
}

char *grid_cell_text(const Table *table, const GridColumn *column, guint row)
{
    const TableCell *cell = table_cell(table, row, column->index);
    if (column->is_left)
        return g_strconcat(cell->unbroken, cell->mark, NULL);

    guint missing = grid_missing_decimals(column, cell->text);
    GString *text = g_string_new(cell->text);
    layout_pad(text, cell->mark, missing + column->extra + column->overhang, true);

    /* Words in place of a number can use the room of its interval. */
    g_autofree char *annex = grid_annex_text(table, column, row);
    if (column->annex_width && table->annexes == ANNEXES_BESIDE && (*annex || fraction_width(cell->text) >= 0))
        layout_pad(g_string_append_c(text, ' '), annex, column->annex_width, true);
    return g_string_free(text, FALSE);
}

static void measure_numbers(const Table *table, GridColumn *column)
{
    guint suffix = 0;
    for (guint row = 1; row <= table_rows(table); row++) {
        const TableCell *cell = table_cell(table, row, column->index);
        column->fraction = MAX((int)column->fraction, fraction_width(cell->text));
        column->overhang |= *cell->mark != '\0';
        suffix = MAX(suffix, layout_width(cell->mark));

        g_autofree char *annex = grid_annex_text(table, column, row);
        column->annex_width = MAX(column->annex_width, layout_width(annex));
    }

    if (column->annex_width && table->annexes == ANNEXES_BESIDE)
        column->overhang = 0;
    column->extra = suffix - column->overhang;
}

static TableAnnex joined_annex(const Table *table, guint index)
{
    bool can_join = table->annexes != ANNEXES_APART && index + 1 < table_columns(table);
    return can_join ? table_column_at(table, index + 1)->annex : ANNEX_NONE;
}

static bool shares_heading(const Table *table, guint index)
{
    const char *heading = table_cell(table, 0, index)->text;
    if (!*heading || !*table_cell(table, 0, index)->subheading)
        return false;

    if (index > 0 && g_str_equal(table_cell(table, 0, index - 1)->text, heading))
        return true;

    guint next = index + (joined_annex(table, index) ? 2 : 1);
    return next < table_columns(table) && g_str_equal(table_cell(table, 0, next)->text, heading);
}

static bool has_first_interval(const Table *table, guint index)
{
    guint first = 0;
    while (first <= index && joined_annex(table, first) != ANNEX_INTERVAL)
        first++;
    return first == index;
}

/* Returns the heading below that of the group.  After a word, a number stays on the line of its unit.  Free it. */
static char *own_heading(const Table *table, const GridColumn *column)
{
    static GRegex *before_unit;
    if (!before_unit)
        before_unit = g_regex_new("[a-z,] \\d+\\K (?=%|(ms|s|min)\\b)", 0, 0, NULL);

    const TableCell *cell = table_cell(table, 0, column->index);
    g_autoptr(GString) text = g_string_new("");
    if (column->group || !*cell->text)
        g_string_printf(text, " %s", cell->subheading);
    else if (table_column_at(table, column->index)->is_grouped)
        g_string_printf(text, "%s, %s", cell->subheading, cell->unbroken);
    else /* "mean" would only set it off from its annex */
        g_string_printf(text, "%s %s", cell->unbroken, column->annex ? "" : cell->subheading);

    if (table->hint && has_first_interval(table, column->index))
        g_string_append_printf(text, " " LINE_BREAK " %s", table->hint);
    return g_regex_replace_literal(before_unit, text->str, -1, 0, NO_BREAK, 0, NULL);
}

static GridColumn measure_column(const Table *table, guint index, GridSpacing spacing)
{
    const TableColumn *declared = table_column_at(table, index);
    GridColumn column = { .index = index, .is_left = declared->align == 'l', .is_prose = declared->is_prose };
    column.annex = joined_annex(table, index);
    if (!column.is_left)
        measure_numbers(table, &column);

    for (guint row = 1; row <= table_rows(table); row++) {
        g_autofree char *text = grid_cell_text(table, &column, row);
        column.width = MAX(column.width, layout_width(text) - column.overhang);
    }
    column.width = column.cell_width = MAX(column.width, column.annex_width);

    const char *heading = table_cell(table, 0, index)->unbroken;
    column.group = shares_heading(table, index) ? heading : NULL;
    column.heading = own_heading(table, &column);
    if (declared->hyphen && !spacing.heading_width && column.width < wrapped_width(heading, 1))
        string_reset(&column.heading,
                     g_strdup_printf("%.*s- %s", (int)declared->hyphen, heading, heading + declared->hyphen));

    guint needed = heading_width(column.heading, MAX(column.width, spacing.heading_width), spacing);
    column.width = MAX(column.width, needed);
    return column;
}

guint grid_group_end(const TableGrid *grid, guint first)
{
    const char *group = grid->columns[first].group;
    guint end = first + 1;
    while (group && end < grid->count && !g_strcmp0(grid->columns[end].group, group))
        end++;
    return end;
}

guint grid_span_width(const TableGrid *grid, guint first, guint end)
{
    guint width = 0;
    for (guint c = first; c < end; c++)
        width += grid->columns[c].width + (c > first ? grid->spacing.gap : 0);
    return width;
}

guint grid_repeated_labels(const TableGrid *part, guint row)
{
    guint c = 0;
    while (row > 1 && c + 1 < part->labels &&
           g_str_equal(table_cell(part->table, row, c)->text, table_cell(part->table, row - 1, c)->text))
        c++;
    return c;
}

/* Returns the width of a part with the row labels and these columns. */
static guint part_width(const TableGrid *grid, guint first, guint end)
{
    guint labels = grid->labels ? grid_span_width(grid, 0, grid->labels) + grid->spacing.gap : 0;
    return labels + grid_span_width(grid, first, end) + grid->columns[end - 1].overhang;
}

static guint grid_width(const TableGrid *grid)
{
    return part_width(grid, grid->labels, grid->count);
}

/* Shares the room that the heading of a group needs among its columns of numbers.  The first gets the rest. */
static void widen_group(TableGrid *grid, guint first, guint spare)
{
    guint end = grid_group_end(grid, first);
    guint share = spare / (end - first);
    for (guint c = first + 1; c < end; c++) {
        if (grid->columns[c].is_left)
            continue;
        grid->columns[c].width += share;
        spare -= share;
    }
    grid->columns[first].width += spare;
}

static TableGrid grid_measure(const Table *table, GridSpacing spacing)
{
    guint count = table_columns(table);
    TableGrid grid = { table, spacing, MIN(table->labels, count - 1), .columns = g_new0(GridColumn, count) };
    for (guint index = 0; index < count; index += joined_annex(table, index) ? 2 : 1)
        grid.columns[grid.count++] = measure_column(table, index, spacing);

    for (guint c = 0; c < grid.count; c = grid_group_end(&grid, c)) {
        if (!grid.columns[c].group)
            continue;
        guint room = grid_span_width(&grid, c, grid_group_end(&grid, c));
        guint needed = heading_width(grid.columns[c].group, MAX(room, spacing.group_width), spacing);
        widen_group(&grid, c, MAX(needed, room) - room);
    }
    return grid;
}

static void grid_clear(TableGrid *grid)
{
    for (guint c = 0; c < grid->count; c++)
        g_free(grid->columns[c].heading);
    g_free(grid->columns);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(TableGrid, grid_clear)

/* ---- fitting ---- */

/* Takes up to `excess` from the width of a column whose cells can be wrapped. */
static void narrow(GridColumn *column, guint excess, guint minimum)
{
    if (column->is_left && column->width > minimum)
        column->width -= MIN(excess, column->width - minimum);
}

/* Wraps the columns of prose as far as necessary.  Returns whether the table then fits in one part. */
static bool fit_whole(TableGrid *grid, guint width)
{
    for (guint c = grid->count; c > 0 && grid_width(grid) > width; c--)
        if (grid->columns[c - 1].is_prose)
            narrow(&grid->columns[c - 1], grid_width(grid) - width, MIN_PROSE_WIDTH);
    return grid_width(grid) <= width;
}

static guint longest_word(const TableGrid *grid, guint c)
{
    guint longest = 0;
    for (guint row = 1; row <= table_rows(grid->table); row++) {
        guint own = wrapped_width(table_cell(grid->table, row, c)->unbroken, 1);
        longest = MAX(longest, own);
    }
    return longest;
}

/* Returns the width that the row labels need if no word in them is broken. */
static guint unbroken_labels_width(const TableGrid *grid)
{
    guint width = grid_span_width(grid, 0, grid->labels);
    for (guint c = 0; c < grid->labels; c++)
        if (grid->columns[c].is_left)
            width -= grid->columns[c].width - longest_word(grid, c);
    return width;
}

/* Prepares a table for several parts: the labels get at most half of the width, and a text at most the rest.  The labels
 * get up to two thirds if that keeps their names in one piece. */
static void fit_parts(TableGrid *grid, guint width)
{
    guint unbroken = unbroken_labels_width(grid);
    guint room = unbroken <= 2 * width / 3 ? MAX(unbroken, width / 2) : width / 2;
    for (guint limit = room; limit >= MIN_LABEL_WIDTH && grid_span_width(grid, 0, grid->labels) > room; limit--)
        for (guint c = 0; c < grid->labels; c++)
            narrow(&grid->columns[c], G_MAXUINT, limit);

    for (guint c = grid->labels; c < grid->count; c++)
        if (part_width(grid, c, c + 1) > width)
            narrow(&grid->columns[c], part_width(grid, c, c + 1) - width, MIN_LABEL_WIDTH);
}

/* Wraps the last of the joined columns, if they then share a part. */
static void fit_joined(TableGrid *grid, guint width)
{
    GridColumn *last = &grid->columns[grid->count - 1];
    guint needed = grid->table->joined ? part_width(grid, grid->count - grid->table->joined, grid->count) : 0;
    if (needed > width && last->width >= MIN_LABEL_WIDTH + needed - width)
        narrow(last, needed - width, MIN_LABEL_WIDTH);
}

/* Each column of a group that must be divided can end up alone below its heading. */
static void widen_divided_groups(TableGrid *grid, guint width)
{
    for (guint first = grid->labels; first < grid->count; first = grid_group_end(grid, first)) {
        guint end = grid_group_end(grid, first);
        if (!grid->columns[first].group || part_width(grid, first, end) <= width)
            continue;

        guint needed = heading_width(grid->columns[first].group, 1, grid->spacing);
        for (guint c = first; c < end; c++)
            grid->columns[c].width = MAX(grid->columns[c].width, needed);
    }
}

/* Returns the column after the group or the joined columns that begin at `first`. */
static guint unit_end(const TableGrid *grid, guint first)
{
    return first + grid->table->joined == grid->count ? grid->count : grid_group_end(grid, first);
}

/* Returns the column after the part that begins at `first`.  Only a unit that is too wide by itself is divided. */
static guint part_end(const TableGrid *grid, guint first, guint width)
{
    guint end = first;
    while (end < grid->count && part_width(grid, first, unit_end(grid, end)) <= width)
        end = unit_end(grid, end);
    if (end > first)
        return end;

    end = first + 1;
    while (end < grid->count && part_width(grid, first, end + 1) <= width)
        end++;
    return end;
}

/* ---- parts ---- */

static void add_part(GArray *parts, const TableGrid *grid, guint first, guint end)
{
    TableGrid part = *grid;
    part.count = grid->labels + end - first;
    part.columns = g_new0(GridColumn, part.count);
    for (guint c = 0; c < part.count; c++) {
        part.columns[c] = grid->columns[c < grid->labels ? c : first + c - grid->labels];
        part.columns[c].heading = g_strdup(part.columns[c].heading);
    }
    g_array_append_val(parts, part);
}

static bool add_whole(GArray *parts, const Table *table, GridSpacing spacing, guint width, bool wraps_prose)
{
    g_auto(TableGrid) grid = grid_measure(table, spacing);
    if (wraps_prose ? !fit_whole(&grid, width) : grid_width(&grid) > width)
        return false;

    add_part(parts, &grid, grid.labels, grid.count);
    return true;
}

/* Beside intervals that stand below their values, a second line of a label costs nothing. */
static bool add_with_wrapped_labels(GArray *parts, const Table *table, guint width)
{
    g_auto(TableGrid) grid = grid_measure(table, spacings[G_N_ELEMENTS(spacings) - 1]);
    grid.wraps_labels = true;
    bool is_stacked = table->annexes == ANNEXES_BELOW;
    for (guint c = 0; c < grid.labels && !fit_whole(&grid, width); c++) {
        guint unbroken = MAX(longest_word(&grid, c), wrapped_width(grid.columns[c].heading, 1));
        guint excess = MAX(grid_width(&grid) - width, is_stacked ? grid.columns[c].width / 2 : 0);
        narrow(&grid.columns[c], excess, is_stacked ? unbroken : MAX(unbroken, MIN_LABEL_WIDTH));
    }
    if (grid_width(&grid) > width)
        return false;

    add_part(parts, &grid, grid.labels, grid.count);
    return true;
}

static GArray *parts_new(void)
{
    GArray *parts = g_array_new(FALSE, FALSE, sizeof(TableGrid));
    g_array_set_clear_func(parts, (GDestroyNotify)grid_clear);
    return parts;
}

static GArray *divide(const Table *table, GridSpacing spacing, guint width)
{
    spacing.word_width = width / 4;
    g_auto(TableGrid) grid = grid_measure(table, spacing);
    grid.wraps_labels = true;
    fit_parts(&grid, width);
    fit_joined(&grid, width);
    widen_divided_groups(&grid, width);

    GArray *parts = parts_new();
    for (guint first = grid.labels; first < grid.count; first = part_end(&grid, first, width))
        add_part(parts, &grid, first, part_end(&grid, first, width));
    return parts;
}

GArray *grid_parts(const Table *table, guint width)
{
    g_assert(table_columns(table) > 0 && table->cells->len % table_columns(table) == 0);
    g_autoptr(GArray) whole = parts_new();
    for (size_t i = 0; i < READABLE_SPACINGS; i++)
        if (add_whole(whole, table, spacings[i], width, false))
            return g_steal_pointer(&whole);
    for (size_t i = 0; i < G_N_ELEMENTS(spacings); i++)
        if (add_whole(whole, table, spacings[i], width, true))
            return g_steal_pointer(&whole);
    if (add_with_wrapped_labels(whole, table, width))
        return g_steal_pointer(&whole);

    /* Each part repeats the labels, so fewer parts are worth a tighter spacing. */
    g_autoptr(GArray) wide = divide(table, spacings[0], width);
    g_autoptr(GArray) tight = divide(table, spacings[READABLE_SPACINGS - 1], width);
    return table->joined || tight->len < wide->len ? g_steal_pointer(&tight) : g_steal_pointer(&wide);
}
