/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/each.h"
#include "report/summary/builder_private.h"

#include "core/intern.h"
#include "core/metric_text.h"
#include "report/format/layout.h"
#include "report/summary/blocks.h"

TableBuilder builder_begin(Summary *summary)
{
    return (TableBuilder){ .summary = summary,
                           .samples = summary->samples,
                           .shown =
                               owner_take(summary->owner, g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL)),
                           .columns = owner_pointers(summary->owner),
                           .zeros = owner_pointers(summary->owner) };
}

/* ---- columns ---- */

SummaryColumn *builder_add(TableBuilder *builder, const char *metric, guint options)
{
    if (!g_hash_table_add(builder->shown, g_strdup(metric)))
        return NULL;

    SummaryColumn *column = column_of_metric(builder->summary, metric, options);
    g_ptr_array_add(builder->columns, column);
    return column;
}

void builder_add_named(TableBuilder *builder, const char *metric, const char *group, const char *heading)
{
    SummaryColumn *column = builder_add(builder, metric, 0);
    if (column)
        column_rename(column, group, heading);
}

void builder_add_unless_zero(TableBuilder *builder, const char *metric, guint options)
{
    Range means = samples_range(builder->samples, metric);
    if (means.min != 0 || means.max != 0) {
        builder_add(builder, metric, options);
        return;
    }

    g_autofree char *heading = column_heading(builder->samples, metric);
    if (g_hash_table_add(builder->shown, g_strdup(metric)))
        intern_add_once(builder->zeros, heading);
}

void builder_add_group(TableBuilder *builder, const char *group)
{
    /* The fallback is the only result of its scenario, so it gets intervals like a delivery ratio. */
    guint options = g_str_equal(group, SUMMARY_FALLBACK) ? COLUMN_INTERVALS : 0;
    const Samples *samples = builder->samples;
    FOR_POINTERS (const char, name, samples->metrics) {
        if (g_strcmp0(metric_text(measure_find(name), METRIC_SUMMARY), group) != 0)
            continue;

        g_autofree char *total = measure_base(name);
        if (samples_has_value(samples, total))
            builder_add_unless_zero(builder, total, options);
        else if (samples_has_value(samples, name) && builder->sections++ < MAX_PARTS)
            builder_add_unless_zero(builder, name, options);
    }
}

void builder_name_periods(TableBuilder *builder)
{
    FOR_POINTERS (SummaryColumn, column, builder->columns)
        if (column->metric && !column->group)
            column->group = cell_period(builder->samples, column->metric);
}

/* ---- details ---- */

bool builder_omits_detail(TableBuilder *builder)
{
    builder->summary->omits_details |= builder->summary->width > 0;
    return builder->summary->width > 0;
}

bool builder_fits(const TableBuilder *builder)
{
    guint width = builder->summary->width;
    if (!width || width == SUMMARY_PAPER)
        return true;

    g_autoptr(Table) table = summary_make_table(builder->summary, builder->columns);
    return table_fits(table, width);
}

/* The last columns go first. */
static void fit_width(TableBuilder *builder)
{
    bool is_for_paper = builder->summary->width == SUMMARY_PAPER;
    for (guint c = builder->columns->len; c-- > 0;) {
        const SummaryColumn *column = builder->columns->pdata[c];
        if (column->is_optional && (is_for_paper || !builder_fits(builder)) && builder_omits_detail(builder))
            g_ptr_array_remove_index(builder->columns, c);
    }

    for (guint c = builder->columns->len; c-- > 0;) {
        SummaryColumn *column = builder->columns->pdata[c];
        if (column->has_intervals && !builder_fits(builder) && builder_omits_detail(builder))
            column->has_intervals = false;
    }
}

/* ---- tables ---- */

static void explain_zeros(TableBuilder *builder, GPtrArray *footnotes)
{
    if (!builder->zeros->len)
        return;

    g_autofree char *list = layout_list(builder->zeros);
    notices_add(footnotes, NOTICE_FOOTNOTE, "These are zero in all runs: %s.", list);
    g_ptr_array_set_size(builder->zeros, 0);
}

SummaryTable *builder_end_table(TableBuilder *builder, const char *subject, const char *caption)
{
    GPtrArray *tables = builder->summary->tables;
    if (!builder->columns->len && tables->len)
        explain_zeros(builder, ((SummaryTable *)tables->pdata[tables->len - 1])->footnotes);
    if (!builder->columns->len)
        return NULL;

    fit_width(builder);
    Owner *owner = builder->summary->owner;
    SummaryTable *table = owner_alloc(owner, SummaryTable, 1);
    *table = (SummaryTable){ .caption = caption, .subject = subject, .columns = builder->columns };
    builder->columns = owner_pointers(owner);
    columns_omit_repeated_reasons(table->columns);

    table->footnotes = owner_take(owner, notices_new());
    columns_explain(builder->summary, table->columns, &builder->marks, table->footnotes);
    explain_zeros(builder, table->footnotes);

    g_ptr_array_add(tables, table);
    return table;
}

void builder_end(TableBuilder *builder)
{
    explain_zeros(builder, builder->summary->footnotes);
}
