/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The answer of `sensitivity`, as a screen and as JSON. */
#include <math.h>
#include <string.h>

#include "analysis/sensitivity/sensitivity_runs.h"
#include "core/declared.h"
#include "core/intern.h"
#include "core/metric_text.h"
#include "report/format/json.h"
#include "report/format/layout.h"
#include "report/stored/headline.h"
#include "analysis/sensitivity/sensitivity.h"
#include "analysis/plan_fields.h"
#include "report/format/value.h"
#include "report/judge/survivor_bias.h"
#include "scenario/advice.h"

enum {
    MAX_PAIRS_NAMED = 4,
    MAX_VALUE_WIDTH = 16, /* the change of a longer value is told in words, such as "doubled" */
};

char *sensitivity_value(const char *metric, Reading reading)
{
    if (isnan(reading.value))
        return g_strdup(measure_is_time(metric) ? "never" : "no" NO_BREAK "value");

    Scale scale = measure_scale(metric, fabs(reading.value));
    g_auto(CellText) cell = value_cell(&(Estimate){ .value = reading.value, .cut = reading.is_bound }, scale, "");
    return value_with_unit(cell.value, scale);
}

static char *name_of(const Sensitivity *sensitivity, uint32_t variant)
{
    return layout_variant(plan_variant_label(sensitivity->plan, variant), variant);
}

static bool has_variants(const Sensitivity *sensitivity)
{
    return sensitivity->plan->variant_count > 1;
}

/* Returns "*", and adds its note, if the value leaves out cases; else "". */
static const char *mark_partial(Document *document, const char *metric, Reading reading)
{
    if (!caveat_share_earns_mark(1 - reading.omitted, metric))
        return "";

    document_note(document, "*", "%s", caveat_sentence(metric));
    return "*";
}

/* The label of one of sensitivity->metrics.  Free it. */
static char *label_of(const Sensitivity *sensitivity, guint metric)
{
    g_autofree char *declared = measure_label(sensitivity->metrics[metric]);
    return sensitivity->window ? layout_replace(declared, HEADLINE_ANY_WINDOW, sensitivity->window)
                               : g_steal_pointer(&declared);
}

/* ---- the result as written ---- */

static void add_result(Document *document, const Sensitivity *sensitivity)
{
    g_autofree char *label = label_of(sensitivity, 0);
    g_autoptr(GPtrArray) values = g_ptr_array_new_with_free_func(g_free);
    for (uint32_t v = 0; v < sensitivity->plan->variant_count; v++) {
        g_autofree char *name = name_of(sensitivity, v);
        g_autofree char *number = sensitivity_value(sensitivity->metrics[0], sensitivity->present[v]);
        const char *mark = mark_partial(document, sensitivity->metrics[0], sensitivity->present[v]);
        g_autofree char *value = g_strconcat(number, mark, NULL);
        g_ptr_array_add(values,
                        has_variants(sensitivity) ? g_strdup_printf("%s for \"%s\"", value, name) : g_strdup(value));
    }

    g_autofree char *list = layout_list(values);
    document_title(document, "Changes that affect the %s", label);
    document_line(document, "Without any change, the result is %s.", list);
}

/* ---- the changes ---- */

static bool has_long_value(const Effect *effect)
{
    return layout_width(effect_varied(effect)->from) > MAX_VALUE_WIDTH;
}

/* Returns "protocol.fanout = 6" or "network.latency doubled". */
static char *setting_text(const Effect *effect)
{
    bool is_switched = !effect->variation->factor && g_str_equal(effect->variation->how, effect_varied(effect)->to);
    if (has_long_value(effect) && !is_switched)
        return g_strconcat(effect->variation->key, " ", effect->variation->how, NULL);
    return g_strconcat(effect->variation->key, " = ", effect_varied(effect)->to, NULL);
}

