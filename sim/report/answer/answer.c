/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/answer_private.h"

#include <math.h>
#include <string.h>

#include "report/layout.h"

/* Describes a sweep over two keys.  For each value of the first key, it names the highest value of the second key that
 * still reaches 90 % of the nodes.  Returns NULL if a value of the first key never reaches 90 %. */
static char *threshold_text(const Question *question)
{
    const Samples *samples = question->samples;
    guint count = samples->points->len;
    g_autoptr(GString) out = g_string_new("");
    for (guint i = 0; i < count; ) {
        const char *outer = sweep_value(samples, samples->order[i], 0)->text;
        guint best = G_MAXUINT;
        for (; i < count && strcmp(sweep_value(samples, samples->order[i], 0)->text, outer) == 0; i++)
            if (samples_mean(samples, 0, samples->order[i], question->metric).value >= 0.9)
                best = samples->order[i];
        if (best == G_MAXUINT) return NULL;
        g_autofree char *first = sweep_phrase_of(samples, best, 0), *second = sweep_phrase_of(samples, best, 1);
        if (!out->len)
            g_string_append_printf(out, "With %s, at least 90" NO_BREAK "%% of the %s are reached with up to %s", first,
                                   answer_receivers(samples, question->metric), second);
        else g_string_append_printf(out, "; with %s, the limit is %s", first, sweep_value(samples, best, 1)->text);
    }
    return g_strconcat(out->str, ".", NULL);
}

/* Finds the two sweep points with the smallest and the largest value of the metric; *from is the earlier one.  Takes
 * the two ends of the sweep instead if they differ almost as much.  Returns false if all values are equal. */
static bool extreme_settings(const Question *question, guint *from, guint *to)
{
    const Samples *samples = question->samples;
    guint count = samples->points->len, low = 0, high = 0;
    g_autofree double *values = g_new(double, count + 1);
    for (guint i = 0; i < count; i++) {
        values[i] = samples_mean(samples, 0, samples->order[i], question->metric).value;
        if (values[i] < values[low] || isnan(values[low])) low = i;
        if (values[i] > values[high] || isnan(values[high])) high = i;
    }
    bool ends = fabs(values[count - 1] - values[0]) > 0.9 * (values[high] - values[low]);
    *from = samples->order[ends ? 0 : MIN(low, high)];
    *to = samples->order[ends ? count - 1 : MAX(low, high)];
    return values[high] > values[low];
}

/* Describes a sweep with only one variant: "With 2 children per node, 73 ± 5 % of the nodes are reached; with 32
 * children per node, 94 %." */
static char *sweep_text(const Question *question)
{
    bool reach = g_str_has_prefix(samples_metric(question->samples, question->metric), "delivery_ratio");
    char *threshold = reach && question->samples->keys->len == 2 ? threshold_text(question) : NULL;
    if (threshold) return threshold;
    guint from, to;
    const char *metric = samples_metric(question->samples, question->metric);
    bool differ = extreme_settings(question, &from, &to);
    Estimate a = samples_mean(question->samples, 0, from, question->metric);
    Estimate b = samples_mean(question->samples, 0, to, question->metric);
    g_autofree char *label = answer_label(question->samples, question->metric);
    g_autofree char *first = measure_text(metric, &a), *second = measure_text(metric, &b);
    g_autofree char *one = sweep_phrase(question->samples, from), *other = sweep_phrase(question->samples, to);
    const char *verb = answer_verb(label);
    if (!differ) return g_strdup_printf("%s %s %s with every setting.", label, verb, first);
    if (reach)
        return g_strdup_printf("With %s, %s of the %s are reached; with %s, %s.", one, first,
                               answer_receivers(question->samples, question->metric), other, second);
    return g_strdup_printf("%s %s %s with %s and %s with %s.", label, verb, first, one, second, other);
}

