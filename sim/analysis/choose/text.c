/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The answer of `choose`, as text and as JSON. */
#include <math.h>
#include <string.h>

#include "analysis/choose/choice.h"
#include "report/format/json.h"
#include "report/format/layout.h"
#include "analysis/tune/tuning.h"
#include "report/format/table.h"
#include "scenario/sites.h"

enum { GOALS_NAMED = 3, COLUMNS_MOST = 6 };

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

/* Returns "the goal (delivery ratio ≥ 99 %)". */
static char *goals_text(const Choice *choice)
{
    const GPtrArray *goals = choice->question->base->expects;
    if (goals->len > GOALS_NAMED)
        return g_strdup_printf("the %u goals", goals->len);

    g_autoptr(GPtrArray) texts = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < goals->len; i++)
        g_ptr_array_add(texts, tuning_goal_text(goals->pdata[i]));
    g_autofree char *list = layout_list(texts);
    return g_strdup_printf("the goal%s (%s)", goals->len > 1 ? "s" : "", list);
}

/* Costs near 1 byte per byte differ only in their second decimal. */
static char *cost_text(const char *metric, double cost)
{
    return strcmp(metric, CHOICE_COST) == 0 ? digits_fixed(cost, 2) : measure_value(metric, cost);
}

static void add_cost(GString *text, const Choice *choice)
{
    const Standing *best = choice->standings, *second = best + 1;
    double cost = standing_mean(best, choice->metric);
    g_autofree char *label = measure_label(choice->metric), *value = cost_text(choice->metric, cost);
    g_string_append_printf(text, "  Its mean cost (%s) is %s.", label, value);
    if (choice->meeting < 2)
        return;

    double other = standing_mean(second, choice->metric);
    if (!(other <= cost + CHOICE_TIE * fabs(cost)))
        return;
    g_autofree char *name = name_of(choice, second);
    bool faster = standing_mean(best, CHOICE_LATENCY) < standing_mean(second, CHOICE_LATENCY);
    g_string_append_printf(text, "  %s costs the same within %.0f" NO_BREAK "%%%s.", name, 100 * CHOICE_TIE,
                           faster ? ", but was slower in these runs" : "");
}

static void add_headline(GString *text, const Choice *choice)
{
    g_autofree char *goals = goals_text(choice);
    if (!choice->meeting) {
        g_string_append_printf(text, "No setting %smeets %s.", choice->runs ? "that was tried " : "", goals);
        if (choice->limit.beyond)
            g_string_append_printf(text, "  %s", choice->limit.beyond);
        return;
    }

    g_autofree char *name = name_of(choice, choice->standings);
    if (choice->meeting == 1)
        g_string_append_printf(text, "%s is the only protocol found to meet %s.", name, goals);
    else
        g_string_append_printf(text, "%s is the best of %u protocols that meet %s.", name, choice->meeting, goals);
    add_cost(text, choice);
    if (choice->standings->unproven.runs_needed > 0) {
        g_autofree char *doubt = goal_unproven_text(&choice->standings->unproven);
        g_string_append_printf(text, "  %s", doubt);
    }
}

/* ---- the table ---- */

typedef struct {
    const char *metrics[COLUMNS_MOST];
    guint count;
} Columns;

static void column_add(Columns *columns, const Choice *choice, const char *metric)
{
    bool measured = false;
    for (const Standing *one = choice->standings; one < standings_end(choice); one++)
        measured |= !isnan(standing_mean(one, metric));
    for (guint i = 0; i < columns->count; i++)
        if (strcmp(columns->metrics[i], metric) == 0)
            return;
    if (measured && columns->count < COLUMNS_MOST)
        columns->metrics[columns->count++] = metric;
}

static const char *const utilizations[] = { CHOICE_UPLOAD, CHOICE_SITE_UPLOAD, CHOICE_SITE_DOWNLOAD, NULL };

static bool is_utilization(const char *metric)
{
    return g_strv_contains(utilizations, metric);
}

/* The table has space for one utilization: the highest of the first row. */
static const char *busiest_link(const Choice *choice)
{
    const char *busiest = CHOICE_UPLOAD;
    for (const char *const *metric = utilizations; *metric; metric++)
        if (standing_mean(choice->standings, *metric) > fmax(standing_mean(choice->standings, busiest), 0))
            busiest = *metric;
    return busiest;
}

/* The goals come first.  The usual latency is shown only if no goal is about another. */
static Columns columns_of(const Choice *choice)
{
    const GPtrArray *goals = choice->question->base->expects;
    Columns columns = { .count = 0 };
    bool timed = false;
    column_add(&columns, choice, choice->question->reach->metric);
    for (guint i = 0; i < MIN(goals->len, GOALS_NAMED); i++) {
        column_add(&columns, choice, ((const Expect *)goals->pdata[i])->metric);
        timed |= scale_latency_of(goals->pdata[i]) != NULL;
    }
    if (!timed)
        column_add(&columns, choice, CHOICE_LATENCY);
    column_add(&columns, choice, choice->metric);
    column_add(&columns, choice, busiest_link(choice));
    return columns;
}

