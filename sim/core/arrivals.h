/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The value of a key with KEY_TAKES_RATE: the time between events, or the rate of a Poisson process; for a bandwidth,
 * the events per second at a constant interval. */
#pragma once
#include "core/distribution.h"

/* Like distribution_parse().  A rate gives an exponential distribution, whose unused second argument keeps the rate. */
bool arrivals_parse(const char *text, const char *directory, Distribution *out, GError **error);

/* Reads a rate in place of a bandwidth.  The constant is 0, because only the kind knows the size of an event. */
bool arrivals_parse_steady(const char *text, Distribution *out, GError **error);

/* Returns the events per second; 0 unless they were written as a rate. */
double arrivals_rate(const Distribution *gap);

/* True for a number with the unit of a rate, in any spelling, even if it is out of range. */
bool arrivals_text_is_rate(const char *text);
