/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/titles.h"

#include <string.h>

#include "scenario/ini.h"

const Section *settings_section(const Ini *settings, const char *title)
{
    size_t length = strcspn(title, " ");
    g_autofree char *kind = title[length] ? g_strndup(title, length) : NULL;
    const SectionKind *type = section_kind(kind ? kind : title);
    const char *name = title[length] ? title + length + 1 : NULL;
    return type ? ini_section(settings, type, name) : NULL;
}

const Entry *settings_entry(const Ini *settings, const char *title, const char *key)
{
    const Section *section = settings_section(settings, title);
    return section ? section_entry(section, key) : NULL;
}

const char *settings_value(const Ini *settings, const char *title, const char *key)
{
    return written_value(settings_section(settings, title), key);
}
