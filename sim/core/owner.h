/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An owner of memory frees all its items at once, the latest first.  So parts with one lifetime need no code that frees
 * each.  Give it nothing that must be freed earlier, such as an array that a loop replaces again and again. */
#pragma once
#include <glib.h>

typedef struct Owner Owner;

Owner *owner_new(void);
void owner_free(Owner *owner); /* it may be NULL */
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Owner, owner_free)

/* Passes `item` to the owner, and returns it.  It may be NULL. */
void *owner_take_with(Owner *owner, void *item, GDestroyNotify destroy);

/* The same for a container of GLib, a text, or an array of texts that ends with NULL. */
/* clang-format off */
#define owner_take(owner, item) \
    owner_take_with(owner, item, (GDestroyNotify)_Generic(item, \
        GArray *: g_array_unref, GPtrArray *: g_ptr_array_unref, GByteArray *: g_byte_array_unref, \
        GHashTable *: g_hash_table_unref, char *: g_free, char **: g_strfreev, GString *: owner_string_free))
/* clang-format on */
void owner_string_free(GString *string); /* only for owner_take() */

/* Like g_new0(), g_array_new(), g_ptr_array_new(), g_ptr_array_new_with_free_func(), g_string_new(), and big_new() in
 * core/memory.h. */
#define owner_alloc(owner, Type, count) ((Type *)owner_take_with(owner, g_new0(Type, count), g_free))
#define owner_array(owner, Type) ((GArray *)owner_take(owner, g_array_new(FALSE, FALSE, sizeof(Type))))
#define owner_pointers(owner) ((GPtrArray *)owner_take(owner, g_ptr_array_new()))
#define owner_pointers_with(owner, destroy) owner_take(owner, g_ptr_array_new_with_free_func((GDestroyNotify)(destroy)))
#define owner_string(owner, text) owner_take(owner, g_string_new(text))
void *owner_big_new(Owner *owner, size_t count, size_t size);
