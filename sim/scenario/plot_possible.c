/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Notes each [plot] for which the scenario alone shows that the runs will have no data.  figure/plot_plan.c checks what
 * depends on the axes of a figure. */
#include "scenario/plot_possible.h"

#include <string.h>

#include "core/condition.h"
#include "core/fault.h"
#include "core/key_note.h"
#include "core/metric_text.h"
#include "failure/metric_names.h"
#include "registry/plugins.h"
#include "scenario/effect/effects.h"
#include "scenario/layers.h"
#include "scenario/look.h"
#include "scenario/metrics.h"
#include "scenario/model_metrics.h"
#include "scenario/own/own.h"
#include "scenario/plot_functions.h"
#include "scenario/quantity.h"
#include "scenario/stream_times.h"

#define NEEDS_PUBLICATIONS "it needs publications, from a section [workload NAME] with kind = publish"
#define NEEDS_STREAM "it needs a workload with at least one publication before the end of the run"
#define NEEDS_SERIES "it needs series = yes in [record]"

/* Says why a scenario has no values of `name`, in a text that is never freed; NULL if it may have some. */
typedef const char *Lack(const Scenario *scenario, const char *name);

typedef struct {
    const Keys *keys;
    GPtrArray *scenarios; /* of the variants that the figure shows */
    guint variants;       /* the number of these */
    const bool *points;   /* for each sweep point, whether the figure shows it; NULL: it may show all */
    bool has_answer;      /* the scenario names the default metric */
} PlannedFigure;

static const char *joined(const char *start, const char *end)
{
    g_autofree char *text = g_strconcat(start, end, NULL);
    return g_intern_string(text);
}

static bool fails(const Scenario *scenario, const char *condition)
{
    return condition && !condition_holds(&(Subject){ .scenario = scenario }, condition);
}

static const char *only_if(const char *condition)
{
    g_autofree char *words = key_condition_text(condition);
    return joined("it has one only if ", words);
}

/* ---- what a scenario lacks ---- */

static const char *lack_of_publications(const Scenario *scenario, const char *name)
{
    if (fails(scenario, "the scenario has publications"))
        return NEEDS_PUBLICATIONS;
    return fails(scenario, "a publication is made") ? NEEDS_STREAM : NULL;
}

static bool declares(const MetricName *table, const char *name)
{
    while (table && table->name && !g_str_equal(table->name, name))
        table++;
    return table && table->name;
}

/* The keys of a protocol can select a version with further counters. */
static const char *lack_of_protocol(const Scenario *scenario, const char *name)
{
    g_autofree char *list = metric_protocols(name);
    if (!list || declares(scenario_protocol(scenario)->counters, name) || scenario->mixes_versions)
        return NULL;

    g_auto(GStrv) owners = parse_list(list);
    const Variant *kind = scenario->protocol.variant;
    if (kind && g_strv_contains((const char *const *)owners, kind->name))
        return NULL;
    return joined("it needs another kind in [protocol]: ", list);
}

/* For a measure or a counter of a protocol or an overlay.  A protocol of a plug-in may inherit it. */
static const char *lack_of_owner(const Scenario *scenario, const char *name)
{
    const Protocol *protocol = (const Protocol *)scenario->protocol.variant;
    const Overlay *overlay = scenario_overlay(scenario);
    bool may_have =
        protocol && (registry_is_added(&protocol->variant) || declares(protocol->counters, name) ||
                     declares(protocol->values, name) || declares(metrics_of_measures(protocol->measures), name));
    if (overlay->live)
        may_have |=
            declares(overlay->live->counters, name) || declares(metrics_of_measures(overlay->live->measures), name);
    return may_have ? NULL : "it needs another kind in [protocol] or [overlay]";
}

/* `what` is the end of a metric's name, such as crashed_share. */
static const char *lack_of_ending(const Scenario *scenario, const Part *failure, const char *what)
{
    if (registry_is_added(failure->variant))
        return NULL;
    if (!failure_metrics_row(failure->variant, what, 0))
        return joined("check the end of the name, which is unknown for kind = ", failure->variant->name);

    const FailureMetrics *row;
    for (unsigned i = 0; (row = failure_metrics_row(failure->variant, what, i)); i++)
        if (row->when && !condition_holds(&(Subject){ .scenario = scenario, .part = failure }, row->when))
            return only_if(row->when);
    return NULL;
}

