/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/summary/goal_sentence.h"

#include <math.h>
#include <string.h>

#include "report/answer/series.h"
#include "report/format/layout.h"
#include "report/interval/delivery_interval.h"
#include "report/judge/flaw.h"
#include "report/goal/sentences.h"
#include "report/stored/account.h"
#include "report/stored/headline.h"
#include "report/summary/cell_text.h"
#include "scenario/own/time_metrics.h"

/* The rows of a series from `first` to before `end`, which have one verdict. */
typedef struct {
    const Goals *goals;
    const Scale *scales; /* of each goal */
    SeriesText *out;
    guint first, end;
} Stretch;

static const Expect *goal_at(const Goals *goals, guint index)
{
    return goal_shown(goals, index)->expect;
}

/* ---- the goals; free all texts ---- */

char *goal_digits(double value, Scale scale)
{
    g_autofree char *digits = digits_format("%.12g", fabs(value) * scale.factor);
    g_autofree char *grouped = digits_grouped(digits);
    return g_strconcat(value < 0 ? "−" : "", grouped, NULL);
}

char *goal_value_text(const Expect *expect, double value, guint marks, Scale scale)
{
    enum { MORE_DIGITS = 4 };
    if (isnan(value))
        return g_strdup("no value");

    bool agrees = expectation_holds(expect, value_as_printed(value, scale)) == expectation_holds(expect, value);
    if (agrees && marks & MARKS_LOWER_BOUND) {
        g_auto(CellText) bound = value_cell(&(Estimate){ .value = value, .cut = true }, scale, "");
        return g_strconcat(bound.value, summary_symbols(marks & MARKS_STARRED), NULL);
    }

    g_autofree char *number =
        agrees ? value_text(value, scale) : goal_digits(expectation_rounded(expect, value, MORE_DIGITS), scale);
    return g_strconcat(summary_symbols(marks & ~(guint)MARKS_STARRED), number, summary_symbols(marks & MARKS_STARRED),
                       NULL);
}

/* Other names, such as "completed", "messages" or "delivered within 1 s", take none. */
static bool takes_article(const char *metric)
{
    g_autofree char *object = measure_object(metric);
    return !object && isnan(time_metric_limit(metric)) && (is_delivery_ratio(metric) || measure_is_time(metric));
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

const char *goal_difference_to_tables(const Samples *samples, const Expect *goal)
{
    if (expectation_has_mean_cost(goal, samples))
        return " (mean of the runs)";
    if (expectation_limits_maximum(goal))
        return " (all runs)";
    return cell_period(samples, goal->metric) && !goal_has_windows(goal) ? " (" HEADLINE_STREAM ")" : "";
}

char *goal_limit_text(const Samples *samples, const Expect *goal)
{
    static const char *const bounds[] = {
        [EXPECT_LT] = "less than", [EXPECT_LE] = "at most",    [EXPECT_GT] = "more than", [EXPECT_GE] = "at least",
        [EXPECT_EQ] = "exactly",   [EXPECT_NE] = "other than", [EXPECT_WITHIN] = "from",
    };
    Scale scale = cell_scale(samples, goal->metric);
    g_autofree char *number = goal_digits(goal->value, scale);
    g_autofree char *limit = value_with_unit(number, scale);
    g_autofree char *high = goal->op == EXPECT_WITHIN ? goal_digits(goal->high, scale) : NULL;
    g_autofree char *end = high ? value_with_unit(high, scale) : NULL;
    return g_strconcat(bounds[goal->op], " ", limit, end ? " to " : NULL, end, NULL);
}

/* `previous` may be NULL.  After "a ratio of at least 95 % and", a bare "at most 4" would seem to limit the ratio. */
static char *goal_text(const Samples *samples, const Expect *goal, const Expect *previous)
{
    g_autofree char *limit = goal_limit_text(samples, goal);
    g_autofree char *name = metric_name(samples, goal->metric);
    const char *rest = goal_difference_to_tables(samples, goal);

    if (takes_article(goal->metric))
        return g_strdup_printf("%s %s of %s%s", strchr("aeio", *name) ? "an" : "a", name, limit, rest);

    const char *noun = previous && takes_article(previous->metric) ? "a value of " : "";
    return g_strdup_printf("%s%s for %s%s", noun, limit, name, rest);
}

static void append_goals(GString *text, const Goals *goals)
{
    g_autoptr(GPtrArray) limits = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < goals->shown->len; i++)
        g_ptr_array_add(limits, goal_text(goals->samples, goal_at(goals, i), i ? goal_at(goals, i - 1) : NULL));
    g_autofree char *list = layout_list(limits);
    g_string_append_printf(text, "The %s %s", limits->len > 1 ? "goals are" : "goal is", list);
}

/* ---- rows with one verdict ---- */

static GoalRow verdict_at(const Stretch *stretch, guint index)
{
    return goals_of_row(stretch->goals, series_row(stretch->out->series, index));
}

