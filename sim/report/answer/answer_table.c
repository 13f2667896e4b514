/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Chooses the form, the rows and the columns of the table below the answer. */
#include "report/answer/sheet.h"

#include <math.h>
#include <string.h>

#include "report/layout.h"

enum { MOST_ACROSS = 3 };       /* maximum number of variants as columns; more variants become rows */
enum { LONGEST_NAMES = 110 };   /* characters for the names of the variants that have no room */
enum { WHOLE_SWEEP = 7 };       /* a sweep of so many points is never shortened */

/* A form, and what the table shows in it. */
typedef struct {
    SheetForm *form;
    guint rows, all_rows;
    guint metrics;              /* so many at the start of `chosen` */
    bool fits;                  /* it is not too wide */
    char *text;
} Draft;

/* Sorts variants: the better one in the first metric in which they differ comes first. */
static int better_first(const void *a, const void *b, void *data)
{
    const CellGrid *sheet = data;
    for (guint i = 0; i < sheet->chosen->len; i++) {
        guint metric = sheet_metric(sheet, i);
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
    const CellGrid *sheet = data;
    guint metric = sheet_metric(sheet, sheet->subject);
    const MetricName *declared = measure_find(samples_metric(sheet->samples, metric));
    double x = samples_mean(sheet->samples, 0, *(const guint *)a, metric).value;
    double y = samples_mean(sheet->samples, 0, *(const guint *)b, metric).value;
    return declared && declared->better == BETTER_HIGHER ? (x > y) - (x < y) : (x < y) - (x > y);
}

static guint widest_line(const char *text)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    guint widest = 0;
    for (guint i = 0; lines[i]; i++) widest = MAX(widest, layout_width(lines[i]));
    return widest;
}

/* The number of metrics at the start of `chosen` up to the last one that `answer` names. */
static guint metrics_asked(const CellGrid *sheet)
{
    g_autoptr(GArray) asked = choice_answer(sheet->samples);
    int reach = samples_find(sheet->samples->metrics, "delivery_ratio");
    guint count = 0;
    for (guint i = 0; i < sheet->chosen->len; i++) {
        guint metric = sheet_metric(sheet, i);
        if (answer_contains(asked, answer_phase(sheet->samples, metric) ? (guint)reach : metric)) count = i + 1;
    }
    return count;
}

static guint rows_needed(const CellGrid *sheet, SheetForm *form, guint all_rows)
{
    if (form == sheet_metric_rows) return MAX(metrics_asked(sheet), 2);
    if (form == sheet_variant_rows || form == sheet_setting_columns) return 2;
    return all_rows <= WHOLE_SWEEP ? all_rows : MAX(sheet->quoted->len, 2);
}

static guint metrics_in(const CellGrid *sheet, SheetForm *form, const Table *table)
{
    if (form == sheet_metric_rows) return table_rows(table);
    if (form == sheet_two_keys) return sheet->subject + 1;
    guint across = form == sheet_setting_rows ? sheet->samples->variants->len
                 : form == sheet_setting_columns ? sheet->point_count : 1;
    return (table_columns_shown(table, table_rows(table), sheet->width) - 1) / across;
}

/* Makes the table with as many of its rows as have room.  Free the text. */
static Draft draft_of(const CellGrid *sheet, SheetForm *form, guint all_rows)
{
    guint needed = MIN(rows_needed(sheet, form, all_rows), all_rows);
    for (guint rows = MAX(MIN(all_rows, sheet->lines), needed); ; rows--) {
        g_autoptr(Table) table = table_new("");
        form(sheet, table, rows);
        char *text = table_screen(table, table_rows(table), sheet->width);
        if (layout_lines(text) <= sheet->lines || rows <= needed)
            return (Draft){ form, rows, all_rows, metrics_in(sheet, form, table), widest_line(text) <= sheet->width,
                            text };
        g_free(text);
    }
}

static void redraft(Draft *draft, const CellGrid *sheet, SheetForm *form, guint all_rows)
{
    g_free(draft->text);
    *draft = draft_of(sheet, form, all_rows);
}

