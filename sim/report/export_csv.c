/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes CSV files (comma-separated values, RFC 4180). */
#include <math.h>
#include <string.h>

#include "core/formula.h"
#include "core/units.h"
#include "report/export.h"
#include "report/stored/sweep.h"
#include "scenario/metrics.h"

/* Adds a field with a text, quoted if it contains a comma, a quote or a line break, or if it begins or ends with a
 * space.  A text that a spreadsheet would calculate as a formula (=1+1) gets a leading apostrophe, so that it stays
 * text. */
static void add_text(GString *out, const char *text)
{
    size_t length = strlen(text);
    bool quoted = strpbrk(text, ",\"\r\n") || (length && (text[0] == ' ' || text[length - 1] == ' '));
    if (out->str[out->len - 1] != '\n') g_string_append_c(out, ',');
    if (quoted) g_string_append_c(out, '"');
    if (text_is_formula(text)) g_string_append_c(out, '\'');
    for (const char *quote; (quote = strchr(text, '"')); text = quote + 1)
        g_string_append_c(g_string_append_len(out, text, quote + 1 - text), '"');
    g_string_append(out, text);
    if (quoted) g_string_append_c(out, '"');
}

/* Adds a field with a number; the field is empty if the number is NaN or infinite. */
static void add_value(GString *out, double value)
{
    g_string_append_c(out, ',');
    if (!isfinite(value)) return;
    g_autofree char *text = format_number(value);
    g_string_append(out, text);
}

static void add_swept_values(GString *out, const Samples *samples, guint point, char **paths)
{
    for (char **path = paths; *path; path++)
        add_text(out, sweep_value(samples, point, (guint)sweep_find(samples, *path))->raw);
}

/* Adds a line with the names of a variant, a sweep point and a metric, followed by `count` numbers. */
static void add_line(GString *out, const Samples *samples, RowId row, guint metric, const double *values, guint count)
{
    add_text(out, samples_variant(samples, row.variant));
    add_text(out, samples_point(samples, row.point));
    add_text(out, samples_metric(samples, metric));
    for (guint i = 0; i < count; i++) add_value(out, values[i]);
    g_string_append_c(out, '\n');
}

char *export_csv(const Samples *samples, const GArray *chosen)
{
    GString *out = g_string_new("variant,point,metric,mean,ci_low,ci_high,n,min,max,pooled\n");
    FOR_ROWS (row, samples) {
        g_autoptr(GArray) fields = samples_fields(samples, row, chosen);
        for (guint i = 0; i < fields->len; i++) {
            guint m = g_array_index(fields, guint, i);
            Estimate mean = samples_mean(samples, row, m);
            double values[] = { mean.value, mean.low, mean.high, (double)mean.count, mean.least, mean.most,
                                samples_cell(samples, row, m)->pooled.value };
            add_line(out, samples, row, m, values, G_N_ELEMENTS(values));
        }
    }
    return g_string_free(out, FALSE);
}

/* The fields are empty unless the metric is a cost. */
static void add_pooled(GString *out, const Finding *finding)
{
    bool is_pooled = measure_is_pooled(finding->metric);
    const Estimate *difference = &finding->paired.difference;
    const double values[] = { finding->other.value, finding->base.value, difference->value,
                              difference->low,      difference->high,    finding->p };
    for (size_t k = 0; k < G_N_ELEMENTS(values); k++)
        add_value(out, is_pooled ? values[k] : NAN);
    add_text(out, is_pooled ? finding_significance(finding) : "");
}

char *export_findings_csv(const Samples *samples, const GArray *findings, const GArray *pooled)
{
    GString *out = g_string_new("variant,against,point,metric,mean,mean_against,difference,ci_low,ci_high,n,p,"
                                "significant,pooled,pooled_against,pooled_difference,pooled_ci_low,pooled_ci_high,"
                                "pooled_p,pooled_significant");
    bool compares_points = samples->variants->len == 1;
    g_string_append(out, compares_points ? ",point_against" : "");
    g_auto(GStrv) paths = sweep_paths(samples);
    for (char **path = paths; *path; path++)
        add_text(out, *path);
    g_string_append_c(out, '\n');

    for (guint i = 0; i < findings->len; i++) {
        const Finding *finding = &g_array_index(findings, Finding, i);
        const Estimate *difference = &finding->paired.difference;
        const char *texts[] = { finding->variant, finding->against, samples_point(samples, finding->rows.other.point),
                                finding->metric };
        double values[] = { finding->other.value, finding->base.value, difference->value, difference->low,
                            difference->high, (double)difference->count, finding->p };
        for (size_t k = 0; k < G_N_ELEMENTS(texts); k++) add_text(out, texts[k]);
        for (size_t k = 0; k < G_N_ELEMENTS(values); k++) add_value(out, values[k]);
        add_text(out, finding_significance(finding));
        add_pooled(out, &g_array_index(pooled, Finding, i));
        if (compares_points)
            add_text(out, samples_point(samples, finding->rows.base.point));
        add_swept_values(out, samples, finding->rows.other.point, paths);
        g_string_append_c(out, '\n');
    }
    return g_string_free(out, FALSE);
}

