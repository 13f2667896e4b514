/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws figures with one row per variant, setting or section: means, differences or quartiles. */
#include <math.h>
#include <string.h>

#include "report/comparison.h"
#include "report/figure/plot_parts.h"
#include "report/frame/rows.h"

enum { MOST_ROWS = 48, FEW_ROWS = 12 };

typedef struct {
    Samples *samples;
    const PlotAsk *ask;
    PlotRoles *roles;
    PlotSheet *sheet;
    FrameRows frame;
    GPtrArray *texts;           /* owns the texts of `frame` */
    Extent extent;              /* of all values and intervals */
    bool interval;              /* at least one row has an interval */
} Rows;

static void rows_clear(Rows *rows)
{
    g_clear_pointer(&rows->roles, plot_roles_free);
    g_clear_pointer(&rows->sheet, plot_sheet_free);
    g_clear_pointer(&rows->frame.rows, g_array_unref);
    g_clear_pointer(&rows->texts, g_ptr_array_unref);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Rows, rows_clear)

static bool rows_begin(Rows *rows, Samples *samples, const PlotAsk *ask, RoleRules rules)
{
    rules.most_curves = rules.most_panels = rules.most_parts = MOST_ROWS;
    *rows = (Rows){ .samples = samples, .ask = ask, .roles = plot_roles(samples, ask, &rules), .extent = EXTENT_EMPTY,
                    .frame.rows = g_array_new(FALSE, FALSE, sizeof(FrameRow)),
                    .texts = g_ptr_array_new_with_free_func(g_free) };
    rows->sheet = plot_sheet_new("rows.gp", ask->width > 0 ? ask->width : PLOT_ONE_COLUMN, ask->height,
                                 "row\ty\tvalue\tlow\thigh\tinner low\tinner high");
    return rows->roles != NULL;
}

static const char *keep(Rows *rows, char *text) { return g_ptr_array_add(rows->texts, text), text; }

/* Sets the axis of the values.  They are drawn from left to right, although the key `y` names them; so the range and
 * the scale of either axis apply.  `by_x` is true if the key `x` names them. */
static void set_axis(Rows *rows, const char *name, double most, bool by_x)
{
    const AxisWish *own = by_x ? &rows->ask->x_axis : &rows->ask->y_axis;
    const AxisWish *other = by_x ? &rows->ask->y_axis : &rows->ask->x_axis;
    AxisWish wish = *own;
    if (!wish.range_key) wish.range_key = other->range_key, wish.range = other->range;
    if (!wish.scale) wish.scale = other->scale;
    rows->frame.axis = (by_x ? plot_histogram_axis : axis_of_metric)(name, most, &wish);
    rows->frame.heading = other->label ? other->label : rows->roles->by;
    rows->frame.where = rows->roles->where;
}

/* Returns the mean of the metric for each cell (an array of Estimate). */
static GArray *means_of(const Rows *rows, guint metric)
{
    GArray *means = g_array_new(FALSE, FALSE, sizeof(Estimate));
    for (guint i = 0; i < rows->roles->cells->len; i++) {
        const PlotCell *cell = plot_cell(rows->roles, i);
        Estimate mean = samples_mean(rows->samples, cell->variant, cell->point, metric);
        g_array_append_val(means, mean);
    }
    return means;
}

static void set_metric_axis(Rows *rows, const char *metric, const GArray *means)
{
    Extent sizes = EXTENT_EMPTY;
    for (guint i = 0; i < means->len; i++) extent_add(&sizes, fabs(g_array_index(means, Estimate, i).value));
    set_axis(rows, metric, measure_typical(metric, sizes.least_positive, sizes.most), false);
}

static void add_title(Rows *rows, const char *title)
{
    FrameRow row = { .name = title };
    if (*title) g_array_append_val(rows->frame.rows, row);
}

static void add_row(Rows *rows, FrameRow row)
{
    g_array_append_val(rows->frame.rows, row);
    rows->interval = rows->interval || row.low < row.high;
    extent_add(&rows->extent, row.value);
    extent_add(&rows->extent, row.low);
    extent_add(&rows->extent, row.high);
}

/* Starts the row of cell number `i`, after the title of its group if it is the first of the group. */
static FrameRow row_of(Rows *rows, guint i)
{
    const PlotCell *cell = plot_cell(rows->roles, i);
    if (!i || cell->panel != plot_cell(rows->roles, i - 1)->panel)
        add_title(rows, rows->roles->titles->pdata[cell->panel]);
    return (FrameRow){ .name = rows->roles->names->pdata[cell->curve], .inner_low = NAN, .inner_high = NAN,
                       .paint = paint_of_variant(rows->samples, cell->variant) };
}

