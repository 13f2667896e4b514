/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/synonym.h"

static GHashTable *synonyms; /* maps a Variant to its names */

void kind_synonyms_add(const Variant *kind, const char *names)
{
    if (!synonyms)
        synonyms = g_hash_table_new(NULL, NULL);
    g_hash_table_insert(synonyms, (gpointer)kind, (gpointer)names);
}

bool kind_has_synonym(const Variant *kind, const char *name)
{
    const char *names = synonyms ? g_hash_table_lookup(synonyms, kind) : NULL;
    g_auto(GStrv) list = g_strsplit(names ? names : "", " ", -1);
    g_autofree char *usual = g_strdelimit(g_ascii_strdown(name, -1), "_ ", '-');
    return g_strv_contains((const char *const *)list, usual);
}
