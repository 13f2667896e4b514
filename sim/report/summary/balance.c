/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/summary/balance.h"

#include <math.h>

#include "core/metric_text.h"
#include "report/answer/answer.h"
#include "report/format/rounding.h"
#include "report/stored/model_use.h"
#include "report/summary/summary_private.h"
#include "scenario/metrics.h"

#define ROUNDING 1e-9 /* relative difference between means that are equal but for floating-point errors */

static char *counter_name(const Model *model, const char *counter)
{
    return g_strconcat(model->books, "_", counter, NULL);
}

static bool is_remainder(const MetricName *counter)
{
    return g_strcmp0(metric_text(counter, METRIC_SUMMARY), SUMMARY_UNDELIVERED) == 0;
}

static double mean_of(const Summary *summary, guint row, const char *metric)
{
    const SummaryRow *at = summary_row(summary, row);
    return exchange_mean_count(summary->samples, at->variant, at->point, metric);
}

static double counter_of(const Summary *summary, guint row, const Model *model, const char *counter)
{
    g_autofree char *metric = counter_name(model, counter);
    return mean_of(summary, row, metric);
}

/* Each run has checked that this sum equals the copies that it made (account_balance()). */
static double copies_of(const Summary *summary, guint row, const Model *model)
{
    double copies = counter_of(summary, row, model, "delivered") + counter_of(summary, row, model, "dropped");
    for (const MetricName *counter = accounting_metrics(model); counter->name; counter++)
        if (is_remainder(counter))
            copies += counter_of(summary, row, model, counter->name);
    return copies;
}

static bool is_equal(double one, double other)
{
    return fabs(one - other) <= ROUNDING * fabs(one);
}

bool balance_applies(const Summary *summary, const Model *model)
{
    if (!model->books || exchange_has_own_outcomes(model->metrics))
        return false;

    for (guint row = 0; row < summary->rows->len; row++)
        if (copies_of(summary, row, model) > counter_of(summary, row, model, "delivered"))
            return true;
    return false;
}

bool balance_is_direct(const Summary *summary, const Model *model)
{
    const char *sent = model->counts_bytes ? "socket_sent" : "producer_sent";
    const char *received = model->counts_bytes ? "socket_received" : "consumer_taken";
    for (guint row = 0; row < summary->rows->len; row++)
        if (!is_equal(mean_of(summary, row, sent), copies_of(summary, row, model)) ||
            !is_equal(mean_of(summary, row, received), counter_of(summary, row, model, "delivered")))
            return false;
    return true;
}

static bool has_model(const Summary *summary, guint row, const Model *model)
{
    const SummaryRow *at = summary_row(summary, row);
    g_autofree char *published = counter_name(model, "published");
    return samples_named(summary->samples, at->variant, at->point, published).count > 0;
}

/* Returns the column of a counter with these values, one for each row. */
static SummaryColumn *column_of(const Summary *summary, const Model *model, const char *metric, Scale scale,
                                const double *values)
{
    bool whole = true;
    for (guint row = 0; row < summary->rows->len; row++)
        whole &= is_equal(values[row] * scale.factor, round(values[row] * scale.factor));

    SummaryColumn *column = column_new(summary->samples, metric, scale, 0);
    for (guint row = 0; row < summary->rows->len; row++) {
        if (!has_model(summary, row, model)) {
            column_add_empty_cell(column, MODEL_NOT_USED);
            continue;
        }

        double value = values[row] * scale.factor;
        SummaryCell cell = { .value = whole ? measure_count(round(value)) : rounded_number(value), .mark = "" };
        g_array_append_val(column->cells, cell);
    }
    return column;
}

static bool is_zero(const Summary *summary, const char *metric)
{
    for (guint row = 0; row < summary->rows->len; row++)
        if (mean_of(summary, row, metric) > 0)
            return false;
    return true;
}

static void add_outcome(const Summary *summary, const Model *model, const char *metric, GHashTable *shown,
                        GPtrArray *columns)
{
    if (!g_hash_table_add(shown, g_strdup(metric)))
        return;

    g_autofree double *values = g_new0(double, summary->rows->len + 1);
    for (guint row = 0; row < summary->rows->len; row++)
        values[row] = mean_of(summary, row, metric);
    g_ptr_array_add(columns, column_of(summary, model, metric, column_scale(summary, metric, 0), values));
}

void balance_add_remainder(const Summary *summary, const Model *model, GHashTable *shown, GPtrArray *columns)
{
    for (const MetricName *counter = accounting_metrics(model); counter->name; counter++) {
        g_autofree char *metric = counter_name(model, counter->name);
        if (is_remainder(counter) && !is_zero(summary, metric))
            add_outcome(summary, model, metric, shown, columns);
    }
}

static void add_total(const Summary *summary, const Model *model, GPtrArray *columns)
{
    g_autofree double *values = g_new0(double, summary->rows->len + 1);
    for (guint row = 0; row < summary->rows->len; row++)
        values[row] = copies_of(summary, row, model);

    g_autofree char *published = counter_name(model, "published");
    Scale scale = column_scale(summary, published, 0);
    SummaryColumn *column = column_of(summary, model, published, scale, values);
    g_free(column->heading);
    column->heading = model->counts_bytes ? g_strdup_printf("bytes in total (%s)", scale.unit) : g_strdup("copies");
    g_ptr_array_add(columns, column);
}

void balance_add_all(const Summary *summary, const Model *model, GHashTable *shown, GPtrArray *columns)
{
    g_autofree char *delivered = counter_name(model, "delivered");
    g_autofree char *dropped = counter_name(model, "dropped");
    add_total(summary, model, columns);
    add_outcome(summary, model, delivered, shown, columns);
    if (!is_zero(summary, dropped))
        add_outcome(summary, model, dropped, shown, columns);
    balance_add_remainder(summary, model, shown, columns);
}

static void add_term(GString *sum, const Summary *summary, const Model *model, const char *counter)
{
    g_autofree char *metric = counter_name(model, counter);
    if (sum->len && is_zero(summary, metric))
        return;

    g_autofree char *heading = column_heading(summary->samples, metric);
    g_string_append_printf(sum, "%s%s", sum->len ? " + " : "", heading);
}

char *balance_legend(const Summary *summary, const Model *model)
{
    g_autoptr(GString) sum = g_string_new("");
    add_term(sum, summary, model, "delivered");
    add_term(sum, summary, model, "dropped");
    for (const MetricName *counter = accounting_metrics(model); counter->name; counter++)
        if (is_remainder(counter))
            add_term(sum, summary, model, counter->name);

    if (model->counts_bytes)
        return g_strdup_printf("Total of clients and servers = %s.", sum->str);
    return g_strdup_printf("Copies to queues and sockets = %s.", sum->str);
}
