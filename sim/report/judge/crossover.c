/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/comparison.h"

#include <math.h>
#include <string.h>

/* Estimates the position of the crossover, where the difference between the variants is 0, by linear interpolation.
 * Estimates its confidence interval by the delta method. */
static void estimate(Crossover *crossover, const Samples *samples, guint variant, guint against, guint metric)
{
    double a = 0, b = 0;
    guint runs, count = 0;
    const Sample *list = samples_of(samples, variant, crossover->before, metric, &runs);
    g_autofree double *x = g_new(double, runs + 1), *y = g_new(double, runs + 1);
    /* For each replication, x is `variant` - `against` at the first sweep point, and y at the second. */
    for (guint i = 0; i < runs; i++) {
        uint32_t replication = list[i].replication;
        x[count] = list[i].value - samples_at(samples, against, crossover->before, metric, replication);
        y[count] = samples_at(samples, variant, crossover->after, metric, replication) -
                   samples_at(samples, against, crossover->after, metric, replication);
        if (isnan(x[count]) || isnan(y[count])) continue;
        a += x[count];
        b += y[count++];
    }
    if (!count) return;
    a /= count;
    b /= count;
    if (a * b >= 0) return;
    crossover->share = a / (a - b);
    for (guint i = 0; i < count; i++)
        x[i] = crossover->share + (a * (y[i] - b) - b * (x[i] - a)) / ((a - b) * (a - b));
    Estimate share = statistics_mean(x, count, SAMPLES_CONFIDENCE);
    crossover->low = share.low;
    crossover->high = share.high;
}

static bool excludes_zero(const Estimate *difference)
{
    return difference->low > 0 || difference->high < 0;
}

/* True if both points have the same values for all keys except the last one. */
static bool same_line(const Samples *samples, guint p, guint q)
{
    for (guint key = 0; key + 1 < samples->keys->len; key++)
        if (strcmp(sweep_value(samples, p, key)->text, sweep_value(samples, q, key)->text) != 0) return false;
    return true;
}

GArray *crossover_find(const Samples *samples, guint variant, guint against, guint metric)
{
    GArray *found = g_array_new(FALSE, FALSE, sizeof(Crossover));
    int earlier = -1;           /* previous point at which the variants differ; -1: none */
    Estimate at_earlier = { 0 };
    for (guint i = 0; i < samples->points->len; i++) {
        guint p = samples->order[i];
        if (earlier >= 0 && !same_line(samples, (guint)earlier, p)) earlier = -1;
        Estimate here = samples_difference(samples, variant, against, p, metric).difference;
        if (!here.count || here.value == 0) continue;
        if (!cells_have_difference(samples, variant, against, p, samples_metric(samples, metric))) continue;
        if (earlier >= 0 && (here.value > 0) != (at_earlier.value > 0)) {
            Crossover crossover = { .before = (guint)earlier, .after = p, .share = NAN, .low = NAN, .high = NAN,
                                    .certain = excludes_zero(&here) && excludes_zero(&at_earlier) };
            estimate(&crossover, samples, variant, against, metric);
            g_array_append_val(found, crossover);
        }
        earlier = (int)p;
        at_earlier = here;
    }
    return found;
}

static char *quantity_text(double value, Unit unit)
{
    static const char *const units[] = {
        [UNIT_SIZE] = " B", [UNIT_BANDWIDTH] = " bit/s", [UNIT_RATE] = " /s", [UNIT_SHARE] = " %"
    };
    g_autofree char *digits = digits_format("%.3g", unit == UNIT_SHARE ? value * 100 : value);
    if (unit == UNIT_TIME) return format_duration((SimTime)llround(g_ascii_strtod(digits, NULL)));
    g_autofree char *plain = digits_number(g_ascii_strtod(digits, NULL));
    return g_strconcat(plain, units[unit], NULL);
}

char *crossover_text(const Samples *samples, const Crossover *crossover)
{
    guint last = samples->keys->len - 1;
    const SweepValue *from = sweep_value(samples, crossover->before, last),
                     *to = sweep_value(samples, crossover->after, last);
    const char *doubt = crossover->certain ? "" : "; the differences near this point are not significant";
    const char *name = sweep_key(samples, last)->heading;
    if (isnan(from->value) || isnan(to->value) || from->unit != to->unit || isnan(crossover->share))
        return g_strdup_printf("%s between %s and %s%s", name, from->text, to->text, doubt);
    double step = to->value - from->value;
    g_autofree char *at = quantity_text(from->value + step * crossover->share, from->unit);
    if (!(crossover->low < crossover->high)) return g_strdup_printf("%s = %s%s", name, at, doubt);
    double low = from->value + step * crossover->low, high = from->value + step * crossover->high;
    double minimum = MIN(from->value, to->value) >= 0 ? 0 : -INFINITY;
    double maximum = from->unit == UNIT_SHARE && MAX(from->value, to->value) <= 1 ? 1 : INFINITY;
    g_autofree char *least = quantity_text(fmax(MIN(low, high), minimum), from->unit),
                    *most = quantity_text(fmin(MAX(low, high), maximum), from->unit);
    return g_strdup_printf("%s = %s (%s to %s)%s", name, at, least, most, doubt);
}
