/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The words with which the sentences of a report name a metric. */
#include "report/setup/setup.h"
#include "report/stored/account.h"
#include "report/stored/headline.h"
#include "report/stored/row_facts.h"
#include "report/stored/work.h"
#include "web/page/page_values.h"

/* The period that follows the subject where a failure begins in mid-stream. */
typedef enum { PERIOD_NONE, PERIOD_STREAM, PERIOD_FAILURE } NamedPeriod;

static const struct {
    const char *metric, *subject;
    NamedPeriod period;
    const char *unit;
} terms[] = {
    { "delivery_ratio", "delivery ratio", PERIOD_STREAM, NULL },
    { HEADLINE_OF_FAILURE, "delivery ratio", PERIOD_FAILURE, NULL },
    { HEADLINE_BEFORE, "delivery ratio of the publications sent before the failure", PERIOD_NONE, NULL },
    { HEADLINE_DURING, "delivery ratio during the failure", PERIOD_NONE, NULL },
    { HEADLINE_AFTER, "delivery ratio after the failure", PERIOD_NONE, NULL },
    { HEADLINE_END, "delivery ratio at the end of the stream", PERIOD_NONE, NULL },
    { HEADLINE_INTERRUPTION, "interruption per receiver, a measure of the recovery,", PERIOD_NONE, NULL },
    { "latency_p50_ms", "median latency", PERIOD_STREAM, NULL },
    { "latency_p99_ms", "99th percentile of the latency", PERIOD_STREAM, NULL },
    { HEADLINE_LATENCY, "99th percentile of the latency", PERIOD_FAILURE, NULL },
    { "latency_max_ms", "mean of the runs' maximum latencies", PERIOD_NONE, NULL },
    { "bytes_per_byte", "cost", PERIOD_STREAM, "bytes sent per byte delivered" },
    { "all_messages_per_delivery", "cost", PERIOD_STREAM, "messages per delivery" },
    { WORK_RECEIVED, "share of received messages", PERIOD_NONE, NULL },
    { "consumer_duplicates", "number of duplicates received", PERIOD_NONE, NULL },
};

/* Where nothing fails, the values "during the failure" cover the whole stream. */
static bool has_failure_period(const ValueText *text)
{
    const Samples *samples = text->page->samples;
    for (guint i = 0; i < text->rows->len; i++) {
        RowId row = g_array_index(text->rows, RowId, i);
        const RowFacts *facts = row_facts(samples, row.variant, row.point);
        if (facts->unharmed < facts->runs)
            return headline_is_of_failure(samples);
    }
    return false;
}

static const char *interned(char *text)
{
    g_autofree char *owned = text;
    return g_intern_string(owned);
}

/* Its subject is NULL if the metric is not about calls or messages. */
static Wording wording_of_work(const Samples *samples, const char *metric)
{
    const char *item = account_common_item(samples);
    g_autofree char *items = item ? g_strconcat(item, "s", NULL) : g_strdup("calls or messages");
    if (g_str_equal(metric, WORK_COMPLETED))
        return (Wording){ metric, interned(g_strdup_printf("share of completed %s", items)), NULL };
    if (g_str_equal(metric, WORK_TIME))
        return (Wording){ metric, interned(g_strdup_printf("mean time per %s", item ? item : "call or message")),
                          NULL };
    if (g_str_equal(metric, WORK_RATE))
        return (Wording){ metric, "throughput", interned(g_strdup_printf("%s per second", items)) };
    return (Wording){ metric, NULL, NULL };
}

Wording wording_of(const ValueText *text, const char *metric)
{
    const Samples *samples = text->page->samples;
    bool is_built_in = measure_is_built_in(metric);
    for (size_t i = 0; is_built_in && i < G_N_ELEMENTS(terms); i++) {
        if (!g_str_equal(terms[i].metric, metric))
            continue;

        if (terms[i].period == PERIOD_NONE || !has_failure_period(text))
            return (Wording){ metric, terms[i].subject, terms[i].unit };

        const char *period =
            terms[i].period == PERIOD_FAILURE ? failure_period_words(samples) : "over the whole stream";
        return (Wording){ metric, interned(g_strconcat(terms[i].subject, " ", period, NULL)), terms[i].unit };
    }

    Wording of_work = wording_of_work(samples, metric);
    if (is_built_in && of_work.subject)
        return of_work;

    g_autofree char *heading = cell_heading(samples, metric, (Scale){ .unit = "" });
    return (Wording){ metric, interned(g_strdup_printf("value of \"%s\"", heading)), NULL };
}
