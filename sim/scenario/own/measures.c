/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Declares and checks the metrics that are derived from each measure, such as NAME_mean and NAME_p99.  A measure is a
 * named quantity of which a protocol or a dynamic overlay records samples. */
#include <string.h>

#include "core/intern.h"
#include "protocol/extensible.h"
#include "registry/plugins.h"
#include "scenario/metrics.h"
#include "scenario/own/own.h"

static const struct {
    const char *suffix, *before, *after, *help;
} forms[MEASURE_METRICS] = {
    { "mean", "mean ", "", "mean of all values" },
    { "min", "smallest ", "", "smallest value" },
    { "max", "largest ", "", "largest value" },
    { "p50", "", " p50", "median of all values" },
    { "p99", "", " p99", "99th percentile of all values" },
};

static GHashTable *expanded; /* maps a table of measures to the table of their metrics */
G_LOCK_DEFINE_STATIC(expanded);

const char *measure_metric(const char *measure, MeasureMetric metric)
{
    return intern_taken(g_strconcat(measure, "_", forms[metric].suffix, NULL));
}

static MetricName metric_of(const MetricName *measure, MeasureMetric m)
{
    const char *label = measure->label ? measure->label : measure->name;
    return (MetricName){
        .name = measure_metric(measure->name, m),
        .unit = measure->unit ? measure->unit : "1",
        .label = g_strconcat(forms[m].before, label, forms[m].after, NULL),
        .better = measure->better,
        .rank = m == MEASURE_MEAN ? measure->rank : 0,
        .help = g_strconcat(measure->help ? measure->help : label, "; ", forms[m].help, NULL),
    };
}

const MetricName *metrics_of_measures(const MetricName *measures)
{
    if (!measures)
        return NULL;

    G_LOCK(expanded);
    if (!expanded)
        expanded = g_hash_table_new(NULL, NULL);
    MetricName *table = g_hash_table_lookup(expanded, measures);
    if (!table) {
        size_t count = 0;
        while (measures[count].name)
            count++;
        table = g_new0(MetricName, count * MEASURE_METRICS + 1);
        for (size_t i = 0; i < count * MEASURE_METRICS; i++)
            table[i] = metric_of(&measures[i / MEASURE_METRICS], i % MEASURE_METRICS);
        g_hash_table_insert(expanded, (gpointer)measures, table);
    }
    G_UNLOCK(expanded);
    return table;
}

GPtrArray *measures_tables(void)
{
    GPtrArray *tables = g_ptr_array_new();
    for (guint i = 0; protocols[i]; i++)
        if (protocols[i]->measures)
            g_ptr_array_add(tables, (gpointer)metrics_of_measures(protocols[i]->measures));
    for (guint i = 0; overlays[i]; i++) {
        const LiveOverlay *live = overlays[i]->live;
        if (live && live->measures)
            g_ptr_array_add(tables, (gpointer)metrics_of_measures(live->measures));
        if (live && live->counters)
            g_ptr_array_add(tables, (gpointer)live->counters);
    }
    return tables;
}

const MetricName *measures_find(const char *name)
{
    g_autoptr(GPtrArray) tables = measures_tables();
    size_t length = strcspn(name, "[");
    if (name[length] && !g_str_has_prefix(name + length, "[nodes."))
        return NULL;

    for (guint i = tables->len; i-- > 0;) /* plug-ins come last, and win */
        for (const MetricName *m = tables->pdata[i]; m->name; m++)
            if (strncmp(m->name, name, length) == 0 && !m->name[length])
                return m;
    return NULL;
}

/* Checks the measures or the counters of one section.
 * `used` has the names of the metrics of the protocol and the overlay that are checked so far. */
static void check_names(const Keys *keys, const MetricName *declared, bool are_measures, GHashTable *used)
{
    if (!declared)
        return;

    const MetricName *table = are_measures ? metrics_of_measures(declared) : declared;
    const char *what = are_measures ? "measure" : "counter";
    for (size_t i = 0; table[i].name; i++) {
        const char *metric = table[i].name, *name = declared[are_measures ? i / MEASURE_METRICS : i].name;
        if (!g_ascii_isalpha(*name) || name[strspn(name, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "_")]) {
            keys_fault(keys, "kind",
                       "'%s' cannot be the name of a %s; begin with a letter, and use letters, "
                       "digits and _",
                       name, what);
            return;
        }

        bool is_reserved = metric_is_reserved(metric);
        if (g_hash_table_add(used, (gpointer)metric) && !is_reserved && !registry_added_metric(metric))
            continue;
        keys_fault(keys, "kind",
                   "the %s '%s' would give the metric '%s', which %s; rename the %s, for example "
                   "to 'my_%s'",
                   what, name, metric, is_reserved ? "is built in" : "exists already", what, name);
        return;
    }
}

static void refuse_sockets(const Making *making, const Keys *keys)
{
    if (making->scenario->settings.run_on != RUN_ON_SOCKETS)
        return;
    keys_conflict(making_keys(making, "scenario", NULL), "run-on", keys, "kind",
                  "run-on = sockets does not support "
                  "measures, at_end() and counters of overlays; remove them or use run-on = simulator");
}

void fits_measures(const Making *making)
{
    const Protocol *protocol = scenario_protocol(making->scenario); /* NULL after an error */
    const Overlay *overlay = scenario_overlay(making->scenario);
    const LiveOverlay *live = overlay ? overlay->live : NULL;

    /* Built-in protocols use at_end() only for notes, which runs on sockets do not give. */
    const Variant *kind = making->scenario->protocol.variant;
    const Protocol *own = kind_is_extension(kind) ? (const Protocol *)kind : protocol;
    bool needs_at_end = protocol && own->at_end && registry_is_added(kind);
    bool in_protocol = protocol && (protocol->measures || needs_at_end);
    bool in_overlay = live && (live->measures || live->counters || live->at_end);
    if (!protocol || (!in_protocol && !in_overlay))
        return;

    g_autoptr(GHashTable) used = g_hash_table_new(g_str_hash, g_str_equal);
    const Keys *keys = making_keys(making, "protocol", NULL);
    for (const MetricName *m = protocol->counters; m && m->name; m++)
        g_hash_table_add(used, (gpointer)m->name);
    for (const MetricName *m = protocol->values; m && m->name; m++)
        g_hash_table_add(used, (gpointer)m->name);

    check_names(keys, protocol->measures, true, used);
    if (in_protocol)
        refuse_sockets(making, keys);

    if (!in_overlay)
        return;
    keys = making_keys(making, "overlay", NULL);
    check_names(keys, live->measures, true, used);
    check_names(keys, live->counters, false, used);
    refuse_sockets(making, keys);
}
