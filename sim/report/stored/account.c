/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/account.h"

#include "core/intern.h"
#include "core/metric_text.h"
#include "ipc/host/drops.h"
#include "model/role.h"
#include "registry.h"
#include "report/stored/headline.h"
#include "report/stored/settings.h"
#include "report/stored/work.h"
#include "scenario/ini.h"
#include "scenario/metrics.h"

const char *account_metric(const char *metric, const char *section)
{
    return intern_taken(section ? g_strdup_printf("%s[%s]", metric, section) : g_strdup(metric));
}

double account_count(const Samples *samples, RowId row, const char *metric, const char *section)
{
    return samples_value(samples, row, account_metric(metric, section));
}

bool account_occurs(const Samples *samples, const char *metric)
{
    return measure_is_built_in(metric) && samples_range(samples, metric).max > 0;
}

/* ---- states ---- */

static GPtrArray *declared_states(void)
{
    GPtrArray *states = g_ptr_array_new();
    for (guint i = 0; models[i]; i++)
        for (const MetricName *metric = models[i]->metrics; metric->name; metric++)
            if (g_strcmp0(metric_text(metric, METRIC_PART_OF), ACCOUNT_PLANNED) == 0)
                g_ptr_array_add(states, (gpointer)g_intern_string(metric->name));
    return states;
}

bool account_is_recorded(const Samples *samples)
{
    if (!headline_has(samples, ACCOUNT_PLANNED) || !measure_is_built_in(ACCOUNT_EXTRA))
        return false;

    g_autoptr(GPtrArray) states = declared_states();
    for (guint i = 0; i < states->len; i++)
        if (!measure_is_built_in(states->pdata[i]))
            return false;
    return true;
}

GPtrArray *account_states(const Samples *samples)
{
    GPtrArray *states = declared_states();
    for (guint i = states->len; i-- > 1;)
        if (!account_occurs(samples, states->pdata[i]))
            g_ptr_array_remove_index(states, i);
    return states;
}

/* ---- senders ---- */

/* Returns NULL unless the section is a sender. */
static const char *item_of(const Section *section)
{
    const KindRole *role = section->name ? section_role(section->kind) : NULL;
    return role ? role->item : NULL;
}

/* Earlier results have only the ratios. */
static bool plans_items(const Samples *samples, RowId row, const char *sender)
{
    return account_count(samples, row, ACCOUNT_PLANNED, sender) > 0 ||
           account_count(samples, row, ACCOUNT_EXTRA, sender) > 0 ||
           samples_named(samples, row, account_metric(WORK_COMPLETED, sender)).count ||
           samples_named(samples, row, account_metric(WORK_RECEIVED, sender)).count;
}

GPtrArray *account_senders(const Samples *samples, RowId row)
{
    GPtrArray *senders = g_ptr_array_new();
    const GPtrArray *sections = settings_of(samples, row)->sections;
    FOR_SECTIONS (section, sections) {
        if (item_of(section) && plans_items(samples, row, section->name))
            intern_add_once(senders, section->name);
    }
    return senders;
}

const char *account_pooling(const Samples *samples)
{
    bool pools = false;
    FOR_ROWS (row, samples) {
        double others = samples_value(samples, row, "rpc_planned") + samples_value(samples, row, "producer_planned");
        if (others > 0 && samples_value(samples, row, "socket_planned") > 0)
            return "Where a run has sockets and other senders, the completed share and its time cover only the others.";

        g_autoptr(GPtrArray) senders = account_senders(samples, row);
        pools |= senders->len > 1;
    }
    return pools ? "The completed share and its time cover all senders of a run together." : NULL;
}

GPtrArray *account_consumers(const Samples *samples, RowId row)
{
    GPtrArray *consumers = g_ptr_array_new();
    bool is_recorded = measure_is_built_in(ACCOUNT_ADDRESSED) && measure_is_built_in(ACCOUNT_PROCESSED);
    FOR_SECTIONS_OF (section, settings_of(samples, row), "consumer")
        if (is_recorded && samples_named(samples, row, account_metric(ACCOUNT_ADDRESSED, section->name)).count)
            g_ptr_array_add(consumers, (gpointer)g_intern_string(section->name));
    return consumers;
}