static const char *lack_of_failure(const Scenario *scenario, const char *name)
{
    const char *lack = "no section [failure NAME] has this name";
    for (guint i = 0; i < scenario->failures->len; i++) {
        const Part *failure = scenario->failures->pdata[i];
        g_autofree char *start = g_strdelimit(g_strconcat(FAILURE_METRIC_PREFIX, failure->name, "_", NULL), "-", '_');
        if (!g_str_has_prefix(name, start))
            continue;

        lack = lack_of_ending(scenario, failure, name + strlen(start));
        if (!lack)
            return NULL;
    }
    return lack;
}

static const char *lack_of_class(const Scenario *scenario, const char *class)
{
    for (uint32_t i = 0; i < scenario->network.class_count; i++)
        if (g_str_equal(scenario->network.class_list[i].name, class))
            return NULL;
    return "it needs classes in [network], with a class of this name";
}

static const char *lack_of_link(const Scenario *scenario, const char *link)
{
    for (uint32_t i = 0; i < scenario->network.link_count; i++)
        if (g_strcmp0(scenario->network.links[i].name, link) == 0)
            return NULL;
    return joined("it needs a section [link ", joined(link, "]"));
}

static const char *lack_of_publisher(const Scenario *scenario, const char *kind)
{
    bool publishes = scenario_protocol(scenario)->publishes && g_str_equal(scenario->protocol.variant->name, kind);
    return publishes ? NULL : "it needs a protocol of this name that makes its own publications";
}

/* For a metric such as delivery_ratio[group.NAME]. */
static const char *lack_of_part(const Scenario *scenario, const char *name)
{
    g_autofree char *part = g_str_has_suffix(name, "]") ? g_strndup(name, strlen(name) - 1) : g_strdup("");
    g_auto(GStrv) words = g_strsplit_set(part, "[.", 3);
    if (g_strv_length(words) != 3)
        return NULL;

    if (g_str_equal(words[1], "class"))
        return lack_of_class(scenario, words[2]);
    if (g_str_equal(words[1], "link"))
        return lack_of_link(scenario, words[2]);
    if (g_str_equal(words[1], "protocol"))
        return lack_of_publisher(scenario, words[2]);

    bool of_group = g_str_equal(words[1], "group");
    if (!of_group && !g_str_equal(words[1], "workload"))
        return NULL;

    const GPtrArray *parts = of_group ? scenario->groups : scenario->workloads;
    for (guint i = 0; i < parts->len; i++) {
        const char *own = of_group ? ((const Group *)parts->pdata[i])->name : ((const Part *)parts->pdata[i])->name;
        if (g_strcmp0(own, words[2]) != 0)
            continue;

        if (!of_group && !workload_can_publish(scenario, parts->pdata[i]))
            return "this workload needs at least one publication before the end of the run";
        return lack_of_publications(scenario, name);
    }

    g_autofree char *section = g_strdup_printf("it needs a section [%s %s]", words[1], words[2]);
    return g_intern_string(section);
}

/* Finds the file of sim/metric/ that has a metric.  A communication model may have one of the same name. */
static const Metric *general_owner(const char *name)
{
    for (guint i = 0; metrics[i]; i++)
        if (declares(metrics[i]->names, name))
            return metrics[i];
    return NULL;
}

static const MetricName *general_metric(const char *name)
{
    const MetricName *metric = general_owner(name) ? general_owner(name)->names : NULL;
    while (metric && !g_str_equal(metric->name, name))
        metric++;
    return metric;
}

static bool is_only_of_run(const MetricName *metric)
{
    return metric_text(metric, METRIC_OF_WHOLE_RUN) != NULL;
}

static const char *lack_of_general(const Scenario *scenario, const MetricName *metric)
{
    const char *condition = metric_text(metric, METRIC_ONLY_IF);
    const char *needs = metric_text(metric, METRIC_NEEDS);
    if (condition && !fails(scenario, condition))
        return NULL;

    bool is_of_deliveries = quantity_series(metric->name).kind == SERIES_BY_SENDING;
    const char *lack = is_of_deliveries ? lack_of_publications(scenario, metric->name) : NULL;
    if (lack || !condition)
        return lack;
    return needs ? joined("it needs ", needs) : only_if(condition);
}

static const char *lack_of_values(const Scenario *scenario, const char *name, bool over_time)
{
    g_autofree char *base = g_strndup(name, strcspn(name, "["));
    bool is_ratio = own_metric_find(base) != measures_find(base); /* a section [metric NAME] */
    if (!metric_find(base) || is_ratio || registry_added_metric(base))
        return NULL;
    if (metric_is_added(base))
        return general_metric(base) || metric_of_communication(base) ? NULL : lack_of_owner(scenario, base);
    if (g_str_has_prefix(base, FAILURE_METRIC_PREFIX))
        return lack_of_failure(scenario, base);

    const MetricName *general = general_metric(base);
    const char *lack = general ? lack_of_general(scenario, general) : lack_of_protocol(scenario, base);
    if (metric_of_communication(base) && (lack || !general))
        return model_metric_lack(scenario, name, over_time);
    if (!lack && general && is_only_of_run(general) && strchr(name, '[') && !strstr(name, "[link."))
        return "only the whole run has it, so remove the brackets";
    return lack ? lack : lack_of_part(scenario, name);
}

