/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/answer_private.h"

#include <math.h>
#include <string.h>

#include "core/metric_text.h"
#include "ipc/host/drops.h"
#include "registry.h"
#include "report/settings.h"
#include "report/table.h"

bool exchange_applies(const Samples *samples)
{
    return samples->variants->len == 1 && samples->points->len == 1 && choice_of_models(samples);
}

/* The mean of a metric in one section of the scenario. */
static double mean_in(const Samples *samples, const char *metric, const char *object)
{
    g_autofree char *name = g_strdup_printf("%s[%s]", metric, object);
    return samples_value(samples, 0, 0, name);
}

/* Messages that were dropped or missed.  `most` of the `total` messages have the most frequent `reason`. */
typedef struct { double total, most; const char *reason; } Losses;

static void add(Losses *losses, double count, const char *reason)
{
    losses->total += count;
    if (count > losses->most) {
        losses->most = count;
        losses->reason = reason;
    }
}

/* The name of the metric that counts the drops of a model for one reason.  Free it. */
static char *drop_metric(const char *books, int reason)
{
    return g_strdelimit(g_strdup_printf("%s_dropped_%s", books, ipc_drop_names[reason]), "-", '_');
}

char *exchange_drop_reasons(const Samples *samples)
{
    GString *reasons = g_string_new("");
    for (int reason = 0; reason < IPC_DROP_REASONS; reason++) {
        bool occurs = false;
        for (guint i = 0; models[i] && !occurs; i++) {
            g_autofree char *name = models[i]->books ? drop_metric(models[i]->books, reason) : NULL;
            int metric = name ? samples_find(samples->metrics, name) : -1;
            occurs = metric >= 0 && choice_any_value(samples, (guint)metric);
        }
        if (occurs)
            g_string_append_printf(reasons, "%s%s", reasons->len ? ", " : "", ipc_drop_words[reason]);
    }
    return g_string_free(reasons, FALSE);
}

/* Adds the messages that a communication model dropped in the section `object`. */
static void add_dropped(const Samples *samples, const char *books, const char *object, Losses *losses)
{
    for (int reason = 0; reason < IPC_DROP_REASONS; reason++) {
        g_autofree char *metric = drop_metric(books, reason);
        add(losses, mean_in(samples, metric, object), ipc_drop_words[reason]);
    }
}

/* Adds the messages that a consumer missed.  They are counted at the ZeroMQ socket from which the consumer reads. */
static void add_missed(const Samples *samples, const char *consumer, Losses *losses)
{
    static const char *const metrics_of[] = { "zmq_missed_early", "zmq_missed_filtered", "zmq_missed_full" };
    g_autofree char *group = g_strconcat("consumer ", consumer, NULL);
    const char *from = settings_value(settings_shared(samples, NULL), group, "from");
    for (size_t i = 0; from && i < G_N_ELEMENTS(metrics_of); i++)
        add(losses, mean_in(samples, metrics_of[i], from), measure_find(metrics_of[i])->label);
}

/* Counts the messages that a section missed or dropped.  `kind` is the kind of the section, such as "consumer". */
static Losses exchange_losses(const Samples *samples, const Model *model, const char *kind, const char *name)
{
    Losses losses = { .reason = "" };
    if (strcmp(kind, "consumer") == 0) add_missed(samples, name, &losses);
    else if (model->books && strcmp(kind, "zmq") != 0) add_dropped(samples, model->books, name, &losses);
    return losses;
}

/* All sections of one kind, such as "consumer" or "amqp-queue".  They are the rows of one table. */
typedef struct {
    const Samples *samples;
    const Model *model;
    const char *kind;
    GPtrArray *names;           /* names (char *) of the active sections, in the order of the scenario file */
} Part;

/* True if the metric belongs to this kind of section.  For example, "producer_sent" does not belong to consumers. */
static bool describes(const Part *part, const char *metric)
{
    for (guint i = 0; part->model->sections[i]; i++) {
        const char *other = part->model->sections[i]->name;
        size_t length = strlen(other);
        bool names_other = strncmp(metric, other, length) == 0 && metric[length] == '_';
        if (names_other && !g_str_has_prefix(part->kind, other)) return false;
    }
    return true;
}

static int metric_of(const Part *part, const char *metric, guint section)
{
    g_autofree char *name = g_strdup_printf("%s[%s]", metric, (char *)part->names->pdata[section]);
    return samples_find(part->samples->metrics, name);
}

static bool is_always_shown(const MetricName *metric)
{
    return metric->rank > 0 && g_strcmp0(metric_text(metric, METRIC_SUMMARY), SUMMARY_TRAFFIC) == 0;
}

