/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The plain words with which the set-up describes a kind and its keys, for a reader who has not seen the manual.  They
 * stand below the kind or the table of keys that they describe:
 *
 *     KIND_PHRASE(overlay_kary_tree, "a tree with up to {arity} children per node|a balanced tree")
 *     KEY_PHRASES(params,
 *         { "repair", "no repair", "repair = none" },
 *         { "timeout", "a neighbor that is silent for {timeout} counts as failed", NULL })
 *
 * {KEY} stands for the effective value of a key.  Of the alternatives between "|", the first is printed that is the
 * same at all sweep points.  Each built-in kind needs a KIND_PHRASE; "" says that the phrases of its keys are enough.
 * That of a network continues the word "latency".  A key gets the first of its phrases whose condition holds, and none
 * if it has no effect (core/condition.h).  A phrase has no semicolon, and those of a section are in the order of its
 * table.  A written key without a phrase is described by the start of its help; the terminal quotes it.
 * After a value, "[child/children]" stands for the form that fits it.  If the model draws or scales a duration,
 * {KEY*0.5..1.5} stands for the range between these multiples, and {KEY<LIMIT*0..1} first caps it at another key.
 *
 * scenario/effect/phrases.h evaluates them.  They are not part of the contract for plug-ins. */
#pragma once
#include "core/facts.h"

typedef struct {
    const char *keys; /* names of keys, separated by blanks */
    const char *text;
    const char *when; /* a condition as in core/condition.h; NULL: always */
} KeyPhrase;

#define KIND_PHRASE(kind, text) FACTS_DECLARE(char *const, kind_phrase_add, &(kind).variant, text)
#define KEY_PHRASES(params, ...) FACTS_DECLARE(KeyPhrase, key_phrases_add, params, __VA_ARGS__)

/* Like KEY_PHRASES, but printed only if the key is written, or if the variants in which a key of this name has an effect
 * differ in its phrase.  Give each value a row. */
#define KEY_CONTRASTS(params, ...) FACTS_DECLARE(KeyPhrase, key_contrasts_add, params, __VA_ARGS__)

/* Within one alternative of a phrase: words that the terminal shortens, or leaves out.  Both forms tell the same values.
 * Networks and failures have only one form. */
#define BRIEFLY(whole, brief) "\002" whole "\037" brief "\003"
#define DETAIL(whole) BRIEFLY(whole, "")

/* Within one alternative of an overlay's or a protocol's phrase: words that a caption shortens further, or leaves out.
 * A caption has the phrase of a key only if the key is written, or if the phrase has one of these marks. */
#define TERSELY(whole, terse) "\004" whole "\036" terse "\005"
#define GLOSS(whole) TERSELY(whole, "")
#define ESSENTIAL(text) text GLOSS("")

/* Returns the whole or the brief form of a text.  Free it. */
char *phrase_form(const char *text, bool is_brief);

/* Returns the terse form of a text; NULL if it has no marks for one.  Free it. */
char *phrase_terse(const char *text);

/* Called by the macros. */
void kind_phrase_add(const Variant *kind, const char *const *texts, size_t count);
void key_phrases_add(const Param *params, const KeyPhrase *rows, size_t count);
void key_contrasts_add(const Param *params, const KeyPhrase *rows, size_t count);

/* Returns NULL if the kind declares no phrase. */
const char *kind_phrase(const Variant *kind);

/* Return row number i of a key; NULL after the last. */
const KeyPhrase *key_phrase(const Param *param, unsigned i);
const KeyPhrase *key_contrast(const Param *param, unsigned i);

/* Splits the text of a phrase.  The elements with an odd index are the names of keys.  Free it with g_strfreev(). */
char **phrase_split(const char *text);

/* Returns the key that a placeholder tells.  Free it. */
char *placeholder_key(const char *placeholder);

/* Returns "1-9 ms", or "500 ms to 2 s".  Free it. */
char *range_words(const char *low, const char *high);
