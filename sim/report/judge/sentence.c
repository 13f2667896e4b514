/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/judge/comparison.h"

#include <math.h>
#include <string.h>

/* True if the metric is a count.  The difference of two counts is described as a ratio: "6.1 times as many". */
static bool is_count(const char *metric)
{
    static const char *const others[] = { "%", "1", "ms", "s", "hops", NULL };
    const MetricName *declared = measure_find(metric);
    return declared && !g_strv_contains(others, declared->unit);
}

/* Returns the unit of a difference.  The difference of two percentages is in "points". */
static const char *unit_of(Scale scale)
{
    return strcmp(scale.unit, "%") == 0 ? "points" : scale.unit;
}

FindingKind finding_kind(const Finding *finding)
{
    const Estimate *difference = &finding->paired.difference;
    if (difference->exact) return difference->value == 0 ? FINDING_EQUAL : FINDING_DIFFERENT;
    if (difference->count < 2) return FINDING_UNKNOWN;
    if (difference->variance == 0 && difference->value == 0) return FINDING_EQUAL;
    return difference->value != 0 && finding->p < 1 - SAMPLES_CONFIDENCE ? FINDING_DIFFERENT : FINDING_UNCLEAR;
}

bool finding_may_be_chance(const Finding *finding)
{
    const Estimate *difference = &finding->paired.difference;
    return finding_kind(finding) == FINDING_UNCLEAR && !isnan(finding->p) && difference->low < difference->high &&
           (difference->low > 0 || difference->high < 0);
}

const char *finding_mark(const Finding *finding)
{
    return finding_kind(finding) == FINDING_DIFFERENT && !finding->exact ? FINDING_SIGNIFICANT : "";
}

static Scale scale_of(const Finding *finding)
{
    const Estimate *difference = &finding->paired.difference;
    double half = estimate_half_width(difference), value = fabs(difference->value);
    return measure_scale(finding->metric, isfinite(half) ? fmax(half, value) : value);
}

/* Formats a difference down to the first digit of its half-width, or the second if the first is a 1, and with one to
 * three significant digits.  It gets more only to show that its interval excludes 0. */
static Printed difference_printed(Estimate size)
{
    double half = estimate_half_width(&size);
    if (size.value == 0 || !isfinite(half) || half <= 0)
        return digits_signed(&size, -1);

    double first = floor(log10(fabs(size.value)));
    double power = CLAMP(floor(log10(half / 2)), first - 2, first);
    size = digits_coarsened(size, power);
    return digits_signed(&size, (int)fmax(-power, 0));
}

Estimate finding_difference(const Finding *finding, double factor)
{
    Estimate difference = digits_scaled(finding->paired.difference, factor);
    return digits_coarsened(difference, floor(log10(estimate_half_width(&difference))) - 1);
}

const char *finding_why_empty(const Finding *finding)
{
    if (finding->is_void)
        return CELL_UNFINISHED;
    return finding->paired.difference.count ? NULL : "no pair";
}

/* Returns the difference with its unit: "−61.0 ± 4.2 ms".  Without `sign`, it is turned so that it is positive. */
static char *amount_text(const Finding *finding, bool sign)
{
    Scale scale = scale_of(finding);
    bool turned = !sign && finding->paired.difference.value < 0;
    Estimate size = digits_scaled(finding->paired.difference, turned ? -scale.factor : scale.factor);
    g_auto(Printed) printed = difference_printed(size);
    g_autofree char *number = printed_text(&printed, false);
    return g_strconcat(number + (!sign && *number == '+'), *scale.unit ? " " : "", unit_of(scale),
                       summary_symbols(finding->marks), NULL);
}

/* Formats a ratio: "6.1".  A ratio close to 1 gets more digits, such as "1.003", so that the text never says "1
 * times". */
static char *times_text(double ratio)
{
    for (int digits = ratio >= 10 ? 3 : 2; ; digits++) {
        g_autofree char *format = g_strdup_printf("%%.%dg", digits), *text = digits_format(format, ratio);
        if (digits == 16 || fabs(g_ascii_strtod(text, NULL) - ratio) <= fabs(ratio - 1) / 10)
            return g_steal_pointer(&text);
    }
}

static bool is_told_as_ratio(const Finding *finding)
{
    return is_count(finding->metric) && finding->base.value > 0 && finding->other.value > 0;
}

/* Returns "5.6 times as many" or "82 ± 9 ms lower". */
static char *size_text(const Finding *finding)
{
    g_autofree char *amount = amount_text(finding, false);
    if (!is_told_as_ratio(finding))
        return g_strdup_printf("%s %s", amount, finding->paired.difference.value > 0 ? "higher" : "lower");
    g_autofree char *times = times_text(finding->other.value / finding->base.value);
    return g_strdup_printf("%s times as many", times);
}

char *finding_clause(const Finding *finding)
{
    g_autofree char *label = measure_noun(finding->metric), *size = size_text(finding);
    return g_strdup_printf("%s: %s", label, size);
}

const char *finding_significance(const Finding *finding)
{
    static const char *const words[] = {
        [FINDING_DIFFERENT] = "yes", [FINDING_UNCLEAR] = "no", [FINDING_EQUAL] = "equal", [FINDING_UNKNOWN] = "unknown",
    };
    FindingKind kind = finding_kind(finding);
    return words[kind == FINDING_UNCLEAR && isnan(finding->p) ? FINDING_UNKNOWN : kind];
}

/* Says how many replications would make a difference of this size significant. */
static char *needed_text(const Finding *finding)
{
    const Estimate *difference = &finding->paired.difference;
    double times = estimate_half_width(difference) / fabs(difference->value);
    double needed = ceil((double)difference->count * times * times);
    if (!(needed >= (double)difference->count && needed < 1e6)) return g_strdup("");
    double unit = 1;
    while (needed / unit >= 100) unit *= 10;
    return g_strdup_printf("; about %.0f replications would show a difference of this size",
                           ceil(needed / unit) * unit);
}

char *finding_verdict(const Finding *finding)
{
    const Estimate *difference = &finding->paired.difference;
    if (finding->is_void) return g_strdup(CELL_UNFINISHED ": one value is a lower bound or has no end");
    if (difference->count == 0) return g_strdup("no replication has both values");
    FindingKind kind = finding_kind(finding);
    if (kind == FINDING_UNKNOWN) return g_strdup("only one pair of runs; add replications");
    if (kind == FINDING_EQUAL) return g_strdup("equal in every replication");
    g_autofree char *amount = amount_text(finding, true), *clause = size_text(finding);
    if (kind == FINDING_DIFFERENT)
        return is_told_as_ratio(finding) ? g_strdup_printf("%s, %s", clause, amount) : g_steal_pointer(&clause);
    if (finding_may_be_chance(finding))
        return g_strdup_printf("%s, which may be chance among so many comparisons", amount);
    g_autofree char *needed = needed_text(finding);
    return g_strdup_printf("%s, not significant%s", amount, needed);
}

void finding_add_verdict(Table *table, const Finding *finding)
{
    Estimate scaled = digits_scaled(finding->paired.difference, scale_of(finding).factor);
    g_auto(Printed) amount = difference_printed(scaled);
    Finding as_range = *finding;
    as_range.paired.difference.lopsided = true;
    table_printed(table, (Printed){ g_strdup(""), amount.around ? finding_verdict(finding) : NULL,
                                    finding_verdict(&as_range) }, "");
}
