/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The columns and cells of a table of `compare`. */
#include "core/compare.h"
#include "core/each.h"
#include "core/strv.h"
#include "report/format/layout.h"
#include "report/stored/sweep_mean.h"
#include "report/stored/sweep_scope.h"
#include "report/stored/work.h"
#include "report/summary/cell_text.h"
#include "report/summary/differences_private.h"

enum {
    MAX_NAME_WIDTH = 16,    /* of a word in the heading of a variant */
    MAX_FORMULA_WIDTH = 16, /* of a heading such as "mesh − tree" */
};

/* The optional columns. */
typedef struct {
    bool quantity;
    bool rival; /* each row names what it compares with the baseline */
    bool difference, interval, verdict;
} Columns;

bool differences_key_concerns(const Samples *samples, RowPair rows, guint key)
{
    return sweep_concerns_row(samples, rows.other, key) || sweep_concerns_row(samples, rows.base, key);
}

int differences_order(const Samples *samples, RowPair one, RowPair other)
{
    for (guint key = 0; key < samples->keys->len; key++) {
        int order = differences_key_concerns(samples, other, key) - differences_key_concerns(samples, one, key);
        if (order)
            return order;
    }
    return COMPARE(one.base.point, other.base.point);
}

/* ---- names ---- */

/* The name of a row's variant, or its value of the compared key. */
static const char *differences_name(const DifferenceTable *content, RowId row)
{
    const Samples *samples = content->samples;
    guint key = content->baseline.key;
    if (content->baseline.is_swept)
        return sweep_short_text(sweep_key(samples, key), sweep_value(samples, row.point, key));
    return samples_label(samples, row.variant);
}

char *differences_colored_name(const DifferenceTable *content, RowId row)
{
    const char *name = differences_name(content, row);
    return content->baseline.is_swept ? g_strdup(name) : layout_variant(name, row.variant);
}

static bool fits_heading(const DifferenceTable *content, RowId row)
{
    g_autoptr(GPtrArray) lines = layout_wrap(differences_name(content, row), MAX_NAME_WIDTH);
    return layout_widest(lines) <= MAX_NAME_WIDTH;
}

bool differences_headings_have_names(const DifferenceTable *content)
{
    return fits_heading(content, differences_pair(content, 0).base);
}

/* ---- columns ---- */

static Columns columns_of(const DifferenceTable *content)
{
    RowPair first = differences_pair(content, 0);
    Columns has = { .quantity = content->quantities->len > 1 };
    has.rival = content->baseline.is_swept || !fits_heading(content, first.other) || !fits_heading(content, first.base);
    for (guint i = 0; i < content->pairs->len; i++)
        has.rival |= differences_pair(content, i).other.variant != first.other.variant;

    FOR_POINTERS (const ComparedQuantity, quantity, content->quantities) {
        for (guint i = 0; quantity->findings && i < content->pairs->len; i++) {
            const Finding *finding = differences_finding(content, quantity, i);
            bool is_shown = finding->decision.obstacle == OBSTACLE_NONE;
            has.verdict = true;
            has.difference |= is_shown;
            has.interval |= is_shown && finding->paired.difference.count > 1 && !finding->exact;
        }
    }
    return has;
}

static bool is_compared_key(const DifferenceTable *content, guint key)
{
    return content->baseline.is_swept && key == content->baseline.key;
}

static void add_label_columns(Table *table, const DifferenceTable *content, Columns has)
{
    const Samples *samples = content->samples;
    bool has_variants = has.rival && !content->baseline.is_swept;
    table_set_labels(table, has.quantity + samples->keys->len + has_variants);

    if (has.quantity)
        table_add_column(table, (TableColumn){ .align = 'l', .is_prose = true }, "metric");
    for (guint key = 0; key < samples->keys->len; key++)
        if (!is_compared_key(content, key))
            sweep_column_add(table, sweep_key(samples, key));

    if (content->baseline.is_swept)
        sweep_column_add(table, sweep_key(samples, content->baseline.key));
    if (has_variants)
        table_column(table, 'l', "variant", "");
}

void differences_add_label_columns(Table *table, const DifferenceTable *content)
{
    add_label_columns(table, content, (Columns){ .rival = true });
}

static void add_number_columns(Table *table, const DifferenceTable *content, Columns has)
{
    const char *base = differences_name(content, differences_pair(content, 0).base);
    const char *other = differences_name(content, differences_pair(content, 0).other);
    if (has.rival) {
        g_autofree char *baseline = g_strdup_printf("baseline (%s)", base);
        table_column(table, 'r', content->baseline.is_swept ? "this setting" : "this variant", "");
        table_column(table, 'r', differences_headings_have_names(content) ? baseline : "baseline", "");
    } else {
        table_column(table, 'r', base, "");
        table_column(table, 'r', other, "");
    }

    g_autofree char *formula = g_strconcat(other, " −" NO_BREAK, base, NULL);
    if (has.difference)
        table_column(table, 'r', !has.rival && layout_width(formula) <= MAX_FORMULA_WIDTH ? formula : "difference", "");
    if (has.interval)
        table_column(table, 'l', INTERVAL_HEADING, "");
}

