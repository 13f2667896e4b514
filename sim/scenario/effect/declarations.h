/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks the conditions (core/condition.h) and facts (core/facts.h) of keys, metrics and kinds. */
#pragma once
#include "core/declared.h"

/* Checks the declarations of the kinds that plug-ins have added.  Reports the first wrong one. */
bool declarations_check_added(GError **error);

/* Checks all declarations.  A test does this for the built-in ones, so that the program need not. */
bool declarations_check_all(GError **error);

/* Returns a trait in words, such as "delays messages"; NULL if kinds of this section cannot have it. */
const char *trait_text(const char *section, Trait trait);
