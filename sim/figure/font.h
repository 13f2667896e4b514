/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Estimates the width of a text without knowing which font will draw it.
 *
 * The reader's font is unknown, so the width of a character is its greatest width in DejaVu Sans, Liberation Sans and
 * Inter.  A text that fits by this estimate fits in each of these fonts.
 * Widths have the unit of `size`, the font size.
 */
#pragma once
#include <glib.h>
#include <stdbool.h>

double font_width(const char *text, double size, bool is_bold);

/* Returns the text if it fits into `room`.  Otherwise returns its start, "…" and the number at its end, such as
 * "cli…[3]".  Free it. */
char *font_shorten(const char *text, double room, double size, bool is_bold);

/* Returns the text as valid UTF-8, with a space in place of each control character, so that XML and terminals accept
 * it.  Free it. */
char *font_printable(const char *text);

/* Breaks a text between words into lines that are at most `room` wide; a wider word is broken too.  Free with
 * g_strfreev(). */
char **font_wrap(const char *text, double room, double size);