/* Any other metric gets a column if it is important (rank > 0) or in `chosen`, and not 0 in all sections. */
static bool is_column(const Part *part, const MetricName *metric, const GArray *chosen)
{
    if (!describes(part, metric->name)) return false;
    for (guint i = 0; i < part->names->len; i++) {
        int m = metric_of(part, metric->name, i);
        if (m >= 0 && is_always_shown(metric)) return true;
        bool wanted = m >= 0 && (metric->rank > 0 || answer_contains(chosen, (guint)m));
        if (wanted && choice_any_value(part->samples, (guint)m)) return true;
    }
    return false;
}

static Estimate mean_of(const Part *part, const char *metric, guint section)
{
    int m = metric_of(part, metric, section);
    return m < 0 ? (Estimate){ 0 } : samples_mean(part->samples, 0, 0, (guint)m);
}

static Scale scale_of(const Part *part, const char *metric)
{
    double least = NAN, most = 0;
    for (guint i = 0; i < part->names->len; i++) {
        double value = mean_of(part, metric, i).value;
        if (value > 0) least = fmin(least, value), most = fmax(most, value);
    }
    return measure_scale(metric, measure_typical(metric, least, most));
}

static Losses losses_of(const Part *part, guint section)
{
    return exchange_losses(part->samples, part->model, part->kind, part->names->pdata[section]);
}

/* True if the section sends or receives, has dropped or missed messages, or has an important metric that is not 0. */
static bool gets_row(const Part *part, guint section)
{
    for (const MetricName *metric = part->model->metrics; metric && metric->name; metric++) {
        int m = metric->rank > 0 && describes(part, metric->name) ? metric_of(part, metric->name, section) : -1;
        if (m >= 0 && (is_always_shown(metric) || choice_any_value(part->samples, (guint)m))) return true;
    }
    return losses_of(part, section).total > 0;
}

static Table *part_table(const Part *part, const GArray *chosen)
{
    Table *table = table_new("");
    g_autoptr(GPtrArray) columns = g_ptr_array_new();
    table_column(table, 'l', part->kind, "");
    for (const MetricName *metric = part->model->metrics; metric && metric->name; metric++) {
        if (!is_column(part, metric, chosen)) continue;
        Scale scale = scale_of(part, metric->name);
        g_autofree char *heading = scale.whole ? measure_label(metric->name) : measure_heading(metric->name, scale);
        g_ptr_array_add(columns, (gpointer)metric->name);
        table_column(table, 'r', heading, "");
    }
    bool lost = false;
    for (guint i = 0; i < part->names->len; i++) lost = lost || losses_of(part, i).total > 0;
    if (lost) {
        table_column(table, 'r', part->model->books ? "dropped" : "missed", "");
        table_column(table, 'r', "why", "");
    }
    for (guint i = 0; i < part->names->len; i++) {
        table_add(table, part->names->pdata[i]);
        for (guint c = 0; c < columns->len; c++) {
            Estimate mean = mean_of(part, columns->pdata[c], i);
            if (mean.count && mean.value != 0) table_estimate(table, &mean, scale_of(part, columns->pdata[c]));
            else table_add(table, mean.count ? "0" : "–");
        }
        if (!lost) continue;
        Losses losses = losses_of(part, i);
        table_take(table, measure_count(losses.total));
        table_take(table, g_strconcat(losses.most < losses.total ? "mostly: " : "", losses.reason, NULL));
    }
    return table;
}

/* Appends a table for the active sections of one kind to `tables`, unless there are none. */
static void add_table(const Samples *samples, const Model *model, const char *kind, const GArray *chosen,
                      GPtrArray *tables)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    Part part = { samples, model, kind, names };
    g_auto(GStrv) groups = settings_titles(settings_shared(samples, NULL));
    size_t length = strlen(kind);
    for (char **group = groups; *group; group++)
        if (strncmp(*group, kind, length) == 0 && (*group)[length] == ' ') g_ptr_array_add(names, *group + length + 1);
    for (guint i = names->len; i--; )
        if (!gets_row(&part, i)) g_ptr_array_remove_index(names, i);
    if (names->len) g_ptr_array_add(tables, part_table(&part, chosen));
}

/* Goes backwards through the models and their sections, so that clients come before servers and queues before brokers.
 * Only the model "traffic" keeps its order: producers, then consumers. */
GPtrArray *exchange_tables(const Samples *samples)
{
    GPtrArray *tables = g_ptr_array_new_with_free_func((GDestroyNotify)table_free);
    g_autoptr(GArray) chosen = choice_key_metrics(samples);
    guint last = 0;
    while (models[last]) last++;
    while (last--) {
        const Model *model = models[last];
        guint count = 0;
        while (model->sections[count]) count++;
        bool forward = strcmp(model->variant.name, "traffic") == 0;
        for (guint i = 0; i < count; i++)
            add_table(samples, model, model->sections[forward ? i : count - 1 - i]->name, chosen, tables);
    }
    return tables;
}
