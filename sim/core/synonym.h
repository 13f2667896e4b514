/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Other words that people use for a kind, key, value or metric.  They are hints, not aliases: a scenario cannot use
 * them, but errors and `explain` name what was meant.  They stand below their owner, separated by blanks:
 *
 *     KIND_SYNONYMS(overlay_chain, "line path")
 *     KEY_SYNONYMS(params, { "arity", "fanout children" }, { "repair = grandparent", "yes" })
 *     KEY_ADVICE(params, { "set network.upload in a section [nodes NAME]", "upload bandwidth" })
 *     METRIC_SYNONYMS({ "delivery_ratio", "reliability coverage" })
 *
 * Comparisons ignore case, hyphens, underscores and blanks. */
#pragma once
#include "core/facts.h"

typedef struct {
    const char *meant; /* a key, "key = value", a metric, the advice, or how an alternative kind differs */
    const char *words;
} Synonyms;

#define KIND_SYNONYMS(kind, words) FACTS_DECLARE(Synonyms, kind_synonyms_add, &(kind).variant, { NULL, words })
#define KEY_SYNONYMS(params, ...) FACTS_DECLARE(Synonyms, key_synonyms_add, params, __VA_ARGS__)
#define METRIC_SYNONYMS(...) FACTS_DECLARE(Synonyms, metric_synonyms_add, NULL, __VA_ARGS__)

/* For words that name a family of kinds, such as "random".  The usual member has them as synonyms; each of the others
 * says here how it differs.  An error lists them all, with the usual one first. */
#define KIND_ALTERNATIVE(kind, words, difference) \
    FACTS_DECLARE(Synonyms, kind_synonyms_add, &(kind).variant, { difference, words })

/* For keys that many kinds have in common.  The words apply to every key of this name. */
#define SHARED_KEY_SYNONYMS(...) KEY_SYNONYMS(NULL, __VA_ARGS__)

/* For words that no key of the table replaces, written as a key or in place of nodes.  The advice is the remedy
 * in the error message. */
#define KEY_ADVICE(params, ...) FACTS_DECLARE(Synonyms, key_advice_add, params, __VA_ARGS__)

/* True if `word` is one of `words`, which may be NULL. */
bool synonyms_contain(const char *words, const char *word);

bool kind_has_synonym(const Variant *kind, const char *word); /* true for an alternative, too */
bool key_has_synonym(const Param *param, const char *word);
bool value_has_synonym(const Param *param, const char *value, const char *word);
bool metric_has_synonym(const char *metric, const char *word);

/* Returns how a kind differs from the usual meaning of `word`; NULL unless it is an alternative for this word. */
const char *kind_difference(const Variant *kind, const char *word);

/* Returns the advice of a table for an unknown key; NULL if there is none. */
const char *key_advice(const Param *params, const char *word);

typedef enum { SYNONYMS_OF_KIND, SYNONYMS_OF_KEY, SYNONYMS_OF_METRIC, SYNONYMS_WITH_ADVICE, SYNONYM_SORTS } SynonymKind;

typedef struct {
    const void *owner; /* a Variant, a table of Param, or NULL */
    const Synonyms *row;
} SynonymEntry;

/* Returns declaration number i; NULL after the last. */
const SynonymEntry *synonyms_entry(SynonymKind sort, unsigned i);

/* Called by the macros. */
void kind_synonyms_add(const Variant *kind, const Synonyms *rows, size_t count);
void key_synonyms_add(const Param *params, const Synonyms *rows, size_t count);
void key_advice_add(const Param *params, const Synonyms *rows, size_t count);
void metric_synonyms_add(const void *owner, const Synonyms *rows, size_t count);
