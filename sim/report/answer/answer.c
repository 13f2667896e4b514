/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Chooses the facts of the answer; fact.c has their templates. */
#include "report/answer/answer_private.h"

#include <math.h>
#include <string.h>

#include "report/comparison.h"
#include "report/layout.h"
#include "report/table.h"

enum { LONGEST = 290 };         /* a fact is left to the table if the answer would get more characters than this */
enum { MOST_MODEL_FACTS = 6, MOST_LIMITS = 4 };

#define NO_POINT G_MAXUINT

typedef struct {
    const Samples *samples;
    guint point;                /* the sweep point at which the variants are compared */
    guint other;                /* with one variant: a second sweep point to compare; else NO_POINT */
    bool placed;                /* a sentence has named the sweep point */
    GString *out;
} Answer;

static guint at(const GArray *indices, guint i) { return g_array_index(indices, guint, i); }

static bool is(const Samples *samples, guint metric, const char *name)
{
    return strcmp(samples_metric(samples, metric), name) == 0;
}

bool answer_contains(const GArray *indices, guint index)
{
    for (guint i = 0; i < indices->len; i++)
        if (at(indices, i) == index) return true;
    return false;
}

static void add_sentence(Answer *answer, char *sentence)
{
    g_string_append_printf(answer->out, "%s%s", answer->out->len ? " " : "", sentence);
    g_free(sentence);
}

/* Names the receivers at a sweep point, or at all of them (NO_POINT). */
static const char *receivers_of(const Samples *samples, guint point)
{
    bool members = false, down = false;
    g_auto(GStrv) sections = g_key_file_get_groups(samples->scenario, NULL);
    for (char **section = sections; *section; section++) {
        g_auto(GStrv) keys = g_key_file_get_keys(samples->scenario, *section, NULL, NULL);
        for (char **key = keys; *key; key++) members |= strcmp(*key, "group") == 0 || g_str_has_suffix(*key, ".group");
    }
    for (guint p = point == NO_POINT ? 0 : point; p < samples->points->len && p <= point; p++)
        for (guint v = 0; v < samples->variants->len; v++)
            down |= samples_named(samples, v, p, "available_mean").value < 1;
    return members ? (down ? "members that are up" : "members") : down ? "nodes that are up" : "nodes";
}

static void value_clear(void *value) { g_free(((FactValue *)value)->name); }

static void add_value(Fact *fact, char *name, Estimate mean)
{
    g_array_append_vals(fact->values, &(FactValue){ name, mean }, 1);
}

/* Returns the metrics from `first` on that differ only in their section, if there is nothing else to compare. */
static guint sections_from(const Samples *samples, const GArray *facts, guint first)
{
    const char *name = samples_metric(samples, at(facts, first)), *bracket = strchr(name, '[');
    guint count = 1;
    if (!bracket || samples->variants->len * samples->points->len > 1 || g_str_has_prefix(name, "delivery_ratio["))
        return count;
    while (first + count < facts->len &&
           strncmp(samples_metric(samples, at(facts, first + count)), name, (size_t)(bracket - name) + 1) == 0) count++;
    return count;
}

