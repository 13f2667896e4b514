/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads a matrix of latencies between places, such as cities or hosts.  If rows and columns have labels, a row belongs
 * to the column with its label. */
#include <math.h>
#include <string.h>

#include "core/file_report.h"
#include "core/spelling.h"
#include "core/table/title_unit.h"
#include "dataset/latencies_form.h"

/* A labelled table with many more places than its shorter side is probably a list of pairs.  The slack admits small
 * tables of any shape. */
enum { MAX_ASPECT_RATIO = 4, ASPECT_SLACK = 100 };

typedef struct {
    Sheet *table;
    const LatencyFile *file;
    GError **error;
    guint from, columns; /* the first column with values, and the number of such columns */
    GPtrArray *names;    /* the name of each place; the first `columns` places are the columns */
    guint *places;       /* the place of each row */
} MatrixReader;

/* Returns the column with this name, counted from 1; 0 if there is none. */
static guint find_name(GHashTable *index, const char *name)
{
    return GPOINTER_TO_UINT(g_hash_table_lookup(index, name));
}

/* Gives each row the column with its label; if there is none, the column whose label differs only in case. */
static bool match_labels(MatrixReader *m, guint column, guint *row_of)
{
    Sheet *table = m->table;
    g_autoptr(GHashTable) exact = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) folded = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (guint c = m->columns; c-- > 0;) {
        g_hash_table_insert(exact, m->names->pdata[c], GUINT_TO_POINTER(c + 1));
        g_hash_table_insert(folded, name_folded(m->names->pdata[c]), GUINT_TO_POINTER(c + 1));
    }

    for (guint row = 0; row < table->rows; row++) {
        g_autofree char *name = sheet_name(table, row, column), *lower = name_folded(name);
        bool in_place = row < m->columns && strcmp(name, m->names->pdata[row]) == 0 && row_of[row] == SHEET_NONE;
        guint found = in_place ? row + 1 : find_name(exact, name);

        /* The label of a row can end with that of its column, as in "US East (Ohio) us-east-2". */
        guint code = !found && strchr(name, ' ') ? find_name(exact, strrchr(name, ' ') + 1) : 0;
        if (code && row_of[code - 1] == SHEET_NONE && strpbrk(m->names->pdata[code - 1], "-0123456789"))
            found = code;
        if (!found && (found = find_name(folded, lower)))
            sheet_note(table, "the row %s is read as that of the column %s", name, (char *)m->names->pdata[found - 1]);

        m->places[row] = found - 1;
        if (!found)
            continue;

        if (row_of[found - 1] != SHEET_NONE)
            return sheet_fault(table, row, SIM_ERROR_SYNTAX, m->error,
                               "the row %s is repeated; it is also in line %u; "
                               "remove one",
                               name, sheet_row(table, row_of[found - 1])->line);
        row_of[found - 1] = row;
    }
    return true;
}

/* True if no latency of the row is lower than the one on the diagonal. */
static bool fits_diagonal(const MatrixReader *m, guint row)
{
    double own, other;
    if (!latency_value(m->table, row, m->from + row, m->file, &own, NULL))
        return false;
    for (guint c = 0; c < m->columns; c++)
        if (latency_value(m->table, row, m->from + c, m->file, &other, NULL) && other < own)
            return false;
    return true;
}

static bool has_latencies(const MatrixReader *m, guint row)
{
    for (guint c = 0; c < m->columns; c++)
        if (!latency_is_missing(sheet_cell(m->table, row, m->from + c)))
            return true;
    return false;
}

/* True for the label of the last row or column of a pivot table. */
bool latency_is_aggregate(const char *label)
{
    static const char *const sums[] = { "average", "avg", "mean", "median", "total", "grandtotal", "sum", "all", NULL };
    g_autofree char *key = title_key(label, false);
    return g_strv_contains(sums, key);
}

/* The order of the places matters for placement = in-order. */
static void note_order(const MatrixReader *m)
{
    for (guint row = 1; row < m->table->rows; row++)
        if (m->places[row - 1] < m->columns && m->places[row] < m->places[row - 1]) {
            sheet_note(m->table, "rows and columns differ in order; the places follow the columns, so place 0 is %s",
                       (char *)m->names->pdata[0]);
            return;
        }
}

/* Assigns a place to each row.  A row whose label matches no column takes the column at the same position, if that
 * column is unmatched and the row's minimum is on the diagonal.  Otherwise the row becomes a new place. */
