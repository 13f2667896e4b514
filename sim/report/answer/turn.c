/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the sweep point that a reader of the described one must also know: where the order of the variants is reversed,
 * or else where the sweep has changed the result. */
#include "report/answer/answer_private.h"

#include <math.h>

#include "report/comparison.h"
#include "report/layout.h"

/* Returns how many values apart two sweep points are; 0 unless they differ in one key only.  Keys that are zipped count
 * as one. */
static guint steps_between(const Samples *samples, guint p, guint q)
{
    guint steps = 0, changed = 0, all = 1;
    for (guint k = 0; k < samples->keys->len; k++) {
        const SweepKey *key = sweep_key(samples, k);
        guint apart = MAX(key->places[p], key->places[q]) - MIN(key->places[p], key->places[q]);
        changed += apart > 0;
        steps = MAX(steps, apart);
        all = MAX(all, key->count);
    }
    return changed == 1 || all == samples->points->len ? steps : 0;
}

/* True if two means differ by 1 percentage point if they are shares, and else by 2 %; both `times` as much. */
static bool matters(const char *metric, double a, double b, double times)
{
    return a != b && fabs(a - b) >= times * (measure_is_share(metric) ? 0.01 : 0.02 * fmax(fabs(a), fabs(b)));
}

/* The sign of a difference that is significant and large enough to matter; else 0. */
static int clear_sign(const Finding *finding)
{
    if (finding_kind(finding) != FINDING_DIFFERENT)
        return 0;
    if (!matters(finding->metric, finding->base.value, finding->other.value, 1))
        return 0;
    return finding->paired.difference.value > 0 ? 1 : -1;
}

static guint best_variant(const Samples *samples, guint point, guint metric)
{
    const MetricName *declared = measure_find(samples_metric(samples, metric));
    double sign = declared && declared->better == BETTER_LOWER ? -1 : 1, most = -INFINITY;
    guint best = 0;
    for (guint v = 0; v < samples->variants->len; v++) {
        double merit = sign * samples_mean(samples, v, point, metric).value;
        if (!(merit > most))
            continue;
        most = merit;
        best = v;
    }
    return best;
}

static OtherPoint find_reversal(const Samples *samples, guint point, guint metric)
{
    guint points = samples->points->len, best = best_variant(samples, point, metric), nearest = G_MAXUINT;
    g_autofree Finding *findings = comparison_findings(samples, best, metric);
    OtherPoint turn = { .point = ANSWER_NO_POINT };
    for (guint i = 0; i < points; i++) {
        guint p = samples->order[i], steps = steps_between(samples, point, p);
        for (guint v = 0; steps && steps < nearest && v < samples->variants->len; v++) {
            if (clear_sign(&findings[v * points + point]) * clear_sign(&findings[v * points + p]) >= 0)
                continue;
            turn = (OtherPoint){ .point = p, .metric = metric, .reversed = true, .variants = { best, v } };
            nearest = steps;
        }
    }
    return turn;
}

/* True if a variant has a much different result at another sweep point, and this is no chance. */
static bool has_changed(const Samples *samples, guint point, guint other, guint metric)
{
    enum { MUCH = 10 };
    for (guint v = 0; v < samples->variants->len; v++) {
        double here = samples_mean(samples, v, point, metric).value;
        double there = samples_mean(samples, v, other, metric).value;
        if (!matters(samples_metric(samples, metric), here, there, MUCH))
            continue;
        Paired paired = samples_paired(samples, metric, (guint[]){ v, point }, (guint[]){ v, other });
        if (paired.difference.count == 1 || paired.p < 1 - SAMPLES_CONFIDENCE)
            return true;
    }
    return false;
}

/* If the described point is one end of the sweep, it says nothing about the effect of the sweep.  Returns the other
 * end, with the first fact that has changed there. */
static OtherPoint find_other_end(const Samples *samples, guint point, const GArray *facts)
{
    guint first = point, last = point;
    bool passed = false;
    for (guint i = 0; i < samples->points->len; i++) {
        guint p = samples->order[i];
        passed |= p == point;
        if (!steps_between(samples, point, p))
            continue;
        if (passed)
            last = p;
        else if (first == point)
            first = p;
    }
    guint end = first == point ? last : last == point ? first : point;
    for (guint i = 0; end != point && i < facts->len; i++) {
        guint metric = g_array_index(facts, guint, i);
        if (has_changed(samples, point, end, metric))
            return (OtherPoint){ .point = end, .metric = metric };
    }
    return (OtherPoint){ .point = ANSWER_NO_POINT };
}

/* True if all other variants are significantly worse at this point than the one that `findings` compares them with. */
static bool leads(const Samples *samples, const Finding *findings, guint leader, guint point)
{
    for (guint v = 0; v < samples->variants->len; v++)
        if (v != leader && finding_kind(&findings[v * samples->points->len + point]) != FINDING_DIFFERENT)
            return false;
    return true;
}

char *turn_leaders(const Samples *samples, guint metric, GArray *points)
{
    enum { FEWEST = 3, MOST = 4 };
    const MetricName *declared = measure_find(samples_metric(samples, metric));
    if (samples->keys->len != 1 || samples->variants->len < FEWEST || !declared || declared->better == BETTER_NEITHER)
        return NULL;
    g_autoptr(GPtrArray) clauses = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GArray) quoted = g_array_new(FALSE, FALSE, sizeof(guint));
    g_autofree Finding *findings = NULL;
    guint compared = G_MAXUINT, last = G_MAXUINT;
    for (guint i = 0; i < samples->points->len && clauses->len <= MOST; i++) {
        guint point = samples->order[i], best = best_variant(samples, point, metric);
        if (best == last)
            continue;
        if (best != compared) {
            g_free(findings);
            findings = comparison_findings(samples, best, metric);
            compared = best;
        }
        if (!leads(samples, findings, best, point))
            continue;
        g_autofree char *name = layout_variant(samples_label(samples, best), best),
                        *where = sweep_phrase(samples, point);
        g_ptr_array_add(clauses, g_strdup_printf("%s with %s", name, where));
        g_array_append_val(quoted, point);
        last = best;
    }
    if (clauses->len < FEWEST || clauses->len > MOST)
        return NULL;
    g_array_append_vals(points, quoted->data, quoted->len);
    g_autofree char *list = layout_list(clauses);
    return g_strdup_printf("The order changes: the best is %s.", list);
}

OtherPoint turn_find(const Samples *samples, const AnswerFocus *focus, const GArray *facts)
{
    if (samples->variants->len < 2 || samples->points->len < 2)
        return (OtherPoint){ .point = ANSWER_NO_POINT };
    OtherPoint turn = find_reversal(samples, focus->point, focus->subject);
    return turn.reversed || focus->other != ANSWER_NO_POINT ? turn : find_other_end(samples, focus->point, facts);
}
