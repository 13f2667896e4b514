/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/plot_plan.h"

#include <math.h>

#include "core/fault.h"
#include "core/key_note.h"
#include "core/strv.h"
#include "figure/frame/axis.h"
#include "figure/plot_roles.h"
#include "report/stored/planned.h"
#include "report/stored/settings.h"
#include "report/stored/work.h"
#include "scenario/layers.h"
#include "scenario/make.h"
#include "scenario/metrics.h"
#include "scenario/plot_functions.h"
#include "scenario/quantity.h"

static const char *text_of(const Keys *keys, const char *key)
{
    return keys_given(keys, key) ? keys_value(keys, key) : "";
}

/* Returns the swept key on the x axis; NULL if there is none. */
static const SweepKey *key_on_x(const Keys *keys, Samples *samples)
{
    PlotAsk ask = { .curves = text_of(keys, "curves"),
                    .panels = text_of(keys, "panels"),
                    .at = keys_value(keys, "at") };
    int key = keys_given(keys, "x") ? sweep_find(samples, keys_value(keys, "x")) : plot_default_x(samples, &ask);
    g_clear_error(&samples->error);
    return key < 0 ? NULL : sweep_key(samples, (guint)key);
}

/* ---- the key `at` ---- */

/* Marks the points of the plan that have these places.  Returns false if there is none. */
static bool mark_points(const Plan *plan, const Samples *samples, const int *place, bool *marked)
{
    bool any = false;
    for (uint32_t p = 0; p < plan->point_count; p++) {
        int point = samples_find(samples->points, plan->points[p].json);
        g_assert(point >= 0);

        marked[p] = true;
        for (guint k = 0; k < samples->keys->len; k++)
            marked[p] &= place[k] < 0 || sweep_key(samples, k)->places[point] == (guint)place[k];
        any |= marked[p];
    }
    return any;
}

static void mark_keys(const Samples *samples, const char *list, bool *marked)
{
    g_auto(GStrv) names = parse_list(list);
    for (char **name = names; *name; name++)
        if (sweep_find(samples, *name) >= 0)
            marked[sweep_find(samples, *name)] = true;
}

/* Returns for each point of the plan whether the figure shows it; NULL after a fault.  Free the array. */
static bool *check_at(const Plan *plan, const Keys *keys, Samples *samples)
{
    const SweepKey *key = key_on_x(keys, samples);
    const char *x = key ? key->key : text_of(keys, "x");
    guint count = samples->keys->len;
    g_autofree bool *on_x = g_new0(bool, count + 1);
    g_autofree bool *busy = g_new0(bool, count + 1);
    mark_keys(samples, x, on_x);
    mark_keys(samples, x, busy);
    mark_keys(samples, text_of(keys, "curves"), busy);
    mark_keys(samples, text_of(keys, "panels"), busy);

    g_autofree int *place = g_new0(int, count + 1);
    bool is_read = plot_at_read(samples, keys_value(keys, "at"), busy, place);
    g_clear_error(&samples->error);
    for (guint k = 0; k < count; k++)
        if (on_x[k])
            place[k] = -1;

    g_autofree bool *points = g_new(bool, plan->point_count);
    if (is_read && mark_points(plan, samples, place, points))
        return g_steal_pointer(&points);

    keys_fault(keys, "at", "the sweep has no point '%s'; use values of [sweep]", keys_value(keys, "at"));
    return NULL;
}

/* ---- the units of ranges ---- */

static PlotAxis axis_in(const char *noun, const char *unit)
{
    return axis_new(noun, (Scale){ .factor = 1, .unit = unit }, &(AxisWish){ 0 });
}

static bool suits(const char *text, PlotAxis axis)
{
    LookRange range;
    return !look_range(text, &range, NULL) || !isnan(axis_value(&axis, range.high, range.unit));
}

static void check_range(const Keys *keys, const char *key, const char *text, PlotAxis axis)
{
    if (!suits(text, axis))
        keys_fault(keys, key, "the unit does not suit the axis '%s'; use its unit, or none", axis.title);
}

static void check_unit(const Keys *keys, const char *key, PlotAxis axis)
{
    check_range(keys, key, text_of(keys, key), axis);
}

/* ---- distributions ---- */

