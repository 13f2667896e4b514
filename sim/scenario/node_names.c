/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Replaces node names in the scenario by node numbers.  The names come from the overlay's file. */
#include <string.h>

#include "scenario/make.h"

/* Replaces node names by node numbers in the keys of one section. */
static void name_keys(const Names *names, const Section *section)
{
    Vocabulary words = section_vocabulary(section);
    Keys *keys = section->keys;
    for (unsigned i = 0; keys_name(keys, i); i++) {
        const char *key = keys_name(keys, i);
        const Param *param = vocabulary_find(&words, key);
        bool nodes = param && (param->type == PARAM_NODES || param->type == PARAM_MEMBERS);
        /* In the keys `links` and `target`, an unknown name is not an error here, because it can name a process. */
        bool place = param && param->type == PARAM_TEXT && (strcmp(key, "links") == 0 || strcmp(key, "target") == 0);
        if (!nodes && !place) continue;
        /* In `members`, the number of a single node would be a count; [nodes NAME] reads such a name as a place. */
        const char *value = keys_value(keys, key);
        if (param == nodes_params && !strchr(value, ',') && !strstr(value, "..")) continue;
        g_autoptr(GError) error = NULL;
        g_autofree char *numbers = names_replace(names, value, &error);
        if (!numbers && nodes) keys_fault(keys, key, "%s", error->message);
        /* After an unknown name, use the valid value "0" to avoid a second error for the same key. */
        if (numbers || nodes) keys_replace(keys, key, numbers ? numbers : "0");
    }
}

void making_name_nodes(Making *making)
{
    const Part *part = &making->scenario->overlay;
    const Overlay *overlay = (const Overlay *)part->variant;
    if (!overlay || !part->config || !overlay->names) return;
    making->names = overlay->names(part->config);
    for (guint i = 0; making->names && i < making->setting->sections->len; i++)
        name_keys(making->names, making->setting->sections->pdata[i]);
}
