/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "model/role.h"

static GHashTable *roles; /* keyword → KindRole; filled before main() */

void kind_role_add(const Variant *kind, const KindRole *rows, size_t count)
{
    g_assert(count == 1);
    if (!roles)
        roles = g_hash_table_new(g_str_hash, g_str_equal);
    g_hash_table_insert(roles, (gpointer)kind->name, (gpointer)rows);
}

const KindRole *section_role(const char *keyword)
{
    return roles ? g_hash_table_lookup(roles, keyword) : NULL;
}
