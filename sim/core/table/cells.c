/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Numbers, quantities and missing values in the cells of a table. */
#include <float.h>
#include <math.h>
#include <string.h>

#include "core/spelling.h"
#include "core/table/probes.h"
#include "core/table/split.h"
#include "core/table/title_unit.h"

#define MAX_EXACT_INTEGER 0x1p53 /* above it, a double cannot represent every integer */

bool cell_is_missing(const char *cell)
{
    static const char *const words[] = {
        "-",    "--",  "---",  "–",   "—",    "−",    "?",    ".",   "na",  "n/a",     "n.a.",    "n.a",
        "#n/a", "#nv", "<na>", "nan", "-nan", "null", "none", "nil", "\\n", "missing", "#value!", "#div/0!",
    };
    if (g_ascii_isdigit(*cell))
        return false;
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++)
        if (g_ascii_strcasecmp(cell, words[i]) == 0)
            return true;
    return !*cell;
}

bool cell_is_unlimited(const char *cell)
{
    static const char *const words[] = { "unlimited", "inf", ".inf", "infinity", "∞" };
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++)
        if (g_ascii_strcasecmp(cell + (*cell == '+'), words[i]) == 0)
            return true;
    return false;
}

bool cell_is_quantity(const char *cell)
{
    Numeral numeral;
    return numeral_read(cell, &numeral) && (!*numeral.rest || unit_is_known(numeral.rest));
}

bool cell_whole(const char *cell, uint64_t *out)
{
    uint64_t whole = 0;
    const char *p = cell;
    for (; g_ascii_isdigit(*p); p++) {
        if (whole > (G_MAXUINT64 - (uint64_t)(*p - '0')) / 10)
            return false;
        whole = whole * 10 + (uint64_t)(*p - '0');
    }
    if (p == cell)
        return false;

    if (*p && strcmp(p, ".0") != 0) {
        double value; /* numpy.savetxt() writes 1.000000000000000000e+00; but 1e5 can be a name */
        bool signed_exponent = strstr(p, "e+") || strstr(p, "E+");
        if (!signed_exponent || !text_is_number(cell, &value) || value != floor(value) || value > MAX_EXACT_INTEGER)
            return false;
        whole = (uint64_t)value;
    }
    *out = whole;
    return true;
}

/* Reads the number at the start of a cell.  Sets *found to false if there is none. */
static bool read_numeral(Sheet *table, guint row, guint column, Numeral *numeral, bool *found, GError **error)
{
    *found = numeral_read(sheet_cell(table, row, column), numeral);

    /* More digits follow in a date, an address or a list. */
    if (!*found || !numeral->mark || (*numeral->rest && strpbrk(numeral->rest, "0123456789")))
        return true;
    return sheet_resolve_mark(table, row, column, numeral, error);
}

/* Like g_ascii_strtod(), but faster.  Up to 15 digits and their power of ten are exact in a double, so their quotient
 * is rounded correctly. */
static double fast_strtod(const char *plain)
{
    double digits = 0, scale = 0;
    const char *start = plain + (*plain == '-');
    for (const char *p = start; *p; p++) {
        if (p - start == DBL_DIG || *p > '9')
            return g_ascii_strtod(plain, NULL);
        if (*p == '.')
            scale = 1;
        else {
            digits = digits * 10 + (*p - '0');
            scale *= 10;
        }
    }
    return (start > plain ? -digits : digits) / (scale ? scale : 1);
}

bool sheet_numeral(Sheet *table, guint row, guint column, double *out, const char **rest, GError **error)
{
    const char *cell = sheet_cell(table, row, column);
    Numeral numeral;
    bool found;
    *rest = "";
    *out = NAN;

    if (!read_numeral(table, row, column, &numeral, &found, error))
        return false;

    if (found) {
        *out = fast_strtod(numeral.plain);
        *rest = numeral.rest;
    } else if (!text_is_number(cell, out))
        *rest = cell; /* else a number with very many digits */
    if (isinf(*out))
        *out = NAN;
    return true;
}

bool sheet_number(Sheet *table, guint row, guint column, const char *what, double *out, GError **error)
{
    const char *rest;
    if (!sheet_numeral(table, row, column, out, &rest, error))
        return false;
    if (!isnan(*out) && !*rest)
        return true;

    const char *cell = sheet_cell(table, row, column);
    if (!*cell)
        return sheet_fault(table, row, SIM_ERROR_SYNTAX, error, "%s missing; write a number", what);
    return sheet_fault(table, row, SIM_ERROR_SYNTAX, error, "%s '%s' is not a finite number", what, cell);
}

