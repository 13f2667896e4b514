/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How tables round their means. */
#pragma once

/* No percentage is rounded up to 50, 90, 95, 99, 99.9 or 100.  Returns the target that rounding to so many decimal
 * places would reach; 0 if there is none. */
double percent_target_crossed(double percent, int places);

/* Formats a share from 0 to 1 as a percentage without its sign: one decimal, or two above 99.9.  Free the text. */
char *rounded_percentage(double share);

/* The same for the lower and the upper end of an interval, which are rounded outwards. */
char *rounded_percent_floor(double share);
char *rounded_percent_ceiling(double share);

/* Formats an interval of shares, rounded outwards, such as "54.1-84.5".  Free the text. */
char *rounded_percent_interval(double low, double high);

/* Formats a number with at least three significant digits, such as "1.20" or "4,622".  Free the text. */
char *rounded_number(double value);

/* Groups the thousands of each number in a text: "1,200.5 to 3,400" for "1200.5 to 3400".  Free the text. */
char *rounded_with_commas(const char *numbers);
