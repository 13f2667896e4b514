/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/duration.h"
#include "report/verification.h"

#include <math.h>

#include "report/judge/survivor_bias.h"
#include "report/format/layout.h"
#include "report/summary/cell_text.h"

static const char *const compared[] = { "delivery_ratio", "messages", "latency_p50_ms", "latency_p99_ms" };

#define MOST_DELAY 0.05         /* a reliable machine delays messages by at most 5 % of their latency */
#define TOLERANCE 0.05          /* results agree within this part of the simulated value; shares: of 100 % */
#define MOST_LOST 0.001         /* a reliable machine loses at most 0.1 % of the datagrams */
#define CLOCK_SHOWN_MS 0.1      /* the text does not mention smaller differences between the clocks */
#define WAITS_SHOWN 0.05        /* the text mentions waits for a processor if they take at least 5 % of the time */

/* The comparison of two variants at one sweep point. */
typedef struct {
    VerificationPair pair;
    guint point;
    bool reliable;
    const Finding *findings;    /* one for each metric */
    guint metrics;
} Block;

static double mean_of(const Samples *samples, guint variant, guint point, const char *metric)
{
    return samples_named(samples, (RowId){ variant, point }, metric).value;
}

static bool is_reliable(const Samples *samples, VerificationPair pair, guint point)
{
    double latency = mean_of(samples, pair.simulated, point, "latency_mean_ms");
    double hops = mean_of(samples, pair.simulated, point, "hops_mean");
    double late = mean_of(samples, pair.measured, point, "hop_delay_ms");
    double datagrams = mean_of(samples, pair.measured, point, "datagrams");
    double lost = mean_of(samples, pair.measured, point, "datagrams_lost");
    return !(late > MOST_DELAY * latency / hops) && !(lost > MOST_LOST * datagrams);
}

/* Returns `chosen`, or else the metrics in `compared` that the results have.  Free it with g_array_unref(). */
static GArray *metrics_of(const Samples *samples, const GArray *chosen)
{
    if (chosen) return g_array_copy((GArray *)chosen);
    GArray *usual = g_array_new(FALSE, FALSE, sizeof(guint));
    for (size_t i = 0; i < G_N_ELEMENTS(compared); i++) {
        int found = samples_find(samples->metrics, compared[i]);
        if (found >= 0) g_array_append_val(usual, found);
    }
    return usual;
}

GArray *verification_list(DifferenceKind kind, const Samples *samples, const GArray *pairs, const GArray *chosen)
{
    g_autoptr(GArray) shown = metrics_of(samples, chosen);
    GArray *list = g_array_new(FALSE, FALSE, sizeof(Finding));
    for (guint b = 0, points = samples->points->len; b < pairs->len * points; b++) {
        VerificationPair pair = g_array_index(pairs, VerificationPair, b / points);
        for (guint m = 0; m < shown->len; m++) {
            RowPair rows = { { pair.measured, b % points }, { pair.simulated, b % points } };
            Finding finding = finding_of_rows(kind, samples, rows, g_array_index(shown, guint, m));
            if (!is_reliable(samples, pair, b % points)) finding.p = NAN;
            g_array_append_val(list, finding);
        }
    }
    findings_correct((Finding *)(void *)list->data, list->len);
    return list;
}

typedef enum { OUTCOME_DIFFERS, OUTCOME_AGREES, OUTCOME_INCONCLUSIVE, OUTCOME_VOID } MetricOutcome;

/* An equivalence test: agreement needs the whole confidence interval of the difference within the tolerance. */
static MetricOutcome outcome_of(const Finding *finding)
{
    if (finding->is_void)
        return OUTCOME_VOID;

    FindingKind kind = finding_kind(finding);
    if (kind == FINDING_DIFFERENT)
        return OUTCOME_DIFFERS;

    const Estimate *difference = &finding->paired.difference;
    double tolerance = TOLERANCE * (measure_is_share(finding->metric) ? 1 : fabs(finding->base.value));
    bool within = kind == FINDING_UNCLEAR && difference->low >= -tolerance && difference->high <= tolerance;
    return kind == FINDING_EQUAL || within ? OUTCOME_AGREES : OUTCOME_INCONCLUSIVE;
}

static bool is_compared(const Finding *finding)
{
    return finding->paired.difference.count || finding->is_void;
}

/* Lists the metrics with this outcome; significant differences come with their direction. */
static char *labels(const Block *block, MetricOutcome outcome)
{
    g_autoptr(GPtrArray) list = g_ptr_array_new_with_free_func(g_free);
    for (guint m = 0; m < block->metrics; m++) {
        const Finding *finding = &block->findings[m];
        if (!is_compared(finding) || outcome_of(finding) != outcome) continue;
        g_autofree char *label = measure_noun(finding->metric);
        const char *direction = finding->paired.difference.value > 0 ? " (higher)" : " (lower)";
        g_ptr_array_add(list, g_strconcat(label, outcome == OUTCOME_DIFFERS ? direction : "", NULL));
    }
    return layout_list(list);
}

static void write_outcomes(const Block *block, GString *text)
{
    g_autofree char *differ = labels(block, OUTCOME_DIFFERS);
    g_autofree char *unclear = labels(block, OUTCOME_INCONCLUSIVE);
    g_autofree char *agree = labels(block, OUTCOME_AGREES);
    g_autofree char *bounds = labels(block, OUTCOME_VOID);

    if (*bounds)
        g_string_append_printf(text, "The runs ended too early to compare %s; use a longer run.  ", bounds);
    if (*differ)
        g_string_append_printf(text, "On sockets, these differ significantly: %s.  ", differ);
    if (*unclear)
        g_string_append_printf(text, "The comparison is inconclusive for %s: a difference of over %.0f" NO_BREAK
                               "%% is neither shown nor excluded; add replications.  ", unclear, 100 * TOLERANCE);
    if (*agree)
        g_string_append_printf(text, "%s is no significant difference in %s.",
                               text->len ? "There" : "Simulation and measurement agree: there", agree);
    if (!text->len)
        g_string_append(text, "No selected metric has a value in both the simulation and the measurement.");
}

