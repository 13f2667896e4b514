/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The node sets that a figure can show. */
#include <string.h>

#include "figure/plot_roles.h"
#include "scenario/quantity.h"
#include "scenario/sets/sets.h"

#define SET "[nodes."

GPtrArray *plot_sets_of(const Samples *samples)
{
    GPtrArray *sets = g_ptr_array_new();
    for (guint m = 0; m < samples->metrics->len; m++) {
        const char *suffix = strstr(samples_metric(samples, m), SET);
        if (!suffix || !g_str_has_suffix(suffix, "]"))
            continue;
        suffix = g_intern_string(suffix);
        if (!g_ptr_array_find(sets, suffix, NULL))
            g_ptr_array_add(sets, (gpointer)suffix);
    }
    return sets;
}

const char *plot_set_of_key(const SweepKey *key)
{
    if (!g_str_has_prefix(key->key, "nodes.") || !g_str_equal(key->name, "members"))
        return NULL;

    g_autofree char *suffix = g_strdup_printf("[%.*s]", (int)(key->name - key->key - 1), key->key);
    return g_intern_string(suffix);
}

bool plot_has_sets(const Samples *samples, const char *metric)
{
    g_autofree char *start = g_strconcat(metric, SET, NULL);
    for (guint m = 0; m < samples->metrics->len; m++)
        if (g_str_has_prefix(samples_metric(samples, m), start))
            return true;
    return false;
}

/* False if other sets have the figure's metrics, and this one has none, as a set without receivers. */
static bool set_has_values(const Samples *samples, const PlotAsk *ask, const char *metric, const char *set)
{
    const Quantity *quantity = quantity_find(ask->x);
    const char *shown = ask->y;
    if (metric && ask->make != plot_summary)
        shown = quantity ? quantity_metric(quantity) : metric;

    g_auto(GStrv) names = parse_list(shown);
    for (char **name = names; *name; name++) {
        const char *of_set = plot_cell_name(&(PlotCell){ .set = set }, *name);
        if (!plot_has_sets(samples, *name) || samples_has_value(samples, of_set))
            return true;
    }
    return !*names;
}

void plot_omit_empty_set(const Samples *samples, const PlotAsk *ask, const char *metric, GPtrArray *sets)
{
    const char *others = g_intern_string(SET SET_OTHERS "]");
    if (sets->len > 1 && !set_has_values(samples, ask, metric, others))
        g_ptr_array_remove(sets, (gpointer)others);
}
