/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The answer of `choose`, as a screen and as JSON. */
#include <math.h>
#include <string.h>

#include "analysis/choose/choice.h"
#include "core/intern.h"
#include "report/stored/final_losses.h"
#include "report/goal/condition.h"
#include "report/stored/headline.h"
#include "report/format/json.h"
#include "report/format/layout.h"
#include "report/summary/cell_text.h"
#include "analysis/plan_fields.h"
#include "scenario/sites.h"

static const Standing *standings_end(const Choice *choice)
{
    return choice->standings + choice->contenders->len;
}

static char *name_of(const Choice *choice, const Standing *standing)
{
    if (standing->verdict != VERDICT_MEETS)
        return table_clean(standing->contender->name);
    return layout_variant(standing->contender->name, (guint)(standing - choice->standings));
}

static Scale scale_of(const Choice *choice, const char *metric)
{
    double best = standing_mean(choice->standings, metric);
    return measure_scale(metric, isnan(best) ? 1 : fabs(best));
}

static void add_cost(GString *text, const Choice *choice)
{
    const Standing *best = choice->standings, *second = best + 1;
    Estimate estimate = standing_cell(best, choice->metric).estimate;
    Scale scale = scale_of(choice, choice->metric);
    g_auto(CellText) cell = value_cell(&estimate, scale, "");
    g_autofree char *label = measure_label(choice->metric);
    g_autofree char *value = value_with_unit(cell.value, scale);
    g_string_append_printf(text, "  Its cost (%s) is %s.", label, value);
    if (choice->meeting < 2)
        return;

    const Standing *open = choice_open_cost(choice);
    if (open) {
        g_autofree char *rival = name_of(choice, open);
        g_string_append_printf(text, "  The winner is not proven, because the cost of \"%s\" is only a lower bound.",
                               rival);
        return;
    }

    double cost = estimate.value;
    for (const Standing *one = second; one < best + choice->meeting; one++) {
        if (one->gives_way && standing_cell(one, choice->metric).estimate.value < cost) {
            g_autofree char *rival = name_of(choice, one);
            g_string_append_printf(text, "  \"%s\" is cheaper, but not proven.", rival);
            return;
        }
    }

    double other = standing_cell(second, choice->metric).estimate.value;
    if (!(other <= cost + CHOICE_TIE * fabs(cost)))
        return;
    g_autofree char *name = name_of(choice, second);
    bool faster = standing_mean(best, CHOICE_LATENCY) < standing_mean(second, CHOICE_LATENCY);
    g_string_append_printf(text, "  \"%s\" costs the same within %.0f" NO_BREAK "%%%s.", name, 100 * CHOICE_TIE,
                           faster ? ", but was slower in these runs" : "");
}

static void add_possible_interruption(GString *text, double milliseconds)
{
    Scale scale = measure_scale(HEADLINE_INTERRUPTION, milliseconds);
    g_autofree char *number = value_text(milliseconds, scale);
    g_autofree char *time = value_with_unit(number, scale);
    g_string_append_printf(text, "  Not proven: a rare failure could raise the mean interruption to %s.", time);
}

static void add_headline(GString *text, const Choice *choice)
{
    const char *goals = choice->question->base->expects->len > 1 ? "the goals" : "the goal";
    if (!choice->meeting) {
        g_string_append_printf(text, "No setting %smeets %s.", choice->runs ? "that was tried " : "", goals);
        if (choice->limit.beyond)
            g_string_append_printf(text, "  %s", choice->limit.beyond);
        return;
    }

    g_autofree char *name = name_of(choice, choice->standings);
    if (choice->meeting == 1)
        g_string_append_printf(text, "\"%s\" is the only protocol found to meet %s.", name, goals);
    else
        g_string_append_printf(text, "\"%s\" %s the best of %u protocols that meet %s.", name,
                               choice_open_cost(choice) ? "may be" : "is", choice->meeting, goals);
    add_cost(text, choice);

    const Standing *best = choice->standings;
    if (evidence_lacks_runs(best->proof) && is_interruption(best->proof.unproven.expect->metric) &&
        best->proof.unproven.doubt == DOUBT_CHANCE) {
        add_possible_interruption(text, best->proof.unproven.deciding.judged.high);
    } else if (evidence_lacks_runs(best->proof) || best->proof.bound_goal) {
        Verdict bound = { .expect = best->proof.bound_goal, .doubt = DOUBT_BOUND };
        g_autofree char *doubt = goal_unproven_text(best->proof.bound_goal ? &bound : &best->proof.unproven);
        g_string_append_printf(text, "  %s", doubt);
    }
}

/* ---- the table ---- */

static void column_add(GPtrArray *columns, const Choice *choice, const char *metric)
{
    bool measured = false;
    for (const Standing *one = choice->standings; one < standings_end(choice); one++)
        measured |= !isnan(standing_mean(one, metric));
    if (measured)
        intern_add_once(columns, metric);
}

