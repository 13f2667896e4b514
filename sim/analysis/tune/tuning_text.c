/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The answer of `tune`, as a screen and as JSON. */
#include <math.h>

#include "core/metric_text.h"
#include "experiment/store.h"
#include "report/stored/validity.h"
#include "report/judge/flaw.h"
#include "report/goal/sentences.h"
#include "report/format/json.h"
#include "report/format/layout.h"
#include "report/judge/overload.h"
#include "analysis/tune/tuning.h"
#include "analysis/plan_fields.h"
#include "report/goal/time_goal.h"
#include "report/stored/settings.h"
#include "report/summary/blocks.h"
#include "report/summary/cell_text.h"
#include "scenario/ini.h"

enum { MAX_ROWS = 30 }; /* of a large sweep, the table has the settings around the best */

/* Returns a name such as "mesh with fanout = 5". */
static char *name_of(const Tuning *tuning, const Candidate *setting)
{
    const Plan *plan = tuning->plan;
    const char *label = plan->points[setting->point].label;
    bool named = plan->variant_count > 1 || !*label;
    g_autofree char *variant = layout_variant(plan_variant_label(plan, setting->variant), setting->variant);
    g_autofree char *point = table_clean(label);
    return g_strconcat(named ? variant : "", named && *label ? " with " : "", point, NULL);
}

/* Only shares and times have one; else "". */
static const char *goal_unit(const Expect *goal)
{
    if (measure_is_share(goal->metric))
        return "%";
    return measure_find(goal->metric) && measure_is_time(goal->metric) ? measure_scale(goal->metric, 0).unit : "";
}

/* Returns a value of a goal exactly, because "99.95 %" must not become ">99.9 %". */
static char *goal_value(const Expect *goal, double value)
{
    g_autofree char *number = digits_format("%.10g", measure_is_share(goal->metric) ? 100 * value : value);
    return g_strconcat(number, *goal_unit(goal) ? NO_BREAK : "", goal_unit(goal), NULL);
}

char *tuning_goal_text(const Expect *goal)
{
    static const char *const signs[] = { "=", "≠", "<", "≤", ">", "≥", "from" };
    g_autofree char *label = measure_label(goal->metric), *low = goal_value(goal, goal->value);
    g_autofree char *high = goal_value(goal, goal->high);

    GString *text = g_string_new(label);
    if (goal->against)
        g_string_append_printf(text, ", minus that of %s,", goal->against);
    g_string_append_printf(text, " %s" NO_BREAK "%s", signs[goal->op], low);
    if (goal->op == EXPECT_WITHIN)
        g_string_append_printf(text, " to %s", high);
    return g_string_free(text, FALSE);
}

/* Counts the settings in this state that precede `before` in the order of cost; if it is NULL, all in this state. */
static uint32_t count_in(const Tuning *tuning, CandidateState state, const Candidate *before)
{
    uint32_t count = 0;
    for (const Candidate *s = tuning->settings; s < (before ? before : tuning->settings + tuning->count); s++)
        count += s->state == state;
    return count;
}

static char *cost_label(const Tuning *tuning)
{
    return tuning->of_key ? table_clean(tuning_key(tuning)->heading) : measure_label(tuning->metric);
}

static char *cost_text(const Tuning *tuning, const Candidate *setting)
{
    if (tuning->of_key)
        return table_clean(tuning_key_value(tuning, setting)->text);

    Scale scale = cell_scale(tuning->samples, tuning->metric);
    g_auto(CellText) cell = value_cell(&setting->cost, scale, "");
    return value_with_unit(cell.value, scale);
}

static void add_open_cost(GString *text, const Tuning *tuning)
{
    const Candidate *open = tuning_open_cost(tuning);
    if (!open || !tuning->best)
        return;

    g_autofree char *name = name_of(tuning, open);
    g_string_append_printf(text, "  The winner is not proven, because the cost of %s is only a lower bound.", name);
}

