/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes CSV files (comma-separated values, RFC 4180). */
#include <math.h>
#include <string.h>

#include "core/compare.h"
#include "core/units.h"
#include "report/export.h"
#include "report/sweep.h"

/* True if a spreadsheet would calculate the text as a formula.  A number such as "-1" is not a formula. */
static bool is_formula(const char *text)
{
    char *end;
    if (!*text || !strchr("=+-@\t\r", *text)) return false;
    g_ascii_strtod(text, &end);
    return end == text || *end;
}

/* Adds a field with a text, quoted if it contains a comma, a quote or a line break, or if it begins or ends with a
 * space.  A text that a spreadsheet would calculate as a formula (=1+1) gets a leading apostrophe, so that it stays
 * text. */
static void add_text(GString *out, const char *text)
{
    size_t length = strlen(text);
    bool quoted = strpbrk(text, ",\"\r\n") || (length && (text[0] == ' ' || text[length - 1] == ' '));
    g_auto(GStrv) parts = g_strsplit(text, "\"", -1);
    g_autofree char *doubled = g_strjoinv("\"\"", parts);
    const char *quote = quoted ? "\"" : "";
    if (out->str[out->len - 1] != '\n') g_string_append_c(out, ',');
    g_string_append_printf(out, "%s%s%s%s", quote, is_formula(text) ? "'" : "", doubled, quote);
}

/* Adds a field with a number; the field is empty if the number is NaN or infinite. */
static void add_value(GString *out, double value)
{
    g_autofree char *text = isfinite(value) ? format_number(value) : g_strdup("");
    g_string_append_printf(out, ",%s", text);
}

/* Adds a line with the names of a variant, a sweep point and a metric, followed by `count` numbers. */
static void add_line(GString *out, const Samples *samples, guint variant, guint point, guint metric,
                     const double *values, guint count)
{
    add_text(out, samples_variant(samples, variant));
    add_text(out, samples_point(samples, point));
    add_text(out, samples_metric(samples, metric));
    for (guint i = 0; i < count; i++) add_value(out, values[i]);
    g_string_append_c(out, '\n');
}

char *export_csv(const Samples *samples)
{
    GString *out = g_string_new("variant,point,metric,mean,ci_low,ci_high,n,min,max,pooled\n");
    for (guint v = 0; v < samples->variants->len; v++)
        for (guint p = 0; p < samples->points->len; p++)
            for (guint m = 0; m < samples->metrics->len; m++) {
                Estimate mean = samples_mean(samples, v, p, m);
                double values[] = { mean.value, mean.low, mean.high, (double)mean.count, mean.least, mean.most,
                                    samples_pooled(samples, v, p, m).value };
                if (mean.count) add_line(out, samples, v, p, m, values, G_N_ELEMENTS(values));
            }
    return g_string_free(out, FALSE);
}

/* ---- quantiles ---- */

static void write_quantiles(const Samples *samples, guint variant, guint point, guint metric, GString *out)
{
    static const double shares[] = { 0.1, 0.5, 0.9 };
    guint count;
    g_autofree double *sorted = samples_sorted(samples, variant, point, metric, &count);
    if (!count || samples_measures_machine(samples_metric(samples, metric))) return;
    for (size_t i = 0; i < G_N_ELEMENTS(shares); i++) {
        size_t low = 0, high = 0, rank = (size_t)ceil(shares[i] * count);
        double coverage = NAN;
        bool enclosed = statistics_quantile_ranks(count, shares[i], SAMPLES_CONFIDENCE, &low, &high, &coverage);
        double values[] = { shares[i], sorted[rank - 1], enclosed ? sorted[low - 1] : NAN,
                            enclosed ? sorted[high - 1] : NAN, coverage, count };
        add_line(out, samples, variant, point, metric, values, G_N_ELEMENTS(values));
    }
}

char *export_quantiles(const Samples *samples)
{
    GString *out = g_string_new("variant,point,metric,quantile,value,ci_low,ci_high,coverage,n\n");
    for (guint v = 0; v < samples->variants->len; v++)
        for (guint p = 0; p < samples->points->len; p++)
            for (guint m = 0; m < samples->metrics->len; m++) write_quantiles(samples, v, p, m, out);
    return g_string_free(out, FALSE);
}

/* ---- runs ---- */

/* Writes one line for each replication of a variant at a sweep point.  Skips replications without results. */
static void write_runs(const Samples *samples, guint variant, guint point, GString *out)
{
    g_autoptr(GArray) all = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    for (guint m = 0, count; m < samples->metrics->len; m++) {
        const Sample *list = samples_of(samples, variant, point, m, &count);
        for (guint i = 0; i < count; i++) g_array_append_val(all, list[i].replication);
    }
    g_array_sort(all, compare_u32);
    for (guint r = 0; r < all->len; r++) {
        uint32_t replication = g_array_index(all, uint32_t, r);
        if (r && replication == g_array_index(all, uint32_t, r - 1)) continue;
        add_text(out, samples_variant(samples, variant));
        for (guint i = 0; i < samples->keys->len; i++) add_text(out, sweep_value(samples, point, i)->raw);
        g_string_append_printf(out, ",%u", replication);
        for (guint m = 0; m < samples->metrics->len; m++)
            if (!samples_measures_machine(samples_metric(samples, m)))
                add_value(out, samples_at(samples, variant, point, m, replication));
        g_string_append_c(out, '\n');
    }
}

char *export_runs(const Samples *samples)
{
    GString *out = g_string_new("variant");
    for (guint i = 0; i < samples->keys->len; i++) add_text(out, sweep_key(samples, i)->key);
    g_string_append(out, ",replication");
    for (guint m = 0; m < samples->metrics->len; m++)
        if (!samples_measures_machine(samples_metric(samples, m))) add_text(out, samples_metric(samples, m));
    g_string_append_c(out, '\n');
    for (guint v = 0; v < samples->variants->len; v++)
        for (guint p = 0; p < samples->points->len; p++) write_runs(samples, v, p, out);
    return g_string_free(out, FALSE);
}
