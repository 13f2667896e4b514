/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes the data of the replay on the HTML page, as JSON for report.js.
 *
 * { "variants": [{ "name", "about" }], "points": N,
 *   "axis": { "heading", "texts", "values", "log", "hidden", "names" },   the main swept key; null without a sweep
 *   "combos": [{ "name", "points": [point or -1, …] }],     one per combination of the other swept keys
 *   "references": [variant, …],                             those that the main key does not affect
 *   "start": point,                                         the setting that is shown first
 *   "shown", "metric", "runs", "dots": see page_metrics.c
 *   "drawn": [index, …],                                    which run the overlays show
 *   "worlds", "spreads": see page_spread.c, "charts": see page_chart.c }
 *
 * "drawn", "spreads" and "charts" have an entry for each variant at each point, with the index variant * points + point.
 */
#include <string.h>

#include "core/each.h"
#include "report/stored/comment.h"
#include "figure/plot_parts.h"
#include "report/setup/setup.h"
#include "report/stored/sweep_scope.h"
#include "web/page/page_private.h"

/* ---- variants ---- */

/* A variant is described by the comment above its section, or else by its line in the set-up. */
static void add_variants(JsonBuilder *json, const Samples *samples)
{
    g_autoptr(GPtrArray) lines = setup_variant_lines(samples);
    json_add(json, "variants: [");
    for (guint v = 0; v < samples->variants->len; v++) {
        g_autofree char *section = g_strconcat("variant ", samples_variant(samples, v), NULL);
        g_autofree char *comment = comment_above(samples->text, section);
        const char *line = v < lines->len ? lines->pdata[v] : "";
        json_add(json, "{ name: %s, about: %s }", samples_label(samples, v), *comment ? comment : line);
    }
    json_add(json, "]");
}

/* ---- settings ---- */

/* Describes the values of the keys k with is_named[k] at a sweep point: "4 neighbors per node".  Free the text. */
static char *combo_of(const Samples *samples, guint point, const bool *is_named)
{
    GString *name = g_string_new("");
    for (guint key = 0; key < samples->keys->len; key++) {
        g_autofree char *phrase = sweep_phrase_of(samples, point, key);
        if (is_named[key]) g_string_append_printf(name, "%s%s", name->len ? ", " : "", phrase);
    }
    return g_string_free(name, FALSE);
}

/* Selects the keys that vary beside `main`, and do not follow it.  Free the array. */
static bool *crossed_keys(const Samples *samples, guint main)
{
    g_autofree bool *leads = g_new0(bool, samples->keys->len);
    leads[main] = true;

    bool *is_crossed = g_new(bool, samples->keys->len);
    for (guint key = 0; key < samples->keys->len; key++)
        is_crossed[key] = key != main && sweep_key(samples, key)->count > 1 && !sweep_follows(samples, key, leads);
    return is_crossed;
}

static void add_combos(JsonBuilder *json, const Samples *samples, guint main, guint first, guint end)
{
    const SweepKey *axis = sweep_key(samples, main);
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GHashTable) points = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, g_free);    /* + 1; 0: none */
    g_autofree bool *is_crossed = crossed_keys(samples, main);
    for (guint p = 0; p < samples->points->len; p++) {
        g_autofree char *name = combo_of(samples, p, is_crossed);
        guint *own = g_hash_table_lookup(points, name);
        if (!own) {
            g_hash_table_insert(points, name, own = g_new0(guint, axis->count));
            g_ptr_array_add(names, g_steal_pointer(&name));
        }
        own[axis->places[p]] = p + 1;
    }
    for (guint c = 0; c < names->len; c++) {
        const guint *own = g_hash_table_lookup(points, names->pdata[c]);
        json_add(json, "{ name: %s, points: [", names->pdata[c]);
        for (guint i = first; i < end; i++) json_add(json, "%d", (int)own[i] - 1);
        json_add(json, "]}");
    }
}