static PlotAxis axis_of_quantity(const char *name)
{
    bool misses;
    g_autofree char *of_runs = look_metric_of_runs(name, &misses);
    if (of_runs)
        return axis_of_metric(of_runs, 1, &(AxisWish){ 0 });

    const Quantity *built_in = quantity_find(name);
    Quantity measure = quantity_of_measure(name);
    const Quantity *quantity = built_in && !(built_in->yields && metric_is_added(measure.like)) ? built_in : &measure;
    return axis_new(quantity->label, measure_scale(quantity->like, 1), &(AxisWish){ 0 });
}

static void check_distribution(const Keys *keys, const char *form, const char *quantity)
{
    PlotAxis values = axis_of_quantity(quantity);
    if (g_str_equal(form, look_forms[LOOK_BOX])) {
        check_unit(keys, keys_given(keys, "x-range") ? "x-range" : "y-range", values);
        return;
    }

    bool is_rank = g_str_equal(form, look_forms[LOOK_RANK]);
    check_unit(keys, "x-range", is_rank ? axis_in("rank", "") : values);
    check_unit(keys, "y-range", is_rank ? values : axis_in("share", "%"));
}

/* ---- metrics ---- */

static PlotAxis axis_of_y(const Keys *keys, const char *metric)
{
    if (!g_str_equal(text_of(keys, "x"), "time"))
        return axis_of_metric(metric, 1, &(AxisWish){ 0 });
    if (quantity_is_of_interruption(metric))
        return axis_in("receivers", "%");

    g_autofree char *base = measure_base(metric);
    return axis_of_metric(quantity_series(base).like, 1, &(AxisWish){ 0 });
}

/* The range must suit one of the metrics. */
static void check_any_metric(const Keys *keys, const char *key, char **names)
{
    for (char **name = names; *name; name++)
        if (suits(text_of(keys, key), axis_of_y(keys, *name)))
            return;

    bool is_any_share = !keys_given(keys, "y") && !names[1];
    check_unit(keys, key, is_any_share ? axis_in("share", "%") : axis_of_y(keys, *names));
}

/* Without `y`, the runs choose among the metrics of the answer and a share.  Free the list. */
static char **default_metrics(const Samples *samples)
{
    const char *answer = settings_of_experiment(samples, "answer");
    g_auto(GStrv) names = parse_list(answer ? answer : "");
    g_autoptr(GStrvBuilder) all = g_strv_builder_new();
    strv_builder_add_all(all, names);
    g_strv_builder_add(all, "delivery_ratio");
    return g_strv_builder_end(all);
}

/* `has_panels`: as in the summary, a single range applies to the metrics with its unit, and not just to the first. */
static void check_values(const Keys *keys, const char *key, char **names, bool has_panels)
{
    g_auto(GStrv) ranges = look_ranges(text_of(keys, key));
    if (ranges[1]) {
        for (guint i = 0; ranges[i] && names[i]; i++)
            check_range(keys, key, ranges[i], axis_of_y(keys, names[i]));
    } else if (has_panels) {
        check_any_metric(keys, key, names);
    } else {
        check_unit(keys, key, axis_of_y(keys, *names));
    }
}

static void check_x_axis(const Keys *keys, const SweepKey *key)
{
    const char *x = text_of(keys, "x");
    if (key)
        check_unit(keys, "x-range", axis_of_key(key, &(AxisWish){ 0 }));
    else if (g_str_equal(x, "time") || look_is_depth(x))
        check_unit(keys, "x-range", axis_in(x, look_is_depth(x) ? "" : "s"));
    else if (metric_find(x))
        check_unit(keys, "x-range", axis_of_metric(x, 1, &(AxisWish){ 0 }));
}

static void check_metrics(const Keys *keys, Samples *samples)
{
    const char *x = text_of(keys, "x");
    const SweepKey *key = key_on_x(keys, samples);
    bool bars = false;
    bool has_y = keys_given(keys, "y");
    g_auto(GStrv) names = has_y ? look_metrics(keys_value(keys, "y"), &bars) : default_metrics(samples);

    bool of_variants = !key && (!*x || g_str_equal(x, "variant"));
    bool has_rows = bars || of_variants || g_str_equal(x, "section") || g_str_equal(x, "difference") ||
                    (key && plot_key_is_names(key));
    if (!has_rows)
        check_x_axis(keys, key);

    /* Rows have only one axis with numbers. */
    const char *of_values = has_rows && !keys_given(keys, "y-range") ? "x-range" : "y-range";
    if (keys_given(keys, of_values))
        check_values(keys, of_values, names, !has_y || (!bars && (key || of_variants)));
}

