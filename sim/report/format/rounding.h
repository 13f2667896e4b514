/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How the summary rounds its means. */
#pragma once

/* Formats a share from 0 to 1 as a percentage without its sign: one decimal, or two above 99.9.  It is never rounded up
 * to 50, 90, 95, 99 or 100.  Free the text. */
char *rounded_percentage(double share);

/* Formats an interval of shares, rounded outwards, such as "54.1-84.5".  Free the text. */
char *rounded_percent_interval(double low, double high);

/* Formats a number with at least three significant digits, such as "1.20" or "4,622".  Free the text. */
char *rounded_number(double value);
