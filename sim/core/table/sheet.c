/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the table in the lines of a file: leaves out titles, remarks, and empty rows and columns. */
#include <string.h>

#include "core/each.h"
#include "core/file.h"
#include "core/formatted.h"
#include "core/spelling.h"
#include "core/table/cell_lists.h"
#include "core/table/json.h"
#include "core/table/probes.h"
#include "core/table/split.h"
#include "core/table/title_lines.h"

enum { MAX_CAPTION_ROWS = 20 };  /* above the table, and again below it; more text is probably data */
enum { MAX_LIST_COLUMNS = 200 }; /* bounds the search in a wide matrix */

typedef struct {
    guint filled;  /* cells that are not empty */
    guint numbers; /* those with a quantity or a word for a missing value */
    guint first;   /* column of the first filled cell */
} RowSummary;

static RowSummary summarize_row(const Sheet *table, guint row)
{
    RowSummary content = { 0 };
    for (guint column = 0; column < sheet_count(table, row); column++) {
        const char *cell = sheet_cell(table, row, column);
        if (!*cell)
            continue;
        if (!content.filled++)
            content.first = column;
        content.numbers += cell_is_quantity(cell) || cell_is_missing(cell);
    }
    return content;
}

/* The number of cells of a row up to its last filled one. */
static guint extent(const Sheet *table, guint row)
{
    guint count = sheet_count(table, row);
    while (count && !*sheet_cell(table, row, count - 1))
        count--;
    return count;
}

static void drop_empty_rows(Sheet *table)
{
    guint kept = 0;
    for (guint row = 0; row < table->rows; row++)
        if (extent(table, row))
            g_array_index(table->kept, SheetRow, kept++) = *sheet_row(table, row);
    table->rows = kept;
}

/* True if `cell`, such as "about 12" or ">500", is a wrong value below the header `above`, and not the header. */
static bool is_wrong_value(const char *above, const char *cell)
{
    const char *digit = strpbrk(cell, "0123456789");
    bool number = digit && (digit == cell || !g_ascii_isalpha(digit[-1])) && !g_str_has_suffix(cell, ")") &&
                  !g_str_has_suffix(cell, "]");
    bool header = !strchr(above, ' ') || title_unit(above, UNIT_TIME);
    return header && (number || probe_timed_out(cell));
}

/* True if `row` of a single column is the header, and wrong values begin below it.  Another text below them would be
 * the header. */
static bool heads_wrong_values(const Sheet *table, const RowSummary *rows, guint row)
{
    const char *above = sheet_cell(table, row, rows[row].first);
    const char *next = sheet_cell(table, row + 2, rows[row + 2].first);
    return is_wrong_value(above, sheet_cell(table, row + 1, rows[row + 1].first)) &&
           (rows[row + 2].numbers || cell_is_missing(next) || is_wrong_value(above, next));
}

/* Returns the number of rows above the table.  They have one text; or they have fewer cells than a row of texts below
 * them, which is followed by numbers. */
static guint count_caption_rows(const Sheet *table)
{
    RowSummary rows[MAX_CAPTION_ROWS];
    guint count = MIN(table->rows, MAX_CAPTION_ROWS), max_filled = 0, titles = 0;
    for (guint row = 0; row < count; row++) {
        rows[row] = summarize_row(table, row);
        if (row && (rows[row].numbers || table->separator != ' '))
            max_filled = MAX(max_filled, rows[row].filled);
    }
    if (!max_filled && count > 1)
        max_filled = rows[count - 1].filled;

    while (max_filled > 1 && titles + 1 < count && rows[titles].filled == 1 && !rows[titles].numbers &&
           !(max_filled == 2 && rows[titles].first > rows[titles + 1].first))
        titles++;
    while (max_filled == 1 && !table->has_texts && titles + 2 < count && !rows[titles].numbers &&
           !rows[titles + 1].numbers && !heads_wrong_values(table, rows, titles))
        titles++;

    for (guint row = titles; row + 1 < count; row++) {
        guint cells = sheet_count(table, row), below = sheet_count(table, row + 1);
        bool fits = table->separator != ' ' || cells == below || cells + 1 == below;
        if (!rows[row].numbers && rows[row].filled > 1 && rows[row].filled + 1 >= max_filled && fits &&
            rows[row + 1].numbers)
            return row;
        bool narrow = table->separator == ' ' ? cells != sheet_count(table, count - 1)
                                              : rows[row].filled + 1 < max_filled || cells < below;
        if (!narrow || cell_is_quantity(sheet_cell(table, row, rows[row].first)))
            break;
    }

    /* Between blanks, a title has as many cells as words. */
    bool words = table->separator == ' ' && titles + 2 < count && !rows[titles].numbers && rows[titles + 1].numbers &&
                 rows[titles].filled > max_filled;
    return titles + words;
}

