/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Decides whether a point or comma is a decimal mark.  The evidence comes from the column of the number; other columns
 * only break a tie.  The columns that have a role count as one, and so do those of a matrix. */
#include <string.h>

#include "core/table/split.h"

typedef enum { POINT, COMMA, MARKS } Mark;
typedef enum { UNDECIDED, DECIMAL, THOUSANDS } Meaning;

/* What the numbers of some columns say about one such as 1,200. */
typedef struct {
    bool decimal[MARKS];  /* some number certainly has this decimal mark */
    bool hundreds[MARKS]; /* a column has a doubtful number and a whole one such as 950 or 1,200,000 */
} Evidence;

typedef struct ColumnNotation {
    bool is_shared;
    bool is_surveyed; /* the next two members are set */
    bool has_texts;
    Evidence evidence;
    unsigned first_line[MARKS]; /* of a number that was read with this decimal mark; or 0 */
    Meaning meaning[MARKS];     /* in a doubtful number */
} ColumnNotation;

/* The element after those of the columns is the shared one. */
static ColumnNotation *notation_at(Sheet *table, guint column)
{
    if (!table->notations)
        table->notations = g_new0(ColumnNotation, table->width + 1);
    return &table->notations[MIN(column, table->width)];
}

void sheet_share_notation(Sheet *table, guint column)
{
    notation_at(table, column)->is_shared = true;
}

bool sheet_shares_notation(const Sheet *table, guint column)
{
    return table->is_matrix || column >= table->width || (table->notations && table->notations[column].is_shared);
}

static Mark mark_of(const Numeral *numeral)
{
    return numeral->mark == ',' ? COMMA : POINT;
}

static const ColumnNotation *survey(Sheet *table, guint column)
{
    ColumnNotation *notation = notation_at(table, column);
    if (notation->is_surveyed)
        return notation;

    bool doubtful[MARKS] = { false };
    bool hundreds = false;
    bool ungrouped = false;
    for (guint row = 0; row < table->rows; row++) {
        Numeral numeral;
        const char *cell = sheet_cell(table, row, column);
        if (!numeral_read(cell, &numeral) || (*numeral.rest && !unit_is_known(numeral.rest)))
            notation->has_texts |= !cell_is_missing(cell);
        else if (numeral.doubtful)
            doubtful[mark_of(&numeral)] = true;
        else if (numeral.mark)
            notation->evidence.decimal[mark_of(&numeral)] = true;
        else if (strlen(numeral.plain) == 3 || (strlen(numeral.plain) > 6 && strpbrk(cell, ".,")))
            hundreds = true;
        else
            ungrouped |= strlen(numeral.plain) > 3;
    }

    for (Mark mark = POINT; mark < MARKS; mark++)
        notation->evidence.hundreds[mark] = doubtful[mark] && hundreds && !ungrouped;
    notation->is_surveyed = true;
    return notation;
}

/* True if a mark in this column says something about other columns.  Between commas, "10,20" is more likely a list, and
 * between semicolons, 1.2 is more likely a version; unless the title is that of a measurement. */
static bool is_witness(const Sheet *table, guint column, Mark mark)
{
    bool expects_points = table->json || table->separator == ',';
    bool is_usual = expects_points ? mark == POINT : table->separator != ';' || mark == COMMA;
    if (is_usual || !table->titles)
        return true;

    const char *title = table->titles[column];
    return title_rank_latency(title) || title_rank_weight(title) ||
           title_match(title, "loss|jitter|cost|distance|length|bandwidth|upload|download|" LATITUDE_TITLES);
}

/* Returns the evidence of a column and of those that count as one with it; with `others`, that of the other columns of
 * numbers.  Stops as soon as `wanted` is known to be a decimal mark. */
static Evidence gather(Sheet *table, guint column, Mark wanted, bool others)
{
    Evidence sum = { 0 };
    for (guint c = 0; c < table->width && !sum.decimal[wanted]; c++) {
        bool is_own = c == column || (sheet_shares_notation(table, c) && sheet_shares_notation(table, column));
        const ColumnNotation *notation = is_own == others ? NULL : survey(table, c);
        if (!notation || (others && notation->has_texts))
            continue;

        for (Mark mark = POINT; mark < MARKS; mark++) {
            sum.decimal[mark] |= notation->evidence.decimal[mark] && (!others || is_witness(table, c, mark));
            sum.hundreds[mark] |= notation->evidence.hundreds[mark];
        }
    }
    return sum;
}

/* Decides the meaning of the mark in a number such as 1,200, and adds a note if that is a guess. */
static Meaning decide(Sheet *table, guint row, guint column, const Numeral *numeral)
{
    Mark mark = mark_of(numeral);
    Mark rival = mark == COMMA ? POINT : COMMA;
    if (mark == POINT && table->has_decimal_points)
        return DECIMAL;

    Evidence own = gather(table, column, mark, false);
    if (own.decimal[mark])
        return DECIMAL;

    Evidence others = gather(table, column, mark, true);
    if (!own.decimal[rival] && others.decimal[mark])
        return DECIMAL;

    bool has_rival = own.decimal[rival] || others.decimal[rival];
    bool has_hundreds = own.hundreds[mark] || others.hundreds[mark];
    bool thousands = has_rival || (mark == COMMA && (has_hundreds || table->separator == ','));

    Numeral whole = *numeral;
    numeral_as_thousands(&whole);
    g_autofree char *small = format_number(g_ascii_strtod(numeral->plain, NULL));
    bool expects_commas = table->separator == ';' && !table->json;
    if (mark == COMMA || thousands || own.hundreds[mark] || expects_commas)
        sheet_note(table,
                   "'%s' is ambiguous and is read as %s, not as %s; to be sure, write numbers without a "
                   "separator of thousands",
                   sheet_cell(table, row, column), thousands ? whole.plain : small, thousands ? small : whole.plain);
    return thousands ? THOUSANDS : DECIMAL;
}

bool sheet_resolve_mark(Sheet *table, guint row, guint column, Numeral *numeral, GError **error)
{
    static const char *const names[MARKS] = { "point", "comma" };
    ColumnNotation *notation = notation_at(table, sheet_shares_notation(table, column) ? table->width : column);
    Mark mark = mark_of(numeral);
    Mark rival = mark == COMMA ? POINT : COMMA;

    if (numeral->doubtful && notation->meaning[mark] == UNDECIDED)
        notation->meaning[mark] = decide(table, row, column, numeral);
    if (numeral->doubtful && notation->meaning[mark] == THOUSANDS) {
        numeral_as_thousands(numeral);
        return true;
    }

    table->has_decimal_commas |= mark == COMMA;
    if (!notation->first_line[mark])
        notation->first_line[mark] = sheet_row(table, row)->line;
    return !notation->first_line[rival] ||
           sheet_fault(table, row, SIM_ERROR_SYNTAX, error,
                       "this number has a decimal %s, but line %u has a decimal %s; use the same character in the "
                       "whole file",
                       names[mark], notation->first_line[rival], names[rival]);
}
