/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/view/sparse_rate.h"

#include <glib.h>
#include <math.h>

#include "core/compare.h"

#define ENOUGH 8.0           /* completions in a joined step; one more or less then matters little */
#define LONG_SILENCE 6.0     /* so many missing completions are no chance */
#define FAILURE_SILENCE 2.0  /* the same where a failure starts or ends */
#define BURST_DEVIATIONS 3.0 /* standard deviations of a Poisson count */

enum { MOST_JOINED = 25, LEAST_GAPS = 2 };

/* The median of the completions per step, from one step with completions to the next.  NaN if there are too few. */
static double usual_count(const RateStep *steps, int count)
{
    g_autoptr(GArray) rates = g_array_new(FALSE, FALSE, sizeof(double));
    int previous = -1;
    for (int i = 0; i < count; i++) {
        if (steps[i].count <= 0)
            continue;

        if (previous >= 0)
            g_array_append_vals(rates, &(double){ steps[i].count / (i - previous) }, 1);
        previous = i;
    }

    g_array_sort(rates, compare_doubles);
    return rates->len >= LEAST_GAPS ? g_array_index(rates, double, rates->len / 2) : NAN;
}

/* Returns the end of the outage or burst that begins at `first`, or `first` if there is none. */
static int end_of_exception(const RateStep *steps, int count, int first, double usual)
{
    if (steps[first].count > usual + BURST_DEVIATIONS * sqrt(fmax(usual, 1)))
        return first + 1;

    int end = first;
    bool has_change = first > 0 && steps[first - 1].has_change;
    while (end < count && steps[end].count <= 0)
        has_change |= steps[end++].has_change;
    return (end - first) * usual >= (has_change ? FAILURE_SILENCE : LONG_SILENCE) ? end : first;
}

/* Divides the steps from `first` until before `end` evenly, and returns the length of the longest part. */
static int divide_evenly(RateStep *steps, int first, int end, int joined)
{
    int length = end - first;
    int parts = MAX(length / joined, 1);
    for (int part = 0; length > 0 && part < parts; part++)
        steps[first + part * length / parts].begins = true;
    return (length + parts - 1) / parts;
}

/* Like divide_evenly(), but a part ends where a failure starts or ends, unless this leaves too short a part. */
static int divide(RateStep *steps, int first, int end, int joined)
{
    int shortest = (joined + 1) / 2;
    int longest = 0;
    for (int i = first; i + shortest <= end; i++) {
        if (steps[i].has_change && i - first >= shortest) {
            int length = divide_evenly(steps, first, i, joined);
            longest = MAX(longest, length);
            first = i;
        }
    }

    int length = divide_evenly(steps, first, end, joined);
    return MAX(longest, length);
}

int sparse_rate_join(RateStep *steps, int count)
{
    double usual = usual_count(steps, count);
    if (isnan(usual) || usual >= ENOUGH)
        return 0;

    int joined = (int)fmin(ceil(ENOUGH / usual), MOST_JOINED);
    int longest = 1;
    int first = 0; /* of the steps that are not yet divided */
    for (int i = 0; i < count; i = MAX(i + 1, first)) {
        int end = end_of_exception(steps, count, i, usual);
        if (end == i)
            continue;

        int length = divide(steps, first, i, joined);
        longest = MAX(longest, length);
        steps[i].begins = true;
        first = end;
    }

    int length = divide(steps, first, count, joined);
    return MAX(longest, length);
}
