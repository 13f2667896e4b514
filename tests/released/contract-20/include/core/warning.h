/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Warnings about a scenario: it is accepted, but may not mean what its author thinks.  --strict makes them errors.
 *
 * A warning has the form of an error (keys.h), and repeated ones are stored once:
 *     FILE:LINE: [section] key: PROBLEM; FIX
 */
#pragma once
#include "core/keys.h"

/* Like keys_fault(), but adds a warning. */
void keys_warn(const Keys *keys, const char *key, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* Returns the list of the warnings that belong to `faults`, which owns it.  Add to it with faults_add(). */
Faults *faults_warnings(Faults *faults);
