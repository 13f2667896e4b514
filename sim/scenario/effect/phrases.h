/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Evaluates the phrases (core/phrase.h) of the variants of a plan.  The results store them as JSON, so that they keep
 * their description when a later release has other defaults. */
#pragma once
#include "scenario/plan.h"

#define META_PHRASES "phrases" /* their key in the table `meta` */

#define WHERE_IT_APPLIES " (where it applies)" /* follows a value that only some rows use */

/* The defaults of a variant that can decide a comparison, although the scenario does not mention them. */
typedef struct {
    bool needs_settling;    /* it forms a structure, but the defaults give it no time for that */
    bool prevents_settling; /* it is a reason why they give none */
} HiddenDefaults;

HiddenDefaults hidden_defaults_of(const Plan *plan, uint32_t variant);

/* All texts are interned. */
typedef struct {
    const char *section;  /* "overlay", "protocol", "network", or a title such as "producer seller" */
    const char *text;     /* may be "" */
    const char *keys;     /* the keys whose values it tells, separated by blanks: "kind arity" */
    const char *contrast; /* the key, if it is from KEY_CONTRASTS; else "" */
    const char *brief;    /* the text for the terminal; only phrases_parse() sets it */
    const char *terse;    /* the same for captions; NULL if it has no form of its own */
} Phrase;

/* What is true of all nodes of a variant at all sweep points. */
typedef struct {
    GArray *phrases;   /* Phrase */
    GArray *of_models; /* the Phrase of the sections of communication models (model/role.h) */
    GHashTable *idle;  /* the set of effects_idle_keys() */
    HiddenDefaults hidden;
} VariantPhrases;

/* Returns {VARIANT: {"phrases": […], …}}.  The plan must have no errors.  Free it. */
char *phrases_json(const Plan *plan);

/* Reads that text, and maps the name of each variant to its VariantPhrases.  The table is empty if `json` is NULL or
 * damaged.  Free it. */
GHashTable *phrases_parse(const char *json);
