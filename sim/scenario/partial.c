/* SPDX-License-Identifier: GPL-3.0-or-later */

#include <string.h>

#include "model/model.h"
#include "scenario/layers.h"
#include "scenario/sets/tiers.h"

/* Sections with a name OWNER.NAME, which cannot exist without their owner. */
static const struct {
    const char *section, *owner;
} owned[] = {
    { "exchange", "broker" },
    { "amqp-queue", "broker" },
    { "mq-queue", "qmgr" },
};

bool layer_gives(const Ini *layer, const char *title, const char *key)
{
    FOR_SECTIONS (line, layer->sections)
        if (strcmp(line->title, title) == 0 && (!key || section_entry(line, key)))
            return true;
    return false;
}

static bool is_given(const Layers *layers, const Section *section, const char *key)
{
    return layer_gives(layers->swept, section->title, key) || layer_gives(layers->sets, section->title, key);
}

const char *partial_missing_key(const Layers *layers, const Section *section)
{
    const Param *params = section->type->params;
    if (section->type->kind && !is_given(layers, section, "kind"))
        return "kind";

    for (const Param *param = params; param && param->type; param++)
        if (!param->fallback && !is_given(layers, section, param->name))
            return param->name;

    /* A socket needs one of these two. */
    bool takes_both = params_find(params, "process") && params_find(params, "processes");
    if (takes_both && !is_given(layers, section, "process") && !is_given(layers, section, "processes"))
        return "process";
    return NULL;
}

static bool lacks_owner(const Layers *layers, const Ini *setting, const Section *section)
{
    for (size_t i = 0; i < G_N_ELEMENTS(owned); i++) {
        if (strcmp(owned[i].section, section->kind) != 0)
            continue;

        const SectionKind *type = section_kind(owned[i].owner);
        g_autofree char *name = name_owner(section->name);
        return !ini_section(setting, type, name) && !ini_section(layers->swept, type, name) &&
               !ini_section(layers->sets, type, name);
    }
    return false;
}

bool partial_applies(const Layers *layers, const Ini *setting, const Section *section)
{
    if (!section->name || ini_section(setting, section->type, section->name))
        return true;
    if (section->type == section_kind("nodes") && tier_named(setting, section->name)) /* it needs no `members` */
        return true;
    return !partial_missing_key(layers, section) && !lacks_owner(layers, setting, section);
}
