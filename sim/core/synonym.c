/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/synonym.h"

#include <string.h>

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

static const KindSynonyms *kind_row(const char *section, const char *kind, const char *word)
{
    for (const KindSynonyms *row = kind_synonyms; row->words; row++)
        if (strcmp(row->kind, kind) == 0 && strcmp(row->section, section) == 0 && synonyms_contain(row->words, word))
            return row;
    return NULL;
}

bool kind_has_synonym(const char *section, const char *kind, const char *word)
{
    return kind_row(section, kind, word) != NULL;
}

const char *kind_difference(const char *section, const char *kind, const char *word)
{
    const KindSynonyms *row = kind_row(section, kind, word);
    return row ? row->difference : NULL;
}

static bool is_owner(const KeySynonyms *row, const char *section, const char *kind)
{
    return !row->section || (strcmp(row->section, section) == 0 && g_strcmp0(row->kind, kind) == 0);
}

bool key_has_synonym(const char *section, const char *kind, const char *key, const char *word)
{
    for (const KeySynonyms *row = key_synonyms; row->words; row++)
        if (strcmp(row->key, key) == 0 && is_owner(row, section, kind) && synonyms_contain(row->words, word))
            return true;
    return false;
}

bool value_has_synonym(const char *key, const char *value, const char *word)
{
    for (const ValueSynonyms *row = value_synonyms; row->words; row++)
        if (strcmp(row->key, key) == 0 && strcmp(row->value, value) == 0 && synonyms_contain(row->words, word))
            return true;
    return false;
}

bool metric_has_synonym(const char *metric, const char *word)
{
    for (const MetricSynonyms *row = metric_synonyms; row->words; row++)
        if (strcmp(row->metric, metric) == 0 && synonyms_contain(row->words, word))
            return true;
    return false;
}

static bool advises_kind(const WordAdvice *row, const char *kind)
{
    if (!row->kinds || !kind)
        return !row->kinds && !kind;

    g_auto(GStrv) kinds = g_strsplit(row->kinds, " ", -1);
    return g_strv_contains((const char *const *)kinds, kind);
}

const char *key_advice(const char *section, const char *kind, const char *word)
{
    for (const WordAdvice *row = word_advice; row->words; row++)
        if (strcmp(row->section, section) == 0 && synonyms_contain(row->words, word) && advises_kind(row, kind))
            return row->advice;
    return NULL;
}

bool text_mentions(const char *text, const char *word, bool inside)
{
    enum { SHORTEST_STEM = 4 };
    size_t length = strlen(word);
    bool ends_with_y = length > SHORTEST_STEM && g_ascii_tolower(word[length - 1]) == 'y';
    size_t stem = length - ends_with_y;

    for (const char *at = text; at && *at; at++) {
        bool may_begin = inside || at == text || !g_ascii_isalnum(at[-1]);
        if (!may_begin || g_ascii_strncasecmp(at, word, stem) != 0)
            continue;
        if (!ends_with_y || g_ascii_tolower(at[stem]) == 'y' || g_ascii_strncasecmp(at + stem, "ie", 2) == 0)
            return true;
    }
    return false;
}
