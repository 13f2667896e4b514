/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Units in the header of a table of latencies.  The unit of the scenario applies, so another one gets a note. */
#include <string.h>

#include "core/spelling.h"
#include "core/table/title_unit.h"
#include "dataset/latencies_form.h"

enum { UNITS_LATEST = 4 }; /* the last row that can have the units */

static bool differs_from_scenario(const char *unit, const LatencyFile *file)
{
    double ns = unit_size_of(unit, UNIT_TIME);
    return ns > 0 && file->unit_ns && ns != file->unit_ns;
}

bool latency_check_unit_member(Sheet *table, const char *text, const LatencyFile *file)
{
    const char *unit = unit_spelled(text, UNIT_TIME);
    if (!differs_from_scenario(unit, file))
        return false;

    sheet_note(table, "the file says %s, but the unit of the scenario is used", unit);
    return true;
}

/* Returns the unit of a cell such as "ms" or "[ms]"; else NULL. */
static const char *unit_at(const Sheet *table, guint row, guint column)
{
    g_autofree char *word = g_strstrip(g_strdelimit(g_strdup(sheet_cell(table, row, column)), "()[]", ' '));
    bool is_letter = strlen(word) == 1 && *word != 's';
    return *word && !is_letter ? unit_spelled(word, UNIT_TIME) : NULL;
}

/* True if the titles above a row also have the labels of the two rows below it. */
static bool is_between_labels(const Sheet *table, guint row)
{
    for (guint below = row + 1; below <= row + 2; below++) {
        const char *label = below < table->rows ? sheet_cell(table, below, 0) : "";
        if (!*label || sheet_find_title(table, row - 1, label) == SHEET_NONE)
            return false;
    }
    return true;
}

/* In a list of pairs, two columns have no unit.  In a matrix, only those of labels and remarks have none. */
static bool has_units_of_matrix(const Sheet *table, guint row)
{
    guint units = 0;
    guint others = 0;
    for (guint c = 0; c < table->width; c++) {
        if (unit_at(table, row, c))
            units++;
        else if (*sheet_cell(table, row, c) || *sheet_cell(table, row + 1, c))
            others++;
    }
    return units >= 2 && (others <= 1 || is_between_labels(table, row)) && *sheet_cell(table, row - 1, units - 1) &&
           !sheet_has_value(table, row) && (sheet_has_value(table, row + 1) || sheet_has_value(table, table->rows - 1));
}

bool latency_take_units(Sheet *table, const LatencyFile *file, GError **error)
{
    guint end = MIN(table->rows - 1, UNITS_LATEST + 1);
    guint row = 1;
    while (row < end && !has_units_of_matrix(table, row))
        row++;
    if (row >= end)
        return true;

    const char *unit = NULL;
    for (guint c = 0; c < table->width; c++) {
        const char *own = unit_at(table, row, c);
        const char *cell = sheet_cell(table, row, c);
        if (!own && c && !cell_is_missing(cell) && sheet_has_numbers(table, row + 1, c))
            return sheet_fault(table, row, SIM_ERROR_UNKNOWN, error, "unknown unit '%s'; use ns, us, ms or s", cell);
        if (own && unit && strcmp(own, unit) != 0)
            return sheet_fault(table, row, SIM_ERROR_SYNTAX, error,
                               "the columns have different units, %s and %s; use one unit, or write it in each cell",
                               unit, own);
        unit = own ? own : unit;
    }

    unsigned line = sheet_row(table, row)->line;
    if (differs_from_scenario(unit, file))
        sheet_note(table, "line %u says %s, but the unit of the scenario is used", line, unit);
    else
        sheet_note(table, "line %u is read as the units of the columns (%s)", line, unit);

    g_autofree bool *removed = g_new0(bool, table->rows);
    removed[row] = true;
    sheet_remove_rows(table, removed);
    return true;
}
