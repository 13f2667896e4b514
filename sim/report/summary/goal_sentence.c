/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/summary/goal_sentence.h"

#include <math.h>
#include <string.h>

#include "core/declared.h"
#include "report/format/layout.h"
#include "report/interval/delivery_interval.h"
#include "report/judge/goal_rows.h"
#include "report/judge/proof.h"
#include "report/stored/account.h"
#include "report/stored/headline.h"
#include "report/stored/sweep_mean.h"
#include "report/stored/sweep_scope.h"
#include "report/summary/cell_text.h"
#include "report/summary/sweep_column.h"

enum { MOST_VARIANTS = 6, SHORTEST_RANGE = 3 };

typedef struct {
    const Samples *samples;
    const GArray *verdicts;
    const SweepKey *key; /* it has another value at each sweep point, and no other key varies; else NULL */
} Sentence;

/* The rows that share a verdict, among some rows in the order of the sweep. */
typedef struct {
    const GArray *rows; /* RowId */
    RowId first;
    guint count, unproven;
    double least_coverage, most_coverage;
} Cohort;

static const Expect *goal_at(const Sentence *sentence, guint index)
{
    return g_array_index(sentence->verdicts, Verdict, index).expect;
}

/* ---- the goals; free all texts ---- */

char *goal_digits(double value, Scale scale)
{
    g_autofree char *digits = digits_format("%.12g", fabs(value) * scale.factor);
    g_autofree char *grouped = digits_grouped(digits);
    return g_strconcat(value < 0 ? "−" : "", grouped, NULL);
}

/* The metric that gives the share of the cases, or else the metric itself. */
static const char *cases_of(const char *metric)
{
    const MetricCases *cases = metric_cases(measure_find(metric));
    return cases ? cases->share : metric;
}

/* Other names, such as "completed" or "messages", take none. */
static bool takes_article(const char *metric)
{
    g_autofree char *object = measure_object(metric);
    return !object && (is_delivery_ratio(metric) || measure_is_time(metric));
}

/* Returns a noun, or else the heading of the metric's column in quotes. */
static char *metric_name(const Samples *samples, const char *metric)
{
    g_autofree char *noun = measure_noun(metric);
    if (takes_article(metric))
        return g_strdup(account_words(samples, noun));

    g_autofree char *heading = cell_heading(samples, metric, (Scale){ .unit = "" });
    return g_strdup_printf("\"%s\"", heading);
}

/* Says how the judged value differs from that which the tables show first. */
static const char *difference_to_tables(const Samples *samples, const Expect *goal)
{
    if (expectation_has_mean_cost(goal, samples) || cell_is_median(samples, goal->metric))
        return " (mean of the runs)";

    g_autofree char *cases = measure_base(cases_of(goal->metric));
    return g_str_equal(cases, "delivery_ratio") && headline_is_of_failure(samples) ? " (all publications)" : "";
}

/* Such as "at least 99 %". */
static char *limit_text(const Samples *samples, const Expect *goal)
{
    static const char *const bounds[] = {
        [EXPECT_LT] = "less than", [EXPECT_LE] = "at most", [EXPECT_GT] = "more than", [EXPECT_GE] = "at least"
    };
    Scale scale = cell_scale(samples, goal->metric);
    g_autofree char *number = goal_digits(goal->value, scale);
    g_autofree char *limit = value_with_unit(number, scale);
    return g_strconcat(bounds[goal->op], " ", limit, NULL);
}

/* `previous` may be NULL.  After "a ratio of at least 95 % and", a bare "at most 4" would seem to limit the ratio. */
static char *goal_text(const Samples *samples, const Expect *goal, const Expect *previous)
{
    g_autofree char *limit = limit_text(samples, goal);
    g_autofree char *name = metric_name(samples, goal->metric);
    const char *rest = difference_to_tables(samples, goal);

    if (takes_article(goal->metric))
        return g_strdup_printf("%s %s of %s%s", strchr("aeio", *name) ? "an" : "a", name, limit, rest);

    const char *noun = previous && takes_article(previous->metric) ? "a value of " : "";
    return g_strdup_printf("%s%s for %s%s", noun, limit, name, rest);
}

static void append_goals(GString *text, const Sentence *sentence)
{
    g_autoptr(GPtrArray) goals = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < sentence->verdicts->len; i++)
        g_ptr_array_add(goals, goal_text(sentence->samples, goal_at(sentence, i), i ? goal_at(sentence, i - 1) : NULL));

    g_autofree char *list = layout_list(goals);
    g_string_append_printf(text, "The %s %s.", goals->len > 1 ? "goals are" : "goal is", list);
}