/* Shares of nodes are rounded down, so that 99.996 % does not look like all. */
static char *cell_text(const Choice *choice, const char *metric, double value, Scale scale)
{
    if (isnan(value))
        return g_strdup("no value");
    if (strcmp(metric, choice->question->reach->metric) == 0)
        return digits_fixed(floor(1e4 * value + 1e-6) / 100, 2);
    if (is_utilization(metric))
        return digits_fixed(100 * value, 0);
    if (strcmp(metric, CHOICE_COST) == 0)
        return cost_text(metric, value);
    double shown = value * scale.factor;
    return shown >= 10 && !measure_is_share(metric) ? measure_count(round(shown)) : measure_number(value, scale);
}

/* The labels of the usual columns are too long for a table with so many. */
static void add_heading(Table *table, const char *metric, Scale scale)
{
    g_autofree char *label = measure_label(metric), *unit = g_strdup_printf(*scale.unit ? "(%s)" : "%s", scale.unit);
    if (strcmp(metric, "delivery_ratio") == 0)
        table_column(table, 'r', "delivery", "ratio (%)");
    else if (strcmp(metric, CHOICE_UPLOAD) == 0)
        table_column(table, 'r', "max. uplink", "util. (%)");
    else if (is_utilization(metric))
        table_column(table, 'r', strcmp(metric, CHOICE_SITE_UPLOAD) == 0 ? "site uplink" : "site downlink",
                     "util. (%)");
    else if (strcmp(metric, CHOICE_COST) == 0)
        table_column(table, 'r', "bytes", "per byte");
    else
        table_column(table, 'r', label, unit);
}

static const char *verdict_text(const Standing *standing)
{
    if (standing->too_few_runs)
        return "not proven";
    if (standing->verdict != VERDICT_MISSES)
        return standing->verdict == VERDICT_MEETS ? "meets" : "overloaded";
    return standing->contender->family ? "none found" : "misses";
}

static double goal_value(const Choice *choice, const Standing *standing, guint index)
{
    const GPtrArray *runs = standing->runs;
    return goals_value(choice->question->base->expects, index, (const MeasuredRun *const *)runs->pdata, runs->len);
}

/* The column of a pooled goal shows the value that was judged. */
static double cell_value(const Choice *choice, const Standing *standing, const char *metric)
{
    const GPtrArray *goals = choice->question->base->expects;
    for (guint i = 0; i < goals->len; i++) {
        const Expect *goal = goals->pdata[i];
        if (goal->pooled && strcmp(goal->metric, metric) == 0)
            return goal_value(choice, standing, i);
    }
    return standing_mean(standing, metric);
}

static void add_table(GString *out, const Choice *choice)
{
    Columns columns = columns_of(choice);
    Scale scales[COLUMNS_MOST];
    g_autoptr(Table) table = table_new("");
    table_column(table, 'l', "", "");
    table_column(table, 'l', "goal", "");

    for (guint c = 0; c < columns.count; c++) {
        double best = standing_mean(choice->standings, columns.metrics[c]);
        scales[c] = measure_scale(columns.metrics[c], isnan(best) ? 1 : fabs(best));
        add_heading(table, columns.metrics[c], scales[c]);
    }

    for (const Standing *one = choice->standings; one < standings_end(choice); one++) {
        table_take(table, name_of(choice, one));
        table_add(table, verdict_text(one));
        for (guint c = 0; c < columns.count; c++)
            table_take(table,
                       cell_text(choice, columns.metrics[c], cell_value(choice, one, columns.metrics[c]), scales[c]));
    }

    table_row(table, "physical limit", "", NULL);
    for (guint c = 0; c < columns.count; c++) {
        double value = choice_limit(choice, columns.metrics[c]);
        table_take(table, isnan(value) ? g_strdup("unknown") : cell_text(choice, columns.metrics[c], value, scales[c]));
    }

    g_autofree char *text = table_screen(table, table_rows(table), G_MAXUINT);
    g_string_append(out, text);
}

static void add_footnotes(GString *out, const Choice *choice, guint width)
{
    bool doubtful = false, overloaded = false;
    for (const Standing *one = choice->standings; one < standings_end(choice); one++) {
        doubtful |= one->too_few_runs;
        overloaded |= one->verdict == VERDICT_OVERLOADED;
    }

    if (doubtful)
        layout_paragraph(out, "not proven: met in these runs, but they are too few to rule out a rare miss.", width);
    if (overloaded)
        layout_paragraph(out,
                         "overloaded: as a continuous stream, the workload exceeds the capacity of a link or "
                         "processor.  " STREAM_ADVICE,
                         width);
}

static void add_assumptions(GString *out, const Choice *choice, guint width)
{
    g_autoptr(GPtrArray) assumptions = choice_assumptions(choice);
    if (!assumptions->len)
        return;

    g_autofree char *list = layout_list(assumptions), *text = g_strdup_printf("The winner assumes %s.", list);
    layout_paragraph(out, text, width);
}