static const char *const utilizations[] = { CHOICE_UPLOAD, CHOICE_SITE_UPLOAD, CHOICE_SITE_DOWNLOAD, NULL };

/* The table shows one utilization: the highest of the first row. */
static const char *busiest_link(const Choice *choice)
{
    const char *busiest = CHOICE_UPLOAD;
    for (const char *const *metric = utilizations; *metric; metric++)
        if (standing_mean(choice->standings, *metric) > fmax(standing_mean(choice->standings, busiest), 0))
            busiest = *metric;
    return busiest;
}

/* Returns the names of the metrics.  The goals come first.  The usual latency is shown only if no goal is about another. */
static GPtrArray *columns_of(const Choice *choice)
{
    const GPtrArray *goals = choice->question->base->expects;
    GPtrArray *columns = g_ptr_array_new();
    bool timed = false;
    column_add(columns, choice, choice->question->reach->metric);
    for (guint i = 0; i < goals->len; i++) {
        column_add(columns, choice, ((const Expect *)goals->pdata[i])->metric);
        timed |= scale_limits_time(goals->pdata[i]);
    }
    if (!timed)
        column_add(columns, choice, CHOICE_LATENCY);
    column_add(columns, choice, choice->metric);
    column_add(columns, choice, busiest_link(choice));
    return columns;
}

static void add_heading(Table *table, const Choice *choice, const char *metric, Scale scale)
{
    g_autofree char *words = strcmp(metric, CHOICE_UPLOAD) == 0 ? g_strdup("load of the busiest uplink (%)")
                                                                : measure_heading(metric, scale);
    g_autofree char *heading = g_strconcat(strcmp(metric, choice->metric) == 0 ? "cost: " : "", words, NULL);
    table_column(table, 'r', heading, "");
}

static const char *verdict_text(const Standing *standing)
{
    if (evidence_lacks_runs(standing->proof) || standing->proof.bound_goal)
        return "not proven";
    if (standing->is_too_close)
        return "too close";
    if (standing->verdict != VERDICT_MISSES)
        return standing->verdict == VERDICT_MEETS ? "meets" : "overloaded";
    return standing->contender->family ? "none found" : "misses";
}

static double goal_value(const Standing *standing, const Expect *goal)
{
    if (!standing->samples || metric_is_of_load(goal->metric))
        return standing_mean(standing, goal->metric);

    GoalCondition verdict = expectation_in_row(goal, standing->samples, (RowId){ 0, 0 });
    return verdict.lacks_end ? NAN : verdict.observed.value;
}

/* The column of a goal shows the value that was judged. */
static double cell_value(const Choice *choice, const Standing *standing, const char *metric)
{
    FOR_POINTERS (const Expect, goal, choice->question->base->expects) {
        bool is_special =
            goal->pooled || measure_is_pooled(metric) || expectation_limits_maximum(goal) ||
            (standing->samples && expectation_in_row(goal, standing->samples, (RowId){ 0, 0 }).is_of_window);
        if (is_special && strcmp(goal->metric, metric) == 0)
            return goal_value(standing, goal);
    }
    return standing_cell(standing, metric).estimate.value;
}

/* Returns NULL unless the time of a goal on this metric would contradict its verdict.  Free the text. */
static char *share_cell(const Choice *choice, const Standing *standing, const char *metric)
{
    const GPtrArray *goals = choice->question->base->expects;
    for (guint i = 0; standing->samples && i < goals->len; i++) {
        const Expect *goal = goals->pdata[i];
        if (!g_str_equal(goal->metric, metric))
            continue;

        GoalCondition condition = expectation_in_row(goal, standing->samples, (RowId){ 0, 0 });
        if (condition_needs_share(goal, &condition))
            return condition_share_cell(&condition);
    }
    return NULL;
}

static void add_cell(Table *table, const Choice *choice, const Standing *standing, const char *metric)
{
    char *share = share_cell(choice, standing, metric);
    if (share) {
        table_take(table, share);
        return;
    }

    JudgedCell cell = standing_cell(standing, metric);
    cell.estimate.value = cell_value(choice, standing, metric);
    if (isnan(cell.estimate.value)) {
        table_add(table, "no value");
        return;
    }

    g_auto(CellText) text =
        value_cell(&cell.estimate, scale_of(choice, metric), summary_symbols(cell.marks & MARKS_STARRED));
    table_add_value(table, &text, false);
    table_explain_symbols(table, cell.marks);
    if (standing->samples && headline_has_window(standing->samples) && goals_have_windows(choice->question->base))
        table_note(table, "", "The column of a goal shows the %s if that is worse than the whole stream.",
                   headline_window_words(standing->samples));
}