static bool has_models(const Plan *plan)
{
    for (size_t i = 0; i < (size_t)plan->variant_count * plan->point_count; i++)
        if (plan->scenarios[i]->models->len)
            return true;
    return false;
}

/* The panels show a share, a time and a cost.  The runs of a communication model may choose a rate instead, and those
 * without a share choose the answer.  In both cases, only a single range is judged. */
static void check_summary_range(const Plan *plan, const Keys *keys, const Samples *samples)
{
    const char *usual[] = { "delivery_ratio", "latency_p99_ms", "bytes_per_byte", NULL };
    g_auto(GStrv) defaults = default_metrics(samples);
    bool has_answer = defaults[1] != NULL;
    if (!has_answer && !has_models(plan)) {
        check_values(keys, "y-range", (char **)usual, true);
        return;
    }

    g_autoptr(GStrvBuilder) all = g_strv_builder_new();
    strv_builder_add_all(all, (char **)usual);
    strv_builder_add_all(all, defaults);
    if (has_models(plan))
        g_strv_builder_add(all, WORK_RATE);

    g_auto(GStrv) names = g_strv_builder_end(all);
    g_auto(GStrv) ranges = look_ranges(text_of(keys, "y-range"));
    if (!ranges[1])
        check_any_metric(keys, "y-range", names);
}

/* The runs choose the x axis of the summary if it has none, and several keys are swept. */
static void check_summary(const Plan *plan, const Keys *keys, Samples *samples)
{
    if (keys_given(keys, "y-range"))
        check_summary_range(plan, keys, samples);

    const SweepKey *key = key_on_x(keys, samples);
    if (key && !plot_key_is_names(key) && (keys_given(keys, "x") || samples->keys->len == 1))
        check_x_axis(keys, key);
}

static bool is_summary(const Section *section, const Keys *keys, Samples *samples)
{
    const char *x = text_of(keys, "x");
    return g_strcmp0(section->name, "summary") == 0 && !keys_given(keys, "y") &&
           (!*x || g_str_equal(x, "variant") || key_on_x(keys, samples));
}

static void check_section(const Plan *plan, const Section *section, Samples *samples, Faults *found)
{
    Keys *keys = section_keys(section, found, ".");
    g_autofree bool *points = keys_given(keys, "at") ? check_at(plan, keys, samples) : NULL;
    if (points)
        plot_note_impossible_at(plan, section, points, found);

    g_autofree char *inner = NULL;
    g_autofree char *function = parse_call(text_of(keys, "x"), &inner);
    if (function)
        check_distribution(keys, function, inner);
    else if (is_summary(section, keys, samples))
        check_summary(plan, keys, samples);
    else
        check_metrics(keys, samples);
    keys_free(keys);
}

static void add_notes(Plan *plan, const Faults *found)
{
    for (unsigned i = 0; i < faults_count(found); i++)
        g_ptr_array_add(plan->notes, g_strdup(faults_at(found, i)->text));
}

static bool needs_check(const Section *section)
{
    return section->type && section->type->params == plot_params &&
           (section_entry(section, "at") || section_entry(section, "x-range") || section_entry(section, "y-range"));
}

void plot_plan_note(Plan *plan)
{
    g_autoptr(Samples) samples = NULL;
    Faults *found = faults_new_like(plan->faults);

    const GPtrArray *sections = plan->layers->file->sections;
    for (guint i = 0; i < sections->len; i++) {
        if (!needs_check(sections->pdata[i]))
            continue;
        if (!samples)
            samples = samples_of_plan(plan, PLANNED_ALL_POINTS, NULL);
        if (!samples)
            break;

        check_section(plan, sections->pdata[i], samples, found);
    }

    add_notes(plan, found);
    add_notes(plan, faults_notes(found));
    faults_free(found);
}
