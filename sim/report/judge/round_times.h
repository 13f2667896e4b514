/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Round times, from series of preferred numbers such as 1, 2, 5, 10. */
#pragma once
#include "core/units.h"

/* The next time after `time` in the finest series, which has ten steps per decade; SIM_NEVER if there is none. */
SimTime round_time_after(SimTime time);

/* Returns the times (SimTime) from `low` to `high`, both rounded up.  Takes the finest series that needs at most `count`
 * of them, or else the powers of ten.  Free the array. */
GArray *round_times_between(SimTime low, SimTime high, guint count);

SimTime round_time_to_three_digits(SimTime time);