static PlotSheet *rows_end(Rows *rows)
{
    plot_describe(rows->sheet, rows->frame.axis.title, NULL, rows->roles);
    rows_place(rows->sheet, &rows->frame);
    return g_steal_pointer(&rows->sheet);
}

/* ---- means ---- */

/* Formats a mean as "45 ± 6".  Free the text. */
static char *estimate_text(const PlotAxis *axis, const Estimate *mean, int places, bool is_difference)
{
    Scale scale = axis->missed ? (Scale){ axis->scale.factor, "", false } : axis->scale;    /* "0.02", not "<0.1" */
    g_autofree char *half = NULL, *number = measure_aligned(mean, scale, axis->missed ? -1 : places, &half);
    const char *digits = *number == '-' ? number + 1 : number;
    const char *sign = *number == '-' ? "−" : is_difference && mean->value > 0 ? "+" : "";
    return g_strdup_printf("%s%s%s%s", sign, digits, *half ? " " : "", half);
}

/* Adds a row with the mean of a metric.  Its confidence interval is not drawn below 0, unless a run is negative.
 * An interval of length 0 is not drawn at all. */
static void add_mean(Rows *rows, FrameRow row, const Estimate *mean)
{
    double f = rows->frame.axis.scale.factor;
    row.value = mean->value * f;
    row.low = mean->low < 0 && mean->value >= 0 && !(mean->least < 0) ? 0 : mean->low * f;
    row.high = rows->frame.axis.is_share && mean->value <= 1 && mean->high > 1 ? 100 : mean->high * f;
    if (row.low == row.high) row.low = row.high = NAN;
    row.words = "";
    add_row(rows, row);
}

/* Sets the ends of the axis, and writes the `means` of the rows with the same decimal places. */
static void finish_means(Rows *rows, const GArray *means, bool prefers_log)
{
    PlotAxis *axis = &rows->frame.axis;
    const Estimate *mean = (const Estimate *)(void *)means->data;
    Extent values = EXTENT_EMPTY;
    for (guint i = 0; i < means->len; i++) extent_add(&values, mean[i].value * axis->scale.factor);
    plot_explain(rows->sheet, rows->samples, rows->ask->y, "Mark", rows->interval ? "line" : NULL);
    axis_fit_marks(axis, &values, &rows->extent, prefers_log, rows->sheet, rows->samples);
    int places = MAX(measure_places(mean, means->len, axis->scale), values.most > values.least ? axis_places(axis) : 0);
    for (guint i = 0; i < rows->frame.rows->len; i++) {
        FrameRow *row = &g_array_index(rows->frame.rows, FrameRow, i);
        if (row->words) row->words = keep(rows, estimate_text(axis, mean++, places, false));
    }
}

/* In a figure of received messages, draws a line at the number of sent messages.  Draws no line if this number differs
 * between the rows, or if messages had several receivers. */
static void add_sent(Rows *rows)
{
    double first = NAN;
    for (guint i = 0; i < rows->roles->cells->len; i++) {
        const PlotCell *cell = plot_cell(rows->roles, i);
        double sent = samples_value(rows->samples, cell->variant, cell->point, "producer_sent");
        double taken = samples_value(rows->samples, cell->variant, cell->point, "consumer_taken");
        double twice = samples_value(rows->samples, cell->variant, cell->point, "consumer_duplicates");
        if ((i && sent != first) || taken - twice > sent) return;
        first = sent;
    }
    if (!(first > 0)) return;
    g_autofree char *number = measure_number(first, rows->frame.axis.scale);
    rows->frame.wanted = keep(rows, g_strconcat("sent: ", number, NULL));
    rows->frame.wanted_at = first * rows->frame.axis.scale.factor;
    if (!rows->frame.axis.wish.range_key) extent_add(&rows->extent, rows->frame.wanted_at);
}

static PlotSheet *draw_means(Rows *rows, guint metric)
{
    g_autoptr(GArray) means = means_of(rows, metric), shares = g_array_new(FALSE, FALSE, sizeof(double));
    set_metric_axis(rows, rows->ask->y, means);
    for (guint i = 0; i < means->len; i++) g_array_append_val(shares, g_array_index(means, Estimate, i).value);
    axis_show_missed(&rows->frame.axis, rows->ask->y, shares);
    for (guint i = 0; i < means->len; i++) {
        Estimate *mean = &g_array_index(means, Estimate, i);
        *mean = axis_estimate(&rows->frame.axis, *mean);
        add_mean(rows, row_of(rows, i), mean);
    }
    if (strcmp(rows->ask->y, "consumer_taken") == 0) add_sent(rows);
    finish_means(rows, means, rows->extent.most > 20 * rows->extent.least);
    return rows_end(rows);
}

