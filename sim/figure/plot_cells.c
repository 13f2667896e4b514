/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The metrics, colours and labels of the cells (PlotCell) of a figure.
 *
 * A cell is one metric of a variant at a sweep point, for all nodes or one node set. */
#include <string.h>

#include "core/each.h"
#include "core/strv.h"
#include "figure/plot_roles.h"
#include "report/format/layout.h"
#include "report/stored/account.h"
#include "report/stored/sweep_scope.h"
#include "scenario/quantity.h"

/* Returns the words of a label that all `labels` have, or else the others. */
static char *words_shared(char **labels, const char *label, bool shared)
{
    g_auto(GStrv) words = g_strsplit_set(label, " ,", -1);
    GString *kept = g_string_new("");
    for (char **word = words; *word; word++) {
        bool in_all = true;
        for (char **other = labels; *other; other++) {
            g_auto(GStrv) its = g_strsplit_set(*other, " ,", -1);
            in_all = in_all && g_strv_contains((const char *const *)its, *word);
        }
        if (**word && in_all == shared)
            g_string_append_printf(kept, "%s%s", kept->len ? " " : "", *word);
    }
    return g_string_free(kept, FALSE);
}

/* A series has its own label if that of its metric, such as "messages queued at the end", does not fit it. */
static char *noun_of(const PlotAsk *ask, const char *metric)
{
    if (ask->y_axis.is_complement)
        return axis_misses_noun(metric);

    g_autofree char *base = measure_base(metric);
    g_autofree char *object = measure_object(metric);
    const char *label = ask->make == plot_time ? quantity_series(base).label : NULL;
    return label ? g_strjoin(", ", label, object, NULL) : measure_noun(metric);
}

/* Returns the labels as a list that has each of them once.  Free it. */
static char *list_of_distinct(char **labels)
{
    g_autoptr(GPtrArray) distinct = g_ptr_array_new();
    for (char **label = labels; *label; label++)
        if (!g_strv_contains((const char *const *)label + 1, *label))
            g_ptr_array_add(distinct, *label);

    return strings_join(distinct, ", ", distinct->len > 2 ? ", " : " and ");
}

/* Metrics can share a label, as the counters of two communication models do.  Then only their names tell them apart. */
static void name_namesakes(char **labels, char **metrics)
{
    g_auto(GStrv) plain = g_strdupv(labels);
    for (guint i = 0; plain[i]; i++) {
        guint equal = 0;
        for (char **other = plain; *other; other++)
            equal += g_str_equal(*other, plain[i]);
        if (equal == 1)
            continue;

        string_reset(&labels[i], g_strjoin(", ", plain[i], metrics[i], NULL));
    }
}

/* Removes the words with which all labels begin, and returns them; `fallback` if there are none.  Free the text. */
static char *take_common_start(char **labels, const char *fallback)
{
    size_t length = 0;
    for (const char *blank = strchr(*labels, ' '); blank; blank = strchr(blank + 1, ' ')) {
        size_t longer = (size_t)(blank - *labels) + 1;
        bool is_common = true;
        for (char **label = labels; *label; label++)
            is_common &= strncmp(*label, *labels, longer) == 0;
        if (is_common)
            length = longer;
    }
    if (!length || !memchr(*labels, ' ', length - 1)) /* one word alone, such as "deliveries", is no subject */
        return g_strdup(fallback);

    char *start = g_strndup(*labels, length - 1);
    for (char **label = labels; *label; label++)
        memmove(*label, *label + length, strlen(*label + length) + 1);
    return start;
}

char **plot_metric_names(const Samples *samples, const PlotAsk *ask, char **metrics, char **subject)
{
    guint count = g_strv_length(metrics);
    g_assert(count > 1);

    g_auto(GStrv) labels = g_new0(char *, count + 1), rests = g_new0(char *, count + 1);
    for (guint i = 0; i < count; i++) {
        g_autofree char *noun = noun_of(ask, metrics[i]);
        labels[i] = g_strdup(account_words(samples, noun));
    }

    g_autofree char *list = list_of_distinct(labels);
    name_namesakes(labels, metrics);

    *subject = words_shared(labels, labels[0], true);
    bool has_subject = **subject;
    bool has_rests = true; /* "call c" would not do for "call latency, c" */
    for (guint i = 0; i < count; i++) {
        rests[i] = words_shared(labels, labels[i], false);
        has_subject &= *rests[i] && strstr(labels[i], *subject);
        has_rests &= strstr(labels[i], rests[i]) != NULL;
    }
    if (has_subject)
        return has_rests ? g_steal_pointer(&rests) : g_steal_pointer(&labels);

    string_reset(subject, ask->y_axis.is_complement ? take_common_start(labels, "misses") : g_steal_pointer(&list));
    return g_steal_pointer(&labels);
}

