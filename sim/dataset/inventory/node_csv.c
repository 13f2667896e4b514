/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "dataset/inventory/node_csv.h"

#include <string.h>

#include "core/formula.h"
#include "core/spelling.h"
#include "dataset/inventory/inventory_private.h"

/* Also true for a formula that begins with apostrophes, so that the reader can always remove one. */
static bool needs_apostrophe(const char *text)
{
    return text_is_formula(text + strspn(text, "'"));
}

/* ---- writing ---- */

typedef struct {
    const char *title;
    guint source; /* the column of the sheet; SHEET_NONE: the numbers of the rows */
} CsvColumn;

/* Returns a title for names that no column has. */
static const char *unused_host_title(const Sheet *sheet)
{
    static const char *const titles[] = { "name", "host", "node", "hostname", "nodename", "nodeid", "machine" };
    for (size_t i = 0; i < G_N_ELEMENTS(titles); i++)
        if (sheet_find_title(sheet, SHEET_NONE, titles[i]) == SHEET_NONE)
            return titles[i];
    return "label";
}

/* The names come first.  A scenario can also name a nested value by its path, so that gets a column too. */
static GArray *columns_of(const Sheet *sheet, const RowOrigin *origin, guint name_column)
{
    GArray *columns = g_array_new(FALSE, FALSE, sizeof(CsvColumn));
    bool is_titled = name_column != SHEET_NONE && key_is_among(sheet->titles[name_column], HOST_TITLES);
    const char *first = is_titled ? sheet->titles[name_column] : unused_host_title(sheet);
    g_array_append_vals(columns, &(CsvColumn){ first, name_column }, 1);

    for (guint c = 0; c < sheet->width; c++)
        if ((c != name_column || !is_titled) && *sheet->titles[c])
            g_array_append_vals(columns, &(CsvColumn){ sheet->titles[c], c }, 1);
    for (guint c = origin->first_nested; origin->first_nested && c < sheet->width; c++)
        if (sheet_find_title(sheet, SHEET_NONE, origin->paths[c]) == SHEET_NONE)
            g_array_append_vals(columns, &(CsvColumn){ origin->paths[c], c }, 1);
    return columns;
}

/* Between commas, 1,200 is read as 1200, and elsewhere as 1.2.  So such a number decides the separator. */
static char separator_for(const Sheet *sheet)
{
    Numeral numeral;
    for (guint row = 0; sheet->separator != ',' && row < sheet->rows; row++)
        for (guint c = 0; c < sheet->width; c++)
            if (numeral_read(sheet_cell(sheet, row, c), &numeral) && numeral.doubtful && numeral.mark == ',')
                return ';';
    return ',';
}

static void append_quoted(GString *out, const char *text)
{
    g_string_append(out, needs_apostrophe(text) ? "\"'" : "\"");
    for (const char *p = text; *p; p++) {
        if (*p == '"')
            g_string_append_c(out, '"');
        g_string_append_c(out, *p);
    }
    g_string_append_c(out, '"');
}

/* A last name such as "Total" gets an apostrophe, which tells its row from a sum. */
static void append_cell(GString *out, const char *cell, bool is_last_name)
{
    g_autofree char *marked = is_last_name && cell_labels_sum(cell) ? g_strconcat("'", cell, NULL) : NULL;
    append_quoted(out, marked ? marked : cell);
}

char *node_csv_text(const Sheet *sheet, const RowOrigin *origin, guint name_column)
{
    g_autoptr(GArray) columns = columns_of(sheet, origin, name_column);
    char separator = separator_for(sheet);
    GString *out = g_string_new(NULL);
    for (guint line = 0; line <= sheet->rows; line++)
        for (guint c = 0; c < columns->len; c++) {
            const CsvColumn *column = &g_array_index(columns, CsvColumn, c);
            if (!line)
                append_quoted(out, column->title);
            else if (column->source == SHEET_NONE)
                g_string_append_printf(out, "\"%u\"", line - 1);
            else if (sheet_cell_is_present(sheet, line - 1, column->source))
                append_cell(out, sheet_cell(sheet, line - 1, column->source), !c && line == sheet->rows);
            g_string_append_c(out, c + 1 < columns->len ? separator : '\n');
        }
    return g_string_free(out, FALSE);
}

