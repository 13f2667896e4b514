/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads which values stored runs had for the keys that their scenario does not write. */
#pragma once
#include <sqlite3.h>

#include "scenario/defaults/stored.h"

#define META_DERIVED "defaults"    /* plan_supplied_json() */
#define META_FALLBACKS "fallbacks" /* plan_fallbacks_json(); results before 2.0.0 lack it */

/* Never returns NULL. */
StoredValues *database_values(sqlite3 *db);
