/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The values that stored runs had for the keys which their scenario does not write.  With these, results do not depend
 * on the defaults of the program that opens them. */
#pragma once
#include "scenario/ini.h"

typedef struct StoredValues StoredValues;

/* `derived` is a plan_supplied_json(), and `fallbacks` a plan_fallbacks_json(); each may be NULL.  `has_same_rules`: this
 * version has made the results. */
StoredValues *stored_values_new(const char *derived, const char *fallbacks, bool has_same_rules);
void stored_values_free(StoredValues *stored);

/* Gives a key the default that it had.  `table` is as in plan_fallbacks_json(). */
void stored_values_set(StoredValues *stored, const char *table, const char *key, const char *value);

/* Says that the runs ended at `duration`, even if calls or messages were in progress. */
void stored_values_set_abrupt_end(StoredValues *stored);

/* One variant at one sweep point of stored results. */
typedef struct {
    const StoredValues *values;  /* NULL: the scenario is not stored, so the present defaults apply */
    const char *variant, *point; /* the name, and Point.json */
} StoredRow;

StoredRow plan_stored_row(const Plan *plan, uint32_t variant, uint32_t point);

/* True if the present rules are those of the stored runs, so that they can derive the values of an edited scenario. */
bool stored_has_same_rules(StoredRow row);

bool stored_ends_abruptly(StoredRow row);

/* False if no rule has derived a value for this row, as in the oldest scenarios. */
bool stored_has_derived(StoredRow row);

/* Returns the value that a key had without a line of its own, interned; NULL stands for its Param.fallback. */
const char *stored_value(StoredRow row, const Section *section, const Param *param);

/* The same for an argument of `latency` in [network]. */
const char *stored_argument(StoredRow row, const Param *param);

/* Adds these values to merged settings, with LAYER_SUPPLIED. */
void stored_values_add(StoredRow row, Ini *setting);

/* Returns Param.fallback of all keys in the sections of a plan as JSON, {"SECTION KIND": {KEY: VALUE}}.  Free it. */
char *plan_fallbacks_json(const Plan *plan);

/* Like layers_read(), for the scenario of stored results.  Its keys get their present names. */
Layers *stored_layers_read(Ini *file, const char *const *overrides, Faults *faults);

/* Like plan_parse_with(), for a scenario that has run with these values, which the plan takes over. */
Plan *plan_parse_replay(Faults *faults, const char *text, const char *path, const char *const *overrides,
                        StoredValues *stored, GError **error);

/* Records the drain that `auto` has chosen for a run, ns.  `scenario` is an index in Plan.scenarios. */
void plan_remember_drain(Plan *plan, uint32_t scenario, uint32_t replication, SimTime drain);

/* Returns this drain; -1 if it is not known. */
SimTime plan_known_drain(const Plan *plan, uint32_t scenario, uint32_t replication);

/* Returns it only if another version has chosen it; else -1.  A new search could end that run at another time. */
SimTime plan_foreign_drain(const Plan *plan, uint32_t scenario, uint32_t replication);