/* Describes one variant at one sweep point: how many nodes it reaches, how soon, and with how many messages. */
static char *single_text(const Question *question)
{
    const Samples *samples = question->samples;
    const char *metric = samples_metric(samples, question->metric);
    Estimate mean = samples_mean(samples, 0, question->point, question->metric);
    g_autofree char *text = measure_text(metric, &mean), *label = measure_label(metric);
    if (!mean.count) return g_strdup("No run has a result.");
    g_autofree char *with = answer_condition(question), *after = answer_recovery(question);
    if (!g_str_has_prefix(metric, "delivery_ratio")) return g_strdup_printf("%s%s: %s.", with, label, text);
    if (*with) return g_strdup_printf("%s%s of the nodes are reached.%s", with, text, after);
    GString *out = g_string_new(mean.value == 1 ? "All" : text);
    g_string_append_printf(out, "%s %s were reached", mean.value == 1 ? "" : " of the",
                           answer_receivers(samples, question->metric));
    Estimate p50 = samples_named(samples, 0, question->point, "latency_p50_ms"),
             p99 = samples_named(samples, 0, question->point, "latency_p99_ms");
    if (p50.count && p99.count) {
        g_autofree char *soon = measure_text("latency_p50_ms", &p50), *last = measure_text("latency_p99_ms", &p99);
        g_string_append_printf(out, ", half of them within %s and 99" NO_BREAK "%% within %s", soon, last);
    }
    g_autofree char *price = answer_price(question, 0, true);
    g_string_append_printf(out, "%s.", price);
    return g_string_free(out, FALSE);
}

guint answer_subject(const Samples *samples, const GArray *chosen)
{
    guint first = g_array_index(chosen, guint, 0);
    bool phases = chosen->len > 1 && strcmp(samples_metric(samples, first), PHASE_BEFORE) == 0;
    if (phases) first = g_array_index(chosen, guint, 1);
    for (guint i = phases; i < chosen->len; i++) {
        guint metric = g_array_index(chosen, guint, i);
        if (choice_varies(samples, metric) && (metric == first || choice_differs(samples, metric))) return metric;
    }
    return first;
}

/* Returns "All nodes are reached. ", or for example "At least 99.6 % of the nodes are reached. "  The number is the
 * lowest mean of all variants and sweep points. */
static char *all_reached(const Samples *samples, guint metric)
{
    double least, most;
    const char *receivers = answer_receivers(samples, metric);
    if (!samples_extremes(samples, metric, &least, &most) || least == 1)
        return g_strdup_printf("All %s are reached. ", receivers);
    g_autofree char *text = measure_value(samples_metric(samples, metric), least);
    return g_strdup_printf("%s%s of the %s are reached. ", g_str_has_prefix(text, "more") ? "" : "At least ", text,
                           receivers);
}

/* Returns a warning if the difference that the answer describes is not statistically significant; else "". */
static char *doubt_text(const Samples *samples, guint metric)
{
    guint variants = samples->variants->len, settings = samples->points->len;
    bool compared = variants * settings > 1 && samples->replications > 1;
    if (!compared || !choice_varies(samples, metric) || choice_differs(samples, metric)) return g_strdup("");
    g_autofree char *label = answer_label(samples, metric);
    g_autofree char *what = variants == 2 ? g_strdup_printf("The difference in %s is not significant", label) :
        g_strdup_printf("No two %s differ significantly in %s", variants > 2 ? "variants" : "settings", label);
    return g_strdup_printf(" %s with %u replications.", what, samples->replications);
}

char *answer_at(const Samples *samples, const GArray *chosen, guint point)
{
    Question question = { samples, answer_subject(samples, chosen), point };
    char *text = samples->variants->len > 1 ? answer_variants(&question) : single_text(&question);
    *text = g_ascii_toupper(*text);
    return text;
}

char *answer_text(const Samples *samples, const GArray *chosen)
{
    if (exchange_applies(samples)) return exchange_answer(samples);
    guint first = g_array_index(chosen, guint, 0), subject = answer_subject(samples, chosen);
    Question question = { samples, subject, choice_point(samples, subject) };
    g_autofree char *text = samples->variants->len > 1 ? answer_variants(&question) :
                            samples->points->len > 1 ? sweep_text(&question) : single_text(&question);
    g_autofree char *doubt = doubt_text(samples, subject), *sentences = answer_sentence(text, doubt);
    bool reached = subject != first && strcmp(samples_metric(samples, first), "delivery_ratio") == 0;
    g_autofree char *all = reached ? all_reached(samples, first) : g_strdup("");
    return answer_sentence(all, sentences);
}
