/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "dataset/weights.h"

#include <math.h>
#include <string.h>

#include "dataset/peer_lists.h"

#define INDEX_TITLES "index|idx|nodeid|number|no|nr"

/* Within these limits, sums and ratios of weights neither overflow nor underflow. */
#define MIN_WEIGHT 1e-100
#define MAX_WEIGHT 1e100

enum { NAME, WEIGHT, COLUMNS };
enum { MAX_GUESSED_COLUMNS = 50 }; /* each guess reads a whole column */

static const SheetColumn wanted[COLUMNS] = {
    { "name", NODE_NAME_TITLES, true, NULL },
    { "weight", WEIGHT_TITLES, false, title_rank_weight },
};

static void row_clear(gpointer row)
{
    g_free(((Weighted *)row)->name);
}

bool weight_parse(Sheet *table, guint row, guint column, double *out, GError **error)
{
    const char *rest;
    if (!sheet_numeral(table, row, column, out, &rest, error))
        return false;
    if (isnan(*out) || (*rest && strcmp(rest, "%") != 0))
        return sheet_number(table, row, column, "weight", out, error); /* reports the cell */

    return *out == 0 || (*out >= MIN_WEIGHT && *out <= MAX_WEIGHT) ||
           sheet_fault(table, row, SIM_ERROR_RANGE, error, "the weight %g is out of range; use 0, or 1e-100 to 1e100",
                       *out);
}

bool weight_read(Sheet *table, guint row, guint column, double *out, GError **error)
{
    if (weight_parse(table, row, column, out, error))
        return true;
    if (!table->titles || table->width < 2 || column >= table->width)
        return false;

    g_autofree char *hint = sheet_choice_hint(table, "weight", "COLUMN");
    g_autofree char *remedy = g_strdup_printf("the weights are read from the column '%s'; to choose another, write %s",
                                              table->titles[column], hint);
    g_autofree char *shown = error_text(remedy);
    error_append(error, shown);
    return false;
}

bool weights_are_lists(const Sheet *table, guint names, guint column)
{
    if (!table->titles || column >= table->width || !title_means_peers(table->titles[column]) ||
        table_source_value(&table->source, "weight"))
        return false;

    guint owners;
    guint listed;
    g_auto(PeerLists) of_nodes = peer_lists_find(table, &owners, &listed);
    g_auto(PeerLists) of_names = peer_lists_of_table(table, names, column);
    return of_names.is_confirmed || (of_nodes.lists && listed == column);
}

/* Lines such as "3,25" without a header are a node and its weight, not one number with a decimal comma. */
static bool table_open(Sheet *table, const char *path, GError **error)
{
    if (!sheet_open(table, path, 1, error))
        return false;

    bool pairs = table->width == 1 && !table->titles;
    for (guint row = 0; pairs && row < table->rows; row++)
        pairs = strchr(sheet_cell(table, row, 0), ',') != NULL;
    if (!pairs)
        return true;

    sheet_clear(table);
    *table = (Sheet){ 0 };
    return sheet_open(table, path, COLUMNS, error);
}

/* True if the column numbers the rows in any order, starting at 0 or 1.  Sets *first to that start. */
static bool is_permutation(const Sheet *table, guint column, guint *first)
{
    g_autofree bool *seen = g_new0(bool, table->rows + 1);
    for (guint row = 0; row < table->rows; row++) {
        uint64_t number;
        if (!cell_whole(sheet_cell(table, row, column), &number) || number > table->rows || seen[number])
            return false;
        seen[number] = true;
    }

    *first = !seen[0];
    return !seen[0] || !seen[table->rows];
}

static bool has_unique_names(const Sheet *table, guint column)
{
    for (guint row = 0; row < table->rows; row++)
        if (strchr("[{", *sheet_cell(table, row, column))) /* also finds the end of an empty cell */
            return false;
    return sheet_is_distinct(table, 0, column);
}

/* Returns the column that seems to have names, although its title leaves a doubt; or SHEET_NONE. */
static guint guess_names(const Sheet *table, guint weights)
{
    guint best = SHEET_NONE;
    int best_rank = -1;
    for (guint c = 0; table->titles && c < MIN(table->width, MAX_GUESSED_COLUMNS); c++) {
        int rank = title_match(table->titles[c], NAME_TITLES);
        bool possible = rank > TITLE_PART || table->width == COLUMNS || !sheet_has_numbers(table, 0, c);
        if (c != weights && rank > best_rank && possible &&
            !title_match(table->titles[c], INDEX_TITLES "|rank|position") && has_unique_names(table, c)) {
            best_rank = rank;
            best = c;
        }
    }
    return best;
}

