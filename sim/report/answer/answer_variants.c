/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/answer_private.h"

#include <math.h>
#include <string.h>

#include "core/compare.h"
#include "report/layout.h"

enum { MOST_GROUPS = 4 };       /* a sentence lists at most this many different values */

/* Variants that have the same value after rounding. */
typedef struct {
    char *text;                 /* the value as text: "45 ± 6 %" */
    double value;
    GArray *variants;           /* indices of the variants (guint) */
} Group;

static void clear_group(void *data)
{
    g_free(((Group *)data)->text);
    g_array_unref(((Group *)data)->variants);
}

static int by_value(const void *a, const void *b, void *lower_first)
{
    int order = compare_doubles(&((const Group *)a)->value, &((const Group *)b)->value);
    return *(bool *)lower_first ? order : -order;
}

static Group *group_at(const GArray *groups, guint i) { return &g_array_index(groups, Group, i); }

/* Groups the variants by their value of the metric.  The group with the best value comes first. */
static GArray *variant_groups(const Question *question)
{
    const char *metric = samples_metric(question->samples, question->metric);
    GArray *groups = g_array_new(FALSE, FALSE, sizeof(Group));
    g_array_set_clear_func(groups, clear_group);
    for (guint v = 0; v < question->samples->variants->len; v++) {
        Estimate mean = samples_mean(question->samples, v, question->point, question->metric);
        if (!mean.count) continue;
        g_autofree char *text = measure_text(metric, &mean);
        guint i = 0;
        while (i < groups->len && strcmp(group_at(groups, i)->text, text) != 0) i++;
        if (i == groups->len)
            g_array_append_vals(groups, &(Group){ g_strdup(text), mean.value, g_array_new(0, 0, sizeof(guint)) }, 1);
        g_array_append_val(group_at(groups, i)->variants, v);
    }
    const MetricName *declared = measure_find(metric);
    bool lower_first = declared && declared->better == BETTER_LOWER;
    g_array_sort_with_data(groups, by_value, &lower_first);
    return groups;
}

/* The names of the variants in a group: "flood, plumtree and hybrid". */
static char *names_of(const Question *question, const Group *group)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < group->variants->len; i++) {
        guint v = g_array_index(group->variants, guint, i);
        g_ptr_array_add(names, layout_variant(samples_variant(question->samples, v), v));
    }
    return layout_list(names);
}

char *answer_label(const Samples *samples, guint metric)
{
    const char *name = samples_metric(samples, metric);
    /* Leave out "[during]" and "[after]", because the beginning of the sentence already names the time. */
    bool phase = strcmp(name, PHASE_DURING) == 0 || strcmp(name, PHASE_AFTER) == 0;
    g_autofree char *plain = measure_base(name), *noun = measure_noun(plain);
    g_autofree char *object = phase ? NULL : measure_object(name);
    return g_strconcat(object ? object : "", object ? ": " : "", noun, NULL);
}

const char *answer_verb(const char *label)
{
    if (g_str_has_prefix(label, "last ") || strstr(label, ": last ")) return "after";
    return measure_is_plural(label) ? "are" : "is";
}

char *answer_condition(const Question *question)
{
    const char *metric = samples_metric(question->samples, question->metric);
    if (strcmp(metric, PHASE_DURING) == 0) return g_strdup("with publications sent during the failure, ");
    if (strcmp(metric, PHASE_AFTER) == 0) return g_strdup("with publications sent after the failure, ");
    g_autofree char *phrase = sweep_phrase(question->samples, question->point);
    return *phrase ? g_strdup_printf("with %s, ", phrase) : g_strdup("");
}

/* Returns the separator before element `i` of a list such as "5 ms for mesh, 7 ms for tree and 9 ms for flood". */
static const char *separator(const GArray *groups, guint i)
{
    bool lists = false;
    for (guint g = 0; g < groups->len; g++) lists = lists || group_at(groups, g)->variants->len > 1;
    return i == 0 ? "" : i + 1 < groups->len ? ", " : lists ? ", and " : " and ";
}

/* Returns the number of messages that each variant sent.  Returns 0 if this number differs between the variants, or if
 * messages had several receivers. */
