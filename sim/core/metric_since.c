/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/metric_since.h"

#include <glib.h>
#include <string.h>

static GHashTable *releases;            /* maps a MetricName to the name of a release */

static void since_add(const MetricName *table, const char *name, const char *release)
{
    guint found = 0;
    for (const MetricName *metric = table; metric->name; metric++) {
        if (strcmp(name, "*") != 0 && strcmp(name, metric->name) != 0) continue;
        g_hash_table_insert(releases, (gpointer)metric, (gpointer)release);
        found++;
    }
    if (!found) g_error("METRICS_SINCE names '%s', which its table does not have", name);
}

void metrics_since_add(const MetricName *table, const MetricSince *rows)
{
    if (!releases) releases = g_hash_table_new(NULL, NULL);
    for (const MetricSince *row = rows; row->names; row++) {
        g_auto(GStrv) names = g_strsplit(row->names, " ", -1);
        for (char **name = names; *name; name++) since_add(table, *name, row->release);
    }
}

const char *metric_since(const MetricName *metric)
{
    const char *release = releases ? g_hash_table_lookup(releases, metric) : NULL;
    return release ? release : "";
}
