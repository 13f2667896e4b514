/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "dataset/node_table.h"

#include <math.h>
#include <string.h>

#include "core/spelling.h"
#include "core/suggest.h"
#include "core/table/json.h"
#include "core/table/split.h"
#include "dataset/suspects.h"

enum {
    HEADER_SEARCH_ROWS = 20,  /* captions and remarks above a header are short */
    MAX_GUESSED_COLUMNS = 50, /* each guess reads a whole column */
};

#define DIGITS "0123456789"
#define NO_NAMES "none" /* in place of the column with the names: the rows are numbered */

void node_table_free(NodeTable *table)
{
    if (!table)
        return;

    names_free(table->index);
    g_strfreev(table->names);
    sheet_clear(&table->sheet);
    row_origin_clear(&table->origin);
    g_free(table);
}

void node_table_tell(NodeTable *table)
{
    sheet_tell(&table->sheet);
    g_string_truncate(table->sheet.notes, 0);
}

char *node_table_describe(const NodeTable *table)
{
    const Sheet *sheet = &table->sheet;
    const char *place = table->origin.place;
    g_autofree char *column = table->name_column == SHEET_NONE
                                  ? g_strdup(", numbered by their rows")
                                  : g_strdup_printf(", named by the column '%s'", sheet->titles[table->name_column]);
    bool has_labels = table->origin.is_labelled && table->name_column == 0;
    return g_strdup_printf("%u node%s%s%s%s; the first is %s", sheet->rows, sheet->rows == 1 ? "" : "s",
                           place ? " " : "", place ? place : "", has_labels ? "" : column, table->names[0]);
}

/* ---- columns ---- */

guint node_table_column(const NodeTable *table, const char *title, GError **error)
{
    const Sheet *sheet = &table->sheet;
    guint column = sheet_find_title(sheet, SHEET_NONE, title);
    for (guint c = 0; column == SHEET_NONE && table->origin.paths && c < sheet->width; c++)
        if (strcmp(table->origin.paths[c], title) == 0)
            column = c;
    if (column == SHEET_NONE) {
        g_autofree char *hint = suggest_among(title, sheet->titles, sheet->width);
        sheet_fault(sheet, SHEET_NONE, SIM_ERROR_UNKNOWN, error, "unknown column '%s'%s", title, hint);
        return SHEET_NONE;
    }

    if (!g_strv_contains((const char *const *)sheet->titles + column + 1, sheet->titles[column]))
        return column;
    sheet_fault(sheet, SHEET_NONE, SIM_ERROR_SYNTAX, error, "several columns are called '%s'; rename one", title);
    return SHEET_NONE;
}

GPtrArray *node_table_values(const NodeTable *table, guint column)
{
    GPtrArray *values = g_ptr_array_new();
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint row = 0; row < table->sheet.rows; row++) {
        char *cell = (char *)sheet_cell(&table->sheet, row, column);
        if (*cell && g_hash_table_add(seen, cell))
            g_ptr_array_add(values, cell);
    }
    return values;
}

char **node_table_elements(const char *cell)
{
    if (*cell != '[' || !g_str_has_suffix(cell, "]"))
        return NULL;

    g_auto(Text) text = { .file = g_strdup(""), .data = g_strdup(cell) };
    g_autoptr(JsonNode) root = json_load(&text, NULL);
    JsonArray *list = json_list(root);
    if (!list)
        return NULL;

    g_autoptr(GStrvBuilder) elements = g_strv_builder_new();
    for (guint i = 0; i < json_array_get_length(list); i++) {
        g_autofree char *element = json_value_text(json_array_get_element(list, i));
        g_autofree char *tidy = element ? name_tidy(element) : NULL;
        if (element)
            g_strv_builder_add(elements, tidy ? tidy : element);
    }
    return g_strv_builder_end(elements);
}

