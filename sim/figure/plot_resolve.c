/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/plot_resolve.h"

#include <limits.h>

#include "report/stored/look_up.h"
#include "report/stored/query.h"

char **plot_resolve_name(Samples *samples, const char *name)
{
    g_autoptr(GStrvBuilder) names = g_strv_builder_new();
    g_autoptr(GArray) found = g_array_new(FALSE, FALSE, sizeof(guint));
    if (!look_up_metric(samples, name, found))
        g_strv_builder_add(names, name);

    for (guint i = 0; i < found->len; i++)
        g_strv_builder_add(names, samples_metric(samples, g_array_index(found, guint, i)));
    return g_strv_builder_end(names);
}

/* Returns an interned list that has entry number `origins[i]` in place i, between two `quote`s. */
static const char *repeated(char **entries, const GArray *origins, const char *quote)
{
    g_autoptr(GString) list = g_string_new("");
    for (guint i = 0; i < origins->len; i++) {
        const char *entry = entries[g_array_index(origins, guint, i)];
        g_string_append_printf(list, "%s%s%s%s", i ? ", " : "", quote, entry, quote);
    }
    return g_intern_string(list->str);
}

/* `origins` has, for each metric, the place of its name among the `written` ones. */
static void repeat_options(PlotAsk *ask, const GArray *origins, guint written)
{
    guint misses = ask->misses;
    ask->misses = 0;
    for (guint i = 0; i < MIN(origins->len, CHAR_BIT * sizeof misses); i++)
        ask->misses |= (misses >> g_array_index(origins, guint, i) & 1) << i;

    g_auto(GStrv) labels = look_labels(ask->y_labels ? ask->y_labels : "");
    if (g_strv_length(labels) == written)
        ask->y_labels = repeated(labels, origins, "`");

    g_auto(GStrv) ranges = parse_list(ask->y_ranges ? ask->y_ranges : "");
    if (g_strv_length(ranges) == written)
        ask->y_ranges = repeated(ranges, origins, "");
}

void plot_resolve_y(PlotAsk *ask, Samples *samples)
{
    g_auto(GStrv) written = parse_list(ask->y);
    g_autoptr(GString) list = g_string_new("");
    g_autoptr(GArray) origins = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint i = 0; written[i]; i++) {
        g_auto(GStrv) names = plot_resolve_name(samples, written[i]);
        for (char **name = names; *name; name++) {
            g_string_append_printf(list, "%s%s", list->len ? ", " : "", *name);
            g_array_append_val(origins, i);
        }
    }

    ask->y = g_intern_string(list->str);
    if (origins->len > g_strv_length(written))
        repeat_options(ask, origins, g_strv_length(written));
}

bool plot_resolve_x(PlotAsk *ask, Samples *samples, const char *section)
{
    bool misses;
    g_autofree char *of_runs = look_metric_of_runs(ask->x, &misses);
    const char *written = of_runs ? of_runs : ask->x;
    g_auto(GStrv) names = plot_resolve_name(samples, written);
    if (names[1]) {
        g_autofree char *list = g_strjoinv(", ", names);
        return query_fail(samples, SIM_ERROR_UNKNOWN, "[%s] x: each section has its own '%s'; write one of %s", section,
                          written, list);
    }

    g_autofree char *runs = g_strconcat(misses ? "runs(misses(" : "runs(", *names, misses ? "))" : ")", NULL);
    ask->x = g_intern_string(of_runs ? runs : *names);
    return true;
}
