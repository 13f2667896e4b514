/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/advice.h"

#include <string.h>

#include "scenario/layers.h"

bool edits_have_same_key(const Edit *one, const Edit *other)
{
    return g_str_equal(one->section, other->section) && g_strcmp0(one->name, other->name) == 0 &&
           g_strcmp0(one->key, other->key) == 0;
}

/* Returns the index of the section that has the key of an edit, or -1.  [sweep] and --set have a section for each key. */
static int index_in(const Ini *layer, const Edit *edit)
{
    for (guint i = 0; i < layer->sections->len; i++) {
        const Section *section = layer->sections->pdata[i];
        if (g_str_equal(section->kind, edit->section) && g_strcmp0(section->name, edit->name) == 0 &&
            section_entry(section, edit->key))
            return (int)i;
    }
    return -1;
}

Layer advice_layer(const Layers *layers, const Edit *edit)
{
    if (index_in(layers->sets, edit) >= 0)
        return LAYER_SET;
    if (index_in(layers->swept, edit) >= 0)
        return LAYER_SWEEP;
    return ini_section(layers->file, section_kind("variant"), layers->variants[0]) ? LAYER_VARIANT : LAYER_FILE;
}

bool advice_is_overridden(const Layers *layers, uint32_t variant, const Edit *edit)
{
    Layer layer = advice_layer(layers, edit);
    if (layer != LAYER_VARIANT)
        return layer != LAYER_FILE;
    if (index_in(layers->of_variants->pdata[variant], edit) >= 0)
        return true;

    /* A section with another kind than that of the variant refuses the key. */
    const Section *own = ini_section(layers->file, section_kind(edit->section), edit->name);
    Vocabulary words = own ? section_vocabulary(own) : (Vocabulary){ 0 };
    Edit kind = { .section = edit->section, .name = edit->name, .key = "kind" };
    return words.variant && !vocabulary_find(&words, edit->key) &&
           index_in(layers->of_variants->pdata[variant], &kind) >= 0;
}

char *advice_place(Layer layer, const char *variant, const Edit *edit)
{
    if (layer == LAYER_SET)
        return g_strdup("with --set");
    if (layer == LAYER_SWEEP)
        return g_strdup("in [sweep]");
    if (layer == LAYER_VARIANT)
        return g_strdup_printf("in [variant %s]", variant);

    g_autofree char *title = g_strjoin(" ", edit->section, edit->name, NULL);
    return g_strdup_printf("in [%s]", title);
}

char *advice_path(const Edit *edit)
{
    if (edit->name)
        return g_strjoin(".", edit->section, edit->name, edit->key, NULL);
    return g_strjoin(".", edit->section, edit->key, NULL);
}

char *advice_override(const Edit *edit)
{
    g_autofree char *path = advice_path(edit);
    return g_strconcat(path, "=", edit->value, NULL);
}

/* Keys that change together need equal numbers of values, so such a key keeps those of the other points. */
static char *swept_values(const Plan *plan, uint32_t point, const Edit *edit)
{
    int axis = index_in(plan->layers->swept, edit);
    if (!plan->axes[axis].zipped)
        return g_strdup(edit->value);

    GString *list = g_string_new("");
    for (char **value = plan->axes[axis].values; *value; value++) {
        bool is_replaced = *value == plan->points[point].values[axis];
        g_string_append_printf(list, "%s%s", list->len ? ", " : "", is_replaced ? edit->value : *value);
    }
    return g_string_free(list, FALSE);
}

static char *option_text(const Edit *edit)
{
    g_autofree char *setting = advice_override(edit);
    bool is_plain = !setting[strspn(setting, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS ".-=")];
    g_autofree char *quoted = is_plain ? g_strdup(setting) : g_shell_quote(setting);
    return g_strconcat("--set ", quoted, NULL);
}

char *advice_line(const Plan *plan, uint32_t point, const Edit *edit)
{
    Layer layer = advice_layer(plan->layers, edit);
    g_autofree char *path = advice_path(edit);
    if (layer == LAYER_SET)
        return option_text(edit);

    g_autofree char *value = layer == LAYER_SWEEP ? swept_values(plan, point, edit) : g_strdup(edit->value);
    return g_strconcat(layer == LAYER_FILE ? edit->key : path, " = ", value, NULL);
}

char *advice_text(const Plan *plan, uint32_t variant, uint32_t point, const Edit *edit)
{
    Layer layer = advice_layer(plan->layers, edit);
    g_autofree char *line = advice_line(plan, point, edit);
    g_autofree char *place = layer == LAYER_SET ? NULL : advice_place(layer, plan->variants[variant], edit);
    return g_strjoin(" ", line, place, NULL);
}

void advice_spell_out(const Plan *plan, uint32_t variant, uint32_t point, const Edit *edit, GArray *lines)
{
    g_autoptr(Ini) setting = layers_merge(plan->layers, variant, plan->points[point].values, NULL);
    g_autofree char *path = advice_path(edit);
    guint first = lines->len;
    for (guint i = 0; edit->in_sets && i < setting->sections->len; i++) {
        const Section *set = setting->sections->pdata[i];
        if (!section_borrows(set->type) || !section_entry(set, path))
            continue;

        Edit line = { set->type->name, g_intern_string(set->name), g_intern_string(path), edit->value, false };
        g_array_append_val(lines, line);
    }

    /* A limit that only node sets have needs no line for the other nodes. */
    Edit own = { edit->section, edit->name, edit->key, edit->value, false };
    if (lines->len == first || index_in(setting, edit) >= 0)
        g_array_insert_val(lines, first, own);
}
