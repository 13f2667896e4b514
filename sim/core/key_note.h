/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Notes about a key.  They have the form of a warning (warning.h), but --strict ignores them.  Use one if a release has
 * accepted the scenario without a warning. */
#pragma once
#include "core/keys.h"

/* Like keys_fault(), but adds a note. */
void keys_note(const Keys *keys, const char *key, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* Returns the list of the notes that belong to `faults`, which owns it. */
Faults *faults_notes(Faults *faults);