static bool is_met(const Stretch *stretch)
{
    return goals_are_met(stretch->goals, series_row(stretch->out->series, stretch->first));
}

/* Appends what qualifies the verdict. */
static void append_restriction(const Stretch *stretch)
{
    GoalOutcome outcome = verdict_at(stretch, stretch->first).outcome;
    if (outcome == OUTCOME_UNENDED)
        g_string_append(stretch->out->text, " because the value is still growing");
    if (outcome == OUTCOME_MET_SO_FAR)
        g_string_append(stretch->out->text, " with a latency that is still growing");
}

static GoalCondition condition_at(const Stretch *stretch, guint goal, guint index)
{
    return goal_verdict(stretch->goals, goal_shown(stretch->goals, goal), series_row(stretch->out->series, index))
        ->worst;
}

/* True if the row misses the goal by a share, which then says by how much. */
static bool names_share(const Stretch *stretch, guint index)
{
    GoalRow row = verdict_at(stretch, index);
    GoalCondition verdict = condition_at(stretch, row.goal, index);
    return row.outcome == OUTCOME_MISSED && (verdict.is_of_share || verdict.is_of_cases);
}

static double distance_at(const Stretch *stretch, guint goal, guint index)
{
    GoalCondition verdict = condition_at(stretch, goal, index);
    double limit = goal_shown(stretch->goals, goal)->expect->value;
    return fabs(verdict.holds ? verdict.observed.value - limit : verdict.judged.value - verdict.goal.value);
}

/* A value of the whole stream says so if the table shows a window that the goal does not judge. */
static const char *scope_of(const Samples *samples, const Expect *goal, const GoalCondition *verdict)
{
    bool is_background =
        goal_has_windows(goal) && !goal_uses_windows(goal, samples, verdict->row) && verdict->observed.count;
    return verdict->is_of_window || is_background ? condition_scope(samples, verdict) : "";
}

static char *verdict_value(const Stretch *stretch, guint goal, const GoalCondition *verdict)
{
    const Expect *expect = goal_at(stretch->goals, goal);
    double value = verdict->observed.value;
    bool quotes_share = verdict->holds ? condition_needs_share(expect, verdict) : !isnan(value);
    char *share = quotes_share ? goal_share_text(expect, verdict) : NULL;
    if (share)
        return share;
    if (verdict->lacks_receivers)
        return g_strdup("no receiver is left");

    guint marks = cell_beside_goal(stretch->goals->samples, verdict->row, verdict->metric).marks;
    g_autofree char *number = goal_value_text(expect, value, marks, stretch->scales[goal]);
    return isnan(value) ? g_steal_pointer(&number) : value_with_unit(number, stretch->scales[goal]);
}

static char *value_at(const Stretch *stretch, guint goal, guint index)
{
    GoalCondition verdict = condition_at(stretch, goal, index);
    g_autofree char *value = verdict_value(stretch, goal, &verdict);
    return g_strconcat(value, scope_of(stretch->goals->samples, goal_at(stretch->goals, goal), &verdict), NULL);
}

/* Appends the value that is closest to the limit, with its place unless all rows print the same. */
static void append_closest_value(const Stretch *stretch, guint goal)
{
    guint closest = stretch->first;
    g_autofree char *first = value_at(stretch, goal, closest);
    bool is_level = true;
    for (guint i = stretch->first + 1; i < stretch->end; i++) {
        g_autofree char *own = value_at(stretch, goal, i);
        is_level &= g_str_equal(own, first);
        if (distance_at(stretch, goal, i) < distance_at(stretch, goal, closest))
            closest = i;
    }

    g_autofree char *value = value_at(stretch, goal, closest);
    if (!is_level)
        g_string_append(stretch->out->text, is_met(stretch) ? "at worst " : "at best ");
    g_string_append(stretch->out->text, value);
    if (!is_level)
        series_append_stretch(stretch->out, closest, closest + 1);
}

/* A stretch with one neighbor names only the border to it, so its value is that at the border. */
static void append_value(const Stretch *stretch, guint goal)
{
    g_autofree char *name = metric_name(stretch->goals->samples, goal_at(stretch->goals, goal)->metric);
    if (stretch->goals->shown->len > 1 && !names_share(stretch, stretch->first))
        g_string_append_printf(stretch->out->text, "%s ", name);

    bool begins_series = stretch->first == 0;
    if (begins_series == (stretch->end == stretch->out->series->rows->len)) {
        append_closest_value(stretch, goal);
        return;
    }

    g_autofree char *value = value_at(stretch, goal, begins_series ? stretch->end - 1 : stretch->first);
    g_string_append(stretch->out->text, value);
}

