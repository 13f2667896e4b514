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

/* True if the overlay has a core, and the protocol is a plug-in that does not promise to spare the clients. */
bool clients_may_relay(const Scenario *scenario);

/* Checks the core, and that the clients of a built-in protocol cannot relay. */
void fits_tiers(const Making *making);

/* Returns the `size` nodes that a count selects, in ascending order; free them.  The sites take turns, each with its
 * lowest number, so a larger core includes a smaller one.  Sources come last, both in their site and in their turn.
 * `site_of` is NULL without sites. */
NodeId *core_spread(uint32_t nodes, uint32_t size, const bool *is_source, const uint32_t *site_of);

/* Names the first nodes of a core that is given as a count.  NULL if it is not, or if only a run can tell.  Free it. */
char *core_nodes_text(const Scenario *scenario);

/* Names the kinds that have a tier with this name, as in "the protocol 'broker'"; NULL if none has.  Free it. */
char *tier_kinds_text(const char *name);
