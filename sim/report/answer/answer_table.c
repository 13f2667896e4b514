/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/answer_private.h"

#include <math.h>
#include <string.h>

#include "report/layout.h"
#include "report/table.h"

enum { MOST_ACROSS = 3 };       /* maximum number of variants as columns; more variants become rows */

typedef struct {
    const Samples *samples;
    const GArray *chosen;
    TableRoom room;
    guint subject, point;       /* the metric and the sweep point that the answer describes */
} Sheet;

static guint metric_at(const Sheet *sheet, guint i) { return g_array_index(sheet->chosen, guint, i); }

static void add_value(const Sheet *sheet, Table *table, guint variant, guint point, guint metric)
{
    Estimate mean = samples_mean(sheet->samples, variant, point, metric);
    table_estimate(table, &mean, samples_scale(sheet->samples, metric));
}

static char *heading_of(const Sheet *sheet, guint metric)
{
    return measure_heading(samples_metric(sheet->samples, metric), samples_scale(sheet->samples, metric));
}

/* True if the table also shows this metric with brackets, such as "delivery_ratio[before]" for "delivery_ratio". */
static bool has_parts(const Sheet *sheet, const char *metric)
{
    size_t length = strlen(metric);
    for (guint i = 0; i < sheet->chosen->len; i++) {
        const char *other = samples_metric(sheet->samples, metric_at(sheet, i));
        if (strncmp(other, metric, length) == 0 && other[length] == '[') return true;
    }
    return false;
}

/* Adds one column per metric.  The columns for "delivery_ratio", "delivery_ratio[before]" and "delivery_ratio[after]"
 * share a heading; below it, they are called "overall", "before" and "after". */
static void add_metric_columns(const Sheet *sheet, Table *table)
{
    for (guint i = 0; i < sheet->chosen->len; i++) {
        const char *metric = samples_metric(sheet->samples, metric_at(sheet, i));
        g_autofree char *plain = measure_base(metric), *object = measure_object(metric);
        g_autofree char *heading = measure_heading(plain, samples_scale(sheet->samples, metric_at(sheet, i)));
        table_column(table, 'r', heading, object ? object : has_parts(sheet, plain) ? "overall" : "");
    }
}

/* Fills the table for one variant without a sweep.  Each row is a metric. */
static void metric_rows(const Sheet *sheet, Table *table, guint rows)
{
    table_column(table, 'l', "", "");
    table_column(table, 'r', "", "");
    for (guint i = 0; i < rows; i++) {
        const char *metric = samples_metric(sheet->samples, metric_at(sheet, i));
        Estimate mean = samples_mean(sheet->samples, 0, 0, metric_at(sheet, i));
        table_take(table, measure_label(metric));
        table_take(table, measure_text(metric, &mean));
    }
}

/* True if variant `a` comes before `b` in the table: it is better in the first metric in which they differ. */
static bool goes_before(const Sheet *sheet, guint a, guint b)
{
    for (guint i = 0; i < sheet->chosen->len; i++) {
        guint metric = metric_at(sheet, i);
        const MetricName *declared = measure_find(samples_metric(sheet->samples, metric));
        double x = samples_mean(sheet->samples, a, sheet->point, metric).value;
        double y = samples_mean(sheet->samples, b, sheet->point, metric).value;
        if (x == y || isnan(x) || isnan(y) || !declared || declared->better == BETTER_NEITHER) continue;
        return (x > y) == (declared->better == BETTER_HIGHER);
    }
    return false;
}