/* ---- reading ---- */

typedef struct {
    char *p; /* in a copy of the text, which gets the cells */
    char separator;
    unsigned line;
    GPtrArray *cells;
} CsvReader;

/* Adds the cell at reader->p, and stops at the character after it.  False if its quote is not closed. */
static bool read_cell(CsvReader *reader)
{
    if (*reader->p != '"') {
        g_ptr_array_add(reader->cells, NULL);
        return true;
    }

    char *cell = reader->p;
    char *out = cell;
    for (reader->p++; *reader->p != '"' || reader->p[1] == '"'; reader->p++) {
        if (!*reader->p)
            return false;
        reader->line += *reader->p == '\n';
        reader->p += *reader->p == '"';
        *out++ = *reader->p;
    }
    *out = '\0';
    reader->p++;

    cell = blanks_trim(cell);
    g_ptr_array_add(reader->cells, cell + (*cell == '\'' && needs_apostrophe(cell)));
    return true;
}

/* Returns the number of cells; 0 if the line has another form, or no name. */
static guint read_row(CsvReader *reader)
{
    guint first = reader->cells->len;
    for (bool more = true; more; reader->p += more) {
        if (!read_cell(reader))
            return 0;
        if (!reader->separator && (*reader->p == ',' || *reader->p == ';'))
            reader->separator = *reader->p;
        more = *reader->p && *reader->p == reader->separator;
    }

    const char *name = reader->cells->pdata[first];
    reader->p += *reader->p == '\r';
    if ((*reader->p && *reader->p != '\n') || !name || !*name)
        return 0;

    for (; *reader->p == '\n' || *reader->p == '\r'; reader->p++)
        reader->line += *reader->p == '\n';
    return reader->cells->len - first;
}

static bool repeats_header(const GPtrArray *cells, guint width)
{
    for (guint c = 0; c < width; c++)
        if (g_strcmp0(cells->pdata[c], cells->pdata[cells->len - width + c]) != 0)
            return false;
    return width > 1;
}

static bool is_header(const GPtrArray *cells)
{
    for (guint c = 0; c < cells->len; c++)
        if (!cells->pdata[c] || !*(char *)cells->pdata[c])
            return false;
    return key_is_among(cells->pdata[0], HOST_TITLES);
}

/* False if the row may be a sum, or a remark that a spreadsheet has filled up. */
static bool take_last_row(char **row, guint width)
{
    if (cell_labels_sum(row[0])) {
        bool is_marked = *row[0] == '\'';
        row[0] += is_marked;
        return is_marked;
    }

    guint empty = 0;
    for (guint c = 1; c < width; c++)
        empty += row[c] && !*row[c];
    return width == 1 || empty + 1 < width || !strchr(row[0], ' ');
}

bool node_csv_read(Sheet *sheet)
{
    if (*sheet->own.data != '"')
        return false;

    g_autofree char *copy = g_strdup(sheet->own.data);
    g_autoptr(GPtrArray) cells = g_ptr_array_new();
    CsvReader reader = { .p = copy, .line = 1, .cells = cells };
    guint width = read_row(&reader);
    if (!width || !is_header(cells))
        return false;

    g_autoptr(GArray) lines = g_array_new(FALSE, FALSE, sizeof(unsigned));
    do {
        g_array_append_val(lines, reader.line);
        if (read_row(&reader) != width || repeats_header(cells, width))
            return false;
    } while (*reader.p);
    if (!take_last_row((char **)cells->pdata + cells->len - width, width))
        return false;

    inventory_replace_text(sheet, cells, width, &g_array_index(lines, unsigned, 0));
    sheet->separator = reader.separator ? reader.separator : ',';
    return true;
}
