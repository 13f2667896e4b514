/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/exposure/written.h"

#include "registry.h"

const Variant *kind_named(const char *section, const char *name)
{
    const Category *category = name ? category_of(section) : NULL;
    return category ? category_find(category, name, NULL) : NULL;
}

const Variant *written_kind(const Section *section)
{
    return section ? kind_named(section->kind, written_value(section, "kind")) : NULL;
}

const char *written_or_default(const Section *section, const char *key)
{
    const char *text = written_value(section, key);
    if (text || !section || !section->type)
        return text ? text : "";

    const Param *param = section_param(section, key);
    return param && param->fallback ? param->fallback : "";
}

guint written_count_role(const Ini *settings, MessagingRole role)
{
    guint count = 0;
    FOR_SECTIONS (section, settings->sections) {
        const KindRole *declared = section_role(section->kind);
        count += declared && declared->role == role;
    }
    return count;
}
