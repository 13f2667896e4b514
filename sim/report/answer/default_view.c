/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/default_view.h"

#include <math.h>
#include <string.h>

#include "report/answer/answer_private.h"
#include "report/stored/headline.h"
#include "report/stored/settings.h"

enum { MAX_MODEL_METRICS = 6 };

static guint at(const GArray *indices, guint i)
{
    return g_array_index(indices, guint, i);
}

bool answer_contains(const GArray *indices, guint index)
{
    for (guint i = 0; i < indices->len; i++)
        if (at(indices, i) == index)
            return true;
    return false;
}

static bool has_name(const Samples *samples, guint metric, const char *name)
{
    return strcmp(samples_metric(samples, metric), name) == 0;
}

const char *answer_phase(const Samples *samples, guint metric)
{
    static const char *const phases[] = { PHASE_BEFORE, PHASE_DURING, PHASE_AFTER };
    for (size_t i = 0; i < G_N_ELEMENTS(phases); i++)
        if (has_name(samples, metric, phases[i]))
            return phases[i];
    return NULL;
}

/* False if only the sweep moves a metric, while the variants stay within 2 % of each other. */
static bool tells_variants_apart(const Samples *samples, guint metric)
{
    const double min_spread = 0.02;
    for (guint p = 0; samples->variants->len > 1 && p < samples->points->len; p++)
        if (!(samples_spread(samples, p, metric) < min_spread * fabs(samples_mean(samples, 0, p, metric).value)))
            return true;
    return samples->variants->len == 1 || samples->points->len == 1;
}

guint answer_subject(const Samples *samples, const GArray *chosen)
{
    g_autoptr(GArray) asked = choice_answer(samples);
    guint first = chosen->len > 1 && has_name(samples, at(chosen, 0), PHASE_BEFORE);
    for (guint i = first; i < chosen->len; i++) {
        guint metric = at(chosen, i);
        bool allowed = i == first || !asked->len || answer_contains(asked, metric);
        if (!allowed || !choice_varies(samples, metric))
            continue;
        if (i == first || (tells_variants_apart(samples, metric) && choice_differs(samples, metric)))
            return metric;
    }
    return at(chosen, first);
}

/* ---- the metrics ---- */

static void add_once(GArray *selected, int metric)
{
    if (metric >= 0 && !answer_contains(selected, (guint)metric))
        g_array_append_val(selected, metric);
}

/* True if a variant misses so many deadlines that the misses dominate its cost per delivery. */
static bool is_often_late(const Samples *samples, guint point)
{
    const double most_nodes = 0.9;
    bool has_deadline = false, misses_many = false;
    for (guint v = 0; v < samples->variants->len; v++) {
        const char *deadline = settings_value(settings_of(samples, v, point), "scenario", "deadline");
        has_deadline |= deadline && strcmp(deadline, "off") != 0;
        misses_many |= samples_value(samples, v, point, "delivery_ratio") < most_nodes;
    }
    return has_deadline && misses_many;
}

/* Selects the metrics for a scenario without `answer`: the delivery ratio and the primary metric, then, where they
 * apply, latency, interruption, a deviating node set or other part, and cost. */
static void add_usual(const Samples *samples, guint subject, guint point, GArray *wanted)
{
    int cost = samples_find(samples->metrics, "all_messages_per_delivery");
    int bytes = samples_find(samples->metrics, "bytes_per_byte");
    add_once(wanted, samples_find(samples->metrics, "delivery_ratio"));
    if (!answer_phase(samples, subject))
        add_once(wanted, (int)subject);

    if (samples->variants->len * samples->points->len == 1 && samples_find(samples->metrics, PHASE_BEFORE) < 0)
        add_once(wanted, samples_find(samples->metrics, "latency_p99_ms"));
    int recovery = samples_find(samples->metrics, headline_recovery(samples));
    if (samples_find(samples->metrics, PHASE_BEFORE) >= 0 && recovery >= 0 &&
        choice_any_value(samples, (guint)recovery))
        add_once(wanted, recovery);
    parts_add(samples, point, true, wanted);

    if (is_often_late(samples, point))
        return;
    if (choice_needs_bytes(samples, point))
        add_once(wanted, bytes);
    add_once(wanted, cost >= 0 ? cost : samples_find(samples->metrics, "messages_per_delivery"));
}

