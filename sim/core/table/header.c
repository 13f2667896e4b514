/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Takes the header of a table: its titles, a row of units, and a column of row names that has no title. */
#include <string.h>

#include "core/strv.h"
#include "core/table/split.h"

enum { SAMPLE_ROWS = 20 }; /* rows from which the layout of the others is inferred */

/* ---- a header behind # ---- */

static bool is_prose(const Sheet *table, guint row)
{
    for (guint c = 0; c < table->width; c++)
        if (title_match(sheet_cell(table, row, c), "and|of|the|in|per|for|by|with") > TITLE_PART)
            return true;
    return g_str_has_suffix(sheet_cell(table, row, 0), ":");
}

bool sheet_show_comment(Sheet *table)
{
    if (!table->comment.count || !table->rows || table->top || table->left ||
        sheet_row(table, 0)->line == table->comment.line)
        return false;
    for (guint row = 0; row < table->rows; row++)
        if (sheet_count(table, row) > table->comment.count)
            return false;

    g_array_prepend_val(table->kept, table->comment);
    table->rows++;
    if (!sheet_has_value(table, 0) && !is_prose(table, 0))
        return true;

    sheet_hide_comment(table);
    return false;
}

void sheet_hide_comment(Sheet *table)
{
    g_array_remove_index(table->kept, 0);
    table->rows--;
}

/* ---- row names ---- */

typedef enum {
    ROW_NAMES_NONE,
    ROW_NAMES_POSSIBLE,
    ROW_NAMES_MARKED, /* by the quotes of R, or by the indented header of a printed data frame */
    ROW_NAMES_LABELS, /* of a matrix */
} RowNames;

static bool lacks_one_title(const Sheet *table, guint header)
{
    guint titles = sheet_count(table, header);
    for (guint row = header + 1; row < MIN(table->rows, header + SAMPLE_ROWS); row++)
        if (sheet_count(table, row) != titles + 1)
            return false;
    return header + 1 < table->rows && *sheet_cell(table, header, titles - 1) && *sheet_cell(table, header + 1, titles);
}

static bool begins_after(const Sheet *table, guint row, char character)
{
    const char *cell = sheet_cell(table, row, 0);
    return cell > table->text->data && cell[-1] == character;
}

static RowNames find_row_names(const Sheet *table, guint header)
{
    if (!lacks_one_title(table, header))
        return ROW_NAMES_NONE;

    guint first = header + 1;
    const char *name = sheet_cell(table, first, 0);
    if (table->is_matrix)
        return ROW_NAMES_LABELS;
    if (table->separator == ' ' && begins_after(table, header, ' ') && !begins_after(table, first, ' '))
        return ROW_NAMES_MARKED;

    if (!sheet_is_distinct(table, first, 0))
        return ROW_NAMES_NONE;

    uint64_t number;
    if (cell_whole(name, &number))
        return number && begins_after(table, first, '"') ? ROW_NAMES_MARKED : ROW_NAMES_POSSIBLE;

    bool has_own_title = title_match(sheet_cell(table, header, 0), "name|node|host|hostname|city") > TITLE_PART &&
                         strcmp(name, sheet_cell(table, first, 1)) != 0;
    return has_own_title || cell_is_quantity(name) ? ROW_NAMES_NONE : ROW_NAMES_POSSIBLE;
}

bool sheet_has_row_names(const Sheet *table, guint row)
{
    return find_row_names(table, row) != ROW_NAMES_NONE;
}

/* ---- units ---- */

/* Returns a cell of the first row without its brackets; NULL if it is empty or a dash.  Free it. */
static char *unit_text(const Sheet *table, guint column)
{
    g_autofree char *unit = g_strstrip(g_strdelimit(g_strdup(sheet_cell(table, 0, column)), "()[]", ' '));
    return *unit && strcmp(unit, "-") != 0 ? g_steal_pointer(&unit) : NULL;
}

/* US and GB are units only above numbers. */
static bool is_unit_of_column(const Sheet *table, const char *unit, guint column)
{
    const char *below = sheet_cell(table, 1, column);
    bool is_letter = !unit[1] && g_ascii_isalpha(*unit) && *unit != 's';
    return unit_is_known(unit) && !is_letter &&
           (sheet_has_numbers(table, 1, column) || cell_is_unlimited(below) || (column && !*below));
}

static bool has_row_of_units(const Sheet *table)
{
    if (table->rows < 2)
        return false;

    guint units = 0;
    for (guint c = 0; c < table->width; c++) {
        g_autofree char *unit = unit_text(table, c);
        if (unit && !is_unit_of_column(table, unit, c))
            return false;
        units += unit != NULL;
    }
    return units || !table->is_matrix || table->rows != table->width; /* the first row of a matrix can be empty, too */
}

static void take_units(Sheet *table)
{
    for (guint c = 0; c < table->width; c++) {
        g_autofree char *unit = unit_text(table, c);
        if (!unit)
            continue;

        string_reset(&table->titles[c], g_strdup_printf("%s (%s)", table->titles[c], unit));
        sheet_note(table, "line %u is read as the units of the columns", sheet_row(table, 0)->line);
    }

    table->top++;
    table->rows--;
}

/* ---- titles ---- */

static bool repeats_header(const Sheet *table, guint row)
{
    for (guint c = 0; c < table->width; c++)
        if (strcmp(sheet_cell(table, row, c), table->titles[c]) != 0)
            return false;
    return true;
}

static void remove_repeated_headers(Sheet *table)
{
    g_autofree bool *repeats = g_new0(bool, table->rows + 1);
    for (guint row = 0; row < table->rows; row++) {
        repeats[row] = repeats_header(table, row);
        if (repeats[row])
            sheet_note(table, "lines that repeat the header are ignored");
    }
    sheet_remove_rows(table, repeats);
}

void sheet_number_titles(Sheet *table)
{
    table->titles = g_new0(char *, table->width + 1);
    for (guint c = 0; c < table->width; c++)
        table->titles[c] = g_strdup_printf("%u", c + 1);
}

guint sheet_take_header(Sheet *table, guint row)
{
    g_assert(!table->notations); /* its size depends on the width */
    if (row)
        sheet_note(table, "the text above line %u is ignored", sheet_row(table, row)->line);

    RowNames row_names = find_row_names(table, row);
    guint moved = row_names != ROW_NAMES_NONE;
    table->guessed_row_names = row_names == ROW_NAMES_POSSIBLE;
    if (moved && row_names != ROW_NAMES_LABELS)
        sheet_note(table, "the header has one title too few, so the first column is read as row names; if that is "
                          "wrong, give each column a title");
    if (row || moved)
        table->width = sheet_count(table, row) + moved;

    table->titles = g_new0(char *, table->width + 1);
    for (guint c = 0; c < table->width; c++)
        table->titles[c] = g_strdup(c < moved ? "" : sheet_cell(table, row, c - moved));
    table->top += row + 1;
    table->rows -= row + 1;

    if (has_row_of_units(table))
        take_units(table);
    if (table->width && strlen(table->titles[table->width > 1]) > 1)
        remove_repeated_headers(table);
    return moved;
}
