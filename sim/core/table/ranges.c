/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lists the columns among which the user must choose, because no title decides. */
#include <math.h>

#include "core/table/sheet.h"

enum { COLUMNS_SHOWN = 12 };

static char *range_text(Sheet *table, guint column)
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
        return g_strdup_printf("'%s' (%.10g to %.10g)", table->titles[column], min, max);
    return g_strdup_printf("%u (%.10g to %.10g)", column + 1, min, max);
}

char *sheet_ranges(Sheet *table, const guint *ends)
{
    g_autoptr(GPtrArray) ranges = g_ptr_array_new_with_free_func(g_free);
    for (guint c = 0; c < table->width; c++)
        if (!(ends && (c == ends[0] || c == ends[1])) && sheet_has_numbers(table, 0, c))
            g_ptr_array_add(ranges, ranges->len < COLUMNS_SHOWN ? range_text(table, c) : NULL);
    if (ranges->len < 2)
        return NULL;

    g_autofree char *list = texts_listed(ranges, COLUMNS_SHOWN);
    g_autofree char *text = g_strconcat("several columns could have the values: ", list, NULL);
    return error_text(text);
}
