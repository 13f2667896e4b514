/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/metric_changes.h"

#include <math.h>
#include <string.h>

#include "core/each.h"
#include "failure/metric_names.h"
#include "scenario/metrics.h"

static bool is_in_ms(const char *name)
{
    g_autofree char *base = g_strndup(name, strcspn(name, "["));
    const MetricName *metric = metric_find(base);
    return failure_metric_is_in_ms(name) || (metric && g_strcmp0(metric->unit, "ms") == 0);
}

/* Compares two values of a metric with a tolerance, because versions may sum in another order, and round a mean time to
 * whole nanoseconds. */
static bool are_equal(const char *name, double then, double now)
{
    if (then == now || (isnan(then) && isnan(now)))
        return true;
    const double relative_error = 1e-12, nanosecond_in_ms = 1e-6;
    return isfinite(then) && fabs(then - now) <= relative_error * fabs(then) + (is_in_ms(name) ? nanosecond_in_ms : 0);
}

/* The denominator of a ratio matters for pooled values and intervals. */
static void compare_rows(GArray *changes, const MetricRow *then, const MetricRow *now)
{
    if (!are_equal(now->name, then->value, now->value))
        g_array_append_vals(changes, &(MetricChange){ now->name, then->value, now->value, false }, 1);
    else if (then->denominator > 0 && now->denominator > 0 &&
             !are_equal(now->name, then->denominator, now->denominator))
        g_array_append_vals(changes, &(MetricChange){ now->name, then->denominator, now->denominator, true }, 1);
}

/* True if this version would record the metric wherever it has a value.  The user may have stored others. */
static bool is_still_measured(const char *name)
{
    return metric_find(name) && !metric_is_of_effort(name);
}

GArray *metric_changes_find(const RunResult *then, const RunResult *now)
{
    g_autoptr(GHashTable) unmatched = g_hash_table_new(g_str_hash, g_str_equal);
    FOR_ITEMS (MetricRow, row, then->metrics)
        g_hash_table_insert(unmatched, (gpointer)row->name, row);

    GArray *changes = g_array_new(FALSE, FALSE, sizeof(MetricChange));
    FOR_ITEMS (const MetricRow, row, now->metrics) {
        const MetricRow *old = g_hash_table_lookup(unmatched, row->name);
        if (old && !metric_is_of_effort(row->name))
            compare_rows(changes, old, row);
        g_hash_table_remove(unmatched, row->name);
    }

    /* A correction can withdraw a value. */
    FOR_ITEMS (const MetricRow, old, then->metrics)
        if (g_hash_table_contains(unmatched, old->name) && !isnan(old->value) && is_still_measured(old->name))
            g_array_append_vals(changes, &(MetricChange){ old->name, old->value, NAN, false }, 1);
    return changes;
}

static char *value_text(double value)
{
    return isnan(value) ? g_strdup("no value") : g_strdup_printf("%.10g", value);
}

char *metric_change_text(const MetricChange *change)
{
    g_autofree char *then = value_text(change->then);
    g_autofree char *now = value_text(change->now);
    return g_strdup_printf("%s%s then, %s now", change->is_denominator ? "the denominator " : "", then, now);
}
