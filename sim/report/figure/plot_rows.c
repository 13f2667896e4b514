/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Draws figures with one row per variant (means, differences or quartiles), and one metric against another. */
#include <math.h>
#include <string.h>

#include "report/figure/plot_private.h"
#include "scenario/metrics.h"

enum { MOST_ROWS = 12, MOST_VARIANTS = 16, SPACIOUS_ROWS = 6 };

/* One row of a figure that plots/rows.gp draws. */
typedef struct {
    const char *name;
    guint variant;
    double value, low, high, inner_low, inner_high;
    bool hollow;
} Row;

typedef struct {
    PlotSheet *sheet;
    guint y;                    /* position of the next row; the bottom row has the position 1 */
    bool interval;              /* true if at least one row has an interval */
    double least, most;         /* range that contains all values and intervals */
} Rows;

static Rows rows_new(guint rows, unsigned columns)
{
    PlotSheet *sheet = plot_sheet_new("rows.gp", columns, "row\ty\tvalue\tlow\thigh\tinner low\tinner high");
    plot_sheet_number(sheet, "height", 21 + (rows > SPACIOUS_ROWS ? 5 : 7) * rows);      /* height in mm */
    return (Rows){ .sheet = sheet, .y = rows, .least = NAN, .most = NAN };
}

static void add_row(Rows *rows, const Row *row, const char *words)
{
    double y = rows->y--;
    plot_sheet_block(rows->sheet);
    plot_sheet_row(rows->sheet, "snnnnnn", row->name, y, row->value, row->low, row->high, row->inner_low,
                   row->inner_high);
    plot_sheet_number(rows->sheet, "variant", row->hollow ? -1.0 - row->variant : row->variant + 1.0);
    plot_sheet_mark(rows->sheet, "ytick", row->name, y);
    plot_sheet_mark(rows->sheet, "mark", words, y);
    rows->interval = rows->interval || row->low < row->high;
    rows->least = fmin(rows->least, fmin(row->value, row->low));
    rows->most = fmax(rows->most, fmax(row->value, row->high));
}

/* ---- means ---- */

static PlotScale scale_of(const Samples *samples, guint metric)
{
    double least, most;
    samples_extremes(samples, metric, &least, &most);
    return plot_scale(samples_metric(samples, metric), fmax(fabs(least), fabs(most)));
}

/* Formats a mean as "45 ± 6", and a difference whose interval contains zero as "not significant".  Free it. */
static char *estimate_text(const PlotScale *scale, const Estimate *mean, bool is_difference)
{
    if (is_difference && mean->count > 1 && mean->low <= 0 && mean->high >= 0 && mean->high > mean->low)
        return g_strdup("not significant");
    g_autofree char *half = NULL, *number = measure_estimate(mean, scale->scale, &half);
    const char *digits = *number == '-' ? number + 1 : number;
    const char *sign = *number == '-' ? "−" : is_difference && mean->value > 0 ? "+" : "";
    return g_strdup_printf("%s%s%s%s", sign, digits, *half ? " " : "", half);
}

/* Adds a row with the mean of a metric.  Its confidence interval is not drawn below 0, because no metric is negative.
 * An interval of length 0 is not drawn at all. */
static void add_mean(Rows *rows, const PlotScale *scale, const char *name, guint variant, const Estimate *mean)
{
    double f = scale->scale.factor, low = mean->low < 0 && mean->value >= 0 ? 0 : mean->low * f, high = mean->high * f;
    if (low == high) low = high = NAN;
    g_autofree char *words = estimate_text(scale, mean, false);
    add_row(rows, &(Row){ name, variant, mean->value * f, low, high, NAN, NAN, false }, words);
}

/* In a figure of received messages, draws a line at the number of sent messages.  Draws no line if this number differs
 * between the rows, or if messages had several receivers. */
static void add_sent(const Rows *rows, const Samples *samples, const GArray *slices, const PlotScale *scale)
{
    double first = NAN;
    for (guint i = 0; i < slices->len; i++) {
        const PlotSlice *slice = &g_array_index(slices, PlotSlice, i);
        double sent = samples_value(samples, slice->variant, slice->point, "producer_sent");
        double taken = samples_value(samples, slice->variant, slice->point, "consumer_taken");
        double twice = samples_value(samples, slice->variant, slice->point, "consumer_duplicates");
        if ((i && sent != first) || taken - twice > sent) return;
        first = sent;
    }
    if (!(first > 0)) return;
    g_autofree char *number = measure_number(first, scale->scale), *words = g_strconcat("sent: ", number, NULL);
    plot_sheet_mark(rows->sheet, "wanted", words, first * scale->scale.factor);
}

