/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The three rankings: multiple comparisons with the best, by paired t-tests.
 *
 * At each sweep point, every variant is compared with the one that has the best mean.  It is eliminated if its printed
 * value differs and the confidence interval of the difference excludes 0.  The others are the winners.
 *
 * A variant has a handicap if it is overloaded or, in the latency and cost rankings, if its delivery ratio is at least
 * one percentage point below the highest.  A title is WINNER or RUNNER_UP. */
#include <math.h>
#include <string.h>

#include "report/overload.h"
#include "report/layout.h"
#include "report/rounding.h"
#include "report/summary/summary_private.h"
#include "report/table.h"

#define SIGNIFICANCE (1 - SAMPLES_CONFIDENCE)
#define DELIVERS_LESS (0.01 - 1e-12) /* so far below the highest delivery ratio, latency and cost are not comparable */

enum {
    MAX_RANGES = 5,    /* with more, sweep points are counted instead of named */
    MAX_NAMES = 12,    /* further tied variants are counted */
    MAX_UNBROKEN = 40, /* a range of up to so many characters stays on one line */
};

/* The standing of a variant at a sweep point is a set of these bits. */
enum {
    WINNER = 1,
    RUNNER_UP = 2, /* the best of those without a handicap, if all winners have one */
    LESS_DELIVERED = 4,
    OVERLOADED = 8,
    CUT_OFF = 16,
    BY_CHANCE = 32, /* an elimination of another variant may be chance */
    HANDICAP = LESS_DELIVERED | OVERLOADED,
};

typedef struct {
    const Samples *samples;
    const char *name;
    guint metric;
    bool highest_wins;
    const bool *overloaded; /* for each row */
    double **adjusted;      /* for each variant: Holm's p-values of all rows against it; NULL until needed */
} Contest;

/* Sweep points with equal standings. */
typedef struct {
    GBytes *standings; /* a byte for each variant */
    GArray *points;    /* guint */
} PointGroup;

/* ---- one sweep point ---- */

/* The p-value that `banyan compare --against` gives. */
static double adjusted_p(const Contest *contest, guint variant, guint best, guint point)
{
    const Samples *samples = contest->samples;
    if (!contest->adjusted[best]) {
        double *p = g_new0(double, row_count(samples) + 1);
        for (guint i = 0; i < row_count(samples); i++) {
            guint v = i % samples->variants->len;
            p[i] =
                v == best ? NAN : samples_difference(samples, v, best, i / samples->variants->len, contest->metric).p;
        }
        statistics_holm(p, row_count(samples));
        contest->adjusted[best] = p;
    }
    return contest->adjusted[best][row_index(samples, variant, point)];
}

/* The p-values of the eliminations at one sweep point. */
typedef struct {
    double min_raw, max_adjusted; /* NaN if there are none */
} Evidence;

/* The best variant is selected from the data, so any pair could have been tested.  At least one difference must
 * therefore also pass Bonferroni's correction for all pairs. */
static bool may_be_chance(Evidence evidence, guint variants)
{
    double pairs = 0.5 * variants * (variants - 1);
    return evidence.max_adjusted >= SIGNIFICANCE || evidence.min_raw * pairs >= SIGNIFICANCE;
}

/* True if `best` eliminates the variant.  The p-values are then added to the evidence. */
static bool loses(const Contest *contest, guint variant, guint best, guint point, Evidence *evidence)
{
    const Samples *samples = contest->samples;
    char *(*rounded)(double) = measure_is_share(contest->name) ? rounded_percentage : rounded_number;
    g_autofree char *own_text = rounded(samples_mean(samples, variant, point, contest->metric).value);
    g_autofree char *best_text = rounded(samples_mean(samples, best, point, contest->metric).value);
    Paired test = samples_difference(samples, variant, best, point, contest->metric);
    bool is_worse = contest->highest_wins ? test.difference.high < 0 : test.difference.low > 0;
    if (strcmp(own_text, best_text) == 0 || !is_worse)
        return false;

    evidence->min_raw = fmin(evidence->min_raw, test.p);
    evidence->max_adjusted = fmax(evidence->max_adjusted, adjusted_p(contest, variant, best, point));
    return true;
}

