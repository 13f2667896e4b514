/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/format/printed.h"

#include <math.h>

void printed_clear(Printed *printed)
{
    g_free(printed->number);
    g_free(printed->around);
    g_free(printed->range);
    *printed = (Printed){ 0 };
}

Printed printed_alone(char *number)
{
    return (Printed){ number, g_strdup(""), g_strdup("") };
}

Printed printed_with(char *number, const Estimate *estimate, int places, PrintedFormat *format)
{
    const double noise = 1e-6; /* floating-point error, in units of the last digit; it must not widen the interval */
    double digit = pow(10, -places), down = estimate->value - estimate->low, up = estimate->high - estimate->value;
    g_autofree char *low = format(floor(estimate->low / digit + noise) * digit + 0.0, places); /* + 0.0: no "-0" */
    g_autofree char *high = format(ceil(estimate->high / digit - noise) * digit + 0.0, places);
    g_autofree char *half = format(fmax(estimate_half_width(estimate), digit), places);
    bool one_sided = down == 0 || up == 0;
    bool symmetric = !estimate->lopsided && !one_sided && fabs(up - down) <= digit / 2;
    return (Printed){ number, symmetric ? g_strconcat("± ", half, NULL) : NULL,
                      g_strdup_printf("(%s to %s)", low, high) };
}

const char *printed_interval(const Printed *printed, bool range)
{
    return range || !printed->around ? printed->range : printed->around;
}

char *printed_text(const Printed *printed, bool range)
{
    const char *interval = printed_interval(printed, range);
    return g_strconcat(printed->number, *printed->number && *interval ? " " : "", interval, NULL);
}