PlotSheet *plot_variants(Samples *samples, const PlotAsk *ask)
{
    g_autofree char *where = NULL;
    int metric = plot_metric(samples, ask->y);
    g_autoptr(GArray) slices = metric < 0 ? NULL : plot_slices(samples, ask->at, NULL, MOST_VARIANTS, &where);
    if (!slices) return NULL;
    PlotScale scale = scale_of(samples, (guint)metric);
    Rows rows = rows_new(slices->len, ask->columns);
    for (guint i = 0; i < slices->len; i++) {
        const PlotSlice *slice = &g_array_index(slices, PlotSlice, i);
        Estimate mean = samples_mean(samples, slice->variant, slice->point, (guint)metric);
        add_mean(&rows, &scale, slice->name, i, &mean);
    }
    plot_scale_axis(rows.sheet, 'x', &scale, rows.least, rows.most, true);
    plot_sheet_text(rows.sheet, "xlabel", scale.title);
    plot_sheet_text(rows.sheet, "ylabel", where);
    plot_explain(rows.sheet, ask->about && *ask->about ? NULL : ask->y, "Mark", rows.interval ? "line" : NULL,
                 samples->replications);
    if (strcmp(ask->y, "consumer_taken") == 0) add_sent(&rows, samples, slices, &scale);
    return rows.sheet;
}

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
    if (found->len > MOST_VARIANTS) g_ptr_array_set_size(found, MOST_VARIANTS);
    return found;
}

PlotSheet *plot_sections(Samples *samples, const PlotAsk *ask)
{
    g_autoptr(GPtrArray) found = sections_of(samples, ask->y);
    if (!found->len)
        return query_fail(samples, SIM_ERROR_RESULT, "no run has a value of the metric '%s'", ask->y), NULL;
    Rows rows = rows_new(found->len, ask->columns);
    PlotScale scale = plot_scale(ask->y, 0);
    for (guint i = 0; i < found->len; i++) {
        Estimate mean = samples_mean(samples, 0, 0, (guint)samples_find(samples->metrics, found->pdata[i]));
        g_autofree char *name = measure_object(found->pdata[i]);
        add_mean(&rows, &scale, name, 0, &mean);
    }
    plot_scale_axis(rows.sheet, 'x', &scale, rows.least, rows.most, false);
    plot_sheet_text(rows.sheet, "xlabel", scale.title);
    if (!ask->about || !*ask->about) plot_explain(rows.sheet, ask->y, "Mark", NULL, 1);
    return rows.sheet;
}

/* ---- differences ---- */

/* The name of a row: the variant, the sweep point, or both, as needed to distinguish the rows.  Free the result. */
static char *row_name(const Samples *samples, guint variant, guint point, guint points)
{
    GString *name = g_string_new(samples->variants->len > 2 || points == 1 ? samples_variant(samples, variant) : "");
    for (guint key = 0; key < samples->keys->len && points > 1; key++) {
        g_autofree char *value = sweep_tick(sweep_key(samples, key), sweep_value(samples, point, key));
        g_string_append_printf(name, "%s%s", name->len ? ", " : "", value);
    }
    return g_string_free(name, FALSE);
}

/* Labels the sides left and right of zero, such as "mesh better" and "mesh worse". */
static void set_sides(PlotSheet *sheet, const Samples *samples, const char *name)
{
    static const char *const sides[] = { "less", "more" }, *const words[][2] = {
        [BETTER_NEITHER] = { "less", "more" }, [BETTER_HIGHER] = { "worse", "better" },
        [BETTER_LOWER] = { "better", "worse" },
    };
    const MetricName *metric = metric_find(name);
    bool two = samples->variants->len == 2;
    plot_sheet_number(sheet, "zero", 1);
    for (int i = 0; i < 2; i++) {
        const char *word = words[metric ? metric->better : BETTER_NEITHER][i];
        g_autofree char *text = g_strconcat(two ? samples_variant(samples, 1) : "", two ? " " : "", word, NULL);
        plot_sheet_text(sheet, sides[i], text);
    }
}

static void set_difference_labels(PlotSheet *sheet, Samples *samples, const PlotScale *scale, guint first,
                                  guint points)
{
    const char *base = samples_variant(samples, 0), *unit = scale->scale.unit;
    g_autofree char *marks = *unit ? g_strdup_printf("difference (%s)", unit) : g_strdup("difference");
    bool two = samples->variants->len == 2;
    g_autofree char *xlabel = two ? g_strdup_printf("%s minus %s, %s", samples_variant(samples, 1), base, scale->title)
                                  : g_strdup_printf("difference to %s, %s", base, scale->title);
    plot_sheet_text(sheet, "xlabel", xlabel);
    plot_sheet_text(sheet, "marks", marks);
    g_autofree char *setting = sweep_label(samples, first, G_MAXUINT, G_MAXUINT);
    plot_sheet_text(sheet, "ylabel", points > 1 && samples->keys->len ? sweep_key(samples, 0)->label : setting);
}