static void add_choice(GPtrArray *choices, GHashTable *seen, const char *text)
{
    if (g_hash_table_contains(seen, text))
        return;

    char *copy = g_strdup(text);
    g_ptr_array_add(choices, copy);
    g_hash_table_add(seen, copy);
}

GPtrArray *node_table_choices(const NodeTable *table, guint column)
{
    GPtrArray *choices = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GPtrArray) values = node_table_values(table, column);
    for (guint i = 0; i < values->len; i++) {
        g_auto(GStrv) elements = node_table_elements(values->pdata[i]);
        if (!elements)
            add_choice(choices, seen, values->pdata[i]);
        for (char **element = elements; element && *element; element++)
            add_choice(choices, seen, *element);
    }

    if (node_table_has_empty_value(table, column))
        add_choice(choices, seen, "");
    return choices;
}

bool node_table_has_empty_value(const NodeTable *table, guint column)
{
    for (guint row = 0; row < table->sheet.rows; row++)
        if (!*sheet_cell(&table->sheet, row, column) && sheet_cell_is_present(&table->sheet, row, column))
            return true;
    return false;
}

bool node_table_is_key(const NodeTable *table, guint column)
{
    g_autoptr(GPtrArray) values = node_table_values(table, column);
    return values->len == table->sheet.rows;
}

bool node_table_bandwidth(NodeTable *table, guint row, guint column, const char *unit, double *out, GError **error)
{
    Sheet *sheet = &table->sheet;
    const char *cell = sheet_cell(sheet, row, column);
    *out = INFINITY;
    if (cell_is_missing(cell) || cell_is_unlimited(cell))
        return true;

    Numeral numeral;
    if (!unit && numeral_read(cell, &numeral) && !*numeral.rest && !title_unit(sheet->titles[column], UNIT_BANDWIDTH)) {
        g_autofree char *title = title_as_argument(sheet->titles[column]);
        return sheet_fault(sheet, row, SIM_ERROR_SYNTAX, error,
                           "unit missing in '%s'; write column(%s, Mbit/s), or another unit, such as MB/s", cell,
                           title);
    }

    if (!sheet_quantity_in(sheet, row, column, UNIT_BANDWIDTH, unit, out, error))
        return false;
    return *out >= 1 || sheet_fault(sheet, row, SIM_ERROR_RANGE, error,
                                    "'%s' is out of range; use 1 bit/s or more, or unlimited", cell);
}

/* ---- names ---- */

static bool is_host_title(const char *title)
{
    return title_match(title, HOST_TITLES) > TITLE_PART;
}

/* True if the cells are whole objects or lists of JSON. */
static bool is_nested(const NodeTable *table, guint column)
{
    const char *cell = sheet_cell(&table->sheet, 0, column);
    bool is_label = table->origin.is_labelled && column == 0;
    return table->origin.paths && !is_label && (*cell == '{' || (*cell == '[' && g_str_has_suffix(cell, "]")));
}

static bool can_name(const NodeTable *table, guint column)
{
    return !is_nested(table, column) && node_table_is_key(table, column);
}

/* Returns the first column after any row numbers, unless it is unfit for names and another of the first `width` has
 * such a title. */
static guint first_name_column(const NodeTable *table, guint width, bool *is_guess)
{
    const Sheet *sheet = &table->sheet;
    guint first =
        width > 1 && sheet_is_index(sheet, 0) && (is_host_title(sheet->titles[1]) || node_table_is_key(table, 1));
    bool is_titled = is_host_title(sheet->titles[first]) && !is_nested(table, first);
    if (is_titled || (can_name(table, first) && !sheet_has_numbers(sheet, 0, first)))
        return first;

    for (guint c = first + 1; c < width; c++)
        if (is_host_title(sheet->titles[c]) && !is_nested(table, c)) {
            *is_guess = true;
            return c;
        }
    return first;
}

