/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The table of the metrics that the [plot] sections draw, as far as no other table has them. */
#include <string.h>

#include "core/metric_text.h"
#include "core/units.h"
#include "report/stored/look_up.h"
#include "report/stored/settings.h"
#include "report/summary/builder_private.h"
#include "scenario/ini.h"
#include "scenario/look.h"
#include "scenario/quantity.h"

/* The metric of a count is its value at the end, but a curve over time is drawn for its peak. */
static void add_peaks(const Samples *samples, const char *name, GArray *plotted)
{
    g_autofree char *count = measure_base(name);
    const char *section = strchr(name, '[');
    for (guint m = 0; m < samples->metrics->len; m++) {
        const char *metric = samples_metric(samples, m);
        if (g_strcmp0(metric_text(measure_find(metric), METRIC_PEAK_OF), count) == 0 &&
            (!section || g_str_has_suffix(metric, section)))
            g_array_append_val(plotted, m);
    }
}

/* Appends the indices (guint) of the metrics on the axes.  Other values, such as `time`, name no metric. */
static void add_metrics_of_plot(const Samples *samples, const Section *plot, GArray *plotted)
{
    const Entry *x = section_entry(plot, "x");
    const Entry *y = section_entry(plot, "y");
    g_auto(GStrv) names = look_metrics(y ? y->value : "", &(bool){ false });
    for (char **name = names; *name; name++) {
        (void)look_up_stored(samples, *name, plotted);
        if (x && g_str_equal(x->value, "time"))
            add_peaks(samples, *name, plotted);
    }
    if (!x)
        return;

    g_autofree char *argument = NULL;
    g_autofree char *function = parse_call(x->value, &argument);
    g_autofree char *of_runs = function ? look_metric_of_runs(argument, &(bool){ false }) : NULL;
    (void)look_up_stored(samples, of_runs ? of_runs : x->value, plotted);

    /* Of the values of nodes or links, no other table has the largest. */
    const Quantity *quantity = function ? quantity_find(argument) : NULL;
    if (quantity && quantity->most && (quantity->per == PER_NODE || quantity->per == PER_LINK))
        (void)look_up_stored(samples, quantity->most, plotted);
}

static bool is_in_a_table(const Summary *summary, const char *metric)
{
    FOR_POINTERS (const SummaryTable, table, summary->tables)
        if (columns_have(table->columns, metric))
            return true;
    return false;
}

void plotted_add_table(TableBuilder *builder)
{
    const Samples *samples = builder->samples;
    if (settings_of_experiment(samples, "answer"))
        return;

    g_autoptr(GArray) plotted = g_array_new(FALSE, FALSE, sizeof(guint));
    FOR_SECTIONS_OF (plot, settings_file(samples), "plot")
        add_metrics_of_plot(samples, plot, plotted);

    bool omits = false;
    for (guint i = 0; i < plotted->len; i++) {
        const char *metric = samples_metric(samples, g_array_index(plotted, guint, i));
        if (is_in_a_table(builder->summary, metric) || g_hash_table_contains(builder->shown, metric))
            continue;

        omits = builder->columns->len == MAX_PARTS;
        if (!omits)
            builder_add(builder, metric, COLUMN_INTERVALS);
    }

    SummaryTable *table = builder_end_table(builder, "plotted", "The metrics of the scenario's figures");
    if (omits)
        notes_on_omission(table->footnotes, "Some metrics are omitted.");
}
