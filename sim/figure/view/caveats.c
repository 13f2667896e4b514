/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The caveats in the caption of a figure.  They follow the marks of the summary's tables. */
#include "figure/view/view.h"
#include "report/judge/overload.h"
#include "report/judge/survivor_bias.h"

enum { MAX_NAMED = 24 }; /* a caveat names so many rows, and counts the others */

void view_caveat(PlotSheet *sheet, const Samples *samples, const char *metric)
{
    const char *caveat = caveat_of(samples, metric);
    if (caveat)
        plot_sheet_explain(sheet, "%s", caveat);
}

bool view_is_bound(const Samples *samples, const PlotCell *cell, const char *metric)
{
    return metric && samples_named(samples, cell->variant, cell->point, plot_cell_name(cell, metric)).cut;
}

void view_explain_pooling(PlotSheet *sheet, const Samples *samples, const PlotAsk *ask)
{
    g_auto(GStrv) shown = parse_list(ask->y);
    bool has_cost = measure_is_pooled(ask->x);
    for (char **metric = shown; *metric; metric++)
        has_cost |= measure_is_pooled(*metric) || (ask->bars && metric_parts(*metric) && metric_parts(*metric)->per);

    if (has_cost && samples->replications > 1)
        g_string_append(sheet->statistics, " Costs are pooled.");
}

/* ---- caveats of some rows; a row is a variant at a sweep point ---- */

/* Returns a cell (const PlotCell *) for each row of the figure. */
static GPtrArray *rows_of(const PlotRoles *roles)
{
    GPtrArray *rows = g_ptr_array_new();
    g_autoptr(GHashTable) seen = g_hash_table_new(NULL, NULL);
    for (guint i = 0; i < roles->cells->len; i++) {
        const PlotCell *cell = plot_cell(roles, i);
        if (g_hash_table_add(seen, GUINT_TO_POINTER(cell->variant * roles->samples->points->len + cell->point)))
            g_ptr_array_add(rows, (gpointer)cell);
    }
    return rows;
}

/* Returns the indices (guint) of the swept keys in which the rows differ. */
static GArray *varying_keys(const Samples *samples, const GPtrArray *rows)
{
    GArray *keys = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint k = 0; k < samples->keys->len; k++) {
        const guint *places = sweep_key(samples, k)->places;
        bool varies = false;
        for (guint i = 1; i < rows->len; i++)
            varies |= places[((PlotCell *)rows->pdata[i])->point] != places[((PlotCell *)rows->pdata[0])->point];
        if (varies)
            g_array_append_val(keys, k);
    }
    return keys;
}

/* Extends a list such as "tree at size = 1 MB; mesh at size = 100 kB, 1 MB".  `previous` is NULL for the first row. */
static void append_row(GString *list, const Samples *samples, const GArray *keys, const PlotCell *row,
                       const PlotCell *previous)
{
    if (keys->len == 1 && previous && previous->variant == row->variant) {
        g_string_append_printf(list, ", %s", sweep_value(samples, row->point, g_array_index(keys, guint, 0))->mark);
        return;
    }

    if (previous)
        g_string_append(list, "; ");
    if (samples->variants->len > 1)
        g_string_append_printf(list, "%s%s", samples_label(samples, row->variant), keys->len ? " " : "");
    for (guint i = 0; i < keys->len; i++) {
        guint key = g_array_index(keys, guint, i);
        g_string_append_printf(list, "%s %s = %s", i ? " and" : "at", sweep_key(samples, key)->heading,
                               sweep_value(samples, row->point, key)->mark);
    }
}

typedef bool RowTest(const Samples *samples, guint variant, guint point);

/* Returns the rows to which a test applies, as "tree; mesh"; "" if these are all, and NULL if there are none.  Free
 * the text. */
static char *rows_text(const PlotRoles *roles, RowTest *applies)
{
    g_autoptr(GPtrArray) rows = rows_of(roles);
    g_autoptr(GArray) keys = varying_keys(roles->samples, rows);
    g_autoptr(GString) list = g_string_new("");
    const PlotCell *previous = NULL;
    guint count = 0;
    for (guint i = 0; i < rows->len; i++) {
        const PlotCell *row = rows->pdata[i];
        if (!applies(roles->samples, row->variant, row->point) || ++count > MAX_NAMED)
            continue;

        append_row(list, roles->samples, keys, row, previous);
        previous = row;
    }
    if (!count)
        return NULL;

    if (count > MAX_NAMED)
        g_string_append_printf(list, "; and %u more", count - MAX_NAMED);
    return g_strdup(count == rows->len ? "" : list->str);
}

static void add_caveat(PlotSheet *sheet, const PlotRoles *roles, RowTest *applies, const char *caveat)
{
    g_autofree char *rows = rows_text(roles, applies);
    if (rows && *rows)
        plot_sheet_explain(sheet, "%s (%s).", caveat, rows);
    else if (rows)
        plot_sheet_explain(sheet, "%s.", caveat);
}

static bool is_cut_off(const Samples *samples, guint variant, guint point)
{
    return samples_named(samples, variant, point, "latency_p99_ms").cut;
}

void view_row_caveats(PlotSheet *sheet, const PlotRoles *roles)
{
    add_caveat(sheet, roles, overload_of_row, "Overloaded: " OVERLOAD_MEANING);
    add_caveat(sheet, roles, is_cut_off, "Runs ended early, so delivery ratio and latency are lower bounds");
}

void view_remark_overload(PlotSheet *sheet, const PlotRoles *roles)
{
    g_autofree char *rows = rows_text(roles, overload_of_row);
    if (rows)
        plot_sheet_remark(sheet, "Overloaded: %s.", *rows ? rows : "all settings shown");
}
