/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/answer/answer_private.h"

#include <math.h>
#include <string.h>

#include "report/layout.h"
#include "report/table.h"

enum { MOST_ACROSS = 3 };       /* maximum number of variants as columns; more variants become rows */
enum { LONGEST_NAMES = 110 };   /* characters for the names of the variants that have no room */

typedef struct {
    const Samples *samples;
    const GArray *chosen;
    TableRoom room;
    guint subject, point;       /* what the answer describes: a position in `chosen`, and a sweep point */
    Scale *scales;              /* for each chosen metric: its unit, and its decimal places */
    int *places;
    guint *variants, *points;   /* the variants and the sweep points, in the order of the rows */
    guint point_count;          /* length of `points` */
} Sheet;

static guint metric_at(const Sheet *sheet, guint i) { return g_array_index(sheet->chosen, guint, i); }

/* `i` is a position in `chosen`. */
static void add_value(const Sheet *sheet, Table *table, guint variant, guint point, guint i)
{
    Estimate mean = samples_mean(sheet->samples, variant, point, metric_at(sheet, i));
    g_autofree char *interval = NULL, *number = measure_aligned(&mean, sheet->scales[i], sheet->places[i], &interval);
    table_add_pair(table, number, interval);
}

static char *heading_of(const Sheet *sheet, guint i)
{
    return measure_heading(samples_metric(sheet->samples, metric_at(sheet, i)), sheet->scales[i]);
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
        g_autofree char *heading = measure_heading(plain, sheet->scales[i]);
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

/* Sorts variants: the better one in the first metric in which they differ comes first. */
static int better_first(const void *a, const void *b, void *data)
{
    const Sheet *sheet = data;
    for (guint i = 0; i < sheet->chosen->len; i++) {
        guint metric = metric_at(sheet, i);
        const MetricName *declared = measure_find(samples_metric(sheet->samples, metric));
        double x = samples_mean(sheet->samples, *(const guint *)a, sheet->point, metric).value;
        double y = samples_mean(sheet->samples, *(const guint *)b, sheet->point, metric).value;
        if (x == y || isnan(x) || isnan(y) || !declared || declared->better == BETTER_NEITHER) continue;
        return (x > y) == (declared->better == BETTER_HIGHER) ? -1 : 1;
    }
    return 0;
}

/* Sorts sweep points that are names, such as the nodes that crash: the worst comes first. */
static int worse_first(const void *a, const void *b, void *data)
{
    const Sheet *sheet = data;
    guint metric = metric_at(sheet, sheet->subject);
    const MetricName *declared = measure_find(samples_metric(sheet->samples, metric));
    double x = samples_mean(sheet->samples, 0, *(const guint *)a, metric).value;
    double y = samples_mean(sheet->samples, 0, *(const guint *)b, metric).value;
    return declared && declared->better == BETTER_HIGHER ? (x > y) - (x < y) : (x < y) - (x > y);
}

/* Fills the table for several variants at one sweep point.  Each row is a variant. */
static void variant_rows(const Sheet *sheet, Table *table, guint rows)
{
    table_column(table, 'l', "", "");
    add_metric_columns(sheet, table);
    for (guint i = 0; i < rows; i++) {
        guint v = sheet->variants[i];
        table_take(table, layout_variant(samples_label(sheet->samples, v), v));
        for (guint m = 0; m < sheet->chosen->len; m++) add_value(sheet, table, v, sheet->point, m);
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
    for (guint i = 0; i < rows; i++) {
        /* If there are more sweep points than rows, select evenly spaced points. */
        guint point = sheet->points[i * (points - 1) / MAX(rows - 1, 1)];
        table_take(table, setting_name(sheet->samples, (int)point));
        for (guint m = 0; m < sheet->chosen->len; m++)
            for (guint v = 0; v < variants; v++) add_value(sheet, table, v, point, m);
    }
}

/* Like setting_rows(), but each row is a variant, and each metric has one column per sweep point. */
static void setting_columns(const Sheet *sheet, Table *table, guint rows)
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
            for (guint p = 0; p < sheet->point_count; p++) add_value(sheet, table, v, sheet->points[p], m);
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
    for (*rows = MIN(*rows, sheet->room.lines); ; (*rows)--) {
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
    const char *name = samples_label(sheet->samples, 0), *second = strstr(text, name);
    return sheet->chosen->len < 2 || (second && strstr(second + strlen(name), name));
}

/* Names the variants after the first `shown` rows. */
static char *hidden_names(const Sheet *sheet, guint shown)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    guint count = sheet->samples->variants->len, i = shown;
    for (guint width = 0; i < count && (width < LONGEST_NAMES || i + 1 == count); i++) {
        g_ptr_array_add(names, table_clean(samples_label(sheet->samples, sheet->variants[i])));
        width += layout_width(names->pdata[names->len - 1]) + 2;
    }
    if (i < count) g_ptr_array_add(names, g_strdup_printf("%u more", count - i));
    return layout_list(names);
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
    g_autofree char *names = others ? hidden_names(sheet, variants) : NULL;
    if (others)
        g_string_append_printf(out, "%s%u more variant%s (%s)", out->len ? "; " : "", others, others == 1 ? "" : "s",
                               names);
    if (out->len) g_string_append(out, ": add --all.");
    return g_string_free(out, FALSE);
}

/* Appends a table to `out`.  If there is not enough room, leaves out its last rows, or the whole table if only one row
 * would remain.  Returns the number of rows left out. */
static guint append_table(const Table *table, TableRoom room, GString *out)
{
    guint all = table_rows(table);
    for (guint rows = MIN(all, room.lines); rows >= MIN(all, 2); rows--) {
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

/* Gives each metric one unit and one number of decimal places. */
static void measure_columns(Sheet *sheet)
{
    guint points = sheet->samples->points->len, count = sheet->samples->variants->len * points;
    g_autofree Estimate *means = g_new(Estimate, count + 1);
    for (guint m = 0; m < sheet->chosen->len; m++) {
        for (guint i = 0; i < count; i++)
            means[i] = samples_mean(sheet->samples, i / points, i % points, metric_at(sheet, m));
        sheet->scales[m] = samples_scale(sheet->samples, metric_at(sheet, m));
        sheet->places[m] = measure_places(means, count, sheet->scales[m]);
    }
}

static guint widest_line(const char *text)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    guint widest = 0;
    for (guint i = 0; lines[i]; i++) widest = MAX(widest, layout_width(lines[i]));
    return widest;
}

/* Makes a table with all variants at all sizes, or returns NULL if no size is swept or the screen is too narrow.  The
 * other swept keys keep the values that the answer describes, unless all their values have room. */
static char *sizes_text(Sheet *sheet, char **omitted, Form **form)
{
    const Samples *samples = sheet->samples;
    g_autoptr(GArray) sizes = choice_sizes(samples, sheet->point);
    guint variants = samples->variants->len, rows = sheet->point_count;
    if (!sizes->len) return NULL;
    g_autofree char *text = fit(sheet, *form = setting_rows, &rows);
    if (rows < sheet->point_count || widest_line(text) > sheet->room.width) {
        memcpy(sheet->points, sizes->data, sizes->len * sizeof(guint));
        rows = sheet->point_count = sizes->len;
        g_free(text);
        text = fit(sheet, setting_rows, &rows);
    }
    if (widest_line(text) > sheet->room.width) {
        rows = sheet->point_count;
        g_free(text);
        text = fit(sheet, *form = setting_columns, &variants);
    }
    if (widest_line(text) > sheet->room.width) return NULL;
    *omitted = omission(sheet, variants, rows);
    return g_steal_pointer(&text);
}

static char *sheet_text(Sheet *sheet, char **omitted, Form **form)
{
    guint variants = sheet->samples->variants->len, points = sheet->samples->points->len, rows = points;
    char *text = NULL;
    if (variants == 1) {
        bool single = points == 1, crossed = sheet->samples->keys->len == 2;
        if (single) rows = sheet->chosen->len;
        text = fit(sheet, *form = single ? metric_rows : crossed ? two_keys : setting_rows, &rows);
        guint longer = crossed ? MAX(sweep_key(sheet->samples, 0)->count, sweep_key(sheet->samples, 1)->count) : 1;
        *omitted = omission(sheet, 1, single ? 1 : crossed ? points * MIN(rows, longer) / longer : rows);
        return text;
    }
    if ((text = sizes_text(sheet, omitted, form))) return text;
    if (points > 1 && variants <= MOST_ACROSS && choice_size_key(sheet->samples) < 0) {
        text = fit(sheet, *form = setting_rows, &rows);
        *omitted = omission(sheet, variants, rows);
        if (shows_two_metrics(sheet, text)) return text;
        g_free(text);
        g_free(*omitted);
    }
    rows = variants;
    text = fit(sheet, *form = variant_rows, &rows);
    *omitted = omission(sheet, rows, 1);
    return text;
}

/* Returns the number of metrics that the table `text` shows: without the others, it stays the same. */
static guint metrics_shown(Sheet sheet, Form *form, const char *text)
{
    if (form == two_keys) return sheet.subject + 1;
    if (form == metric_rows) return MIN(layout_lines(text), sheet.chosen->len);
    const GArray *chosen = sheet.chosen;
    g_autoptr(GArray) first = g_array_new(FALSE, FALSE, sizeof(guint));
    sheet.chosen = first;
    while (first->len < chosen->len) {
        g_array_append_val(first, g_array_index(chosen, guint, first->len));
        guint rows = form == setting_rows ? sheet.point_count : sheet.samples->variants->len;
        g_autofree char *part = fit(&sheet, form, &rows);
        if (strcmp(part, text) == 0) break;
    }
    return first->len;
}

char *answer_table(const Samples *samples, const GArray *chosen, TableRoom room, char **omitted, guint *shown)
{
    *shown = chosen->len;
    if (exchange_applies(samples)) return section_tables(samples, room, omitted);
    guint variants = samples->variants->len, points = samples->points->len, subject = answer_subject(samples, chosen);
    g_autofree Scale *scales = g_new(Scale, chosen->len);
    g_autofree int *places = g_new(int, chosen->len);
    g_autofree guint *rows = g_new(guint, variants), *settings = g_memdup2(samples->order, points * sizeof(guint));
    Sheet sheet = { samples, chosen, room, 0, choice_point(samples, subject), scales, places, rows, settings, points };
    while (metric_at(&sheet, sheet.subject) != subject) sheet.subject++;
    measure_columns(&sheet);
    for (guint v = 0; v < variants; v++) rows[v] = v;
    g_qsort_with_data(rows, (int)variants, sizeof *rows, better_first, &sheet);
    if (variants == 1 && samples->keys->len == 1 && !sweep_key(samples, 0)->numeric)
        g_qsort_with_data(settings, (int)points, sizeof *settings, worse_first, &sheet);
    Form *form;
    char *text = sheet_text(&sheet, omitted, &form);
    *shown = metrics_shown(sheet, form, text);
    return text;
}
