/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Notes on defaults and shared keys that treat the variants differently. */
#include "core/declared.h"
#include "report/format/layout.h"
#include "report/setup/setup_private.h"
#include "report/exposure/drawn_values.h"
#include "scenario/advice.h"

static guint variant_at(const Description *setup, guint i)
{
    return description_row(setup, i)->variant;
}

static HiddenDefaults hidden_of(const Description *setup, guint i)
{
    const VariantPhrases *phrases = variant_phrases(setup->samples, variant_at(setup, i));
    return phrases ? phrases->hidden : (HiddenDefaults){ 0 };
}

static char *quoted_label(const Description *setup, guint i)
{
    g_autofree char *label = phrase_unbroken(samples_label(setup->samples, variant_at(setup, i)));
    return g_strdup_printf("\"%s\"", label);
}

/* Returns "key = value", in which no line breaks.  Free it. */
static char *line_text(const char *key, const char *value)
{
    g_autofree char *line = g_strconcat(key, " = ", value, NULL);
    return phrase_unbroken(line);
}

/* ---- the settling time ---- */

static void explain_settling(const Description *setup, GPtrArray *footnotes)
{
    g_autoptr(GPtrArray) needing = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) preventing = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < setup->variants; i++) {
        HiddenDefaults hidden = hidden_of(setup, i);
        if (hidden.needs_settling)
            g_ptr_array_add(needing, quoted_label(setup, i));
        if (hidden.prevents_settling)
            g_ptr_array_add(preventing, quoted_label(setup, i));
    }
    if (!needing->len || !preventing->len)
        return;

    g_autofree char *unsettled = layout_list(needing);
    g_autofree char *reason = layout_list(preventing);
    ResultNotice *footnote = notices_add(
        footnotes, NOTICE_FOOTNOTE,
        "Because of %s, no variant has a settling time. So %s can look worse than alone: the stream begins while the "
        "nodes still choose their neighbors.",
        reason, unsettled);

    g_autofree char *line = line_text("settle", key_fact_value(params_find(settings_params, "settle"), KEY_TRY));
    footnote->advice = g_strdup_printf("Setting [scenario]" NO_BREAK "%s lets all variants settle.", line);
}

/* ---- keys of [network] ---- */

static char *network_key_advice(const Description *setup, const Param *param)
{
    Edit edit = { .section = "network", .key = param->name };
    Layer layer = advice_layer(settings_layers(setup->samples), &edit);
    g_autofree char *place = advice_place(layer == LAYER_VARIANT ? LAYER_FILE : layer, NULL, &edit);
    g_autofree char *path = layer >= LAYER_CASE ? advice_path(&edit) : g_strdup(param->name);
    if (!param->fallback || !*param->fallback)
        return g_strdup_printf("To compare without it, remove %s, which is set %s.", path, place);

    g_autofree char *line = line_text(path, param->fallback);
    const char *instead = key_fact_value(param, KEY_INSTEAD);
    return g_strdup_printf("To compare without it, set %s %s%s%s.", line, place, instead ? "; " : "",
                           instead ? instead : "");
}

/* True if a row has another value than the default, and not from its own variant. */
static bool inherits_key(const Description *setup, guint place, const Param *param)
{
    for (guint i = place; i < setup->rows->len; i += setup->variants) {
        const Ini *settings = description_settings(setup, i);
        const Entry *entry = settings_entry(settings, "network", param->name);
        if (entry && entry->layer != LAYER_VARIANT && entry->layer != LAYER_SUPPLIED &&
            !value_is_default(param, entry->value))
            return true;
    }
    return false;
}

static void explain_network_key(const Description *setup, const Param *param, GPtrArray *footnotes)
{
    g_autoptr(GPtrArray) ignoring = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < setup->variants; i++)
        if (variant_ignores(setup->samples, variant_at(setup, i), "network", param->name) &&
            inherits_key(setup, i, param))
            g_ptr_array_add(ignoring, quoted_label(setup, i));
    if (!ignoring->len)
        return;

    bool has_effect = false;
    for (guint i = 0; i < setup->variants; i++)
        has_effect |= !variant_ignores(setup->samples, variant_at(setup, i), "network", param->name) &&
                      inherits_key(setup, i, param);
    if (!has_effect)
        return;

    g_autofree char *variants = layout_list(ignoring);
    ResultNotice *footnote =
        notices_add(footnotes, NOTICE_FOOTNOTE,
                    "The network's %s applies to only some variants: it has no effect in %s.", param->name, variants);
    footnote->advice = network_key_advice(setup, param);
}

void explain_unfair_settings(const Description *setup, GPtrArray *footnotes)
{
    explain_settling(setup, footnotes);
    for (const Param *param = network_params; param->type; param++)
        explain_network_key(setup, param, footnotes);
}

bool setup_is_unfair(const Samples *samples)
{
    g_auto(Description) setup = description_new(samples, NULL, NULL);
    g_autoptr(GPtrArray) footnotes = notices_new();
    explain_unfair_settings(&setup, footnotes);
    return footnotes->len > 0;
}