static void add_table(Document *document, const Choice *choice)
{
    g_autoptr(GPtrArray) columns = columns_of(choice);
    Table *table = table_new("");
    table_column(table, 'l', "protocol", "");
    table_column(table, 'l', "verdict", "");
    for (guint c = 0; c < columns->len; c++)
        add_heading(table, choice, columns->pdata[c], scale_of(choice, columns->pdata[c]));

    for (const Standing *one = choice->standings; one < standings_end(choice); one++) {
        table_take(table, name_of(choice, one));
        table_add(table, verdict_text(one));
        for (guint c = 0; c < columns->len; c++)
            add_cell(table, choice, one, columns->pdata[c]);
    }

    table_begin_totals(table);
    table_row(table, "physical limit", "", NULL);
    FOR_POINTERS (const char, metric, columns) {
        double limit = choice_limit(choice, metric);
        table_take(table, isnan(limit) ? g_strdup("unknown") : value_text(limit, scale_of(choice, metric)));
    }
    document_table(document, "Each protocol with the best setting that was found for it", table);
}

/* ---- the notes ---- */

static void explain_verdict(Document *document, const Choice *choice, const Standing *standing)
{
    if (evidence_lacks_runs(standing->proof))
        document_note(document, "",
                      "\"Not proven\" means that the runs met the goal, but are too few to rule out a rare miss.");
    else if (standing->proof.bound_goal)
        document_note(document, "", GOAL_BOUND_LEGEND);
    else if (standing->verdict == VERDICT_MEETS)
        document_note(document, "",
                      "\"Meets\" means that the setting met the goal again in %u runs with new random seeds.",
                      choice->confirming);
    else if (standing->verdict == VERDICT_OVERLOADED)
        document_note(document, "",
                      "\"Overloaded\" means that the workload, as a continuous stream, exceeds the capacity "
                      "of a link or processor. " STREAM_ADVICE);
    else if (standing->contender->family)
        document_note(document, "",
                      "\"None found\" means that no setting that was tried met the goal reliably. Another one might.");
}

static void explain_winner(Document *document, const Choice *choice)
{
    const Standing *winner = choice->standings;
    if (winner->further_runs->len) {
        const char *metric = choice->question->reach->metric;
        const Standing further = { .runs = winner->further_runs };
        double mean = standing_mean(&further, metric);
        if (goal_has_windows(choice->question->reach) && headline_has_window(winner->samples))
            mean = fmin(mean, standing_mean(&further, HEADLINE_WORST));

        g_autofree char *ratio = value_text(mean, measure_scale(metric, 1));
        g_autofree char *label = measure_label(metric);
        document_note(document, "", "The winner got %u further runs, in which its %s was %s" NO_BREAK "%%.",
                      winner->further_runs->len, label, ratio);
    }

    if (winner->held_longer)
        document_note(document, "", "The winner also sustained a stream %.4g times as long as written.",
                      choice->question->longer.factor);

    g_autoptr(GPtrArray) assumptions = choice_assumptions(choice);
    if (assumptions->len) {
        g_autofree char *list = layout_list(assumptions);
        document_note(document, "", "The winner assumes %s.", list);
    }
}

/* Names the first protocol that misses a goal only in a window. */
static void explain_window_miss(Document *document, const Choice *choice)
{
    const GPtrArray *goals = choice->question->base->expects;
    for (const Standing *one = choice->standings; one < standings_end(choice); one++) {
        for (guint i = 0; one->samples && one->verdict == VERDICT_MISSES && i < goals->len; i++) {
            Verdict verdict = goal_judge(goals->pdata[i], one->samples, (RowId){ 0, 0 });
            if (!verdict.misses_only_window)
                continue;

            g_autofree char *name = name_of(choice, one), *setting = g_strconcat(" by ", name, NULL);
            g_autofree char *text = verdict_window_text(&verdict, one->samples, setting);
            document_note(document, "", "%s", text);
            return;
        }
    }
}

static void explain_table(Document *document, const Choice *choice)
{
    for (const Standing *one = choice->standings; one < standings_end(choice); one++)
        explain_verdict(document, choice, one);
    explain_window_miss(document, choice);
    document_note(document, "",
                  "The physical limit is a bound from the latencies and bandwidths alone, which no protocol can beat.");

    if (choice->unfit->len) {
        g_autofree char *list = layout_list(choice->unfit);
        document_note(document, "", "The table leaves out %s, which cannot run %s.", list,
                      choice->question->overlay_stays ? "on this overlay" : "in this scenario");
    }
}

/* ---- the screen ---- */

static void add_setup(Document *document, const Choice *choice)
{
    plan_fields_scenario(document, choice->question->written, PLAN_ALL_POINTS);
    plan_fields_goals(document, choice->question->base);
    if (!choice->runs)
        return;

    g_autofree char *cost = measure_label(choice->metric);
    g_autofree char *runs = measure_grouped((double)choice->runs);
    document_field(document, "Search", "for the lowest cost (%s) among %u protocol%s; %s runs in all", cost,
                   choice->contenders->len, choice->contenders->len == 1 ? "" : "s", runs);
}

