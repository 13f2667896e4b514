/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads the key `latency` of [network]: a network with arguments, such as matrix(FILE), or a distribution. */
#include <string.h>

#include "core/strv.h"
#include "core/suggest.h"
#include "core/value_hint.h"
#include "scenario/defaults/supply.h"
#include "scenario/make.h"

static bool is_distribution(const char *name)
{
    return find_named(distribution_forms, sizeof(ValueForm), "distribution", name, NULL) != NULL;
}

/* Returns the kind of network in `text`, and sets *inner to its arguments.  Returns NULL if the name is unknown. */
static const Variant *latency_variant(const char *text, char **inner)
{
    const Category *category = category_of("network");
    g_autofree char *name = parse_call(text, inner);
    const Variant *variant = category_find(category, name ? name : text, NULL);
    if (variant && !*inner) *inner = g_strdup("");
    bool quantity = g_ascii_isdigit(*text) || strchr("+-.", *text);
    if (variant || !(name ? is_distribution(name) : quantity)) return variant;
    string_reset(inner, g_strdup(text));
    return category_find(category, "distribution", NULL);
}

/* Returns the defaults that stored runs had for the arguments, as an array of Supplied. */
static GArray *restored_arguments(const Making *making, const Variant *variant)
{
    GArray *restored = g_array_new(FALSE, FALSE, sizeof(Supplied));
    for (const Param *param = variant->params; param && param->type; param++) {
        Supplied one = { .param = param, .value = stored_argument(making->context.stored, param) };
        if (one.value)
            g_array_append_val(restored, one);
    }
    return restored;
}

void making_latency(Making *making)
{
    const Keys *keys = making_keys(making, "network", NULL);
    const char *text = making->scenario->network.latency;
    if (!keys || !text) return;
    g_autofree char *inner = NULL;
    const Variant *variant = latency_variant(text, &inner);
    g_autofree char *brackets = variant ? NULL : call_hint(text);
    if (brackets) {
        keys_fault(keys, "latency", "%s", brackets);
        return;
    }
    if (!variant) {
        g_autofree char *name = g_strchomp(g_strndup(text, strcspn(text, "(")));
        g_autoptr(GPtrArray) names = g_ptr_array_new();
        for (guint i = 0; networks[i]; i++) g_ptr_array_add(names, (gpointer)networks[i]->variant.name);
        for (const ValueForm *f = distribution_forms; f->name; f++) g_ptr_array_add(names, (gpointer)f->name);
        const ValueForm *form = find_named(distribution_forms, sizeof *form, "distribution", name, NULL);
        g_autofree char *hint = suggest_from(name, names);
        if (form) keys_fault(keys, "latency", "arguments missing in '%s'; write %s", text, form->form);
        else keys_fault(keys, "latency", "unknown network or distribution '%s'%s", name, hint);
        return;
    }

    g_autoptr(GArray) restored = restored_arguments(making, variant);
    making->scenario->latency.name = "network";
    part_fill(&making->scenario->latency, making->parts, &(PartSource){
        .variant = variant, .kind = section_kind("network"), .keys = keys, .call = "latency", .inner = inner,
        .supplied = { (const Supplied *)(const void *)restored->data, restored->len } });
}