/* Returns a column such as InstanceId for the rows under Instances; or SHEET_NONE. */
static guint column_named_after_key(const NodeTable *table)
{
    const char *key = table->origin.key;
    if (!key || !g_str_has_suffix(key, "s"))
        return SHEET_NONE;

    for (const char *const *ending = (const char *const[]){ "name", "id", NULL }; *ending; ending++) {
        g_autofree char *title = g_strdup_printf("%.*s %s", (int)strlen(key) - 1, key, *ending);
        guint column = sheet_find_title(&table->sheet, SHEET_NONE, title);
        if (column != SHEET_NONE && can_name(table, column))
            return column;
    }
    return SHEET_NONE;
}

/* The members of the rows come first, then nested values such as metadata.name. */
static guint inventory_name_column(const NodeTable *table, bool *is_guess)
{
    const Sheet *sheet = &table->sheet;
    if (table->origin.is_labelled)
        return 0;

    guint own = first_name_column(table, table->origin.own_columns, is_guess);
    if (is_host_title(sheet->titles[own]) && !is_nested(table, own))
        return own;

    guint other = column_named_after_key(table);
    if (other == SHEET_NONE && can_name(table, own))
        return own;

    for (guint c = table->origin.own_columns; other == SHEET_NONE && c < sheet->width; c++) {
        const char *dot = strrchr(sheet->titles[c], '.');
        if (is_host_title(dot ? dot + 1 : sheet->titles[c]) && can_name(table, c))
            other = c;
    }

    *is_guess = other != SHEET_NONE;
    return *is_guess ? other : own;
}

static guint default_name_column(NodeTable *table)
{
    Sheet *sheet = &table->sheet;
    bool is_guess = false;
    guint column = table->origin.paths ? inventory_name_column(table, &is_guess)
                                       : first_name_column(table, sheet->width, &is_guess);
    if (is_guess)
        sheet_note(sheet, "the column '%s' names the nodes; to choose another, write table(FILE, name = COLUMN)",
                   sheet->titles[column]);
    return column;
}

/* Returns the end of an error about the names: another column that could have them.  Free it. */
static char *other_names_hint(const NodeTable *table)
{
    const Sheet *sheet = &table->sheet;
    guint best = SHEET_NONE;
    for (guint c = 0; c < MIN(sheet->width, MAX_GUESSED_COLUMNS); c++) {
        /* Graphs refer to nodes by such a column more often than by an address. */
        bool is_better = best == SHEET_NONE ||
                         title_match(sheet->titles[c], "id|name") > title_match(sheet->titles[best], "id|name");
        if (is_better && c != table->name_column && *sheet->titles[c] && can_name(table, c))
            best = c;
    }
    if (best == SHEET_NONE)
        return g_strdup(", or number the rows with table(FILE, name = " NO_NAMES ")");

    g_autofree char *title = title_as_argument(sheet->titles[best]);
    return g_strdup_printf(", or write table(FILE, name = %s)", title);
}

/* `earlier` is the row that has the same name; unused if the name is empty. */
static bool refuse_name(const NodeTable *table, guint row, guint earlier, GError **error)
{
    const Sheet *sheet = &table->sheet;
    g_autofree char *hint = other_names_hint(table);
    if (!*table->names[row])
        return sheet_fault(sheet, row, SIM_ERROR_SYNTAX, error, "name missing in the column '%s'; name each node%s",
                           sheet->titles[table->name_column], hint);

    return sheet_fault(sheet, row, SIM_ERROR_SYNTAX, error,
                       "the name '%s' is repeated from %s %u; give each node its own name%s", table->names[row],
                       sheet->json ? "entry" : "line", sheet->json ? earlier + 1 : sheet_row(sheet, earlier)->line,
                       hint);
}

/* A title wins over the number of a column. */
static guint chosen_name_column(const NodeTable *table, const char *title, GError **error)
{
    guint numbered = sheet_numbered_column(&table->sheet, title);
    if (numbered != SHEET_NONE && sheet_find_title(&table->sheet, SHEET_NONE, title) == SHEET_NONE)
        return numbered;
    return node_table_column(table, title, error);
}

