/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/sheet.h"

#include <string.h>

#include "report/layout.h"

/* `i` is a position in `chosen`. */
static void add_value(const CellGrid *sheet, Table *table, guint variant, guint point, guint i)
{
    Estimate mean = samples_mean(sheet->samples, variant, point, sheet_metric(sheet, i));
    table_printed(table, measure_printed(&mean, sheet->scales[i], sheet->places[i]), "");
}

/* Chooses `rows` of `count` places, evenly spaced, and among them those that are `pinned`.  Returns a flag for each
 * place; free the array. */
static bool *rows_chosen(const bool *pinned, guint count, guint rows)
{
    bool *chosen = g_new0(bool, count + 1);
    for (guint i = 0; i < MIN(rows, count); i++)
        chosen[i * (count - 1) / MAX(MIN(rows, count) - 1, 1)] = true;
    for (guint place = 0; place < count; place++) {
        if (!pinned[place] || chosen[place])
            continue;
        guint nearest = count, least = G_MAXUINT; /* the row that gives way; an end only if no other can */
        for (guint other = 0; other < count; other++) {
            guint cost = MAX(place, other) - MIN(place, other) + (other == 0 || other == count - 1 ? count : 0);
            if (!chosen[other] || pinned[other] || cost >= least)
                continue;
            nearest = other;
            least = cost;
        }
        chosen[nearest] = false;
        chosen[place] = true;
    }
    return chosen;
}

static char *heading_of(const CellGrid *sheet, guint i)
{
    return measure_heading(samples_metric(sheet->samples, sheet_metric(sheet, i)), sheet->scales[i]);
}

/* True if the table also shows this metric with brackets, such as "delivery_ratio[before]" for "delivery_ratio". */
static bool has_parts(const CellGrid *sheet, const char *metric)
{
    size_t length = strlen(metric);
    for (guint i = 0; i < sheet->chosen->len; i++) {
        const char *other = samples_metric(sheet->samples, sheet_metric(sheet, i));
        if (strncmp(other, metric, length) == 0 && other[length] == '[')
            return true;
    }
    return false;
}

/* Adds one column per metric.  The columns for "delivery_ratio", "delivery_ratio[before]" and "delivery_ratio[after]"
 * share a heading; below it, they are called "overall", "before" and "after". */
static void add_metric_columns(const CellGrid *sheet, Table *table)
{
    for (guint i = 0; i < sheet->chosen->len; i++) {
        const char *metric = samples_metric(sheet->samples, sheet_metric(sheet, i));
        g_autofree char *plain = measure_base(metric), *object = measure_object(metric);
        g_autofree char *heading = measure_heading(plain, sheet->scales[i]);
        table_column(table, 'r', heading, object ? object : has_parts(sheet, plain) ? "overall" : "");
    }
}

void sheet_metric_rows(const CellGrid *sheet, Table *table, guint rows)
{
    table_column(table, 'l', "", "");
    table_column(table, 'r', "", "");
    bool range = false;
    for (guint i = 0; i < rows; i++) {
        Estimate mean = samples_mean(sheet->samples, 0, 0, sheet_metric(sheet, i));
        range |= measure_has_range(samples_metric(sheet->samples, sheet_metric(sheet, i)), &mean);
    }
    for (guint i = 0; i < rows; i++) {
        const char *metric = samples_metric(sheet->samples, sheet_metric(sheet, i));
        Estimate mean = samples_mean(sheet->samples, 0, 0, sheet_metric(sheet, i));
        mean.lopsided = range;
        table_take(table, measure_label(metric));
        table_printed(table, measure_worded(metric, &mean), "");
    }
}

void sheet_variant_rows(const CellGrid *sheet, Table *table, guint rows)
{
    table_column(table, 'l', "", "");
    add_metric_columns(sheet, table);
    for (guint i = 0; i < rows; i++) {
        guint v = sheet->variants[i];
        table_take(table, layout_variant(samples_label(sheet->samples, v), v));
        for (guint m = 0; m < sheet->chosen->len; m++)
            add_value(sheet, table, v, sheet->point, m);
    }
}