static double sent_by_all(const Question *question)
{
    const Samples *samples = question->samples;
    double sent = samples_value(samples, 0, question->point, "producer_sent");
    for (guint v = 0; v < samples->variants->len; v++) {
        double once = samples_value(samples, v, question->point, "consumer_taken") -
                      samples_value(samples, v, question->point, "consumer_duplicates");
        if (samples_value(samples, v, question->point, "producer_sent") != sent || once > sent) return 0;
    }
    return sent;
}

/* Compares the variants by a count: "5 connections were completed with drop and 3 with reset", or "there were 74
 * retransmissions with mesh and 238 with tree".  Returns NULL if the metric is not a count, or if there are too many
 * different values. */
static char *count_clause(const Question *question, const GArray *groups)
{
    const char *metric = samples_metric(question->samples, question->metric);
    g_autofree char *plain = measure_base(metric), *noun = measure_noun(plain);
    g_autofree char *object = measure_object(metric), *name = g_strndup(noun, strcspn(noun, " "));
    const char *rest = noun + strlen(name);
    bool counts = measure_scale(metric, 0).whole && g_str_has_suffix(name, "s") && !strstr(rest, " per ");
    if (!counts || groups->len > MOST_GROUPS) return NULL;
    g_autofree char *word = g_strndup(rest + (*rest != 0), strcspn(rest + (*rest != 0), " "));
    bool done = g_str_has_suffix(word, "ed") || strcmp(word, "sent") == 0;
    double all = strcmp(metric, "consumer_taken") == 0 ? sent_by_all(question) : 0;
    g_autofree char *sent = measure_count(all);
    GString *out = g_string_new(object ? object : "");
    if (object) g_string_append(out, ": ");
    if (all) g_string_append_printf(out, "%s messages were sent; ", sent);
    for (guint i = 0; i < groups->len; i++) {
        const Group *group = group_at(groups, i);
        bool one = strcmp(group->text, "1") == 0;
        const char *no = i ? "none" : "no", *number = strcmp(group->text, "0") == 0 ? no : group->text;
        const char *verb = one ? "was" : "were";
        g_autofree char *names = names_of(question, group);
        g_string_append(out, separator(groups, i));
        if (i == 0 && !done) g_string_append_printf(out, "there %s ", verb);
        g_string_append(out, number);
        if (i == 0 && !all) g_string_append_printf(out, " %.*s", (int)(strlen(name) - one), name);
        if (i == 0 && done) g_string_append_printf(out, " %s", verb);
        g_string_append_printf(out, "%s with %s", i ? "" : rest, names);
    }
    return g_string_free(out, FALSE);
}

/* Compares the variants by any metric: "latency p99 is 230 ms for mesh and 391 ms for tree". */
static char *general_clause(const Question *question, const GArray *groups)
{
    char *counted = count_clause(question, groups);
    if (counted) return counted;
    g_autofree char *label = answer_label(question->samples, question->metric);
    GString *out = g_string_new(label);
    guint last = groups->len - 1;
    bool all = groups->len <= MOST_GROUPS;
    if (all) g_string_append_printf(out, " %s ", answer_verb(label));
    else g_string_append(out, measure_is_plural(label) ? " range from " : " ranges from ");
    for (guint i = 0; i <= last; i++) {
        const Group *group = group_at(groups, i);
        if (!all && i != 0 && i != last) continue;
        const char *join = i && !all ? " to " : separator(groups, i);
        g_autofree char *names = names_of(question, group);
        g_string_append_printf(out, "%s%s for %s", join, group->text, names);
    }
    return g_string_free(out, FALSE);
}

const char *answer_receivers(const Samples *samples, guint metric)
{
    if (strcmp(samples_metric(samples, metric), "delivery_ratio_all") == 0)
        return "nodes, including those that were down";
    g_auto(GStrv) sections = g_key_file_get_groups(samples->scenario, NULL);
    for (char **section = sections; *section; section++)
        if (g_str_has_prefix(*section, "group ")) return "members";
    int up = samples_find(samples->metrics, "available_mean");
    double least, most;
    return up >= 0 && samples_extremes(samples, (guint)up, &least, &most) && least < 1 ? "other nodes" : "nodes";
}

/* Says how many nodes a group of variants reaches: "reaches 45 ± 6 % of the nodes", or only "reaches 45 ± 6 %" if
 * `full` is false. */
