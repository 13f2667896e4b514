/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/answer_private.h"

#include <math.h>

#include "core/units.h"
#include "report/caution.h"
#include "report/caveat.h"
#include "report/expectation.h"
#include "report/layout.h"
#include "report/settings.h"
#include "report/table.h"
#include "world/result.h"

/* Totals of one metric over all runs.  `affected` counts the runs in which the metric is above `limit`. */
typedef struct { guint runs, affected; double sum; } Tally;

static Tally tally(const Samples *samples, const char *metric, double limit)
{
    Tally tally = { 0 };
    int m = samples_find(samples->metrics, metric);
    for (guint i = 0; m >= 0 && i < samples->variants->len * samples->points->len; i++) {
        guint count;
        const Sample *list = samples_of(samples, i / samples->points->len, i % samples->points->len, (guint)m, &count);
        tally.runs += count;
        for (guint r = 0; r < count; r++) {
            tally.affected += list[r].value > limit;
            tally.sum += list[r].value;
        }
    }
    return tally;
}

/* Returns the lowest or the highest value if it is an outlier; otherwise NaN. The gap between an outlier and the other
 * values is larger than `least`, and more than twice as large as the range of the other values. */
static double outlier(const double *sorted, guint count, double least)
{
    enum { FEWEST = 8 };
    if (count < FEWEST) return NAN;
    double above = sorted[count - 1] - sorted[count - 2], below = sorted[1] - sorted[0];
    if (above > fmax(least, 2 * (sorted[count - 2] - sorted[0]))) return sorted[count - 1];
    if (below > fmax(least, 2 * (sorted[count - 1] - sorted[1]))) return sorted[0];
    return NAN;
}

static char *outlier_text(const Samples *samples, guint variant, guint point, guint metric, double odd)
{
    guint count, run = 0;
    const Sample *list = samples_of(samples, variant, point, metric, &count);
    while (list[run].value != odd) run++;
    const char *name = samples_metric(samples, metric);
    g_autofree char *text = measure_value(name, odd), *label = measure_label(name);
    g_autofree char *only = g_strdup_printf("%s:%u:%u", samples_variant(samples, variant), point,
                                            list[run].replication);
    g_autofree char *quoted = layout_shell(only);
    g_autofree char *setting = caveat_setting(samples, variant, point, "of");
    return g_strdup_printf("One of the %u runs%s is very different from the others (%s: %s).  "
                           "To repeat it: --only %s.", count, setting, label, text, quoted);
}

/* Adds a remark about the first run whose result is far from all others: by more than 20 percentage points if the
 * metric is a share, else by more than half of the mean. */
static void add_outlier(const Samples *samples, guint subject, GPtrArray *remarks)
{
    bool share = measure_is_share(samples_metric(samples, subject));
    for (guint v = 0; v < samples->variants->len; v++)
        for (guint p = 0; p < samples->points->len; p++) {
            guint count;
            g_autofree double *sorted = samples_sorted(samples, v, p, subject, &count);
            double odd = outlier(sorted, count, share ? 0.2 : 0.5 * fabs(samples_mean(samples, v, p, subject).value));
            if (isnan(odd)) continue;
            g_ptr_array_add(remarks, outlier_text(samples, v, p, subject, odd));
            return;
        }
}

static G_GNUC_PRINTF(2, 3) void add(GPtrArray *remarks, const char *format, ...)
{
    va_list values;
    va_start(values, format);
    g_ptr_array_add(remarks, g_strdup_vprintf(format, values));
    va_end(values);
}

/* Names the metrics of `[scenario] answer` that no run has. */
static void add_unanswered(const Samples *samples, GPtrArray *remarks)
{
    const char *answer = settings_of_experiment(samples, "answer");
    g_auto(GStrv) names = parse_list(answer ? answer : "");
    g_autoptr(GArray) found = g_array_new(FALSE, FALSE, sizeof(guint));
    for (char **name = names; *name; name++) {
        g_autofree char *label = measure_noun(*name), *clean = table_clean(label);
        if (!choice_add_named(samples, *name, found))
            add(remarks, "No run has a value for \"%s\", which [scenario] answer names.", clean);
    }
}

GPtrArray *remark_list(const Samples *samples, guint subject)
{
    GPtrArray *remarks = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) cautions = caution_list(samples);
    for (guint i = 0; i < cautions->len; i++) add(remarks, "Warning: %s", (char *)cautions->pdata[i]);
    Tally made = tally(samples, "publications", 0), skipped = tally(samples, "publications_skipped", 0);
    Tally split = tally(samples, "overlay_components", 1), unmade = tally(samples, "publications_unmade", 0);
    Tally warmup = tally(samples, "warmup_s", 0);
    g_autofree char *skips = measure_count(skipped.sum), *late = measure_count(unmade.sum);
    g_autofree char *start = measure_duration(warmup.sum / MAX(warmup.runs, 1));
    if (made.runs && !made.affected && skipped.affected)
        add(remarks, "No run has a publication, so nothing was measured.");
    if (skipped.affected && !caution_has_topic(samples, REMARK_SOURCES))
        add(remarks, "In %u of %u runs a source was down: %s publication%s not made and do%s not count.  "
            "Set spare = source in the [failure] section to keep the sources up.", skipped.affected, skipped.runs,
            skips, skipped.sum == 1 ? " was" : "s were", skipped.sum == 1 ? "es" : "");
    add_unanswered(samples, remarks);
    add_outlier(samples, subject, remarks);
    if (split.affected)
        add(remarks, "In %u of %u runs the overlay was not connected when the run started.", split.affected,
            split.runs);
    if (unmade.affected)
        add(remarks, "%s publications were due after the end of a run and were not made.  Set a longer duration.",
            late);
    if (warmup.runs) add(remarks, "The warm-up took %s on average (warmup = auto); it is not measured.", start);
    return remarks;
}

char *remark_expectations(const GArray *verdicts)
{
    guint failed = 0;
    const Verdict *first = NULL;
    if (!verdicts || !verdicts->len) return g_strdup("");
    for (guint i = 0; i < verdicts->len; i++) {
        const Verdict *verdict = &g_array_index(verdicts, Verdict, i);
        if (!verdict->holds && !failed++) first = verdict;
    }
    if (!failed && verdicts->len == 1) return g_strdup("The expectation holds.");
    if (!failed) return g_strdup_printf("All %u expectations hold.", verdicts->len);
    return g_strdup_printf("%u of %u expectations fail%s, first: %s.", failed, verdicts->len, failed == 1 ? "s" : "",
                           first->expect->name);
}
