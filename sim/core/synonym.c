/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/synonym.h"

#include <string.h>

/* Arrays of SynonymEntry.  Only errors and `explain` search them, so they need no index. */
static GArray *entries[SYNONYM_SORTS];

static void add(SynonymKind sort, const void *owner, const Synonyms *rows, size_t count)
{
    if (!entries[sort])
        entries[sort] = g_array_new(FALSE, FALSE, sizeof(SynonymEntry));

    for (size_t i = 0; i < count; i++) {
        SynonymEntry entry = { owner, &rows[i] };
        g_array_append_val(entries[sort], entry);
    }
}

void kind_synonyms_add(const Variant *kind, const Synonyms *rows, size_t count)
{
    add(SYNONYMS_OF_KIND, kind, rows, count);
}

void key_synonyms_add(const Param *params, const Synonyms *rows, size_t count)
{
    add(SYNONYMS_OF_KEY, params, rows, count);
}

void key_advice_add(const Param *params, const Synonyms *rows, size_t count)
{
    add(SYNONYMS_WITH_ADVICE, params, rows, count);
}

void metric_synonyms_add(const void *owner, const Synonyms *rows, size_t count)
{
    add(SYNONYMS_OF_METRIC, owner, rows, count);
}

const SynonymEntry *synonyms_entry(SynonymKind sort, unsigned i)
{
    return entries[sort] && i < entries[sort]->len ? &g_array_index(entries[sort], SynonymEntry, i) : NULL;
}

/* True if `word` equals the first of the blank-separated `words`, ignoring case and separators within a word. */
static bool is_first_word(const char *words, const char *word)
{
    for (;; words++, word++) {
        words += strspn(words, "-_");
        word += strspn(word, "-_ ");
        if (!*words || *words == ' ')
            return !*word;
        if (g_ascii_tolower(*words) != g_ascii_tolower(*word))
            return false;
    }
}

bool synonyms_contain(const char *words, const char *word)
{
    for (const char *rest = words; rest; rest = strchr(rest, ' ')) {
        rest += strspn(rest, " ");
        if (is_first_word(rest, word))
            return true;
    }
    return false;
}

static const Synonyms *find_of_owner(SynonymKind sort, const void *owner, const char *word)
{
    const SynonymEntry *entry;
    for (unsigned i = 0; (entry = synonyms_entry(sort, i)); i++)
        if (entry->owner == owner && synonyms_contain(entry->row->words, word))
            return entry->row;
    return NULL;
}

bool kind_has_synonym(const Variant *kind, const char *word)
{
    return find_of_owner(SYNONYMS_OF_KIND, kind, word) != NULL;
}

const char *kind_difference(const Variant *kind, const char *word)
{
    const Synonyms *row = find_of_owner(SYNONYMS_OF_KIND, kind, word);
    return row ? row->meant : NULL;
}

const char *key_advice(const Param *params, const char *word)
{
    const Synonyms *row = find_of_owner(SYNONYMS_WITH_ADVICE, params, word);
    return row ? row->meant : NULL;
}

/* True if `word` is declared as a synonym of `meant`.  `param` is the key that `meant` names; NULL for a metric. */
static bool means(SynonymKind sort, const Param *param, const char *meant, const char *word)
{
    const SynonymEntry *entry;
    for (unsigned i = 0; (entry = synonyms_entry(sort, i)); i++) {
        if (strcmp(entry->row->meant, meant) != 0 || !synonyms_contain(entry->row->words, word))
            continue;
        if (!param || !entry->owner || params_find(entry->owner, param->name) == param)
            return true;
    }
    return false;
}

bool key_has_synonym(const Param *param, const char *word)
{
    return means(SYNONYMS_OF_KEY, param, param->name, word);
}

bool value_has_synonym(const Param *param, const char *value, const char *word)
{
    g_autofree char *meant = g_strconcat(param->name, " = ", value, NULL);
    return meant && means(SYNONYMS_OF_KEY, param, meant, word);
}

bool metric_has_synonym(const char *metric, const char *word)
{
    return means(SYNONYMS_OF_METRIC, NULL, metric, word);
}