Document *choice_screen(const Choice *choice)
{
    Document *document = document_new();
    add_setup(document, choice);

    g_autoptr(GString) headline = g_string_new("");
    add_headline(headline, choice);
    document_paragraph(document, "%s", headline->str);
    if (!choice->runs) {
        document_closing(document, "Nothing was searched; --force finds the closest setting.");
        return document;
    }

    add_table(document, choice);
    explain_table(document, choice);
    if (choice->meeting) {
        const Standing *winner = choice->standings;
        g_autofree char *section = g_strdup_printf("[variant %s]\n%s", winner->contender->name, winner->setup->text);
        document_title(document, "The setting of the winner, as a section for your scenario");
        document_code(document, section);
        explain_winner(document, choice);
    }
    return document;
}

/* ---- JSON ---- */

static void add_keys(JsonBuilder *json, const GArray *lines)
{
    json_add(json, "keys: {");
    for (guint i = 0; lines && i < lines->len; i++) {
        g_autofree char *path = advice_path(&g_array_index(lines, Edit, i));
        json_add(json, "%k %s", path, g_array_index(lines, Edit, i).value);
    }
    json_add(json, "}");
}

static const char *const means[] = { "delivery_ratio", CHOICE_LATENCY, CHOICE_UPLOAD };

static void add_standing(JsonBuilder *json, const Choice *choice, const Standing *standing)
{
    static const char *const verdicts[] = { "meets", "misses", "overloaded" };
    json_add(json, "{ family: %s, verdict: %s", standing->contender->name,
             standing->is_too_close ? "close" : verdicts[standing->verdict]);
    add_keys(json, standing->setup ? standing->setup->lines : NULL);
    json_add(json, "cost: %f", standing_mean(standing, choice->metric));
    for (size_t i = 0; i < G_N_ELEMENTS(means); i++)
        json_add(json, "%k %f", means[i], standing_mean(standing, means[i]));

    json_add(json, "goals: {");
    FOR_POINTERS (const Expect, goal, choice->question->base->expects)
        json_add(json, "%k %f", goal->name, goal_value(standing, goal));

    json_add(json, "}, further_runs: %d, too_few_runs: %b", standing->further_runs->len,
             evidence_lacks_runs(standing->proof));
    if (scenario_has_sites(choice->question->base->scenarios[0])) {
        json_add(json, "%k %f", CHOICE_SITE_UPLOAD, standing_mean(standing, CHOICE_SITE_UPLOAD));
        json_add(json, "%k %f", CHOICE_SITE_DOWNLOAD, standing_mean(standing, CHOICE_SITE_DOWNLOAD));
    }
    if (standing->proof.unproven.runs_needed > 0)
        json_add(json, "runs_needed: %f", standing->proof.unproven.runs_needed);
    if (cell_flaw(standing_cell(standing, choice->metric), choice->metric, FOR_COST) != FLAW_NONE)
        json_add(json, "cost_is_bound: %b", true);
    if (standing->proof.bound_goal)
        json_add(json, "goal_with_bound: %s", standing->proof.bound_goal->name);
    json_add(json, "}");
}

static int by_cost(gconstpointer a, gconstpointer b, gpointer metric)
{
    double x = standing_mean(a, metric), y = standing_mean(b, metric);
    return isnan(x) || isnan(y) ? !!isnan(x) - !!isnan(y) : (x > y) - (x < y);
}

char *choice_json(const Choice *choice)
{
    g_autoptr(GArray) sorted = g_array_new(FALSE, FALSE, sizeof(Standing));
    g_array_append_vals(sorted, choice->standings, choice->contenders->len);
    g_array_sort_with_data(sorted, by_cost, (gpointer)choice->metric);

    JsonBuilder *json = json_builder_new();
    json_add(json, "{ best: %s, runs: %t, minimize: %s, limit: {",
             choice->meeting ? choice->standings->contender->name : NULL, (gint64)choice->runs, choice->metric);
    json_add(json, "cost: %f", choice_limit(choice, choice->metric));
    for (size_t i = 0; i < G_N_ELEMENTS(means); i++)
        json_add(json, "%k %f", means[i], choice_limit(choice, means[i]));
    json_add(json, "beyond: %s }, families: [", choice->limit.beyond);
    for (guint i = 0; i < sorted->len; i++)
        add_standing(json, choice, &g_array_index(sorted, Standing, i));

    g_autoptr(GPtrArray) assumptions = choice_assumptions(choice);
    json_add(json, "], assumptions: %a }", assumptions);
    return json_end(json);
}
