/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "failure/metric_names.h"

#include "failure/domains.h"

/* The world stores these for any kind that takes nodes down, or has domains. */
#define OF_ANY_KIND "nodes downs down_share weight_share " FAILURE_METRIC_DOMAINS

static GHashTable *metrics_of_kind; /* from Variant to text */

void failure_metrics_add(const Variant *kind, const char *const *texts, size_t count)
{
    g_assert(count == 1);
    if (!metrics_of_kind)
        metrics_of_kind = g_hash_table_new(NULL, NULL);
    g_hash_table_insert(metrics_of_kind, (gpointer)kind, (gpointer)*texts);
}

bool failure_may_note(const Variant *kind, const char *what)
{
    g_autofree char *all = g_strjoin(" ", OF_ANY_KIND, g_hash_table_lookup(metrics_of_kind, kind), NULL);
    g_auto(GStrv) names = g_strsplit(all, " ", -1);
    size_t suffix = g_str_has_suffix(what, FAILURE_METRIC_ASKED) ? strlen(FAILURE_METRIC_ASKED) : 0;
    g_autofree char *realized = g_strndup(what, strlen(what) - suffix);
    return g_strv_contains((const char *const *)names, realized);
}
