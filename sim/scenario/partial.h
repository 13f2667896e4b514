/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A key of [sweep] or --set can name a section that a variant lacks.  It creates the section only if that is complete. */
#pragma once
#include "scenario/layers.h"

/* True if the lines of a variant, a case, [sweep] or --set have a key of the section.  `key` NULL: any key. */
bool layer_gives(const Ini *layer, const char *title, const char *key);

/* Returns a required key of the section that neither [sweep] nor --set gives it; NULL if there is none. */
const char *partial_missing_key(const Layers *layers, const Section *section);

/* True if `setting` has the section, or if [sweep] and --set can create it there. */
bool partial_applies(const Layers *layers, const Ini *setting, const Section *section);
