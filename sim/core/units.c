/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/units.h"

#include <math.h>
#include <string.h>

#include "core/error.h"
#include "core/hash.h"
#include "core/spelling.h"

typedef struct { const char *name; double factor; } UnitName;

static const UnitName time_units[] = {
    { "ns", 1 }, { "us", 1e3 }, { "ms", 1e6 }, { "s", 1e9 }, { "min", 60e9 }, { "h", 3600e9 }, { "d", 86400e9 },
    { NULL, 0 }
};
static const UnitName size_units[] = {
    { "B", 1 }, { "kB", 1e3 }, { "MB", 1e6 }, { "GB", 1e9 },
    { "KiB", 1024 }, { "MiB", 1048576 }, { "GiB", 1073741824 }, { NULL, 0 }
};
static const UnitName bandwidth_units[] = {
    { "bit/s", 1 }, { "kbit/s", 1e3 }, { "Mbit/s", 1e6 }, { "Gbit/s", 1e9 }, { "Tbit/s", 1e12 },
    { "B/s", 8 }, { "kB/s", 8e3 }, { "MB/s", 8e6 }, { "GB/s", 8e9 },
    { "Kibit/s", 0x1p10 }, { "Mibit/s", 0x1p20 }, { "Gibit/s", 0x1p30 }, { "Tibit/s", 0x1p40 },
    { "KiB/s", 0x1p13 }, { "MiB/s", 0x1p23 }, { "GiB/s", 0x1p33 }, { NULL, 0 }
};
static const UnitName rate_units[] = { { "/s", 1 }, { "/min", 1.0 / 60 }, { "/h", 1.0 / 3600 }, { NULL, 0 } };
static const UnitName share_units[] = { { "%", 0.01 }, { "", 1 }, { NULL, 0 } };
static const UnitName no_units[] = { { "", 1 }, { NULL, 0 } };

static const struct { const UnitName *units; const char *what, *names; } kinds[] = {
    [UNIT_NONE] = { no_units, "number", "" },
    [UNIT_TIME] = { time_units, "duration", "ns, us, ms, s, min or h" },
    [UNIT_SIZE] = { size_units, "size", "B, kB, MB, GB, KiB, MiB or GiB" },
    [UNIT_BANDWIDTH] = { bandwidth_units, "bandwidth", "bit/s, kbit/s, Mbit/s, Gbit/s, kB/s or MB/s" },
    [UNIT_RATE] = { rate_units, "rate", "/s, /min or /h" },
    [UNIT_SHARE] = { share_units, "share", "% (as in '20 %'), or no unit (as in 0.2)" },
};

/* Length of the decimal number at the start of `text`; 0 if there is none. */
static size_t number_length(const char *text)
{
    char *end;
    const char *digits = text + (*text == '+' || *text == '-');
    if (!g_ascii_isdigit(*digits) && *digits != '.') return 0;          /* exclude "inf" and "nan" */
    if (digits[0] == '0' && (digits[1] == 'x' || digits[1] == 'X')) return (size_t)(digits + 1 - text);
    (void)g_ascii_strtod(text, &end);
    return (size_t)(end - text);
}

/* Converts a percentage to a share.  Appends the exponent e-2 to the digits, so that "0.7 %"
 * is exactly equal to 0.007.  A division by 100 could round. */
static double percent(const char *digits)
{
    if (strpbrk(digits, "eE")) return g_ascii_strtod(digits, NULL) / 100;
    g_autofree char *moved = g_strconcat(digits, "e-2", NULL);
    return g_ascii_strtod(moved, NULL);
}

static bool wrong_unit(const char *text, const char *rest, Unit unit, GError **error)
{
    Numeral numeral;
    if (*rest == ',' && numeral_read(text, &numeral) && numeral.doubtful) {
        Numeral whole = numeral;
        numeral_as_thousands(&whole);
        return error_set(error, SIM_ERROR_SYNTAX, "the comma in '%s' is ambiguous; write %s or %s", text, whole.plain,
                         numeral.plain);
    }
    if (unit == UNIT_NONE) return error_set(error, SIM_ERROR_SYNTAX, "'%s' is not a number without a unit", text);
    if (!*rest) return error_set(error, SIM_ERROR_SYNTAX, "unit missing in '%s'; use %s", text, kinds[unit].names);
    return error_set(error, SIM_ERROR_SYNTAX, "unknown unit '%s' in a %s; use %s", rest, kinds[unit].what,
                     kinds[unit].names);
}

/* Like parse_quantity(), but also accepts negative values, and shares above 1. */
static bool parse_signed(const char *text, Unit unit, double *out, GError **error)
{
    const char *start = text;
    while (g_ascii_isspace(*start)) start++;
    size_t length = number_length(start);
    if (!length) return error_set(error, SIM_ERROR_SYNTAX, "'%s' is not a %s", start, kinds[unit].what);
    g_autofree char *digits = g_strndup(start, length), *after = g_strdup(start + length);
    const char *rest = blanks_trim(after), *name = unit_spelled(rest, unit);
    const UnitName *u = kinds[unit].units;
    while (u->name && strcmp(u->name, name ? name : rest) != 0) u++;
    if (!u->name) return wrong_unit(text, rest, unit, error);
    double value = g_ascii_strtod(digits, NULL) * u->factor;
    if (!isfinite(value))
        return error_set(error, SIM_ERROR_RANGE, "'%s' is out of range; use a smaller number", digits);
    *out = unit == UNIT_SHARE && *rest ? percent(digits) : value;
    return true;
}

