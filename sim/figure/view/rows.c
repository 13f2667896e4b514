/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/view/rows.h"

#include "report/summary/cell_text.h"
#include "report/stored/settings.h"
#include "scenario/ini.h"

#include <math.h>
#include <string.h>

enum { MOST_ROWS = 48 };

void rows_clear(Rows *rows)
{
    g_clear_pointer(&rows->roles, plot_roles_free);
    g_clear_pointer(&rows->sheet, plot_sheet_free);
    g_clear_pointer(&rows->owner, owner_free);
}

bool rows_begin(Rows *rows, Samples *samples, const PlotAsk *ask, RoleRules rules)
{
    rules.most_curves = rules.most_panels = rules.most_parts = MOST_ROWS;
    Owner *owner = owner_new();
    *rows = (Rows){ .samples = samples,
                    .ask = ask,
                    .roles = plot_roles(samples, ask, &rules),
                    .extent = EXTENT_EMPTY,
                    .frame = { .rows = owner_array(owner, FrameRow),
                               .guides = owner_array(owner, FrameGuide),
                               .form = ask->bars ? ROWS_BARS : ROWS_MARKS },
                    .owner = owner,
                    .sheet = view_sheet(ask, rows_sheet_new(view_width(ask, false), ask->height)) };
    return rows->roles != NULL;
}

const char *rows_keep(Rows *rows, char *text)
{
    return owner_take(rows->owner, text);
}

AxisWish rows_axis_options(Rows *rows, bool by_x)
{
    const AxisWish *own = by_x ? &rows->ask->x_axis : &rows->ask->y_axis;
    const AxisWish *other = by_x ? &rows->ask->y_axis : &rows->ask->x_axis;
    AxisWish wish = *own;
    if (!wish.range_key) {
        wish.range_key = other->range_key;
        wish.range = other->range;
    }
    if (!wish.scale)
        wish.scale = other->scale;

    view_label_rows(rows->roles, other->label);
    rows->frame.heading = other->label ? other->label : rows->roles->by;
    rows->frame.where = rows->roles->where;
    return wish;
}

GArray *rows_means(const Rows *rows)
{
    GArray *means = g_array_new(FALSE, FALSE, sizeof(Estimate));
    for (guint i = 0; i < rows->roles->cells->len; i++) {
        Estimate mean = plot_cell_mean(rows->samples, rows->roles, plot_cell(rows->roles, i));
        g_array_append_val(means, mean);
    }
    return means;
}

void rows_set_axis(Rows *rows, const GArray *means)
{
    Extent sizes = EXTENT_EMPTY;
    AxisWish wish = rows_axis_options(rows, false);
    for (guint i = 0; i < means->len; i++)
        extent_add(&sizes, fabs(g_array_index(means, Estimate, i).value));

    double typical = measure_typical(rows->roles->metrics[0], sizes.least_positive, sizes.most);
    rows->frame.axis = view_axis(rows->samples, rows->ask, rows->roles, typical, &wish);

    Scale of_table = cell_scale(rows->samples, rows->roles->metrics[0]);
    if (*of_table.unit && rows->ask->make == plot_differences) /* the rows print the numbers of `compare` */
        rows->frame.axis = axis_new(rows->frame.axis.noun, of_table, &wish);
}

static void add_title(Rows *rows, const char *title)
{
    FrameRow row = { .name = title };
    if (*title)
        g_array_append_val(rows->frame.rows, row);
}

void rows_add(Rows *rows, FrameRow row)
{
    g_array_append_val(rows->frame.rows, row);
    rows->interval = rows->interval || row.low < row.high;
    extent_add(&rows->extent, row.value);
    extent_add(&rows->extent, row.low);
    extent_add(&rows->extent, row.high);
}

FrameRow rows_start(Rows *rows, guint i)
{
    const PlotCell *cell = plot_cell(rows->roles, i);
    if (!i || cell->panel != plot_cell(rows->roles, i - 1)->panel)
        add_title(rows, rows->roles->titles->pdata[cell->panel]);
    return (FrameRow){ .name = rows->roles->names->pdata[cell->curve],
                       .inner_low = NAN,
                       .inner_high = NAN,
                       .paint = paint_of_variant(rows->samples, cell->row.variant) };
}

PlotSheet *rows_end(Rows *rows)
{
    marks_finish(rows->frame.guides, rows->ask, &rows->frame.axis, NULL, rows->sheet);
    axis_name_scale(&rows->frame.axis);
    rows_place(rows->sheet, &rows->frame);
    return g_steal_pointer(&rows->sheet);
}

/* ---- means ---- */

/* Adds a row with the mean of a metric.  Its confidence interval is not drawn below 0, unless a run is negative.
 * An interval of length 0, or around a lower bound, is not drawn at all. */
