/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds characters that no installed font has.  In PNG and PDF, gnuplot draws such a character as a box that is larger
 * than the figure, which pushes the rest of its label off the paper. */
#pragma once
#include <glib.h>

/* How gnuplot is started.  The directory is a temporary one. */
typedef struct {
    const char *program, *directory;
    char **environment;
} GlyphProbe;

/* Returns `text`, which is UTF-8, with "?" in place of each missing character.  Prints a note the first time that a
 * character is missing.  Free the result. */
GString *glyphs_replace_missing(const GlyphProbe *probe, const GString *text);