static bool place_rows(MatrixReader *m, guint column)
{
    Sheet *table = m->table;
    g_autofree guint *row_of = g_new(guint, m->columns);
    guint renamed = 0, added = 0, missing = 0;
    for (guint c = 0; c < m->columns; c++)
        row_of[c] = SHEET_NONE;
    if (!match_labels(m, column, row_of))
        return false;

    for (guint row = 0; row < table->rows; row++) {
        if (m->places[row] != SHEET_NONE)
            continue;
        g_autofree char *name = sheet_name(table, row, column);
        if (table->rows == m->columns && row_of[row] == SHEET_NONE && fits_diagonal(m, row)) {
            if (!renamed++)
                sheet_note(table,
                           "rows whose label no column has are matched by position: the row %s with the column "
                           "%s",
                           name, (char *)m->names->pdata[row]);
            m->places[row] = row_of[row] = row;
            continue;
        }

        if (latency_is_aggregate(name) || !has_latencies(m, row))
            continue; /* pandas puts the name of its index in such a row */
        if (!*name)
            return sheet_fault(table, row, SIM_ERROR_SYNTAX, m->error, "the row has no label; add one");

        if (!added++)
            sheet_note(table, "the row %s has no column", name);
        m->places[row] = m->names->len;
        g_ptr_array_add(m->names, g_steal_pointer(&name));
    }

    for (guint c = 0; c < m->columns; c++)
        if (row_of[c] == SHEET_NONE && !missing++)
            sheet_note(table, "the column %s has no row", (char *)m->names->pdata[c]);
    if (added > 1 || missing > 1)
        sheet_note(table, "in all, %u rows have no column and %u columns no row", added, missing);

    note_order(m);
    return true;
}

/* Returns the number of cells that a row must have.  A labelled lower triangle may end at or just before its
 * diagonal. */
static guint min_cells(const MatrixReader *m, guint row, bool labelled)
{
    const Sheet *table = m->table;
    guint all = m->from + m->columns, count = sheet_count(table, row);
    bool steps = !row || row + 1 == table->rows || sheet_count(table, row - 1) + 1 == count;
    return labelled && steps && count >= m->from + row && count <= m->from + row + 1 ? MIN(count, all) : all;
}

static Latencies *read_cells(MatrixReader *m, bool labelled)
{
    Sheet *table = m->table;
    size_t places = MAX(m->columns, m->names->len);
    for (guint row = 0; row < table->rows; row++) {
        if (!sheet_check_row(table, row, min_cells(m, row, labelled), m->error))
            return NULL;
        if (!labelled && row == m->columns) {
            sheet_fault(table, row, SIM_ERROR_SYNTAX, m->error, "more lines than the %u columns; use a square matrix",
                        m->columns);
            return NULL;
        }
    }

    size_t max_places = MAX_ASPECT_RATIO * (size_t)MIN(table->rows, m->columns) + ASPECT_SLACK;
    bool wrong_shape = labelled ? places > max_places : table->rows < m->columns;
    if (wrong_shape) {
        text_fault(table->text, SIM_ERROR_SYNTAX, m->error,
                   "%u lines, but %u columns; use a square matrix, or add form = pairs", table->rows, m->columns);
        return NULL;
    }

    if (!latency_check_places(table, SHEET_NONE, places, m->error))
        return NULL;

    g_autoptr(Latencies) l = latencies_new((uint32_t)places, g_new(double, places *places));
    for (size_t i = 0; i < places * places; i++)
        l->cells[i] = NAN;

    for (guint row = 0; row < table->rows; row++)
        for (guint c = 0; c < m->columns && m->places[row] != SHEET_NONE; c++) {
            double *cell = &l->cells[m->places[row] * places + c];
            if (!latency_value(table, row, m->from + c, m->file, cell, m->error))
                return NULL;
            if (isnan(*cell) && c != m->places[row])
                l->zeros += latency_is_lost_zero(sheet_cell(table, row, m->from + c), m->file);
        }
    return g_steal_pointer(&l);
}

/* Beside numbers, an x means no value.  In an adjacency matrix without any, it marks a link. */
static void read_crosses(const MatrixReader *m, Latencies *l)
{
    if (latencies_holes(l) < (uint64_t)l->rows * (l->rows - 1))
        return;

    for (guint row = 0; row < m->table->rows; row++)
        for (guint c = 0; c < m->columns && m->places[row] != SHEET_NONE; c++)
            if (c != m->places[row] && g_ascii_strcasecmp(sheet_cell(m->table, row, m->from + c), "x") == 0) {
                l->cells[(size_t)m->places[row] * l->rows + c] = 1;
                sheet_note(m->table, "an x is read as a link");
            }
}