/* True if a setting is not proven, and more runs would not help. */
static bool rests_on_bound(const Candidate *setting)
{
    return setting->state == CANDIDATE_UNPROVEN && !verdict_lacks_runs(&setting->verdict);
}

static void add_unproven(GString *text, const Tuning *tuning)
{
    const Candidate *unproven = tuning->unproven;
    if (unproven != tuning->best) {
        g_autofree char *name = name_of(tuning, unproven);
        g_string_append_printf(text, "  %s is cheaper, and its mean is good enough.", name);
    }

    g_autofree char *doubt = goal_unproven_text(&unproven->verdict);
    g_string_append_printf(text, "  %s", doubt);

    /* Otherwise the next sentence, or the note on the budget, has the remedy. */
    if (!rests_on_bound(unproven) && !count_in(tuning, CANDIDATE_CLOSE, tuning->best) && !unproven->has_budget)
        g_string_append(text, "  A proof needs a larger replications-max.");
}

static const char *winning_words(const Tuning *tuning)
{
    if (tuning->best == tuning->unproven)
        return "whose mean meets";
    return tuning->unproven || count_in(tuning, CANDIDATE_CLOSE, tuning->best) ? "that is known to meet" : "that meets";
}

static void add_headline(GString *text, const Tuning *tuning)
{
    const Candidate *best = tuning->best, *second = tuning->second;
    const char *goals = tuning->plan->expects->len > 1 ? "the goals" : "the goal";
    g_autofree char *cost = cost_label(tuning);
    uint32_t close = count_in(tuning, CANDIDATE_CLOSE, best);

    if (best) {
        g_autofree char *name = name_of(tuning, best), *value = cost_text(tuning, best);
        g_string_append_printf(text, "%s %s the cheapest setting %s %s.  Its cost (%s) is %s.", name,
                               tuning_open_cost(tuning) ? "may be" : "is", winning_words(tuning), goals, cost, value);
    } else {
        g_string_append_printf(text, "No setting %s %s%s.", close ? "is known to meet" : "meets", goals,
                               count_in(tuning, CANDIDATE_OVERLOADED, NULL) ? " without overload" : "");
    }

    if (second) {
        g_autofree char *name = name_of(tuning, second), *value = cost_text(tuning, second);
        bool same = second->cost.high == best->cost.low && second->cost.low == best->cost.high;
        bool alike = !(second->cost.low > best->cost.high);
        const char *remark = "";
        if (same)
            remark = " too";
        else if (alike)
            remark = "; the intervals of the two costs overlap";
        g_string_append_printf(text, "  The runner-up is %s, which costs %s%s.", name, value, remark);
    } else if (best != tuning->unproven) {
        g_string_append(text, "  There is no runner-up.");
    }
    if (tuning->unproven)
        add_unproven(text, tuning);
    add_open_cost(text, tuning);

    if (close)
        g_string_append_printf(text,
                               "  %u %ssetting%s too close to a goal to decide; a larger replications-max may "
                               "decide it.",
                               close, best ? "cheaper " : "", close > 1 ? "s are" : " is");

    uint32_t overloaded = count_in(tuning, CANDIDATE_OVERLOADED, best);
    if (overloaded)
        g_string_append_printf(text, "  %u %ssetting%s overloaded.", overloaded, best ? "cheaper " : "",
                               overloaded > 1 ? "s are" : " is");
    if (best && best->overloaded && tuning->allows_overload)
        g_string_append(text, "  Only overloaded settings were found to qualify.");
}

/* The verdict "overloaded" needs no mark. */
static bool is_marked(const Candidate *setting)
{
    return setting->overloaded && setting->state != CANDIDATE_OVERLOADED;
}

