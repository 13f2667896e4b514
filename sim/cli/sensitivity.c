/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `sensitivity`: finds the keys, written or not, that decide the answer of a scenario. */
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "cli/question.h"
#include "cli/simulate.h"
#include "core/duration.h"
#include "core/error_pass.h"
#include "core/units.h"
#include "experiment/store.h"
#include "report/answer/answer.h"
#include "report/stored/absence.h"
#include "report/judge/result_warnings.h"
#include "figure/plot_gnuplot.h"
#include "report/format/layout.h"
#include "analysis/sensitivity/sensitivity.h"
#include "analysis/sensitivity/sensitivity_picture.h"
#include "report/stored/planned.h"
#include "report/stored/headline.h"
#include "report/stored/settings.h"
#include "scenario/metrics.h"
#include "scenario/own/requested.h"

/* The most replications of the scenario itself: if there is nothing to choose, and to find what `run` would
 * describe. */
enum { OWN_FEW = 3, OWN_MOST = 20 };

#define WORTH_TELLING_S 2.0 /* a shorter time needs no corrected estimate */
#define LATENCY "latency_p50_ms"
#define TAIL_LATENCY "latency_p99_ms"

static char *metric, *point;

static const GOptionEntry options[] = {
    { "metric", 0, 0, G_OPTION_ARG_STRING, &metric, "metric to analyze (default: the main metric)", "NAME" },
    { "point", 0, 0, G_OPTION_ARG_STRING, &point, "sweep point, from 0 (default: one where the variants differ)", "N" },
    STORE_OPTIONS("sensitivity"),
    QUESTION_OPTIONS,
    { 0 }
};

/* ---- the question: which metric, at which sweep point ---- */

static bool can_ask(const Plan *plan, GError **error)
{
    const Scenario *on_sockets = plan_first_on_sockets(plan);
    if (on_sockets)
        return question_can_repeat(plan, on_sockets, error);

    g_auto(GStrv) names = parse_list(metric ? metric : "");
    if (g_strv_length(names) > 1)
        return error_set(error, SIM_ERROR_RANGE, "--metric: sensitivity analyzes one metric; run it once for each");
    return !metric || !metric_is_of_machine(metric) ||
           error_set(error, SIM_ERROR_RANGE, "--metric: '%s' depends on the machine; use another metric", metric);
}

/* Returns how many replications of each variant and point are run to find the question, and limits the plan to them. */
static uint32_t *own_runs(Plan *plan, uint32_t given)
{
    uint32_t count = plan->variant_count * plan->point_count, *wanted = g_new(uint32_t, count);
    plan->precision = NAN;
    bool chooses = (!point && plan->point_count > 1) || (!metric && plan->variant_count > 1);
    plan->replications = MIN(plan->replications, chooses ? OWN_MOST : OWN_FEW);

    for (uint32_t i = 0; i < count; i++)
        wanted[i] = !point || i % plan->point_count == given ? plan->replications : 0;
    return wanted;
}

/* Without `answer`, the question is about the metric in which `run` finds a difference.  If there is none, it is about
 * the median latency, as long as a node is reached. */
static guint usual_metric(const Samples *samples, const GArray *chosen, int at)
{
    guint subject = choice_subject(samples, chosen);
    int latency = samples_find(samples->metrics, headline_has_window(samples) ? HEADLINE_LATENCY : LATENCY);
    bool timed = latency >= 0 && samples_mean(samples, (RowId){ 0, (guint)MAX(at, 0) }, (guint)latency).count;
    return choice_varies(samples, subject) || !timed ? subject : (guint)latency;
}

/* Chooses the metrics and the sweep point to analyze from the unmodified scenario's runs, unless the user has named
 * them. */
