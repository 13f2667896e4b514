/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The reader of all tables: CSV, TSV, columns between blanks, Markdown and JSON, as people and programs save them.
 *
 * It detects encoding, separator, quotes, titles above and remarks below the table, empty rows and columns, the header,
 * and the decimal mark.  A loader asks for its columns by name, and for the values in them:
 *
 *     static const SheetColumn wanted[] = { { "node", "node|id", false, NULL }, { "age", "age|days", false, NULL } };
 *     g_auto(Sheet) table = { 0 };
 *     guint at[2];
 *     if (!sheet_open(&table, path, 2, error) || !sheet_columns(&table, wanted, 2, at, error)) return false;
 *     for (guint row = 0; row < table.rows; row++)
 *         if (!sheet_check_row(&table, row, table.needed, error) ||
 *             !sheet_number(&table, row, at[1], "age", &age, error)) return false;
 *     sheet_tell(&table);
 *
 * Errors have the form "FILE:LINE: cause; remedy".
 */
#pragma once
#include "core/owner.h"
#include "core/table/source.h"
#include "core/table/titles.h"
#include "core/text.h"

#define SHEET_NONE G_MAXUINT /* in place of a column that the table does not have */

typedef struct {
    guint32 first, count;
    unsigned line;
} SheetRow; /* `count` cells, from cells[first] on */

typedef struct {
    Text *text;
    guint rows, width;       /* size of the table; the header is no row once it has been taken */
    guint needed;            /* set by sheet_columns(): a row needs this many cells */
    char **titles;           /* the header, `width` texts and NULL; NULL: it has none, or has not been taken */
    char separator;          /* ' ': blanks; '\n': the table has one column */
    GString *notes;          /* what was guessed or ignored, separated by "; " */
    GString *roles;          /* set by sheet_columns(): which column was taken for what */
    GHashTable *role_titles; /* the same as data: role -> title of its column, or NULL if that has none */
    TableSource source;      /* set by sheet_open(): what the user has chosen */
    bool takes_unit;         /* set it before sheet_columns() if the user may choose the unit of bare numbers */
    const char *ignored;     /* titles, separated by |, whose columns users may expect to count; they get a note */
    bool has_probes;         /* the same if the values are measured latencies: the user may choose `zero` (probes.h) */
    bool has_texts;          /* set it before sheet_open() if a single column can have texts as its data */
    bool is_matrix;          /* set it before reading numbers if all columns have the same kind of value */
    bool has_decimal_points; /* a program wrote the numbers, so 1.200 is less than 2 */
    bool has_decimal_commas; /* a number that has been read had one */
    bool guessed_row_names;  /* set by sheet_take_header(): only the missing title shows the column of row names */
    bool json;               /* the file is JSON or YAML */
    /* The other members are private. */
    Text own;
    struct _JsonNode *document;       /* for sheet_unfold(); NULL unless some row has a nested object */
    GArray *cells;                    /* array of guint32: the position of each cell in text->data */
    GArray *written, *kept;           /* arrays of SheetRow: all rows of the file, and those of the table */
    guint top, left;                  /* the first row in `kept` and the first column that belong to the table */
    SheetRow comment;                 /* the cells of the comment above the first row, if they could be its titles */
    struct ColumnNotation *notations; /* see notation.c; NULL until it is needed */
    struct {
        char word[16];
        Unit unit;
        double size;
    } last;          /* the unit of the last quantity */
    char date_order; /* how 01/02/2024 is read; 0: not yet decided */
    Owner *owner;    /* of the strings and arrays that every table has */
} Sheet;

/* Reads a file, or the rest of a text, which it changes and does not own.  `least` is the number of columns that the
 * caller needs at least; with 1, the line "21,5" is one number.  Call sheet_clear() also after a failure.
 * `path` can have choices (source.h). */
bool sheet_open(Sheet *table, const char *path, guint least, GError **error);
bool sheet_read(Sheet *table, Text *text, guint least, GError **error);
void sheet_clear(Sheet *table);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Sheet, sheet_clear)

/* Fails for a text with blocks from "NAME {" to "}", as many programs keep their settings.  sheet_read() includes this. */
bool text_check_no_blocks(const Text *text, GError **error);

/* Makes a table from data that another reader has found in `file`.  `cells` has the titles and then the rows, each with
 * `width` texts or NULL; they are copied.  `lines` has the line of each row, or is NULL for JSON. */
void sheet_of_cells(Sheet *table, const char *file, const GPtrArray *cells, guint width, const unsigned *lines);

/* Returns the separator that sheet_read() would find. */
char sheet_separator(const Text *text, guint least);

