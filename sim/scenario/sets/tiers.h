/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Two tiers of nodes: a key with KEY_SELECTS_CORE names the core, which relays, and all other nodes are its clients.
 *
 * Both tiers are node sets.  That of the core has the name of the key, such as `brokers`.  A section [nodes NAME] with
 * `members` takes the name away from a tier; one without `members` gives keys to the tier. */
#pragma once
#include "scenario/make.h"
#include "scenario/sets/sets.h"

#define SET_CLIENTS "clients"

/* Returns the key of an overlay or protocol that selects the core; NULL if it has none.  `kind` may be NULL. */
const Param *core_key(const Variant *kind);

/* Returns the value of that key; NULL if the scenario has no tiers. */
const Nodes *scenario_core(const Scenario *scenario);

/* Returns the tier whose set has this name with the overlay and protocol of a setting. */
Tier tier_named(const Ini *setting, const char *name);

/* Adds the sets of the tiers.  Call it when the number of nodes is known. */
void making_tiers(Making *making);

/* Checks the core, and that clients cannot relay. */
void fits_tiers(const Making *making);

/* Names the kinds that have a tier with this name, as in "the protocol 'broker'"; NULL if none has.  Free it. */
char *tier_kinds_text(const char *name);
