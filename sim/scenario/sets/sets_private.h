/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The steps in which a section [nodes NAME] is read. */
#pragma once
#include "scenario/make.h"
#include "scenario/sets/sets.h"

/* Returns the part of `key` after "SECTION.", such as "fanout" in "protocol.fanout"; NULL if it begins otherwise. */
const char *key_of_section(const char *key, const char *section);

/* Appends a set without members.  If there are too many, reports this in `keys`, and returns NULL. */
NodeSet *node_set_add(Making *making, const Keys *keys, const char *name);

/* Reads the section's keys network.KEY into set->network, and reports those that must be equal at all nodes. */
void set_link_fill(NodeSet *set, const Keys *keys);

/* Fills NodeSets.givers and NodeSets.profiles, and makes the first profile Scenario.protocol.  NodeSet.size must be
 * set. */
void profiles_make(Making *making);
