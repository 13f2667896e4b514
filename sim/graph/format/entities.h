/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Character entities of GML and HTML, such as &quot; &#252; &uuml;.  Used only in graph/format/. */
#pragma once

/* Replaces entities by their characters, in place; unknown ones stay.  Returns `text`. */
char *entities_decode(char *text);

/* Returns the text with entities for quotes, & and all characters outside ASCII.  Free the result. */
char *entities_encode(const char *text);