static const char *item_in(const Ini *settings, const char *sender)
{
    const char *found = NULL;
    FOR_SECTIONS (section, settings->sections) {
        const char *item = !sender || g_strcmp0(section->name, sender) == 0 ? item_of(section) : NULL;
        if (item && found && !g_str_equal(item, found))
            return NULL;
        if (item)
            found = item;
    }
    return found;
}

const char *account_item(const Samples *samples, RowId row, const char *sender)
{
    const char *item = item_in(settings_of(samples, row), sender);
    return item ? item : "item";
}

const char *account_shared_item(const Samples *samples, const char *sender)
{
    return item_in(settings_shared(samples, NULL), sender);
}

bool account_consumers_compete(const Samples *samples, RowId row)
{
    const double rounding = 1e-9;
    return account_count(samples, row, ACCOUNT_ADDRESSED, NULL) >
           account_count(samples, row, ACCOUNT_PLANNED, NULL) * (1 + rounding);
}

const char *account_words(const Samples *samples, const char *declared)
{
    if (!declared)
        return NULL;

    g_autoptr(GString) words = g_string_new(declared);
    if (strstr(declared, HEADLINE_ANY_WINDOW))
        g_string_replace(words, HEADLINE_ANY_WINDOW, headline_window_words(samples), 0);

    const char *item = account_shared_item(samples, NULL);
    if (item) {
        g_autofree char *items = g_strconcat(item, "s", NULL);
        g_string_replace(words, "calls or messages", items, 0);
        g_string_replace(words, "call or message", item, 0);
    }
    return g_intern_string(words->str);
}

/* ---- copies ---- */

/* A model with senders of its own counts bytes or packets, which the states of these senders already explain. */
static bool counts_copies(const Model *model)
{
    for (const Variant *const *kind = model->sections; *kind; kind++)
        if (section_role((*kind)->name)->role == ROLE_SENDER)
            return false;
    return model->books != NULL;
}

bool account_hides_counter(const char *metric)
{
    for (guint i = 0; models[i]; i++) {
        if (!models[i]->books || counts_copies(models[i]))
            continue;

        for (const MetricName *counter = accounting_metrics(models[i]); counter->name; counter++) {
            g_autofree char *name = g_strconcat(models[i]->books, "_", counter->name, NULL);
            if (g_str_equal(name, metric))
                return true;
        }
    }
    return false;
}

static void add_if_occurs(GPtrArray *found, const Samples *samples, const Model *model, const char *counter)
{
    g_autofree char *name = g_strdelimit(g_strconcat(model->books, "_", counter, NULL), "-", '_');
    if (account_occurs(samples, name))
        g_ptr_array_add(found, (gpointer)g_intern_string(name));
}

GPtrArray *account_drops(const Samples *samples)
{
    GPtrArray *found = g_ptr_array_new();
    for (guint i = 0; models[i]; i++) {
        for (int reason = 0; counts_copies(models[i]) && reason < IPC_DROP_REASONS; reason++) {
            g_autofree char *counter = g_strconcat("dropped_", ipc_drop_names[reason], NULL);
            add_if_occurs(found, samples, models[i], counter);
        }
    }
    return found;
}

GPtrArray *account_backlog(const Samples *samples)
{
    GPtrArray *found = g_ptr_array_new();
    for (guint i = 0; models[i]; i++)
        for (const MetricName *counter = accounting_metrics(models[i]); counter->name; counter++)
            if (counts_copies(models[i]) && g_strcmp0(metric_text(counter, METRIC_SUMMARY), SUMMARY_LEFTOVER) == 0)
                add_if_occurs(found, samples, models[i], counter->name);
    return found;
}

const char *const account_duplicates[] = { "rpc_repeated_effects", "consumer_duplicates", NULL };

bool account_counts_duplicates(const char *metric)
{
    return g_strv_contains(account_duplicates, metric) && measure_is_built_in(metric);
}