bool parse_quantity(const char *text, Unit unit, double *out, GError **error)
{
    double value = 0;
    if (!parse_signed(text, unit, &value, error)) return false;
    if (signbit(value))
        return error_set(error, SIM_ERROR_RANGE, "'%s' is out of range; use 0 or more", text);
    if (unit == UNIT_SHARE && value > 1)
        return error_set(error, SIM_ERROR_RANGE, "'%s' is out of range; use 0 %% to 100 %%", text);
    *out = value;
    return true;
}

bool parse_duration(const char *text, SimTime *out, GError **error)
{
    double ns;
    if (!parse_quantity(text, UNIT_TIME, &ns, error)) return false;
    if (ns >= 0x1p63) return error_set(error, SIM_ERROR_RANGE, "'%s' is out of range; use at most 292 years", text);
    *out = (SimTime)llround(ns);
    return true;
}

bool parse_count(const char *text, uint64_t *out, GError **error)
{
    g_autofree char *digits = g_strstrip(g_strdup(text));
    if (!g_ascii_isdigit(*digits) || strspn(digits, "0123456789") != strlen(digits))
        return error_set(error, SIM_ERROR_SYNTAX, "'%s' is not a whole number", text);
    return g_ascii_string_to_unsigned(digits, 10, 0, G_MAXUINT64, out, NULL) ||
           error_set(error, SIM_ERROR_RANGE, "'%s' is out of range; use a smaller number", text);
}

bool parse_number(const char *text, double *out, GError **error)
{
    return parse_signed(text, UNIT_NONE, out, error);
}

bool parse_bool(const char *text, bool *out, GError **error)
{
    g_autofree char *word = g_strstrip(g_strdup(text));
    bool yes = strcmp(word, "yes") == 0;
    if (!yes && strcmp(word, "no") != 0)
        return error_set(error, SIM_ERROR_SYNTAX, "unknown value '%s'; use yes or no", text);
    *out = yes;
    return true;
}

char *format_duration(SimTime time)
{
    static const struct { const char *name; SimTime ns; } scale[] = {
        { "s", SIM_S }, { "ms", SIM_MS }, { "us", SIM_US }, { "ns", 1 }
    };
    /* Above this limit, a time with a decimal point would not be read back exactly. */
    const SimTime fraction_most = 1ll << 50;
    if (time == 0) return g_strdup("0 s");
    for (size_t i = 0; ; i++) {
        if (time % scale[i].ns == 0)
            return g_strdup_printf("%" G_GINT64_FORMAT " %s", time / scale[i].ns, scale[i].name);
        if (time < scale[i].ns || time % (scale[i].ns / 1000) != 0 || time > fraction_most) continue;
        int thousandths = (int)(time % scale[i].ns / (scale[i].ns / 1000)), digits = 3;
        while (thousandths % 10 == 0) thousandths /= 10, digits--;
        return g_strdup_printf("%" G_GINT64_FORMAT ".%0*d %s", time / scale[i].ns, digits, thousandths, scale[i].name);
    }
}

char *parse_call(const char *text, char **inner)
{
    while (g_ascii_isspace(*text)) text++;
    size_t name = 0;
    while (g_ascii_isalnum(text[name]) || text[name] == '-') name++;
    const char *open = text + name;
    while (g_ascii_isspace(*open)) open++;
    size_t length = strlen(text);
    while (length && g_ascii_isspace(text[length - 1])) length--;
    if (!name || *open != '(' || text[length - 1] != ')') return NULL;
    *inner = g_strstrip(g_strndup(open + 1, (size_t)(text + length - 1 - (open + 1))));
    return g_strndup(text, name);
}

char **parse_list(const char *text)
{
    GPtrArray *items = g_ptr_array_new();
    const char *start = text;
    int depth = 0;
    for (const char *p = text; ; p++) {
        if (*p == '(') depth++;
        if (*p == ')') depth--;
        if (*p && (*p != ',' || depth > 0)) continue;
        char *item = g_strstrip(g_strndup(start, (size_t)(p - start)));
        if (*p || *item || items->len) g_ptr_array_add(items, item);
        else g_free(item);
        if (!*p) break;
        start = p + 1;
    }
    g_ptr_array_add(items, NULL);
    return (char **)g_ptr_array_free(items, FALSE);
}

/* Writes the fewest digits that give the same number when the text is parsed. */
static void write_shortest(char *text, gint size, double value)
{
    static const char *const shorter[] = { "%.15g", "%.16g" };
    for (size_t i = 0; i < G_N_ELEMENTS(shorter); i++)
        if (g_ascii_strtod(g_ascii_formatd(text, size, shorter[i], value), NULL) == value)
            return;
    g_ascii_formatd(text, size, "%.17g", value);
}

char *format_number(double value)
{
    if (isnan(value))
        return g_strdup("nan"); /* g_ascii_formatd() could print "-nan" */
    if (value == 0)
        return g_strdup("0"); /* and "-0" */

    /* The C library is slow, and most numbers of an export occur many times. */
    typedef struct {
        double value;
        char text[sizeof "-1.2345678901234567e-308"];
    } KnownNumber;
    static _Thread_local KnownNumber recent[1024];

    guint64 bits;
    memcpy(&bits, &value, sizeof bits);
    bits ^= bits >> 32; /* round numbers differ only in the upper half */
    KnownNumber *known = &recent[hash_u64(&bits) % G_N_ELEMENTS(recent)];
    if (known->value != value)
        write_shortest(known->text, sizeof known->text, value);
    known->value = value;
    return g_strdup(known->text);
}