static void add_row(Document *document, Table *table, const Sensitivity *sensitivity, const Effect *effect)
{
    const VariedScenario *varied = effect_varied(effect);
    table_add(table, effect->variation->key);
    if (has_long_value(effect))
        table_add(table, effect->variation->how);
    else
        table_take(table, g_strconcat(varied->from, " → ", varied->to, NULL));
    if (has_variants(sensitivity))
        table_take(table, name_of(sensitivity, effect->variant));

    const char *metric = sensitivity->metrics[effect->metric];
    const Shift *shift = &g_array_index(effect->shifts, Shift, 0);
    g_autofree char *before = sensitivity_value(metric, shift->before);
    table_add_marked(table, before, mark_partial(document, metric, shift->before));

    g_autofree char *after = sensitivity_value(metric, shift->after);
    const char *mark = mark_partial(document, metric, shift->after);
    table_add_marked(table, after, shift->lacking && !isnan(shift->after.value) ? "*" : mark);
}

/* Returns the changes that move this one of sensitivity->metrics most; NULL if there are none. */
static Table *table_of(Document *document, const Sensitivity *sensitivity, guint metric)
{
    g_autofree char *label = label_of(sensitivity, metric);
    g_autoptr(Table) table = table_new("");
    table_column(table, 'l', "parameter", "");
    table_column(table, 'l', "change", "");
    if (has_variants(sensitivity))
        table_column(table, 'l', "most affected variant", "");
    table_column(table, 'r', label, "before");
    table_column(table, 'r', label, "after");

    FOR_ITEMS (const Effect, effect, sensitivity->found)
        if (effect->metric == metric)
            add_row(document, table, sensitivity, effect);
    return table_rows(table) ? g_steal_pointer(&table) : NULL;
}

/* ---- the order of the variants ---- */

/* The sentence begins with the variant that has `moved`, if that is one of the two. */
static char *gap_text(const Sensitivity *sensitivity, const Gap *gap, uint32_t moved)
{
    g_autofree char *lower = name_of(sensitivity, gap->lower);
    g_autofree char *higher = name_of(sensitivity, gap->higher);
    if (gap->order == ORDER_ERASED)
        return g_strdup_printf("\"%s\" and \"%s\" no longer differ much", lower, higher);

    bool is_time = measure_is_time(sensitivity->metrics[0]);
    if (moved == gap->higher)
        return g_strdup_printf("\"%s\" is now %s \"%s\"", higher, is_time ? "faster than" : "below", lower);
    return g_strdup_printf("\"%s\" is now %s \"%s\"", lower, is_time ? "slower than" : "above", higher);
}

static char *order_text(const Sensitivity *sensitivity, const Effect *effect)
{
    GString *text = g_string_new("");
    guint pairs = 0;
    for (OrderChange order = ORDER_REVERSED; order < ORDER_KEPT; order++) {
        FOR_ITEMS (const Gap, gap, effect->gaps) {
            if (gap->order != order || pairs++ >= MAX_PAIRS_NAMED)
                continue;

            g_autofree char *clause = gap_text(sensitivity, gap, effect->variant);
            g_string_append_printf(text, "%s%s", text->len ? "; " : "", clause);
        }
    }

    if (pairs > MAX_PAIRS_NAMED)
        g_string_append_printf(text, "; --format json has %u more", pairs - MAX_PAIRS_NAMED);
    return g_string_free(text, FALSE);
}

static void add_order(Document *document, const Sensitivity *sensitivity)
{
    g_autoptr(Table) table = table_new("");
    table_column(table, 'l', "change", "");
    table_add_column(table, (TableColumn){ .align = 'l', .is_prose = true }, "consequence");
    FOR_ITEMS (const Effect, effect, sensitivity->found) {
        if (effect->order != ORDER_KEPT) {
            table_take(table, setting_text(effect));
            table_take(table, order_text(sensitivity, effect));
        }
    }

    g_autofree char *label = label_of(sensitivity, 0);
    g_autofree char *title = g_strconcat("Changes that alter the ranking by ", label, NULL);
    if (table_rows(table))
        document_table(document, title, g_steal_pointer(&table));
    else if (sensitivity->ranked)
        document_paragraph(document, "No change was found to alter the ranking of the variants by %s.", label);
    else
        document_paragraph(document, "Without any change, the variants do not differ clearly in %s.", label);
}