static const char *verdict_of(const Tuning *tuning, const Candidate *setting)
{
    static const char *const words[] = { "undecided",   "meets",      "misses",    "too close",
                                         "has no goal", "overloaded", "not proven" };
    if (setting->absence)
        return setting->absence;
    if (isnan(setting->cost.value))
        return "cost unknown";
    if (setting->verdict.deciding.lacks_end)
        return "runs lack a value";
    if (setting->state == CANDIDATE_MISSES && setting->cases.count)
        return "covers too little";
    if (tuning_cost_is_open(setting))
        return "cost incomplete";
    if (setting == tuning->best && setting != tuning->unproven)
        return "best";
    return setting == tuning->second ? "runner-up" : words[setting->state];
}

/* Returns `words` with the unit of the goal's values.  Free the text. */
static char *with_unit(const char *words, const Expect *goal)
{
    return *goal_unit(goal) ? g_strdup_printf("%s (%s)", words, goal_unit(goal)) : g_strdup(words);
}

/* Adds an estimate with the marks that `run` gives to this metric of the setting. */
static void add_cell(Table *table, const Tuning *tuning, const Candidate *setting, const char *metric, CellText *cell)
{
    guint marks = cell_beside_goal(tuning->samples, setting->row, metric).marks;
    cell->mark = summary_symbols(marks & MARKS_STARRED);
    table_add_value(table, cell, false);
    table_explain_symbols(table, marks);
}

/* Adds the value for a goal and its interval, in the unit of the goal. */
static void add_value(Table *table, const Tuning *tuning, const Candidate *setting)
{
    Estimate value = setting->value;
    if (!setting->goal || !value.count) {
        table_row(table, setting->goal ? "no value" : "", "", NULL);
        return;
    }

    const Expect *goal = setting->goal;
    if (condition_needs_share(goal, &setting->in_all_runs)) {
        table_take(table, condition_share_cell(&setting->in_all_runs));
        table_add(table, "");
        if (setting->in_all_runs.is_of_share)
            table_note(table, "", "A goal on a percentile counts a miss as never arriving.");
        return;
    }

    if (!goal->against && cell_has_equal_runs(&(JudgedCell){ .estimate = value })) {
        ExposedRatio ratio = { value, &validity_of(tuning->samples, setting->row)->exposure };
        if (!delivery_needs_interval(goal->metric, ratio))
            value.low = value.high = value.value;
    }

    Scale scale = { .factor = measure_is_share(goal->metric) ? 100 : 1, .unit = goal_unit(goal) };
    g_auto(CellText) cell = value_cell(&value, scale, "");
    add_cell(table, tuning, setting, goal->metric, &cell);
    table_add(table, cell.interval ? cell.interval : "");
}

static const char *why_no_cost(const Tuning *tuning, const Candidate *setting)
{
    return setting->has_row ? cell_why_empty(tuning->samples, setting->row, tuning->metric) : "no run";
}

static Table *table_with_headings(const Tuning *tuning, Scale scale)
{
    g_autofree char *words = tuning->of_key ? cost_label(tuning) : measure_heading(tuning->metric, scale);
    g_autofree char *cost = g_strconcat("cost: ", words, NULL);
    Table *table = table_new("");
    table_add_column(table, (TableColumn){ .align = 'l', .is_prose = true }, "setting");
    table_column(table, 'r', cost, "");
    table_column(table, 'l', "verdict", "");

    const Expect *first = tuning->plan->expects->pdata[0];
    bool has_several = tuning->plan->expects->len > 1;
    g_autofree char *label = measure_label(first->metric);
    g_autofree char *compared = g_strconcat(label, first->against ? ", difference" : "", NULL);
    g_autofree char *goal = has_several ? g_strdup("the goal that decides") : with_unit(compared, first);
    if (has_several)
        table_column(table, 'l', goal, "name");
    table_column(table, 'r', goal, "mean");
    table_column(table, 'l', goal, INTERVAL_HEADING);

    table_column(table, 'r', "runs", "");
    return table;
}

