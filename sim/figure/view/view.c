/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/view/view.h"

#include <string.h>

#include "core/intern.h"
#include "core/metric_text.h"
#include "core/strv.h"
#include "figure/view/formulas.h"
#include "report/stored/account.h"
#include "report/stored/headline.h"
#include "report/stored/settings.h"
#include "report/stored/work.h"
#include "report/summary/cell_text.h"

PlotSheet *view_sheet(const PlotAsk *ask, PlotSheet *fresh)
{
    if (!ask->above)
        return fresh;
    plot_sheet_free(fresh);
    ask->above->height = ask->height;
    return plot_sheet_continue(ask->above);
}

double view_width(const PlotAsk *ask, bool wide)
{
    if (ask->width > 0)
        return ask->width;
    return wide ? PLOT_TWO_COLUMNS : PLOT_ONE_COLUMN;
}

bool view_has_metrics(Samples *samples, const PlotAsk *ask)
{
    g_auto(GStrv) metrics = parse_list(ask->y);
    if (!*metrics)
        return plot_metric(samples, ask->y) >= 0;
    for (char **metric = metrics; *metric; metric++)
        if (plot_metric(samples, *metric) < 0)
            return false;
    return true;
}

const char *plot_shared(Samples *samples, const PlotAsk *ask, const char *section, const char *key)
{
    g_autoptr(GArray) variants = plot_variants_of(samples, ask);
    const Ini *shared = settings_shared(samples, variants);
    return g_intern_string(settings_entry(shared, section, key) ? settings_value(shared, section, key) : "");
}

/* ---- parts with axes of their own ---- */

/* Returns an interned grouping key, not a printable unit.  Metrics with the same key share an axis. */
static const char *unit_of(const PlotAsk *ask, const char *metric)
{
    g_autofree char *base = measure_base(metric);
    TimeSeries series = quantity_series(base);
    const MetricName *known = measure_find(ask->make == plot_time ? series.like : metric);
    bool alone = !known || ask->make == plot_heat || ask->make == plot_tradeoff || ask->make == plot_sections ||
                 ask->make == plot_differences || (ask->bars && metric_parts(metric));
    if (alone)
        return g_intern_string(metric);

    /* A count and a count per node have the same unit, but not the same size. */
    const char *per = metric_per(known);
    int kind = ask->make == plot_time ? (int)series.kind : 0;
    return intern_taken(g_strdup_printf("%s/%s %d", known->unit, per ? per : "", kind));
}

static bool asks_for_misses(const PlotAsk *ask, guint index)
{
    return index < CHAR_BIT * sizeof ask->misses && ask->misses >> index & 1;
}

/* Returns a list of metrics (char *) for each axis.  `firsts` gets the place in ask->y of the first metric of each list
 * (guint), unless it is NULL. */
static GPtrArray *lists_of(const PlotAsk *ask, GArray *firsts)
{
    GPtrArray *lists = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) units = g_ptr_array_new_with_free_func(g_free);
    g_auto(GStrv) metrics = parse_list(ask->y ? ask->y : "");
    for (guint m = 0; metrics[m]; m++) {
        g_autofree char *unit = g_strdup_printf("%d %s", asks_for_misses(ask, m), unit_of(ask, metrics[m]));
        guint i;
        if (g_ptr_array_find_with_equal_func(units, unit, g_str_equal, &i)) {
            g_autofree char *before = lists->pdata[i];
            lists->pdata[i] = g_strconcat(before, ", ", metrics[m], NULL);
            continue;
        }

        g_ptr_array_add(units, g_steal_pointer(&unit));
        g_ptr_array_add(lists, g_strdup(metrics[m]));
        if (firsts)
            g_array_append_val(firsts, m);
    }
    return lists;
}

bool plot_has_several_axes(const PlotAsk *ask)
{
    g_autoptr(GPtrArray) lists = lists_of(ask, NULL);
    return lists->len > 1;
}