static void write_sentence(const Samples *samples, const Block *block, Document *document)
{
    g_autoptr(GString) text = g_string_new("");
    if (!block->reliable)
        g_string_assign(text, "Unreliable: the machine is overloaded.  Repeat the command when other programs use "
                              "less processor time, or use fewer nodes or longer latencies.");
    else if (samples->replications < 2)
        g_string_assign(text, "One pair of runs does not show whether the difference is due to chance; "
                              "add replications.");
    else write_outcomes(block, text);
    document_paragraph(document, "%s", g_strchomp(text->str));
}

static CellText difference_of(const Block *block, const Finding *finding, Scale scale)
{
    if (finding->is_void)
        return value_missing(CELL_UNFINISHED);
    if (!block->reliable)
        return value_missing("unreliable");
    return value_difference(&finding->paired.difference, finding->other.value, finding->base.value, scale);
}

static void add_mean(Table *table, const Samples *samples, RowId row, const char *metric, Estimate mean)
{
    mean.cut = cell_judge(samples, row, metric).estimate.cut && !isnan(mean.value);
    g_auto(CellText) cell = value_cell(&mean, cell_scale(samples, metric), "");
    table_add_value(table, &cell, false);
}

static void write_table(const Samples *samples, const Block *block, Document *document)
{
    bool has_intervals = block->reliable && samples->replications > 1;
    g_autoptr(Table) table = table_new(has_intervals ? "lrrrl" : "lrrr");
    table_row(table, "", "simulated", "measured", "difference", has_intervals ? INTERVAL_HEADING : NULL, NULL);

    for (guint m = 0; m < block->metrics; m++) {
        const Finding *finding = &block->findings[m];
        if (!is_compared(finding)) continue;

        Scale scale = cell_scale(samples, finding->metric);
        g_auto(CellText) difference = difference_of(block, finding, scale);

        table_take(table, cell_heading(samples, finding->metric, scale));
        add_mean(table, samples, finding->rows.base, finding->metric, finding->base);
        add_mean(table, samples, finding->rows.other, finding->metric, finding->other);
        table_add_value(table, &difference, has_intervals);
    }
    if (table_rows(table))
        document_table(document, NULL, g_steal_pointer(&table));
}

static void write_delays(const Samples *samples, const Block *block, Document *document)
{
    guint variant = block->pair.measured, point = block->point;
    double lost = mean_of(samples, variant, point, "datagrams_lost");
    double waits = mean_of(samples, variant, point, "processor_waits");
    double clocks = mean_of(samples, variant, point, "clock_error_ms");
    g_autofree char *mean = duration_text(mean_of(samples, variant, point, "hop_delay_ms") / 1e3);
    g_autofree char *most = duration_text(mean_of(samples, variant, point, "hop_delay_p99_ms") / 1e3);
    g_autofree char *number = value_brief(lost, (Scale){ 1, "", false }), *error = duration_text(clocks / 1e3);
    g_autoptr(GString) text = g_string_new("");
    g_string_printf(text, "The machine delayed a message by %s on average.  99" NO_BREAK "%% of the delays were at "
                    "most %s.", mean, most);
    if (lost > 0) g_string_append_printf(text, "  It lost %s datagrams per run.", number);
    if (waits >= WAITS_SHOWN)
        g_string_append_printf(text, "  For %.0f" NO_BREAK "%% of the time, the nodes waited for a processor.",
                               100 * waits);
    if (clocks >= CLOCK_SHOWN_MS) g_string_append_printf(text, "  The machines' clocks differ by at most %s.", error);
    document_paragraph(document, "%s", text->str);
}

/* Writes a heading with the name of the variant and the sweep point. */
static void write_heading(const Samples *samples, const Block *block, Document *document)
{
    g_autofree char *phrase = sweep_phrase(samples, block->point);
    document_title(document, "%s%s%s", samples_label(samples, block->pair.simulated), *phrase ? ", with " : "", phrase);
}

Document *verification_document(const Samples *samples, const GArray *pairs, const GArray *chosen)
{
    guint points = samples->points->len, count = pairs->len * points;
    g_autoptr(GArray) shown = metrics_of(samples, chosen);
    g_autoptr(GArray) findings = verification_list(DIFFERENCE_REPORTED, samples, pairs, shown);
    Document *document = document_new();
    document_field(document, "Scenario", "%s", samples->title);

    for (guint b = 0; b < count; b++) {
        VerificationPair pair = g_array_index(pairs, VerificationPair, b / points);
        Block block = { pair, b % points, is_reliable(samples, pair, b % points),
                        shown->len ? &g_array_index(findings, Finding, (size_t)b * shown->len) : NULL, shown->len };
        if (count > 1) write_heading(samples, &block, document);
        write_sentence(samples, &block, document);
        write_table(samples, &block, document);
        write_delays(samples, &block, document);
    }

    g_auto(GStrv) caveats = caveat_list(samples, shown);
    for (char **caveat = caveats; *caveat; caveat++) document_note(document, "", "%s", *caveat);
    if (samples->replications > 1)
        document_note(document, "", "Mean of %u runs each.  The difference compares runs with the same seed.",
                      samples->replications);
    else
        document_note(document, "", "One run each, so there is no confidence interval.");
    return document;
}
