/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The defaults of a variant that can decide a comparison, although the scenario does not mention them. */
#pragma once
#include "scenario/plan.h"

typedef struct {
    bool needs_settling;    /* it forms a structure, but the defaults give it no time for that */
    bool prevents_settling; /* it is a reason why they give none */
} HiddenDefaults;

HiddenDefaults hidden_defaults_of(const Plan *plan, uint32_t variant);
