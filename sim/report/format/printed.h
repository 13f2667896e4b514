/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A mean as text, with its confidence interval in both notations: "45 ± 6" and "94 (87 to 97)".  A table uses the first
 * if all its intervals are symmetric to the printed digits, and else the second. */
#pragma once
#include <glib.h>

#include "experiment/statistics.h"

/* Both intervals are "" if the mean is printed without one. */
typedef struct {
    char *number;
    char *around; /* "± 6"; NULL if the interval is not symmetric */
    char *range;  /* "(87 to 97)" */
} Printed;

void printed_clear(Printed *printed);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Printed, printed_clear)

/* A number without an interval.  Takes `number`. */
Printed printed_alone(char *number);

/* Formats a number with so many decimal places.  Returns a new text. */
typedef char *PrintedFormat(double value, int places);

/* Takes `number`, and adds the interval with `places` decimal places.  Its ends are rounded outwards. */
Printed printed_with(char *number, const Estimate *estimate, int places, PrintedFormat *format);

/* Returns the interval as a range if `range` is true or if it is not symmetric; else with "±". */
const char *printed_interval(const Printed *printed, bool range);

/* Joins number and interval.  Free the text. */
char *printed_text(const Printed *printed, bool range);