bool cell_labels_sum(const char *cell)
{
    static const char *const sums[] = { "total", "totals", "sum", "summe", "gesamt", "average", "grandtotal", NULL };
    g_autofree char *key = title_key(cell, false);
    return g_strv_contains(sums, key);
}

/* True if the only cell of the last row is a name, as that of a node without peers is: a list above has it. */
static bool is_listed_above(const Sheet *table, const char *name)
{
    for (guint column = 0; column < MIN(sheet_count(table, 0), MAX_LIST_COLUMNS); column++) {
        bool has_name = false;
        bool has_lists = title_means_peers(sheet_cell(table, 0, column));
        for (guint row = 1; row + 1 < table->rows; row++) {
            const char *cell = sheet_cell(table, row, column);
            bool contains = strstr(cell, name) != NULL;
            has_name |= contains;
            has_lists |= contains ? strcmp(cell, name) != 0 : strpbrk(cell, "[{;|,\n") != NULL;
        }
        if (has_name && has_lists)
            return true;
    }
    return false;
}

/* True if a line without cells precedes the row.  The cells above it can have several lines. */
static bool stands_apart(const Sheet *table, guint row)
{
    unsigned next_line = sheet_row(table, row - 1)->line + 1;
    for (guint column = 0; column < sheet_count(table, row - 1); column++)
        for (const char *p = sheet_cell(table, row - 1, column); *p; p++)
            next_line += *p == '\n';
    return sheet_row(table, row)->line > next_line;
}

/* True if the last row is a remark such as "Source: …", or a sum. */
static bool ends_with_remark(const Sheet *table)
{
    if (table->rows < 3)
        return false;

    guint last = table->rows - 1;
    RowSummary content = summarize_row(table, last), top = summarize_row(table, 0);
    const char *cell = sheet_cell(table, last, content.first);
    for (guint column = 0; column < sheet_count(table, 0); column++)
        if (strcmp(cell, sheet_cell(table, 0, column)) == 0)
            return false; /* the label of a row of a matrix */

    if (cell_labels_sum(cell))
        return content.numbers && content.numbers + 1 == content.filled;

    bool apart = stands_apart(table, last);
    bool values = top.filled > 1 || (strchr(cell, ':') && summarize_row(table, last - 1).numbers);
    return values && content.filled == 1 && !content.numbers && !g_ascii_isdigit(*cell) &&
           (apart || (strchr(cell, ' ') && !strpbrk(cell, ",;\t")) || g_str_has_suffix(cell, ".")) &&
           (apart || !is_listed_above(table, cell));
}

static void trim_empty_columns(Sheet *table)
{
    guint left = G_MAXUINT, right = 0;
    for (guint row = 0; row < table->rows; row++) {
        guint first = 0;
        while (first < left && !*sheet_cell(table, row, first))
            first++;
        left = first;
        if (sheet_count(table, row) > right)
            right = MAX(right, extent(table, row));
    }

    if (!table->rows)
        return;
    table->left = left;
    table->width = MIN(sheet_count(table, 0), right - left);
}

static void keep_all(Sheet *table)
{
    g_array_set_size(table->kept, 0);
    g_array_append_vals(table->kept, table->written->data, table->written->len);
    table->rows = table->written->len;
    table->top = table->left = 0;
}

static void sheet_init(Sheet *table, Text *text)
{
    Owner *owner = table->owner = owner_new();
    table->text = text;
    table->notes = owner_string(owner, NULL);
    table->roles = owner_string(owner, NULL);
    table->role_titles = owner_take(owner, g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free));
    table->cells = owner_array(owner, guint32);
    table->written = owner_array(owner, SheetRow);
    table->kept = owner_array(owner, SheetRow);
}

/* Copies the cells into the text of the table.  Cells with the same address, such as defaults, share one copy. */
static void store_cells(Sheet *table, const GPtrArray *cells)
{
    GString *data = g_string_new_len("", 1);
    g_autoptr(GHashTable) offsets = g_hash_table_new(NULL, NULL);
    FOR_POINTERS (char, cell, cells) {
        guint32 offset = GPOINTER_TO_UINT(g_hash_table_lookup(offsets, cell));
        if (cell && !offset) {
            if (!*cell)
                g_string_append_c(data, '"'); /* for sheet_cell_is_present() */
            offset = (guint32)data->len;
            g_string_append_len(data, cell, (gssize)strlen(cell) + 1);
            g_hash_table_insert(offsets, cell, GUINT_TO_POINTER(offset));
        }
        g_array_append_val(table->cells, offset);
    }

    table->own.size = data->len;
    table->own.data = g_string_free(data, FALSE);
}