static void add_row(Table *table, const Tuning *tuning, const Candidate *setting, Scale scale)
{
    g_auto(CellText) cost = value_cell(&setting->cost, scale, "");
    table_take(table, name_of(tuning, setting));
    if (tuning->of_key)
        table_take(table, cost_text(tuning, setting));
    else if (isnan(setting->cost.value))
        table_add(table, why_no_cost(tuning, setting));
    else
        add_cell(table, tuning, setting, tuning->metric, &cost);
    table_take(table, g_strconcat(verdict_of(tuning, setting), is_marked(setting) ? " !" : "", NULL));

    if (tuning->plan->expects->len > 1)
        table_take(table, setting->goal ? with_unit(setting->goal->name, setting->goal) : g_strdup(""));
    add_value(table, tuning, setting);
    table_take(table, measure_count(setting->runs));
}

static void explain_row(Document *document, const Candidate *setting)
{
    if (is_marked(setting) || setting->state == CANDIDATE_OVERLOADED)
        document_note(document, is_marked(setting) ? "!" : "", "%s", "Overloaded: " OVERLOAD_MEANING ".");
    if (setting->absence || isnan(setting->cost.value) || tuning_cost_is_open(setting))
        return;

    if (setting->state == CANDIDATE_OPEN)
        document_note(
            document, "",
            "An \"undecided\" setting has too few runs for a verdict. It got no more, because it costs too much to win.");
    if (setting->state == CANDIDATE_MISSES && !setting->verdict.deciding.lacks_end && !setting->cases.count)
        document_note(document, "", "\"Misses\" means that the setting does not meet a goal.");
    if (rests_on_bound(setting))
        document_note(document, "", GOAL_BOUND_LEGEND);
    else if (setting->state == CANDIDATE_UNPROVEN)
        document_note(document, "",
                      "\"Not proven\" means that the mean meets the goal, but the runs are too few to rule "
                      "out a rare miss.");
}

static void add_table(Document *document, const Tuning *tuning)
{
    uint32_t center = tuning->best ? (uint32_t)(tuning->best - tuning->settings) : tuning->count;
    uint32_t rows = MIN(MAX_ROWS, tuning->count);
    uint32_t above = MIN(center, rows / 2);
    const Candidate *shown = tuning->settings + MIN(center - above, tuning->count - rows);

    Scale scale = cell_scale(tuning->samples, tuning->metric);
    Table *table = table_with_headings(tuning, scale);
    for (uint32_t i = 0; i < rows; i++) {
        add_row(table, tuning, &shown[i], scale);
        explain_row(document, &shown[i]);
        if (shown[i].runs != shown->runs)
            document_note(document, "",
                          "The numbers of runs differ, because Banyan adds runs only where it needs them to decide.");
    }

    document_table(document, "The settings, from the cheapest to the most expensive", table);
    if (rows < tuning->count)
        document_note(document, "", "The table shows %u of %u settings; --format json lists all.", rows, tuning->count);
}

/* Names the last setting before the best for which the share of the cases decides. */
static void add_cases(Document *document, const Tuning *tuning)
{
    const Candidate *last = NULL, *end = tuning->best ? tuning->best : tuning->settings + tuning->count;
    for (const Candidate *s = tuning->settings; s < end; s++)
        if (s->cases.count && s->state != CANDIDATE_OPEN)
            last = s;
    if (!last)
        return;

    g_autofree char *name = name_of(tuning, last), *share = measure_value("delivery_ratio", last->cases.value);
    g_autofree char *metric = table_clean(last->goal->metric);
    document_note(document, "", "%s leaves out misses, and its goal needs a coverage of %.0f" NO_BREAK "%%; %s has %s.",
                  metric, 100 * expectation_cases(last->goal->metric), name, share);
}

static void add_endless(Document *document, const Tuning *tuning)
{
    for (const Candidate *s = tuning->settings; s < tuning->settings + tuning->count; s++) {
        if (!s->verdict.deciding.lacks_end)
            continue;

        const MetricName *declared = measure_find(s->goal->metric);
        document_note(document, "", "%s has no upper limit if some runs %s, so such a setting misses its goal.",
                      s->goal->metric, metric_text(declared, METRIC_UNENDED));
        return;
    }
}

