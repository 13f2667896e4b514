/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Makes a plan repeat stored runs with the values that these had, and not with those that this version would choose. */
#pragma once
#include "scenario/ini.h"

/* Replaces the rules of `defaults` by the values in `json`, which is a plan_supplied_json() or NULL.  This also holds
 * for later edits (edit.h).  `join` is the default of [overlay] join at that time; NULL: the present one.  Fails if a
 * scenario is not valid with these values. */
bool plan_use_stored_defaults(Plan *plan, const char *json, const char *join, GError **error);

/* Returns these values for one scenario; NULL if the rules apply. */
const Ini *stored_defaults_of(const Plan *plan, uint32_t variant, uint32_t point);

/* Records the drain that `auto` has chosen for a run, ns.  `scenario` is an index in Plan.scenarios. */
void plan_remember_drain(Plan *plan, uint32_t scenario, uint32_t replication, SimTime drain);

/* Returns this drain; -1 if it is not known. */
SimTime plan_known_drain(const Plan *plan, uint32_t scenario, uint32_t replication);
