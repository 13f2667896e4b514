/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/sweep.h"

#include <math.h>
#include <string.h>

#include "core/error.h"
#include "core/strv.h"
#include "core/table/title_unit.h"
#include "core/units.h"

enum { MOST_VALUES = 10000, MOST_DIGITS = 12, MOST_PLACES = 9, DOUBLE_DIGITS = 15 };

/* A number with its unit.  The type long double keeps rounding errors invisible, even after thousands of steps. */
typedef struct {
    long double value;
    int places;                 /* number of digits after the point */
    char unit[8];
} Number;

/* Reads a number with a unit, such as "12.5 ms".  Exponents are not allowed. */
static bool number_parse(const char *text, Number *out, GError **error)
{
    size_t length = strspn(text, "0123456789.");
    const char *point = memchr(text, '.', length), *unit = text + length + strspn(text + length, " \t");
    int digits = (int)length - (point != NULL), places = point ? (int)(text + length - point) - 1 : 0;
    if (!digits || digits > MOST_DIGITS || places > MOST_PLACES || (point && memchr(point + 1, '.', (size_t)places)) ||
        strlen(unit) >= sizeof out->unit || strpbrk(unit, "0123456789.,() \t"))
        return error_set(error, SIM_ERROR_SYNTAX, "'%s' is not a number of at most %d digits; a range needs numbers, "
                         "for example '10 ms .. 50 ms step 10 ms'", text, MOST_DIGITS);
    *out = (Number){ .places = places };
    for (const char *p = text; p < text + length; p++)
        if (*p != '.') out->value = out->value * 10 + (*p - '0');
    out->value /= powl(10, places);
    g_strlcpy(out->unit, unit, sizeof out->unit);
    return true;
}

static char *number_text(long double value, int places, const char *unit)
{
    g_autofree char *digits = g_strdup_printf("%.*Lf", places, value);
    size_t end = strlen(digits);
    while (places && digits[end - 1] == '0') end--;
    digits[digits[end - 1] == '.' ? end - 1 : end] = '\0';
    return g_strconcat(digits, *unit ? " " : "", unit, NULL);
}

/* Converts the start, end and step of a range to the smallest of their units, or to bytes if kB and KiB are mixed.
 * Returns false if one of the units does not measure the quantity `kind`. */
static bool convert(Number of[3], Unit kind)
{
    double factors[3], least = INFINITY;        /* sizes of the units in base units, for example 1000 for kB */
    char unit[sizeof of->unit] = "";
    for (int i = 0; i < 3; i++) {
        factors[i] = unit_size_of(of[i].unit, kind);
        if (factors[i] == 0) return false;
        if (factors[i] < least) least = factors[i], memcpy(unit, of[i].unit, sizeof unit);
    }
    for (int i = 0; i < 3; i++)
        if (kind == UNIT_SIZE && fmod(factors[i], least) != 0) least = 1, memcpy(unit, "B", 2);
    for (int i = 0; i < 3; i++) {
        of[i].value *= llround(factors[i] / least);
        memcpy(of[i].unit, unit, sizeof unit);
    }
    return true;
}

static bool same_unit(Number of[3], GError **error)
{
    if (strcmp(of[0].unit, of[1].unit) == 0 && strcmp(of[1].unit, of[2].unit) == 0) return true;
    for (Unit kind = UNIT_TIME; kind <= UNIT_SHARE; kind++)
        if (convert(of, kind)) return true;
    return error_set(error, SIM_ERROR_SYNTAX,
                     "units '%s', '%s' and '%s' do not match; write the same unit after each number", of[0].unit,
                     of[1].unit, of[2].unit);
}

static bool range_values(const GMatchInfo *match, GPtrArray *out, GError **error)
{
    g_auto(GStrv) groups = g_match_info_fetch_all(match);
    const char *const parts[] = { groups[1], groups[2], groups[4] };
    bool by_factor = strcmp(groups[3], "factor") == 0;
    Number of[3];               /* first value, last value, step */
    for (int i = 0; i < 3; i++)
        if (!number_parse(parts[i], &of[i], error)) return false;
    long double step = of[2].value;
    if (by_factor && *of[2].unit) return error_set(error, SIM_ERROR_SYNTAX, "unit after the factor; remove it");
    if (by_factor) of[2] = of[0];                       /* the factor must not be converted to another unit */
    if (!same_unit(of, error)) return false;
    long double from = of[0].value, to = of[1].value;
    if (!by_factor) step = of[2].value;
    const char *wrong = by_factor && step <= 1 ? "factor is out of range; use more than 1"
                      : by_factor && from == 0 ? "a range with a factor cannot start at 0; start above 0"
                      : step == 0 ? "step is 0; use a larger one"
                      : from > to ? "range is reversed; write the smaller number first" : NULL;
    if (wrong) return error_set(error, SIM_ERROR_RANGE, "%s", wrong);
    int places = MAX(of[0].places, of[2].places);
    for (long double value = from; value <= to * (1 + 1e-15L);) {
        if (out->len == MOST_VALUES)
            return error_set(error, SIM_ERROR_RANGE, "more than %d values; use a larger step", MOST_VALUES);
        if (by_factor) places = MAX(0, DOUBLE_DIGITS - 1 - (int)floorl(log10l(value)));
        g_ptr_array_add(out, number_text(value, places, of[0].unit));
        value = by_factor ? from * powl(step, out->len) : from + out->len * step;
    }
    return true;
}

static bool list_values(const char *text, bool zipped, GPtrArray *out, GError **error)
{
    g_auto(GStrv) items = parse_list(text);
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; items[i]; i++) {
        if (!*items[i]) return error_set(error, SIM_ERROR_SYNTAX, "empty value in the list; write for example 2, 4, 8");
        if (!zipped && !g_hash_table_add(seen, items[i]))
            return error_set(error, SIM_ERROR_RANGE, "'%s' is repeated; remove one", items[i]);
        g_ptr_array_add(out, g_strdup(items[i]));
    }
    return true;
}

/* For members, 1 is one node, and 1.0 is all nodes. */
static void keep_shares(GPtrArray *values, const GMatchInfo *match)
{
    g_auto(GStrv) groups = g_match_info_fetch_all(match);
    char **last = (char **)&values->pdata[values->len - 1];
    if (strcmp(*last, "1") != 0 || !(strchr(groups[1], '.') || strchr(groups[2], '.') || strchr(groups[4], '.'))) return;
    string_reset(last, g_strdup("1.0"));
}

char **sweep_values(const char *text, ParamType type, bool zipped, GError **error)
{
    g_autoptr(GPtrArray) out = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GRegex) range = g_regex_new("^([^(]*?)\\s*\\.\\.\\s*(.*?)\\s*(step|factor)\\s*(.*)$", 0, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;
    bool is_name = type == PARAM_FILE || (type == PARAM_TEXT && strstr(text, "../"));
    bool is_range = !is_name && g_regex_match(range, text, 0, &match);
    if (is_range ? !range_values(match, out, error) : !list_values(text, zipped, out, error)) return NULL;
    if (!out->len) return error_set(error, SIM_ERROR_SYNTAX, "value missing"), NULL;
    if (is_range && type == PARAM_MEMBERS) keep_shares(out, match);
    g_ptr_array_add(out, NULL);
    return (char **)g_ptr_array_free(g_steal_pointer(&out), FALSE);
}

int axis_index(const Axis *axes, const char *key)
{
    for (int i = 0; axes[i].key; i++)
        if (g_str_equal(axes[i].key, key))
            return i;
    return -1;
}
