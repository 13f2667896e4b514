/* SPDX-License-Identifier: GPL-3.0-or-later */
/* One scenario of a plan, read again with other values for some keys. */
#pragma once
#include "scenario/plan.h"

typedef struct {
    Scenario *scenario;
    Parts *parts;               /* owns the configurations of its sections */
} ChangedScenario;

/* A value for a key of a section without a name, such as { "protocol", "fanout", "8" }. */
typedef struct { const char *section, *key, *value; } KeyChange;

/* The changes also replace the values of the sweep and of --set.  Returns NULL and sets *error if the changed scenario
 * has errors.  Free the result before the plan. */
ChangedScenario *scenario_changed(const Plan *plan, uint32_t variant, uint32_t point, const KeyChange *changes,
                                  size_t count, GError **error);

void changed_scenario_free(ChangedScenario *changed);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(ChangedScenario, changed_scenario_free)