static const char *verdict_heading(const DifferenceTable *content)
{
    const ComparedQuantity *first = content->quantities->pdata[0];
    if (measure_better(first->metric) == BETTER_NEITHER)
        return "higher";
    return content->quantities->len == 1 && measure_is_pooled(first->metric) ? "cheaper" : "better";
}

/* ---- cells ---- */

void differences_add_point(Table *table, const DifferenceTable *content, RowPair rows)
{
    const Samples *samples = content->samples;
    for (guint key = 0; key < samples->keys->len; key++) {
        const char *value = sweep_cell_text(samples, rows.other.point, key);
        if (!is_compared_key(content, key))
            table_add(table, differences_key_concerns(samples, rows, key) ? value : SWEEP_ANY_VALUE);
    }
}

static void add_value(Table *table, const Samples *samples, const ComparedQuantity *quantity, RowId row)
{
    if (quantity->shows_counts) {
        g_autofree char *counts = work_counts(samples, row, quantity->metric);
        table_add(table, counts ? counts : WORK_NO_RATIO);
        return;
    }

    g_auto(CellText) cell = cell_text(samples, row, quantity->metric, quantity->scale);
    g_autofree char *marks = g_strconcat(cell.mark, summary_symbols(marks_of_row(samples, row)), NULL);
    table_add_marked(table, cell.value, marks);
}

static double shown_value(const Samples *samples, RowId row, const char *metric)
{
    return cell_judge(samples, row, metric).estimate.value;
}

CellText differences_cell(const Samples *samples, const Finding *finding, Scale scale)
{
    if (finding->decision.obstacle != OBSTACLE_NONE)
        return value_missing("");

    double other = shown_value(samples, finding->rows.other, finding->metric);
    double base = shown_value(samples, finding->rows.base, finding->metric);
    CellText cell = value_difference(&finding->paired.difference, other, base, scale);
    if (finding->exact)
        string_reset(&cell.interval, g_strdup(INTERVAL_EXACT));
    return cell;
}

static bool is_switch(const char *value)
{
    return g_str_equal(value, "yes") || g_str_equal(value, "no");
}

char *differences_verdict_text(const DifferenceTable *content, RowPair rows, Decision decision)
{
    g_autofree char *base = differences_colored_name(content, rows.base);
    g_autofree char *other = differences_colored_name(content, rows.other);
    if (!content->baseline.is_swept)
        return decision_text(decision, base, other);

    /* Below the heading "better", "yes" would read as an answer, and "2 up to 30 ms, then 8" as a range. */
    bool is_range = decision.winner == WINNER_DEPENDS && sweep_key(content->samples, content->baseline.key)->numeric;
    bool is_ambiguous = is_range || g_str_equal(base, other); /* a zipped list can repeat a value */
    return decision_text(decision, is_ambiguous || is_switch(base) ? "baseline" : base,
                         is_ambiguous || is_switch(other) ? "this setting" : other);
}

/* A narrow table of several quantities has no room for "not comparable", so it leaves that to its notes. */
static char *verdict_text(const DifferenceTable *content, const Finding *finding, Columns has)
{
    if (finding->decision.winner == WINNER_NONE && has.quantity && has.interval && !content->is_wide)
        return g_strdup("");
    return differences_verdict_text(content, finding->rows, finding->decision);
}

static void add_row(Table *table, const DifferenceTable *content, Columns has, const ComparedQuantity *quantity,
                    guint pair)
{
    RowPair rows = differences_pair(content, pair);
    if (has.quantity)
        table_add(table, quantity->heading);
    differences_add_point(table, content, rows);

    /* A variant's own value stands next to its name. */
    if (has.rival)
        table_take(table, differences_colored_name(content, rows.other));
    add_value(table, content->samples, quantity, has.rival ? rows.other : rows.base);
    add_value(table, content->samples, quantity, has.rival ? rows.base : rows.other);
    if (!quantity->findings)
        return;

    const Finding *finding = differences_finding(content, quantity, pair);
    g_auto(CellText) difference = differences_cell(content->samples, finding, quantity->scale);
    if (has.difference)
        table_add_value(table, &difference, has.interval);
    table_take(table, verdict_text(content, finding, has));
}

Table *differences_make_table(const DifferenceTable *content)
{
    Columns has = columns_of(content);
    Table *table = table_new("");
    add_label_columns(table, content, has);
    add_number_columns(table, content, has);
    if (has.verdict)
        table_add_column(table, (TableColumn){ .align = 'l', .is_prose = true }, verdict_heading(content));
    table_join_last_columns(table, has.difference + has.interval + has.verdict);

    for (guint q = 0; q < content->quantities->len; q++)
        for (guint pair = 0; pair < content->pairs->len; pair++)
            add_row(table, content, has, content->quantities->pdata[q], pair);
    return table;
}