/* Gives `title` to the best of the variants that have none of the bits `excluded`.  Returns their number. */
static guint award(const Contest *contest, guint point, guint8 *standings, guint excluded, guint8 title)
{
    guint variants = contest->samples->variants->len, best = 0;
    g_autofree double *scores = g_new0(double, variants + 1);
    for (guint v = 0; v < variants; v++) {
        double mean = samples_mean(contest->samples, v, point, contest->metric).value;
        scores[v] = contest->highest_wins ? mean : -mean;
        if ((standings[v] & excluded) || !isfinite(mean))
            scores[v] = NAN;
        if (scores[v] > scores[best] || isnan(scores[best]))
            best = v;
    }

    guint count = 0;
    Evidence evidence = { NAN, NAN };
    for (guint v = 0; v < variants; v++) {
        if (!isnan(scores[v]) && !loses(contest, v, best, point, &evidence)) {
            standings[v] |= title;
            count++;
        }
    }

    for (guint v = 0; may_be_chance(evidence, variants) && v < variants; v++)
        if (standings[v] & title)
            standings[v] |= BY_CHANCE;
    return count;
}

static void find_handicaps(const Contest *contest, guint point, guint8 *standings)
{
    const Samples *samples = contest->samples;
    double highest = 0;
    for (guint v = 0; v < samples->variants->len; v++)
        highest = fmax(highest, samples_value(samples, v, point, "delivery_ratio"));

    for (guint v = 0; v < samples->variants->len; v++) {
        if (!contest->highest_wins && highest - samples_value(samples, v, point, "delivery_ratio") >= DELIVERS_LESS)
            standings[v] |= LESS_DELIVERED;
        if (contest->overloaded[row_index(samples, v, point)])
            standings[v] |= OVERLOADED;
        if (marks_is_cut_off(samples, v, point, contest->name))
            standings[v] |= CUT_OFF;
    }
}

static bool has_fair_winner(const guint8 *standings, guint variants)
{
    for (guint v = 0; v < variants; v++)
        if ((standings[v] & WINNER) && !(standings[v] & HANDICAP))
            return true;
    return false;
}

static GBytes *standings_at(const Contest *contest, guint point)
{
    guint variants = contest->samples->variants->len;
    guint8 *standings = g_new0(guint8, variants + 1);
    find_handicaps(contest, point, standings);

    guint winners = award(contest, point, standings, 0, WINNER);
    if (!has_fair_winner(standings, variants))
        award(contest, point, standings, HANDICAP, RUNNER_UP);

    /* Keep only the bits that the text shows, so that equal texts have equal standings. */
    for (guint v = 0; v < variants; v++) {
        if (winners == variants)
            standings[v] = WINNER;
        else if (!(standings[v] & (WINNER | RUNNER_UP)))
            standings[v] = 0;
    }
    return g_bytes_new_take(standings, variants);
}

/* ---- groups of sweep points ---- */

static void group_free(gpointer data)
{
    PointGroup *group = data;
    g_bytes_unref(group->standings);
    g_array_unref(group->points);
    g_free(group);
}

/* `standings` follows samples->order.  With `consecutive`, only neighboring points share a group. */
static GPtrArray *groups_of(const Samples *samples, const GPtrArray *standings, bool consecutive)
{
    GPtrArray *groups = g_ptr_array_new_with_free_func(group_free);
    g_autoptr(GHashTable) open = g_hash_table_new(g_bytes_hash, g_bytes_equal);
    for (guint i = 0; i < standings->len; i++) {
        PointGroup *group = g_hash_table_lookup(open, standings->pdata[i]);
        if (!group) {
            group = g_new(PointGroup, 1);
            *group = (PointGroup){ g_bytes_ref(standings->pdata[i]), g_array_new(FALSE, FALSE, sizeof(guint)) };
            g_ptr_array_add(groups, group);

            if (consecutive)
                g_hash_table_remove_all(open);
            g_hash_table_insert(open, group->standings, group);
        }
        g_array_append_val(group->points, samples->order[i]);
    }
    return groups;
}

