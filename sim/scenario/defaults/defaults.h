/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The values that the rules of core/defaults.h have supplied. */
#pragma once
#include "scenario/plan.h"

/* An element of Scenario.supplied: a value that differs from Param.fallback.  All texts are interned. */
typedef struct Supplied {
    const char *section, *name; /* the two words of [section NAME]; `name` is NULL for [section] */
    const Param *param;
    const char *value; /* as a scenario writes it */
} Supplied;

/* Returns the supplied value of a key; NULL if it is written, or has its Param.fallback. */
const char *scenario_supplied(const Scenario *scenario, const char *section, const char *name, const char *key);

/* Returns one line for each supplied value, such as "failure.storm.spare = source\n"; "" if there are none.  Free it. */
char *scenario_supplied_text(const Scenario *scenario);

/* Returns the values of a plan as JSON, {VARIANT: {POINT: {SECTION: {KEY: VALUE}}}}; NULL if it has none.  Free it. */
char *plan_supplied_json(const Plan *plan);

/* True if the first try of drain = auto has its length from the rule of 100 uploads.  Only such a try may be too long
 * (world/observe/drain/first_try.h). */
bool first_try_counts_uploads(const Scenario *scenario);
