/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The values and the caption of the figure `summary`. */
#include "figure/summary/chart.h"

#include "core/declared.h"
#include "report/overload.h"
#include "report/rounding.h"
#include "report/summary/summary.h"

enum {
    MAX_ROWS = 48,  /* more would not fit on a page */
    MAX_NAMED = 8,  /* a footnote names so many cells, and counts the others */
    LOG_RATIO = 20, /* on a linear axis, means that differ by more would hide the smaller ones */
};

static void chart_clear(SummaryChart *chart)
{
    g_clear_pointer(&chart->roles, plot_roles_free);
    g_clear_pointer(&chart->sheet, plot_sheet_free);
    for (int p = 0; p < SUMMARY_PANELS; p++)
        g_free(chart->panels[p].values);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(SummaryChart, chart_clear)

/* ---- values ---- */

static int first_varying_key(const Samples *samples)
{
    for (guint k = 0; k < samples->keys->len; k++)
        if (sweep_key(samples, k)->count > 1)
            return (int)k;
    return -1;
}

/* Selects all variants along the first swept key, with the other keys at their last values. */
static bool select_cells(SummaryChart *chart)
{
    Samples *samples = chart->samples;
    chart->key = first_varying_key(samples);
    bool swept = chart->key >= 0;
    chart->has_curves = swept && !plot_key_is_names(sweep_key(samples, (guint)chart->key));

    RoleRules rules = { .x = { swept ? (guint)chart->key : 0 },
                        .x_count = swept,
                        .x_names_rows = swept && !chart->has_curves,
                        .fix_others = true,
                        .most_curves = chart->has_curves ? PLOT_MOST_CURVES : MAX_ROWS,
                        .most_panels = MAX_ROWS,
                        .most_parts = MAX_ROWS };
    PlotAsk at_last_point = *chart->ask;
    at_last_point.point = samples->points->len;

    chart->roles = plot_roles(samples, &at_last_point, &rules);
    return chart->roles != NULL;
}

/* Results of early releases lack the first of these metrics. */
static const char *cost_metric(const Samples *samples)
{
    static const char *const costs[] = { "bytes_per_byte", "all_messages_per_delivery", "messages_per_delivery" };
    for (size_t i = 0; i < G_N_ELEMENTS(costs); i++)
        if (samples_find(samples->metrics, costs[i]) >= 0)
            return costs[i];
    return costs[0];
}

static const char *metric_of_panel(const Samples *samples, int panel)
{
    const char *const metrics[SUMMARY_PANELS] = { "delivery_ratio", "latency_p99_ms", cost_metric(samples) };
    return metrics[panel];
}

bool plot_summary_shows(const Samples *samples, const char *metric)
{
    for (int p = 0; p < SUMMARY_PANELS; p++)
        if (g_str_equal(metric, metric_of_panel(samples, p)))
            return true;
    return false;
}

static Estimate mean_of(const SummaryChart *chart, guint i, const char *metric)
{
    const PlotCell *cell = plot_cell(chart->roles, i);
    return samples_reported(chart->samples, cell->variant, cell->point, metric);
}

static PanelValue read_value(const SummaryChart *chart, const SummaryPanel *panel, guint i)
{
    Estimate mean = mean_of(chart, i, panel->metric);
    if (!isfinite(mean.value))
        return (PanelValue){ NAN, NAN, NAN, "–", false };

    double factor = panel->axis.scale.factor;
    g_autofree char *text = panel->axis.is_share ? rounded_percentage(mean.value) : rounded_number(mean.value * factor);
    PanelValue value = { .mean = mean.value * factor, .text = g_intern_string(text) };

    /* An interval around equal runs would suggest that they differ. */
    bool has_interval = isfinite(mean.low) && isfinite(mean.high) && mean.least < mean.most;
    value.low = has_interval ? fmax(mean.low * factor, 0) : value.mean;
    value.high = has_interval ? mean.high * factor : value.mean;
    if (panel->axis.is_share)
        value.high = fmin(value.high, 100);

    const MetricCases *cases = metric_cases(measure_find(panel->metric));
    value.hollow = cases && mean_of(chart, i, cases->share).value < cases->enough - 1e-12;
    return value;
}

static void fit_axis(const SummaryChart *chart, SummaryPanel *panel)
{
    Extent means = EXTENT_EMPTY;
    Extent intervals = EXTENT_EMPTY;
    for (guint i = 0; i < chart->roles->cells->len; i++) {
        extent_add(&means, panel->values[i].mean);
        extent_add(&intervals, panel->values[i].low);
        extent_add(&intervals, panel->values[i].high);
    }

    bool logarithmic = !panel->axis.is_share && means.least > 0 && means.most > LOG_RATIO * means.least;
    if (logarithmic && intervals.least < means.least / 2) {
        intervals.least = intervals.least_positive = means.least / 2;
        plot_sheet_explain(chart->sheet, "An interval that reaches the end of a logarithmic axis extends beyond it.");
    }

    if (intervals.least < intervals.most)
        axis_fit_marks(&panel->axis, &means, &intervals, logarithmic, chart->sheet, chart->samples);
    else /* there is no difference to magnify */
        axis_fit(&panel->axis, &intervals, false, chart->sheet, chart->samples);
    if (panel->axis.log)
        plot_sheet_explain(chart->sheet, "The %s axis is logarithmic.",
                           panel == &chart->panels[PANEL_LATENCY] ? "latency" : "cost");
}

static void read_panel(const SummaryChart *chart, SummaryPanel *panel, const char *metric)
{
    guint cells = chart->roles->cells->len;
    Extent means = EXTENT_EMPTY;
    for (guint i = 0; i < cells; i++)
        extent_add(&means, mean_of(chart, i, metric).value);

    double typical = measure_typical(metric, means.least_positive, means.most);
    panel->metric = metric;
    if (measure_is_share(metric))
        panel->axis = view_metric_axis(chart->samples, chart->ask, metric, typical, &chart->ask->y_axis);
    else
        panel->axis = axis_of_metric(metric, typical, &chart->ask->y_axis);

    panel->values = g_new(PanelValue, cells);
    for (guint i = 0; i < cells; i++)
        panel->values[i] = read_value(chart, panel, i);
    fit_axis(chart, panel);
}

static void set_x_axis(SummaryChart *chart)
{
    const SweepKey *key = sweep_key(chart->samples, (guint)chart->key);
    Extent places = EXTENT_EMPTY;
    for (guint i = 0; i < key->count; i++)
        extent_add(&places, key->values[i].at);

    chart->x = axis_of_key(key, &chart->ask->x_axis);
    axis_fit_key(&chart->x, &places, chart->sheet, chart->samples);
}

/* ---- caption and footnotes ---- */

/* "size: 1 MB" alone would not tell a reader that other sizes were simulated. */
static void mention_other_points(const SummaryChart *chart)
{
    guint points = chart->samples->points->len;
    guint selected = chart->key >= 0 ? sweep_key(chart->samples, (guint)chart->key)->count : points;
    if (selected == points)
        return;

    g_autofree char *fixed = chart->roles->where;
    chart->roles->where = g_strdup_printf("%s (only %u of the %u sweep points are shown)", fixed, selected, points);
}

static void describe(const SummaryChart *chart)
{
    const SummaryPanel *panels = chart->panels;
    const char *key = chart->key >= 0 ? sweep_key(chart->samples, (guint)chart->key)->heading : NULL;
    g_autoptr(GString) what = g_string_new(NULL);
    g_string_printf(what, "%s, 99th-percentile latency and %s", panels[PANEL_DELIVERY].axis.noun,
                    panels[PANEL_COST].axis.noun);
    if (!chart->has_curves && chart->samples->variants->len > 1)
        g_string_append(what, key ? " for each variant and sweep point" : " for each variant");

    view_describe(chart->sheet, what->str, chart->has_curves ? key : NULL, chart->roles, NULL);
}

/* Adds a sentence both below the figure and to its caption. */
static void add_footnote(const SummaryChart *chart, const char *sentence)
{
    plot_sheet_remark(chart->sheet, "%s", sentence);
    plot_sheet_explain(chart->sheet, "%s", sentence);
}

typedef bool CellTest(const Samples *samples, guint variant, guint point);

static bool is_cut_off(const Samples *samples, guint variant, guint point)
{
    return samples_named(samples, variant, point, "latency_p99_ms").cut;
}

/* Appends a cell to a list such as "tree at size = 1 MB; mesh at size = 100 kB, 1 MB".  `previous` is NULL for the first. */
static void append_cell(GString *list, const SummaryChart *chart, const PlotCell *cell, const PlotCell *previous)
{
    const Samples *samples = chart->samples;
    const char *value = chart->key >= 0 ? sweep_value(samples, cell->point, (guint)chart->key)->mark : NULL;
    if (value && previous && previous->variant == cell->variant) {
        g_string_append_printf(list, ", %s", value);
        return;
    }

    if (previous)
        g_string_append(list, "; ");
    if (samples->variants->len > 1)
        g_string_append_printf(list, "%s%s", samples_label(samples, cell->variant), value ? " " : "");
    if (value)
        g_string_append_printf(list, "at %s = %s", sweep_key(samples, (guint)chart->key)->heading, value);
}

/* Adds a footnote if the test applies to any cell.  It names these cells, unless they are all. */
static void add_caveat(const SummaryChart *chart, CellTest *applies, const char *caveat)
{
    g_autoptr(GString) list = g_string_new("");
    const PlotCell *previous = NULL;
    guint count = 0;
    for (guint i = 0; i < chart->roles->cells->len; i++) {
        const PlotCell *cell = plot_cell(chart->roles, i);
        if (!applies(chart->samples, cell->variant, cell->point) || ++count > MAX_NAMED)
            continue;

        append_cell(list, chart, cell, previous);
        previous = cell;
    }
    if (!count)
        return;

    if (count > MAX_NAMED)
        g_string_append_printf(list, "; and %u more", count - MAX_NAMED);
    bool is_general = count == chart->roles->cells->len;
    g_autofree char *sentence =
        is_general ? g_strdup_printf("%s.", caveat) : g_strdup_printf("%s (%s).", caveat, list->str);
    add_footnote(chart, sentence);
}

static void explain_marks(const SummaryChart *chart)
{
    bool hollow = false;
    bool missing = false;
    bool intervals = false;
    for (int p = 0; p < SUMMARY_PANELS; p++)
        for (guint i = 0; i < chart->roles->cells->len; i++) {
            const PanelValue *value = &chart->panels[p].values[i];
            hollow |= value->hollow;
            missing |= isnan(value->mean);
            intervals |= value->low < value->high;
        }

    if (hollow)
        add_footnote(chart, "Latency covers successful deliveries only; hollow marks indicate a delivery ratio below "
                            "99\u00a0%.");
    if (missing)
        add_footnote(chart, "A mark is missing where no run has a value.");
    add_caveat(chart, overload_of_row, "Overload makes the results depend on the run length");
    add_caveat(chart, is_cut_off, "Runs ended early, so delivery ratio and latency are lower bounds");

    const char *shape = chart->has_curves ? "bands" : "bars";
    view_statistics(chart->sheet, chart->samples, chart->panels[PANEL_DELIVERY].metric, intervals ? shape : NULL);
}

PlotSheet *plot_summary(Samples *samples, const PlotAsk *ask)
{
    g_auto(SummaryChart) chart = { .samples = samples, .ask = ask };
    if (!select_cells(&chart))
        return NULL;

    chart.sheet = plot_sheet_new("summary.gp", view_width(ask, true), 0, SUMMARY_DATA_HEADER);
    for (int p = 0; p < SUMMARY_PANELS; p++)
        read_panel(&chart, &chart.panels[p], metric_of_panel(samples, p));
    if (chart.has_curves)
        set_x_axis(&chart);

    mention_other_points(&chart);
    describe(&chart);
    explain_marks(&chart);
    summary_chart_place(&chart);
    return g_steal_pointer(&chart.sheet);
}

void plot_choice_summary(GPtrArray *requests, const Samples *samples)
{
    if (!isnan(plot_metric_extent(samples, metric_of_panel(samples, PANEL_DELIVERY)).most))
        plot_choice_add(requests, "summary", plot_summary, "", "");
}
