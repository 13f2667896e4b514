/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/label.h"

#include "scenario/layers.h"

const char *plan_variant_label(const Plan *plan, uint32_t variant)
{
    const Section *section = ini_section(plan->layers->file, section_kind("variant"), plan->variants[variant]);
    return written_value_or(section, "label", plan->variants[variant]);
}