static void add_mean(Rows *rows, FrameRow row, const Estimate *mean)
{
    double f = rows->frame.axis.scale.factor;
    row.value = mean->value * f;
    row.stored = 100 - row.value;
    row.low = mean->low < 0 && mean->value >= 0 && !(mean->least < 0) ? 0 : mean->low * f;
    row.high = rows->frame.axis.is_share && mean->value <= 1 && mean->high > 1 ? 100 : mean->high * f;
    row.bound = mean->cut;
    if (row.low == row.high || row.bound)
        row.low = row.high = NAN;
    if (row.bound && !rows->frame.axis.is_share)
        extent_add(&rows->extent, FRAME_BOUND_ROOM * row.value);

    row.words = row.words ? row.words : "";
    rows_add(rows, row);
}

static PartialSymbol partial_symbol(const Rows *rows)
{
    return rows->ask->bars ? PARTIAL_STAR : PARTIAL_HOLLOW;
}

static bool mark_partial(const Rows *rows, const PlotCell *cell, const char *metric)
{
    return view_mark_partial(rows->sheet, partial_symbol(rows), rows->samples, cell, metric);
}

/* Sets the ends of the axis, and writes the `means` of the rows. */
static void finish_means(Rows *rows, const GArray *means, bool prefers_log)
{
    PlotAxis *axis = &rows->frame.axis;
    const Estimate *mean = (const Estimate *)(void *)means->data;
    Extent values = EXTENT_EMPTY;
    for (guint i = 0; i < means->len; i++)
        extent_add(&values, mean[i].value * axis->scale.factor);

    for (char **metric = rows->roles->metrics; *metric; metric++) {
        view_caveat(rows->sheet, rows->roles, *metric);
        view_remark_departures(rows->sheet, partial_symbol(rows), rows->roles, *metric);
    }
    view_statistics(rows->sheet, view_runs(rows->roles, rows->roles->metrics[0]),
                    rows->interval ? "horizontal lines" : NULL);

    marks_add(rows->frame.guides, rows->samples, rows->ask, rows->ask->y, axis, true, &rows->extent);
    if (rows->ask->bars)
        axis_fit_bars(axis, &rows->extent, rows->sheet, rows->samples);
    else
        axis_fit_marks(axis, &values, &rows->extent, prefers_log, rows->sheet, rows->samples);
    view_describe(rows->sheet, axis->noun, NULL, rows->roles, axis->missed ? NULL : view_only_metric(rows->roles));
    view_explain_stream(rows->sheet, rows->roles);

    FOR_ITEMS (FrameRow, row, rows->frame.rows) {
        if (!row->words)
            continue;

        /* The line shows the interval. */
        Estimate alone = { .value = mean++->value, .low = NAN, .high = NAN, .cut = row->bound };
        if (!*row->words)
            row->words = rows_keep(rows, view_number_on(axis, &alone));
        if (row->hollow && rows->ask->bars)
            row->words = rows_keep(rows, g_strconcat(row->words, "*", NULL));
    }
}

/* In a figure of received messages, draws a line at the number of sent messages.  Draws no line if this number differs
 * between the rows, or if messages had several receivers. */
static void add_sent(Rows *rows)
{
    double first = NAN;
    for (guint i = 0; i < rows->roles->cells->len; i++) {
        const PlotCell *cell = plot_cell(rows->roles, i);
        double sent = samples_value(rows->samples, cell->row, "producer_sent");
        double taken = samples_value(rows->samples, cell->row, "consumer_taken");
        double twice = samples_value(rows->samples, cell->row, "consumer_duplicates");
        if ((i && sent != first) || taken - twice > sent)
            return;
        first = sent;
    }
    if (!(first > 0))
        return;

    g_autofree char *number = value_text(first, rows->frame.axis.scale);
    FrameGuide sent = { .at = first * rows->frame.axis.scale.factor,
                        .vertical = true,
                        .asked = true,
                        .word = "sent",
                        .text = rows_keep(rows, g_strconcat("sent: ", number, NULL)) };
    g_array_append_val(rows->frame.guides, sent);
}

static PlotSheet *draw_means(Rows *rows)
{
    PlotSheet *stacked = rows->ask->bars ? rows_of_parts(rows) : NULL;
    if (stacked)
        return stacked;

    g_autoptr(GArray) means = rows_means(rows), shares = g_array_new(FALSE, FALSE, sizeof(double));
    rows_set_axis(rows, means);
    for (guint i = 0; i < means->len; i++)
        g_array_append_val(shares, g_array_index(means, Estimate, i).value);
    if (!rows->ask->bars)
        view_show_missed(&rows->frame.axis, rows->roles, shares);

    for (guint i = 0; i < means->len; i++) {
        Estimate *mean = &g_array_index(means, Estimate, i);
        FrameRow row = rows_start(rows, i);
        const PlotCell *cell = plot_cell(rows->roles, i);
        row.words = plot_cell_judge(rows->samples, cell, rows->roles->metrics[cell->y]).missing;
        row.printed = row.words ? row.words : view_quantity(rows->roles->metrics[cell->y], mean);
        if (isnan(mean->value))
            row.words = cell_why_empty(rows->samples, cell->row, plot_cell_metric(rows->roles, cell));
        row.hollow = mark_partial(rows, cell, rows->roles->metrics[cell->y]);
        *mean = axis_estimate(&rows->frame.axis, *mean);
        add_mean(rows, row, mean);
    }

    if (strcmp(rows->ask->y, "consumer_taken") == 0 && marks_are_automatic(rows->ask))
        add_sent(rows);

    finish_means(rows, means, rows->extent.most > VIEW_LOG_SCALE_RATIO * rows->extent.least);
    return rows_end(rows);
}

