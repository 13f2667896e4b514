/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <string.h>

#include "core/error.h"
#include "core/units.h"
#include "scenario/merge.h"
#include "scenario/sweep.h"

static Entry *only_entry(const GPtrArray *sections, guint i)
{
    return &g_array_index(((const Section *)sections->pdata[i])->entries, Entry, 0);
}

/* If the key of `entry` cannot be set in this place (such as [sweep] or --set), returns an error message; else NULL.
 * Free the message. */
static char *misplaced(const Section *section, const Entry *entry)
{
    const SectionKind *type = section->type;
    g_autofree char *hint = type ? NULL : section_hint(section->kind, true);
    if (!type) return g_strdup_printf("unknown section '%s'%s", section->kind, hint);
    if (!type->affects_runs)
        return g_strdup_printf("cannot be set here; write it in a section [%s]", type->name);
    if (type->named && !section->name)
        return g_strdup_printf("name of the section missing; write %s.NAME.%s", type->name, entry->key);
    if (!type->named && section->name)
        return g_strdup_printf("[%s] cannot have a name; write %s.%s", type->name, type->name, entry->key);
    if (section->name && (!*section->name || strpbrk(section->name, " \t[]=:,#()/\\")))
        return g_strdup_printf("'%s' is not a valid section name; use letters, digits and hyphens", section->name);
    if (entry->layer != LAYER_SET && strcmp(type->name, "scenario") == 0 && settings_are_common(entry->key))
        return g_strdup("must have the same value in all runs; set it in [scenario] or with --set");
    Vocabulary any = { .kind = type };
    return vocabulary_find(&any, entry->key) ? NULL : vocabulary_fault(&any, entry->key);
}

/* Reads an entry such as `overlay.degree = 4`, and adds it to `to` as a section with one entry.  If the entry is
 * invalid, reports an error in the section `title` (NULL: no section) and returns false. */
static bool add_entry(Text *to, Layer layer, const Entry *entry, const char *title, Faults *faults)
{
    const char *first = strchr(entry->key, '.'), *last = strrchr(entry->key, '.');
    if (!first || first == entry->key || !last[1]) {
        faults_add(faults, entry->line, title, entry->key, "section missing; write section.key or section.NAME.key");
        return false;
    }
    g_autofree char *kind = g_strndup(entry->key, (size_t)(first - entry->key));
    g_autofree char *name = last > first ? g_strndup(first + 1, (size_t)(last - first - 1)) : NULL;
    Section section = text_describe(to, kind, name, entry->line);
    Entry set = { g_string_chunk_insert_const(to->strings, last + 1),
                  g_string_chunk_insert_const(to->strings, entry->value), entry->line, layer };
    g_autofree char *wrong = misplaced(&section, &set);
    if (wrong) faults_add(faults, entry->line, title, entry->key, "%s", wrong);
    if (wrong || !*entry->value) return false;
    g_array_append_val(text_add(to, &section)->entries, set);
    return true;
}

static void read_variants(Layers *layers, const Text *text, Faults *faults)
{
    g_autoptr(GStrvBuilder) names = g_strv_builder_new();
    for (guint i = 0; i < text->sections->len; i++) {
        const Section *section = text->sections->pdata[i];
        if (strcmp(section->kind, "variant") != 0 || !section->name) continue;
        Text *variant = text_new();
        for (guint k = 0; k < section->entries->len; k++)
            add_entry(variant, LAYER_VARIANT, &g_array_index(section->entries, Entry, k), section->title, faults);
        g_strv_builder_add(names, section->name);
        g_ptr_array_add(layers->of_variants, variant);
    }
    if (!layers->of_variants->len) {
        g_strv_builder_add(names, "default");
        g_ptr_array_add(layers->of_variants, text_new());
    }
    layers->variants = g_strv_builder_end(names);
}

/* True if a range such as `0 .. 50` has no step, but the key needs one.  Keys for nodes or texts need no step. */
static bool lacks_step(const Section *swept, const char *key, char *const *values)
{
    Vocabulary any = { .kind = swept->type };
    const Param *param = vocabulary_find(&any, key);
    bool nodes = param->type == PARAM_NODES || param->type == PARAM_MEMBERS || param->type == PARAM_TEXT ||
                 param->type == PARAM_FILE;
    return !nodes && !values[1] && strstr(values[0], "..");
}

static void read_axis(Layers *layers, const Entry *entry, bool zipped, Faults *faults)
{
    GPtrArray *swept = layers->swept->sections;
    g_autoptr(GError) error = NULL;
    if (!add_entry(layers->swept, LAYER_SWEEP, entry, "sweep", faults)) return;
    g_auto(GStrv) values = sweep_values(entry->value, zipped, &error);
    if (values && lacks_step(swept->pdata[swept->len - 1], only_entry(swept, swept->len - 1)->key, values))
        error_set(&error, SIM_ERROR_SYNTAX, "step missing in '%s'; write for example '2 .. 10 step 2'", values[0]);
    if (error) {
        faults_add(faults, entry->line, "sweep", entry->key, "%s", error->message);
        g_ptr_array_set_size(swept, (gint)swept->len - 1);
    } else {
        layers->axes[swept->len - 1] = (Axis){ g_strdup(entry->key), g_steal_pointer(&values), zipped, entry->line };
    }
}