static void append_omissions(const Stretch *stretch)
{
    const Goals *goals = stretch->goals;
    const Series *series = stretch->out->series;
    g_autofree bool *omits = g_new0(bool, series->rows->len);
    for (guint i = stretch->first; i < stretch->end; i++)
        for (guint goal = 0; goal < goals->shown->len; goal++)
            omits[i] |= goal_omits_publications(goal_shown(goals, goal)->expect, goals->samples, series_row(series, i));
    series_append_remark(stretch->out, stretch->first, stretch->end, omits, "only part of the stream");
}

/* A miss names the value of the missed goal, and a success those of all goals.  "Not met throughout" would seem to say
 * that it is met somewhere. */
static void append_stretch(const Stretch *stretch)
{
    GString *text = stretch->out->text;
    g_string_append_printf(text, "%s%s", text->len ? "; " : "", is_met(stretch) ? "met" : "not met");
    if (is_met(stretch) || stretch->end - stretch->first < stretch->out->series->rows->len)
        series_append_stretch(stretch->out, stretch->first, stretch->end);
    append_restriction(stretch);

    bool is_clause = names_share(stretch, stretch->first) && stretch->out->series->rows->len == 1;
    const char *opening = is_clause ? ": " : " (";
    guint first = is_met(stretch) ? 0 : verdict_at(stretch, stretch->first).goal;
    guint end = is_met(stretch) ? stretch->goals->shown->len : first + 1;
    for (guint goal = first; goal < end; goal++) {
        g_string_append(text, goal == first ? opening : ", ");
        append_value(stretch, goal);
    }

    series_append_overload(stretch->out, stretch->first, stretch->end);
    if (is_met(stretch))
        append_omissions(stretch);
    if (!is_clause)
        g_string_append_c(text, ')');
}

/* True if the next row has the same verdict, and quotes the same quantity.  A difference in the proof does not count. */
static bool stretch_continues(const Stretch *stretch)
{
    GoalRow first = verdict_at(stretch, stretch->first), next = verdict_at(stretch, stretch->end);
    return first.outcome == next.outcome && first.goal == next.goal &&
           names_share(stretch, stretch->first) == names_share(stretch, stretch->end);
}

static char *series_text(const Goals *goals, const Scale *scales, const Study *study, const Series *series)
{
    SeriesText out = { study, series, g_string_new(""), false };
    for (Stretch stretch = { goals, scales, &out, 0, 1 }; stretch.first < series->rows->len;
         stretch.first = stretch.end++) {
        while (stretch.end < series->rows->len && stretch_continues(&stretch))
            stretch.end++;
        append_stretch(&stretch);
    }
    return g_string_free(out.text, FALSE);
}

/* ---- goals that allow no miss ---- */

/* Returns the fewest random runs by which a row meets such a goal; 0 if no row does. */
static size_t fewest_random_runs(const Goals *goals)
{
    size_t fewest = 0;
    FOR_ROWS (row, goals->samples) {
        for (guint i = 0; i < goals->shown->len && goals_are_met(goals, row); i++) {
            const Verdict *verdict = goal_verdict(goals, goal_shown(goals, i), row);
            size_t runs = verdict ? verdict_random_runs(verdict, goals->samples) : 0;
            if (runs && (!fewest || runs < fewest))
                fewest = runs;
        }
    }
    return fewest;
}

char *goal_unseen_miss(const Goals *goals)
{
    size_t runs = fewest_random_runs(goals);
    if (!runs)
        return NULL;

    double period = floor(1 / goal_miss_bound(runs));
    g_autofree char *count = measure_grouped((double)runs);
    g_autofree char *rarity = measure_grouped(period);
    g_autofree char *rate = period < 2 ? g_strdup("in most runs") : g_strdup_printf("once in %s runs", rarity);
    return g_strdup_printf("A miss that none of the %s runs has shown could still occur %s.", count, rate);
}

/* ---- the whole text ---- */

void goal_add_lines(Document *document, const Goals *goals)
{
    const Samples *samples = goals->samples;
    g_autofree Scale *scales = g_new(Scale, goals->shown->len);
    for (guint goal = 0; goal < goals->shown->len; goal++)
        scales[goal] = cell_scale(samples, goal_at(goals, goal)->metric);

    g_autoptr(Study) study = study_new(samples);
    g_autoptr(GPtrArray) texts = g_ptr_array_new_with_free_func(g_free);
    for (guint s = 0; s < study->series->len; s++)
        g_ptr_array_add(texts, series_text(goals, scales, study, study->series->pdata[s]));

    g_autoptr(GString) title = g_string_new("");
    g_autofree char *range = study->axis ? study_axis_range(study) : NULL;
    append_goals(title, goals);
    if (range && texts->len == 1) {
        document_paragraph(document, "%s.", title->str);
        document_line(document, "By %s: %s.", range, (const char *)texts->pdata[0]);
    } else {
        if (range)
            g_string_append_printf(title, ". By %s", range);
        study_add_lines(document, study, title->str, texts);
    }

    g_autofree char *unseen = goal_unseen_miss(goals);
    if (unseen)
        document_line(document, "%s", unseen);
}
