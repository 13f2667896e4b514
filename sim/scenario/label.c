/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/label.h"

#include "scenario/layers.h"

const char *plan_variant_label(const Plan *plan, uint32_t variant)
{
    const Section *section = ini_section(plan->layers->file, section_kind("variant"), plan->variants[variant]);
    const Entry *label = section ? section_entry(section, "label") : NULL;
    return label ? label->value : plan->variants[variant];
}