/* Fills the table for several variants at one sweep point.  Each row is a variant. */
static void variant_rows(const Sheet *sheet, Table *table, guint rows)
{
    guint count = sheet->samples->variants->len;
    g_autofree guint *order = g_new(guint, count + 1);
    for (guint v = 0; v < count; v++) {         /* only the first `rows` are kept in order */
        guint at = MIN(v, rows);
        for (; at && goes_before(sheet, v, order[at - 1]); at--) order[at] = order[at - 1];
        order[at] = v;
    }
    table_column(table, 'l', "", "");
    add_metric_columns(sheet, table);
    for (guint i = 0; i < rows; i++) {
        table_take(table, layout_variant(samples_variant(sheet->samples, order[i]), order[i]));
        for (guint m = 0; m < sheet->chosen->len; m++)
            add_value(sheet, table, order[i], sheet->point, metric_at(sheet, m));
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

/* Fills the table for a sweep.  Each row is a sweep point; each metric has one column per variant. */
static void setting_rows(const Sheet *sheet, Table *table, guint rows)
{
    guint variants = sheet->samples->variants->len, points = sheet->samples->points->len;
    g_autofree char *keys = setting_name(sheet->samples, -1);
    table_column(table, 'l', keys, "");
    for (guint m = 0; m < sheet->chosen->len; m++) {
        g_autofree char *heading = heading_of(sheet, metric_at(sheet, m));
        for (guint v = 0; v < variants; v++) {
            g_autofree char *name = variants > 1 ? layout_variant(samples_variant(sheet->samples, v), v) : g_strdup("");
            table_column(table, 'r', heading, name);
        }
    }
    for (guint i = 0; i < rows; i++) {
        /* If there are more sweep points than rows, select evenly spaced points. */
        guint point = sheet->samples->order[i * (points - 1) / MAX(rows - 1, 1)];
        table_take(table, setting_name(sheet->samples, (int)point));
        for (guint m = 0; m < sheet->chosen->len; m++)
            for (guint v = 0; v < variants; v++) add_value(sheet, table, v, point, metric_at(sheet, m));
    }
}

/* Fills a table of one metric for a sweep over two keys.  The key with more values gives the rows, the other one the
 * columns. */
static void two_keys(const Sheet *sheet, Table *table, guint rows)
{
    const SweepKey *first = sweep_key(sheet->samples, 0), *second = sweep_key(sheet->samples, 1);
    bool turned = first->count > second->count;
    const SweepKey *down = turned ? first : second, *across = turned ? second : first;
    guint points = sheet->samples->points->len;
    g_autofree char *metric = heading_of(sheet, sheet->subject);
    g_autofree char *heading = g_strdup_printf("%s, by %s", metric, across->heading);
    table_column(table, 'l', down->heading, "");
    for (guint i = 0; i < across->count; i++) table_column(table, 'r', heading, across->values[i].text);
    for (guint i = 0; i < MIN(rows, down->count); i++) {
        table_add(table, down->values[i].text);
        for (guint j = 0; j < across->count; j++) {
            guint point = 0;
            while (point < points && (down->places[point] != i || across->places[point] != j)) point++;
            if (point == points) table_add(table, "–");
            else add_value(sheet, table, 0, point, sheet->subject);
        }
    }
}

typedef void Form(const Sheet *sheet, Table *table, guint rows);

/* Makes the table, and reduces *rows until the table fits on the screen. */
static char *fit(const Sheet *sheet, Form *form, guint *rows)
{
    for (*rows = MIN(*rows, MAX(sheet->room.lines, 2));; (*rows)--) {
        g_autoptr(Table) table = table_new("");
        form(sheet, table, *rows);
        char *text = table_screen(table, table_rows(table), sheet->room.width);
        if (layout_lines(text) <= sheet->room.lines || *rows <= 2) return text;
        g_free(text);
    }
}

/* True if the table `text` shows at least two metrics, or if only one was chosen.  The name of the first variant occurs
 * once per metric. */
static bool shows_two_metrics(const Sheet *sheet, const char *text)
{
    const char *name = samples_variant(sheet->samples, 0), *second = strstr(text, name);
    return sheet->chosen->len < 2 || (second && strstr(second + strlen(name), name));
}

/* Returns a note on what the table leaves out, such as "3 more settings: add --all."; "" if it is complete. */
static char *omission(const Sheet *sheet, guint variants, guint points)
{
    const Samples *samples = sheet->samples;
    GString *out = g_string_new("");
    if (points == 1 && samples->points->len > 1) {
        g_autofree char *phrase = sweep_phrase(sheet->samples, sheet->point);
        g_string_append_printf(out, "With %s", phrase);
    }
    guint more = samples->points->len - points, others = samples->variants->len - variants;
    if (more) g_string_append_printf(out, "%s%u more setting%s", out->len ? "; " : "", more, more == 1 ? "" : "s");
    if (others)
        g_string_append_printf(out, "%s%u more variant%s", out->len ? "; " : "", others, others == 1 ? "" : "s");
    if (out->len) g_string_append(out, ": add --all.");
    return g_string_free(out, FALSE);
}

/* Appends a table to `out`.  If there is not enough room, leaves out its last rows, or the whole table if only one row
 * would remain.  Returns the number of rows left out. */
static guint append_table(const Table *table, TableRoom room, GString *out)
{
    guint all = table_rows(table);
    for (guint rows = all; rows >= MIN(all, 2); rows--) {
        g_autofree char *text = table_screen(table, rows, room.width);
        if (layout_lines(out->str) + (out->len > 0) + layout_lines(text) > room.lines) continue;
        g_string_append_printf(out, "%s%s", out->len ? "\n" : "", text);
        return all - rows;
    }
    return all;
}

/* Like answer_table(), for communication models: makes a table for each kind of section. */
static char *section_tables(const Samples *samples, TableRoom room, char **omitted)
{
    g_autoptr(GPtrArray) tables = exchange_tables(samples);
    GString *out = g_string_new("");
    guint more = 0;
    for (guint i = 0; i < tables->len; i++) more += append_table(tables->pdata[i], room, out);
    *omitted = more ? g_strdup_printf("%u more section%s: add --all.", more, more == 1 ? "" : "s") : g_strdup("");
    return g_string_free(out, FALSE);
}

char *answer_table(const Samples *samples, const GArray *chosen, TableRoom room, char **omitted)
{
    if (exchange_applies(samples)) return section_tables(samples, room, omitted);
    guint variants = samples->variants->len, points = samples->points->len, subject = answer_subject(samples, chosen);
    Sheet sheet = { samples, chosen, room, subject, choice_point(samples, subject) };
    guint rows = points;
    char *text = NULL;
    if (variants == 1) {
        bool single = points == 1, crossed = samples->keys->len == 2;
        if (single) rows = chosen->len;
        text = fit(&sheet, single ? metric_rows : crossed ? two_keys : setting_rows, &rows);
        *omitted = omission(&sheet, 1, single || crossed ? points : rows);
        return text;
    }
    if (points > 1 && variants <= MOST_ACROSS) {
        text = fit(&sheet, setting_rows, &rows);
        *omitted = omission(&sheet, variants, rows);
        if (shows_two_metrics(&sheet, text)) return text;
        g_free(text);
        g_free(*omitted);
    }
    rows = variants;
    text = fit(&sheet, variant_rows, &rows);
    *omitted = omission(&sheet, rows, 1);
    return text;
}
