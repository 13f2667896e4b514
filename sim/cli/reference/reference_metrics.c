/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The page of all metrics. */
#include <string.h>

#include "cli/reference/reference.h"
#include "core/declared.h"
#include "scenario/metrics.h"

static void add_row(GString *page, const char *prefix, const MetricName *metric)
{
    static const char *const better[] = { [BETTER_NEITHER] = "", [BETTER_HIGHER] = "higher", [BETTER_LOWER] = "lower" };
    g_string_append_printf(page, "| `%s%s` | ", prefix, metric->name);
    reference_text(page, strcmp(metric->unit, "1") == 0 ? "" : metric->unit, "");
    g_string_append_printf(page, " | %s | ", metric->better < G_N_ELEMENTS(better) ? better[metric->better] : "");
    reference_text(page, metric->help, "");

    const MetricCases *cases = metric_cases(metric);
    if (cases)
        g_string_append_printf(page, ".  Share that it covers: `%s`", cases->share);
    g_string_append(page, " |\n");
}

static void add_head(GString *page)
{
    g_string_append(page, "\n| metric | unit | better | meaning |\n|---|---|---|---|\n");
}

void reference_metric_table(GString *page, const char *prefix, const MetricName *names)
{
    if (names && names->name)
        add_head(page);
    for (const MetricName *metric = names; metric && metric->name; metric++)
        add_row(page, prefix, metric);
}

static void add_heading(GString *page, const char *heading, const Variant *owner)
{
    g_string_append_printf(page, "\n## %s\n\n", heading);
    reference_item(page, "Content", owner->summary);
    reference_item(page, "Source", owner->source);
}

/* The metrics that only some protocols have, or those that belong to no kind. */
static void add_others(GString *page, bool of_protocols)
{
    g_autoptr(GPtrArray) declared = metrics_declared(false);
    add_head(page);
    for (guint i = 0; i < declared->len; i++) {
        g_autofree char *owners = metric_protocols(((const MetricName *)declared->pdata[i])->name);
        if (of_protocols ? !owners : owners || metric_owner(((const MetricName *)declared->pdata[i])->name))
            continue;
        add_row(page, "", declared->pdata[i]);
        if (!owners)
            continue;
        g_string_truncate(page, page->len - strlen(" |\n"));
        g_string_append_printf(page, " (%s) |\n", owners);
    }

    if (of_protocols)
        return;

    add_row(page, "", metric_find("failure_"));
    for (const char *const *example = metric_examples; *example; example++)
        add_row(page, "", metric_find(*example));
}

void reference_metrics(GString *page)
{
    g_string_append(page, "# Metrics\n\nA metric with the unit % is stored as a number from 0 to 1.  If a metric "
                          "counts only some observations, reports say so when their share is small.\n");

    for (guint i = 0; metrics[i]; i++) {
        add_heading(page, metrics[i]->variant.name, &metrics[i]->variant);
        reference_metric_table(page, "", metrics[i]->names);
    }

    g_string_append(page, "\n"
                          "## Protocol-specific metrics\n");
    add_others(page, true);
    g_string_append(page, "\n"
                          "## Run time and injected failures\n");
    add_others(page, false);

    for (guint i = 0; models[i]; i++) {
        if (!models[i]->books && !(models[i]->metrics && models[i]->metrics->name))
            continue;
        g_autofree char *heading = g_strconcat("Communication model ", models[i]->variant.name, NULL);
        g_autofree char *prefix = g_strconcat(models[i]->books ? models[i]->books : "", "_", NULL);
        add_heading(page, heading, &models[i]->variant);
        reference_metric_table(page, "", models[i]->metrics);
        if (models[i]->books)
            reference_metric_table(page, prefix, accounting_metrics(models[i]));
    }
}
