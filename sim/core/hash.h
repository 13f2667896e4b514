/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A hash function for GHashTable whose keys are 64-bit numbers. */
#pragma once
#include <glib.h>

/* Use it instead of g_int64_hash(), which ignores the upper half before GLib 2.76, and later joins the halves with XOR.
 * With two small numbers in one key, most keys would collide. */
static inline guint hash_u64(gconstpointer key)
{
    return (guint)(*(const guint64 *)key * G_GUINT64_CONSTANT(0x9e3779b97f4a7c15) >> 32);
}
