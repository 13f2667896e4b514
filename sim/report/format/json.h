/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes JSON with formats, as printf() writes text. */
#pragma once
#include <json-glib/json-glib.h>

/* Adds JSON to the builder.  For example, json_add(json, "{ name: %s, at: [%d, %d]", name, x, y) opens an object and
 * adds two members.  The placeholders are %b (bool), %d (int or guint), %t (gint64), %f (double; null unless it is
 * finite), %s (const char *; NULL becomes null), %a (a GPtrArray of such texts), %j (a text that is JSON already) and
 * %k (the name of a member).  Spaces and commas are ignored. */
void json_add(JsonBuilder *json, const char *format, ...);

/* Frees `json` and returns its text.  Free the text. */
char *json_end(JsonBuilder *json);
