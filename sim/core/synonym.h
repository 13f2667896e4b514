/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Other words that people use for a kind, key, value or metric.  They are hints, not aliases: a scenario cannot use
 * them, but errors and `explain` name what was meant.  core/synonym_table.c lists them.
 *
 * `words` are separated by blanks, and are NULL in the last row of a table.  Comparisons with them ignore case, hyphens,
 * underscores and blanks. */
#pragma once
#include <glib.h>
#include <stdbool.h>

/* A word such as "random" can name several kinds.  The usual one has no `difference`, and an error lists it first. */
typedef struct {
    const char *section, *kind;
    const char *difference; /* how this kind differs from the usual one */
    const char *words;
} KindSynonyms;

typedef struct {
    const char *section; /* NULL: the words apply to every key of this name */
    const char *kind;    /* NULL: a key of the section itself */
    const char *key;
    const char *words;
} KeySynonyms;

/* The words apply to every key of this name that has the value among its choices. */
typedef struct {
    const char *key, *value;
    const char *words;
} ValueSynonyms;

typedef struct {
    const char *metric;
    const char *words;
} MetricSynonyms;

/* For words that no key replaces, written as a key, as a kind, or in place of nodes. */
typedef struct {
    const char *section;
    const char *kinds;  /* separated by blanks; NULL: the section itself */
    const char *advice; /* the remedy in the error message */
    const char *words;
} WordAdvice;

extern const KindSynonyms kind_synonyms[];
extern const KeySynonyms key_synonyms[];
extern const ValueSynonyms value_synonyms[];
extern const MetricSynonyms metric_synonyms[];
extern const WordAdvice word_advice[];

/* True if `word` is one of `words`, which may be NULL. */
bool synonyms_contain(const char *words, const char *word);

bool kind_has_synonym(const char *section, const char *kind, const char *word);
bool value_has_synonym(const char *key, const char *value, const char *word);
bool metric_has_synonym(const char *metric, const char *word);

/* `kind` is NULL for a key of the section itself. */
bool key_has_synonym(const char *section, const char *kind, const char *key, const char *word);

/* Returns how a kind differs from the usual meaning of `word`; NULL unless it is an alternative for this word. */
const char *kind_difference(const char *section, const char *kind, const char *word);

/* Returns the advice of a kind for an unknown word, or that of the section if `kind` is NULL; NULL if there is none. */
const char *key_advice(const char *section, const char *kind, const char *word);

/* True if a word of `text` begins with `word`, in any letter case; with `inside`, if it contains it.  "retry" also finds
 * "retries".  `text` may be NULL. */
bool text_mentions(const char *text, const char *word, bool inside);