AxisWish view_y_wish(const PlotAsk *ask, guint index, guint count)
{
    g_assert(index < count);
    AxisWish wish = index ? (AxisWish){ 0 } : ask->y_axis;
    wish.is_complement = asks_for_misses(ask, index);

    g_auto(GStrv) labels = look_labels(ask->y_labels ? ask->y_labels : "");
    if (g_strv_length(labels) == count)
        wish.label = strcmp(labels[index], "auto") == 0 ? NULL : g_intern_string(labels[index]);

    g_auto(GStrv) ranges = parse_list(ask->y_ranges ? ask->y_ranges : "");
    if (index < g_strv_length(ranges) && look_range(ranges[index], &wish.range, NULL))
        wish.range_key = "y-range";
    return wish;
}

/* An axis with several metrics takes the label and range of the first. */
static AxisWish wish_of_part(const PlotAsk *ask, guint index)
{
    g_auto(GStrv) all = parse_list(ask->y);
    AxisWish wish = view_y_wish(ask, index, g_strv_length(all));
    wish.of_misses = ask->y_axis.of_misses;
    return wish;
}

static PlotSheet *stack_parts(Samples *samples, const PlotAsk *ask, const GPtrArray *lists, const GArray *firsts)
{
    enum { USUAL = 3 }; /* more parts of the usual height would not fit on a page */
    g_autoptr(PlotSheet) sheet = NULL;
    double default_height = lists->len > USUAL ? FRAME_HIGHEST : 0;
    double height = ask->height > 0 ? ask->height : default_height;
    for (guint i = 0; i < lists->len; i++) {
        PlotAsk part = *ask;
        part.y = g_intern_string(lists->pdata[i]);
        part.above = sheet;
        part.stacked = true;
        part.parts = lists;
        part.height = height * (i + 1) / lists->len;
        part.y_axis = wish_of_part(ask, g_array_index(firsts, guint, i));
        if (i)
            part.width = sheet->width;

        PlotSheet *longer = ask->make(samples, &part);
        g_clear_pointer(&sheet, plot_sheet_free);
        sheet = longer;
        if (!sheet || samples->error)
            break;
    }
    return g_steal_pointer(&sheet);
}

void view_advise_single_range(PlotSheet *sheet)
{
    plot_sheet_advise(sheet, "y-range applies only to the first panel; write a range or auto for each metric");
}

/* True if a metric has a range other than that of the first metric on its axis. */
static bool has_unused_range(const PlotAsk *ask)
{
    g_auto(GStrv) metrics = parse_list(ask->y ? ask->y : "");
    g_auto(GStrv) ranges = parse_list(ask->y_ranges ? ask->y_ranges : "");

    for (guint m = 0; metrics[m] && ranges[m]; m++) {
        guint first = 0;
        while (unit_of(ask, metrics[first]) != unit_of(ask, metrics[m]) ||
               asks_for_misses(ask, first) != asks_for_misses(ask, m))
            first++;

        if (!g_str_equal(ranges[m], "auto") && !g_str_equal(ranges[m], ranges[first]))
            return true;
    }
    return false;
}

PlotSheet *plot_parts(Samples *samples, const PlotAsk *ask)
{
    g_autoptr(GArray) firsts = g_array_new(FALSE, FALSE, sizeof(guint));
    g_autoptr(GPtrArray) lists = lists_of(ask, firsts);
    bool has_panels = ask->make == plot_summary;
    PlotSheet *sheet =
        lists->len < 2 || has_panels ? ask->make(samples, ask) : stack_parts(samples, ask, lists, firsts);
    if (!sheet)
        return NULL;

    if (!has_panels && lists->len > 1 && ask->y_axis.range_key && !ask->y_ranges)
        view_advise_single_range(sheet);
    if (!has_panels && has_unused_range(ask))
        plot_sheet_advise(sheet,
                          "y-range: metrics with the same unit share an axis, which has the first of their ranges");
    formulas_advise(sheet, ask);
    if (ask->y_axis.of_misses && !sheet->shows_misses)
        plot_sheet_advise(sheet,
                          "y-scale = misses has no effect; it needs the means of one share, such as delivery_ratio, "
                          "of which some are below 100 %% and none is a lower bound");
    return sheet;
}

/* ---- axes ---- */

