/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Says so if the differences that the answer describes may be chance. */
#include "report/answer/answer_private.h"

#include <math.h>
#include <string.h>

#include "report/comparison.h"
#include "report/layout.h"

/* Only a difference whose interval holds 0 is called "not significant". */
static char *verdict_text(const Samples *samples, const char *what, const Finding *finding)
{
    if (finding_may_be_chance(finding))
        return g_strdup_printf("%s may be chance among so many comparisons.", what);
    return g_strdup_printf("%s is not significant with %u replications.", what, samples->replications);
}

/* Finds the best variant and the second best.  Returns false if fewer than two have a value. */
static bool find_top(const Estimate *means, guint count, double sign, guint top[2])
{
    top[0] = top[1] = G_MAXUINT;
    for (guint v = 0; v < count; v++) {
        if (!means[v].count)
            continue;
        if (top[0] == G_MAXUINT || sign * means[v].value > sign * means[top[0]].value) {
            top[1] = top[0];
            top[0] = v;
        } else if (top[1] == G_MAXUINT || sign * means[v].value > sign * means[top[1]].value) {
            top[1] = v;
        }
    }
    return top[1] != G_MAXUINT;
}

/* The sentence for a best variant that seems ahead of the second, although the runs do not show it; else NULL. */
static char *tie_text(const Samples *samples, guint point, guint metric)
{
    const char *name = samples_metric(samples, metric);
    const MetricName *declared = measure_find(name);
    guint count = samples->variants->len, top[2];
    if (count < 2 || !declared || declared->better == BETTER_NEITHER || strchr(name, '['))
        return NULL;
    g_autofree Estimate *means = g_new(Estimate, count);
    for (guint v = 0; v < count; v++)
        means[v] = samples_mean(samples, v, point, metric);
    if (!find_top(means, count, declared->better == BETTER_HIGHER ? 1 : -1, top))
        return NULL;
    g_auto(GStrv) texts = measure_texts(name, means, count);
    if (strcmp(texts[top[0]], texts[top[1]]) == 0)
        return NULL;
    g_autofree Finding *findings = comparison_findings(samples, MIN(top[0], top[1]), metric);
    const Finding *finding = &findings[MAX(top[0], top[1]) * samples->points->len + point];
    if (finding_kind(finding) != FINDING_UNCLEAR)
        return NULL;
    g_autofree char *label = measure_noun(name), *first = layout_variant(samples_label(samples, top[0]), top[0]);
    g_autofree char *second = layout_variant(samples_label(samples, top[1]), top[1]);
    g_autofree char *what = g_strdup_printf("The difference in %s between %s and %s", label, first, second);
    return verdict_text(samples, what, finding);
}

char *chance_text(const Samples *samples, guint point, guint metric, bool compared)
{
    guint variants = samples->variants->len;
    if (samples->replications < 2)
        return NULL;
    if (!choice_varies(samples, metric) || choice_differs(samples, metric))
        return compared ? tie_text(samples, point, metric) : NULL;
    g_autofree char *label =
        measure_noun(answer_phase(samples, metric) ? "delivery_ratio" : samples_metric(samples, metric));
    if (variants != 2)
        return g_strdup_printf("No two %s differ clearly in %s with %u replications.",
                               variants > 2 ? "variants" : "settings", label, samples->replications);
    g_autofree Finding *findings = comparison_findings(samples, 0, metric);
    const Finding *finding = &findings[samples->points->len + point];
    g_autofree char *what = g_strdup_printf("The difference in %s", label);
    return finding_kind(finding) == FINDING_UNCLEAR ? verdict_text(samples, what, finding) : NULL;
}
