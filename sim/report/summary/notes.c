/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The notes and footnotes of the summary that follow from metrics. */
#include <math.h>

#include "report/result_warnings.h"
#include "report/settings.h"
#include "report/summary/summary_private.h"
#include "world/result.h"

#define LATE_CRASH_EFFECT 0.1 /* crashes during a publication cost so much of the delivery ratio that it surprises */

static void prepend_footnote(GPtrArray *footnotes, const char *text)
{
    notices_add(footnotes, NOTICE_FOOTNOTE, "%s", text);
    g_ptr_array_insert(footnotes, 0, g_ptr_array_steal_index(footnotes, footnotes->len - 1));
}

void notes_on_main_table(const Samples *samples, GPtrArray *footnotes)
{
    bool late_crashes = false, has_deadline = false;
    for (guint i = 0; i < row_count(samples); i++) {
        guint v = i % samples->variants->len, p = i / samples->variants->len;
        double ratio = samples_value(samples, v, p, "delivery_ratio");
        const char *deadline = settings_value(settings_of(samples, v, p), "scenario", "deadline");

        late_crashes |= samples_value(samples, v, p, "delivery_ratio_stayed") - ratio > LATE_CRASH_EFFECT;
        has_deadline |= deadline && !g_str_equal(deadline, "off") && ratio < 1;
    }

    prepend_footnote(footnotes, SUMMARY_METHOD);
    if (has_deadline)
        notices_add(footnotes, NOTICE_FOOTNOTE,
                    "Delivery ratio and latency count only deliveries within the deadline.");
    if (late_crashes)
        notices_add(footnotes, NOTICE_FOOTNOTE,
                    "A node counts if it was up at the publication, even if it crashed later.");
}

/* The maximum of a built-in metric over all runs; NaN if none has it. */
static double maximum_of(const Samples *samples, const char *metric)
{
    if (!measure_is_built_in(metric))
        return NAN;

    double maximum = NAN;
    for (guint i = 0; i < row_count(samples); i++) {
        Estimate row = samples_named(samples, i % samples->variants->len, i / samples->variants->len, metric);
        if (row.count)
            maximum = fmax(maximum, row.most);
    }
    return maximum;
}

void notes_on_failure_table(const Samples *samples, bool has_phases, bool has_gap, GPtrArray *footnotes)
{
    g_autoptr(GString) text = g_string_new(has_phases ? "Delivery is counted by time of publication."
                                                      : "These results lack the delivery ratio of each phase.");
    if (has_gap) {
        g_string_append(text, " Gap: a node that stayed up waits and receives nothing");

        double interval_ms = maximum_of(samples, "publication_interval_max_ms");
        if (interval_ms > 0) {
            g_autofree char *interval = measure_duration(interval_ms / 1000);
            g_string_append_printf(text, "; publications are at most %s apart", interval);
        }
        if (isnan(maximum_of(samples, "delivery_gap_open")))
            g_string_append(text, "; whether the gap ended was not recorded");
        g_string_append_c(text, '.');
    }
    prepend_footnote(footnotes, text->str);
}

/* Totals of one metric over all runs. */
typedef struct {
    guint runs, above_limit;
    double sum;
} Tally;

static Tally tally_of(const Samples *samples, const char *name, double limit)
{
    Tally tally = { 0 };
    int metric = samples_find(samples->metrics, name);
    for (guint i = 0; metric >= 0 && i < row_count(samples); i++) {
        guint count;
        const Sample *list =
            samples_of(samples, i % samples->variants->len, i / samples->variants->len, (guint)metric, &count);

        tally.runs += count;
        for (guint r = 0; r < count; r++) {
            tally.above_limit += list[r].value > limit;
            tally.sum += list[r].value;
        }
    }
    return tally;
}

void notes_on_runs(const Samples *samples, GPtrArray *notices)
{
    Tally skipped = tally_of(samples, "publications_skipped", 0);
    if (skipped.above_limit && !tally_of(samples, "publications", 0).above_limit)
        notices_add(notices, NOTICE_NOTE, "no run has a publication, so nothing was measured");
    if (skipped.above_limit && !remarks_have_topic(samples, REMARK_SOURCES))
        notices_add(notices, NOTICE_NOTE,
                    "in %u of %u runs a source was down: %.0f %s not count.  "
                    "Set spare = source in the [failure] section to keep the sources up.",
                    skipped.above_limit, skipped.runs, skipped.sum,
                    skipped.sum == 1 ? "publication was not made and does" : "publications were not made and do");

    Tally split = tally_of(samples, "overlay_components", 1);
    if (split.above_limit)
        notices_add(notices, NOTICE_NOTE, "in %u of %u runs the overlay was not connected when the run started",
                    split.above_limit, split.runs);

    Tally unmade = tally_of(samples, "publications_unmade", 0);
    if (unmade.above_limit)
        notices_add(notices, NOTICE_NOTE,
                    "%.0f publications were due after the end of a run and were not made.  Set a longer duration.",
                    unmade.sum);
}
