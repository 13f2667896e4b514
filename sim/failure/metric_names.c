/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "failure/metric_names.h"

static GHashTable *metrics_of_kind; /* from Variant to FailureMetrics */

void failure_metrics_add(const Variant *kind, const FailureMetrics *rows, size_t count)
{
    g_assert(!rows[count - 1].names);
    if (!metrics_of_kind)
        metrics_of_kind = g_hash_table_new(NULL, NULL);
    g_hash_table_insert(metrics_of_kind, (gpointer)kind, (gpointer)rows);
}

const FailureMetrics *failure_metrics_row(const Variant *kind, const char *what, unsigned i)
{
    for (const FailureMetrics *row = g_hash_table_lookup(metrics_of_kind, kind); row && row->names; row++) {
        g_auto(GStrv) names = g_strsplit(row->names, " ", -1);
        if (g_strv_contains((const char *const *)names, what) && i-- == 0)
            return row;
    }
    return NULL;
}