static inline const SheetRow *sheet_row(const Sheet *table, guint row)
{
    return &g_array_index(table->kept, SheetRow, table->top + row);
}

/* The number of cells in a row, including empty ones. */
static inline guint sheet_count(const Sheet *table, guint row)
{
    guint count = sheet_row(table, row)->count;
    return count - MIN(count, table->left);
}

/* A cell without quotes and without blanks around it; "" if the row has no such cell, or `column` is SHEET_NONE. */
static inline const char *sheet_cell(const Sheet *table, guint row, guint column)
{
    if (column >= sheet_count(table, row))
        return "";
    return table->text->data +
           g_array_index(table->cells, guint32, sheet_row(table, row)->first + table->left + column);
}

/* The number of cells in a row that are not empty. */
static inline guint sheet_count_filled(const Sheet *sheet, guint row)
{
    guint filled = 0;
    for (guint c = 0; c < sheet_count(sheet, row); c++)
        filled += *sheet_cell(sheet, row, c) != '\0';
    return filled;
}

/* False for an empty cell, unless it has quotes, or sheet_of_cells() got "" for it. */
bool sheet_cell_is_present(const Sheet *table, guint row, guint column);

/* Removes each row for which `removed` is true. */
void sheet_remove_rows(Sheet *table, const bool *removed);

/* Replaces each row by so many copies, which can be none. */
void sheet_repeat_rows(Sheet *table, const guint *copies);

/* A cell as a name (see name_tidy()).  Free it. */
char *sheet_name(const Sheet *table, guint row, guint column);

/* Checks that the row has at least `least` cells, and nothing to the right of the table. */
bool sheet_check_row(const Sheet *table, guint row, guint least, GError **error);

/* True if the row has only a text, and another table follows. */
bool sheet_begins_section(const Sheet *table, guint row);

/* Fails if the table has no rows below its header. */
bool sheet_check_filled(const Sheet *table, GError **error);
#define SHEET_NO_ROWS "the table has no rows; add them below the header"

/* Sets *error for the line of a row, and returns false.  With SHEET_NONE, it is the line of the header. */
bool sheet_fault(const Sheet *table, guint row, SimError code, GError **error, const char *format, ...)
    G_GNUC_PRINTF(5, 6);
