/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/comparison.h"

#include <math.h>

#include "report/layout.h"
#include "report/table.h"

enum { WIDTH = 80 };            /* maximum width of a paragraph, in columns */

typedef struct {
    const Samples *samples;
    const GArray *chosen;       /* indices of the metrics (guint) */
    guint variant, against;
    GPtrArray *findings;        /* the result of comparison_findings() for each metric */
    GString *out;
} Comparison;

Finding comparison_finding(const Samples *samples, guint variant, guint against, guint point, guint metric)
{
    Paired paired = samples_difference(samples, variant, against, point, metric);
    return (Finding){
        .metric = samples_metric(samples, metric), .variant = samples_variant(samples, variant),
        .against = samples_variant(samples, against), .paired = paired, .p = paired.p,
        .base = samples_mean(samples, against, point, metric), .other = samples_mean(samples, variant, point, metric),
    };
}

void findings_correct(Finding *findings, guint count)
{
    g_autofree double *p = g_new(double, count + 1);
    for (guint i = 0; i < count; i++) p[i] = findings[i].p;
    statistics_holm(p, count);
    for (guint i = 0; i < count; i++) findings[i].p = p[i];
}

Finding *comparison_findings(const Samples *samples, guint against, guint metric)
{
    guint points = samples->points->len, count = samples->variants->len * points;
    Finding *findings = g_new(Finding, count + 1);
    for (guint i = 0; i < count; i++) {
        findings[i] = comparison_finding(samples, i / points, against, i % points, metric);
        if (i / points == against) findings[i].p = NAN;
    }
    findings_correct(findings, count);
    return findings;
}

static const Finding *finding_at(const Comparison *comparison, guint i, guint point)
{
    const Finding *findings = comparison->findings->pdata[i];
    return &findings[comparison->variant * comparison->samples->points->len + point];
}

/* Formats how much the variance changes if runs are compared in pairs instead of independently: "−98 %". */
static char *variance_text(const Paired *paired)
{
    if (isnan(paired->variance_ratio)) return g_strdup("–");
    double change = round((paired->variance_ratio - 1) * 100);
    return g_strdup_printf("%s%.0f %%", change > 0 ? "+" : change < 0 ? "−" : "", fabs(change));
}

static Table *start(const Comparison *comparison, const char *corner)
{
    const Samples *samples = comparison->samples;
    bool tested = samples->replications > 1;
    Table *table = table_new(tested ? "lrrrrl" : "lrrr");
    table_row(table, corner, samples_variant(samples, comparison->against),
              samples_variant(samples, comparison->variant), "difference", NULL);
    if (tested) table_row(table, "variance", "significant", NULL);
    return table;
}

static void add_cells(Table *table, const Finding *finding, Scale scale, bool tested)
{
    static const char *const significant[] = {
        [FINDING_DIFFERENT] = "yes", [FINDING_UNCLEAR] = "no", [FINDING_EQUAL] = "equal",
        [FINDING_UNKNOWN] = "too few runs to decide",
    };
    Estimate difference = digits_scaled(finding->paired.difference, scale.factor);
    table_take(table, measure_number(finding->base.value, scale));
    table_take(table, measure_number(finding->other.value, scale));
    table_take(table, digits_difference(&difference));
    if (!tested) return;
    table_take(table, variance_text(&finding->paired));
    table_add(table, significant[finding_kind(finding)]);
}

static void write_crossovers(const Comparison *comparison, guint metric)
{
    const Samples *samples = comparison->samples;
    g_autoptr(GArray) found = crossover_find(samples, comparison->variant, comparison->against, metric);
    for (guint i = 0; i < found->len; i++) {
        g_autofree char *where = crossover_text(samples, &g_array_index(found, Crossover, i));
        g_autofree char *clean = table_clean(where),
                        *text = g_strdup_printf("The order of the variants changes at %s.", clean);
        layout_paragraph(comparison->out, text, WIDTH);
    }
}

/* Writes a table with a row per metric.  If there is a sweep, writes a table per metric, with a row per sweep point. */
static void write_tables(const Comparison *comparison)
{
    const Samples *samples = comparison->samples;
    bool swept = samples->points->len > 1;
    Table *table = NULL;
    for (guint i = 0; i < comparison->chosen->len; i++) {
        guint metric = g_array_index(comparison->chosen, guint, i);
        Scale scale = samples_scale(samples, metric);
        g_autofree char *heading = measure_heading(samples_metric(samples, metric), scale);
        if (!table) table = start(comparison, swept ? heading : "");
        for (guint p = 0; p < samples->points->len; p++) {
            table_take(table, swept ? sweep_phrase(samples, samples->order[p]) : g_strdup(heading));
            add_cells(table, finding_at(comparison, i, samples->order[p]), scale, samples->replications > 1);
        }
        if (!swept && i + 1 < comparison->chosen->len) continue;
        table_end(g_steal_pointer(&table), TABLE_PLAIN, comparison->out);
        write_crossovers(comparison, metric);
        g_string_append_c(comparison->out, '\n');
    }
}

