/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The page of one section: its keys, and each kind with its source, keys and metrics. */
#include <string.h>

#include "cli/reference/reference.h"
#include "cli/words.h"
#include "core/condition.h"
#include "core/defaults.h"
#include "core/preset.h"
#include "scenario/effect/declarations.h"

static void add_facts(GString *page, const Param *param)
{
    if (key_is(param, KEY_PERIOD) && param->type != PARAM_RATE)
        g_string_append(page, ".  Timer period");
    if (key_is(param, KEY_ASSUMPTION))
        g_string_append(page, ".  Model assumption");
    if (key_is(param, KEY_MAY_NOT_DIFFER))
        g_string_append(page, ".  Must be the same for all nodes");

    const char *lift = key_fact_value(param, KEY_CAPACITY);
    if (lift && *lift)
        g_string_append_printf(page, ".  Capacity limit; `%s` lifts it", lift);
}

static void add_key(GString *page, const Param *param)
{
    g_autofree char *type = param_type_text(param), *range = words_range(param), *when = words_condition(param);
    g_string_append_printf(page, "| `%s` | ", param->name);
    reference_text(page, type, "");
    if (range)
        g_string_append_printf(page, ", %s", range);

    g_string_append(page, " | ");
    g_autofree char *usual = key_default_text(param);
    reference_text(page, usual ? usual : "required", " | ");
    reference_text(page, param->help, "");
    add_facts(page, param);

    if (when) {
        g_string_append(page, ".  Applies only if ");
        reference_text(page, when, "");
    }
    g_string_append(page, " |\n");
}

static void add_keys(GString *page, const Param *params)
{
    if (params && params->type)
        g_string_append(page, "\n| key | value | default | meaning |\n|---|---|---|---|\n");
    for (const Param *param = params; param && param->type; param++)
        add_key(page, param);

    if (presets_of(params))
        g_string_append(page, "\n| preset | values | source |\n|---|---|---|\n");
    for (const Preset *row = presets_of(params); row && row->name; row++) {
        g_string_append_printf(page, "| `%s` | ", row->name);
        reference_text(page, row->values, " | ");
        reference_text(page, row->source, " |\n");
    }
}

static void add_origin(GString *page, const Variant *kind)
{
    reference_item(page, "Source", kind->source);
    reference_item(page, "Not simulated", kind->omits);
    reference_item(page, "Note", kind->note);
}

static gint by_trait(gconstpointer a, gconstpointer b)
{
    return (gint)((const KindTrait *)a)->trait - (gint)((const KindTrait *)b)->trait;
}

/* Returns an array of KindTrait.  It is sorted, because the order of several KIND_TRAITS depends on the compiler. */
static GArray *sorted_traits(const Variant *kind)
{
    GArray *rows = g_array_new(FALSE, FALSE, sizeof(KindTrait));
    const KindTrait *row;
    for (unsigned i = 0; (row = kind_trait(kind, i)); i++)
        g_array_append_vals(rows, row, 1);

    g_array_sort(rows, by_trait);
    return rows;
}

static void add_traits(GString *page, const char *section, const Variant *kind)
{
    g_autoptr(GString) all = g_string_new(NULL);
    if (strcmp(section, "overlay") == 0)
        g_string_append(all, ((const Overlay *)kind)->live ? "is dynamic" : "is static");

    g_autoptr(GArray) rows = sorted_traits(kind);
    FOR_ITEMS (const KindTrait, row, rows) {
        g_autofree char *when = row->when ? key_condition_text(row->when) : NULL;
        g_string_append_printf(all, "%s%s", all->len ? "; " : "", trait_text(section, row->trait));
        if (when)
            g_string_append_printf(all, " if %s", when);
    }
    reference_item(page, "Traits", all->len ? all->str : NULL);
}

static void add_kind(GString *page, const char *section, const Variant *kind)
{
    g_string_append_printf(page, "\n## %s\n\n", kind->name);
    reference_item(page, "What it does", kind->summary);
    add_origin(page, kind);
    add_traits(page, section, kind);
    add_keys(page, kind->params);

    if (strcmp(section, "protocol") != 0)
        return;
    reference_metric_table(page, "", ((const Protocol *)kind)->counters);
    reference_metric_table(page, "", ((const Protocol *)kind)->values);
}

static void add_overview(GString *page, const Category *category, const char *key)
{
    g_string_append_printf(page, "\n| `%s` | what it does |\n|---|---|\n", key);
    for (const Variant *const *kind = category->variants; *kind; kind++) {
        g_string_append_printf(page, "| [%s](#%s) | ", (*kind)->name, (*kind)->name);
        reference_text(page, (*kind)->summary, " |\n");
    }
}

void reference_section(GString *page, const SectionKind *section)
{
    g_string_append_printf(page, "# [%s%s]\n\n", section->name, section->named ? " NAME" : "");
    reference_item(page, "Content", section->summary);
    const Variant *of_model;
    if (model_of(section->name, &of_model)) {
        Variant origin = *of_model;
        if (!origin.source)
            origin.source = section->model->variant.source;
        add_origin(page, &origin);
    }

    /* [network] names its kind in the key `latency`.  The kinds of metrics are not those of a section. */
    const Category *category = section->kind || section->params == network_params ? category_of(section->name) : NULL;
    if (category)
        add_overview(page, category, section->kind ? section->kind->name : "latency");
    if (category && !section->kind)
        g_string_append(page, "\nTheir keys are arguments, as in `latency = matrix(FILE, missing = drop)`.\n");

    if (category && section->params)
        g_string_append(page, "\n## Keys of the section\n");
    add_keys(page, section->params);
    for (guint i = 0; category && category->variants[i]; i++)
        add_kind(page, section->name, category->variants[i]);
}
