/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "figure/view/over_runs.h"

#include "report/stored/row_facts.h"

enum { MAX_NAMED = 6 }; /* curves in a line below the figure */

Quantity over_runs_quantity(const char *text)
{
    bool misses;
    g_autofree char *metric = look_metric_of_runs(text, &misses);
    if (!metric)
        return (Quantity){ 0 };

    g_autofree char *noun = misses ? axis_misses_noun(metric) : measure_noun(metric);
    return (Quantity){ .name = g_intern_string(metric),
                       .label = g_intern_string(noun),
                       .per = PER_RUN,
                       .table = IN_METRIC,
                       .like = g_intern_string(metric),
                       .factor = 1,
                       .is_complement = misses };
}

EmpiricalValues over_runs_read(const Samples *samples, const PlotCell *cell, const Quantity *quantity)
{
    RowId row = cell->row;
    guint count;
    const Sample *runs = samples_of_named(samples, row, plot_cell_name(cell, quantity->like), &count);

    GArray *steps = g_array_new(FALSE, FALSE, sizeof(EmpiricalStep));
    for (guint i = 0; i < count; i++) {
        EmpiricalStep step = { .value = quantity->is_complement ? 1 - runs[i].value : runs[i].value, .count = 1 };
        if (isfinite(step.value))
            g_array_append_val(steps, step);
    }

    guint all = row_facts(samples, cell->row)->runs;
    return (EmpiricalValues){ .steps = steps, .total = steps->len, .expected = MAX(all, steps->len) };
}

/* Returns a list such as "3 of 20 (tree); 1 of 20 (mesh)"; "" if all runs have a value.  Free it. */
static char *runs_without_value(const PlotRoles *roles, const Quantity *quantity)
{
    GString *list = g_string_new("");
    guint count = 0;
    for (guint i = 0; i < roles->cells->len; i++) {
        EmpiricalValues values = over_runs_read(roles->samples, plot_cell(roles, i), quantity);
        g_array_unref(values.steps);
        if (values.total == values.expected || ++count > MAX_NAMED)
            continue;

        g_autofree char *name = plot_picture_name(roles, plot_cell(roles, i));
        g_string_append_printf(list, "%s%.0f of %.0f", list->len ? "; " : "", values.expected - values.total,
                               values.expected);
        if (*name)
            g_string_append_printf(list, " (%s)", name);
    }

    if (count > MAX_NAMED)
        g_string_append_printf(list, "; and some in %u more settings", count - MAX_NAMED);
    return g_string_free(list, FALSE);
}

static void remark_bounds(PlotSheet *sheet, const PlotRoles *roles, const Quantity *quantity)
{
    g_autoptr(GString) names = g_string_new("");
    guint count = 0;
    for (guint i = 0; i < roles->cells->len; i++) {
        g_autofree char *name = plot_picture_name(roles, plot_cell(roles, i));
        if (view_is_bound(roles->samples, plot_cell(roles, i), quantity->like))
            g_string_append_printf(names, "%s%s", count++ ? "; " : ": ", name);
    }

    bool is_named = count < roles->cells->len && count <= MAX_NAMED;
    if (count)
        plot_sheet_remark(sheet, "Some values are only %s bounds%s.", quantity->is_complement ? "upper" : "lower",
                          is_named ? names->str : "");
}

void over_runs_explain(PlotSheet *sheet, const PlotRoles *roles, const Quantity *quantity, LookForm form)
{
    g_autofree char *lacking = runs_without_value(roles, quantity);
    if (*lacking) {
        const char *effect = form == LOOK_CDF ? "keep a curve below 100\u00a0%" : "are left out";
        plot_sheet_remark(sheet, "Runs without a value %s: %s.", effect, lacking);
    }
    remark_bounds(sheet, roles, quantity);
    view_caveat(sheet, roles, quantity->like);

    RunCount runs = view_runs(roles, NULL);
    if (runs.most > 1) {
        g_string_printf(sheet->statistics, "Each distribution covers %s.", run_count_text(runs));
    } else {
        g_string_assign(sheet->statistics, "One run.");
        plot_sheet_advise(sheet, "one run gives no distribution; set replications in [scenario], for example to 100");
    }
}