static void add_answer(Document *document, const Sensitivity *sensitivity)
{
    add_result(document, sensitivity);
    Table *own = table_of(document, sensitivity, 0);
    if (own)
        document_table(document, NULL, own);
    else if (!sensitivity->found->len)
        document_line(document, "No parameter was found that decides this result.");
    else
        document_line(document, "The changes that were found affect the delivery ratio; see below.");

    Table *of_delivery = sensitivity->metrics[1] ? table_of(document, sensitivity, 1) : NULL;
    if (of_delivery)
        document_table(document, "Changes that affect the delivery ratio", of_delivery);
    if (has_variants(sensitivity) && sensitivity->found->len)
        add_order(document, sensitivity);
}

/* ---- the notes ---- */

static void explain_rows(Document *document, const Sensitivity *sensitivity)
{
    g_autoptr(GPtrArray) unwritten = g_ptr_array_new();
    for (const Sensitivity *answer = sensitivity; answer; answer = answer->latency) {
        FOR_ITEMS (const Effect, effect, answer->found) {
            if (!effect_varied(effect)->written)
                intern_add_once(unwritten, effect->variation->key);

            const Shift *shift = &g_array_index(effect->shifts, Shift, 0);
            g_autofree char *setting = setting_text(effect);
            if (shift->lacking && !isnan(shift->after.value))
                document_note(document, "*", "With %s, %u of %u runs have no value. The mean covers only the rest.",
                              setting, shift->lacking, shift->runs);
        }
    }
    if (!unwritten->len)
        return;

    g_autofree char *list = layout_list(unwritten);
    document_note(document, "", "The scenario does not set %s. Check that %s your system.", list,
                  unwritten->len == 1 ? "its default matches" : "their defaults match");
}

/* Says where a changed line takes effect, unless that is its own section. */
static void explain_places(Document *document, const Sensitivity *answer)
{
    const Plan *plan = answer->plan;
    FOR_ITEMS (const Effect, effect, answer->found) {
        const Edit *key = &effect->variation->edit;
        if (!advice_is_overridden(plan->layers, effect->variant, key))
            continue;

        g_autofree char *place = advice_written_place(plan->layers, effect->variant, key);
        document_note(document, "", "To change %s, set it %s.", effect->variation->key, place);
    }
}

static void explain_omissions(Document *document, const Sensitivity *sensitivity)
{
    if (sensitivity->proportional->len) {
        g_autofree char *list = layout_list(sensitivity->proportional);
        g_autofree char *label = label_of(sensitivity, 0);
        document_note(
            document, "",
            "The %s also depends on %s, but at most in proportion to the change, so the table leaves that out.", label,
            list);
    }

    if (sensitivity->untested->len) {
        g_autofree char *list = layout_list(sensitivity->untested);
        document_note(document, "",
                      "A first run suggests that %s may matter too. Only the %u most promising changes got "
                      "further runs.",
                      list, sensitivity->tested);
    }

    FOR_POINTERS (const Variation, failed, sensitivity->failed)
        document_note(document, "", "The change of %s (%s) could not be run: %.*s.", failed->key, failed->how,
                      (int)strcspn(failed->obstacle, ";\n"), failed->obstacle);
}