static void add_confirmations(GString *text, const Choice *choice)
{
    const Standing *winner = choice->standings;
    g_string_append_printf(text, "  Each \"meets\" was confirmed with %u new seeds", choice->confirming);
    if (winner->further_runs->len) {
        const char *metric = choice->question->reach->metric;
        double mean = standing_mean(&(Standing){ .runs = winner->further_runs }, metric);
        g_autofree char *ratio = cell_text(choice, metric, mean, measure_scale(metric, 1));
        g_autofree char *label = measure_label(metric);
        g_string_append_printf(text, ", and the winner with %u more (%s %s" NO_BREAK "%%)", winner->further_runs->len,
                               label, ratio);
    }
    g_string_append_c(text, '.');

    if (winner->held_longer)
        g_string_append_printf(text, "  The winner also sustained a stream %.4g times as long as written.",
                               choice->question->longer.factor);
}

static void add_method(GString *text, const Choice *choice)
{
    g_autofree char *runs = measure_count((double)choice->runs);
    g_string_append_printf(text, "%s runs.", runs);
    if (choice->meeting)
        add_confirmations(text, choice);
    if (!choice->unfit->len)
        return;

    g_autofree char *list = layout_list(choice->unfit);
    g_string_append_printf(text, "  %s cannot run %s.", list,
                           choice->question->overlay_stays ? "on this overlay" : "in this scenario");
}

char *choice_text(const Choice *choice, guint width)
{
    g_autoptr(GString) headline = g_string_new(""), method = g_string_new("");
    GString *out = g_string_new("");
    add_headline(headline, choice);
    if (!choice->runs)
        g_string_append(headline, "  Nothing was searched; --force finds the closest setting.");
    layout_paragraph(out, headline->str, width);
    if (!choice->runs)
        return g_string_free(out, FALSE);

    g_string_append_c(out, '\n');
    add_table(out, choice);
    add_footnotes(out, choice, width);
    if (choice->meeting) {
        g_autofree char *name = table_clean(choice->standings->contender->name);
        g_string_append_printf(out, "\n[variant %s]\n%s", name, choice->standings->setup->text);
    }

    g_string_append_c(out, '\n');
    add_assumptions(out, choice, width);
    add_method(method, choice);
    layout_paragraph(out, method->str, width);
    return g_string_free(out, FALSE);
}

/* ---- JSON ---- */

static void add_keys(JsonBuilder *json, const Ini *keys)
{
    json_add(json, "keys: {");
    for (guint i = 0; keys && i < keys->sections->len; i++) {
        const Section *section = keys->sections->pdata[i];
        for (guint k = 0; k < section->entries->len; k++) {
            const Entry *entry = &g_array_index(section->entries, Entry, k);
            g_autofree char *path = sections_path(section, entry);
            json_builder_set_member_name(json, path);
            json_builder_add_string_value(json, entry->value);
        }
    }
    json_add(json, "}");
}

static void add_member(JsonBuilder *json, const char *name, double value)
{
    json_builder_set_member_name(json, name);
    json_add_number(json, value);
}

static const char *const means[] = { "delivery_ratio", CHOICE_LATENCY, CHOICE_UPLOAD };

static void add_standing(JsonBuilder *json, const Choice *choice, const Standing *standing)
{
    static const char *const verdicts[] = { "meets", "misses", "overloaded" };
    const GPtrArray *goals = choice->question->base->expects;
    json_add(json, "{ family: %s, verdict: %s", standing->contender->name, verdicts[standing->verdict]);
    add_keys(json, standing->setup ? standing->setup->keys : NULL);
    add_member(json, "cost", standing_mean(standing, choice->metric));
    for (size_t i = 0; i < G_N_ELEMENTS(means); i++)
        add_member(json, means[i], standing_mean(standing, means[i]));

    json_add(json, "goals: {");
    for (guint i = 0; i < goals->len; i++) {
        const Expect *goal = goals->pdata[i];
        add_member(json, goal->name, goal_value(choice, standing, i));
    }

    json_add(json, "}, further_runs: %d, too_few_runs:", standing->further_runs->len);
    json_builder_add_boolean_value(json, standing->too_few_runs);
    if (scenario_has_sites(choice->question->base->scenarios[0])) {
        add_member(json, CHOICE_SITE_UPLOAD, standing_mean(standing, CHOICE_SITE_UPLOAD));
        add_member(json, CHOICE_SITE_DOWNLOAD, standing_mean(standing, CHOICE_SITE_DOWNLOAD));
    }
    if (standing->unproven.runs_needed > 0)
        add_member(json, "runs_needed", standing->unproven.runs_needed);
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
    add_member(json, "cost", choice_limit(choice, choice->metric));
    for (size_t i = 0; i < G_N_ELEMENTS(means); i++)
        add_member(json, means[i], choice_limit(choice, means[i]));
    json_add(json, "beyond: %s }, families: [", choice->limit.beyond);
    for (guint i = 0; i < sorted->len; i++)
        add_standing(json, choice, &g_array_index(sorted, Standing, i));

    g_autoptr(GPtrArray) assumptions = choice_assumptions(choice);
    json_add(json, "], assumptions: [");
    for (guint i = 0; i < assumptions->len; i++)
        json_builder_add_string_value(json, assumptions->pdata[i]);
    json_add(json, "]}");
    return json_end(json);
}
