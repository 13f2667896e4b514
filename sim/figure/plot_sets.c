/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The node sets that a figure can show. */
#include <string.h>

#include "figure/plot_roles.h"
#include "report/format/measure.h"
#include "report/stored/account.h"
#include "report/stored/settings.h"
#include "report/stored/worst_parts.h"
#include "scenario/quantity.h"

#define SET "[nodes."

GPtrArray *plot_sets_of(const Samples *samples)
{
    GPtrArray *sets = g_ptr_array_new();
    for (guint m = 0; m < samples->metrics->len; m++) {
        const char *suffix = strstr(samples_metric(samples, m), SET);
        if (suffix && g_str_has_suffix(suffix, "]") && !settings_hide_tier(samples, suffix))
            intern_add_once(sets, suffix);
    }
    return sets;
}

const char *plot_set_of_key(const SweepKey *key)
{
    if (!g_str_has_prefix(key->key, "nodes.") || !g_str_equal(key->name, "members"))
        return NULL;

    return intern_taken(g_strdup_printf("[%.*s]", (int)(key->name - key->key - 1), key->key));
}

bool plot_has_sets(const Samples *samples, const char *metric)
{
    g_autofree char *start = g_strconcat(metric, SET, NULL);
    for (guint m = 0; m < samples->metrics->len; m++)
        if (g_str_has_prefix(samples_metric(samples, m), start))
            return true;
    return false;
}

/* The metrics of a figure, with commas.  `metric` is RoleRules.metric. */
static const char *shown_metrics(const PlotAsk *ask, const char *metric)
{
    const Quantity *quantity = quantity_find(ask->x);
    if (!metric || ask->make == plot_summary)
        return ask->y;
    return quantity ? quantity_metric(quantity) : metric;
}

/* False if other sets have the figure's metrics, and this one has none, as a set without receivers. */
static bool set_has_values(const Samples *samples, const PlotAsk *ask, const char *metric, const char *set)
{
    g_auto(GStrv) names = parse_list(shown_metrics(ask, metric));
    for (char **name = names; *name; name++) {
        const char *of_set = plot_cell_name(&(PlotCell){ .set = set }, *name);
        if (!plot_has_sets(samples, *name) || samples_has_value(samples, of_set))
            return true;
    }
    return !*names;
}

void plot_omit_empty_sets(const Samples *samples, const PlotAsk *ask, const char *metric, GPtrArray *sets)
{
    for (guint i = sets->len; i-- > 0 && sets->len > 1;)
        if (!set_has_values(samples, ask, metric, sets->pdata[i]))
            g_ptr_array_remove_index(sets, i);
}

/* Every set with a node has a load. */
bool plot_variant_lacks_set(const Samples *samples, guint variant, const char *set)
{
    const char *load = plot_cell_name(&(PlotCell){ .set = set }, "load_mean");
    for (guint point = 0; point < samples->points->len; point++)
        if (samples_named(samples, (RowId){ variant, point }, load).count)
            return false;
    return *set && samples_has_value(samples, load);
}

const char *plot_keep_worst_sets(const Samples *samples, const PlotAsk *ask, const char *metric, GPtrArray *sets,
                                 guint most)
{
    guint count = sets->len;
    if (count <= most)
        return NULL;

    g_auto(GStrv) names = parse_list(shown_metrics(ask, metric));
    const char *decisive = *names && plot_has_sets(samples, *names) ? *names : "delivery_ratio";
    parts_keep_worst(sets, samples, decisive, most);

    g_autofree char *noun = measure_noun(decisive);
    return intern_taken(g_strdup_printf("The figure shows the %u of %u node sets with the worst %s.", most, count,
                                        account_words(samples, noun)));
}
