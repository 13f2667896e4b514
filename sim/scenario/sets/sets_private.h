/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The steps in which a section [nodes NAME] is read. */
#pragma once
#include "scenario/make.h"
#include "scenario/sets/sets.h"

/* Returns the part of `key` after "SECTION.", such as "fanout" in "protocol.fanout"; NULL if it begins otherwise. */
const char *key_of_section(const char *key, const char *section);

void set_link_fill(NodeSet *set, const Keys *keys);
void profiles_make(Making *making);