/* Checks the key `zip`: the keys that it lists must be in [sweep], and must have equal numbers of values. */
static void check_zip(Layers *layers, const Section *section, const Entry *zip, char *const *keys, Faults *faults)
{
    const Axis *first = NULL;
    for (const Axis *axis = layers->axes; axis->key; axis++) {
        if (!axis->zipped) continue;
        if (!first) first = axis;
        guint count = g_strv_length(axis->values), expected = g_strv_length(first->values);
        layers->zip_mismatch |= count != expected;
        if (count != expected)
            faults_add(faults, axis->line, "sweep", axis->key, "%u values, but '%s' has %u; zip needs equal numbers",
                       count, first->key, expected);
    }
    if (!zip || strcmp(zip->value, "yes") == 0 || strcmp(zip->value, "no") == 0) return;
    for (guint i = 0; keys[i]; i++)
        if (strcmp(keys[i], "zip") == 0 || !section_entry(section, keys[i]))
            faults_add(faults, zip->line, "sweep", "zip",
                       "'%s' is not a key of this section; use yes, or keys of [sweep]", keys[i]);
}

static void read_sweep(Layers *layers, const Text *text, Faults *faults)
{
    const Section *section = setting_section(text, section_kind("sweep"), NULL);
    layers->axes = g_new0(Axis, section ? section->entries->len + 1 : 1);
    if (!section) return;
    const Entry *zip = section_entry(section, "zip");
    if (section->entries->len == (zip != NULL))
        faults_add(faults, section->line, section->title, NULL, "no keys; add for example overlay.degree = 2, 4, 8");
    g_auto(GStrv) zipped = parse_list(zip ? zip->value : "");
    bool all = zip && strcmp(zip->value, "yes") == 0;
    for (guint k = 0; k < section->entries->len; k++) {
        const Entry *entry = &g_array_index(section->entries, Entry, k);
        if (entry != zip)
            read_axis(layers, entry, all || g_strv_contains((const char *const *)zipped, entry->key), faults);
    }
    check_zip(layers, section, zip, zipped, faults);
}

/* Checks the option --set that was just read.  If [sweep] varies the same key, reports an error and removes the
 * option. */
static void refuse_swept(Layers *layers, const char *path, Faults *faults)
{
    GPtrArray *sets = layers->sets->sections, *swept = layers->swept->sections;
    const Section *set = sets->pdata[sets->len - 1];
    for (guint i = 0; i < swept->len; i++) {
        const Section *other = swept->pdata[i];
        if (strcmp(set->title, other->title) != 0 || !section_entry(set, only_entry(swept, i)->key)) continue;
        faults_add(faults, 0, NULL, path, "conflicts with [sweep] in line %d; remove one of them", other->line);
        g_ptr_array_set_size(sets, (gint)sets->len - 1);
        return;
    }
}

static void read_set(Layers *layers, const char *text, Faults *faults)
{
    const char *equals = strchr(text, '=');
    if (!equals) {
        faults_add(faults, 0, NULL, text, "'=' missing; write --set section.key=value");
        return;
    }
    g_autofree char *path = g_strstrip(g_strndup(text, (size_t)(equals - text)));
    g_autofree char *value = g_strstrip(g_strdup(equals + 1));
    if (!*value) faults_add(faults, 0, NULL, path, "value missing");
    if (add_entry(layers->sets, LAYER_SET, &(Entry){ path, value, 0, LAYER_SET }, NULL, faults))
        refuse_swept(layers, path, faults);
}

Layers *layers_read(const Text *text, const char *const *overrides, Faults *faults)
{
    Layers *layers = g_new0(Layers, 1);
    layers->of_variants = g_ptr_array_new_with_free_func((GDestroyNotify)text_free);
    layers->swept = text_new();
    layers->sets = text_new();
    read_variants(layers, text, faults);
    read_sweep(layers, text, faults);
    for (guint i = 0; overrides && overrides[i]; i++) {
        if (g_utf8_validate(overrides[i], -1, NULL)) read_set(layers, overrides[i], faults);
        else faults_add(faults, 0, NULL, NULL, "not UTF-8 text");
    }
    return layers;
}

void layers_free(Layers *layers)
{
    g_ptr_array_unref(layers->of_variants);
    text_free(layers->swept);
    text_free(layers->sets);
    g_free(layers);
}

Text *layers_merge(const Layers *layers, const Text *text, uint32_t variant, char *const *values, Faults *faults)
{
    for (guint i = 0; i < layers->swept->sections->len; i++) only_entry(layers->swept->sections, i)->value = values[i];
    const Text *const all[LAYERS] = { text, layers->of_variants->pdata[variant], layers->swept, layers->sets };
    return setting_merge(all, faults);
}
