/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Times for readers, in tables, sentences and figures.  Free the texts.
 *
 * A time that a scenario must be able to read back is written by format_duration() of core/units.h. */
#pragma once
#include "core/units.h"

/* Three digits, without line breaks: "212 ms", "3.13 s", "10 min 13 s". */
char *duration_text(double seconds);

/* The same for a time of the simulation.  The time 0 is "0 s". */
char *duration_of_time(SimTime time);

/* Three digits and a single unit: "200 ms", "613 s". */
char *duration_brief(SimTime time);

/* The unit and the decimal places that the times of a column share. */
typedef struct {
    SimTime size;
    const char *name;
    int decimals;
} DurationUnit;

/* Chooses them for times up to `last`, so that times differ if they are `step` apart.  `step` is 0 if it is unknown. */
DurationUnit duration_unit(SimTime last, SimTime step);

char *duration_in_unit(SimTime time, const DurationUnit *unit);
