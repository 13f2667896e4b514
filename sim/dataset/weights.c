/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "dataset/weights.h"

#include <math.h>
#include <string.h>

#include "core/table/sheet.h"

enum { NAME, WEIGHT, COLUMNS };

static const SheetColumn wanted[COLUMNS] = {
    { "name", "node|name|place|region|id|validator|identity|city|country|location|site|label", true },
    { "weight", "weight|stake|activatedstake|activestake|votingpower|power|balance|share|nodes|count|population|value",
      false },
};

static void row_clear(gpointer row) { g_free(((Weighted *)row)->name); }

static bool read_weight(Sheet *table, guint row, guint column, double *out, GError **error)
{
    const char *rest = "";
    if (!sheet_check_row(table, row, table->needed, error) || !sheet_numeral(table, row, column, out, &rest, error))
        return false;
    if ((isnan(*out) || (*rest && strcmp(rest, "%") != 0)) && !sheet_number(table, row, column, "weight", out, error))
        return false;
    return *out == 0 || (*out >= 1e-100 && *out <= 1e100) ||
           sheet_fault(table, row, SIM_ERROR_RANGE, error, "the weight %g is out of range; use 0, or 1e-100 to 1e100",
                       *out);
}

/* Lines such as "3,25" without a header are a node and its weight, not one number with a decimal comma. */
static bool table_open(Sheet *table, const char *path, GError **error)
{
    if (!sheet_open(table, path, 1, error)) return false;
    bool pairs = table->width == 1 && !table->titles;
    for (guint row = 0; pairs && row < table->rows; row++) pairs = strchr(sheet_cell(table, row, 0), ',') != NULL;
    if (!pairs) return true;
    sheet_clear(table);
    *table = (Sheet){ 0 };
    return sheet_open(table, path, COLUMNS, error);
}

GArray *weights_load(const char *path, GError **error)
{
    g_auto(Sheet) table = { 0 };
    guint at[COLUMNS] = { SHEET_NONE, SHEET_NONE };
    if (!table_open(&table, path, error)) return NULL;
    guint skip = table.width == 1;              /* a single column has the weights */
    if (!sheet_columns(&table, wanted + skip, COLUMNS - skip, at + skip, error)) return NULL;
    g_autofree char *title = skip && table.titles ? title_key(table.titles[0], true) : NULL;
    g_auto(GStrv) of_names = g_strsplit(wanted[NAME].names, "|", -1);
    if (title && g_strv_contains((const char *const *)of_names, title))
        return sheet_fault(&table, SHEET_NONE, SIM_ERROR_SYNTAX, error, "the only column is '%s'; add a column "
                           "'weight'", table.titles[0]), NULL;
    if (!table.titles && table.width > COLUMNS)
        return sheet_fault(&table, 0, SIM_ERROR_SYNTAX, error, "%u columns without titles; write 'NAME, WEIGHT', or "
                           "add a header with these words", table.width), NULL;
    g_autoptr(GArray) rows = g_array_new(FALSE, FALSE, sizeof(Weighted));
    g_array_set_clear_func(rows, row_clear);
    double total = 0;
    for (guint row = 0; row < table.rows; row++) {
        Weighted one = { .line = sheet_row(&table, row)->line };
        if (!read_weight(&table, row, at[WEIGHT], &one.weight, error)) return NULL;
        if (at[NAME] != SHEET_NONE) one.name = sheet_name(&table, row, at[NAME]);
        total += one.weight;
        g_array_append_val(rows, one);
    }
    if (total == 0)
        return text_fault(table.text, SIM_ERROR_RANGE, error, "no weight is above 0; write lines 'NAME, WEIGHT'"), NULL;
    sheet_tell(&table);
    return g_steal_pointer(&rows);
}