/* Tries a table with all variants at all sizes.  The other swept keys keep the values that the answer describes, unless
 * all their values have room. */
static void draft_sizes(CellGrid *sheet, Draft *draft)
{
    g_autoptr(GArray) sizes = choice_sizes(sheet->samples, sheet->point);
    redraft(draft, sheet, sheet_setting_rows, sheet->point_count);
    if (draft->rows < sheet->point_count || !draft->fits) {
        memcpy(sheet->points, sizes->data, sizes->len * sizeof(guint));
        sheet->point_count = sizes->len;
        redraft(draft, sheet, sheet_setting_rows, sizes->len);
    }
    if (!draft->fits) redraft(draft, sheet, sheet_setting_columns, sheet->samples->variants->len);
}

/* Tries a table with all variants at the sweep points that the sentences quote. */
static void draft_quoted(CellGrid *sheet, Draft *draft)
{
    sheet->point_count = 0;
    for (guint i = 0; i < sheet->samples->points->len; i++) {
        guint point = sheet->samples->order[i];
        if (answer_contains(sheet->quoted, point)) sheet->points[sheet->point_count++] = point;
    }
    redraft(draft, sheet, sheet_setting_columns, sheet->samples->variants->len);
}

static Draft best_draft(CellGrid *sheet)
{
    const Samples *samples = sheet->samples;
    guint variants = samples->variants->len, points = samples->points->len;
    if (variants == 1 && points == 1) return draft_of(sheet, sheet_metric_rows, sheet->chosen->len);
    if (variants == 1 && samples->keys->len == 2)
        return draft_of(sheet, sheet_two_keys, MAX(sweep_key(samples, 0)->count, sweep_key(samples, 1)->count));
    if (variants == 1) return draft_of(sheet, sheet_setting_rows, points);
    Draft draft = { 0 };
    if (choice_size_key(samples) >= 0) {
        draft_sizes(sheet, &draft);
    } else if (points > 1 && variants <= MOST_ACROSS) {
        redraft(&draft, sheet, sheet_setting_rows, points);
        draft.fits &= draft.metrics > sheet->subject || metrics_asked(sheet) > sheet->subject;
    }
    if (!draft.fits && sheet->quoted->len > 1) draft_quoted(sheet, &draft);
    if (!draft.fits) redraft(&draft, sheet, sheet_variant_rows, variants);
    return draft;
}

/* Returns tables in the form and with the rows of `draft`, for the metrics of `answer` that it does not show. */
static char *further_tables(const CellGrid *whole, const Draft *draft)
{
    GString *out = g_string_new("");
    guint asked = metrics_asked(whole), next = draft->form == sheet_two_keys ? 0 : draft->metrics;
    while (next < asked) {
        if (draft->form == sheet_two_keys && next == whole->subject && ++next == asked) break;
        g_autoptr(GArray) rest = g_array_new(FALSE, FALSE, sizeof(guint));
        CellGrid sheet = *whole;
        sheet.chosen = g_array_append_vals(rest, &g_array_index(whole->chosen, guint, next), asked - next);
        sheet.scales += next;
        sheet.places += next;
        sheet.subject = 0;
        g_autoptr(Table) table = table_new("");
        draft->form(&sheet, table, draft->rows);
        g_autofree char *text = table_screen(table, table_rows(table), sheet.width);
        g_string_append_printf(out, "\n%s", text);
        next += MAX(metrics_in(&sheet, draft->form, table), 1);
    }
    return g_string_free(out, FALSE);
}

/* Names the variants after the first `shown` rows. */
static char *hidden_names(const CellGrid *sheet, guint shown)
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
static char *omission(const CellGrid *sheet, guint variants, guint points)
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

static char *omission_of(const CellGrid *sheet, const Draft *draft)
{
    guint variants = sheet->samples->variants->len, points = sheet->samples->points->len;
    if (draft->form == sheet_metric_rows) return omission(sheet, 1, 1);
    if (draft->form == sheet_two_keys) return omission(sheet, 1, points * draft->rows / draft->all_rows);
    if (draft->form == sheet_setting_rows) return omission(sheet, variants, draft->rows);
    return omission(sheet, draft->rows, draft->form == sheet_setting_columns ? sheet->point_count : 1);
}