void sheet_of_cells(Sheet *table, const char *file, const GPtrArray *cells, guint width, const unsigned *lines)
{
    *table =
        (Sheet){ .own.file = g_strdup(file), .width = width, .json = !lines, .top = 1, .has_decimal_points = true };
    sheet_init(table, &table->own);
    store_cells(table, cells);

    table->rows = cells->len / width - 1;
    for (guint row = 0; row <= table->rows; row++) {
        SheetRow span = { row * width, width, row && lines ? MAX(lines[row - 1], 1) : 1 };
        g_array_append_val(table->kept, span);
    }

    table->titles = g_new0(char *, width + 1);
    for (guint c = 0; c < width; c++)
        table->titles[c] = g_strdup(cells->pdata[c]);
}

/* Splits the text of the table, and leaves out what surrounds the table. */
static bool find_table(Sheet *table, guint least, GError **error)
{
    if (!sheet_split(table, least, error))
        return false;

    keep_all(table);
    drop_empty_rows(table);

    guint titles = table->json ? 0 : count_caption_rows(table), remarks = 0;
    if (titles)
        sheet_note(table, TITLES_IGNORED, sheet_row(table, titles)->line);
    table->top = titles;
    table->rows -= titles;

    for (; !table->json && remarks < MAX_CAPTION_ROWS && ends_with_remark(table); remarks++)
        table->rows--;
    if (remarks)
        sheet_note(table, "the text below line %u is ignored", sheet_row(table, table->rows - 1)->line);

    trim_empty_columns(table);
    return true;
}

bool sheet_read_json(Sheet *table, Text *text, JsonNode *value, guint least, GError **error)
{
    sheet_init(table, text);
    table->json = true;
    return sheet_from_json(table, value, false, error) && find_table(table, least, error);
}

static void read_document_again(Sheet *table, bool unfolds)
{
    if (!sheet_from_json(table, table->document, unfolds, NULL))
        return;

    g_array_set_size(table->cells, 0);
    g_array_set_size(table->written, 0);
    (void)find_table(table, 1, NULL); /* it accepts all that sheet_from_json() writes */
}

void sheet_unfold(Sheet *table, const SheetColumn *wanted, guint count)
{
    g_autofree guint *found = g_new(guint, count);
    if (!table->document || table->titles || sheet_find_header(table, wanted, count, found) == 0)
        return;

    read_document_again(table, true);
    if (sheet_find_header(table, wanted, count, found) != 0)
        read_document_again(table, false);
}

bool text_check_no_blocks(const Text *text, GError **error)
{
    const char *end = strstr(text->data, "\n}");
    const char *open = end ? memchr(text->data, '{', (size_t)(end - text->data)) : NULL;
    if (!open || open[1 + strspn(open + 1, " \t\r")] != '\n')
        return true;

    /* In a table, only a cell in quotes can have several lines. */
    Text at = { .file = text->file, .line = 1 };
    bool is_quoted = false;
    for (const char *p = text->data; p < open; p++) {
        at.line += *p == '\n';
        is_quoted = *p != '\n' && is_quoted != (*p == '"');
    }
    return is_quoted || text_fault(&at, SIM_ERROR_SYNTAX, error,
                                   "this format, with blocks in braces, is not supported; export the data as CSV");
}

bool sheet_read(Sheet *table, Text *text, guint least, GError **error)
{
    g_autoptr(JsonNode) root = NULL;
    if (!document_load(text, &root, error))
        return false;
    if (root)
        return sheet_read_json(table, text, root, least, error);

    sheet_init(table, text);
    return text_check_no_blocks(text, error) && find_table(table, least, error);
}

bool sheet_open(Sheet *table, const char *path, guint least, GError **error)
{
    table_source_parse(&table->source, path);
    return text_open(&table->own, table->source.path, error) && sheet_read(table, &table->own, least, error);
}

bool sheet_restore_square(Sheet *table, int extra)
{
    const GArray *all = table->written;
    guint width = all->len ? g_array_index(all, SheetRow, 0).count : 0;
    if (width < 2 || (gint64)all->len != (gint64)width + extra || (table->rows == all->len && table->width == width))
        return false;
    for (guint row = 0; row < all->len; row++)
        if (g_array_index(all, SheetRow, row).count != width)
            return false;

    keep_all(table);
    table->width = width;
    g_string_truncate(table->notes, 0);
    return true;
}

void sheet_clear(Sheet *table)
{
    owner_free(table->owner);
    g_clear_pointer(&table->document, json_node_unref);
    g_free(table->notations);
    g_strfreev(table->titles);
    text_clear(&table->own);
    table_source_clear(&table->source);
    *table = (Sheet){ 0 };
}