static void number_rows(NodeTable *table)
{
    guint rows = table->sheet.rows;
    table->name_column = SHEET_NONE;
    table->names = g_new0(char *, rows + 1);
    for (guint row = 0; row < rows; row++)
        table->names[row] = g_strdup_printf("%u", row);
    table->index = names_new(table->names, rows);
}

static void note_suspects(NodeTable *table)
{
    Sheet *sheet = &table->sheet;
    g_autofree char *short_row = table->origin.place ? NULL : suspects_short_row(sheet, table->name_column, SHEET_NONE);
    g_autofree char *note =
        suspects_note(table->names, sheet->rows, short_row, "write one node per row, with a plain name");
    if (note)
        g_string_prepend(g_string_prepend(sheet->notes, sheet->notes->len ? "; " : ""), note);
}

bool node_table_name_rows(NodeTable *table, const char *title, GError **error)
{
    const Sheet *sheet = &table->sheet;
    if (g_strcmp0(title, NO_NAMES) == 0 && sheet_find_title(sheet, SHEET_NONE, title) == SHEET_NONE) {
        number_rows(table);
        note_suspects(table);
        return true;
    }

    table->name_column = title ? chosen_name_column(table, title, error) : default_name_column(table);
    if (table->name_column == SHEET_NONE)
        return false;
    if (!title && is_nested(table, table->name_column)) {
        g_autofree char *hint = other_names_hint(table);
        return sheet_fault(sheet, SHEET_NONE, SIM_ERROR_SYNTAX, error, "names missing; add 'name' to each node%s",
                           hint);
    }

    g_autoptr(GHashTable) rows = g_hash_table_new(g_str_hash, g_str_equal);
    table->names = g_new0(char *, sheet->rows + 1);
    for (guint row = 0; row < sheet->rows; row++) {
        gpointer earlier = NULL;
        char *name = table->names[row] = sheet_name(sheet, row, table->name_column);
        if (!*name || g_hash_table_lookup_extended(rows, name, NULL, &earlier))
            return refuse_name(table, row, GPOINTER_TO_UINT(earlier), error);
        g_hash_table_insert(rows, name, GUINT_TO_POINTER(row));
    }

    table->index = names_new(table->names, sheet->rows);
    note_suspects(table);
    return true;
}

/* ---- the header ---- */

static bool has_host_title(const Sheet *sheet, guint row)
{
    for (guint c = 0; c < sheet_count(sheet, row); c++)
        if (is_host_title(sheet_cell(sheet, row, c)))
            return true;
    return false;
}

/* Returns the first row that has a title for names and is wider than all rows above it; else the first row. */
static guint find_header(const Sheet *sheet)
{
    if (!*sheet_cell(sheet, 0, 0) && sheet_count_filled(sheet, 0) + 1 == sheet->width)
        return 0; /* pandas gives its index no title */

    guint widest = 0;
    for (guint row = 0; row < MIN(sheet->rows, HEADER_SEARCH_ROWS); row++) {
        if (sheet_count_filled(sheet, row) > widest && has_host_title(sheet, row))
            return row;
        widest = MAX(widest, sheet_count_filled(sheet, row));
    }
    return 0;
}

/* True if a title is like the cells below it: equal to one of them, or numbered like the first, as h0 is above h1. */
static bool title_is_data(const Sheet *sheet, guint column)
{
    const char *title = sheet->titles[column];
    const char *below = sheet_cell(sheet, 0, column);
    size_t stem = strcspn(title, DIGITS);
    if (title[stem] && strncmp(title, below, stem) == 0 && g_ascii_isdigit(below[stem]))
        return true;

    for (guint row = 0; *title && row < sheet->rows; row++)
        if (strcmp(title, sheet_cell(sheet, row, column)) == 0)
            return true;
    return false;
}

