/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds out whether a text key of a plug-in is a path that starts at the scenario.  Its type does not say so.  But a
 * plug-in learns that directory only from keys_directory(), so a trial of its function `check` shows it. */
#include "core/fault.h"
#include "core/param_text.h"
#include "core/path.h"
#include "registry/plugins.h"
#include "scenario/join/join_private.h"

/* Returns the plug-in's kind that has this key in the section, or NULL. */
static const Variant *owner_in(const Section *section, const Param *param)
{
    Vocabulary words = section->type->kind ? section_vocabulary(section) : (Vocabulary){ 0 };
    const Variant *const kinds[] = { words.variant, words.mesh };
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++)
        if (kinds[i] && registry_is_added(kinds[i]) && params_find(kinds[i]->params, param->name) == param)
            return kinds[i];
    return NULL;
}

/* Returns the first section of the setting that has this key from a plug-in, or NULL. */
static const Section *section_with(const Ini *setting, const Param *param)
{
    for (guint i = 0; i < setting->sections->len; i++)
        if (owner_in(setting->sections->pdata[i], param))
            return setting->sections->pdata[i];
    return NULL;
}

/* Returns the first settings in which a plug-in has this key, or NULL.  The sweep can choose the plug-in. */
static Ini *setting_with(const Layers *layers, const Param *param)
{
    for (guint index = 0, longest = layers_longest_axis(layers); index < longest; index++) {
        for (uint32_t variant = 0; layers->variants[variant]; variant++) {
            g_autoptr(Ini) setting = layers_merge_at(layers, variant, index, NULL);
            if (section_with(setting, param))
                return g_steal_pointer(&setting);
        }
    }
    return NULL;
}

static bool check_asks_for_directory(const Variant *kind, const Keys *keys)
{
    if (!kind->check)
        return false;

    g_autofree void *config = g_malloc0(kind->config_size + 1);
    params_fill(kind->params, keys, config);

    /* params_fill() has asked too, so the plug-in gets a copy of the keys. */
    g_autoptr(Keys) copy = keys_anchored_at(keys, "kind");
    if (!faults_count(keys_faults(keys)))
        kind->check(config, copy);
    bool has_asked = keys_directory_was_asked(copy);

    if (kind->clear)
        kind->clear(config);
    params_clear(kind->params, config);
    return has_asked;
}

bool join_section_asks_for_directory(const Section *section, const char *directory)
{
    const Variant *kind = section->type->kind ? section_vocabulary(section).variant : NULL;
    if (!kind || !registry_is_added(kind))
        return false;

    g_autoptr(Faults) ignored = faults_new("");
    g_autoptr(Keys) keys = section_keys(section, ignored, directory);
    return check_asks_for_directory(kind, keys);
}

bool join_is_path_of_plugin(PathMove move, const Param *param, const char *text)
{
    if (param->type != PARAM_TEXT)
        return false;

    g_autofree char *path = path_absolute(text, move.from);
    g_autoptr(Ini) setting = g_file_test(path, G_FILE_TEST_IS_REGULAR) ? setting_with(move.layers, param) : NULL;
    if (!setting)
        return false;

    const Section *section = section_with(setting, param);
    g_autoptr(Faults) ignored = faults_new("");
    g_autoptr(Keys) keys = section_keys(section, ignored, move.from);
    if (keys_given(keys, param->name))
        keys_replace(keys, param->name, text);
    else
        keys_add(keys, param->name, text, section->line);

    return check_asks_for_directory(owner_in(section, param), keys);
}