/* Returns the size of a unit, such as 1e6 for ms; 0 if it is unknown.  Most cells have the unit of the cell before. */
static double unit_size(Sheet *table, const char *word, Unit unit)
{
    if (table->last.unit == unit && strcmp(table->last.word, word) == 0)
        return table->last.size;

    bool fits = g_strlcpy(table->last.word, word, sizeof table->last.word) < sizeof table->last.word;
    table->last.unit = unit;
    table->last.size = fits ? unit_size_of(word, unit) : 0;
    return table->last.size;
}

bool sheet_quantity(Sheet *table, guint row, guint column, Unit unit, double *out, GError **error)
{
    return sheet_quantity_in(table, row, column, unit, table_source_value(&table->source, "unit"), out, error);
}

bool sheet_quantity_in(Sheet *table, guint row, guint column, Unit unit, const char *chosen, double *out,
                       GError **error)
{
    const char *cell = sheet_cell(table, row, column);
    g_autoptr(GError) reason = NULL;
    Numeral numeral;
    bool found;
    if (!read_numeral(table, row, column, &numeral, &found, error))
        return false;

    bool bare = found && !*numeral.rest && table->titles && column < table->width;
    const char *default_unit = found && !*numeral.rest && unit != UNIT_SHARE ? chosen : NULL;
    if (bare && default_unit)
        sheet_note_unit(table, table->titles[column], unit, unit_size(table, default_unit, unit));
    else if (bare)
        default_unit = title_unit(table->titles[column], unit);

    g_autofree char *doubt = bare && !chosen ? title_bits_note(table->titles[column], unit) : NULL;
    if (doubt)
        sheet_note(table, "%s", doubt);

    if (found && unit != UNIT_SHARE && *numeral.plain != '-') {
        *out = fast_strtod(numeral.plain) * unit_size(table, default_unit ? default_unit : numeral.rest, unit);
        if (*out > 0 && isfinite(*out))
            return true;
    }

    bool parse_as_written = !found || (!default_unit && g_str_has_prefix(cell, numeral.plain));
    const char *unit_text = default_unit;
    if (found && !unit_text)
        unit_text = numeral.rest;
    g_autofree char *text = parse_as_written ? NULL : g_strjoin(" ", numeral.plain, unit_text, NULL);
    if (parse_quantity(parse_as_written ? cell : g_strchomp(text), unit, out, &reason))
        return true;

    if (!found && *cell && reason->code == SIM_ERROR_SYNTAX)
        return sheet_fault(table, row, SIM_ERROR_SYNTAX, error, "'%s' is not a number; write one, with its unit", cell);
    bool lacks_unit = found && !*numeral.rest && !default_unit && table->takes_unit && unit != UNIT_SHARE;
    g_autofree char *hint = sheet_choice_hint(table, "unit", "UNIT");
    return sheet_fault(table, row, reason->code, error, "%s%s%s%s", reason->message,
                       bare && !default_unit ? "; the unit can also stand in the title of the column, in brackets" : "",
                       lacks_unit ? "; for the whole file, write " : "", lacks_unit ? hint : "");
}

bool probe_timed_out(const char *cell)
{
    return g_ascii_strcasecmp(cell, "timeout") == 0 || g_ascii_strcasecmp(cell, "timed out") == 0;
}

bool latency_is_missing(const char *cell)
{
    return cell_is_missing(cell) || g_ascii_strcasecmp(cell, "x") == 0 || strcmp(cell, "*") == 0 ||
           probe_timed_out(cell) || cell_is_unlimited(cell);
}

ProbeOutcome probe_outcome(const char *cell)
{
    Numeral numeral;
    if (!numeral_read(cell, &numeral))
        return latency_is_missing(cell) ? PROBE_MISSING : PROBE_ANSWERED;

    double value = g_ascii_strtod(numeral.plain, NULL);
    if (value > 0 || (*numeral.rest && !unit_spelled(numeral.rest, UNIT_TIME)))
        return PROBE_ANSWERED;
    return value < 0 ? PROBE_NEGATIVE : PROBE_ZERO;
}
