/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The ranges of goals and axes: LOW .. HIGH. */
#pragma once

/* Splits a text at each "..", and strips the parts.  If there are two, a number without a unit gets that of the other,
 * as in "90 .. 100 %".  Free them with g_strfreev(). */
char **range_ends(const char *text);