/* Sets the first place on the axis of the main key that the page shows, and the place after the last. */
static void places_in_range(Samples *samples, const SweepKey *key, const AxisWish *wish, guint *first, guint *end)
{
    *first = 0, *end = key->count;
    if (!wish->range_key || !key->numeric || samples->error) return;
    PlotAxis axis = axis_of_key(key, wish);
    axis_span(&axis, 0, 1, false, &EXTENT_EMPTY, NULL, samples);
    guint from = 0, to = key->count;
    while (from < to && axis_share(&axis, key->values[from].at * axis.scale.factor) < -1e-9) from++;
    while (from < to && axis_share(&axis, key->values[to - 1].at * axis.scale.factor) > 1 + 1e-9) to--;
    if (from < to && !samples->error) *first = from, *end = to;
    g_clear_error(&samples->error);             /* the section of the figures reports it */
}

/* Adds the settings.  Sets shown[p] for each sweep point p that is on the axis. */
static void add_settings(JsonBuilder *json, Samples *samples, const PlotAsk *lead, bool *shown)
{
    int asked = sweep_find(samples, lead->x);
    guint main = (guint)MAX(asked >= 0 ? asked : plot_default_x(samples, &(PlotAsk){ 0 }), 0);
    const SweepKey *axis = samples->keys->len ? sweep_key(samples, main) : NULL;
    guint first = 0, end = 0;
    if (axis) places_in_range(samples, axis, asked >= 0 ? &lead->x_axis : &(AxisWish){ 0 }, &first, &end);
    for (guint p = 0; p < samples->points->len; p++)
        shown[p] = !axis || (axis->places[p] >= first && axis->places[p] < end);
    json_add(json, "axis:");
    if (axis) {
        json_add(json, "{ heading: %s, texts: [",
                 asked >= 0 && lead->x_axis.label ? lead->x_axis.label : axis->title);
        for (guint i = first; i < end; i++) json_add(json, "%s", plot_value_name(axis, &axis->values[i]));
        json_add(json, "], values: [");
        for (guint i = first; i < end; i++) json_add(json, "%f", axis->numeric ? axis->values[i].at : i);
        bool has_scale = asked >= 0 && lead->x_axis.scale;
        bool is_log = has_scale ? lead->x_axis.scale == AXIS_LOG && axis->values[first].at > 0 : axis->logarithmic;
        json_add(json, "], log: %d, hidden: %d, names: %d }", is_log, axis->count - (end - first),
                 plot_key_is_names(axis));
    } else json_builder_add_null_value(json);
    json_add(json, "references: [");
    for (guint v = 0; axis && v < samples->variants->len; v++)
        if (!sweep_concerns_variant(samples, v, main))
            json_add(json, "%d", v);
    json_add(json, "], combos: [");
    if (axis) add_combos(json, samples, main, first, end);
    json_add(json, "]");
}

/* Returns the first of the figures `asked` (PlotAsk *) that draws the leading metric as curves or rows, or an empty one. */
static const PlotAsk *figure_to_follow(const Page *page, const GPtrArray *asked)
{
    static const PlotAsk none = { .x = "" };
    const char *metric = samples_metric(page->samples, g_array_index(page->chosen, guint, 0));
    FOR_POINTERS (const PlotAsk, ask, asked)
        if ((ask->make == plot_sweep || ask->make == plot_variants) && strcmp(ask->y, metric) == 0 && !ask->misses)
            return ask;
    return &none;
}

char *page_data(const Page *page, bool *has_run)
{
    JsonBuilder *json = json_builder_new();
    json_add(json, "{");
    add_variants(json, page->samples);
    g_autoptr(GPtrArray) asked = g_ptr_array_new_with_free_func(g_free);
    plot_choice_asked(asked, page->samples);
    g_autofree bool *shown = g_new(bool, page->samples->points->len + 1);
    const PlotAsk *ask = figure_to_follow(page, asked);
    add_settings(json, page->samples, ask, shown);
    json_add(json, "points: %d, start: %d", page->samples->points->len, page->start);
    page_metric(json, page, ask, shown);
    *has_run = page_spreads(json, page);
    *has_run |= page_charts(json, page->samples);
    json_add(json, "}");
    g_autofree char *text = json_end(json);
    g_auto(GStrv) parts = g_strsplit(text, "<", -1);
    return g_strjoinv("\\u003c", parts);
}