/* Returns the sentence about one metric, or about `count` sections of it. */
static char *sentence_of(const Answer *answer, const guint *metric, guint count)
{
    const Samples *samples = answer->samples;
    g_autoptr(GArray) values = g_array_new(FALSE, FALSE, sizeof(FactValue));
    g_array_set_clear_func(values, value_clear);
    bool settings = answer->other != NO_POINT, during = is(samples, *metric, PHASE_DURING);
    g_autofree char *phrase = answer->placed || settings ? g_strdup("") : sweep_phrase(samples, answer->point);
    Fact fact = { samples_metric(samples, *metric), phrase, receivers_of(samples, answer->point),
                  count > 1 ? FACT_SECTIONS : settings ? FACT_SETTINGS : FACT_VARIANTS, values };
    if (during || is(samples, *metric, PHASE_AFTER)) {
        bool ended = samples_find(samples->metrics, PHASE_DURING) >= 0;
        fact.metric = "delivery_ratio";
        fact.condition = during ? "publications sent during the failure" :
                         ended ? "publications sent after the failure" : "publications sent after the failure began";
    }
    for (guint i = 0; count > 1 && i < count; i++)
        add_value(&fact, measure_object(samples_metric(samples, metric[i])), samples_mean(samples, 0, 0, metric[i]));
    for (guint i = 0; settings && i < 2; i++) {
        guint point = i ? answer->other : answer->point;
        add_value(&fact, sweep_phrase(samples, point), samples_mean(samples, 0, point, *metric));
    }
    for (guint v = 0; fact.of == FACT_VARIANTS && v < samples->variants->len; v++)
        add_value(&fact, samples->variants->len > 1 ? layout_variant(samples_label(samples, v), v) : NULL,
                  samples_mean(samples, v, answer->point, *metric));
    return fact_sentence(&fact);
}

static void add_facts(Answer *answer, const GArray *facts)
{
    for (guint i = 0, count; i < facts->len; i += count) {
        count = sections_from(answer->samples, facts, i);
        g_autofree char *sentence = sentence_of(answer, &g_array_index(facts, guint, i), count);
        if (i && layout_width(answer->out->str) + layout_width(sentence) > LONGEST) return;
        add_sentence(answer, g_steal_pointer(&sentence));
        answer->placed = true;
    }
}

/* With several variants and sizes: describes the first fact at the smallest size, then all facts at the largest. */
static void add_growth(Answer *answer, const GArray *facts)
{
    g_autoptr(GArray) sizes = choice_sizes(answer->samples, answer->point);
    if (!sizes->len || !facts->len || answer->other != NO_POINT) return;
    answer->point = at(sizes, 0);
    add_sentence(answer, sentence_of(answer, &g_array_index(facts, guint, 0), 1));
    answer->point = at(sizes, sizes->len - 1);
}

static void add_once(GArray *facts, int metric)
{
    if (metric >= 0 && !answer_contains(facts, (guint)metric)) g_array_append_val(facts, metric);
}

/* Returns the metrics that get a sentence.  Phases of a failure replace the share of nodes reached. */
static GArray *facts_of(const Samples *samples, const GArray *chosen, guint subject)
{
    g_autoptr(GArray) wanted = choice_answer(samples);
    int reach = samples_find(samples->metrics, "delivery_ratio");
    int cost = samples_find(samples->metrics, "all_messages_per_delivery");
    bool phases = samples_find(samples->metrics, PHASE_BEFORE) >= 0;
    if (!wanted->len && reach >= 0) {
        add_once(wanted, reach);
        if (!g_str_has_prefix(samples_metric(samples, subject), "delivery_ratio[")) add_once(wanted, (int)subject);
        if (samples->variants->len * samples->points->len == 1 && !phases)
            add_once(wanted, samples_find(samples->metrics, "latency_p99_ms"));
        add_once(wanted, cost >= 0 ? cost : samples_find(samples->metrics, "messages_per_delivery"));
    } else if (!wanted->len) {
        guint most = choice_of_models(samples) ? MOST_MODEL_FACTS : 2;
        for (guint i = 0; i < MIN(chosen->len, most); i++) add_once(wanted, (int)at(chosen, i));
        add_once(wanted, (int)subject);
    }
    GArray *facts = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint i = 0; i < wanted->len; i++) {
        bool split = phases && (int)at(wanted, i) == reach;
        if (split) add_once(facts, samples_find(samples->metrics, PHASE_DURING));
        add_once(facts, split ? samples_find(samples->metrics, PHASE_AFTER) : (int)at(wanted, i));
    }
    return facts;
}