/* Appends a table to `out`.  If there is not enough room, leaves out its last rows, or the whole table if only one row
 * would remain.  Returns the number of rows left out. */
static guint append_table(const Table *table, guint width, guint lines, GString *out)
{
    guint all = table_rows(table);
    for (guint rows = MIN(all, lines); rows >= MIN(all, 2); rows--) {
        g_autofree char *text = table_screen(table, rows, width);
        if (layout_lines(out->str) + (out->len > 0) + layout_lines(text) > lines) continue;
        g_string_append_printf(out, "%s%s", out->len ? "\n" : "", text);
        return all - rows;
    }
    return all;
}

/* Like answer_table(), for communication models: makes a table for each kind of section. */
static AnswerTable section_tables(const TableOrder *order, guint lines)
{
    g_autoptr(GPtrArray) tables = exchange_tables(order->samples);
    GString *out = g_string_new("");
    guint more = 0;
    for (guint i = 0; i < tables->len; i++) more += append_table(tables->pdata[i], order->width, lines, out);
    char *omitted = more ? g_strdup_printf("%u more section%s: add --all.", more, more == 1 ? "" : "s") : g_strdup("");
    return (AnswerTable){ g_string_free(out, FALSE), g_strdup(""), omitted, false, order->chosen->len };
}

/* Gives each metric one unit and one number of decimal places. */
static void measure_columns(CellGrid *sheet)
{
    guint points = sheet->samples->points->len, count = sheet->samples->variants->len * points;
    g_autofree Estimate *means = g_new(Estimate, count + 1);
    for (guint m = 0; m < sheet->chosen->len; m++) {
        for (guint i = 0; i < count; i++)
            means[i] = samples_mean(sheet->samples, i / points, i % points, sheet_metric(sheet, m));
        sheet->scales[m] = samples_scale(sheet->samples, sheet_metric(sheet, m));
        sheet->places[m] = measure_places(means, count, sheet->scales[m]);
    }
}

void answer_table_clear(AnswerTable *table)
{
    g_free(table->text);
    g_free(table->more);
    g_free(table->omitted);
}

AnswerTable answer_table(const TableOrder *order, guint lines)
{
    const Samples *samples = order->samples;
    const GArray *chosen = order->chosen;
    if (exchange_applies(samples)) return section_tables(order, lines);
    guint variants = samples->variants->len, points = samples->points->len;
    g_autofree Scale *scales = g_new(Scale, chosen->len);
    g_autofree int *places = g_new(int, chosen->len);
    g_autofree guint *rows = g_new(guint, variants), *settings = g_memdup2(samples->order, points * sizeof(guint));
    CellGrid sheet = { .samples = samples, .chosen = chosen, .quoted = order->quoted, .width = order->width,
                    .lines = lines, .point = order->focus.point, .scales = scales, .places = places,
                    .variants = rows, .points = settings, .point_count = points };
    while (sheet_metric(&sheet, sheet.subject) != order->focus.subject) sheet.subject++;
    measure_columns(&sheet);
    for (guint v = 0; v < variants; v++) rows[v] = v;
    g_qsort_with_data(rows, (int)variants, sizeof *rows, better_first, &sheet);
    if (variants == 1 && samples->keys->len == 1 && !sweep_key(samples, 0)->numeric)
        g_qsort_with_data(settings, (int)points, sizeof *settings, worse_first, &sheet);
    Draft draft = best_draft(&sheet);
    bool fewer_sizes = choice_size_key(samples) >= 0 && sheet.point_count < points;
    bool fewer_rows = draft.rows < draft.all_rows && draft.form != sheet_metric_rows;
    return (AnswerTable){ .text = draft.text, .more = further_tables(&sheet, &draft),
                          .omitted = omission_of(&sheet, &draft), .shown = MAX(draft.metrics, metrics_asked(&sheet)),
                          .lacks_rows = fewer_sizes || fewer_rows };
}
