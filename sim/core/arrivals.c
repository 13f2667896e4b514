/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/arrivals.h"

#include "core/error.h"
#include "core/spelling.h"

/* The mean time between events is from 1 ns to 32 years. */
#define MIN_RATE 1e-9
#define MAX_RATE 1e9

bool arrivals_text_is_rate(const char *text)
{
    Numeral numeral;
    return numeral_read(text, &numeral) && *numeral.rest && unit_spelled(numeral.rest, UNIT_RATE);
}

static bool read_rate(const char *text, Distribution *out, GError **error)
{
    double rate = 0;
    if (*text != '-' && !parse_quantity(text, UNIT_RATE, &rate, error))
        return false;
    if (rate == 0)
        return error_set(error, SIM_ERROR_RANGE, "'%s' would send nothing; use a rate above 0", text);
    if (rate < MIN_RATE || rate > MAX_RATE)
        return error_set(error, SIM_ERROR_RANGE, "'%s' is out of range; use 1e-9 /s to 1e9 /s", text);

    *out = (Distribution){ .kind = LAW_EXPONENTIAL, .a = SIM_S / rate, .b = rate };
    return true;
}

bool arrivals_parse(const char *text, const char *directory, Distribution *out, GError **error)
{
    if (arrivals_text_is_rate(text))
        return read_rate(text, out, error);
    return distribution_parse(text, UNIT_TIME, directory, out, error);
}

bool arrivals_parse_steady(const char *text, Distribution *out, GError **error)
{
    if (!read_rate(text, out, error))
        return false;

    *out = (Distribution){ .kind = LAW_CONSTANT, .b = out->b };
    return true;
}

double arrivals_rate(const Distribution *gap)
{
    return gap->kind == LAW_EXPONENTIAL || gap->kind == LAW_CONSTANT ? gap->b : 0;
}