/* Names the cheapest setting that misses its goal only in a window. */
static void add_window_miss(Document *document, const Tuning *tuning)
{
    const Candidate *end = tuning->best ? tuning->best : tuning->settings + tuning->count;
    for (const Candidate *s = tuning->settings; s < end; s++) {
        if (s->state != CANDIDATE_MISSES || !s->verdict.misses_only_window)
            continue;

        g_autofree char *name = name_of(tuning, s), *setting = g_strconcat(" by ", name, NULL);
        g_autofree char *text = verdict_window_text(&s->verdict, tuning->samples, setting);
        document_note(document, "", "%s", text);
        return;
    }
}

static void add_confirmation(Document *document, const Tuning *tuning)
{
    const Candidate *best = tuning->best;
    if (!best)
        return;
    if (!best->unseen) {
        document_note(document, "", "The best setting meets its goals with every seed, so it needs no further check.");
        return;
    }

    g_autofree char *further = measure_grouped(best->runs - best->unseen), *all = measure_grouped(best->runs);
    g_autofree char *rarity = measure_grouped(floor(1 / goal_miss_bound(best->runs)));
    document_note(document, "",
                  "To guard against luck, the best setting was checked again with new random seeds. That took %s of "
                  "its %s runs. A bad run that none of them has shown could still occur once in %s runs.",
                  further, all, rarity);
    if (best->needs_bound)
        document_note(document, "", "No number of runs can prove a goal that allows no miss.");
}

/* True if the budget of events has ended a confirmation before its usual length, or before its verdict was clear. */
static bool lacks_budget(const Candidate *setting)
{
    uint32_t further = setting->runs - setting->unseen;
    bool is_unclear = setting->state == CANDIDATE_UNPROVEN || setting->state == CANDIDATE_CLOSE;
    return setting->has_budget && (is_unclear || (setting->state == CANDIDATE_MEETS && further < CONFIRMING_RUNS));
}

static void add_budget(Document *document, const Tuning *tuning)
{
    for (const Candidate *s = tuning->settings; s < tuning->settings + tuning->count; s++) {
        if (!lacks_budget(s))
            continue;

        g_autofree char *name = name_of(tuning, s);
        document_note(document, "",
                      "The check of %s was cut short by its budget of %d million events. For a longer one, set "
                      "replications to more than %u.",
                      name, CONFIRMING_MILLION_EVENTS, s->most);
    }
}

static bool differ_in_failure(const Samples *samples)
{
    const GPtrArray *sections = settings_shared(samples, NULL)->sections;
    FOR_SECTIONS (section, sections) {
        FOR_ENTRIES (entry, section)
            if (g_str_equal(section->kind, "failure") && !entry->value)
                return true;
    }
    return false;
}

Document *tuning_screen(const Tuning *tuning)
{
    Document *document = document_new();
    g_autofree char *runs = measure_grouped((double)tuning->runs);
    g_autofree char *cost = cost_label(tuning);
    setup_add_to_document(document, tuning->samples);
    plan_fields_goals(document, tuning->plan);
    document_field(document, "Search", "for the lowest cost (%s) among %u setting%s; %s runs in all", cost,
                   tuning->count, tuning->count == 1 ? "" : "s", runs);

    g_autoptr(GString) headline = g_string_new("");
    add_headline(headline, tuning);
    document_paragraph(document, "%s", headline->str);

    document_note(document, "", "A setting meets a goal if its whole 95" NO_BREAK "%% confidence interval does.");
    if (!tuning->of_key && g_str_equal(tuning->metric, "messages"))
        document_note(document, "", "The cost is the number of messages that all nodes together send in one run.");
    if (tuning->best && differ_in_failure(tuning->samples))
        document_note(document, "",
                      "The settings differ in a failure, so the search may have preferred the mildest failure to the "
                      "best design. To see which failures each design can stand, use \"banyan compare\".");
    add_table(document, tuning);
    add_cases(document, tuning);
    add_window_miss(document, tuning);
    add_endless(document, tuning);
    add_confirmation(document, tuning);
    add_budget(document, tuning);
    return document;
}