PlotSheet *plot_differences(Samples *samples, const PlotAsk *ask)
{
    int metric = plot_metric(samples, ask->y);
    if (metric < 0) return NULL;
    if (samples->variants->len < 2)
        return query_fail(samples, SIM_ERROR_RESULT, "a difference needs two variants; these results have one"), NULL;
    guint others = MIN(samples->variants->len, MOST_VARIANTS) - 1, points = samples->points->len;
    bool all = points * others <= MOST_ROWS && !(ask->at && *ask->at);
    int found = all ? 0 : plot_setting_find(samples, ask->at, NULL);
    if (found < 0) return NULL;
    guint first = (guint)found;
    if (!all) points = 1;
    PlotScale scale = scale_of(samples, (guint)metric);
    Rows rows = rows_new(points * others, ask->columns);
    for (guint v = 1; v <= others; v++)
        for (guint p = first; p < first + points; p++) {
            Estimate mean = samples_difference(samples, v, 0, p, (guint)metric).difference;
            g_autofree char *name = row_name(samples, v, p, points), *words = estimate_text(&scale, &mean, true);
            double f = scale.scale.factor;
            Row row = { name, v, mean.value * f, mean.low * f, mean.high * f, NAN, NAN,
                        mean.low <= 0 && mean.high >= 0 };
            add_row(&rows, &row, words);
        }
    double room = rows.most > rows.least ? 0.05 * (rows.most - rows.least) : 1;
    plot_sheet_x(rows.sheet, fmin(rows.least - room, 0) - room, fmax(rows.most + room, 0) + room, false);
    set_difference_labels(rows.sheet, samples, &scale, first, points);
    set_sides(rows.sheet, samples, ask->y);
    plot_explain(rows.sheet, ask->y, "Mark", "line", samples->replications);
    plot_sheet_explain(rows.sheet, "A hollow mark: the interval contains 0, so the difference is not significant.");
    return rows.sheet;
}

/* ---- quartiles ---- */

PlotSheet *plot_box(Samples *samples, const PlotAsk *ask)
{
    g_autofree char *where = NULL;
    g_autoptr(GArray) slices = plot_slices(samples, ask->at, NULL, MOST_VARIANTS, &where);
    if (!slices) return NULL;
    Rows rows = rows_new(slices->len, ask->columns);
    g_autoptr(PlotSheet) sheet = rows.sheet;
    PlotScale scale = plot_scale(ask->x, 0);
    for (guint i = 0; i < slices->len; i++) {
        const PlotSlice *slice = &g_array_index(slices, PlotSlice, i);
        g_autoptr(PlotHistogram) all = plot_histogram_read(samples, slice, ask->x);
        static const double shares[] = { 0.5, 0.05, 0.95, 0.25, 0.75 };
        double at[G_N_ELEMENTS(shares)];
        for (size_t k = 0; k < G_N_ELEMENTS(shares); k++) at[k] = plot_histogram_quantile(all, shares[k]);
        Row row = { slice->name, i, at[0], at[1], at[2], at[3], at[4], false };
        g_autofree char *words = measure_number(at[0], scale.scale);
        add_row(&rows, &row, words);
    }
    if (isnan(rows.most))
        return query_fail(samples, SIM_ERROR_RESULT, "no run recorded the histogram '%s'", ask->x), NULL;
    plot_scale_axis(sheet, 'x', &scale, 0, rows.most, false);
    g_autofree char *xlabel = g_strconcat(scale.title, ": median, middle 50 %, 90 %", NULL);
    plot_sheet_text(sheet, "xlabel", xlabel);
    plot_sheet_text(sheet, "ylabel", where);
    return g_steal_pointer(&sheet);
}

/* ---- one metric against another ---- */

PlotSheet *plot_tradeoff(Samples *samples, const PlotAsk *ask)
{
    const char *const names[] = { ask->x, ask->y };
    int x = plot_metric(samples, ask->x), y = plot_metric(samples, ask->y);
    if (x < 0 || y < 0) return NULL;
    PlotScale scales[] = { scale_of(samples, (guint)x), scale_of(samples, (guint)y) };
    double least[] = { NAN, NAN }, most[] = { NAN, NAN };
    PlotSheet *sheet = plot_sheet_new("tradeoff.gp", ask->columns, "variant\tx\ty");
    for (guint v = 0; v < MIN(samples->variants->len, MOST_VARIANTS); v++) {
        const char *name = samples_variant(samples, v);
        plot_sheet_block(sheet);
        plot_sheet_mark(sheet, "curve", name, v + 1.0);
        for (guint p = 0; p < samples->points->len; p++) {
            double at[] = { samples_mean(samples, v, p, (guint)x).value * scales[0].scale.factor,
                            samples_mean(samples, v, p, (guint)y).value * scales[1].scale.factor };
            if (isnan(at[0]) || isnan(at[1])) continue;
            plot_sheet_row(sheet, "snn", name, at[0], at[1]);
            for (int i = 0; i < 2; i++) least[i] = fmin(least[i], at[i]), most[i] = fmax(most[i], at[i]);
        }
    }
    for (int i = 0; i < 2; i++) {
        plot_scale_axis(sheet, "xy"[i], &scales[i], least[i], most[i], strcmp(names[i], "delivery_ratio") != 0);
        plot_sheet_text(sheet, i ? "ylabel" : "xlabel", scales[i].title);
    }
    return sheet;
}
