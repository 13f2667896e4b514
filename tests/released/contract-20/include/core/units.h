/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Quantities in a scenario: a number and its unit.
 *
 * All functions parse the whole text, allow blanks around the number and its unit, and
 * refuse hexadecimal numbers, "inf", "nan", a missing unit and text after the unit.
 * They do not depend on the locale.
 */
#pragma once
#include <glib.h>
#include <stdbool.h>
#include <stdint.h>

typedef int64_t SimTime;                /* nanoseconds since the start of the run */

#define SIM_US ((SimTime)1000)
#define SIM_MS ((SimTime)1000000)
#define SIM_S  ((SimTime)1000000000)
#define SIM_NEVER INT64_MAX             /* later than every event */

/* Rounds to whole ns like llround(), but faster.  `ns` must be between 0 and 2^62. */
static inline SimTime time_rounded(double ns)
{
    SimTime whole = (SimTime)ns;
    return whole + (ns - (double)whole >= 0.5);
}

typedef uint32_t NodeId;                /* number of a node, from 0 */
#define NODE_NONE UINT32_MAX

/* The kind of a quantity; determines which units are allowed. */
typedef enum {
    UNIT_NONE,          /* a number without a unit */
    UNIT_TIME,          /* units: ns us ms s min h; value in ns */
    UNIT_SIZE,          /* units: B kB MB GB (powers of 1000), KiB MiB GiB; value in bytes */
    UNIT_BANDWIDTH,     /* units: bit/s kbit/s Mbit/s Gbit/s (powers of 1000); value in bit/s */
    UNIT_RATE,          /* units: /s /min /h; value per second */
    UNIT_SHARE,         /* written as "20 %" or 0.2; value 0..1 */
} Unit;

/* Parses a number with its unit.  Returns true and sets *out to the value in the base unit,
 * for example in ns for a duration.  Returns false and sets *error if the text is invalid
 * (SYNTAX), or if the value is negative, infinite or a share above 1 (RANGE). */
bool parse_quantity(const char *text, Unit unit, double *out, GError **error);

/* Parses a duration and rounds it to whole ns.  More than 292 years is an error (SIM_ERROR_RANGE). */
bool parse_duration(const char *text, SimTime *out, GError **error);

/* Parses a whole number from 0 to 2^64-1.  It must consist only of digits. */
bool parse_count(const char *text, uint64_t *out, GError **error);

/* Parses a number without unit, positive or negative. */
bool parse_number(const char *text, double *out, GError **error);

/* Parses "yes" or "no". */
bool parse_bool(const char *text, bool *out, GError **error);

/* The shortest exact text for a duration, for example "250 us" or "1.5 s"; free it. */
char *format_duration(SimTime time);

/* Returns the shortest text that gives the same double when parsed, such as "0.1" or
 * "1e-09".  Whole numbers below 10^15 have all their digits.  Free the text. */
char *format_number(double value);

/* Splits a text of the form "name(inner)": returns the name and sets *inner.  Free both.
 * Returns NULL for any other text. */
char *parse_call(const char *text, char **inner);

/* Splits at commas outside parentheses and removes blanks around the items; an empty
 * text gives an empty list.  Free with g_strfreev(). */
char **parse_list(const char *text);