static bool choose_question(Samples *samples, Sensitivity *sensitivity, GError **error)
{
    const Plan *plan = sensitivity->plan;
    settings_load(samples, question_options.sets);
    char *given[] = { metric, NULL };
    g_autoptr(GArray) chosen = print_metrics(samples, &(PrintOrder){ .metrics = metric ? given : NULL }, error);
    if (!chosen)
        return false;
    if (!chosen->len)
        return error_set(error, SIM_ERROR_RESULT, "%s: the scenario has no answer; name one with --metric", plan->path);

    for (guint i = 0; !metric && i < chosen->len; i++) {
        guint *index = &g_array_index(chosen, guint, i);
        *index = (guint)samples_find(samples->metrics, headline_stand_in(samples, samples_metric(samples, *index)));
    }

    char *ratio = (char *)headline_metric(samples);
    int reached = samples_find(samples->metrics, ratio);
    int at = point ? samples_find(samples->points, plan->points[sensitivity->point].json) : -1;
    bool named = metric || settings_of_experiment(samples, "answer");
    guint first = named ? g_array_index(chosen, guint, 0) : usual_metric(samples, chosen, at);
    guint subject = first;
    if (!choice_varies(samples, first))
        subject =
            reached >= 0 && choice_varies(samples, (guint)reached) ? (guint)reached : choice_subject(samples, chosen);

    const char *json = samples_point(samples, choice_point(samples, subject));
    for (uint32_t p = 0; !point && p < plan->point_count; p++)
        if (strcmp(plan->points[p].json, json) == 0)
            sensitivity->point = p;

    for (guint i = 1; named && !metric && !sensitivity->next && i < chosen->len; i++)
        if (g_array_index(chosen, guint, i) != (guint)reached)
            sensitivity->next = g_strdup(samples_metric(samples, g_array_index(chosen, guint, i)));
    sensitivity->metrics = g_strdupv((char *[]){ (char *)samples_metric(samples, first),
                                                 reached < 0 || (guint)reached == first ? NULL : ratio, NULL });

    if (measure_is_time(sensitivity->metrics[0]) || samples_find(samples->metrics, TAIL_LATENCY) < 0)
        sensitivity->latency_metric = NULL;
    else if (sensitivity->latency_metric)
        sensitivity->latency_metric = headline_latency(samples);
    return true;
}

/* ---- the command ---- */

/* Prints the cost, for runs that take `slowness` times as long as estimated.  *told is the longest time that was printed
 * before, in seconds, or 0; the cost is printed again only if it is much higher. */
static void announce(const Experiment *experiment, const Sensitivity *sensitivity, unsigned workers, double slowness,
                     double *told)
{
    SensitivityCost cost = sensitivity_cost(sensitivity);
    double runs = 0, seconds = 0;
    for (uint32_t i = 0; experiment->plan->scenarios[i]; i++) {
        runs += experiment->wanted[i];
        if (experiment->wanted[i])
            seconds += experiment->wanted[i] * world_seconds(experiment->plan->scenarios[i]);
    }

    double longest = (seconds + slowness * cost.seconds[1]) / workers;
    if (*told > 0 && longest < fmax(2 * *told, WORTH_TELLING_S))
        return;

    g_autofree char *time = duration_estimate_range((seconds + slowness * cost.seconds[0]) / workers, longest);
    g_printerr("note: %s%u keys need about %.0f to %.0f runs, which take %s on %u core%s.  After Ctrl-C, the same "
               "command continues.\n",
               *told > 0 ? "the first runs show a higher cost: " : "", cost.keys, runs + cost.runs[0],
               runs + cost.runs[1], time, workers, workers == 1 ? "" : "s");
    *told = longest;
}

/* Returns how many times as long as estimated the runs of the scenario itself took; at least 1. */
static double slowness_of(const Samples *samples, const Sensitivity *sensitivity)
{
    const Plan *plan = sensitivity->plan;
    double measured = 0, estimated = 0;
    for (uint32_t i = 0; i < plan->variant_count; i++) {
        RowId row;
        if (plan_find_row(plan, i, sensitivity->point, samples, &row))
            measured += samples_value(samples, row, "wall_s");
        estimated += world_seconds(plan->scenarios[i * plan->point_count + sensitivity->point]);
    }
    return measured > estimated ? measured / estimated : 1;
}

