/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Titles above a table that could be taken for another format, such as "{draft}" or "Export date=2024".  A known header
 * below them decides.  sheet_read() finds the ordinary titles itself. */
#pragma once
#include "core/text.h"

#define TITLES_IGNORED "the text above line %u is ignored"

typedef enum { HEADER_NO, HEADER_MAYBE, HEADER_YES } HeaderVerdict;

/* Judges the cells of a line.  `widest` is the largest number of cells in the lines above it. */
typedef HeaderVerdict HeaderTest(char *const *cells, unsigned widest);

/* If the first line that may be a header certainly is one, replaces the text above it by blanks, and returns its number.
 * Returns 0 if there is no such line near the top, or no title above it. */
unsigned text_skip_titles(Text *text, HeaderTest *test);
