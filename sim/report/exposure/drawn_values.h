/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Whether a run draws random numbers for the value of a key.  An unknown function counts as random. */
#pragma once
#include "core/param.h"

/* True if the key has this value, in any spelling, when it is left out. */
bool value_is_default(const Param *param, const char *text);

/* Judges by the type of the key.  A share between 0 and 100 % counts as a probability. */
bool value_is_drawn(const Param *param, const char *text);

/* Returns the number in "5 ms" or "constant(5 ms)", in its base unit; else NaN.  `text` may be NULL. */
double value_constant(const char *text);

/* True for a value from an input file: column(…), link(…), table(…) or where(…). */
bool value_is_looked_up(const char *text);
