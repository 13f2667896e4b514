/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds a word that a user has typed in names and descriptions, for `explain` and for hints. */
#pragma once
#include <stdbool.h>

/* True if a word of `text` begins with `word`, in any letter case; with `inside`, if it contains it.  "retry" also finds
 * "retries".  `text` may be NULL. */
bool text_mentions(const char *text, const char *word, bool inside);
