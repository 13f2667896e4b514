/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The columns that the user has chosen, and the note about those that Banyan has chosen. */
#include <math.h>
#include <string.h>

#include "core/suggest.h"
#include "core/table/sheet.h"
#include "core/table/split.h"

enum {
    HEADER_SEARCH_ROWS = 20, /* captions and remarks above a header are short */
    SAMPLE_ROWS = 20,        /* enough to find a number among missing values */
    ALTERNATIVES_SHOWN = 4,  /* keeps the note short */
    COLUMNS_SHOWN = 12,      /* with their ranges */
    MAX_COLUMNS = 1000,      /* bounds the search in a wide matrix */
};

char *sheet_key(const SheetColumn *wanted)
{
    g_auto(GStrv) names = g_strsplit(wanted->names, "|", -1);
    return g_strdup(g_strv_contains((const char *const *)names, wanted->what) ? wanted->what : names[0]);
}

const char *sheet_chosen(const Sheet *table, const SheetColumn *wanted)
{
    g_autofree char *key = sheet_key(wanted);
    return table_source_value(&table->source, key);
}

bool sheet_column_is_disabled(const Sheet *table, const SheetColumn *wanted)
{
    return wanted->optional && g_strcmp0(sheet_chosen(table, wanted), "none") == 0;
}

guint sheet_find_title(const Sheet *table, guint row, const char *title)
{
    enum { EXACT, NORMALIZED, WITHOUT_UNIT };
    g_autofree char *key = title_key(title, false);
    guint count = row == SHEET_NONE ? table->width : sheet_count(table, row);
    for (int match = EXACT; match <= WITHOUT_UNIT; match++)
        for (guint c = 0; c < count; c++) {
            const char *cell = row == SHEET_NONE ? table->titles[c] : sheet_cell(table, row, c);
            g_autofree char *other = match == EXACT ? NULL : title_key(cell, match == WITHOUT_UNIT);
            if (other ? *key && strcmp(other, key) == 0 : strcmp(cell, title) == 0)
                return c;
        }
    return SHEET_NONE;
}

guint sheet_numbered_column(const Sheet *table, const char *chosen)
{
    uint64_t number;
    return cell_whole(chosen, &number) && number >= 1 && number <= table->width ? (guint)number - 1 : SHEET_NONE;
}

bool sheet_has_numbers(const Sheet *table, guint first, guint column)
{
    for (guint row = first; row < MIN(table->rows, first + SAMPLE_ROWS); row++)
        if (cell_is_quantity(sheet_cell(table, row, column)))
            return true;
    return false;
}

guint sheet_last_numbers(const Sheet *table)
{
    for (guint column = MIN(table->width, MAX_COLUMNS); column-- > 0;)
        if (sheet_has_numbers(table, 0, column))
            return column;
    return SHEET_NONE;
}

/* Checks that the user's choice is a column number, or a title in a row above the data. */
static bool check_title(const Sheet *table, const char *title, GError **error)
{
    g_autoptr(GPtrArray) titles = g_ptr_array_new();
    if (!table->rows || sheet_numbered_column(table, title) != SHEET_NONE)
        return true;

    for (guint row = 0; row < MIN(table->rows, HEADER_SEARCH_ROWS) && !sheet_has_value(table, row); row++) {
        if (sheet_find_title(table, row, title) != SHEET_NONE)
            return true;
        for (guint c = 0; c < sheet_count(table, row) && (!row || !table->json); c++)
            g_ptr_array_add(titles, (char *)sheet_cell(table, row, c));
    }

    g_autofree char *hint =
        titles->len ? suggest_from(title, titles)
                    : g_strdup_printf("; the table has no header, so write a number from 1 to %u", table->width);
    return sheet_fault(table, 0, SIM_ERROR_UNKNOWN, error, "unknown column '%s'%s", title, hint);
}