/* "number_of_cores" counts something, and is no index. */
static bool means_index(const char *title)
{
    g_autofree char *words = title_words(title);
    return title_match(title, INDEX_TITLES) && !strstr(words, "|number|of|");
}

/* Sets the index of each row, if a column has indices. */
static void read_indices(Sheet *table, const guint *at, GArray *rows)
{
    Weighted *all = (Weighted *)(void *)rows->data;
    for (guint c = 0; table->titles && c < MIN(table->width, MAX_GUESSED_COLUMNS); c++) {
        guint first;
        if (c == at[WEIGHT] || (!sheet_is_index(table, c) && !means_index(table->titles[c])) ||
            !sheet_has_numbers(table, 0, c))
            continue;
        if (!is_permutation(table, c, &first)) {
            sheet_note(table, "column %u is not used as an index, because it does not have each number from 0 to %u",
                       c + 1, table->rows - 1);
            continue;
        }

        for (guint row = 0; row < table->rows; row++) {
            uint64_t number = 0;
            cell_whole(sheet_cell(table, row, c), &number);
            all[row].index = (guint)number - first;
        }
        sheet_role(table, "index", c);
        return;
    }
}

GArray *weights_load(const char *path, GError **error)
{
    g_auto(Sheet) table = { 0 };
    guint at[COLUMNS] = { SHEET_NONE, SHEET_NONE };
    if (!table_open(&table, path, error))
        return NULL;

    sheet_unfold(&table, wanted, COLUMNS);
    guint skip = table.width == 1; /* a single column has the weights */
    if (!sheet_columns(&table, wanted + skip, COLUMNS - skip, at + skip, error))
        return NULL;
    if (table.titles && !sheet_check_filled(&table, error))
        return NULL;

    if (skip && table.titles && title_match(table.titles[0], NODE_NAME_TITLES) > TITLE_PART) {
        sheet_fault(&table, SHEET_NONE, SIM_ERROR_SYNTAX, error, "the only column is '%s'; add a column 'weight'",
                    table.titles[0]);
        return NULL;
    }
    if (!table.titles && table.width > COLUMNS && !table_source_value(&table.source, "weight")) {
        sheet_fault(&table, 0, SIM_ERROR_SYNTAX, error,
                    "%u columns without titles; write 'NAME, WEIGHT', or "
                    "add a header with these words",
                    table.width);
        return NULL;
    }

    g_autoptr(GArray) rows = g_array_new(FALSE, FALSE, sizeof(Weighted));
    g_array_set_clear_func(rows, row_clear);
    double total = 0;
    guint names = at[NAME] != SHEET_NONE ? at[NAME] : guess_names(&table, at[WEIGHT]), missing = 0;
    bool named = table_source_value(&table.source, "name");

    for (guint row = 0; row < table.rows; row++) {
        Weighted entry = { .guessed = names != at[NAME],
                           .index = WEIGHTED_NO_INDEX,
                           .line = sheet_row(&table, row)->line };
        if (table.json && !*sheet_cell(&table, row, at[WEIGHT]))
            missing++; /* relays often have no stake */
        else if (!sheet_check_row(&table, row, table.needed, error) ||
                 !weight_read(&table, row, at[WEIGHT], &entry.weight, error))
            return NULL;

        if (names != SHEET_NONE)
            entry.name = sheet_name(&table, row, names);
        total += entry.weight;
        g_array_append_val(rows, entry);
    }

    if (total == 0) {
        text_fault(table.text, SIM_ERROR_RANGE, error, "no weight is above 0; write lines 'NAME, WEIGHT'");
        return NULL;
    }

    if (missing)
        sheet_note(&table, "%u node%s without a weight get%s the weight 0", missing, missing == 1 ? "" : "s",
                   missing == 1 ? "s" : "");
    if (weights_are_lists(&table, names, at[WEIGHT]))
        sheet_note(&table, "the column '%s' seems to list nodes, but is read as numbers; add a column 'weight'",
                   table.titles[at[WEIGHT]]);
    if (!named)
        read_indices(&table, at, rows);
    sheet_tell(&table);
    return g_steal_pointer(&rows);
}
