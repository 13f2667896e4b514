/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The answer of `sensitivity`, as text and as JSON. */
#include <math.h>
#include <string.h>

#include "report/format/json.h"
#include "report/format/layout.h"
#include "analysis/sensitivity/sensitivity.h"
#include "report/format/table.h"

enum { LINES_MOST = 23, VARIANTS_NAMED = 6, RIVALS_NAMED = 3, VALUE_WIDEST = 16, EFFECT_NARROWEST = 24 };

static const Effect *effect_at(const Sensitivity *sensitivity, guint i)
{
    return &g_array_index(sensitivity->found, Effect, i);
}

bool sensitivity_is_time(const char *metric)
{
    const char *unit = measure_scale(metric, 1).unit;
    return strcmp(unit, "ms") == 0 || strcmp(unit, "s") == 0;
}

char *sensitivity_value(const char *metric, Reading reading)
{
    if (isnan(reading.value))
        return g_strdup(sensitivity_is_time(metric) ? "never" : "no" NO_BREAK "value");

    g_autofree char *number = measure_value(metric, reading.value);
    return g_strconcat(reading.is_bound ? ">" : "", number, NULL);
}

static void append_taken(GString *text, char *part)
{
    g_string_append(text, part);
    g_free(part);
}

static char *name_of(const Sensitivity *sensitivity, uint32_t variant)
{
    return layout_variant(sensitivity->plan->variants[variant], variant);
}

/* ---- the headline ---- */

static gint by_value(gconstpointer a, gconstpointer b, gpointer values)
{
    const Reading *readings = values;
    double x = readings[*(const guint *)a].value, y = readings[*(const guint *)b].value;
    return isnan(x) || isnan(y) ? !!isnan(x) - !!isnan(y) : (x > y) - (x < y);
}

/* Such as "Delivery ratio, with fraction = 20 %: tree 38 %, mesh 100 %." */
static char *headline(const Sensitivity *sensitivity)
{
    const Plan *plan = sensitivity->plan;
    g_autofree char *label = measure_label(sensitivity->metrics[0]), *clean = table_clean(label);
    g_autofree char *point = table_clean(plan->points[sensitivity->point].label);
    GString *text = g_string_new(clean);
    if (!strchr(clean, '_'))
        *text->str = g_ascii_toupper(*text->str);
    g_string_append_printf(text, "%s%s:", *point ? ", with " : "", point);

    g_autoptr(GArray) order = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint v = 0; v < plan->variant_count; v++)
        g_array_append_val(order, v);
    g_array_sort_with_data(order, by_value, sensitivity->present);

    for (guint i = 0; i < MIN(order->len, VARIANTS_NAMED); i++) {
        guint v = g_array_index(order, guint, i);
        g_string_append(text, i ? ", " : " ");
        if (order->len > 1) {
            append_taken(text, name_of(sensitivity, v));
            g_string_append(text, NO_BREAK);
        }
        append_taken(text, sensitivity_value(sensitivity->metrics[0], sensitivity->present[v]));
    }
    if (order->len > VARIANTS_NAMED)
        g_string_append_printf(text, ", and %u more", order->len - VARIANTS_NAMED);
    g_string_append_c(text, '.');

    if (!sensitivity->found->len)
        g_string_append(text, "  Parameters that decide this answer: none found.");
    else if (order->len > 1 && !sensitivity->ranked)
        g_string_append(text, "  The variants do not differ clearly.");
    else if (order->len > 1 && effect_at(sensitivity, 0)->order == ORDER_KEPT)
        g_string_append(text, "  Parameters that change this order: none found.");
    return g_string_free(text, FALSE);
}

/* ---- the table ---- */

