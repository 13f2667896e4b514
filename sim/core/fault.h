/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The errors, warnings and notes of a scenario (keys.h) as data. */
#pragma once
#include "core/keys.h"

typedef struct {
    int line;
    const char *section; /* such as "failure storm"; may be NULL */
    const char *key;     /* may be NULL */
    const char *problem; /* "[section] key: PROBLEM", without the file and the fix */
    const char *text;    /* the whole message */
} Fault;

/* Like faults_new(), for keys from a command line.  Messages have the form "COMMAND: key: PROBLEM; FIX". */
Faults *faults_of_command(const char *command);

/* Like faults_new(), for the scenario of stored results.  It may name what only an earlier release had. */
Faults *faults_of_stored(const char *file);
bool faults_are_of_stored(const Faults *faults);

/* Like faults_add(), for a message of several lines (char *).  All but the first are indented. */
void faults_add_lines(Faults *faults, int line, const char *section, const char *key, const GPtrArray *lines);

/* Returns fault number `i`, in the order of the lines; `i` must be below faults_count(). */
const Fault *faults_at(const Faults *faults, unsigned i);

/* The scenario that has the errors, for hints that depend on all its variants.  It is NULL until it has been read. */
struct Layers;
void faults_set_layers(Faults *faults, const struct Layers *layers);
const struct Layers *faults_layers(const Faults *faults);

/* Maps a wrong name to its hint, because each sweep point repeats an error.  The table frees both texts. */
GHashTable *faults_hints(const Faults *faults);

const Faults *keys_faults(const Keys *keys);

/* Returns the title of the section in errors, such as "failure storm"; may be NULL. */
const char *keys_section(const Keys *keys);

/* Returns a view of `keys` that reports errors about absent keys in the line of `key`.  Free it with keys_free(). */
Keys *keys_anchored_at(const Keys *keys, const char *key);

/* Like keys_fault(), but adds a note.  It has the form of a warning (warning.h), but --strict ignores it.  Use one if a
 * release has accepted the scenario without a warning. */
void keys_note(const Keys *keys, const char *key, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* Returns the list of the notes that belong to `faults`, which owns it. */
Faults *faults_notes(Faults *faults);

G_DEFINE_AUTOPTR_CLEANUP_FUNC(Faults, faults_free)
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Keys, keys_free)
