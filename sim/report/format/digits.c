/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Plain numbers, independent of the locale. */
#include <math.h>
#include <string.h>

#include "report/format/measure.h"

char *digits_format(const char *format, double value)
{
    char text[400]; /* a double has at most 309 digits before the decimal point */
    return g_strdup(g_ascii_formatd(text, sizeof text, format, value));
}

char *digits_fixed(double value, int places)
{
    g_autofree char *format = g_strdup_printf("%%.%df", places);
    return places < 0 ? digits_number(value) : digits_format(format, value);
}

char *digits_number(double value)
{
    if (isnan(value))
        return g_strdup("–");
    return digits_format(value == floor(value) && fabs(value) < 1e15 ? "%.0f" : "%.6g", value);
}

Estimate digits_scaled(Estimate estimate, double factor)
{
    double low = estimate.low * factor, high = estimate.high * factor;
    estimate.value *= factor;
    estimate.low = fmin(low, high);
    estimate.high = fmax(low, high);
    return estimate;
}

char *digits_grouped(const char *numbers)
{
    GString *text = g_string_new("");
    bool in_fraction = false;
    for (const char *at = numbers; *at; at++) {
        g_string_append_c(text, *at);

        size_t following = strspn(at + 1, G_CSET_DIGITS);
        if (!g_ascii_isdigit(*at))
            in_fraction = *at == '.';
        else if (!in_fraction && following && following % 3 == 0)
            g_string_append_c(text, ',');
    }
    return g_string_free(text, FALSE);
}