PlotSheet *plot_variants(Samples *samples, const PlotAsk *ask)
{
    RoleRules rules = { .of_metrics = true, .all_nodes = true };
    g_auto(Rows) rows = { 0 };
    return view_has_metrics(samples, ask) && rows_begin(&rows, samples, ask, rules) ? draw_means(&rows) : NULL;
}

PlotSheet *plot_names_of_key(Samples *samples, const PlotAsk *ask, guint key)
{
    g_auto(GStrv) names = parse_list(ask->y);
    RoleRules rules = { .x = { key },
                        .x_count = 1,
                        .x_names_rows = true,
                        .all = true,
                        .of_metrics = true,
                        .all_nodes = true,
                        .worst_first = plot_key_lists_targets(sweep_key(samples, key)) ? *names : NULL };
    g_auto(Rows) rows = { 0 };
    return rows_begin(&rows, samples, ask, rules) ? draw_means(&rows) : NULL;
}

/* ---- sections ---- */

/* Returns the names of all metrics that are `y` with a suffix, such as consumer_taken[reader].  They are sorted like
 * the sections that the suffixes name; other suffixes come last. */
static GPtrArray *sections_of(Samples *samples, const char *y)
{
    GPtrArray *found = g_ptr_array_new_with_free_func(g_free);
    g_autofree char *start = g_strconcat(y, "[", NULL);
    const GPtrArray *sections = settings_shared(samples, NULL)->sections;
    g_auto(GStrv) names = plot_names(samples, "metric");

    FOR_POINTERS (const Section, section, sections) {
        g_autofree char *metric = g_strdup_printf("%s%s]", start, section->name ? section->name : "");
        if (samples_find(samples->metrics, metric) >= 0 && samples_find(found, metric) < 0)
            g_ptr_array_add(found, g_steal_pointer(&metric));
    }

    for (char **name = names; *name; name++)
        if (g_str_has_prefix(*name, start) && samples_find(found, *name) < 0)
            g_ptr_array_add(found, g_strdup(*name));
    return found;
}

PlotSheet *plot_sections(Samples *samples, const PlotAsk *ask)
{
    if (g_strcmp0(ask->curves, "sets") == 0 || g_strcmp0(ask->panels, "sets") == 0)
        return plot_variants(samples, ask);

    g_autoptr(GPtrArray) found = sections_of(samples, ask->y);
    if (!found->len) {
        query_fail(samples, SIM_ERROR_RESULT, "no run has a value of the metric '%s'", ask->y);
        return NULL;
    }

    g_auto(Rows) rows = { 0 };
    if (!rows_begin(&rows, samples, ask, (RoleRules){ .of_metrics = true }))
        return NULL;

    guint all = rows.roles->cells->len * found->len, shown = MIN(all, MOST_ROWS);
    g_autoptr(GArray) means = g_array_new(FALSE, FALSE, sizeof(Estimate));
    for (guint i = 0; i < shown; i++) {
        const PlotCell *cell = plot_cell(rows.roles, i / found->len);
        Estimate mean = plot_cell_judge(samples, cell, found->pdata[i % found->len]).estimate;
        g_array_append_val(means, mean);
    }
    rows_set_axis(&rows, means);

    for (guint i = 0; i < shown; i++) {
        const PlotCell *cell = plot_cell(rows.roles, i / found->len);
        Estimate *mean = &g_array_index(means, Estimate, i);
        *mean = axis_estimate(&rows.frame.axis, *mean);
        if (i % found->len == 0)
            add_title(&rows, rows_keep(&rows, plot_picture_name(rows.roles, cell)));
        add_mean(&rows,
                 (FrameRow){ .name = rows_keep(&rows, measure_object(found->pdata[i % found->len])),
                             .hollow = mark_partial(&rows, cell, found->pdata[i % found->len]),
                             .inner_low = NAN,
                             .inner_high = NAN,
                             .paint = paint_of_variant(samples, cell->row.variant) },
                 mean);
    }

    if (shown < all)
        g_string_printf(rows.roles->omitted, "Only the first %u of %u rows are shown.", shown, all);
    finish_means(&rows, means, false);
    return rows_end(&rows);
}
