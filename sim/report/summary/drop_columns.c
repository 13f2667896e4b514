/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The columns of the failure table that show the drop of the delivery ratio. */
#include <math.h>

#include "report/layout.h"
#include "report/rounding.h"
#include "report/summary/delivery_drop.h"

#define RATIO_GROUP "delivery (%) by publication time"

enum { BEFORE, LOWEST, AT_END, DROP, COLUMNS };

/* Times come from the steps of a series, so more digits would mean nothing. */
static char *seconds_text(double seconds)
{
    const double min_decimal = 0.095, max_decimal = 99.95;
    if (seconds > 0 && seconds < min_decimal) {
        double unit = pow(10, floor(log10(seconds)) - 1);
        return measure_duration(round(seconds / unit) * unit);
    }

    g_autofree char *number = seconds < max_decimal ? digits_fixed(seconds, 1) : measure_count(round(seconds));
    return g_strconcat(number, NO_BREAK "s", NULL);
}

static char *drop_text(const DeliveryDrop *drop)
{
    if (drop->kind == DROP_ABSENT)
        return g_strdup("none");
    if (drop->kind == DROP_TO_THE_END)
        return g_strdup("to the end");

    g_autofree char *length = seconds_text(drop->length);
    return g_strconcat(drop->kind == DROP_SHORTER ? "< " : "", length, NULL);
}

static void add_ratio(SummaryColumn *column, double ratio, guint marks)
{
    g_autofree char *text = rounded_percentage(ratio);
    column_add_cell(column, text, marks, NULL);
}

static void add_row(SummaryColumn *const *columns, const DeliveryDrop *drop, bool is_cut_off)
{
    if (!drop->is_known) {
        for (guint c = 0; c < COLUMNS; c++)
            column_add_cell(columns[c], NULL, 1U << MARK_NO_VALUE, NULL);
        return;
    }

    add_ratio(columns[BEFORE], drop->before, 0);
    add_ratio(columns[LOWEST], drop->lowest, drop->is_diluted ? 1U << MARK_DILUTED : 0);
    add_ratio(columns[AT_END], drop->at_end, is_cut_off ? 1U << MARK_CUT_OFF : 0);

    g_autofree char *text = drop_text(drop);
    column_add_cell(columns[DROP], text, drop->kind == DROP_UNENDED ? 1U << MARK_UNENDED : 0, NULL);
}

char *drop_columns_add(const Summary *summary, const Timeline *timelines, GPtrArray *table)
{
    g_autofree DeliveryDrop *drops = delivery_drops_read(summary, timelines);
    bool is_known = false;
    double step = 0;
    for (guint i = 0; i < summary->rows->len; i++) {
        is_known |= drops[i].is_known;
        step = fmax(step, drops[i].step);
    }
    if (!is_known)
        return NULL;

    SummaryColumn *columns[COLUMNS] = {
        [BEFORE] = column_with_heading(RATIO_GROUP, "before failure"),
        [LOWEST] = column_with_heading(RATIO_GROUP, "lowest"),
        [AT_END] = column_with_heading(RATIO_GROUP, "at the end"),
        [DROP] = column_with_heading(NULL, "longest drop"),
    };
    for (guint i = 0; i < summary->rows->len; i++) {
        const SummaryRow *row = summary_row(summary, i);
        add_row(columns, &drops[i], samples_named(summary->samples, row->variant, row->point, "delivery_ratio").cut);
    }
    for (guint c = 0; c < COLUMNS; c++)
        g_ptr_array_add(table, columns[c]);

    g_autofree char *resolution = seconds_text(step);
    return g_strdup_printf("A drop lasts while delivery is over 1 point below 'before failure' (±%s).", resolution);
}