static int larger_first(gconstpointer a, gconstpointer b)
{
    return (int)(*(PointGroup *const *)b)->points->len - (int)(*(PointGroup *const *)a)->points->len;
}

/* ---- text ---- */

static void append_delivery_ratio(GString *out, const Samples *samples, guint variant, const GArray *points)
{
    double min = NAN, max = NAN;
    for (guint i = 0; i < points->len; i++) {
        double ratio = samples_value(samples, variant, g_array_index(points, guint, i), "delivery_ratio");
        min = fmin(min, ratio);
        max = fmax(max, ratio);
    }

    g_autofree char *from = rounded_percentage(min);
    g_autofree char *to = rounded_percentage(max);
    g_string_append_printf(out, ", delivers" NO_BREAK "%s", from);
    if (strcmp(from, to) != 0)
        g_string_append_printf(out, "-%s", to);
    g_string_append(out, NO_BREAK "%");
}

static void append_variant(GString *out, const Samples *samples, const PointGroup *group, guint variant)
{
    const guint8 *standings = g_bytes_get_data(group->standings, NULL);
    g_autoptr(GString) details = g_string_new("");
    if (standings[variant] & OVERLOADED)
        g_string_append(details, ", overloaded");
    if (standings[variant] & HANDICAP)
        append_delivery_ratio(details, samples, variant, group->points);
    if (standings[variant] & CUT_OFF)
        g_string_append(details, ", cut" NO_BREAK "off");

    g_autofree char *name = layout_variant(samples_label(samples, variant), variant);
    g_string_append(out, name);
    if (details->len)
        g_string_append_printf(out, " (%s)", details->str + strlen(", "));
}

/* Appends `lead` and the variants that have the title, those with a handicap last.  Returns their number. */
static guint append_holders(GString *out, const Samples *samples, const PointGroup *group, guint title,
                            const char *lead)
{
    const guint8 *standings = g_bytes_get_data(group->standings, NULL);
    guint count = 0;
    for (int handicapped = 0; handicapped <= 1; handicapped++) {
        for (guint v = 0; v < samples->variants->len; v++) {
            bool is_due = (standings[v] & title) && ((standings[v] & HANDICAP) != 0) == handicapped;
            if (!is_due || count++ >= MAX_NAMES)
                continue;
            g_string_append(out, count == 1 ? lead : " or ");
            append_variant(out, samples, group, v);
        }
    }

    if (count > MAX_NAMES)
        g_string_append_printf(out, " or %u more", count - MAX_NAMES);
    return count;
}

static void append_unbroken(GString *out, const char *separator, const char *text)
{
    g_autofree char *clean = table_clean(text);
    g_autoptr(GString) phrase = g_string_new(clean);
    if (layout_width(clean) <= MAX_UNBROKEN)
        g_string_replace(phrase, " ", NO_BREAK, 0);
    g_string_append_printf(out, "%s%s", separator, phrase->str);
}

static void append_range(GString *out, const Samples *samples, const GArray *points)
{
    const SweepKey *key = sweep_key(samples, 0);
    g_autoptr(GString) range = g_string_new("");
    g_string_printf(range, "at %s = %s", key->heading, sweep_value(samples, g_array_index(points, guint, 0), 0)->text);
    for (guint i = key->numeric ? MAX(points->len - 1, 1) : 1; i < points->len; i++)
        g_string_append_printf(range, "%s%s", key->numeric ? " to " : ", ",
                               sweep_value(samples, g_array_index(points, guint, i), 0)->text);

    append_unbroken(out, ", ", range->str);
}

static bool has_one_value(const SweepKey *key, const GArray *points)
{
    for (guint i = 1; i < points->len; i++)
        if (key->places[g_array_index(points, guint, i)] != key->places[g_array_index(points, guint, 0)])
            return false;
    return true;
}

/* Counts the points, and names the parameter values that all of them share. */
static void append_count(GString *out, const Samples *samples, const GArray *points)
{
    g_string_append_printf(out, ", at" NO_BREAK "%u" NO_BREAK "of" NO_BREAK "%u" NO_BREAK "points", points->len,
                           samples->points->len);

    guint shared = 0;
    for (guint k = 0; k < samples->keys->len; k++) {
        const SweepKey *key = sweep_key(samples, k);
        if (key->count < 2 || !has_one_value(key, points))
            continue;

        const SweepValue *value = sweep_value(samples, g_array_index(points, guint, 0), k);
        g_autofree char *setting = g_strconcat(key->heading, " = ", value->text, NULL);
        append_unbroken(out, shared++ ? ", " : " (", setting);
    }
    if (shared)
        g_string_append_c(out, ')');
}