GArray *focus_facts(const Samples *samples, const GArray *chosen, guint subject, guint point)
{
    g_autoptr(GArray) wanted = choice_answer(samples);
    int reach = samples_find(samples->metrics, "delivery_ratio");
    if (wanted->len) {
        parts_add(samples, point, false, wanted);
    } else if (reach >= 0) {
        add_usual(samples, subject, point, wanted);
    } else {
        guint most = choice_of_models(samples) ? MAX_MODEL_METRICS : 2;
        if (samples->variants->len == 1 && samples->points->len > 1)
            add_once(wanted, (int)subject);
        for (guint i = 0; i < MIN(chosen->len, most); i++)
            add_once(wanted, (int)at(chosen, i));
        add_once(wanted, (int)subject);
    }

    GArray *selected = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint i = 0; i < wanted->len; i++) {
        bool split = (int)at(wanted, i) == reach && samples_find(samples->metrics, PHASE_BEFORE) >= 0;
        if (split)
            add_once(selected, samples_find(samples->metrics, PHASE_DURING));
        add_once(selected, split ? samples_find(samples->metrics, PHASE_AFTER) : (int)at(wanted, i));
    }
    return selected;
}

/* ---- the sweep points ---- */

/* For one variant: returns the sweep point with the worst mean.  Prefers an end of the sweep if only one key is swept,
 * and its two ends differ almost as much as the extremes. */
static guint worst_point(const Samples *samples, guint metric)
{
    guint count = samples->points->len, low = 0, high = 0;
    g_autofree double *values = g_new0(double, count + 1);
    for (guint i = 0; i < count; i++) {
        values[i] = samples_mean(samples, 0, samples->order[i], metric).value;
        if (values[i] < values[low] || isnan(values[low]))
            low = i;
        if (values[i] > values[high] || isnan(values[high]))
            high = i;
    }

    const double most_of_range = 0.9;
    bool nearly = fabs(values[count - 1] - values[0]) > most_of_range * (values[high] - values[low]);
    bool ends = low == high || (samples->keys->len == 1 && sweep_key(samples, 0)->numeric && nearly);
    guint first = ends ? 0 : MIN(low, high), last = ends ? count - 1 : MAX(low, high);

    const MetricName *declared = measure_find(samples_metric(samples, metric));
    double gain = (values[last] - values[first]) * (declared && declared->better == BETTER_HIGHER ? 1 : -1);
    return samples->order[gain > 0 ? first : last];
}

/* Returns the swept key that sets the number of nodes, or else a message size; NULL if neither varies. */
static const SweepKey *size_key(const Samples *samples)
{
    int found = sweep_find(samples, "overlay.nodes");
    for (guint k = 0; found < 0 && k < samples->keys->len; k++)
        if (sweep_key(samples, k)->values[0].unit == UNIT_SIZE && strcmp(sweep_key(samples, k)->name, "size") == 0)
            found = (int)k;
    return found >= 0 && sweep_key(samples, (guint)found)->count > 1 ? sweep_key(samples, (guint)found) : NULL;
}

/* Of the points with the largest size, returns the one most similar to `point`.  With `zip`, other keys differ too. */
static guint point_at_largest(const Samples *samples, const SweepKey *size, guint point)
{
    guint best = 0;
    int best_matches = -1;
    for (guint p = 0; p < samples->points->len; p++) {
        if (size->places[p] != size->count - 1)
            continue;

        int matches = 0;
        for (guint k = 0; k < samples->keys->len; k++)
            matches += sweep_key(samples, k)->places[p] == sweep_key(samples, k)->places[point];
        if (matches > best_matches) {
            best_matches = matches;
            best = p;
        }
    }
    return best;
}

AnswerFocus answer_focus(const Samples *samples, const GArray *chosen)
{
    g_assert(chosen->len > 0);
    guint subject = answer_subject(samples, chosen);
    if (samples->variants->len == 1 && samples->points->len > 1)
        return (AnswerFocus){ subject, worst_point(samples, subject) };

    guint point = choice_point(samples, subject);
    const SweepKey *size = size_key(samples);
    return (AnswerFocus){ subject, size ? point_at_largest(samples, size, point) : point };
}