Document *sensitivity_screen(const Sensitivity *sensitivity)
{
    Document *document = document_new();
    guint tried = sensitivity->tried->len;
    g_autofree char *runs = measure_grouped((double)sensitivity->runs);
    plan_fields_setup(document, sensitivity->plan, sensitivity->point);
    document_field(document, "Search", "%u parameter%s halved, doubled or switched, one at a time; %s runs", tried,
                   tried == 1 ? "" : "s", runs);

    bool has_bounds = false;
    for (const Sensitivity *answer = sensitivity; answer; answer = answer->latency) {
        add_answer(document, answer);
        explain_places(document, answer);
        if (answer->has_bounds && metric_text(measure_find(answer->metrics[0]), METRIC_GROWING_SHARE))
            document_note(document, "",
                          "Some times were still growing when the stream ended, so they are lower "
                          "bounds (>), which can hide effects.");
        else
            has_bounds |= answer->has_bounds;

        if (metric_text(measure_find(answer->metrics[0]), METRIC_PERCENTILE))
            document_note(document, "",
                          "These values are means of the runs' percentiles; \"banyan run\" pools the runs.");

        /* Without a share of the cases, no single value has a mark. */
        if (caveat_sentence(answer->metrics[0]) && !metric_cases(measure_find(answer->metrics[0])))
            document_note(document, "", "%s", caveat_sentence(answer->metrics[0]));
    }

    explain_rows(document, sensitivity);
    explain_omissions(document, sensitivity);
    document_note(document, "",
                  "These runs have other random seeds than \"banyan run\", so its values can differ. "
                  "They are the replications from %u on.",
                  sensitivity->plan->first_replication + NEW_SEEDS_FROM);
    if (has_bounds)
        document_note(document, "",
                      "Some runs ended before all deliveries, so their times are lower bounds (>), which can "
                      "hide effects. Pending deliveries count as missed.");
    return document;
}

/* ---- JSON ---- */

static const char *const order_names[] = {
    [ORDER_REVERSED] = "reversed", [ORDER_ERASED] = "erased", [ORDER_KEPT] = "kept"
};

static void add_reading(JsonBuilder *json, const char *name, Reading reading)
{
    g_autofree char *flag = g_strconcat(name, "_is_bound", NULL);
    json_add(json, "%k %f", name, reading.value);
    if (reading.is_bound)
        json_add(json, "%k %b", flag, true);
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
    json_add(json, "{ key: %s, written: %b", effect->variation->key, varied->written);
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
    FOR_ITEMS (const Gap, gap, effect->gaps)
        json_add(json, "{ lower: %s, higher: %s, order: %s }", plan->variants[gap->lower], plan->variants[gap->higher],
                 order_names[gap->order]);
    json_add(json, "]}");
}

static void add_obstacles(JsonBuilder *json, const GPtrArray *variations)
{
    FOR_POINTERS (const Variation, variation, variations)
        json_add(json, "{ key: %s, change: %s, why: %s }", variation->key, *variation->how ? variation->how : NULL,
                 variation->obstacle);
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
    FOR_ITEMS (const Effect, effect, sensitivity->found)
        add_effect(json, sensitivity, effect);
    json_add(json, "]");

    json_add(json, "tried: %a", sensitivity->tried);
    json_add(json, "proportional: %a", sensitivity->proportional);
    json_add(json, "untested: %a", sensitivity->untested);

    json_add(json, "not_tried: [");
    add_obstacles(json, sensitivity->failed);
    add_obstacles(json, sensitivity->left_out);
    json_add(json, "]");
}

static void add_goals(JsonBuilder *json, const Sensitivity *sensitivity)
{
    json_add(json, "goals: [");
    FOR_ITEMS (const Verdict, judgement, sensitivity->goals) {
        json_add(json, "{ goal: %s, variant: %s, holds: %b", judgement->expect->name,
                 sensitivity->plan->variants[judgement->deciding.row.variant], judgement->deciding.holds);
        json_add(json, "proven: %b }", judgement->deciding.holds && judgement->is_proven);
    }
    json_add(json, "]");
}

char *sensitivity_json(const Sensitivity *sensitivity)
{
    const Point *point = &sensitivity->plan->points[sensitivity->point];
    JsonBuilder *json = json_builder_new();
    json_add(json, "{ metric: %s, point: %j", sensitivity->metrics[0], point->json);
    json_add(json, "point_label: %s", point->label);
    add_findings(json, sensitivity);
    if (sensitivity->goals->len)
        add_goals(json, sensitivity);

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