/* Uses a comment such as "# host,region" if the table has no header.  Between blanks, it could be prose. */
static void adopt_comment(Sheet *sheet)
{
    const char *chosen = table_source_value(&sheet->source, "name");
    if (has_host_title(sheet, find_header(sheet)) || (chosen && sheet_find_title(sheet, 0, chosen) != SHEET_NONE) ||
        (sheet->width > 1 && !sheet_has_value(sheet, 0) && sheet->separator == ' ') || !sheet_show_comment(sheet))
        return;

    if (chosen ? sheet_find_title(sheet, 0, chosen) != SHEET_NONE : has_host_title(sheet, 0))
        sheet_note(sheet, SHEET_COMMENT_IS_HEADER, sheet_row(sheet, 0)->line);
    else
        sheet_hide_comment(sheet);
}

/* True for a first row such as ",0,1,2" or "1,2,3". */
static bool has_numbers_as_titles(const Sheet *sheet)
{
    return sheet->width > 1 && sheet_counts_up(sheet, 0, !*sheet_cell(sheet, 0, 0));
}

static void number_columns(Sheet *sheet)
{
    sheet_number_titles(sheet);
    sheet_note(sheet, "line %u is read as a node, not as a header", sheet_row(sheet, 0)->line);
}

/* Returns the first column whose title looks like data, or SHEET_NONE. */
static guint column_with_data_title(const Sheet *sheet)
{
    for (guint c = 0; c < MIN(sheet->width, MAX_GUESSED_COLUMNS); c++)
        if (title_is_data(sheet, c))
            return c;
    return SHEET_NONE;
}

/* True if a word stands above numbers, which a row of data would not do. */
static bool has_title_above_numbers(const Sheet *sheet)
{
    for (guint c = 0; c < MIN(sheet->width, MAX_GUESSED_COLUMNS); c++)
        if (!cell_is_quantity(sheet->titles[c]) && cell_is_quantity(sheet_cell(sheet, 0, c)))
            return true;
    return false;
}

/* True if the first row has no value, but a word above numbers or a title of names. */
static bool may_have_second_header(const Sheet *sheet)
{
    if (sheet->rows < 2 || sheet->json || sheet_has_value(sheet, 0))
        return false;

    for (guint c = 0; c < MIN(sheet->width, MAX_GUESSED_COLUMNS); c++) {
        const char *cell = sheet_cell(sheet, 0, c);
        bool has_names = is_host_title(sheet->titles[c]);
        if (has_names && title_match(cell, "name|node|host|hostname|id|text|string") > TITLE_PART)
            return true;
        if (!has_names && !cell_is_missing(cell) && sheet_has_numbers(sheet, 1, c))
            return true;
    }
    return false;
}

static void note_second_header(Sheet *sheet)
{
    if (may_have_second_header(sheet))
        sheet_note(sheet,
                   "line %u is read as a node; if it is the header, delete the lines above it, and if it describes "
                   "the columns, delete it",
                   sheet_row(sheet, 0)->line);
}

#define WITHOUT_HEADER "write table(FILE, name = NUMBER) with the number of the column that has the names, from 1"

/* For a header without a usual title of names; returns false if it is data.  `chosen` is what the user has written for
 * `name`, or NULL. */
static bool accept_doubtful_header(Sheet *sheet, const char *chosen)
{
    guint column = column_with_data_title(sheet);
    bool is_title = chosen && sheet_find_title(sheet, SHEET_NONE, chosen) != SHEET_NONE;
    bool numbers_rows = g_strcmp0(chosen, NO_NAMES) == 0;
    if (column != SHEET_NONE && (!chosen || (numbers_rows && !is_title)))
        return false;

    bool is_doubtful = column != SHEET_NONE || (!is_title && (sheet->width == 1 || !has_title_above_numbers(sheet)));
    if (is_doubtful && !may_have_second_header(sheet))
        sheet_note(sheet, "'%s' is read as the header, not as a node; if it is a node, %s",
                   is_title ? chosen : sheet->titles[0], numbers_rows ? "add a header such as 'host'" : WITHOUT_HEADER);
    return true;
}