PlotSheet *plot_variants(Samples *samples, const PlotAsk *ask)
{
    int metric = plot_metric(samples, ask->y);
    g_auto(Rows) rows = { 0 };
    return metric >= 0 && rows_begin(&rows, samples, ask, (RoleRules){ 0 }) ? draw_means(&rows, (guint)metric) : NULL;
}

PlotSheet *plot_names_of_key(Samples *samples, const PlotAsk *ask, guint key)
{
    int metric = plot_metric(samples, ask->y);
    RoleRules rules = { .x = { key }, .x_count = 1, .x_names_rows = true, .all = true,
                        .worst_first = plot_key_is_nodes(sweep_key(samples, key)) ? ask->y : NULL };
    g_auto(Rows) rows = { 0 };
    return metric >= 0 && rows_begin(&rows, samples, ask, rules) ? draw_means(&rows, (guint)metric) : NULL;
}

/* ---- sections ---- */

/* Returns the names of all metrics that are `y` with a suffix, such as consumer_taken[reader].  They are sorted like
 * the sections that the suffixes name; other suffixes come last. */
static GPtrArray *sections_of(Samples *samples, const char *y)
{
    GPtrArray *found = g_ptr_array_new_with_free_func(g_free);
    g_autofree char *start = g_strconcat(y, "[", NULL);
    g_auto(GStrv) sections = g_key_file_get_groups(samples->scenario, NULL), names = plot_names(samples, "metric");
    for (char **section = sections; *section; section++) {
        const char *name = strchr(*section, ' ');
        g_autofree char *metric = g_strdup_printf("%s%s]", start, name ? name + 1 : "");
        bool new = samples_find(samples->metrics, metric) >= 0 && samples_find(found, metric) < 0;
        if (new) g_ptr_array_add(found, g_steal_pointer(&metric));
    }
    for (char **name = names; *name; name++)
        if (g_str_has_prefix(*name, start) && samples_find(found, *name) < 0) g_ptr_array_add(found, g_strdup(*name));
    return found;
}

PlotSheet *plot_sections(Samples *samples, const PlotAsk *ask)
{
    g_autoptr(GPtrArray) found = sections_of(samples, ask->y);
    if (!found->len)
        return query_fail(samples, SIM_ERROR_RESULT, "no run has a value of the metric '%s'", ask->y), NULL;
    g_auto(Rows) rows = { 0 };
    if (!rows_begin(&rows, samples, ask, (RoleRules){ 0 })) return NULL;
    guint all = rows.roles->cells->len * found->len, shown = MIN(all, MOST_ROWS);
    g_autoptr(GArray) means = g_array_new(FALSE, FALSE, sizeof(Estimate));
    for (guint i = 0; i < shown; i++) {
        const PlotCell *cell = plot_cell(rows.roles, i / found->len);
        Estimate mean = samples_named(samples, cell->variant, cell->point, found->pdata[i % found->len]);
        g_array_append_val(means, mean);
    }
    set_metric_axis(&rows, ask->y, means);
    for (guint i = 0; i < shown; i++) {
        const PlotCell *cell = plot_cell(rows.roles, i / found->len);
        if (i % found->len == 0) add_title(&rows, keep(&rows, plot_picture_name(rows.roles, cell)));
        add_mean(&rows, (FrameRow){ .name = keep(&rows, measure_object(found->pdata[i % found->len])), .inner_low = NAN,
                                    .inner_high = NAN, .paint = paint_of_variant(samples, cell->variant) },
                 &g_array_index(means, Estimate, i));
    }
    if (shown < all) g_string_printf(rows.roles->omitted, "Only the first %u of %u rows are shown.", shown, all);
    finish_means(&rows, means, false);
    return rows_end(&rows);
}

/* ---- differences ---- */

/* Names the axis, and the sides left and right of zero, such as "mesh better" and "mesh worse". */
static void name_difference(Rows *rows)
{
    static const char *const words[][2] = {
        [BETTER_NEITHER] = { "less", "more" }, [BETTER_HIGHER] = { "worse", "better" },
        [BETTER_LOWER] = { "better", "worse" },
    };
    const PlotRoles *roles = rows->roles;
    const MetricName *metric = measure_find(rows->ask->y);
    guint variant = plot_cell(roles, 0)->variant;
    bool two = true;
    for (guint i = 0; i < roles->cells->len; i++) two = two && plot_cell(roles, i)->variant == variant;
    const char *base = samples_label(rows->samples, roles->first), *other = samples_label(rows->samples, variant);
    for (int i = 0; i < 2; i++)
        rows->frame.sides[i] = keep(rows, g_strconcat(two ? other : "", two ? " " : "",
                                                      words[metric ? metric->better : BETTER_NEITHER][i], NULL));
    PlotAxis *axis = &rows->frame.axis;
    if (!axis->wish.label)
        axis->title = keep(rows, two ? g_strdup_printf("%s minus %s, %s", other, base, axis->title)
                                     : g_strdup_printf("difference to %s, %s", base, axis->title));
}