/* Describes the result for one metric.  If the text begins with *subject (the name of the variant), sets *subject to
 * "it", so that the sentence does not repeat the name. */
static char *summary_clause(const Finding *finding, const char **subject)
{
    if (finding_kind(finding) == FINDING_DIFFERENT) {
        char *clause = finding_clause(finding, *subject);
        if (g_str_has_prefix(clause, *subject)) *subject = "it";
        return clause;
    }
    g_autofree char *label = measure_label(finding->metric);
    if (finding_kind(finding) == FINDING_EQUAL) return g_steal_pointer(&label);
    g_autofree char *precision = finding_precision(finding);
    return g_strdup_printf("%s (%s)", label, precision);
}

/* Writes one sentence about a sweep point: first the metrics with a significant difference, then the others. */
static void summarize(const Comparison *comparison, guint point)
{
    enum { MOST = 7 };                  /* maximum number of metrics in the summary; the tables show all */
    static const char *const intros[] = {
        [FINDING_DIFFERENT] = "", [FINDING_UNCLEAR] = "no significant difference in ",
        [FINDING_EQUAL] = "equal in every replication: ",
    };
    g_autofree char *phrase = sweep_phrase(comparison->samples, point);
    g_autoptr(GString) text = g_string_new("");
    if (*phrase) g_string_printf(text, "With %s, ", phrase);
    const char *name = samples_variant(comparison->samples, comparison->variant), *subject = name, *separator = "";
    for (FindingKind kind = FINDING_DIFFERENT; kind <= FINDING_EQUAL; kind++) {
        const char *intro = intros[kind];
        for (guint i = 0; i < MIN(comparison->chosen->len, MOST); i++) {
            const Finding *finding = finding_at(comparison, i, point);
            if (finding_kind(finding) != kind) continue;
            g_autofree char *clause = summary_clause(finding, &subject);
            g_string_append_printf(text, "%s%s%s", separator, intro, clause);
            intro = "";
            separator = kind == FINDING_DIFFERENT ? "; " : ", ";
        }
        if (*separator) separator = "; ";
    }
    if (!*separator) return;
    if (!g_str_has_prefix(text->str, name)) *text->str = g_ascii_toupper(*text->str);
    g_string_append_c(text, '.');
    g_autofree char *clean = table_clean(text->str);
    layout_paragraph(comparison->out, clean, WIDTH);
}

static void write_foot(const Samples *samples, GString *out)
{
    guint comparisons = (samples->variants->len - 1) * samples->points->len;
    if (samples->replications < 2) {
        g_string_append(out, "With one replication a difference may be chance; add replications.\n");
        return;
    }
    g_string_append(out, "Difference: mean of the paired differences, ± 95 % confidence interval.\n"
                         "\"Points\" are percentage points.\n"
                         "Variance: how it changes if runs are compared in pairs, not independently.\n");
    if (comparisons > 1)
        g_string_append_printf(out, "Significant: at the 5 %% level, with Holm's correction for %u comparisons.\n",
                               comparisons);
}

char *comparison_text(const Samples *samples, guint against, const GArray *chosen)
{
    g_autofree char *title = table_clean(samples->title), *base = table_clean(samples_variant(samples, against));
    g_autoptr(GPtrArray) findings = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < chosen->len; i++)
        g_ptr_array_add(findings, comparison_findings(samples, against, g_array_index(chosen, guint, i)));
    GString *out = g_string_new("");
    g_string_append_printf(out, "%s (seed %" G_GUINT64_FORMAT ", %u replication%s)\n\n", title, samples->seed,
                           samples->replications, samples->replications == 1 ? "" : "s");
    for (guint v = 0; v < samples->variants->len; v++) {
        if (v == against) continue;
        Comparison comparison = { samples, chosen, v, against, findings, out };
        g_autofree char *name = table_clean(samples_variant(samples, v));
        g_string_append_printf(out, "%s against %s\n\n", name, base);
        for (guint p = 0; samples->replications > 1 && p < samples->points->len; p++)
            summarize(&comparison, samples->order[p]);
        if (samples->replications > 1) g_string_append_c(out, '\n');
        write_tables(&comparison);
    }
    write_foot(samples, out);
    return g_string_free(out, FALSE);
}

char *comparison_verdict(const Samples *samples, guint variant, guint against, guint point, guint metric)
{
    g_autofree Finding *findings = comparison_findings(samples, against, metric);
    return finding_verdict(&findings[variant * samples->points->len + point]);
}
