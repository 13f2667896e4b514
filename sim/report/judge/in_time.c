/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The verdict on the deliveries in time has two steps.
 *
 * First, three tests decide whether a row differs from its baseline at all.  Two use the smaller median of the two
 * rows and their smaller 99th percentile, at a level of 2.5 % for both together.  The third uses the share that
 * arrives at all, at 5 %.  All have Holm's correction for all rows.
 *
 * Second, a column counts as a lead if it differs by a percentage point, with p < 0.05.  A lead of less than one
 * point counts only if there is no larger one. */
#include "report/judge/in_time.h"

#include <math.h>

#include "core/compare.h"
#include "core/each.h"
#include "report/format/value.h"
#include "report/judge/comparison.h"
#include "report/judge/flaw.h"
#include "report/judge/round_times.h"
#include "report/stored/estimator.h"
#include "report/stored/latencies.h"

#define MEDIAN 0.5
#define TAIL 0.99
#define FINAL_LEVEL (1 - SAMPLES_CONFIDENCE) /* as in the table of the delivery ratio */
#define EARLY_LEVEL (FINAL_LEVEL / 2)        /* for the tests at the median and at the tail together */
#define NOTABLE_LEAD (0.01 - 1e-12)          /* one percentage point */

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

/* ---- shares ---- */

/* Round times from the lowest median to the highest tail. */
static GArray *choose_limits(const Samples *samples, const char *ratio)
{
    SimTime low = SIM_NEVER;
    SimTime high = 0;
    FOR_ROWS (row, samples) {
        SimTime median = latencies_quantile(samples, ratio, row, MEDIAN);
        SimTime tail = latencies_quantile(samples, ratio, row, TAIL);

        low = MIN(low, median);
        if (tail != SIM_NEVER)
            high = MAX(high, tail);
    }

    return round_times_between(low, high, MAX_LIMITS);
}