bool sheet_cell_is_present(const Sheet *table, guint row, guint column)
{
    const char *cell = sheet_cell(table, row, column);
    return *cell || (column < sheet_count(table, row) && cell > table->text->data && cell[-1] == '"');
}

void sheet_repeat_rows(Sheet *table, const guint *copies)
{
    g_autofree SheetRow *rows = g_memdup2(sheet_row(table, 0), table->rows * sizeof *rows);
    g_array_set_size(table->kept, table->top);

    for (guint row = 0; row < table->rows; row++)
        for (guint i = 0; i < copies[row]; i++)
            g_array_append_val(table->kept, rows[row]);
    table->rows = table->kept->len - table->top;
}

void sheet_remove_rows(Sheet *table, const bool *removed)
{
    guint kept = 0;
    for (guint row = 0; row < table->rows; row++)
        if (!removed[row])
            g_array_index(table->kept, SheetRow, table->top + kept++) = *sheet_row(table, row);
    table->rows = kept;
}

GHashTable *sheet_column_set(const Sheet *table, guint first, guint column)
{
    GHashTable *cells = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint row = first; row < table->rows; row++)
        g_hash_table_add(cells, (char *)sheet_cell(table, row, column));
    return cells;
}

bool sheet_is_distinct(const Sheet *table, guint first, guint column)
{
    g_autoptr(GHashTable) cells = sheet_column_set(table, first, column);
    return g_hash_table_size(cells) == table->rows - first;
}

char *sheet_name(const Sheet *table, guint row, guint column)
{
    const char *cell = sheet_cell(table, row, column);
    return name_tidy(cell) ?: g_strdup(cell);
}

bool sheet_begins_section(const Sheet *table, guint row)
{
    if (!row || row + 1 >= table->rows || table->json)
        return false;

    RowSummary content = summarize_row(table, row);
    return content.filled == 1 && !content.numbers && extent(table, row + 1) > 1 &&
           (stands_apart(table, row) || extent(table, row + 1) != extent(table, row - 1));
}

bool sheet_check_filled(const Sheet *table, GError **error)
{
    return table->rows || sheet_fault(table, SHEET_NONE, SIM_ERROR_SYNTAX, error, SHEET_NO_ROWS);
}

bool sheet_check_row(const Sheet *table, guint row, guint least, GError **error)
{
    guint count = sheet_count(table, row);
    if (count >= least && (count <= table->width || extent(table, row) <= table->width))
        return true;

    if (sheet_begins_section(table, row))
        return sheet_fault(table, row, SIM_ERROR_SYNTAX, error,
                           "the file has several sections, and '%s' begins the "
                           "next; save the section that you need, such as the links alone, as a file of its own",
                           sheet_cell(table, row, summarize_row(table, row).first));
    if (!row && table->titles && count > table->width)
        return sheet_fault(table, row, SIM_ERROR_SYNTAX, error,
                           "this line has %u fields, but the header has %u; give each column a title", count,
                           table->width);
    return sheet_fault(table, row, SIM_ERROR_SYNTAX, error,
                       "this line has %u field%s, but the first line has %u; use the same number in all lines", count,
                       count == 1 ? "" : "s", table->width);
}

bool sheet_fault(const Sheet *table, guint row, SimError code, GError **error, const char *format, ...)
{
    g_autofree char *what = formatted_arguments(format);

    Text at = { .file = table->text->file, .line = table->text->line };
    if (row == SHEET_NONE && table->titles && table->top)
        at.line = g_array_index(table->kept, SheetRow, table->top - 1).line;
    else if (table->rows)
        at.line = sheet_row(table, row < table->rows ? row : 0)->line;

    if (!table->json)
        return text_fault(&at, code, error, "%s", what);
    at.line = 1;
    if (row == SHEET_NONE)
        return text_fault(&at, code, error, "in the JSON: %s", what);
    return text_fault(&at, code, error, "entry %u of the JSON: %s", row + 1, what);
}

void sheet_note(Sheet *table, const char *format, ...)
{
    g_autofree char *note = formatted_arguments(format), *shown = error_text(note);
    if (!strstr(table->notes->str, shown))
        g_string_append_printf(table->notes, "%s%s", table->notes->len ? "; " : "", shown);
}

void (*sheet_observer)(const Sheet *table);

void sheet_accept(const Sheet *table)
{
    if (sheet_observer)
        sheet_observer(table);
}

void sheet_tell(const Sheet *table)
{
    sheet_accept(table);
    file_note(table->text->file, table->notes->str, table->roles->str);
}