/* ---- rows with one verdict ---- */

static RowId row_at(const GArray *rows, guint index)
{
    return g_array_index(rows, RowId, index);
}

/* Returns a Cohort for each verdict of the rows, in the order of their first rows.  Free the array. */
static GArray *cohorts_of(const Samples *samples, const GArray *rows)
{
    GArray *cohorts = g_array_new(FALSE, FALSE, sizeof(Cohort));
    for (guint i = 0; i < rows->len; i++) {
        RowId row = row_at(rows, i);
        guint s = 0;
        while (s < cohorts->len && goal_verdicts_differ(samples, g_array_index(cohorts, Cohort, s).first, row))
            s++;
        if (s == cohorts->len)
            g_array_append_vals(cohorts, &(Cohort){ rows, row, 0, 0, NAN, NAN }, 1);

        Cohort *cohort = &g_array_index(cohorts, Cohort, s);
        const GoalRow *verdict = goal_row(samples, row);
        cohort->count++;
        cohort->unproven += !verdict->is_proven;
        cohort->least_coverage = fmin(cohort->least_coverage, verdict->coverage);
        cohort->most_coverage = fmax(cohort->most_coverage, verdict->coverage);
    }
    return cohorts;
}

static bool shares_metric(const Sentence *sentence, const Expect *goal)
{
    for (guint i = 0; i < sentence->verdicts->len; i++)
        if (goal_at(sentence, i) != goal && g_str_equal(goal_at(sentence, i)->metric, goal->metric))
            return true;
    return false;
}

/* Appends "meets it", or "miss the goal on latency p99". */
static void append_verb(GString *text, const Sentence *sentence, const GoalRow *verdict, bool is_plural)
{
    guint goals = sentence->verdicts->len;
    if (verdict->outcome <= OUTCOME_MET_IN_PART) {
        g_string_append_printf(text, "%s %s", is_plural ? "meet" : "meets", goals > 1 ? "them" : "it");
        return;
    }

    const Expect *goal = goal_at(sentence, verdict->goal);
    g_autofree char *name = metric_name(sentence->samples, goal->metric);
    g_autofree char *limit = limit_text(sentence->samples, goal);
    g_string_append(text, is_plural ? "miss" : "misses");
    if (shares_metric(sentence, goal))
        g_string_append_printf(text, " the goal of %s on %s", limit, name);
    else if (goals > 1)
        g_string_append_printf(text, " the goal on %s", name);
    else
        g_string_append(text, " it");
}

/* Appends what qualifies the verb. */
static void append_restriction(GString *text, const Sentence *sentence, const Cohort *cohort)
{
    const GoalRow *verdict = goal_row(sentence->samples, cohort->first);
    if (verdict->outcome == OUTCOME_NO_VALUE)
        g_string_append(text, " for lack of a value");
    if (verdict->outcome == OUTCOME_UNENDED)
        g_string_append(text, " because the value is still growing");
    if (verdict->outcome == OUTCOME_MET_SO_FAR)
        g_string_append(text, " with a latency that is still growing");
    if (verdict->outcome != OUTCOME_MET_IN_PART)
        return;

    const Scale percent = { 100, "%", false };
    g_autofree char *least = value_text(cohort->least_coverage, percent);
    g_autofree char *most = value_text(cohort->most_coverage, percent);
    g_autofree char *range = g_str_equal(least, most) ? g_strdup(most) : g_strconcat(least, " to ", most, NULL);
    if (is_delivery_ratio(cases_of(goal_at(sentence, verdict->goal)->metric)))
        g_string_append_printf(text, " only for the %s" NO_BREAK "%% that arrive", range);
    else
        g_string_append_printf(text, " only for %s" NO_BREAK "%% of the cases", range);
}

/* ---- a clause for each variant ---- */

static bool is_among(const Samples *samples, const Cohort *cohort, guint index, bool only_unproven)
{
    RowId row = row_at(cohort->rows, index);
    return !goal_verdicts_differ(samples, cohort->first, row) && !(only_unproven && goal_row(samples, row)->is_proven);
}

static const char *swept_text(const SweepKey *key, RowId row)
{
    return sweep_prose_text(key, &key->values[key->places[row.point]]);
}

