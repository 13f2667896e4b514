/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tells the Python package what the keys of --set take, so that it can write numbers and lists for them. */
#pragma once
#include <glib.h>

/* Returns a JSON list with one object per override; free it.  NULL only if the files cannot be read or joined.
 *
 *     "unit"      of a bare number: "s", "B", "bit/s", "/s" or ""
 *     "list"      true if the type allows a list as one value; if the value has a comma, also that it has no error
 *     "of_file"   true if the section of the file names a kind that has this key
 */
char *key_types_json(char *const *paths, const char *const *overrides, GError **error);