/* Adds the deadline to the label, as in "delivery ratio within 2 s". */
static void name_deadline(PlotAxis *axis, Samples *samples, const PlotAsk *ask)
{
    const char *deadline = plot_shared(samples, ask, "scenario", "deadline");
    SimTime time;
    if (deadline && !parse_duration(deadline, &time, NULL))
        return;

    const char *relation = deadline ? " within " : " in time";
    if (axis->missed)
        relation = deadline ? " or later than " : " or too late";

    g_autofree char *noun = g_strconcat(axis->noun, relation, deadline, NULL);
    axis_rename(axis, noun);
}

/* The label of a final state, such as "not received", does not say what is counted. */
static void name_items(PlotAxis *axis, const char *metric)
{
    const MetricName *known = measure_find(metric);
    if (!metric_text(known, METRIC_PART_OF))
        return;

    const char *qualifier = metric_text(known, METRIC_QUALIFIER);
    g_autofree char *object = measure_object(metric);
    g_autofree char *counted = g_strconcat("calls or messages ", qualifier ? qualifier : known->label, NULL);
    g_autofree char *noun = g_strjoin(", ", counted, object, NULL);
    axis_rename(axis, noun);
}

PlotAxis view_metric_axis(Samples *samples, const PlotAsk *ask, const char *metric, double most, const AxisWish *wish)
{
    PlotAxis axis = axis_of_metric(metric, most, wish);
    if (samples_find(samples->metrics, metric) >= 0 && !*axis.scale.unit)
        axis.scale.whole = cell_scale(samples, metric).whole;
    if (work_heading(samples, metric) && !strchr(metric, '[') && !axis.missed)
        axis_rename(&axis, work_heading(samples, metric));
    name_items(&axis, metric);
    axis_rename(&axis, account_words(samples, axis.noun));

    if (metric_is_reach(measure_find(metric)))
        name_deadline(&axis, samples, ask);
    return axis;
}

PlotAxis view_axis(Samples *samples, const PlotAsk *ask, const PlotRoles *roles, double most, const AxisWish *wish)
{
    if (!roles->subject)
        return view_metric_axis(samples, ask, roles->metrics[0], most, wish);

    PlotAxis axis = axis_new(roles->subject, measure_scale(roles->metrics[0], most), wish);
    for (char **metric = roles->metrics; *metric; metric++)
        if (!metric_is_reach(measure_find(*metric)))
            return axis;
    name_deadline(&axis, samples, ask);
    return axis;
}

bool view_show_missed(PlotAxis *axis, const PlotRoles *roles, const GArray *shares)
{
    if (axis->missed)
        return true;

    for (guint i = 0; i < roles->cells->len; i++)
        if (plot_cell_mean(roles->samples, roles, plot_cell(roles, i)).cut)
            return false; /* it would become an upper bound */
    if (roles->subject || !axis_show_missed(axis, roles->metrics[0], shares))
        return false;

    axis_rename(axis, account_words(roles->samples, axis->noun));
    return true;
}

/* ---- numbers ---- */

char *view_number(const Estimate *estimate, Scale scale)
{
    g_auto(CellText) cell = value_cell(estimate, scale, "");
    return g_steal_pointer(&cell.value);
}

char *view_number_on(const PlotAxis *axis, const Estimate *shown)
{
    if (!axis->missed)
        return view_number(shown, axis->scale);

    /* On a logarithmic axis, 0.05 % and 0.14 % are far apart, so they need significant digits. */
    Estimate alone = { .value = shown->value, .low = NAN, .high = NAN };
    Scale digits = { .factor = axis->scale.factor, .unit = "" };
    g_autofree char *number = view_number(&alone, axis->log ? digits : axis->scale);
    return g_strconcat(shown->cut ? "<" : "", number, NULL);
}

const char *view_quantity(const char *metric, const Estimate *estimate)
{
    Scale scale = measure_scale(metric, fabs(estimate->value));
    g_auto(CellText) cell = value_cell(estimate, scale, "");
    g_autofree char *value = value_with_unit(cell.value, scale);
    g_autofree char *text = g_strconcat(value, cell.interval ? " (" : NULL, cell.interval, ")", NULL);
    return g_intern_string(isnan(estimate->value) ? cell.value : text);
}

/* ---- the caption ---- */

