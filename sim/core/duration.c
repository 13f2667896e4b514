/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/duration.h"

#include <math.h>

#define UNBROKEN_SPACE "\xc2\xa0"

enum { MINUTE = 60, HOUR = 60 * MINUTE, DAY = 24 * HOUR }; /* s */

/* `format` is that of printf() for one double.  The decimal point does not depend on the locale. */
static char *with_unit(const char *format, double value, const char *space, const char *unit)
{
    char number[400]; /* a double has at most 309 digits before the decimal point */
    return g_strconcat(g_ascii_formatd(number, sizeof number, format, value), space, unit, NULL);
}

/* ---- rounded ---- */

/* `count` is in the small unit, of which the large one has 60. */
static char *in_two_units(double count, const char *space, const char *large, const char *small)
{
    g_autofree char *first = with_unit("%.0f", floor(count / 60), space, large);
    g_autofree char *second = with_unit("%.0f", fmod(count, 60), space, small);
    return g_strconcat(first, space, second, NULL);
}

static char *rounded(double seconds, const char *space)
{
    double whole = round(seconds);
    if (whole >= 2 * HOUR)
        return in_two_units(floor(whole / MINUTE), space, "h", "min");
    if (whole >= 2 * MINUTE)
        return in_two_units(whole, space, "min", "s");

    /* From 999.5 on, three digits would need an exponent. */
    if (fabs(seconds * 1e3) < 999.5)
        return with_unit("%.3g", seconds * 1e3, space, "ms");
    return with_unit(fabs(seconds) < 999.5 ? "%.3g" : "%.0f", seconds, space, "s");
}

char *duration_text(double seconds)
{
    return rounded(seconds, UNBROKEN_SPACE);
}

char *duration_of_time(SimTime time)
{
    return time ? duration_text((double)time / SIM_S) : g_strdup("0" UNBROKEN_SPACE "s");
}

char *duration_plain(double seconds)
{
    return seconds == 0 ? g_strdup("0 s") : rounded(seconds, " ");
}

static char *rough(double seconds)
{
    if (seconds < 2 * MINUTE)
        return with_unit(seconds < 2 ? "%.1f" : "%.0f", seconds, " ", "s");
    if (seconds < 2 * HOUR)
        return with_unit("%.0f", seconds / MINUTE, " ", "min");
    if (seconds < 100 * HOUR)
        return with_unit("%.0f", seconds / HOUR, " ", "h");
    return with_unit("%.0f", seconds / DAY, " ", "days");
}

char *duration_estimate_range(double least, double most)
{
    const double shortest = 0.05; /* less would be rounded to 0 */
    if (most < shortest)
        return g_strdup("less than 0.1 s");

    g_autofree char *from = rough(least), *to = rough(most);
    if (least < shortest)
        return g_strconcat("up to about ", to, NULL);
    return g_str_equal(from, to) ? g_strconcat("about ", to, NULL) : g_strconcat("about ", from, " to ", to, NULL);
}

char *duration_estimate(double seconds)
{
    return duration_estimate_range(seconds, seconds);
}

/* ---- exact ---- */

char *duration_setting(SimTime time)
{
    if (time > 0 && time % (HOUR * SIM_S) == 0)
        return g_strdup_printf("%" G_GINT64_FORMAT " h", (gint64)(time / (HOUR * SIM_S)));
    if (time > MINUTE * SIM_S && time % (MINUTE * SIM_S) == 0)
        return g_strdup_printf("%" G_GINT64_FORMAT " min", (gint64)(time / (MINUTE * SIM_S)));
    return format_duration(time);
}

char *duration_instant(SimTime time)
{
    bool in_ms = time != 0 && ABS(time) < SIM_S;
    g_autofree char *number = format_number((double)time / (double)(in_ms ? SIM_MS : SIM_S));
    return g_strconcat(number, in_ms ? " ms" : " s", NULL);
}

/* ---- in a column ---- */

DurationUnit duration_unit(SimTime last, SimTime step)
{
    enum { MIN_UNITS = 5, MAX_DECIMALS = 6 };
    DurationUnit unit = { SIM_US, "µs", 0 };
    if (last >= MIN_UNITS * SIM_S)
        unit = (DurationUnit){ SIM_S, "s", 3 };
    else if (last >= MIN_UNITS * SIM_MS)
        unit = (DurationUnit){ SIM_MS, "ms", 0 };

    double finest = step ? (double)step / (double)unit.size : 1;
    unit.decimals = (int)CLAMP(ceil(-log10(finest)), unit.decimals, MAX_DECIMALS);
    return unit;
}

char *duration_in_unit(SimTime time, const DurationUnit *unit)
{
    g_autofree char *format = g_strdup_printf("%%.%df", unit->decimals);
    return with_unit(format, (double)time / (double)unit->size, " ", unit->name);
}
