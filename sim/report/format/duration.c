/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/duration.h"

#include <math.h>

#include "report/format/layout.h"
#include "report/format/measure.h"

static char *in_two_units(double count, const char *large, const char *small)
{
    return g_strdup_printf("%.0f" NO_BREAK "%s" NO_BREAK "%.0f" NO_BREAK "%s", floor(count / 60), large,
                           fmod(count, 60), small);
}

char *duration_text(double seconds)
{
    double whole = round(seconds);
    if (whole >= 7200)
        return in_two_units(floor(whole / 60), "h", "min");
    if (whole >= 120)
        return in_two_units(whole, "min", "s");

    bool is_short = fabs(seconds) < 1;
    double value = is_short ? seconds * 1e3 : seconds;
    g_autofree char *number = fabs(value) >= 999.5 ? measure_count(value) : digits_format("%.3g", value);
    return g_strconcat(number, NO_BREAK, is_short ? "ms" : "s", NULL);
}

char *duration_of_time(SimTime time)
{
    return time ? duration_text((double)time / SIM_S) : g_strdup("0" NO_BREAK "s");
}

char *duration_brief(SimTime time)
{
    double seconds = (double)time / SIM_S;
    return seconds >= 1 ? g_strdup_printf("%.3g s", seconds) : g_strdup_printf("%.3g ms", 1000 * seconds);
}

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
    g_autofree char *number = digits_fixed((double)time / (double)unit->size, unit->decimals);
    return g_strconcat(number, " ", unit->name, NULL);
}