bool tuning_store(const Tuning *tuning, const char *directory, GError **error)
{
    const Candidate *best = tuning->best;
    const Expect *goal = best ? best->goal : tuning->plan->expects->pdata[0];
    g_autofree char *low = goal->against ? NULL : format_number(goal->value);
    g_autofree char *high = low && goal->op == EXPECT_WITHIN ? format_number(goal->high) : NULL;
    g_autofree char *cost = best ? format_number(tuning->best_at) : NULL;
    g_autofree char *marked = best ? name_of(tuning, best) : NULL;
    g_autofree char *name = layout_print(marked ? marked : "", false);

    g_autofree char *text =
        g_strjoin("\n", tuning->metric, goal->metric, low ? low : "", high ? high : "", cost ? cost : "", name, NULL);
    const Plan *plan = tuning->plan;
    return store_set_meta(directory, "tune", text, error) &&
           store_set_meta(directory, "tune_variant", best ? plan->variants[best->variant] : "", error) &&
           store_set_meta(directory, "tune_point", best ? plan->points[best->point].json : "", error);
}

/* ---- JSON ---- */

static void add_estimate(JsonBuilder *json, const char *name, const Estimate *estimate)
{
    json_add(json, "%k { mean: %f, low: %f, high: %f }", name, estimate->value, estimate->low, estimate->high);
}

static void add_setting(JsonBuilder *json, const Tuning *tuning, const Candidate *setting, bool details)
{
    static const char *const states[] = {
        "open", "meets", "misses", "close", "without_goal", "overloaded", "not_proven"
    };
    if (!setting) {
        json_builder_add_null_value(json);
        return;
    }

    json_add(json, "{ variant: %s, point: %j", tuning->plan->variants[setting->variant],
             tuning->plan->points[setting->point].json);
    if (details) {
        json_add(json, "verdict: %s, runs: %d, confirming_runs: %d", states[setting->state], setting->runs,
                 setting->unseen ? setting->runs - setting->unseen : 0);
        add_estimate(json, "cost", &setting->mean_cost);
        if (setting->goal) {
            json_add(json, "goal: %s", setting->goal->name);
            add_estimate(json, "value", &setting->value);
        }
        if (setting->in_all_runs.is_of_share && setting->in_all_runs.judged.count && !setting->verdict.worst.lacks_end)
            add_estimate(json, "share_in_time", &setting->in_all_runs.judged);
        if (setting->cases.count)
            add_estimate(json, "cases", &setting->cases);
        if (setting->state == CANDIDATE_UNPROVEN)
            json_add(json, "runs_needed: %f", rests_on_bound(setting) ? NAN : setting->verdict.runs_needed);
        if (setting->few_crashes)
            json_add(json, "too_few_crashes: %b", true);
        if (setting->cost_is_bound)
            json_add(json, "cost_is_bound: %b", true);
        if (setting->overloaded)
            json_add(json, "overloaded: %b", true);
    }
    json_add(json, "}");
}

char *tuning_json(const Tuning *tuning)
{
    JsonBuilder *json = json_builder_new();
    json_add(json, "{ best:");
    add_setting(json, tuning, tuning->best, false);
    json_add(json, "runs: %t, minimize: %s, runner_up:", (gint64)tuning->runs, tuning->metric);
    add_setting(json, tuning, tuning->second, false);
    if (tuning->best && tuning->best->has_exact_goal)
        json_add(json, "miss_bound: %f", goal_miss_bound(tuning->best->runs));

    json_add(json, "settings: [");
    for (uint32_t i = 0; i < tuning->count; i++)
        add_setting(json, tuning, &tuning->settings[i], true);
    json_add(json, "], proven: %b", tuning->best && tuning->best != tuning->unproven && !tuning_open_cost(tuning));
    json_add(json, "}");
    return json_end(json);
}
