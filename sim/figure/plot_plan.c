/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/plot_plan.h"

#include <math.h>

#include "core/fault.h"
#include "figure/frame/axis.h"
#include "figure/plot_roles.h"
#include "report/stored/planned.h"
#include "scenario/layers.h"
#include "scenario/make.h"
#include "scenario/metrics.h"
#include "scenario/quantity.h"

static const char *text_of(const Keys *keys, const char *key)
{
    return keys_given(keys, key) ? keys_value(keys, key) : "";
}

/* ---- the key `at` ---- */

static bool has_point(const Samples *samples, const int *place)
{
    for (guint point = 0; point < samples->points->len; point++) {
        bool matches = true;
        for (guint k = 0; k < samples->keys->len; k++)
            matches &= place[k] < 0 || sweep_key(samples, k)->places[point] == (guint)place[k];
        if (matches)
            return true;
    }
    return false;
}

static void mark_keys(const Samples *samples, const char *list, bool *marked)
{
    g_auto(GStrv) names = parse_list(list);
    for (char **name = names; *name; name++)
        if (sweep_find(samples, *name) >= 0)
            marked[sweep_find(samples, *name)] = true;
}

static void check_at(const Keys *keys, Samples *samples)
{
    guint count = samples->keys->len;
    g_autofree bool *on_x = g_new0(bool, count + 1);
    g_autofree bool *busy = g_new0(bool, count + 1);
    mark_keys(samples, text_of(keys, "x"), on_x);
    mark_keys(samples, text_of(keys, "x"), busy);
    mark_keys(samples, text_of(keys, "curves"), busy);
    mark_keys(samples, text_of(keys, "panels"), busy);

    g_autofree int *place = g_new0(int, count + 1);
    bool is_read = plot_at_read(samples, keys_value(keys, "at"), busy, place);
    g_clear_error(&samples->error);
    for (guint k = 0; k < count; k++)
        if (on_x[k])
            place[k] = -1;

    if (!is_read || !has_point(samples, place))
        keys_fault(keys, "at", "the sweep has no point '%s'; use values of [sweep]", keys_value(keys, "at"));
}

/* ---- the units of ranges ---- */

static void check_unit(const Keys *keys, const char *key, PlotAxis axis)
{
    LookRange range;
    if (look_range(text_of(keys, key), &range, NULL) && isnan(axis_value(&axis, range.high, range.unit)))
        keys_fault(keys, key, "the unit does not suit the axis '%s'; use its unit, or none", axis.title);
}

static void check_metric_unit(const Keys *keys, const char *key, const char *metric)
{
    if (metric_find(metric))
        check_unit(keys, key, axis_of_metric(metric, 1, &(AxisWish){ 0 }));
}

static void check_x_range(const Keys *keys, const Samples *samples)
{
    const char *x = text_of(keys, "x");
    g_autofree char *inner = NULL;
    g_autofree char *function = parse_call(x, &inner);
    const Quantity *quantity = function ? quantity_find(inner) : NULL;
    int key = sweep_find(samples, x);

    if (g_str_equal(x, "time"))
        check_unit(keys, "x-range", axis_new(x, (Scale){ .factor = 1, .unit = "s" }, &(AxisWish){ 0 }));
    else if (look_is_depth(x))
        check_unit(keys, "x-range", axis_new(x, (Scale){ .factor = 1, .unit = "" }, &(AxisWish){ 0 }));
    else if (quantity && !quantity->yields && !g_str_equal(function, look_forms[LOOK_RANK]))
        check_metric_unit(keys, "x-range", quantity->like);
    else if (key >= 0 && !plot_key_is_names(sweep_key(samples, (guint)key)))
        check_unit(keys, "x-range", axis_of_key(sweep_key(samples, (guint)key), &(AxisWish){ 0 }));
    else
        check_metric_unit(keys, "x-range", x);
}

/* Only where the y axis has the unit of its metric, and not that of a rate, a difference or a distribution. */
static void check_y_range(const Keys *keys, char **names)
{
    const char *x = text_of(keys, "x");
    if (g_strv_length(names) != 1 || strchr(x, '(') || g_str_equal(x, "difference"))
        return;

    SeriesKind kind = quantity_series(*names).kind;
    if (!g_str_equal(x, "time") || kind == SERIES_BY_SENDING || kind == SERIES_BY_DUE)
        check_metric_unit(keys, "y-range", *names);
}

static void check_section(const Keys *keys, Samples *samples)
{
    bool bars;
    g_auto(GStrv) names = look_metrics(text_of(keys, "y"), &bars);
    check_at(keys, samples);
    if (bars && metric_parts(*names ? *names : ""))
        return;

    check_y_range(keys, names);
    if (!bars && !g_str_equal(text_of(keys, "x"), "variant"))
        check_x_range(keys, samples);
    else if (g_strv_length(names) == 1 && !keys_given(keys, "y-range"))
        check_metric_unit(keys, "x-range", *names); /* rows have only one axis with numbers */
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

        Keys *keys = section_keys(sections->pdata[i], found, ".");
        check_section(keys, samples);
        keys_free(keys);
    }

    for (unsigned i = 0; i < faults_count(found); i++)
        g_ptr_array_add(plan->notes, g_strdup(faults_at(found, i)->text));
    faults_free(found);
}