PlotSheet *plot_differences(Samples *samples, const PlotAsk *ask)
{
    int metric = plot_metric(samples, ask->y);
    guint points = samples->points->len, tests = points * (samples->variants->len - 1);
    RoleRules rules = { .without_first = true, .all = tests <= FEW_ROWS };
    g_auto(Rows) rows = { 0 };
    if (metric < 0 || !rows_begin(&rows, samples, ask, rules)) return NULL;
    g_autoptr(GArray) means = means_of(&rows, (guint)metric);
    set_metric_axis(&rows, ask->y, means);
    g_autofree Finding *findings = comparison_findings(samples, rows.roles->first, (guint)metric);
    bool corrected = false;             /* an interval without 0 is not significant, which needs a word */
    for (guint i = 0; i < rows.roles->cells->len; i++) {
        const PlotCell *cell = plot_cell(rows.roles, i);
        const Finding *finding = &findings[cell->variant * points + cell->point];
        Estimate mean = digits_scaled(finding->paired.difference, rows.frame.axis.scale.factor);
        FrameRow row = row_of(&rows, i);
        row.value = mean.value, row.low = mean.low, row.high = mean.high;
        row.hollow = finding_kind(finding) != FINDING_DIFFERENT;
        row.words = finding_kind(finding) == FINDING_UNCLEAR ? "not significant"
                    : keep(&rows, estimate_text(&rows.frame.axis, &finding->paired.difference, -1, true));
        corrected = corrected || (finding_kind(finding) == FINDING_UNCLEAR && mean.low * mean.high > 0);
        add_row(&rows, row);
    }
    name_difference(&rows);
    plot_explain(rows.sheet, samples, ask->y, "Mark", "line");
    plot_sheet_explain(rows.sheet, "A hollow mark: the difference is not significant at the 5\u00a0%% level.");
    if (tests > 1)
        plot_sheet_explain(rows.sheet, "The test has Holm's correction for %u comparisons; the intervals do not.",
                           tests);
    if (corrected)
        g_string_append_printf(rows.sheet->omitted, "%sSignificance is corrected for %u comparisons.",
                               rows.sheet->omitted->len ? " " : "", tests);
    double least = fmin(rows.extent.least, 0), most = fmax(rows.extent.most, 0);
    double room = most > least ? 0.08 * (most - least) : 1;
    axis_span(&rows.frame.axis, least - room, most + room, false, &rows.extent, rows.sheet, samples);
    return rows_end(&rows);
}

/* ---- quartiles ---- */

PlotSheet *plot_box(Samples *samples, const PlotAsk *ask)
{
    g_auto(Rows) rows = { 0 };
    if (!rows_begin(&rows, samples, ask, (RoleRules){ 0 })) return NULL;
    set_axis(&rows, ask->x, 0, true);
    Scale scale = rows.frame.axis.scale;
    for (guint i = 0; i < rows.roles->cells->len; i++) {
        g_autoptr(PlotHistogram) all = plot_histogram_read(samples, plot_cell(rows.roles, i), ask->x);
        FrameRow row = row_of(&rows, i);
        row.words = keep(&rows, measure_number(plot_histogram_quantile(all, 0.5), scale));
        row.value = scale.factor * plot_histogram_quantile(all, 0.5);
        row.low = scale.factor * plot_histogram_quantile(all, 0.05);
        row.high = scale.factor * plot_histogram_quantile(all, 0.95);
        row.inner_low = scale.factor * plot_histogram_quantile(all, 0.25);
        row.inner_high = scale.factor * plot_histogram_quantile(all, 0.75);
        add_row(&rows, row);
    }
    if (isnan(rows.extent.most))
        return query_fail(samples, SIM_ERROR_RESULT, "no run recorded the histogram '%s'", ask->x), NULL;
    PlotAxis *axis = &rows.frame.axis;
    if (!axis->wish.label) axis->title = keep(&rows, g_strconcat(axis->title, ": median, middle 50 %, 90 %", NULL));
    plot_sheet_explain(rows.sheet, "Mark: median of all runs together; thick line: the middle half of the values; thin "
                                   "line: the middle 90\u00a0%%.");
    axis_fit(axis, &rows.extent, false, rows.sheet, samples);
    return rows_end(&rows);
}