/* Reads the file again, because its header was data.  Fails unless the user has asked for numbered rows. */
static bool read_without_header(NodeTable *table, const char *source, GError **error)
{
    Sheet *sheet = &table->sheet;
    g_autofree char *title = g_strdup(sheet->titles[column_with_data_title(sheet)]);
    row_origin_clear(&table->origin);
    sheet_clear(sheet);
    *table = (NodeTable){ 0 };
    sheet->has_texts = true;
    table_source_parse(&sheet->source, source);
    if (!inventory_read_nodes(sheet, &table->origin, error))
        return false;

    number_columns(sheet);
    if (table_source_value(&sheet->source, "name"))
        return true;

    const char *remedy =
        "no column has a distinct name in each row, so number the rows with table(FILE, name = " NO_NAMES ")";
    for (guint c = 0; c < MIN(sheet->width, MAX_GUESSED_COLUMNS); c++)
        if (node_table_is_key(table, c))
            remedy = "add a line such as 'host,region', or " WITHOUT_HEADER;
    return sheet_fault(sheet, 0, SIM_ERROR_SYNTAX, error, "header missing, because '%s' looks like data; %s", title,
                       remedy);
}

static bool take_header(NodeTable *table, const char *source, GError **error)
{
    Sheet *sheet = &table->sheet;
    if (!sheet_check_filled(sheet, error))
        return false;

    adopt_comment(sheet);
    guint header = find_header(sheet);
    const char *chosen = table_source_value(&sheet->source, "name");
    bool is_certain = has_host_title(sheet, header) || (chosen && has_numbers_as_titles(sheet));
    if (!is_certain && chosen && sheet_numbered_column(sheet, chosen) != SHEET_NONE) {
        number_columns(sheet);
        return true;
    }

    if (is_certain && !has_host_title(sheet, header) && *sheet_cell(sheet, header, 0))
        sheet_note(sheet,
                   "line %u is read as the header, not as a node; if it is a node, add a header such as "
                   "'host,region'",
                   sheet_row(sheet, header)->line);

    sheet_take_header(sheet, header);
    note_second_header(sheet);
    return sheet_check_filled(sheet, error) &&
           (is_certain || accept_doubtful_header(sheet, chosen) || read_without_header(table, source, error));
}

NodeTable *node_table_read_rows(const char *source, GError **error)
{
    g_autoptr(NodeTable) table = g_new0(NodeTable, 1);
    Sheet *sheet = &table->sheet;
    sheet->has_texts = true;
    table_source_parse(&sheet->source, source);
    if (!inventory_read_nodes(sheet, &table->origin, error))
        return NULL;

    /* Inventories have their titles already, and so has CSV with quotes around every cell. */
    if (sheet->titles && !table->origin.place)
        note_second_header(sheet);
    if (!sheet->titles && !take_header(table, source, error))
        return NULL;

    for (guint row = 0; row < sheet->rows; row++)
        if (!sheet_check_row(sheet, row, 1, error))
            return NULL;
    return g_steal_pointer(&table);
}

NodeTable *node_table_read(const char *source, GError **error)
{
    g_autoptr(NodeTable) table = node_table_read_rows(source, error);
    if (!table)
        return NULL;

    Sheet *sheet = &table->sheet;
    if (!node_table_name_rows(table, table_source_value(&sheet->source, "name"), error)) {
        g_autofree char *others = table->origin.others ? error_text(table->origin.others) : NULL;
        error_append(error, others);
        return NULL;
    }

    if (table->origin.others)
        sheet_note(sheet, "%s", table->origin.others);
    return g_steal_pointer(&table);
}
