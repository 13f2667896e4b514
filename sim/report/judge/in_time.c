/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/in_time.h"

#include <math.h>

#include "report/judge/comparison.h"
#include "report/judge/round_times.h"
#include "report/stored/estimator.h"
#include "report/stored/headline.h"
#include "report/stored/latencies.h"

#define MEDIAN 0.5
#define TAIL 0.99
#define FINAL_LEVEL (1 - SAMPLES_CONFIDENCE) /* as in the table of the delivery ratio */
#define EARLY_LEVEL (FINAL_LEVEL / 2)        /* for the tests at the median and at the tail together */
#define NOTABLE_LEAD (0.01 - 1e-12)          /* a smaller lead is not mentioned if the pair has a notable one */

enum { MAX_LIMITS = 5 };
enum { AT_MEDIAN, AT_TAIL, AT_END, TESTS_PER_PAIR };

typedef struct {
    SimTime time;
    Finding finding;
    double lead; /* over the baseline; 0 unless it is significant */
} ShareTest;

typedef struct {
    InTimeRow *row;
    ShareTest tests[TESTS_PER_PAIR];
} TestedPair;

static guint row_count(const Samples *samples)
{
    return samples->variants->len * samples->points->len;
}

/* ---- shares ---- */

/* Round times from the lowest median to the highest tail. */
static GArray *choose_limits(const Samples *samples, const char *ratio)
{
    SimTime low = SIM_NEVER;
    SimTime high = 0;
    SimTime last_deadline = 0;
    for (guint i = 0; i < row_count(samples); i++) {
        RowId row = { i / samples->points->len, i % samples->points->len };
        SimTime median = latencies_quantile(samples, ratio, row, MEDIAN);
        SimTime tail = latencies_quantile(samples, ratio, row, TAIL);
        SimTime deadline = row_deadline(samples, row);

        low = MIN(low, median);
        last_deadline = MAX(last_deadline, deadline);
        if (tail != SIM_NEVER)
            high = MAX(high, tail);
    }

    GArray *limits = round_times_between(low, high, MAX_LIMITS);
    if (limits->len) {
        SimTime *last = &g_array_index(limits, SimTime, limits->len - 1);
        *last = MIN(*last, last_deadline);
    }
    return limits;
}

double in_time_share(const InTime *in_time, RowId row, SimTime limit)
{
    if (limit > row_deadline(in_time->samples, row))
        return NAN;

    g_autoptr(GArray) runs = latencies_within(in_time->samples, in_time->ratio, row, limit);
    return runs_estimate(in_time->ratio, runs, false, NULL, SAMPLES_CONFIDENCE).value;
}

/* ---- tests ---- */

static SimTime earlier(SimTime one, SimTime other)
{
    return MIN(one, other);
}

static SimTime smaller_quantile(const InTime *in_time, RowPair rows, double share)
{
    return earlier(latencies_quantile(in_time->samples, in_time->ratio, rows.other, share),
                   latencies_quantile(in_time->samples, in_time->ratio, rows.base, share));
}

static ShareTest test_at(const InTime *in_time, RowPair rows, SimTime time)
{
    Paired paired = latencies_difference(in_time->samples, in_time->ratio, rows, time);
    return (ShareTest){ .time = time,
                        .finding = finding_of_difference(in_time->samples, rows, in_time->ratio, paired) };
}

/* With equal deadlines, this is the test of the delivery ratio, which can be exact although the times are random. */
static ShareTest final_test(const InTime *in_time, RowPair rows)
{
    const Samples *samples = in_time->samples;
    SimTime own = row_deadline(samples, rows.other);
    SimTime base = row_deadline(samples, rows.base);
    if (own != base)
        return test_at(in_time, rows, earlier(own, base));

    guint ratio = (guint)samples_find(samples->metrics, in_time->ratio);
    Paired paired = row_pair_difference(samples, DIFFERENCE_OF_MEANS, rows, ratio).paired;
    return (ShareTest){ .time = own, .finding = finding_of_difference(samples, rows, in_time->ratio, paired) };
}

static TestedPair test_pair(const InTime *in_time, InTimeRow *row)
{
    RowPair rows = row->rows;
    TestedPair pair = { .row = row, .tests[AT_END] = final_test(in_time, rows) };

    SimTime end = pair.tests[AT_END].time;
    pair.tests[AT_MEDIAN] = test_at(in_time, rows, earlier(smaller_quantile(in_time, rows, MEDIAN), end));
    pair.tests[AT_TAIL] = test_at(in_time, rows, earlier(smaller_quantile(in_time, rows, TAIL), end));
    return pair;
}

/* Sets the leads of the tests from `first` to `last` of all pairs, which are one family in Holm's correction. */
static void find_leads(GArray *pairs, guint first, guint last, double level)
{
    g_autoptr(GPtrArray) family = g_ptr_array_new();
    for (guint i = 0; i < pairs->len; i++)
        for (guint k = first; k <= last; k++)
            g_ptr_array_add(family, &g_array_index(pairs, TestedPair, i).tests[k]);

    g_autofree double *p = g_new(double, family->len + 1);
    for (guint i = 0; i < family->len; i++)
        p[i] = ((const ShareTest *)family->pdata[i])->finding.p;
    statistics_holm(p, family->len);

    for (guint i = 0; i < family->len; i++) {
        ShareTest *test = family->pdata[i];
        if (test->finding.exact || p[i] < level)
            test->lead = test->finding.paired.difference.value;
    }
}

