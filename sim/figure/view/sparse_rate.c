/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/view/sparse_rate.h"

#include <glib.h>
#include <math.h>

#include "core/compare.h"

#define LONG_GAP 3.0         /* usual gaps */
#define ENOUGH 8.0           /* completions in a joined step; one more or less then matters little */
#define LONG_SILENCE 6.0     /* so many missing completions are no chance */
#define FAILURE_SILENCE 2.0  /* the same where a failure starts or ends */
#define BURST_DEVIATIONS 3.0 /* standard deviations of a Poisson count */

enum { MOST_JOINED = 25, LEAST_GAPS = 2 };
enum { LEAST_STEPS = 5, LEAST_PUBLICATIONS = 3 }; /* in a part of a slow stream; one step more then matters little */

/* ---- gaps ---- */

/* Returns the mean distance between two completions, in steps; NaN unless two steps have any.  For a steady rate, it is
 * never too short. */
static double usual_gap(const RateStep *steps, int count)
{
    int first = -1;
    int last = -1;
    int occupied = 0;
    double total = 0;
    for (int i = 0; i < count; i++) {
        if (steps[i].count <= 0)
            continue;

        first = occupied++ ? first : i;
        last = i;
        total += steps[i].count;
    }
    if (occupied < 2)
        return NAN;

    /* If other steps are empty, the completions of a step may be simultaneous, like the copies of one message. */
    int span = last - first + 1;
    double per_step = occupied < span ? fmin(total / occupied, 1) : total / occupied;
    return span / (occupied - 1.0) / per_step;
}

/* Failures that begin before two steps have completions leave nothing to compare with, so they do not count. */
static double usual_gap_before_failure(const RateStep *steps, int count)
{
    for (int i = 0; i < count; i++) {
        double gap = steps[i].has_change ? usual_gap(steps, i) : NAN;
        if (!isnan(gap))
            return gap;
    }
    return usual_gap(steps, count);
}

void sparse_rate_mark_gaps(RateStep *steps, int count)
{
    double limit = LONG_GAP * usual_gap_before_failure(steps, count);
    for (int first = 0, end = 0; first < count; first = end + 1) {
        end = first;
        while (end < count && steps[end].count <= 0)
            end++;

        /* A gap can reach far into the step on each side of it. */
        for (int i = first; i < end; i++)
            steps[i].in_gap = end - first + 2 > limit;
    }
}

/* ---- few completions ---- */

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

/* Returns the end of the gap, outage or burst that begins at `first`, or `first` if there is none. */
static int end_of_exception(const RateStep *steps, int count, int first, double usual)
{
    if (steps[first].count > usual + BURST_DEVIATIONS * sqrt(fmax(usual, 1)))
        return first + 1;

    int end = first;
    bool has_change = first > 0 && steps[first - 1].has_change;
    while (end < count && steps[end].count <= 0)
        has_change |= steps[end++].has_change;

    bool is_outage = (end - first) * usual >= (has_change ? FAILURE_SILENCE : LONG_SILENCE);
    return is_outage || steps[first].in_gap ? end : first;
}

static double sum_of(const RateStep *steps, int first, int end)
{
    double sum = 0;
    for (int i = first; i < end; i++)
        sum += steps[i].count;
    return sum;
}

/* Returns the step within `reach` of `even` up to which the completions since `first` are closest to `rate`.  Otherwise
 * a steady rate would be a quarter lower in a part with four completions than in the next one with five. */
static int best_border(const RateStep *steps, int first, int even, int reach, double rate)
{
    int best = even;
    double least = fabs(sum_of(steps, first, even) - rate * (even - first));
    for (int border = even - reach; border <= even + reach; border++) {
        double excess = fabs(sum_of(steps, first, border) - rate * (border - first));
        if (excess < least) {
            least = excess;
            best = border;
        }
    }
    return best;
}

/* Divides the steps from `first` until before `end` about evenly. */
static void divide_evenly(RateStep *steps, int first, int end, int joined)
{
    int length = end - first;
    if (length <= 0)
        return;

    int parts = MAX(length / joined, 1);
    double rate = sum_of(steps, first, end) / length;
    int reach = (int)fmin(0.5 / rate, length / (3.0 * parts)); /* half the distance between two completions */

    steps[first].begins = true;
    for (int part = 1; part < parts; part++)
        steps[best_border(steps, first, first + part * length / parts, reach, rate)].begins = true;
}

/* Like divide_evenly(), but a part ends where a failure starts or ends, unless this leaves too short a part. */
static void divide(RateStep *steps, int first, int end, int joined)
{
    int shortest = (joined + 1) / 2;
    for (int i = first; i + shortest <= end; i++) {
        if (steps[i].has_change && i - first >= shortest) {
            divide_evenly(steps, first, i, joined);
            first = i;
        }
    }

    divide_evenly(steps, first, end, joined);
}

bool sparse_rate_join(RateStep *steps, int count)
{
    double usual = usual_count(steps, count);
    if (isnan(usual) || usual >= ENOUGH)
        return false;

    int joined = (int)fmin(ceil(ENOUGH / usual), MOST_JOINED);
    int first = 0; /* of the steps that are not yet divided */
    for (int i = 0; i < count; i = MAX(i + 1, first)) {
        int end = end_of_exception(steps, count, i, usual);
        if (end == i)
            continue;

        divide(steps, first, i, joined);
        steps[i].begins = true;
        first = end;
    }

    divide(steps, first, count, joined);
    return true;
}

/* ---- a slow stream ---- */

/* Divides the steps from `first` until before `end` at publications. */
static void divide_at_publications(RateStep *steps, int first, int end, int per_part)
{
    int left = 0;
    for (int i = first; i < end; i++)
        left += steps[i].is_due;

    steps[first].begins = true;
    for (int i = first, in_part = 0; i < end; i++) {
        if (steps[i].is_due && in_part >= per_part && left >= per_part) {
            steps[i].begins = true;
            in_part = 0;
        }
        in_part += steps[i].is_due;
        left -= steps[i].is_due;
    }
}

void sparse_rate_join_stream(RateStep *steps, int count, double interval, int joined)
{
    int per_part = MAX((int)ceil(MAX(joined, LEAST_STEPS) / interval), LEAST_PUBLICATIONS);
    int first = 0;          /* of the steps that are not yet divided */
    bool has_change = true; /* since the previous publication; the start of the stream is one */
    for (int i = 0; i < count; i++) {
        has_change |= steps[i].has_change;
        if (i > first && ((steps[i].is_due && has_change) || steps[i].in_gap != steps[first].in_gap)) {
            divide_at_publications(steps, first, i, per_part);
            first = i;
        }
        has_change &= !steps[i].is_due;
    }

    divide_at_publications(steps, first, count, per_part);
}
