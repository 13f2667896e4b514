/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The error for two timers of a section, of which one must be longer than the other. */
#pragma once
#include "core/keys.h"
#include "core/units.h"

typedef struct {
    const char *key;
    SimTime value;
} KeyTime;

/* Reports an error unless `longer` exceeds `shorter`.  It gives both values, because either can be a default or one
 * value of a sweep.  `otherwise` is the consequence. */
void timers_check_order(const Keys *keys, KeyTime longer, KeyTime shorter, const char *otherwise);