/* Appends for example ": now slower than mesh". */
static void add_order(GString *text, const Sensitivity *sensitivity, const Effect *effect)
{
    const Gap *first = NULL;
    g_autoptr(GPtrArray) others = g_ptr_array_new_with_free_func(g_free);
    bool rose = effect->sign > 0;
    for (guint i = 0; i < effect->gaps->len; i++) {
        const Gap *gap = &g_array_index(effect->gaps, Gap, i);
        if (gap->order != effect->order)
            continue;
        if (!first)
            first = gap;

        bool is_lower = effect->variant == gap->lower, is_in = is_lower || effect->variant == gap->higher;
        if (!effect->metric && is_in && (is_lower == rose || gap->order == ORDER_ERASED))
            g_ptr_array_add(others, name_of(sensitivity, is_lower ? gap->higher : gap->lower));
    }
    if (!first)
        return;

    g_string_append(text, others->len ? ": now " : "; ");
    if (!others->len) {
        g_autofree char *name = name_of(sensitivity, first->lower), *label = measure_label(sensitivity->metrics[0]);
        g_string_append_printf(text, "%s%s%s is now ", effect->metric ? label : "", effect->metric ? ": " : "", name);
        g_ptr_array_add(others, name_of(sensitivity, first->higher));
        rose = true;
    }

    bool lacking = isnan(g_array_index(effect->shifts, Shift, 0).after.value);
    if (effect->order == ORDER_ERASED)
        g_string_append(text, lacking ? "like " : "close to ");
    else if (sensitivity_is_time(sensitivity->metrics[0]))
        g_string_append(text, rose ? "slower than " : "faster than ");
    else
        g_string_append(text, rose ? "above " : "below ");
    append_taken(text, others->len > RIVALS_NAMED ? g_strdup_printf("%u variants", others->len) : layout_list(others));
}

static char *effect_text(const Sensitivity *sensitivity, const Effect *effect)
{
    const char *metric = sensitivity->metrics[effect->metric];
    const Shift *shift = &g_array_index(effect->shifts, Shift, 0);
    GString *text = g_string_new(NULL);
    if (sensitivity->plan->variant_count > 1) {
        append_taken(text, name_of(sensitivity, effect->variant));
        g_string_append(text, effect->metric ? ", " : " ");
    }
    if (effect->metric) {
        append_taken(text, measure_label(metric));
        g_string_append_c(text, ' ');
    }

    append_taken(text, sensitivity_value(metric, shift->before));
    g_string_append(text, NO_BREAK "→" NO_BREAK);
    append_taken(text, sensitivity_value(metric, shift->after));
    if (shift->lacking && !isnan(shift->after.value))
        g_string_append_printf(text, " (no value in %u of %u runs)", shift->lacking, shift->runs);

    add_order(text, sensitivity, effect);
    return g_string_free(text, FALSE);
}

static void add_table(GString *out, const Sensitivity *sensitivity, guint rows, guint width)
{
    Table *table = table_new("llll");
    table_row(table, "  parameter", "from", "changed to", "effect", NULL);
    for (guint i = 0; i < rows; i++) {
        const Effect *effect = effect_at(sensitivity, i);
        const VariedScenario *varied = effect_varied(effect);
        bool long_from = layout_width(varied->from) > VALUE_WIDEST;
        table_take(table, g_strconcat(varied->written ? "  " : "* ", effect->variation->key, NULL));
        table_add(table, long_from ? "…" : varied->from);
        table_add(table, long_from ? effect->variation->how : varied->to);
        table_take(table, effect_text(sensitivity, effect));
    }
    table_end_wrapped(table, width, EFFECT_NARROWEST, out);
}

/* ---- what was tried ---- */

static void add_failed(GString *text, const GPtrArray *failed)
{
    if (!failed->len)
        return;

    const Variation *first = failed->pdata[0];
    g_autofree char *why = g_strndup(first->obstacle, strcspn(first->obstacle, ";\n"));
    g_autofree char *whole = g_strdup_printf("%s, %s (%s)", first->key, first->how, why), *clean = table_clean(whole);
    g_string_append_printf(text, "  Could not be run: %s", clean);
    if (failed->len > 1)
        g_string_append_printf(text, ", and %u more", failed->len - 1);
    g_string_append_c(text, '.');
}

