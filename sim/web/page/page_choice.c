/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Chooses the metrics of a report: the first for the chart of the replay, the others for the appendix. */
#include "core/each.h"
#include "figure/plot_parts.h"
#include "report/answer/answer.h"
#include "report/stored/account.h"
#include "report/stored/headline.h"
#include "report/summary/messaging.h"
#include "web/page/page_private.h"

enum { LEADING_METRICS = 3 }; /* delivery ratio, latency and cost */

/* Puts a metric at the front of `chosen`, if the results have it. */
static void put_first(const Samples *samples, GArray *chosen, const char *name)
{
    int metric = samples_find(samples->metrics, name);
    if (metric < 0)
        return;
    for (guint i = chosen->len; i--;)
        if (g_array_index(chosen, guint, i) == (guint)metric)
            g_array_remove_index(chosen, i);
    g_array_prepend_val(chosen, metric);
}

/* The total of messages follows from the messages per delivery.  The load of the busiest sender does not. */
static void show_busiest_sender(Samples *samples, GArray *chosen)
{
    if (!headline_has(samples, "out_degree_max") || !headline_has(samples, "delivery_ratio"))
        return;

    g_auto(GStrv) asked = plot_answer(samples);
    bool keeps_total = plot_has(asked, "messages");
    for (guint i = chosen->len; i-- > 1;) {
        const char *metric = samples_metric(samples, g_array_index(chosen, guint, i));
        if (g_str_equal(metric, "out_degree_max") || (g_str_equal(metric, "messages") && !keeps_total))
            g_array_remove_index(chosen, i);
    }

    guint busiest = (guint)samples_find(samples->metrics, "out_degree_max");
    g_array_insert_val(chosen, MIN(chosen->len, LEADING_METRICS), busiest);
}

/* reach_all_share counts the same members as the delivery ratio, whereas atomic_ratio omits those that leave. */
static const char *stand_in(Samples *samples, guint metric)
{
    g_auto(GStrv) asked = plot_answer(samples);
    const char *name = samples_metric(samples, metric);
    if (g_str_equal(name, "atomic_ratio") && !plot_has(asked, name) && headline_has(samples, "reach_all_share"))
        return "reach_all_share";
    return headline_stand_in(samples, name);
}

/* Replaces metrics by those of the summary, unless `chosen` has these already. */
static void use_stand_ins(Samples *samples, GArray *chosen)
{
    FOR_ITEMS (guint, metric, chosen) {
        guint other = (guint)samples_find(samples->metrics, stand_in(samples, *metric));
        bool is_chosen = false;
        for (guint k = 0; k < chosen->len; k++)
            is_chosen |= g_array_index(chosen, guint, k) == other;
        if (!is_chosen)
            *metric = other;
    }
}

/* The chart of the replay has the numbers with which the answer begins, and not a mean of unlike senders. */
static void lead_with_answer(const Samples *samples, GArray *chosen)
{
    g_autoptr(GArray) asked = choice_answer(samples);
    g_autoptr(GPtrArray) senders = messaging_compared_senders(samples);
    const char *first = samples_metric(samples, g_array_index(asked->len ? asked : chosen, guint, 0));
    put_first(samples, chosen, asked->len ? first : account_metric(first, senders->pdata[0]));
}

const SummaryColumn *page_find_column(const Summary *summary, const char *metric)
{
    FOR_POINTERS (const SummaryTable, table, summary->tables)
        FOR_POINTERS (const SummaryColumn, column, table->columns)
            if (g_strcmp0(column->metric, metric) == 0)
                return column;
    return NULL;
}

GArray *page_choose_metrics(Samples *samples)
{
    g_autoptr(GArray) chosen = choice_key_metrics(samples);
    if (!chosen->len)
        return NULL;

    put_first(samples, chosen, samples_metric(samples, choice_subject(samples, chosen)));
    put_first(samples, chosen, headline_latency(samples));
    put_first(samples, chosen, "delivery_ratio");
    use_stand_ins(samples, chosen);
    show_busiest_sender(samples, chosen);
    lead_with_answer(samples, chosen);
    return g_steal_pointer(&chosen);
}
