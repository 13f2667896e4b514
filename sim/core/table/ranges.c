/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lists the columns among which the user must choose, because no title decides. */
#include <math.h>

#include "core/table/sheet.h"

enum { COLUMNS_SHOWN = 12 };

static void append_range(GString *text, Sheet *table, guint column)
{
    double min = NAN;
    double max = NAN;
    for (guint row = 0; row < table->rows; row++) {
        double value;
        const char *unit;
        if (sheet_numeral(table, row, column, &value, &unit, NULL)) {
            min = fmin(min, value);
            max = fmax(max, value);
        }
    }

    if (table->titles)
        g_string_append_printf(text, "'%s'", table->titles[column]);
    else
        g_string_append_printf(text, "%u", column + 1);
    g_string_append_printf(text, " (%.10g to %.10g)", min, max);
}

char *sheet_ranges(Sheet *table, const guint *ends)
{
    guint columns[COLUMNS_SHOWN];
    guint count = 0;
    for (guint c = 0; c < table->width; c++) {
        if ((ends && (c == ends[0] || c == ends[1])) || !sheet_has_numbers(table, 0, c))
            continue;
        if (count < COLUMNS_SHOWN)
            columns[count] = c;
        count++;
    }
    if (count < 2)
        return NULL;

    g_autoptr(GString) text = g_string_new("several columns could have the values: ");
    for (guint i = 0; i < MIN(count, COLUMNS_SHOWN); i++)
        append_range(g_string_append(text, i ? ", " : ""), table, columns[i]);
    if (count > COLUMNS_SHOWN)
        g_string_append_printf(text, " and %u more", count - COLUMNS_SHOWN);
    return error_text(text->str);
}
