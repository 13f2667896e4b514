/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/sentence_terms.h"

#include <string.h>

#include "report/format/measure.h"
#include "report/setup/setup.h"
#include "report/stored/account.h"
#include "report/stored/headline.h"
#include "report/stored/work.h"
#include "report/summary/cell_text.h"

#define IN_TIME_NOUN "share of deliveries in time"

/* The main metrics of multicast.  All others are higher or lower. */
static const struct {
    const char *metric;
    AnswerTerms terms;
} of_multicast[] = {
    { "delivery_ratio", { "delivers", "more", "less", "", "delivery ratio" } },
    { HEADLINE_OF_FAILURE, { "delivers", "more", "less", "", "delivery ratio" } },
    { "latency_p99_ms", { "has", "a lower", "a higher", " 99th percentile of latency", "99th percentile of latency" } },
    { HEADLINE_LATENCY, { "has", "a lower", "a higher", " 99th percentile of latency", "99th percentile of latency" } },
    { HEADLINE_INTERRUPTION, { "has", "a shorter", "a longer", " interruption", "interruption" } },
    { "bytes_per_byte", { "sends", "fewer", "more", " bytes per byte delivered", "cost in bytes" } },
    { "all_messages_per_delivery", { "sends", "fewer", "more", " messages per delivery", "cost in messages" } },
};

G_GNUC_PRINTF(1, 2) static const char *interned(const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    g_autofree char *text = g_strdup_vprintf(format, arguments);
    va_end(arguments);
    return g_intern_string(text);
}

static AnswerTerms continued(AnswerTerms terms, const char *words)
{
    terms.rest = interned("%s %s", terms.rest, words);
    terms.noun = interned("%s %s", terms.noun, words);
    return terms;
}

/* Where a failure begins in mid-stream, two metrics have the same words, and differ in their period. */
static AnswerTerms with_period(const Samples *samples, const char *metric, AnswerTerms terms)
{
    if (g_str_equal(metric, HEADLINE_OF_FAILURE) || g_str_equal(metric, HEADLINE_LATENCY))
        return continued(terms, failure_period_words(samples));

    bool has_twin = g_str_equal(metric, "delivery_ratio") || g_str_equal(metric, "latency_p99_ms");
    return has_twin && headline_is_of_failure(samples) ? continued(terms, "over the whole stream") : terms;
}

/* Its verb is NULL if the metric is not one of the main metrics of calls and messages. */
static AnswerTerms terms_of_work(const Samples *samples, const char *metric)
{
    const char *item = account_common_item(samples);
    const char *items = item ? interned("%ss", item) : "calls or messages";
    const char *time = interned("time per %s", item ? item : "call or message");

    if (g_str_equal(metric, WORK_COMPLETED))
        return (AnswerTerms){ "completes", "more", "fewer", interned(" of its %s", items),
                              interned("share of completed %s", items) };
    if (g_str_equal(metric, WORK_RECEIVED))
        return (AnswerTerms){ "delivers", "more", "fewer", " of its messages", "share of received messages" };
    if (g_str_equal(metric, WORK_TIME))
        return (AnswerTerms){ "takes", "less", "more", interned(" %s", time), time };
    if (g_str_equal(metric, WORK_RATE))
        return (AnswerTerms){ "has", "a higher", "a lower", " throughput", "throughput" };
    return (AnswerTerms){ 0 };
}

static AnswerTerms terms_of_any(const Samples *samples, const char *metric)
{
    g_autofree char *heading = cell_heading(samples, metric, (Scale){ .unit = "" });
    const char *noun = interned("value of \"%s\"", heading);
    const MetricName *declared = measure_find(metric);
    bool is_cost = declared && declared->better == BETTER_LOWER;
    return (AnswerTerms){ "has", is_cost ? "a lower" : "a higher", is_cost ? "a higher" : "a lower",
                          interned(" %s", noun), noun };
}

AnswerTerms answer_terms_of(const Samples *samples, const char *metric)
{
    if (!measure_is_built_in(metric))
        return terms_of_any(samples, metric);

    for (size_t i = 0; i < G_N_ELEMENTS(of_multicast); i++)
        if (g_str_equal(of_multicast[i].metric, metric))
            return with_period(samples, metric, of_multicast[i].terms);

    g_autofree char *base = measure_base(metric);
    AnswerTerms terms = terms_of_work(samples, base);
    if (!terms.verb)
        return terms_of_any(samples, metric);

    const char *sender = strchr(metric, '[');
    return sender ? continued(terms, interned("for \"%.*s\"", (int)strlen(sender) - 2, sender + 1)) : terms;
}

AnswerTerms answer_terms_of_speed(bool is_in_time)
{
    return (AnswerTerms){ "is", "faster", "slower", "", is_in_time ? IN_TIME_NOUN : "latency" };
}

AnswerTerms answer_terms_in_time(void)
{
    return (AnswerTerms){ "delivers", "more", "less", " in time", IN_TIME_NOUN };
}