/* ---- verdicts ---- */

/* A row whose runs ended with pending deliveries might still have caught up. */
static void drop_unfinished_lead(const InTime *in_time, TestedPair *pair)
{
    ShareTest *final = &pair->tests[AT_END];
    RowId loser = final->lead > 0 ? pair->row->rows.base : pair->row->rows.other;
    if (cell_judge(in_time->samples, loser.variant, loser.point, in_time->ratio).estimate.cut)
        final->lead = 0;
}

static void drop_minor_leads(TestedPair *pair)
{
    bool has_notable = false;
    for (guint i = 0; i < TESTS_PER_PAIR; i++)
        has_notable |= fabs(pair->tests[i].lead) >= NOTABLE_LEAD;

    for (guint i = 0; has_notable && i < TESTS_PER_PAIR; i++)
        if (fabs(pair->tests[i].lead) < NOTABLE_LEAD)
            pair->tests[i].lead = 0;
}

/* The last round time before `lost` to which the lead of a test lasts, or else the time of that test. */
static SimTime end_of_lead(const InTime *in_time, const ShareTest *test, SimTime lost)
{
    SimTime time = test->time;
    for (SimTime next = round_time_after(time); next < lost; next = round_time_after(next)) {
        Paired paired = latencies_difference(in_time->samples, in_time->ratio, test->finding.rows, next);
        if (paired.difference.value * test->lead <= 0)
            break;
        time = next;
    }
    return round_time_to_three_digits(time);
}

static InTimeVerdict verdict_without_lead(const TestedPair *pair)
{
    for (guint i = 0; i < TESTS_PER_PAIR; i++) {
        const Estimate *difference = &pair->tests[i].finding.paired.difference;
        if (!difference->count)
            return IN_TIME_NOT_COMPARABLE;
        if (difference->least != 0 || difference->most != 0)
            return IN_TIME_UNCLEAR;
    }
    return IN_TIME_NEITHER;
}

static void decide(const InTime *in_time, const TestedPair *pair)
{
    InTimeRow *row = pair->row;
    row->verdict = verdict_without_lead(pair);
    row->is_exact = pair->tests[AT_MEDIAN].finding.exact;

    const ShareTest *previous = NULL;
    for (const ShareTest *test = pair->tests; test < pair->tests + TESTS_PER_PAIR; test++) {
        if (test->lead == 0)
            continue;

        bool turns = previous && previous->lead * test->lead < 0;
        if (!previous) {
            row->verdict = test->lead > 0 ? IN_TIME_BETTER : IN_TIME_WORSE;
        } else if (turns && row->up_to == SIM_NEVER) {
            row->verdict = test->lead > 0 ? IN_TIME_WORSE_THEN_BETTER : IN_TIME_BETTER_THEN_WORSE;
            row->up_to = end_of_lead(in_time, previous, test->time);
        } else if (turns) {
            row->verdict = IN_TIME_DEPENDS;
            row->up_to = SIM_NEVER;
        }
        previous = test;
    }
}

static void judge_rows(InTime *in_time, const Pairing *pairings)
{
    g_autoptr(GArray) pairs = g_array_new(FALSE, FALSE, sizeof(TestedPair));
    for (guint i = 0; i < row_count(in_time->samples); i++) {
        in_time->rows[i] = (InTimeRow){ .rows = pairings[i].rows, .verdict = IN_TIME_BASELINE, .up_to = SIM_NEVER };
        if (pairings[i].is_test) {
            TestedPair pair = test_pair(in_time, &in_time->rows[i]);
            g_array_append_val(pairs, pair);
        }
    }

    find_leads(pairs, AT_MEDIAN, AT_TAIL, EARLY_LEVEL);
    find_leads(pairs, AT_END, AT_END, FINAL_LEVEL);
    for (guint i = 0; i < pairs->len; i++) {
        TestedPair *pair = &g_array_index(pairs, TestedPair, i);
        drop_unfinished_lead(in_time, pair);
        drop_minor_leads(pair);
        decide(in_time, pair);
    }

    /* A pair that repeats the runs of another gets its verdict. */
    for (guint i = 0; i < row_count(in_time->samples); i++) {
        in_time->rows[i] = in_time->rows[i - pairings[i].rows.other.point + pairings[i].original];
        in_time->rows[i].rows = pairings[i].rows;
    }
}

InTime *in_time_new(const Samples *samples, Baseline baseline)
{
    const char *ratio = headline_metric(samples);
    if (!latencies_are_stored(samples, ratio))
        ratio = "delivery_ratio";
    if (!latencies_are_stored(samples, ratio))
        return NULL;

    InTime *in_time = g_new(InTime, 1);
    *in_time = (InTime){ samples, ratio, choose_limits(samples, ratio), g_new0(InTimeRow, row_count(samples) + 1) };

    g_autofree Pairing *pairings = baseline_pairings(samples, baseline);
    judge_rows(in_time, pairings);
    return in_time;
}

void in_time_free(InTime *in_time)
{
    if (!in_time)
        return;

    g_array_unref(in_time->limits);
    g_free(in_time->rows);
    g_free(in_time);
}
