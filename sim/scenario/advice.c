/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/advice.h"

#include <string.h>

#include "scenario/cases.h"
#include "scenario/layers.h"
#include "scenario/place.h"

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

/* True if the section of an edit has a kind without its key. */
static bool kind_lacks_key(const Ini *ini, const Edit *edit)
{
    const Section *section = ini_section(ini, section_kind(edit->section), edit->name);
    Vocabulary words = section ? section_vocabulary(section) : (Vocabulary){ 0 };
    return words.variant && !vocabulary_find(&words, edit->key);
}

/* True if the key belongs to a kind that `layer` chooses, so that the section in the file would refuse it. */
static bool needs_kind_of(const Ini *file, const Ini *layer, const Edit *edit)
{
    g_autofree char *title = g_strjoin(" ", edit->section, edit->name, NULL);
    return (layer_gives(layer, title, "kind") || layer_gives(layer, title, "mesh")) && kind_lacks_key(file, edit);
}

/* True if a case sets the key, so that no variant may, or if the key needs a section or a kind that a case adds. */
static bool belongs_to_case(const Layers *layers, const Edit *edit)
{
    g_autofree char *title = g_strjoin(" ", edit->section, edit->name, NULL);
    for (guint i = 0; i < layers->of_cases->len; i++)
        if (needs_kind_of(layers->file, layers->of_cases->pdata[i], edit))
            return !any_layer_sets(layers->of_variants, title, edit->key);
    return cases_own_key(layers, title, edit->key);
}

Layer advice_layer(const Layers *layers, const Edit *edit)
{
    if (index_in(layers->sets, edit) >= 0)
        return LAYER_SET;
    if (index_in(layers->swept, edit) >= 0)
        return LAYER_SWEEP;
    if (belongs_to_case(layers, edit))
        return LAYER_CASE;
    if (ini_section(layers->file, section_kind("variant"), layers->variants[0]))
        return LAYER_VARIANT;

    bool is_refused =
        needs_kind_of(layers->file, layers->sets, edit) || needs_kind_of(layers->file, layers->swept, edit);
    return is_refused ? LAYER_SET : LAYER_FILE;
}

Layer advice_written_layer(const Layers *layers, uint32_t variant, const Edit *edit)
{
    Layer layer = advice_layer(layers, edit);
    if (layer != LAYER_VARIANT || layers_origin(layers, variant).variant)
        return layer;

    g_autoptr(Ini) file = layers_merge_written(layers, variant, NULL);
    bool is_refused = needs_kind_of(file, layers->sets, edit) || needs_kind_of(file, layers->swept, edit);
    return is_refused ? LAYER_SET : LAYER_FILE;
}

bool advice_is_overridden(const Layers *layers, uint32_t variant, const Edit *edit)
{
    Layer layer = advice_layer(layers, edit);
    if (layer != LAYER_VARIANT)
        return layer != LAYER_FILE;

    const Ini *own = layers->of_variants->pdata[variant];
    return index_in(own, edit) >= 0 || needs_kind_of(layers->file, own, edit) ||
           needs_kind_of(layers->file, layers->swept, edit) || needs_kind_of(layers->file, layers->sets, edit);
}

char *advice_place(Layer layer, const char *variant, const Edit *edit)
{
    if (layer == LAYER_SET)
        return g_strdup("with --set");
    if (layer == LAYER_SWEEP)
        return g_strdup("in [sweep]");
    if (layer == LAYER_CASE)
        return g_strdup("in the [case] sections");
    if (layer == LAYER_VARIANT)
        return g_strdup_printf("in [variant %s]", variant);

    g_autofree char *title = g_strjoin(" ", edit->section, edit->name, NULL);
    return g_strdup_printf("in [%s]", title);
}

