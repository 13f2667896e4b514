/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Describes the keys in which a variant differs with the functions that describe them in the main set-up. */
#pragma once
#include "report/setup/setup_private.h"

/* The part of the set-up that tells some keys. */
typedef struct {
    const char *keys; /* separated by blanks; NULL in the last row of a table */
    void (*add)(Description *setup, const Section *section, const char *key); /* `key` is the one that differs */
} Clause;

/* How the set-up describes one type of section. */
typedef struct {
    const char *type;
    /* Appends the words that the clauses continue; returns false if they do not suit the section.  NULL: each clause is
     * a sentence of its own. */
    bool (*add_subject)(Description *setup, const Section *section);
    const Clause *clauses;
} SectionWording;

/* They stand in setup.c, setup_model.c and setup_network.c. */
extern const SectionWording scenario_wording, overlay_wording;
extern const SectionWording own_workload_wording, count_wording, workload_wording, audience_wording, group_wording;
extern const SectionWording network_wording, node_set_wording, link_wording;

typedef struct {
    char *text;
    GPtrArray *keys; /* const char *: those that it has taken */
} Sentence;

/* Returns the sentences (Sentence *) for some `keys` (const char *) of a section of the variant that `own` describes.
 * Removes the keys that these or earlier sentences tell.  Free the array; the sentences belong to `own`. */
GPtrArray *sentences_take_keys(Description *own, const Section *section, GPtrArray *keys);