const char *plot_value_name(const SweepKey *key, const SweepValue *value)
{
    bool all_alike = key->numeric;
    for (guint i = 0; i < key->count && all_alike; i++)
        all_alike = strncmp(key->values[i].mark, value->mark, strcspn(value->mark, "(") + 1) == 0;

    g_autofree char *inner = NULL, *function = all_alike ? parse_call(value->mark, &inner) : NULL;
    return g_intern_string(function ? inner : value->mark);
}

const char *plot_cell_name(const PlotCell *cell, const char *name)
{
    return intern_taken(g_strconcat(name, cell->set, NULL));
}

const char *plot_cell_metric(const PlotRoles *roles, const PlotCell *cell)
{
    return plot_cell_name(cell, roles->metrics[cell->y]);
}

JudgedCell plot_cell_judge(const Samples *samples, const PlotCell *cell, const char *metric)
{
    return cell_as_shown(samples, cell->row, plot_cell_name(cell, metric));
}

Estimate plot_cell_mean(const Samples *samples, const PlotRoles *roles, const PlotCell *cell)
{
    return plot_cell_judge(samples, cell, roles->metrics[cell->y]).estimate;
}

Paint plot_cell_paint(const Samples *samples, const PlotRoles *roles, const PlotCell *cell)
{
    Paint paint = roles->curves_are_keys ? paint_of(cell->curve) : paint_of_variant(samples, cell->row.variant);
    paint.is_reference = cell->is_reference;
    return paint;
}

const char *plot_curve_label(const PlotRoles *roles, const PlotCell *cell)
{
    const char *name = cell->label;
    bool is_reference = *name;
    for (guint i = 0; is_reference && i < roles->cells->len; i++)
        is_reference = plot_cell(roles, i)->curve != cell->curve || plot_cell(roles, i)->is_reference;

    return intern_taken(g_strconcat(name, is_reference ? " (reference)" : "", NULL));
}

guint plot_curve_end(const PlotRoles *roles, guint first)
{
    const PlotCell *start = plot_cell(roles, first);
    guint end = first;
    while (end < roles->cells->len && plot_cell(roles, end)->panel == start->panel &&
           plot_cell(roles, end)->curve == start->curve)
        end++;
    return end;
}

guint plot_points_shown(const PlotRoles *roles)
{
    const Samples *samples = roles->samples;
    gsize points = samples->points->len;
    g_autofree bool *has_variant = g_new0(bool, samples->variants->len);
    g_autofree bool *has_row = g_new0(bool, samples->variants->len *points);
    FOR_ITEMS (const PlotCell, cell, roles->cells) {
        has_variant[cell->row.variant] = true;
        has_row[cell->row.variant * points + sweep_original(samples, cell->row)] = true;
    }

    guint count = 0;
    for (guint p = 0; p < points; p++) {
        bool is_shown = true;
        for (guint v = 0; v < samples->variants->len; v++)
            is_shown &= !has_variant[v] || has_row[v * points + sweep_original(samples, (RowId){ v, p })];
        count += is_shown;
    }
    return count;
}

static void record_cells(const PlotRoles *roles, PlotSheet *sheet)
{
    g_array_append_vals(sheet->cells, roles->cells->data, roles->cells->len);
    for (char **metric = roles->metrics; *metric; metric++)
        g_ptr_array_add(sheet->metrics, (gpointer)g_intern_string(*metric));
}

void plot_roles_tell(const PlotRoles *roles, PlotSheet *sheet)
{
    record_cells(roles, sheet);

    g_autoptr(GHashTable) seen = g_hash_table_new(NULL, NULL);
    for (guint i = 0; i < roles->cells->len; i++)
        if (g_hash_table_add(seen, GUINT_TO_POINTER(plot_cell(roles, i)->row.point)))
            g_array_append_val(sheet->points, plot_cell(roles, i)->row.point);

    for (guint i = 0; i < roles->cells->len; i++)
        if (plot_cell(roles, i)->is_reference)
            plot_sheet_explain(sheet, "A reference line is a variant that the parameter does not affect.");

    if (roles->thinned)
        plot_sheet_explain(sheet, "%s", roles->thinned);
    if (roles->ignored)
        plot_sheet_advise(sheet, "at: %s has no effect, because its key is on an axis", roles->ignored);
    if (!roles->omitted->len)
        return;

    plot_sheet_advise(sheet, "%s Choose others with 'variants' or 'at' in [plot].", roles->omitted->str);
    g_string_append_printf(sheet->omitted, "%s%s", sheet->omitted->len ? " " : "", roles->omitted->str);
}
