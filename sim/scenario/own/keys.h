/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A plug-in can be older than a key of a built-in kind, and have a key of the same name (KEY_SINCE).  A
 * value that both could read is then for the plug-in alone, as it was before the built-in kind got the key. */
#pragma once
#include "scenario/layers.h"

/* Returns the set of the keys (const Param *) of built-in kinds that yield to a plug-in which the layers name. */
GHashTable *own_keys_yielding(const Layers *layers);

/* Returns a copy of the keys of [overlay] for its mesh, without those that yield to `overlay`.  Free it. */
Keys *own_keys_of_mesh(const Section *section, const Variant *overlay, Faults *faults);

/* Adds a note for each key of the file that yields in some of the merged `settings` (Ini *). */
void own_keys_note(const Layers *layers, const GPtrArray *settings, GPtrArray *notes);