/* "All nodes are reached.", or "At least 98.6 % of the nodes are reached.", for all variants and sweep points. */
static char *least_reached(const Samples *samples, double least)
{
    const char *receivers = receivers_of(samples, NO_POINT);
    if (least == 1) return g_strdup_printf("All %s are reached.", receivers);
    g_autofree char *number = digits_format("%.1f", fmin(floor(least * 1000 + 1e-9), 999) / 10);
    return g_strdup_printf("At least %s" NO_BREAK "%% of the %s are reached.", number, receivers);
}

/* For one variant and two swept keys: says which values of the second key reach 90 %, for each value of the first.
 * Returns NULL unless these are always the lowest values, or always the highest. */
static char *limits_text(const Samples *samples, guint metric)
{
    const SweepKey *outer = sweep_key(samples, 0), *inner = sweep_key(samples, 1);
    if (outer->count > MOST_LIMITS || outer->count * inner->count != samples->points->len) return NULL;
    g_autoptr(GString) out = g_string_new("");
    for (guint i = 0; i < outer->count; i++) {
        const guint *points = &samples->order[(size_t)i * inner->count];
        guint first = G_MAXUINT, last = 0, count = 0;
        for (guint k = 0; k < inner->count; k++) {
            if (isnan(sweep_value(samples, points[k], 1)->value)) return NULL;
            if (!(samples_mean(samples, 0, points[k], metric).value >= 0.9)) continue;
            first = MIN(first, k), last = k, count++;
        }
        bool low = first == 0, high = last + 1 == inner->count;
        if (!count || last - first + 1 != count || low == high) return NULL;
        g_autofree char *given = sweep_phrase_of(samples, *points, 0);
        g_autofree char *limit = sweep_phrase_of(samples, points[low ? last : first], 1);
        if (i) g_string_append_printf(out, "; with %s, with ", given);
        else g_string_printf(out, "With %s, at least 90" NO_BREAK "%% of the %s are reached with ", given,
                             receivers_of(samples, NO_POINT));
        g_string_append_printf(out, "%s or %s", limit, low ? "less" : "more");
    }
    return g_strconcat(out->str, ".", NULL);
}

/* Chooses the two sweep points with the lowest and the highest mean, in the order of the sweep.  Takes the two ends of
 * the sweep instead if they differ almost as much, and in one key only. */
static void choose_settings(Answer *answer, guint metric)
{
    const Samples *samples = answer->samples;
    guint count = samples->points->len, low = 0, high = 0;
    g_autofree double *values = g_new0(double, count + 1);
    for (guint i = 0; i < count; i++) {
        values[i] = samples_mean(samples, 0, samples->order[i], metric).value;
        if (values[i] < values[low] || isnan(values[low])) low = i;
        if (values[i] > values[high] || isnan(values[high])) high = i;
    }
    bool nearly = fabs(values[count - 1] - values[0]) > 0.9 * (values[high] - values[low]);
    bool ends = low == high || (samples->keys->len == 1 && sweep_key(samples, 0)->numeric && nearly);
    answer->point = samples->order[ends ? 0 : MIN(low, high)];
    answer->other = samples->order[ends ? count - 1 : MAX(low, high)];
}

/* Says so if the best variant seems ahead of the second, but the runs do not show it. */
static void add_tie(Answer *answer, guint metric)
{
    const Samples *samples = answer->samples;
    const char *name = samples_metric(samples, metric);
    const MetricName *declared = measure_find(name);
    guint count = samples->variants->len, top[2] = { G_MAXUINT, G_MAXUINT };
    if (count < 2 || !declared || declared->better == BETTER_NEITHER || strchr(name, '[')) return;
    double sign = declared->better == BETTER_HIGHER ? 1 : -1, best[2] = { -INFINITY, -INFINITY };
    g_autofree Estimate *means = g_new(Estimate, count);
    for (guint v = 0; v < count; v++) {
        means[v] = samples_mean(samples, v, answer->point, metric);
        double merit = sign * means[v].value;
        if (merit > best[0]) best[1] = best[0], top[1] = top[0], best[0] = merit, top[0] = v;
        else if (merit > best[1]) best[1] = merit, top[1] = v;
    }
    if (top[1] == G_MAXUINT) return;
    g_auto(GStrv) texts = measure_texts(name, means, count);
    if (strcmp(texts[top[0]], texts[top[1]]) == 0) return;
    g_autofree Finding *findings = comparison_findings(samples, MIN(top[0], top[1]), metric);
    if (finding_kind(&findings[MAX(top[0], top[1]) * samples->points->len + answer->point]) != FINDING_UNCLEAR) return;
    g_autofree char *label = measure_noun(name), *first = layout_variant(samples_label(samples, top[0]), top[0]);
    g_autofree char *second = layout_variant(samples_label(samples, top[1]), top[1]);
    add_sentence(answer, g_strdup_printf("The difference in %s between %s and %s is not significant with %u "
                                         "replications.", label, first, second, samples->replications));
}

