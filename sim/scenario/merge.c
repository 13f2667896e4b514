/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/merge.h"

#include <string.h>

Section *setting_section(const Text *setting, const SectionKind *type, const char *name)
{
    for (guint i = 0; i < setting->sections->len; i++) {
        Section *section = setting->sections->pdata[i];
        if (section->type == type && g_strcmp0(section->name, name) == 0) return section;
    }
    return NULL;
}

Vocabulary section_vocabulary(const Section *section)
{
    Vocabulary words = { .kind = section->type };
    if (!section->type->kind) return words;
    const Category *category = category_of(section->type->name);
    const Entry *kind = section_entry(section, "kind"), *mesh = section_entry(section, "mesh");
    const Param *mesh_key = params_find(section->type->params, "mesh");
    if (kind) words.variant = category_find(category, kind->value, NULL);
    if (mesh || mesh_key) words.mesh = category_find(category, mesh ? mesh->value : mesh_key->fallback, NULL);
    return words;
}

/* If `layer` changed the kind of a section, removes the keys of earlier layers that the new kind does not have. */
static void prune(Section *section, Layer layer)
{
    const Entry *kind = section_entry(section, "kind"), *mesh = section_entry(section, "mesh");
    bool changed = (kind && kind->layer == layer) || (mesh && mesh->layer == layer);
    if (!section->type->kind || !changed) return;
    Vocabulary words = section_vocabulary(section);
    for (guint i = words.variant ? section->entries->len : 0; i-- > 0;) {
        const Entry *entry = &g_array_index(section->entries, Entry, i);
        if (entry->layer < layer && !vocabulary_find(&words, entry->key)) g_array_remove_index(section->entries, i);
    }
}

static void merge_section(Text *setting, const Section *from)
{
    const SectionKind *type = from->type;
    if (!type || !type->affects_runs || type->named != (from->name != NULL)) return;
    Section *to = setting_section(setting, type, from->name);
    if (!to) to = text_add(setting, from);
    for (guint i = 0; i < from->entries->len; i++) {
        const Entry *entry = &g_array_index(from->entries, Entry, i);
        Entry *old = section_entry(to, entry->key);
        if (old) *old = *entry;
        else g_array_append_val(to->entries, *entry);
    }
}

/* Reports unknown keys from the layer `first` and later layers.  Corrects keys that have "_" in place of "-". */
static void check_keys(const Section *section, Layer first, Faults *faults)
{
    Vocabulary words = section_vocabulary(section);
    for (guint i = 0; i < section->entries->len; i++) {
        Entry *entry = &g_array_index(section->entries, Entry, i);
        if (entry->layer < first || vocabulary_find(&words, entry->key)) continue;
        g_autofree char *fault = vocabulary_fault(&words, entry->key);
        faults_add(faults, entry->line, section->title, entry->key, "%s", fault);
        const char *right = vocabulary_hyphens(&words, entry->key);
        if (right) entry->key = right;
    }
}

Text *setting_merge(const Text *const layers[LAYERS], Faults *faults)
{
    Text *setting = text_new();
    for (Layer layer = LAYER_FILE; layer < LAYERS; layer++) {
        const GPtrArray *sections = layers[layer]->sections;
        for (guint i = 0; i < sections->len; i++) merge_section(setting, sections->pdata[i]);
        for (guint i = 0; i < setting->sections->len && layer; i++) prune(setting->sections->pdata[i], layer);
    }
    for (guint i = 0; i < setting->sections->len; i++) check_keys(setting->sections->pdata[i], LAYER_VARIANT, faults);
    return setting;
}

/* Reports an unknown kind.  This check is needed before merging, because every variant may replace the wrong kind. */
static void check_kind(const Section *section, const char *key, Faults *faults)
{
    const Entry *entry = section_entry(section, key);
    g_autoptr(GError) error = NULL;
    if (entry && *entry->value && !category_find(category_of(section->kind), entry->value, &error))
        faults_add(faults, entry->line, section->title, key, "%s", error->message);
}

void base_check(Text *base, Faults *faults)
{
    for (guint i = 0; i < base->sections->len; i++) {
        const Section *section = base->sections->pdata[i];
        const SectionKind *type = section->type;
        g_autofree char *hint = type ? NULL : section_hint(section->kind, false);
        if (!type) {
            faults_add(faults, section->line, section->title, NULL, "unknown section%s", hint);
            continue;
        }
        if (type->named && !section->name)
            faults_add(faults, section->line, section->title, NULL, "name missing; write [%s NAME]", type->name);
        if (!type->named && section->name)
            faults_add(faults, section->line, section->title, NULL, "this section cannot have a name; write [%s]",
                       type->name);
        if (type->kind) check_kind(section, "kind", faults);
        if (strcmp(type->name, "overlay") == 0) check_kind(section, "mesh", faults);
        if (type->params || type->kind) check_keys(section, LAYER_FILE, faults);
    }
}