/* ---- quantiles ---- */

static const double shares[] = { 0.1, 0.5, 0.9 };

/* The ranks that enclose a quantile of `count` values.  Most metrics have the same count. */
typedef struct { guint count; bool enclosed; size_t low, high; double coverage; } QuantileRanks;

static void write_quantiles(const Samples *samples, RowId row, guint metric, QuantileRanks *ranks, GString *out)
{
    guint count;
    g_autofree double *sorted = samples_sorted(samples, row, metric, &count);
    if (!count || metric_is_of_machine(samples_metric(samples, metric))) return;
    for (size_t i = 0; i < G_N_ELEMENTS(shares); i++) {
        QuantileRanks *r = &ranks[i];
        if (r->count != count) {
            *r = (QuantileRanks){ .count = count, .coverage = NAN };
            r->enclosed = statistics_quantile_ranks(count, shares[i], SAMPLES_CONFIDENCE, &r->low, &r->high,
                                                    &r->coverage);
        }
        size_t rank = (size_t)ceil(shares[i] * count);
        double values[] = { shares[i], sorted[rank - 1], r->enclosed ? sorted[r->low - 1] : NAN,
                            r->enclosed ? sorted[r->high - 1] : NAN, r->coverage, count };
        add_line(out, samples, row, metric, values, G_N_ELEMENTS(values));
    }
}

char *export_quantiles(const Samples *samples)
{
    GString *out = g_string_new("variant,point,metric,quantile,value,ci_low,ci_high,coverage,n\n");
    QuantileRanks ranks[G_N_ELEMENTS(shares)] = { 0 };
    FOR_ROWS (row, samples) {
        g_autoptr(GArray) fields = samples_fields(samples, row, NULL);
        for (guint i = 0; i < fields->len; i++)
            write_quantiles(samples, row, g_array_index(fields, guint, i), ranks, out);
    }
    return g_string_free(out, FALSE);
}

/* ---- runs ---- */

/* The column of a metric, with its values that are not written yet. */
typedef struct { guint metric; const Sample *next; guint count; } MetricColumn;

/* Returns an array of MetricColumn. */
static GArray *columns_of(const Samples *samples)
{
    GArray *columns = g_array_new(FALSE, FALSE, sizeof(MetricColumn));
    for (guint m = 0; m < samples->stored; m++)
        if (!metric_is_of_machine(samples_metric(samples, m)))
            g_array_append_vals(columns, &(MetricColumn){ .metric = m }, 1);
    return columns;
}

/* Writes one line for each replication of a variant at a sweep point.  Skips replications without results. */
static void write_runs(const Samples *samples, RowId row, char **paths, GArray *columns, GString *out)
{
    MetricColumn *all = (MetricColumn *)(void *)columns->data;
    for (guint i = 0; i < columns->len; i++)
        all[i].next = samples_of(samples, row, all[i].metric, &all[i].count);
    for (;;) {
        uint64_t replication = UINT64_MAX;
        for (guint i = 0; i < columns->len; i++)
            if (all[i].count) replication = MIN(replication, all[i].next->replication);
        if (replication == UINT64_MAX) return;
        add_text(out, samples_variant(samples, row.variant));
        add_swept_values(out, samples, row.point, paths);
        g_string_append_printf(out, ",%u", (uint32_t)replication);
        for (MetricColumn *c = all; c < all + columns->len; c++) {
            double value = NAN;
            for (; c->count && c->next->replication == replication; c->count--) value = (c->next++)->value;
            add_value(out, value);
        }
        g_string_append_c(out, '\n');
    }
}

char *export_runs(const Samples *samples)
{
    g_autoptr(GArray) columns = columns_of(samples);
    GString *out = g_string_new("variant");
    g_auto(GStrv) paths = sweep_paths(samples);
    for (char **path = paths; *path; path++) add_text(out, *path);
    g_string_append(out, ",replication");
    for (guint i = 0; i < columns->len; i++)
        add_text(out, samples_metric(samples, g_array_index(columns, MetricColumn, i).metric));
    g_string_append_c(out, '\n');
    FOR_ROWS (row, samples)
        write_runs(samples, row, paths, columns, out);
    return g_string_free(out, FALSE);
}