/* Appends the swept values of the rows: " at 0 %, 10 % and from 30 % to 50 %". */
static void append_places(GString *text, const Sentence *sentence, const Cohort *cohort, bool only_unproven)
{
    g_autoptr(GPtrArray) places = g_ptr_array_new_with_free_func(g_free);
    const char *preposition = "at ";
    for (guint i = 0; i < cohort->rows->len; i++) {
        guint end = i;
        while (end < cohort->rows->len && is_among(sentence->samples, cohort, end, only_unproven))
            end++;

        const char *value = swept_text(sentence->key, row_at(cohort->rows, i));
        if (sentence->key->numeric && end - i >= SHORTEST_RANGE) {
            i = end - 1;
            const char *last = swept_text(sentence->key, row_at(cohort->rows, i));
            g_ptr_array_add(places, g_strdup_printf("from %s to %s", value, last));
            preposition = "at ";
        } else if (end > i) {
            g_ptr_array_add(places, g_strconcat(preposition, value, NULL));
            preposition = "";
        }
    }

    g_autofree char *list = layout_list(places);
    g_autofree char *clean = table_clean_unbroken(list);
    g_string_append_printf(text, " %s", clean);
}

/* After several values, a bare "not proven" could be read as a remark on the last one. */
static void append_doubt(GString *text, const Sentence *sentence, const Cohort *cohort, bool follows_values)
{
    g_string_append(text, " (not proven");
    if (sentence->key && cohort->unproven < cohort->count)
        append_places(text, sentence, cohort, true);
    else if (follows_values && cohort->count > 1)
        g_string_append(text, cohort->count == 2 ? " at either" : " at any of them");
    g_string_append_c(text, ')');
}

/* Returns what follows the name of a variant.  Free it. */
static char *predicate_of(const Sentence *sentence, guint variant, bool is_plural)
{
    const Samples *samples = sentence->samples;
    const SweepKey *key = sentence->key;
    g_autoptr(GArray) rows = g_array_new(FALSE, FALSE, sizeof(RowId));
    for (guint i = 0; i < samples->points->len; i++) {
        RowId row = { variant, key && key->numeric ? key->values[i].first : samples->order[i] };
        g_array_append_val(rows, row);
    }

    /* The values of a key that a variant ignores would suggest that they matter. */
    bool ignores_key = key && !sweep_concerns_variant(samples, variant, (guint)sweep_find(samples, key->key));

    GString *text = g_string_new("");
    g_autoptr(GArray) cohorts = cohorts_of(samples, rows);
    bool is_uniform = ignores_key && cohorts->len == 1;
    for (guint i = 0; i < cohorts->len; i++) {
        const Cohort *cohort = &g_array_index(cohorts, Cohort, i);
        if (i > 0)
            g_string_append(text, i + 1 < cohorts->len ? ", " : ", and ");

        append_verb(text, sentence, goal_row(samples, cohort->first), is_plural);
        if (is_uniform)
            g_string_append(text, " throughout");
        else if (key)
            append_places(text, sentence, cohort, false);
        append_restriction(text, sentence, cohort);
        if (cohort->unproven)
            append_doubt(text, sentence, cohort, !is_uniform);
    }
    return g_string_free(text, FALSE);
}

/* Variants with the same verdicts share a clause. */
static void append_clauses(GString *text, const Sentence *sentence)
{
    const Samples *samples = sentence->samples;
    guint count = samples->variants->len;
    g_autoptr(GPtrArray) predicates = g_ptr_array_new_with_free_func(g_free);
    for (guint v = 0; v < count; v++)
        g_ptr_array_add(predicates, predicate_of(sentence, v, false));

    g_autofree char *heading = sentence->key ? sweep_column_heading(sentence->key) : g_strdup("variant");
    g_string_append_printf(text, " By %s:", heading);
    for (guint v = 0; v < count; v++) {
        guint first = 0;
        (void)g_ptr_array_find_with_equal_func(predicates, predicates->pdata[v], g_str_equal, &first);
        if (first < v)
            continue;

        g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
        for (guint other = v; other < count; other++)
            if (g_str_equal(predicates->pdata[other], predicates->pdata[v]))
                g_ptr_array_add(names, table_clean(samples_label(samples, other)));

        g_autofree char *subject = count > 1 ? layout_list(names) : g_strdup("the scenario");
        g_autofree char *predicate = predicate_of(sentence, v, names->len > 1);
        g_string_append_printf(text, "%s %s %s", v ? ";" : "", subject, predicate);
    }
}

/* ---- counts of rows ---- */