/* Warns if the differences that the answer describes are not significant.  `compared`: a sentence has
 * compared the variants in this metric. */
static void add_doubt(Answer *answer, guint metric, bool compared)
{
    const Samples *samples = answer->samples;
    guint variants = samples->variants->len;
    if (samples->replications < 2) return;
    if (!choice_varies(samples, metric) || choice_differs(samples, metric)) {
        if (compared) add_tie(answer, metric);
        return;
    }
    g_autofree char *label = measure_noun(samples_metric(samples, metric));
    if (g_str_has_prefix(samples_metric(samples, metric), "delivery_ratio[")) label[strcspn(label, ",")] = '\0';
    g_autofree char *what = variants == 2 ? g_strdup_printf("The difference in %s is not significant", label) :
        g_strdup_printf("No two %s differ significantly in %s", variants > 2 ? "variants" : "settings", label);
    add_sentence(answer, g_strdup_printf("%s with %u replications.", what, samples->replications));
}

guint answer_subject(const Samples *samples, const GArray *chosen)
{
    g_autoptr(GArray) asked = choice_answer(samples);
    guint first = chosen->len > 1 && is(samples, at(chosen, 0), PHASE_BEFORE);
    for (guint i = first; i < chosen->len; i++) {
        guint metric = at(chosen, i);
        bool allowed = i == first || !asked->len || answer_contains(asked, metric);
        if (allowed && choice_varies(samples, metric) && (i == first || choice_differs(samples, metric))) return metric;
    }
    return at(chosen, first);
}

char *answer_at(const Samples *samples, const GArray *chosen, guint point)
{
    Answer answer = { samples, point, NO_POINT, false, g_string_new("") };
    g_autoptr(GArray) facts = facts_of(samples, chosen, at(chosen, 0));
    add_facts(&answer, facts);
    return g_string_free(answer.out, FALSE);
}

char *answer_text(const Samples *samples, const GArray *chosen)
{
    guint subject = answer_subject(samples, chosen), variants = samples->variants->len;
    Answer answer = { samples, choice_point(samples, subject), NO_POINT, false, g_string_new("") };
    g_autoptr(GArray) facts = facts_of(samples, chosen, subject);
    if (variants == 1 && samples->points->len > 1) choose_settings(&answer, subject);
    char *first = NULL;
    double least, most;
    if (facts->len && is(samples, at(facts, 0), "delivery_ratio") &&
        samples_extremes(samples, at(facts, 0), &least, &most)) {
        bool alike = variants * samples->points->len > 1 && least >= 0.9 && !choice_varies(samples, at(facts, 0));
        if (least == 1 || alike) first = least_reached(samples, least);
        else if (variants == 1 && samples->keys->len == 2 && (first = limits_text(samples, at(facts, 0))))
            g_array_set_size(facts, 1);
    }
    if (first) {
        add_sentence(&answer, first);
        g_array_remove_index(facts, 0);
    }
    add_growth(&answer, facts);
    add_facts(&answer, facts);
    add_doubt(&answer, subject, facts->len && at(facts, 0) == subject);
    return g_string_free(answer.out, FALSE);
}
