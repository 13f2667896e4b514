/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The table of `[scenario] answer`, which replaces the default tables. */
#include "core/each.h"
#include "core/intern.h"
#include "core/units.h"
#include "report/answer/answer.h"
#include "report/format/layout.h"
#include "report/stored/account.h"
#include "report/stored/headline.h"
#include "report/stored/look_up.h"
#include "report/stored/settings.h"
#include "report/stored/work.h"
#include "report/summary/builder_private.h"
#include "report/summary/messaging.h"

static void add_with_late(GPtrArray *metrics, const Samples *samples, const char *metric)
{
    intern_add_once(metrics, metric);
    if (g_str_equal(metric, "delivery_ratio") && account_occurs(samples, LATE_RATIO))
        intern_add_once(metrics, LATE_RATIO);
}

static void add_headline(GPtrArray *metrics, const Samples *samples, bool by_sender)
{
    if (!exchange_leads_with_work(samples)) {
        if (samples_has_value(samples, "delivery_ratio") || headline_is_absent(samples))
            add_with_late(metrics, samples, headline_metric(samples));
        return;
    }

    g_autoptr(GPtrArray) senders = messaging_compared_senders(samples);
    for (guint i = 0; i < senders->len; i++)
        for (const char *const *share = work_metrics(samples); measure_is_share(*share); share++)
            intern_add_once(metrics, account_metric(*share, by_sender ? senders->pdata[i] : NULL));
}

GPtrArray *summary_answer_metrics(const Samples *samples, bool by_sender)
{
    const char *answer = settings_of_experiment(samples, "answer");
    if (!answer || !*answer)
        return NULL;

    GPtrArray *metrics = g_ptr_array_new();
    add_headline(metrics, samples, by_sender);

    g_auto(GStrv) names = parse_list(answer);
    for (char **name = names; *name; name++) {
        g_autoptr(GArray) found = g_array_new(FALSE, FALSE, sizeof(guint));
        if (!look_up_stored(samples, *name, found))
            intern_add_once(metrics, *name);
        for (guint i = 0; i < found->len; i++)
            add_with_late(metrics, samples, samples_metric(samples, g_array_index(found, guint, i)));
    }
    return metrics;
}

/* Names the metrics of these columns (SummaryColumn *).  The text is interned. */
static const char *caption_of(const Samples *samples, const GPtrArray *columns)
{
    g_autoptr(GPtrArray) nouns = g_ptr_array_new();
    FOR_POINTERS (const SummaryColumn, column, columns) {
        const char *metric = column->metric;
        g_autofree char *noun = measure_noun(headline_ratio_period(samples, metric) ? "delivery_ratio" : metric);
        intern_add_once(nouns, account_words(samples, noun));
    }

    g_autofree char *list = layout_list(nouns);
    *list = g_ascii_toupper(*list);
    return g_intern_string(list);
}

bool answer_add_table(Summary *summary, guint *marks)
{
    const Samples *samples = summary->samples;
    g_autoptr(GPtrArray) metrics = summary_answer_metrics(samples, true);
    if (!metrics || !samples->metrics->len)
        return false;

    TableBuilder builder = builder_begin(summary);
    if (headline_has_window(samples) && !exchange_leads_with_work(samples))
        multicast_add_ratios(&builder);
    for (guint i = 0; i < metrics->len; i++)
        builder_add(&builder, metrics->pdata[i], COLUMN_INTERVALS);
    builder_name_periods(&builder);

    SummaryTable *table = builder_end_table(&builder, "answer", caption_of(samples, builder.columns));
    table->is_headline = true;
    if (work_is_measured(samples))
        messaging_explain_reading(samples, table->footnotes);
    if (samples_has_value(samples, "delivery_ratio")) {
        notes_on_intervals(summary, table);
        notes_on_reading(samples, table->footnotes);
    }

    *marks = builder.marks;
    builder_end(&builder);
    return true;
}
