/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The keys of one section of a scenario, and the errors found in them.
 *
 * Errors are collected, so that all errors of a file are shown at once, each as
 *     FILE:LINE: [section] key: PROBLEM; FIX
 */
#pragma once
#include <glib.h>
#include <stdbool.h>

/* The errors of one file. */
typedef struct Faults Faults;

Faults *faults_new(const char *file);
void faults_free(Faults *faults);
unsigned faults_count(const Faults *faults);

/* Returns the number of errors reported so far.  Unlike faults_count(), it also counts repeated errors. */
unsigned faults_reports(const Faults *faults);

/* Adds an error; `section` and `key` may be NULL.  Repeated errors are stored once.
 * Line 0 means that the value comes from the command line.  Then the error starts with
 * `--set:` instead of the file and line. */
void faults_add(Faults *faults, int line, const char *section, const char *key, const char *format, ...)
    G_GNUC_PRINTF(5, 6);

/* Returns all errors as one text, sorted by their lines in the file.  Free the text. */
char *faults_text(const Faults *faults);

typedef struct Keys Keys;

/* Creates an empty set of keys.  `section` is the text between [ and ], such as "failure crash".  Relative paths start
 * at `directory`.  `faults` must live longer than the result. */
Keys *keys_new(Faults *faults, const char *section, int line, const char *directory);
void keys_free(Keys *keys);
void keys_add(Keys *keys, const char *key, const char *value, int line);

/* Replace or remove a key that the section has. */
void keys_replace(Keys *keys, const char *key, const char *value);
void keys_remove(Keys *keys, const char *key);

const char *keys_directory(const Keys *keys);

/* The value of a key, or NULL if the section does not have this key. */
const char *keys_value(const Keys *keys, const char *key);
static inline bool keys_given(const Keys *keys, const char *key) { return keys_value(keys, key) != NULL; }

/* Returns the line number of a key.  If the section does not have this key, returns the line number of the section. */
int keys_line(const Keys *keys, const char *key);

/* Reports an error in the line of this key (see keys_line()).  If `key` is NULL, the message names no key. */
void keys_fault(const Keys *keys, const char *key, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* Reports that `key_a` of section `a` cannot be combined with `key_b` of section `b`.  The error is shown at the later
 * of the two lines, so `format` should name both keys.  A missing section is NULL. */
void keys_conflict(const Keys *a, const char *key_a, const Keys *b, const char *key_b, const char *format, ...)
    G_GNUC_PRINTF(5, 6);

/* The name of key number `i`, in the order of the file; NULL after the last. */
const char *keys_name(const Keys *keys, unsigned i);