static char *reach_text(const Question *question, const Group *group, bool full)
{
    const char *verb = group->variants->len > 1 ? "reach" : "reaches";
    const char *noun = answer_receivers(question->samples, question->metric);
    if (group->value == 1) return g_strdup_printf("%s all %s", verb, full ? noun : "of them");
    const char *amount = group->value == 0 ? "none" : group->text;
    return full ? g_strdup_printf("%s %s of the %s", verb, amount, noun) : g_strdup_printf("%s %s", verb, amount);
}

char *answer_price(const Question *question, guint variant, bool full)
{
    Estimate mean = samples_named(question->samples, variant, question->point, "messages_per_delivery");
    if (!mean.count) return g_strdup("");
    g_autofree char *text = measure_value("messages_per_delivery", mean.value),
                    *label = measure_label("messages_per_delivery");
    return g_strdup_printf(", for %s%s%s", text, full ? " " : "", full ? label : "");
}

/* Says how many nodes each variant reaches.  If there are two variants, the better one comes first, and the text
 * includes the message costs.  Otherwise the best variants come last, because the next sentence is about them. */
static char *reach_clause(const Question *question, const GArray *groups)
{
    GString *out = g_string_new("");
    /* Metrics such as "delivery_ratio[during]" describe a part of the run, for which the costs are unknown. */
    bool whole = !strchr(samples_metric(question->samples, question->metric), '[');
    bool pair = groups->len == 2 && question->samples->variants->len == 2, priced = pair && whole;
    for (guint i = 0; i < groups->len; i++) {
        const Group *group = group_at(groups, pair ? i : groups->len - 1 - i);
        g_autofree char *names = names_of(question, group), *reached = reach_text(question, group, i == 0);
        g_autofree char *price = priced ? answer_price(question, g_array_index(group->variants, guint, 0), i == 0)
                                        : g_strdup("");
        g_string_append_printf(out, "%s%s %s%s", i ? "; " : "", names, reached, price);
    }
    return g_string_free(out, FALSE);
}

/* Returns the variant in `among` with the lowest value of the metric `name`.  Returns -1 if its difference to another
 * variant in `among` is not significant, or if the metric was not measured. */
static int clearly_lowest(const Question *question, const char *name, const GArray *among)
{
    int best = -1, found = samples_find(question->samples->metrics, name);
    if (found < 0) return -1;
    guint metric = (guint)found;
    double least = INFINITY;
    for (guint i = 0; i < among->len; i++) {
        guint v = g_array_index(among, guint, i);
        double mean = samples_mean(question->samples, v, question->point, metric).value;
        if (!(mean < least)) continue;
        least = mean;
        best = (int)v;
    }
    for (guint i = 0; best >= 0 && i < among->len; i++) {
        guint v = g_array_index(among, guint, i);
        if ((int)v == best) continue;
        Estimate difference = samples_difference(question->samples, v, (guint)best, question->point, metric).difference;
        if (!(difference.count == 1 ? difference.value > 0 : difference.low > 0)) return -1;
    }
    return best;
}

/* Returns "flood is the fastest (212 ms)", or only "the fastest (212 ms)" if `named` is false.  Returns NULL if
 * `variant` is -1. */
static char *superlative(const Question *question, const char *metric, const char *word, int variant, bool named)
{
    if (variant < 0) return NULL;
    double value = samples_value(question->samples, (guint)variant, question->point, metric);
    g_autofree char *name = layout_variant(samples_variant(question->samples, (guint)variant), (guint)variant);
    g_autofree char *text = measure_value(metric, value), *label = measure_label(metric);
    g_autofree char *subject = named ? g_strconcat(name, " is ", NULL) : g_strdup("");
    if (g_str_has_prefix(metric, "latency")) return g_strdup_printf("%sthe %s (%s)", subject, word, text);
    return g_strdup_printf("%sthe %s (%s %s)", subject, word, text, label);
}

/* Compares the variants that reach the most nodes: " Of these 4, flood is the fastest (212 ms) and the cheapest (7.0
 * messages per node reached)."  Returns "" if none is clearly the fastest or the cheapest. */
