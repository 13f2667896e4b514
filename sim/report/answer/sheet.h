/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The forms of the table below the answer; answer_table.c chooses among them. */
#pragma once
#include "report/answer/answer_private.h"
#include "report/table.h"

typedef struct {
    const Samples *samples;
    const GArray *chosen; /* indices of the metrics (guint) */
    const GArray *quoted; /* sweep points that must have a row (guint) */
    guint width, lines;   /* the room */
    guint subject, point; /* what the answer describes: a position in `chosen`, and a sweep point */
    Scale *scales;        /* for each chosen metric: its unit, and its decimal places */
    int *places;
    guint *variants, *points; /* the variants and the sweep points, in the order of the rows */
    guint point_count;        /* length of `points` */
} CellGrid;

static inline guint sheet_metric(const CellGrid *sheet, guint i)
{
    return g_array_index(sheet->chosen, guint, i);
}

/* Fills an empty table with `rows` rows. */
typedef void SheetForm(const CellGrid *sheet, Table *table, guint rows);

SheetForm sheet_metric_rows;     /* for one variant without a sweep: a row per metric */
SheetForm sheet_variant_rows;    /* for one sweep point: a row per variant, a column per metric */
SheetForm sheet_setting_rows;    /* a row per sweep point; each metric has a column per variant */
SheetForm sheet_setting_columns; /* a row per variant; each metric has a column per sweep point */
SheetForm sheet_two_keys;        /* only the subject, for two swept keys; that with more values gives the rows */
