/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes times for readers: rounded, exact, or in a column.  Free the texts.
 *
 * A time that only a scenario reads back is written by format_duration() of core/units.h. */
#pragma once
#include "core/units.h"

/* ---- rounded ---- */

/* Three digits, without line breaks: "212 ms", "3.13 s", "10 min 13 s". */
char *duration_text(double seconds);

/* The same for a time of the simulation.  The time 0 is "0 s". */
char *duration_of_time(SimTime time);

/* Like duration_of_time(), with ordinary spaces. */
char *duration_plain(double seconds);

/* For a rough estimate: "less than 0.1 s", "about 3 min". */
char *duration_estimate(double seconds);

/* The same for a range: "up to about 2 s", "about 40 s to 3 min". */
char *duration_estimate_range(double least, double most);

/* ---- exact ---- */

/* For the value of a key.  Like format_duration(), but also in whole minutes or hours: "1.5 s", "5 min". */
char *duration_setting(SimTime time);

/* For the time of an event, which may be negative: "0.25 ms", "12.000125 s". */
char *duration_instant(SimTime time);

/* ---- in a column ---- */

/* The unit and the decimal places that the times of a column share. */
typedef struct {
    SimTime size;
    const char *name;
    int decimals;
} DurationUnit;

/* Chooses them for times up to `last`, so that times differ if they are `step` apart.  `step` is 0 if it is unknown. */
DurationUnit duration_unit(SimTime last, SimTime step);

char *duration_in_unit(SimTime time, const DurationUnit *unit);