static char *best_sentence(const Question *question, const GArray *groups)
{
    const GArray *best = group_at(groups, 0)->variants;
    if (best->len < 2) return g_strdup("");
    int fastest = clearly_lowest(question, "latency_p99_ms", best);
    int cheapest = clearly_lowest(question, "messages_per_delivery", best);
    g_autofree char *fast = superlative(question, "latency_p99_ms", "fastest", fastest, true);
    g_autofree char *cheap = superlative(question, "messages_per_delivery", "cheapest", cheapest, fastest != cheapest);
    if (!fast && !cheap) return g_strdup("");
    bool some = best->len < question->samples->variants->len;
    g_autofree char *these = some ? g_strdup_printf("Of these %u, ", best->len) : g_strdup("");
    return g_strdup_printf(" %s%s%s%s.", these, fast ? fast : "", fast && cheap ? " and " : "", cheap ? cheap : "");
}

char *answer_sentence(const char *first, const char *rest)
{
    char *text = g_strconcat(first, rest, NULL);
    bool section = strcspn(text, ":") < strcspn(text, " ");
    if (!section) *text = g_ascii_toupper(*text);
    return text;
}

char *answer_recovery(const Question *question)
{
    int after = samples_find(question->samples->metrics, PHASE_AFTER);
    if (after < 0 || strcmp(samples_metric(question->samples, question->metric), PHASE_DURING) != 0)
        return g_strdup("");
    Question then = { question->samples, (guint)after, question->point };
    g_autoptr(GArray) groups = variant_groups(&then);
    double least = 1;
    for (guint i = 0; i < groups->len; i++) least = fmin(least, group_at(groups, i)->value);
    if (least > 0.99) return g_strdup(" After the failure, publications reach all nodes again.");
    if (question->samples->variants->len == 1)
        return g_strdup_printf(" After the failure, %s of the nodes are reached.", group_at(groups, 0)->text);
    g_autofree char *clause = groups->len <= MOST_GROUPS ? reach_clause(&then, groups) : general_clause(&then, groups);
    return g_strdup_printf(" After the failure, %s.", clause);
}

bool answer_contains(const GArray *indices, guint index)
{
    for (guint i = 0; i < indices->len; i++)
        if (g_array_index(indices, guint, i) == index) return true;
    return false;
}

/* Returns a warning such as " With gossip, publications arrive up to 20 s late." if the variants that reach the most
 * nodes during a failure are much slower than the others.  Otherwise returns "". */
static char *late_text(const Question *question, const GArray *groups)
{
    enum { MUCH = 10 };         /* messages are late if they take more than 10 times as long as with other variants */
    const GArray *best = group_at(groups, 0)->variants;
    double others = 0, least = INFINITY, longest = 0;
    for (guint v = 0; v < question->samples->variants->len; v++) {
        double late = samples_value(question->samples, v, question->point, "latency_p99_ms");
        double last = samples_value(question->samples, v, question->point, "latency_max_ms");
        if (answer_contains(best, v)) {
            least = fmin(least, late);
            longest = fmax(longest, last);
        } else others = fmax(others, late);
    }
    bool during = strcmp(samples_metric(question->samples, question->metric), PHASE_DURING) == 0;
    if (!during || groups->len < 2 || !longest || least <= MUCH * others) return g_strdup("");
    g_autofree char *names = names_of(question, group_at(groups, 0));
    g_autofree char *time = measure_duration(longest / 1e3);
    return g_strdup_printf(" With %s, publications arrive up to %s late.", names, time);
}

char *answer_variants(const Question *question)
{
    g_autoptr(GArray) groups = variant_groups(question);
    if (!groups->len) return g_strdup("No run has a result.");
    const char *metric = samples_metric(question->samples, question->metric);
    bool reach = g_str_has_prefix(metric, "delivery_ratio"), whole = !strchr(metric, '[');
    bool listed = reach && groups->len <= MOST_GROUPS;
    g_autofree char *clause = listed ? reach_clause(question, groups) : general_clause(question, groups);
    g_autofree char *with = answer_condition(question), *text = answer_sentence(with, clause);
    g_autofree char *best = reach && whole ? best_sentence(question, groups) : g_strdup("");
    g_autofree char *late = late_text(question, groups), *after = answer_recovery(question);
    return g_strconcat(text, ".", best, late, after, NULL);
}