static void keep_lines(const MatrixReader *m, Latencies *l)
{
    l->lines = g_new0(unsigned, l->rows);
    for (guint row = 0; row < m->table->rows; row++)
        if (m->places[row] != SHEET_NONE)
            l->lines[m->places[row]] = sheet_row(m->table, row)->line;
}

/* True if the column has texts and no numbers, such as the full names of places or remarks. */
static bool has_texts(const Sheet *table, guint column)
{
    bool texts = false;
    for (guint row = 0; row < table->rows; row++) {
        const char *cell = sheet_cell(table, row, column);
        if (g_ascii_isdigit(*cell) || cell_is_quantity(cell))
            return false;
        texts = texts || !latency_is_missing(cell);
    }
    return texts;
}

/* Finds the columns with values, which stand after or before those with labels. */
static void find_values(MatrixReader *m, guint labels)
{
    Sheet *table = m->table;
    bool last = labels > 1 && labels + 1 == table->width;
    guint to = last ? labels : table->width;
    m->from = last ? 0 : labels + 1;
    while (m->from + 2 < to && has_texts(table, m->from))
        m->from++;
    while (m->from + 2 < to && (latency_is_aggregate(table->titles[to - 1]) || has_texts(table, to - 1)))
        sheet_note(table, "the column %s is ignored", table->titles[--to]);
    m->columns = to - MIN(to, m->from);
}

Latencies *latencies_of_matrix(Sheet *table, LatencyForm form, LatencyLabels labels, const LatencyFile *file,
                               GError **error)
{
    static const char *const notes[] = {
        [FORM_PLAIN] = "",
        [FORM_TITLED] = " with column labels",
        [FORM_LABELLED] = " with labels",
        [FORM_ROW_LABELS] = " with row labels",
    };

    table->is_matrix = true;
    bool labelled = form == FORM_LABELLED;
    if ((labelled || form == FORM_TITLED) && sheet_take_header(table, labelled ? labels.header : 0) && !labelled) {
        sheet_fault(table, 0, SIM_ERROR_SYNTAX, error,
                    "%u values, but only %u column labels; add a label for "
                    "each column",
                    table->width, table->width - 1);
        return NULL;
    }

    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    g_autofree guint *places = g_new(guint, table->rows + 1);
    MatrixReader m = { table, file, error, form == FORM_ROW_LABELS, 0, names, places };
    m.columns = table->width - MIN(table->width, m.from);
    if (labelled)
        find_values(&m, labels.column);

    if (!latency_check_places(table, SHEET_NONE, m.columns, error))
        return NULL;
    if (m.columns < 2) {
        sheet_fault(table, SHEET_NONE, SIM_ERROR_RANGE, error,
                    "%u values in the first line; use a matrix with 2 "
                    "to %u columns",
                    m.columns, LATENCIES_MOST_ROWS);
        return NULL;
    }

    /* As in "Oslo (us)", or "rtt_us" in the corner.  A place can be called east-us. */
    if (table->titles && strpbrk(table->titles[m.from], "([") && !strstr(table->titles[m.from], "US"))
        sheet_note_unit(table, table->titles[m.from], UNIT_TIME, file->unit_ns);
    if (labelled && table->titles && labels.column < table->width)
        sheet_note_unit(table, table->titles[labels.column], UNIT_TIME, file->unit_ns);

    for (guint c = 0; table->titles && c < m.columns; c++) {
        char *tidy = name_tidy(table->titles[m.from + c]);
        g_ptr_array_add(names, tidy ? tidy : g_strdup(table->titles[m.from + c]));
    }
    for (guint row = 0; row < table->rows; row++) {
        places[row] = row;
        if (form == FORM_ROW_LABELS)
            g_ptr_array_add(names, sheet_name(table, row, 0));
    }

    if (labelled && !place_rows(&m, labels.column))
        return NULL;
    Latencies *l = read_cells(&m, labelled);
    if (!l)
        return NULL;
    if (file->has_links) {
        read_crosses(&m, l);
        keep_lines(&m, l);
    }

    g_string_append_printf(l->notes, "%u rows%s", l->rows, notes[form]);
    file_report_declare(table->text->file, l->notes->str);
    g_hash_table_remove_all(table->role_titles);
    g_string_assign(table->roles, "a row has the latencies from one place, a column those to one place");
    g_ptr_array_add(names, NULL);
    if (form != FORM_PLAIN)
        l->names = (char **)g_ptr_array_steal(names, NULL);
    return l;
}