const char *view_only_metric(const PlotRoles *roles)
{
    return roles->subject ? NULL : roles->metrics[0];
}

/* Returns the definition of a metric for a reader who does not know the scenario's keys, or NULL.  Free it. */
static char *definition_of(const char *metric)
{
    const MetricName *known = metric ? measure_find(metric) : NULL;
    if (!known || !known->help)
        return NULL;
    g_autofree char *help = g_strndup(known->help, strcspn(known->help, ";"));
    return strpbrk(help, "_[=`") || strcmp(help, known->label) == 0 ? NULL : g_steal_pointer(&help);
}

/* Continues the first sentence of a caption.  The delivery ratio and the latency are standard terms. */
static void define_metric(GString *sentence, const Samples *samples, const char *metric, bool follows_name)
{
    g_autofree char *declared = definition_of(metric);
    const char *definition = account_words(samples, declared);
    if (!definition || g_str_equal(metric, "delivery_ratio") || metric_is_delivery_latency(measure_find(metric)))
        return;

    if (follows_name && !strchr(definition, ':'))
        g_string_append_printf(sentence, ": %s", definition);
    else
        g_string_append_printf(sentence, ". The metric means \"%s\"", definition);
}

void view_label_rows(PlotRoles *roles, const char *label)
{
    if (label && *label && *roles->by)
        roles->by = g_intern_string(label);
}

/* The label of a variant keeps its case. */
static void append_fixed_parameters(GString *text, const PlotRoles *roles)
{
    if (!*roles->where)
        return;

    if (roles->names_variant)
        g_string_append_printf(text, ". Variant: %s", roles->where);
    else
        g_string_append_printf(text, ". %c%s", g_ascii_toupper(*roles->where), roles->where + 1);
}

void view_describe(PlotSheet *sheet, const char *what, const char *by, const PlotRoles *roles, const char *metric)
{
    g_autoptr(GString) text = g_string_new(what);
    if (roles->listed)
        g_string_append_printf(text, " (%s)", roles->listed);
    if (by)
        g_string_append_printf(text, " versus %s", by);

    sheet->topic =
        intern_taken(g_strconcat(sheet->topic ? sheet->topic : "", sheet->topic ? "; " : "", text->str, NULL));

    if (*roles->by)
        g_string_append_printf(text, ", by %s", roles->by);
    if (roles->has_sets)
        g_string_append(text, ", for each node set");
    define_metric(text, roles->samples, metric, !by && !*roles->by && !roles->has_sets);
    append_fixed_parameters(text, roles);

    *text->str = g_ascii_toupper(*text->str);
    g_string_append(text, !sheet->key_start && sheet->key->len ? ". " : ".");
    if (sheet->key_start)
        g_string_prepend_c(text, ' ');
    g_string_insert(sheet->key, (gssize)sheet->key_start, text->str);
    plot_roles_tell(roles, sheet);
    view_row_caveats(sheet, roles, (const char *const *)roles->metrics);
}

void view_explain_stream(PlotSheet *sheet, const PlotRoles *roles)
{
    if (g_strv_contains((const char *const *)roles->metrics, "delivery_ratio") && headline_has_window(roles->samples))
        plot_sheet_explain(sheet, "The ratio covers the whole stream, also before the failure.");
}

RunCount view_runs(const PlotRoles *roles, const char *metric)
{
    RunCount runs = { 0 };
    for (guint i = 0; i < roles->cells->len; i++)
        run_count_add(&runs, roles->samples, plot_cell(roles, i)->row, metric);
    return runs.most || !metric ? runs : view_runs(roles, NULL);
}

void view_statistics(PlotSheet *sheet, RunCount runs, const char *intervals)
{
    if (!intervals && sheet->key_start)
        return; /* the part above has said it */

    const char *values = runs.is_pooled ? "Pooled over" : "Means of";
    if (runs.most < 2)
        g_string_assign(sheet->statistics, "One run.");
    else if (!intervals)
        g_string_printf(sheet->statistics, "%s %s.", values, run_count_text(runs));
    else
        g_string_printf(sheet->statistics, "%s %s; %s show %s.", values, run_count_text(runs), intervals,
                        run_count_spread(runs));
}