bool sheet_check_choices(const Sheet *table, const SheetColumn *wanted, guint count, GError **error)
{
    const TableSource *source = &table->source;
    g_autoptr(GPtrArray) keys = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < count; i++)
        g_ptr_array_add(keys, sheet_key(&wanted[i]));
    if (table->takes_unit)
        g_ptr_array_add(keys, g_strdup("unit"));
    if (table->has_probes)
        g_ptr_array_add(keys, g_strdup("zero"));
    g_ptr_array_add(keys, NULL);
    if (!table_source_check(source, (const char *const *)keys->pdata, error))
        return false;

    for (guint i = 0; i < count; i++) {
        const char *title = sheet_chosen(table, &wanted[i]);
        if (title && !sheet_column_is_disabled(table, &wanted[i]) && !check_title(table, title, error))
            return false;
    }
    return true;
}

char *sheet_choice_hint(const Sheet *table, const char *key, const char *value)
{
    return g_strdup_printf("%s(FILE, %s = %s)", table->source.call ? table->source.call : "table", key, value);
}

char *texts_listed(const GPtrArray *texts, guint shown)
{
    GString *list = g_string_new(NULL);
    for (guint i = 0; i < MIN(texts->len, shown); i++)
        g_string_append_printf(list, "%s%s", i ? ", " : "", (char *)texts->pdata[i]);
    if (texts->len > shown)
        g_string_append_printf(list, " and %u more", texts->len - shown);
    return g_string_free(list, FALSE);
}

char *title_as_argument(const char *title)
{
    return strpbrk(title, ",;=#()\"'$") ? title_key(title, false) : g_strdup(title);
}

/* True if the user could have meant `column` instead of `taken`.  For a weight or value, any numeric column qualifies,
 * unless the title of `taken` is unambiguous.  In all other cases, the title must match the role. */
static bool is_alternative(const Sheet *table, const SheetColumn *wanted, guint column, guint taken)
{
    const char *title = table->titles[column];
    if (!wanted->rank)
        return *title && title_match(title, wanted->names);
    bool sure = taken != SHEET_NONE && wanted->rank(table->titles[taken]) >= TITLE_SURE;
    return *title && !sheet_is_index(table, column) && sheet_has_numbers(table, 0, column) &&
           (!sure || wanted->rank(title));
}

/* Notes which column was taken for a role, and how to override it, if the choice was not obvious.  `taken` may be
 * SHEET_NONE; `used` marks the columns that have a role. */
static void note_choice(Sheet *table, const SheetColumn *wanted, guint taken, const bool *used)
{
    g_autoptr(GPtrArray) titles = g_ptr_array_new_with_free_func(g_free);
    g_autofree char *key = sheet_key(wanted), *example = NULL;
    for (guint c = 0; c < MIN(table->width, MAX_COLUMNS); c++) {
        if (used[c] || !is_alternative(table, wanted, c, taken))
            continue;
        if (!example)
            example = title_as_argument(table->titles[c]);
        g_ptr_array_add(titles, g_strdup_printf("'%s'", table->titles[c]));
    }

    g_autofree char *others = texts_listed(titles, ALTERNATIVES_SHOWN);
    g_autofree char *hint = sheet_choice_hint(table, key, example ? example : "COLUMN");
    g_autofree char *none = sheet_choice_hint(table, key, "none");
    bool optional = wanted->rank && wanted->optional;
    if (titles->len && taken == SHEET_NONE)
        sheet_note(table, "%s %s not used; to choose the %s, write %s", others, titles->len > 1 ? "are" : "is",
                   wanted->what, hint);
    else if (titles->len)
        sheet_note(table, "the column '%s' is used as the %s, not %s; to choose another, write %s%s%s",
                   table->titles[taken], wanted->what, others, hint, optional ? ", or " : "", optional ? none : "");
    else if (taken != SHEET_NONE && optional && !title_match(table->titles[taken], key))
        sheet_note(table, "the column '%s' is used as the %s; to use none, write %s", table->titles[taken],
                   wanted->what, none);
}

void sheet_note_choices(Sheet *table, const SheetColumn *wanted, guint count, const guint *found, guint further)
{
    g_autofree bool *used = g_new0(bool, table->width + 1);
    for (guint i = 0; i < count + further; i++)
        used[MIN(found[i], table->width)] = true;
    for (guint i = 0; table->titles && i < count; i++)
        if (!sheet_chosen(table, &wanted[i]))
            note_choice(table, &wanted[i], found[i] < table->width ? found[i] : SHEET_NONE, used);
}

/* ---- the columns among which the user must choose, because no title decides ---- */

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