/* Lists the values of the swept keys at a sweep point; if `point` is -1, lists the headings of the keys. */
static char *setting_name(const Samples *samples, int point)
{
    GString *name = g_string_new("");
    for (guint key = 0; key < samples->keys->len; key++) {
        const char *text = point < 0 ? sweep_key(samples, key)->heading : sweep_value(samples, (guint)point, key)->text;
        g_string_append_printf(name, "%s%s", key ? ", " : "", text);
    }
    return g_string_free(name, FALSE);
}

void sheet_setting_rows(const CellGrid *sheet, Table *table, guint rows)
{
    guint variants = sheet->samples->variants->len, points = sheet->point_count;
    g_autofree char *keys = setting_name(sheet->samples, -1);
    table_column(table, 'l', keys, "");
    for (guint m = 0; m < sheet->chosen->len; m++) {
        g_autofree char *heading = heading_of(sheet, m);
        for (guint v = 0; v < variants; v++) {
            g_autofree char *name = variants > 1 ? layout_variant(samples_label(sheet->samples, v), v) : g_strdup("");
            table_column(table, 'r', heading, name);
        }
    }
    g_autofree bool *pinned = g_new(bool, points + 1);
    for (guint i = 0; i < points; i++)
        pinned[i] = answer_contains(sheet->quoted, sheet->points[i]);
    g_autofree bool *shown = rows_chosen(pinned, points, rows);
    for (guint i = 0; i < points; i++) {
        if (!shown[i])
            continue;
        guint point = sheet->points[i];
        table_take(table, setting_name(sheet->samples, (int)point));
        for (guint m = 0; m < sheet->chosen->len; m++)
            for (guint v = 0; v < variants; v++)
                add_value(sheet, table, v, point, m);
    }
}

void sheet_setting_columns(const CellGrid *sheet, Table *table, guint rows)
{
    g_autofree char *keys = setting_name(sheet->samples, -1);
    table_column(table, 'l', "", keys);
    for (guint m = 0; m < sheet->chosen->len; m++) {
        g_autofree char *heading = heading_of(sheet, m);
        for (guint p = 0; p < sheet->point_count; p++) {
            g_autofree char *name = setting_name(sheet->samples, (int)sheet->points[p]);
            table_column(table, 'r', heading, name);
        }
    }
    for (guint i = 0; i < rows; i++) {
        guint v = sheet->variants[i];
        table_take(table, layout_variant(samples_label(sheet->samples, v), v));
        for (guint m = 0; m < sheet->chosen->len; m++)
            for (guint p = 0; p < sheet->point_count; p++)
                add_value(sheet, table, v, sheet->points[p], m);
    }
}

void sheet_two_keys(const CellGrid *sheet, Table *table, guint rows)
{
    const SweepKey *first = sweep_key(sheet->samples, 0), *second = sweep_key(sheet->samples, 1);
    bool turned = first->count > second->count;
    const SweepKey *down = turned ? first : second, *across = turned ? second : first;
    guint points = sheet->samples->points->len;
    g_autofree char *metric = heading_of(sheet, sheet->subject);
    g_autofree char *heading = g_strdup_printf("%s, by %s", metric, across->heading);
    table_column(table, 'l', down->heading, "");
    for (guint i = 0; i < across->count; i++)
        table_column(table, 'r', heading, across->values[i].text);
    g_autofree bool *pinned = g_new0(bool, down->count + 1);
    for (guint i = 0; i < sheet->quoted->len; i++)
        pinned[down->places[g_array_index(sheet->quoted, guint, i)]] = true;
    g_autofree bool *shown = rows_chosen(pinned, down->count, rows);
    for (guint i = 0; i < down->count; i++) {
        if (!shown[i])
            continue;
        table_add(table, down->values[i].text);
        for (guint j = 0; j < across->count; j++) {
            guint point = 0;
            while (point < points && (down->places[point] != i || across->places[point] != j))
                point++;
            if (point == points)
                table_add(table, "–");
            else
                add_value(sheet, table, 0, point, sheet->subject);
        }
    }
}
