/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads SimGrid's profiles: a speed, bandwidth, latency or state that changes over time.
 *
 * Each line of a profile is `TIME VALUE`, with the time in seconds.  With `LOOPAFTER 5`, the profile starts again 5
 * seconds after its last line.  With `PERIODICITY 5`, it starts again every 5 seconds. */
#pragma once
#include "core/text.h"

typedef struct Profile Profile;

/* A time span with a constant value.  The times are in ns since the start of the profile; `until` can be SIM_NEVER. */
typedef struct { SimTime from, until; double value; } ProfileStep;

/* Reads a profile from a file.  Times must be ascending and values at least 0.  If a profile with n lines repeats, its
 * period must be at least n ms.  On failure, returns NULL and sets *error (SIM_ERROR_FILE, SYNTAX or RANGE). */
Profile *profile_load(const char *path, GError **error);
Profile *profile_read(Text *text, GError **error);
void profile_free(Profile *profile);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Profile, profile_free)

uint32_t profile_length(const Profile *profile);        /* number of steps until the profile ends or starts again */
SimTime profile_period(const Profile *profile);         /* time after which the profile starts again, ns; 0: never */
bool profile_above_zero(const Profile *profile);        /* true if all values are above 0 */

/* Sets *step to step number `i`, counted from 0.  Returns false if there is no such step.  A profile that
 * repeats has an unlimited number of steps. */
bool profile_step(const Profile *profile, uint64_t i, ProfileStep *step);
