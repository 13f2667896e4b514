/* SPDX-License-Identifier: GPL-3.0-or-later */
/* With the key `domains`, the amount of a failure counts domains, not nodes. */
#pragma once
#include "report/stored/settings.h"
#include "report/stored/sweep.h"

/* Returns an interned heading such as "racks hit" for a swept key such as failure.NAME.count; NULL unless the key draws
 * domains in some row. */
const char *domains_heading(const Samples *samples, const SweepKey *key);

/* If the values of a key count different things, gives each its noun, as in "8 nodes" and "1 rack", and returns true.
 * Such values have no common axis. */
bool domains_name_counts(const Samples *samples, SweepKey *key);

/* For a swept key `domains`, returns the swept key whose nouns tell its values, as "1 rack" does; else -1. */
int domains_named_by(const Samples *samples, const SweepKey *key);

/* Returns the interned word for one of the things that a key of a [failure] section draws, such as "rack" or "node";
 * NULL if the section lacks the key, or its kind has no domains. */
const char *domains_drawn_noun(const Ini *settings, const char *title, const char *key);
