/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The part of layout.c that only tables need. */
#pragma once
#include <glib.h>

/* Like layout_wrap(), but also breaks a word that is too long, if possible after a hyphen.  Each line ends its own
 * colour, because other cells follow it. */
GPtrArray *layout_wrap_cell(const char *text, guint width);
