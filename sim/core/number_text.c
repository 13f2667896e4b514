/* SPDX-License-Identifier: GPL-3.0-or-later */
/* format_number() of units.h.  An export has tens of thousands of numbers, and printf() with strtod() needs thousands
 * of instructions for each, so the usual ones are computed in whole numbers. */
#include <math.h>

#include "core/units.h"

enum { DIGITS_LEAST = 15, DIGITS_MOST = 17, MANTISSA_BITS = 53 };

typedef unsigned __int128 Wide;

/* Returns digits / 10^decimals without trailing zeros after the point.  Free the text. */
static char *decimal_text(bool negative, uint64_t digits, int decimals)
{
    for (; decimals > 0 && digits % 10 == 0; decimals--)
        digits /= 10;

    char text[G_ASCII_DTOSTR_BUF_SIZE];
    char *at = text + sizeof text;
    *--at = '\0';
    for (int place = 0; digits || place <= decimals; place++) {
        if (place == decimals && decimals)
            *--at = '.';
        *--at = (char)('0' + digits % 10);
        digits /= 10;
    }

    if (negative)
        *--at = '-';
    return g_strdup(at);
}

/* The numbers in this range have no exponent in "%.15g", and their digits can be computed in 128 bits. */
static const double powers_of_ten[] = { 1e-4, 1e-3, 1e-2, 1e-1, 1e0,  1e1,  1e2,  1e3,  1e4,  1e5,
                                        1e6,  1e7,  1e8,  1e9,  1e10, 1e11, 1e12, 1e13, 1e14, 1e15 };
enum { EXPONENT_LEAST = -4 };

/* `value` is in the range of powers_of_ten.  It equals mantissa / 2^shift, so a text is read as `value` if it is less
 * than half of 1 / 2^shift away.  No text of 17 digits is exactly that far.  Below a power of two the limit is lower,
 * but these have exact texts. */
static char *fraction_text(double value)
{
    int exponent = EXPONENT_LEAST;
    while (fabs(value) >= powers_of_ten[exponent - EXPONENT_LEAST + 1])
        exponent++;

    int binary_exponent;
    uint64_t mantissa = (uint64_t)ldexp(frexp(fabs(value), &binary_exponent), MANTISSA_BITS);
    int shift = MANTISSA_BITS - binary_exponent;
    Wide one = (Wide)1 << shift;

    int decimals = DIGITS_LEAST - 1 - exponent;
    Wide scale = 1;
    for (int i = 0; i < decimals; i++)
        scale *= 10;

    for (int count = DIGITS_LEAST;; count++, decimals++, scale *= 10) {
        Wide scaled = mantissa * scale;
        uint64_t digits = (uint64_t)(scaled >> shift);
        Wide rest = scaled & (one - 1);
        bool rounds_up = 2 * rest > one || (2 * rest == one && digits % 2);

        Wide distance = rounds_up ? one - rest : rest;
        if (2 * distance < scale || count == DIGITS_MOST)
            return decimal_text(value < 0, digits + rounds_up, decimals);
    }
}

char *format_number(double value)
{
    if (isnan(value))
        return g_strdup("nan"); /* g_ascii_formatd() could print "-nan" */

    bool is_short = fabs(value) < powers_of_ten[G_N_ELEMENTS(powers_of_ten) - 1];
    if (is_short && value == trunc(value))
        return decimal_text(value < 0, (uint64_t)fabs(value), 0);
    if (is_short && fabs(value) >= powers_of_ten[0])
        return fraction_text(value);

    /* Use the fewest digits that give the same number when the text is parsed. */
    static const char *const formats[] = { "%.15g", "%.16g", "%.17g" };
    char text[G_ASCII_DTOSTR_BUF_SIZE];
    for (size_t i = 0; i < G_N_ELEMENTS(formats); i++) {
        g_ascii_formatd(text, sizeof text, formats[i], value);
        if (g_ascii_strtod(text, NULL) == value)
            break;
    }
    return g_strdup(text);
}