double in_time_share(const InTime *in_time, RowId row, SimTime limit)
{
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

/* This is the test of the ratio with the late copies, which can be exact although the times are random. */
static ShareTest final_test(const InTime *in_time, RowPair rows)
{
    const Samples *samples = in_time->samples;
    guint ratio = (guint)samples_find(samples->metrics, ratio_with_late(samples, in_time->ratio));
    Paired paired = row_pair_difference(samples, DIFFERENCE_OF_MEANS, rows, ratio).paired;
    return (ShareTest){ .time = SIM_NEVER, .finding = finding_of_difference(samples, rows, in_time->ratio, paired) };
}

static TestedPair test_pair(const InTime *in_time, InTimeRow *row)
{
    RowPair rows = row->rows;
    TestedPair pair = { .row = row, .tests[AT_END] = final_test(in_time, rows) };

    pair.tests[AT_MEDIAN] = test_at(in_time, rows, smaller_quantile(in_time, rows, MEDIAN));
    pair.tests[AT_TAIL] = test_at(in_time, rows, smaller_quantile(in_time, rows, TAIL));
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

/* A share in which one row is ahead of the other. */
typedef struct {
    SimTime time; /* first, for compare_u64() */
    double size;  /* above 0 if the row is ahead of its baseline */
} Lead;

static Winner leader(Lead lead)
{
    return lead.size > 0 ? WINNER_OTHER : WINNER_BASE;
}

static bool has_lower_bound(const InTime *in_time, RowPair rows, Winner winner)
{
    RowId row = winner == WINNER_BASE ? rows.base : rows.other;
    return winner_is_row(winner) && row_flaw(in_time->samples, row, ratio_with_late(in_time->samples, in_time->ratio),
                                             FOR_VERDICT) == FLAW_LOWER_BOUND;
}

/* The significant leads of the three tests.  A row whose runs ended with pending deliveries might still catch up. */
static GArray *tested_leads(const InTime *in_time, const TestedPair *pair)
{
    GArray *leads = g_array_new(FALSE, FALSE, sizeof(Lead));
    for (guint i = 0; i < TESTS_PER_PAIR; i++) {
        Lead lead = { pair->tests[i].time, pair->tests[i].lead };
        Winner loser = lead.size > 0 ? WINNER_BASE : WINNER_OTHER;
        if (lead.size != 0 && !(i == AT_END && has_lower_bound(in_time, pair->row->rows, loser)))
            g_array_append_val(leads, lead);
    }
    return leads;
}

/* Tests each limit.  Returns an array of ShareTest. */
static GArray *test_columns(const InTime *in_time, const TestedPair *pair)
{
    GArray *columns = g_array_new(FALSE, FALSE, sizeof(ShareTest));
    for (guint i = 0; i < in_time->limits->len; i++) {
        ShareTest test = test_at(in_time, pair->row->rows, g_array_index(in_time->limits, SimTime, i));
        g_array_append_val(columns, test);
    }
    return columns;
}

/* The rows are known to differ, so a column needs no correction.  A notable lead makes the others irrelevant. */
static void add_column_leads(GArray *leads, const GArray *columns)
{
    FOR_ITEMS (const ShareTest, column, columns) {
        Lead lead = { column->time, column->finding.paired.difference.value };
        if (fabs(lead.size) >= NOTABLE_LEAD && finding_is_significant(&column->finding))
            g_array_append_val(leads, lead);
    }
    g_array_sort(leads, compare_u64);

    bool has_notable = false;
    for (guint i = 0; i < leads->len; i++)
        has_notable |= fabs(g_array_index(leads, Lead, i).size) >= NOTABLE_LEAD;
    for (guint i = leads->len; has_notable && i-- > 0;)
        if (fabs(g_array_index(leads, Lead, i).size) < NOTABLE_LEAD)
            g_array_remove_index(leads, i);
}

/* The lead lasts to the last round time before `lost` at which its mean is still ahead. */
static Decision change_after(const InTime *in_time, RowPair rows, Lead lead, SimTime lost, Winner late)
{
    SimTime time = lead.time;
    for (SimTime next = round_time_after(time); next < lost; next = round_time_after(next)) {
        if (latencies_difference(in_time->samples, in_time->ratio, rows, next).difference.value * lead.size <= 0)
            break;
        time = next;
    }
    return (Decision){
        .winner = WINNER_DEPENDS, .early = leader(lead), .late = late, .up_to = round_time_to_three_digits(time)
    };
}

/* How far the rival is ahead in the cells of a column. */
static double printed_lag(const InTime *in_time, const ShareTest *column, Winner winner)
{
    RowPair rows = column->finding.rows;
    Scale percent = measure_scale(in_time->ratio, 0);
    double printed = value_as_printed(in_time_share(in_time, rows.other, column->time), percent) -
                     value_as_printed(in_time_share(in_time, rows.base, column->time), percent);
    return winner == WINNER_BASE ? printed : -printed;
}

/* True if the rival is a point ahead in a column, if only through the rounding of the cells.  Unless another column
 * shows the winner's lead, less is enough. */
static bool favors_rival(const InTime *in_time, const GArray *columns, const ShareTest *column, Winner winner)
{
    bool shows_lead = false;
    for (guint i = 0; i < columns->len; i++)
        shows_lead |= printed_lag(in_time, &g_array_index(columns, ShareTest, i), winner) < 0;

    double printed = printed_lag(in_time, column, winner), sign = winner == WINNER_BASE ? 1 : -1;
    return fmax(printed, sign * column->finding.paired.difference.value) >= NOTABLE_LEAD ||
           (printed > 0 && !shows_lead);
}

/* One row has all leads, from `first` to `last`.  Its name stands alone only if no column favors its rival. */
static Decision decide_sole_leader(const InTime *in_time, RowPair rows, Lead first, Lead last, const GArray *columns)
{
    Winner winner = leader(first);
    SimTime first_doubt = SIM_NEVER;
    SimTime last_doubt = 0;
    FOR_ITEMS (const ShareTest, column, columns) {
        if (favors_rival(in_time, columns, column, winner)) {
            first_doubt = earlier(first_doubt, column->time);
            last_doubt = column->time;
        }
    }

    if (first_doubt == SIM_NEVER)
        return (Decision){ .winner = winner };
    if (last_doubt < first.time)
        return (Decision){ .winner = WINNER_DEPENDS, .early = WINNER_UNCLEAR, .late = winner, .up_to = last_doubt };
    if (first_doubt > last.time)
        return change_after(in_time, rows, last, first_doubt, WINNER_UNCLEAR);
    return (Decision){ .winner = WINNER_DEPENDS };
}

static Decision decide_leads(const InTime *in_time, RowPair rows, const GArray *leads, const GArray *columns)
{
    const Lead *list = &g_array_index(leads, Lead, 0);
    guint turn = 0;
    for (guint i = 1; i < leads->len; i++) {
        if (leader(list[i]) == leader(list[i - 1]))
            continue;
        if (turn)
            return (Decision){ .winner = WINNER_DEPENDS };
        turn = i;
    }

    if (turn)
        return change_after(in_time, rows, list[turn - 1], list[turn].time, leader(list[turn]));
    return decide_sole_leader(in_time, rows, list[0], list[leads->len - 1], columns);
}

static bool are_ties(const ShareTest *tests, guint count)
{
    for (guint i = 0; i < count; i++)
        if (tests[i].finding.paired.difference.least != 0 || tests[i].finding.paired.difference.most != 0)
            return false;
    return true;
}

static bool omits_cases(const InTime *in_time, RowId row)
{
    Flaw flaw = row_flaw(in_time->samples, row, in_time->ratio, FOR_VERDICT);
    return flaw != FLAW_NONE && flaw != FLAW_LOWER_BOUND;
}

/* The shares have the flaws of their delivery ratio.  A row with a lower bound can lose, but not win. */
static Decision decide(const InTime *in_time, const TestedPair *pair)
{
    RowPair rows = pair->row->rows;
    if (!pair->tests[AT_END].finding.paired.difference.count)
        return (Decision){ .obstacle = OBSTACLE_NO_PAIR };
    if (omits_cases(in_time, rows.base) || omits_cases(in_time, rows.other))
        return (Decision){ .obstacle = OBSTACLE_STAR };

    g_autoptr(GArray) leads = tested_leads(in_time, pair);
    if (!leads->len && !are_ties(pair->tests, TESTS_PER_PAIR))
        return (Decision){ .winner = WINNER_UNCLEAR };

    g_autoptr(GArray) columns = test_columns(in_time, pair);
    if (!leads->len) {
        bool is_tie = are_ties((const ShareTest *)(void *)columns->data, columns->len);
        return (Decision){ .winner = is_tie ? WINNER_NEITHER : WINNER_UNCLEAR };
    }

    add_column_leads(leads, columns);
    for (guint i = 0; i < leads->len; i++)
        if (has_lower_bound(in_time, rows, leader(g_array_index(leads, Lead, i))))
            return (Decision){ .obstacle = OBSTACLE_UNFINISHED };
    return decide_leads(in_time, rows, leads, columns);
}

static void judge_rows(InTime *in_time, const Pairing *pairings)
{
    g_autoptr(GArray) pairs = g_array_new(FALSE, FALSE, sizeof(TestedPair));
    for (guint i = 0; i < row_count(in_time->samples); i++) {
        in_time->rows[i] = (InTimeRow){ .rows = pairings[i].rows, .lacks_baseline = pairings[i].lacks_baseline };
        if (pairings[i].is_test) {
            TestedPair pair = test_pair(in_time, &in_time->rows[i]);
            g_array_append_val(pairs, pair);
        }
    }

    find_leads(pairs, AT_MEDIAN, AT_TAIL, EARLY_LEVEL);
    find_leads(pairs, AT_END, AT_END, FINAL_LEVEL);
    FOR_ITEMS (TestedPair, pair, pairs) {
        pair->row->decision = decide(in_time, pair);
        pair->row->is_exact = pair->tests[AT_MEDIAN].finding.exact;
    }

    /* A pair that repeats the runs of another gets its verdict. */
    for (guint i = 0; i < row_count(in_time->samples); i++) {
        in_time->rows[i] = in_time->rows[i - pairings[i].rows.other.point + pairings[i].original];
        in_time->rows[i].rows = pairings[i].rows;
    }
}

InTime *in_time_new(const Samples *samples, Baseline baseline)
{
    const char *ratio = latencies_ratio(samples);
    if (!ratio)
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