static const char *lack_of_metric(const Scenario *scenario, const char *name)
{
    return lack_of_values(scenario, name, false);
}

/* For x = section. */
static const char *lack_of_sections(const Scenario *scenario, const char *name)
{
    const char *lack = lack_of_metric(scenario, name);
    if (lack || strchr(name, '[') || !general_metric(name) || metric_of_communication(name) || metric_is_added(name))
        return lack;

    g_autofree char *of_link = g_strconcat(name, "[link.NAME]", NULL);
    g_autofree char *of_set = g_strconcat(name, "[nodes.NAME]", NULL);
    bool has_parts = !is_only_of_run(general_metric(name)) && (scenario->sets || !lack_of_publications(scenario, name));
    return metric_find(of_link) || (has_parts && metric_find(of_set)) ? NULL : "no section has it, so change 'x'";
}

/* For the metric on the x axis. */
static const char *lack_of_one_value(const Scenario *scenario, const char *name)
{
    if (!own_metric_find(name) && model_metric_is_ambiguous(scenario, name))
        return "each section has its own, so add the name of one in brackets";
    return lack_of_metric(scenario, name);
}

/* A figure without `y` shows the delivery ratio, or else the share of the calls or messages that complete. */
static const char *lack_of_default(const Scenario *scenario, const char *name)
{
    return model_metric_lack(scenario, "completed_ratio", false) ? lack_of_metric(scenario, name) : NULL;
}

static const char *lack_of_steps(const Scenario *scenario, const char *name)
{
    return scenario->record.series ? NULL : NEEDS_SERIES;
}

static const char *lack_of_series(const Scenario *scenario, const char *name)
{
    g_autofree char *base = g_strndup(name, strcspn(name, "["));
    TimeSeries series = quantity_series(base);
    if (lack_of_steps(scenario, name))
        return NEEDS_SERIES;
    if (quantity_is_of_interruption(name) && !quantity_is_only_series(name) && !quantity_has_interruption_series())
        return "your own metric replaces one of its series, so rename that metric";
    if (series.is_of_publications && series.kind != SERIES_BY_SENDING)
        return fails(scenario, "the scenario has publications") ? NEEDS_PUBLICATIONS : NULL;
    if (series.is_of_publications && (lack_of_publications(scenario, name) || !general_metric(base)))
        return lack_of_publications(scenario, name);
    if (series.is_of_publications)
        return lack_of_metric(scenario, base);
    if (series.only_if)
        return fails(scenario, series.only_if) ? only_if(series.only_if) : NULL;
    return lack_of_values(scenario, metric_find(base) ? name : series.like, true);
}

static const char *lack_of_distribution(const Scenario *scenario, const char *name)
{
    const Quantity *quantity = quantity_find(name);
    const char *mean = quantity_of_measure(name).like;
    if (!quantity)
        return lack_of_metric(scenario, mean);
    if (quantity->yields && metric_is_added(mean))
        return NULL;

    const char *lack = lack_of_metric(scenario, quantity_metric(quantity));
    return !lack && quantity->table == IN_DISTRIBUTION ? lack_of_steps(scenario, name) : lack;
}

static const char *lack_of_depths(const Scenario *scenario, const char *name)
{
    if (scenario_overlay(scenario)->live || part_has_trait(scenario, &scenario->overlay, TRAIT_ALL_LINKED) ||
        scenario->settings.deadline >= 0)
        return "it needs " DEPTH_NEEDS;
    if (fails(scenario, "there are several nodes"))
        return only_if("there are several nodes");
    return lack_of_publications(scenario, name);
}

static const char *lack_of_overlay(const Scenario *scenario, const char *name)
{
    bool is_recorded = scenario->nodes <= QUANTITY_MOST_DRAWN_NODES || scenario->record.deliveries != RECORD_NONE;
    return is_recorded ? NULL : "it needs deliveries = first in [record], with so many nodes";
}

static const char *lack_of_sets(const Scenario *scenario, const char *name)
{
    return scenario->sets ? NULL : "it needs a section [nodes NAME]";
}

/* ---- the keys of a figure ---- */