char *advice_written_place(const Layers *layers, uint32_t variant, const Edit *edit)
{
    Layer layer = advice_written_layer(layers, variant, edit);
    VariantOrigin origin = layers_origin(layers, variant);
    g_autofree char *place = advice_place(layer, origin.variant, edit);
    if (!origin.file || layer == LAYER_SET)
        return g_steal_pointer(&place);
    return g_strconcat(place, " of ", layer >= LAYER_CASE ? "each file" : origin.file, NULL);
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

/* Returns a goal whose `where` names this value of a swept key, or NULL. */
static const Expect *goal_at(const Plan *plan, const Axis *axis, const char *value)
{
    g_autofree char *condition = g_strconcat(axis->key, "=", value, NULL);
    FOR_POINTERS (const Expect, goal, plan->expects)
        if (goal->where && g_strv_contains((const char *const *)goal->where, condition))
            return goal;
    return NULL;
}

/* Returns the new value, and those that the goals need. */
static char *needed_values(const Plan *plan, const Axis *axis, const char *new_value)
{
    GString *list = g_string_new(new_value);
    for (char **value = axis->values; *value; value++)
        if (!g_str_equal(*value, new_value) && goal_at(plan, axis, *value))
            g_string_append_printf(list, ", %s", *value);
    return g_string_free(list, FALSE);
}

/* Keys that change together need equal numbers of values, so such a key keeps those of the other points. */
static char *swept_values(const Plan *plan, uint32_t point, const Edit *edit)
{
    int axis = index_in(plan->layers->swept, edit);
    if (!plan->axes[axis].zipped)
        return needed_values(plan, &plan->axes[axis], edit->value);

    GString *list = g_string_new("");
    for (char **value = plan->axes[axis].values; *value; value++) {
        bool is_replaced = *value == plan->points[point].values[axis];
        g_string_append_printf(list, "%s%s", list->len ? ", " : "", is_replaced ? edit->value : *value);
    }
    return g_string_free(list, FALSE);
}

const char *advice_replaced(const Plan *plan, uint32_t point, const Edit *edit)
{
    if (advice_layer(plan->layers, edit) != LAYER_SWEEP)
        return NULL;

    int axis = index_in(plan->layers->swept, edit);
    return plan->axes[axis].zipped ? plan->points[point].values[axis] : NULL;
}

char *advice_orphaned_goal(const Plan *plan, uint32_t point, const Edit *edit)
{
    const char *replaced = advice_replaced(plan, point, edit);
    if (!replaced)
        return NULL;

    int axis = index_in(plan->layers->swept, edit);
    for (char **value = plan->axes[axis].values; *value; value++)
        if (*value != replaced && g_str_equal(*value, replaced))
            return NULL;

    const Expect *goal = goal_at(plan, &plan->axes[axis], replaced);
    return goal ? plan_goal_title(plan, goal) : NULL;
}

static char *option_text(const Edit *edit)
{
    g_autofree char *setting = advice_override(edit);
    bool is_plain = !setting[strspn(setting, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS ".-=")];
    g_autofree char *quoted = is_plain ? g_strdup(setting) : g_shell_quote(setting);
    return g_strconcat("--set ", quoted, NULL);
}

char *advice_line(const Plan *plan, uint32_t variant, uint32_t point, const Edit *edit)
{
    Layer layer = advice_written_layer(plan->layers, variant, edit);
    g_autofree char *path = advice_path(edit);
    if (layer == LAYER_SET)
        return option_text(edit);

    g_autofree char *value = layer == LAYER_SWEEP ? swept_values(plan, point, edit) : g_strdup(edit->value);
    return g_strconcat(layer == LAYER_FILE ? edit->key : path, " = ", value, NULL);
}

char *advice_text(const Plan *plan, uint32_t variant, uint32_t point, const Edit *edit)
{
    g_autofree char *path = advice_path(edit);
    const char *replaced = advice_replaced(plan, point, edit);
    if (replaced)
        return g_strdup_printf("%s = %s instead of %s in [sweep]", path, edit->value, replaced);

    Layer layer = advice_written_layer(plan->layers, variant, edit);
    g_autofree char *line = advice_line(plan, variant, point, edit);
    if (layer == LAYER_CASE)
        return g_strdup_printf("%s in [case %s]", line, case_at(plan->layers, plan->points[point].values));

    g_autofree char *place = layer == LAYER_SET ? NULL : advice_written_place(plan->layers, variant, edit);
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

/* True if a line that is written for one scenario of the plan also changes the one with the index `other`. */
static bool line_reaches(const Plan *plan, uint32_t variant, uint32_t point, const Edit *line, uint32_t other)
{
    uint32_t other_variant = other / plan->point_count;
    char *const *values = plan->points[other % plan->point_count].values;
    if (advice_layer(plan->layers, line) == LAYER_VARIANT && other_variant != variant)
        return false;
    if (advice_layer(plan->layers, line) == LAYER_CASE && values[0] != plan->points[point].values[0])
        return false;

    int axis = index_in(plan->layers->swept, line);
    if (axis >= 0 && values[axis] != plan->points[point].values[axis])
        return false;

    g_autoptr(Ini) setting = layers_merge(plan->layers, other_variant, values, NULL);
    bool has_section = !line->name || ini_section(setting, section_kind(line->section), line->name);
    return has_section && !kind_lacks_key(setting, line);
}

static char *variant_text(VariantOrigin origin)
{
    if (!origin.variant)
        return g_strdup(origin.file);
    return g_strconcat("[variant ", origin.variant, "]", origin.file ? " of " : NULL, origin.file, NULL);
}

char *advice_conflict(const Plan *plan, uint32_t variant, uint32_t point, const GArray *lines)
{
    for (uint32_t other = 0; plan->scenarios[other]; other++) {
        g_autoptr(GArray) edits = g_array_new(FALSE, FALSE, sizeof(Edit));
        for (guint i = 0; i < lines->len; i++)
            if (line_reaches(plan, variant, point, &g_array_index(lines, Edit, i), other))
                g_array_append_val(edits, g_array_index(lines, Edit, i));
        if (!edits->len || other == variant * plan->point_count + point)
            continue;

        uint32_t v = other / plan->point_count;
        uint32_t p = other % plan->point_count;
        g_autoptr(Edited) edited = plan_edit(plan, v, p, &g_array_index(edits, Edit, 0), edits->len);
        if (!edited->scenario)
            return v == variant ? g_strconcat("the sweep point ", plan->points[p].label, NULL)
                                : variant_text(layers_origin(plan->layers, v));
    }
    return NULL;
}
