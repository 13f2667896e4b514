/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The name of a variant for readers. */
#pragma once
#include "scenario/plan.h"

/* Returns the key `label` of a variant, or else its name.  Options, sections and JSON use Plan.variants. */
const char *plan_variant_label(const Plan *plan, uint32_t variant);