/* Adds a note if all scenarios of the figure lack something, and returns true then. */
static bool note_lack(const PlannedFigure *figure, const char *key, const char *name, Lack *lack_of)
{
    const char *lack = NULL;
    for (guint i = figure->scenarios->len; i-- > 0;) {
        lack = lack_of(figure->scenarios->pdata[i], name);
        if (!lack)
            return false;
    }

    const char *runs = keys_given(figure->keys, "variants") ? "no run of these variants" : "no run";
    const char *where = figure->points ? " at the point of 'at'" : "";
    keys_note(figure->keys, key, "%s%s will have a value of '%s'; %s", runs, where, name, lack);
    return true;
}

/* Over time, a metric of sim/metric/ has parts only if they are sets of nodes, and it counts their deliveries. */
static bool has_part_over_time(const char *base, const char *part)
{
    extern const Metric metric_messages;
    const Metric *owner = general_owner(base);
    if (!owner || own_metric_find(base) || metric_is_added(base) || metric_of_communication(base))
        return true;
    return g_str_has_prefix(part, "[nodes.") && owner->deliveries && owner != &metric_messages;
}

char *plot_part_lacks_series(const char *name)
{
    g_autofree char *base = g_strndup(name, strcspn(name, "["));
    if (!strchr(name, '[') || !quantity_has_series(base) || has_part_over_time(base, strchr(name, '[')))
        return NULL;
    return g_strdup_printf("runs do not record '%s' over time; remove x = time, or write %s", name, base);
}

static void check_series(const PlannedFigure *figure, const char *name, bool is_in_list)
{
    g_autofree char *base = g_strndup(name, strcspn(name, "["));
    g_autofree char *of_part = plot_part_lacks_series(name);
    bool is_interruption = quantity_is_of_interruption(name) && !quantity_is_only_series(name);
    if (is_interruption && is_in_list)
        keys_note(figure->keys, "y", "'%s' over time is not supported in a list; give it a [plot] of its own", name);
    else if (!is_interruption && !quantity_has_series(base))
        keys_note(figure->keys, "y", "runs do not record '%s' over time; remove x = time, or use a metric such as %s",
                  name, metric_of_communication(name) ? "completed_ratio" : "delivery_ratio");
    else if (of_part)
        keys_note(figure->keys, "y", "%s", of_part);
    else
        note_lack(figure, "y", name, lack_of_series);
}

/* If `x` is also a metric, one run must have both. */
static void check_pair(const PlannedFigure *figure, const char *x, const char *y)
{
    if (note_lack(figure, "y", y, lack_of_metric))
        return;

    for (guint i = 0; i < figure->scenarios->len; i++)
        if (!lack_of_metric(figure->scenarios->pdata[i], x) && !lack_of_metric(figure->scenarios->pdata[i], y))
            return;
    keys_note(figure->keys, "y", "no run will have values of both '%s' and '%s'; change one of them", x, y);
}

static void check_metrics(const PlannedFigure *figure, const char *x)
{
    bool bars;
    const char *y = keys_value(figure->keys, "y");
    g_auto(GStrv) names = look_metrics(y ? y : "", &bars);
    if (!y && g_str_equal(x, "time"))
        note_lack(figure, "x", x, lack_of_steps);
    if (!y && !figure->has_answer)
        note_lack(figure, "y", "delivery_ratio", lack_of_default);

    for (char **name = names; *name; name++) {
        if (g_str_equal(x, "time"))
            check_series(figure, *name, names[1] != NULL);
        else if (g_str_equal(x, "section"))
            note_lack(figure, "y", *name, lack_of_sections);
        else
            check_pair(figure, x, *name);
    }
}

static void check_distribution(const PlannedFigure *figure, const char *inner)
{
    bool misses;
    g_autofree char *of_runs = look_metric_of_runs(inner, &misses);
    note_lack(figure, "x", of_runs ? of_runs : inner, of_runs ? lack_of_one_value : lack_of_distribution);
}

static void check_overlay(const PlannedFigure *figure)
{
    if (!note_lack(figure, "x", "overlay", lack_of_overlay) && g_strcmp0(keys_value(figure->keys, "y"), "latency") == 0)
        note_lack(figure, "y", "latency", lack_of_publications);
}

static bool has_sets(const char *name, bool over_time)
{
    if (own_metric_find(name) || metric_is_added(name) || strchr(name, '['))
        return true;
    if (g_str_has_prefix(name, FAILURE_METRIC_PREFIX) || (metric_of_communication(name) && !general_metric(name)))
        return false;

    g_autofree char *of_set = g_strconcat(name, "[nodes.NAME]", NULL);
    const MetricName *metric = metric_find(of_set);
    return metric && !is_only_of_run(metric) && (!over_time || has_part_over_time(name, "[nodes.NAME]"));
}

