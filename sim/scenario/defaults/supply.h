/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Applies the rules of core/defaults.h while a scenario is made. */
#pragma once
#include "scenario/defaults/defaults.h"
#include "scenario/make.h"

/* Applies the rules of `params`, the keys of a configuration of `size` bytes, and appends their values to
 * Scenario.supplied.  Returns these values, which are valid until the next call.  There are none with defaults = 1. */
SuppliedValues defaults_supply(const Making *making, const Section *section, const Param *params, size_t size);

/* Returns the values that defaults_supply() has found for [protocol]. */
SuppliedValues defaults_of_protocol(const Scenario *scenario);

/* Stores the values in `config`, except for the keys that `keys` has. */
void defaults_apply(SuppliedValues values, const Keys *keys, void *config);

/* Says why `settle` keeps its first default in experiments with these merged sections; NULL if nothing prevents it. */
const char *defaults_settle_obstacle(const Ini *setting);

/* basis.c: fills Making.basis.  Call it when the nodes, their sets and the workloads are known. */
void defaults_find_basis(Making *making);

/* upload.c: estimates the median of the nodes' upload bandwidths, bit/s; INFINITY: unlimited. */
double defaults_median_upload(const Making *making);