static char *group_text(const Samples *samples, const PointGroup *group, bool as_range)
{
    GString *out = g_string_new("");
    guint winners = append_holders(out, samples, group, WINNER, "");
    append_holders(out, samples, group, RUNNER_UP, ", otherwise ");
    if (winners == 0)
        g_string_assign(out, "no value");
    if (winners == samples->variants->len)
        g_string_assign(out, "no significant difference");

    if (group->points->len == samples->points->len)
        g_string_append(out, samples->points->len > 1 ? ", at" NO_BREAK "all" NO_BREAK "points" : "");
    else if (as_range)
        append_range(out, samples, group->points);
    else
        append_count(out, samples, group->points);

    const guint8 *standings = g_bytes_get_data(group->standings, NULL);
    guint all_bits = 0;
    for (guint v = 0; v < samples->variants->len; v++)
        all_bits |= standings[v];
    if (all_bits & BY_CHANCE)
        g_string_append(out, "; may" NO_BREAK "be" NO_BREAK "chance");
    return g_string_free(out, FALSE);
}

static void add_lines(const Contest *contest, GPtrArray *lines)
{
    const Samples *samples = contest->samples;
    g_autoptr(GPtrArray) standings = g_ptr_array_new_with_free_func((GDestroyNotify)g_bytes_unref);
    for (guint i = 0; i < samples->points->len; i++)
        g_ptr_array_add(standings, standings_at(contest, samples->order[i]));

    g_autoptr(GPtrArray) groups = groups_of(samples, standings, true);
    bool has_axis = samples->keys->len && sweep_key(samples, 0)->count == samples->points->len;
    bool as_ranges = has_axis && groups->len <= MAX_RANGES;
    if (!as_ranges) {
        g_ptr_array_unref(groups);
        groups = groups_of(samples, standings, false);
        g_ptr_array_sort(groups, larger_first);
    }

    for (guint i = 0; i < groups->len; i++)
        g_ptr_array_add(lines, group_text(samples, groups->pdata[i], as_ranges));
}

void ranking_free(gpointer data)
{
    Ranking *ranking = data;
    g_ptr_array_unref(ranking->lines);
    g_free(ranking);
}

static Ranking *ranking_new(const Samples *samples, const bool *overloaded, const char *heading, const char *name)
{
    Ranking *ranking = g_new(Ranking, 1);
    *ranking = (Ranking){ heading, g_ptr_array_new_with_free_func(g_free) };
    int metric = samples_find(samples->metrics, name);
    if (metric < 0) {
        g_ptr_array_add(ranking->lines, g_strdup("no value"));
        return ranking;
    }

    g_autoptr(GPtrArray) adjusted = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_set_size(adjusted, (gint)samples->variants->len);
    bool highest_wins = measure_find(name)->better == BETTER_HIGHER;
    Contest contest = { samples, name, (guint)metric, highest_wins, overloaded, (double **)adjusted->pdata };
    add_lines(&contest, ranking->lines);
    return ranking;
}

void rankings_add(const Samples *samples, GPtrArray *rankings)
{
    g_assert(samples->variants->len > 1);
    g_autofree bool *overloaded = g_new0(bool, row_count(samples) + 1);
    for (guint i = 0; i < row_count(samples); i++)
        overloaded[i] = overload_of_row(samples, i % samples->variants->len, i / samples->variants->len);

    g_ptr_array_add(rankings, ranking_new(samples, overloaded, "Highest delivery ratio:", "delivery_ratio"));
    g_ptr_array_add(rankings, ranking_new(samples, overloaded, "Lowest p99 latency:", "latency_p99_ms"));
    g_ptr_array_add(rankings, ranking_new(samples, overloaded, "Lowest byte overhead:", "bytes_per_byte"));
}