static gint by_verdict(gconstpointer a, gconstpointer b, gpointer samples)
{
    const GoalRow *first = goal_row(samples, ((const Cohort *)a)->first);
    const GoalRow *second = goal_row(samples, ((const Cohort *)b)->first);
    return first->outcome != second->outcome ? (int)first->outcome - (int)second->outcome
                                             : (int)first->goal - (int)second->goal;
}

/* Rows that only repeat another do not count. */
static void append_counts(GString *text, const Sentence *sentence)
{
    const Samples *samples = sentence->samples;
    guint points = samples->points->len, all = samples->variants->len * points;
    g_autoptr(GArray) rows = g_array_new(FALSE, FALSE, sizeof(RowId));
    for (guint i = 0; i < all; i++)
        if (sweep_original(samples, i / points, i % points) == i % points)
            g_array_append_vals(rows, &(RowId){ i / points, i % points }, 1);

    g_autoptr(GArray) cohorts = cohorts_of(samples, rows);
    g_array_sort_with_data(cohorts, by_verdict, (gpointer)samples);
    g_autofree char *total = measure_grouped(rows->len);
    for (guint i = 0; i < cohorts->len; i++) {
        const Cohort *cohort = &g_array_index(cohorts, Cohort, i);
        g_autofree char *count = measure_grouped(cohort->count);
        if (i == 0)
            g_string_append_printf(text, " %s of %s %srows ", count, total, rows->len < all ? "distinct " : "");
        else
            g_string_append_printf(text, ", %s%s ", i + 1 < cohorts->len ? "" : "and ", count);

        append_verb(text, sentence, goal_row(samples, cohort->first), cohort->count > 1);
        append_restriction(text, sentence, cohort);

        g_autofree char *unproven = measure_grouped(cohort->unproven);
        if (cohort->unproven)
            g_string_append_printf(text, " (not proven for %s)", unproven);
    }
}

/* ---- goals that allow no miss ---- */

/* Returns the fewest random runs by which a row meets such a goal; 0 if no row does. */
static size_t fewest_random_runs(const Sentence *sentence)
{
    const Samples *samples = sentence->samples;
    size_t fewest = 0;
    for (guint i = 0; i < samples->variants->len * samples->points->len; i++) {
        RowId row = { i / samples->points->len, i % samples->points->len };
        if (goal_row(samples, row)->outcome > OUTCOME_MET_IN_PART)
            continue;

        for (guint goal = 0; goal < sentence->verdicts->len; goal++) {
            size_t runs = proof_random_runs(goal_at(sentence, goal), samples, row);
            if (runs && (!fewest || runs < fewest))
                fewest = runs;
        }
    }
    return fewest;
}

static void append_unseen_miss(GString *text, const Sentence *sentence)
{
    size_t runs = fewest_random_runs(sentence);
    if (!runs)
        return;

    double period = floor(1 / goal_miss_bound(runs));
    g_autofree char *count = measure_grouped((double)runs);
    g_autofree char *rarity = measure_grouped(period);
    g_string_append_printf(text, " A miss that none of the %s runs has shown could still occur ", count);
    if (period < 2)
        g_string_append(text, "in most runs.");
    else
        g_string_append_printf(text, "once in %s runs.", rarity);
}

/* ---- the whole text ---- */

static const SweepKey *only_key(const Samples *samples)
{
    const SweepKey *found = NULL;
    for (guint k = 0; k < samples->keys->len; k++) {
        if (sweep_key(samples, k)->count < 2)
            continue;
        if (found)
            return NULL;
        found = sweep_key(samples, k);
    }
    return found && found->count == samples->points->len ? found : NULL;
}

char *goal_sentence(const Samples *samples, const GArray *verdicts)
{
    g_assert(samples->goal_rows && verdicts);
    Sentence sentence = { samples, verdicts, only_key(samples) };
    GString *text = g_string_new("");
    append_goals(text, &sentence);

    if (samples->variants->len * samples->points->len == 1) {
        g_autofree char *predicate = predicate_of(&sentence, 0, false);
        g_string_append_printf(text, " The scenario %s", predicate);
    } else if (samples->variants->len <= MOST_VARIANTS && (sentence.key || samples->points->len == 1)) {
        append_clauses(text, &sentence);
    } else {
        append_counts(text, &sentence);
    }

    g_string_append_c(text, '.');
    append_unseen_miss(text, &sentence);
    return g_string_free(text, FALSE);
}
