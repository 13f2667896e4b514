/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Chooses the figures of `plot --metric`.  Each equals a [plot] section that sets only `y`. */
#include <string.h>

#include "core/each.h"
#include "figure/plot_parts.h"
#include "figure/plot_resolve.h"
#include "report/stored/unmeasured.h"
#include "scenario/metrics.h"

/* Says why the results cannot show a metric. */
static void set_fault(PlotAsk *ask, const Samples *samples)
{
    g_autofree char *name = error_text(ask->y), *hint = metric_hint(ask->y, samples->metrics);
    bool exists = samples_find(samples->metrics, ask->y) >= 0 || (metric_find(ask->y) && !strchr(ask->y, '['));

    g_autofree char *cause =
        exists ? unmeasured_message(samples, ask->y) : g_strdup_printf("the results have no metric '%s'%s", name, hint);
    ask->fault = intern_taken(g_strconcat("--metric: ", cause, NULL));
    ask->fault_code = exists ? SIM_ERROR_RESULT : SIM_ERROR_UNKNOWN;
}

static void add_figure(GPtrArray *requests, Samples *samples, const char *metric)
{
    for (guint i = 0; i < requests->len; i++)
        if (g_str_equal(((PlotAsk *)requests->pdata[i])->y, metric))
            return;

    g_autoptr(GString) name = g_string_new("metric-");
    g_string_append(name, metric);
    g_string_replace(name, "]", "", 0);

    int key = plot_default_x(samples, &(PlotAsk){ 0 });
    const char *x = key < 0 ? "variant" : sweep_key(samples, (guint)key)->key;
    PlotAsk *ask = plot_choice_add(requests, name->str, key < 0 ? plot_variants : plot_sweep, metric, x);
    if (!samples_has_value(samples, metric))
        set_fault(ask, samples);
}

static void add_all(GPtrArray *requests, Samples *samples)
{
    FOR_POINTERS (const char, metric, samples->metrics)
        if (samples_has_value(samples, metric) && !metric_is_of_machine(metric))
            add_figure(requests, samples, metric);
}

static void add_named(GPtrArray *requests, Samples *samples, const char *name)
{
    g_auto(GStrv) found = plot_resolve_name(samples, name);
    for (char **metric = found; *metric; metric++)
        add_figure(requests, samples, *metric);
}

void plot_choice_metrics(GPtrArray *requests, Samples *samples, char *const *lists)
{
    for (char *const *list = lists; *list; list++) {
        g_auto(GStrv) names = parse_list(*list);
        for (char **name = names; *name; name++) {
            if (g_str_equal(*name, "all"))
                add_all(requests, samples);
            else if (**name)
                add_named(requests, samples, *name);
        }
    }

    if (!requests->len)
        query_fail(samples, SIM_ERROR_UNKNOWN, "--metric: name a metric, such as delivery_ratio");
}