void sheet_note(Sheet *table, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Call it if the columns of positions are missing.  Replaces *error if the cause is that the file is GeoJSON. */
void sheet_blame_geojson(const Sheet *table, GError **error);

/* Passes the notes to file_note(), for loaders that have no notes of their own. */
void sheet_tell(const Sheet *table);

/* Passes a table that a loader has accepted to `sheet_observer`, unless that is NULL.  sheet_tell() includes this. */
void sheet_accept(const Sheet *table);
extern void (*sheet_observer)(const Sheet *table);

/* For matrices, which can have empty rows.  If the file has `extra` more rows than columns when these are counted,
 * restores the omitted rows and returns true. */
bool sheet_restore_square(Sheet *table, int extra);

/* ---- columns ---- */

typedef struct {
    const char *what;  /* the role of the column in messages, such as "latitude" */
    const char *names; /* its titles, the best first, in lower case and only letters and digits: "lat|y".
                                 * Users choose the column with the key `what` if that is among them, else with the first */
    bool optional;
    int (*rank)(const char *title); /* for a weight or value, which any column of numbers could be; else NULL */
} SheetColumn;

/* Takes the header, if there is one, and sets found[i] to the column of wanted[i], or to SHEET_NONE.  Without a
 * header, the columns are in the order of `wanted`.  Fails if a column is missing or cannot be identified.
 * The choices of the user come first.  Where another column could be meant, a note says which one is used. */
bool sheet_columns(Sheet *table, const SheetColumn *wanted, guint count, guint *found, GError **error);

/* Returns the first row near the top that has a title for each column that is not optional, and sets `found`.  Returns
 * SHEET_NONE if there is none. */
guint sheet_find_header(const Sheet *table, const SheetColumn *wanted, guint count, guint *found);

/* Gives the values in the nested objects of JSON or YAML columns of their own, unless the table has the wanted titles
 * without them, or still lacks them afterwards.  Call it before the header is taken.  sheet_columns() includes this. */
void sheet_unfold(Sheet *table, const SheetColumn *wanted, guint count);

/* Makes this row the header.  Removes the rows above it, a row of units below it, and its repetitions.  Adds the title
 * "" if the header leaves out the column of row names, as R does, and then returns 1: the columns have moved. */
guint sheet_take_header(Sheet *table, guint row);

/* NumPy writes the header as a comment.  If the comment above the table could be one, makes it the first row and
 * returns true.  sheet_hide_comment() undoes that. */
bool sheet_show_comment(Sheet *table);
void sheet_hide_comment(Sheet *table);
#define SHEET_COMMENT_IS_HEADER "the comment in line %u is read as the header"

/* True if the row has a value: a number, a date, or the bandwidth "unlimited". */
bool sheet_has_value(const Sheet *table, guint row);

/* True if the cells of a row, from the column `from` on, count up from 0 or 1. */
bool sheet_counts_up(const Sheet *table, guint row, guint from);

/* True if no two rows from `first` on have the same cell in this column. */
bool sheet_is_distinct(const Sheet *table, guint first, guint column);

/* Returns the set of the cells of a column, from the row `first` on.  Free the set. */
GHashTable *sheet_column_set(const Sheet *table, guint first, guint column);

/* Returns the cell of a row that has this title; if there is none, one that differs only in case, blanks or unit.
 * The row SHEET_NONE is the header that has been taken. */
guint sheet_find_title(const Sheet *table, guint row, const char *title);

/* True if the column has a number in one of the rows that begin with `first`. */
bool sheet_has_numbers(const Sheet *table, guint first, guint column);

/* Returns the last column that has numbers, or SHEET_NONE. */
guint sheet_last_numbers(const Sheet *table);

/* Returns how to write a choice, such as "table(FILE, weight = stake)".  Free it. */
char *sheet_choice_hint(const Sheet *table, const char *key, const char *value);

/* Returns the first `shown` texts with commas between them, and the number of the others.  Free it. */
char *texts_listed(const GPtrArray *texts, guint shown);

/* Returns a title in a form that can be an argument in a scenario.  Free it. */
char *title_as_argument(const char *title);

/* Returns the words of a title in lower case, each with a | before and after it.  Free it. */
char *title_words(const char *title);

/* True if the column only numbers the rows, as pandas and R write it.  Needs a header. */
bool sheet_is_index(const Sheet *table, guint column);

/* Adds "WHAT: column 'TITLE'" to table->roles, and the title to table->role_titles. */
void sheet_role(Sheet *table, const char *what, guint column);

/* Returns a title in lower case, with only its letters and digits, and without its unit if `bare`.  Free it. */
char *title_key(const char *title, bool bare);

/* Returns the unit in a title such as "delay_ms" or "Upload (Mbps)", as unit_spelled() does; NULL if it has none. */
const char *title_unit(const char *title, Unit unit);

/* ---- cells ---- */

/* True for an empty cell, N/A, NaN, a dash and the like. */
bool cell_is_missing(const char *cell);

/* True for a word such as "Total", with which the row below a table begins. */
bool cell_labels_sum(const char *cell);

/* True for "unlimited", and for infinity as programs write it: inf, +INF, .inf, Infinity. */
bool cell_is_unlimited(const char *cell);

/* True if the cell is a number, in any notation, with or without a unit. */
bool cell_is_quantity(const char *cell);

/* True if the cell is a non-negative whole number, also if it is written as 3.0 or 3e+0.  "3e0" counts as a name. */
bool cell_whole(const char *cell, uint64_t *out);

/* Reads the number at the start of a cell, with the decimal mark of its column, and sets *rest to the text after it.
 * Sets *out to NaN if the cell does not start with a finite number.  Fails if the column mixes decimal marks. */
bool sheet_numeral(Sheet *table, guint row, guint column, double *out, const char **rest, GError **error);

/* Reads a number without a unit.  `what` describes it in the error message. */
bool sheet_number(Sheet *table, guint row, guint column, const char *what, double *out, GError **error);

/* Reads a quantity like parse_quantity().  The unit is that of the cell, of the user, or of the title. */
bool sheet_quantity(Sheet *table, guint row, guint column, Unit unit, double *out, GError **error);

/* Like sheet_quantity(), but `chosen` is the user's unit; it may be NULL. */
bool sheet_quantity_in(Sheet *table, guint row, guint column, Unit unit, const char *chosen, double *out,
                       GError **error);

/* Reads a date, a time of day or both, as ns since 1970 or since midnight; UTC unless the cell names an offset.  Sets
 * *out to -1 if the cell is none of these.  Fails if day and month cannot be told apart by the other dates. */
bool sheet_date(Sheet *table, guint row, guint column, SimTime *out, GError **error);

/* Returns a text such as "several columns could have the values: 4 (36 to 38), 5 (1 to 3)" for the columns of numbers.
 * `ends` are two columns to leave out, or NULL.  Returns NULL unless there are several.  Free the text. */
char *sheet_ranges(Sheet *table, const guint *ends);