static const char *lack_of_default_sets(const Scenario *scenario, const char *name)
{
    return lack_of_publications(scenario, name) ? "calls and messages have no sets of nodes, so set 'y'" : NULL;
}

/* `shown` lists the metrics that need a value for each set; NULL: the figure shows the default metric. */
static void check_sets(const PlannedFigure *figure, const char *role, const char *shown)
{
    if (g_strcmp0(keys_value(figure->keys, role), "sets") != 0 || note_lack(figure, role, "sets", lack_of_sets))
        return;
    if (!shown && !figure->has_answer)
        note_lack(figure, role, "sets", lack_of_default_sets);

    bool bars;
    bool over_time = g_strcmp0(keys_value(figure->keys, "x"), "time") == 0;
    g_auto(GStrv) names = look_metrics(shown ? shown : "", &bars);
    for (char **name = names; *name; name++)
        if (!has_sets(*name, over_time))
            keys_note(figure->keys, role,
                      "runs do not have '%s'%s for each set of nodes; use another metric, or remove it", *name,
                      over_time ? " over time" : "");
}

/* `inner` is the argument of a distribution, or NULL. */
static void check_roles(const PlannedFigure *figure, const char *inner)
{
    bool misses;
    g_autofree char *of_runs = inner ? look_metric_of_runs(inner, &misses) : NULL;
    const char *shown = keys_given(figure->keys, "y") ? keys_value(figure->keys, "y") : NULL;
    if (inner)
        shown = of_runs ? of_runs : "";

    check_sets(figure, "curves", shown);
    check_sets(figure, "panels", shown);
}

static void check_figure(const PlannedFigure *figure)
{
    const char *x = keys_given(figure->keys, "x") ? keys_value(figure->keys, "x") : "";
    g_autofree char *inner = NULL;
    g_autofree char *function = parse_call(x, &inner);
    if (g_str_equal(x, "sequence"))
        return;

    if (function)
        check_distribution(figure, inner);
    else if (g_str_equal(x, "overlay"))
        check_overlay(figure);
    else if (look_is_depth(x))
        note_lack(figure, "x", x, lack_of_depths);
    else if (g_str_equal(x, "difference") && figure->variants < 2)
        keys_note(figure->keys, "x",
                  "a difference needs two variants, and this figure has one; add one, or change 'x'");
    else if (!note_lack(figure, "x", x, lack_of_one_value))
        check_metrics(figure, x);

    check_roles(figure, function ? inner : NULL);
}

static void select_scenarios(PlannedFigure *figure, const Plan *plan)
{
    const char *list = keys_value(figure->keys, "variants");
    g_auto(GStrv) chosen = parse_list(list ? list : "");
    for (uint32_t v = 0; v < plan->variant_count; v++) {
        if (*chosen && !g_strv_contains((const char *const *)chosen, plan->variants[v]))
            continue;

        figure->variants++;
        for (uint32_t p = 0; p < plan->point_count; p++)
            if (!figure->points || figure->points[p])
                g_ptr_array_add(figure->scenarios, plan->scenarios[(size_t)v * plan->point_count + p]);
    }
    g_assert(figure->scenarios->len > 0);
}

static bool has_answer(const Ini *settings)
{
    const GPtrArray *sections = settings->sections;
    for (guint i = 0; i < sections->len; i++)
        if (section_entry(sections->pdata[i], "answer"))
            return true;
    return false;
}

static void check_section(const Plan *plan, const Section *section, const bool *points, Faults *faults)
{
    Keys *keys = section_keys(section, faults, ".");
    g_autoptr(GPtrArray) scenarios = g_ptr_array_new();
    PlannedFigure figure = { .keys = keys,
                             .scenarios = scenarios,
                             .points = points,
                             .has_answer = has_answer(plan->layers->file) || has_answer(plan->layers->sets) };
    select_scenarios(&figure, plan);
    check_figure(&figure);
    keys_free(keys);
}

void plot_note_impossible(const Plan *plan, Faults *faults)
{
    const GPtrArray *sections = plan->layers->file->sections;
    for (guint i = 0; i < sections->len; i++) {
        const Section *section = sections->pdata[i];
        if (section->type && section->type->params == plot_params)
            check_section(plan, section, NULL, faults);
    }
}

void plot_note_impossible_at(const Plan *plan, const Section *section, const bool *points, Faults *faults)
{
    Faults *at_all_points = faults_new_like(faults);
    check_section(plan, section, NULL, at_all_points);
    if (!faults_count(faults_notes(at_all_points)))
        check_section(plan, section, points, faults);
    faults_free(at_all_points);
}