/* Runs the scenario itself, and chooses the metrics and the sweep point. */
static bool prepare(const Experiment *experiment, Sensitivity *sensitivity, GError **error)
{
    uint32_t guess = sensitivity->point;
    unsigned workers;
    double told = 0;
    sensitivity->variations = variations_new(sensitivity->plan, guess, error);
    if (!sensitivity->variations || !experiment_workers(experiment, &workers, error))
        return false;
    announce(experiment, sensitivity, workers, 1, &told);

    g_autoptr(Samples) samples = simulate_to_samples(experiment, error);
    if (!samples || !choose_question(samples, sensitivity, error))
        return false;
    sensitivity_judge(sensitivity, samples);

    g_autoptr(GPtrArray) remarks = remark_texts(samples);
    char *absence = absence_sentence(samples);
    if (absence)
        g_ptr_array_add(remarks, absence);
    print_notes(remarks, NULL);

    if (sensitivity->point != guess) {
        variations_free(sensitivity->variations);
        if (!(sensitivity->variations = variations_new(sensitivity->plan, sensitivity->point, error)))
            return false;
    }
    announce(experiment, sensitivity, workers, slowness_of(samples, sensitivity), &told);
    return true;
}

static bool draw(const char *place, const char *file, GError **error)
{
    g_autoptr(Samples) samples = samples_read(place, SAMPLES_ALL, error);
    if (!samples)
        return false;

    g_autoptr(PlotSheet) sheet = plot_sensitivity(samples, &(PlotAsk){ .name = "sensitivity" });
    return !error_pass_on(&samples->error, error) && plot_gnuplot_save(sheet, file, error);
}

/* `figure` is NULL if none could be drawn. */
static void print_answer(const Sensitivity *sensitivity, const char *figure)
{
    g_autoptr(Document) document = sensitivity_screen(sensitivity);
    if (figure)
        document_closing(document, "The figure is %s.", figure);

    g_autofree char *next = layout_shell(sensitivity->next ? sensitivity->next : "NAME");
    document_closing(document, "For another metric, use --metric" NO_BREAK "%s.", next);
    print_screen(document);
}

static bool run(char **arguments, GError **error)
{
    requested_by_option(&metric);
    Experiment experiment;

    g_autoptr(Plan) plan = question_plan(&experiment, arguments[0], NULL, error);
    g_auto(Sensitivity) sensitivity = { .plan = plan, .latency_metric = metric ? NULL : TAIL_LATENCY };
    if (!plan || !can_ask(plan, error) ||
        !option_count("--point", point, 0, plan->point_count - 1, &sensitivity.point, error))
        return false;

    const char *place = question_directory(plan, "sensitivity");
    g_autofree uint32_t *wanted = own_runs(plan, sensitivity.point);
    experiment.directory = place;
    experiment.wanted = wanted;
    if (!prepare(&experiment, &sensitivity, error) || !sensitivity_search(&experiment, &sensitivity, error))
        return false;

    g_autofree char *json = sensitivity_json(&sensitivity);
    g_autofree char *figure = g_build_filename(place, "sensitivity.svg", NULL);
    bool is_drawn = store_set_meta(place, SENSITIVITY_META, json, error) && draw(place, figure, error);

    if (question_wants_json())
        question_print(g_steal_pointer(&json));
    else
        print_answer(&sensitivity, is_drawn ? figure : NULL);
    (void)fflush(stdout);
    return is_drawn;
}

const Command command_sensitivity = {
    .name = "sensitivity",
    .task = TASK_ANALYZE,
    .example = "first.ini --metric delivery_ratio",
    .usage = "SCENARIO [--metric NAME] [--point N] [options]",
    .summary = "find the assumptions on which the result depends",
    .details =
        "Varies the applicable parameters one at a time, including those left at their defaults: each is halved, "
        "doubled, toggled or set to its other choices.  Lists those that reverse the ranking of the variants, "
        "eliminate a difference, or change the metric or the delivery ratio by at least 10 % (2 points for a "
        "percentage).  An explicitly set parameter whose effect is at most proportional is only named in a note.  "
        "Without --metric, a table for latency_p99_ms is added unless the main metric is a time.\n\n"
        "One run screens each change; the top eight are tested with new seeds, and only these are reported.  The cost "
        "is printed first.  The runs are stored, so the same command resumes after Ctrl-C.  Draws sensitivity.svg; "
        "`banyan plot` draws it in other formats.",
    .options = options,
    .least = 1,
    .most = 1,
    .run = run,
};
