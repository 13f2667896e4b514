/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The title of an axis for a swept key.  It says what the key is a property of, so that a figure stands alone. */
#pragma once
#include "core/facts.h"

/* Returns the title without a unit: "fanout of the gossip protocol" for "protocol.fanout".  `kind` is that of the key's
 * section, or NULL if it has none or several.  With `names_section`, the title has the NAME of [section NAME] in any
 * case.  Free the text. */
char *sweep_title(const char *path, const char *kind, bool names_section);

/* Returns the words of a key that need no owner, such as "publication size"; NULL if it has none.  `kind` may be NULL. */
const char *key_term(const char *section, const char *kind, const char *key);

/* Returns the heading that `fact` gives a key of a communication model.  {name} stands for the name of the section:
 * "worker processes" for "process.worker.count".  NULL if it has none.  The text is interned. */
const char *sweep_model_heading(const char *path, KeyFactKind fact);