static char *footer(const Sensitivity *sensitivity, guint rows, guint latency_rows)
{
    GString *text = g_string_new(NULL);
    guint tried = sensitivity->tried->len, plain = sensitivity->proportional->len, more = sensitivity->untested->len;
    bool unwritten = false;
    for (guint i = 0; i < rows; i++)
        unwritten |= !effect_varied(effect_at(sensitivity, i))->written;
    for (guint i = 0; i < latency_rows; i++)
        unwritten |= !effect_varied(effect_at(sensitivity->latency, i))->written;

    if (unwritten)
        g_string_append(text, "* not set in the scenario.  ");
    if (rows < sensitivity->found->len)
        g_string_append_printf(text, "The figure has %u more.  ", sensitivity->found->len - rows);
    if (sensitivity->latency && latency_rows < sensitivity->latency->found->len)
        g_string_append_printf(text, "--format json has %u more for latency.  ",
                               sensitivity->latency->found->len - latency_rows);

    g_string_append_printf(text, "%u parameter%s tried, one at a time", tried, tried == 1 ? " was" : "s were");
    g_string_append(text, ", with other seeds than those of `run`, so the values can differ from its answer.");
    if (plain)
        g_string_append_printf(text, "  %u %s not listed, because %s effect is no more than proportional.", plain,
                               plain == 1 ? "is" : "are", plain == 1 ? "its" : "their");
    if (more)
        g_string_append_printf(text,
                               "  %u more may matter, but only %u are tested with new seeds; --format json names "
                               "all.",
                               more, sensitivity->tested);

    if (sensitivity->has_bounds || (sensitivity->latency && sensitivity->latency->has_bounds))
        g_string_append(text, "  Some runs ended first, so their times are lower bounds (>), which can hide effects."
                              "  Pending deliveries count as missed.");

    add_failed(text, sensitivity->failed);
    if (sensitivity->next && !sensitivity->ranked) {
        g_autofree char *quoted = layout_shell(sensitivity->next), *clean = table_clean(quoted);
        g_string_append_printf(text, "  Ask next with --metric" NO_BREAK "%s.", clean);
    }
    return g_string_free(text, FALSE);
}

static void add_answer(GString *out, const Sensitivity *sensitivity, guint rows, guint width)
{
    g_autofree char *head = headline(sensitivity);
    layout_paragraph(out, head, width);
    g_string_append_c(out, '\n');
    if (!rows)
        return;

    add_table(out, sensitivity, rows, width);
    g_string_append_c(out, '\n');
}

char *sensitivity_text(const Sensitivity *sensitivity, guint width)
{
    guint rows = sensitivity->found->len;
    guint latency_rows = sensitivity->latency ? sensitivity->latency->found->len : 0;

    for (;;) {
        g_autoptr(GString) out = g_string_new("");
        g_autofree char *foot = footer(sensitivity, rows, latency_rows);
        add_answer(out, sensitivity, rows, width);
        if (sensitivity->latency)
            add_answer(out, sensitivity->latency, latency_rows, width);
        layout_paragraph(out, foot, width);

        if (MAX(rows, latency_rows) <= 1 || layout_lines(out->str) <= LINES_MOST)
            return g_strdup(out->str);
        if (latency_rows >= rows)
            latency_rows--;
        else
            rows--;
    }
}

/* ---- JSON ---- */

static const char *const order_names[] = {
    [ORDER_REVERSED] = "reversed", [ORDER_ERASED] = "erased", [ORDER_KEPT] = "kept"
};

static void add_reading(JsonBuilder *json, const char *name, Reading reading)
{
    json_builder_set_member_name(json, name);
    json_add_number(json, reading.value);
    if (!reading.is_bound)
        return;

    g_autofree char *flag = g_strconcat(name, "_is_bound", NULL);
    json_builder_set_member_name(json, flag);
    json_builder_add_boolean_value(json, true);
}

