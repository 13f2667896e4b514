/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/written.h"

#include <math.h>

#include "registry.h"
#include "scenario/look.h"

const Variant *written_kind(const Section *section)
{
    const char *name = written_value(section, "kind");
    const Category *category = name ? category_of(section->kind) : NULL;
    return category ? category_find(category, name, NULL) : NULL;
}

const char *written_or_default(const Section *section, const char *key)
{
    const char *text = written_value(section, key);
    if (text || !section || !section->type)
        return text ? text : "";

    Vocabulary words = section_vocabulary(section);
    const Param *param = vocabulary_find(&words, key);
    return param && param->fallback ? param->fallback : "";
}

double written_number(const Section *section, const char *key)
{
    const char *text = written_value(section, key);
    double number;
    Unit unit;
    return text && look_value(text, &number, &unit) ? number : NAN;
}