static void add_shift(JsonBuilder *json, const Plan *plan, const Shift *shift)
{
    json_add(json, "variant: %s", plan->variants[shift->variant]);
    add_reading(json, "before", shift->before);
    add_reading(json, "after", shift->after);
}

static void add_effect(JsonBuilder *json, const Sensitivity *sensitivity, const Effect *effect)
{
    const Plan *plan = sensitivity->plan;
    const VariedScenario *varied = effect_varied(effect);
    json_add(json, "{ key: %s, written:", effect->variation->key);
    json_builder_add_boolean_value(json, varied->written);
    json_add(json, "from: %s, to: %s, change: %s, metric: %s", varied->from, varied->to, effect->variation->how,
             sensitivity->metrics[effect->metric]);
    add_shift(json, plan, &g_array_index(effect->shifts, Shift, 0));

    json_add(json, "order: %s, runs: %d, variants: [", order_names[effect->order],
             g_array_index(effect->shifts, Shift, 0).runs);
    for (guint i = 0; i < effect->shifts->len; i++) {
        json_add(json, "{");
        add_shift(json, plan, &g_array_index(effect->shifts, Shift, i));
        json_add(json, "}");
    }

    json_add(json, "] pairs: [");
    for (guint i = 0; i < effect->gaps->len; i++) {
        const Gap *gap = &g_array_index(effect->gaps, Gap, i);
        json_add(json, "{ lower: %s, higher: %s, order: %s }", plan->variants[gap->lower], plan->variants[gap->higher],
                 order_names[gap->order]);
    }
    json_add(json, "]}");
}

static void add_keys(JsonBuilder *json, const char *name, const GPtrArray *keys)
{
    json_builder_set_member_name(json, name);
    json_add(json, "[");
    for (guint i = 0; i < keys->len; i++)
        json_add(json, "%s", keys->pdata[i]);
    json_add(json, "]");
}

static void add_obstacles(JsonBuilder *json, const GPtrArray *variations)
{
    for (guint i = 0; i < variations->len; i++) {
        const Variation *variation = variations->pdata[i];
        json_add(json, "{ key: %s, change: %s, why: %s }", variation->key, *variation->how ? variation->how : NULL,
                 variation->obstacle);
    }
}

static void add_findings(JsonBuilder *json, const Sensitivity *sensitivity)
{
    const Plan *plan = sensitivity->plan;
    json_add(json, "variants: [");
    for (uint32_t v = 0; v < plan->variant_count; v++) {
        json_add(json, "{ variant: %s", plan->variants[v]);
        add_reading(json, "value", sensitivity->present[v]);
        json_add(json, "}");
    }

    json_add(json, "] keys: [");
    for (guint i = 0; i < sensitivity->found->len; i++)
        add_effect(json, sensitivity, effect_at(sensitivity, i));
    json_add(json, "]");

    add_keys(json, "tried", sensitivity->tried);
    add_keys(json, "proportional", sensitivity->proportional);
    add_keys(json, "untested", sensitivity->untested);

    json_add(json, "not_tried: [");
    add_obstacles(json, sensitivity->failed);
    add_obstacles(json, sensitivity->left_out);
    json_add(json, "]");
}

char *sensitivity_json(const Sensitivity *sensitivity)
{
    const Point *point = &sensitivity->plan->points[sensitivity->point];
    JsonBuilder *json = json_builder_new();
    json_add(json, "{ metric: %s, point:", sensitivity->metrics[0]);
    json_builder_add_value(json, json_from_string(point->json, NULL));
    json_add(json, "point_label: %s", point->label);
    add_findings(json, sensitivity);

    json_add(json, "runs: %t, latency:", (gint64)sensitivity->runs);
    if (sensitivity->latency) {
        json_add(json, "{ metric: %s", sensitivity->latency_metric);
        add_findings(json, sensitivity->latency);
        json_add(json, "}");
    } else {
        json_builder_add_null_value(json);
    }

    json_add(json, "}");
    return json_end(json);
}
