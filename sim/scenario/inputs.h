/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lists the files that a scenario reads, with a hash of their content, to detect changes later. */
#pragma once
#include "scenario/scenario.h"

#define INPUT_ABSENT "absent"           /* in place of the SHA-256 of a file that was looked for in vain */

/* Starts a list of all files that file_read() reads from now on.  The notes of loaders (file_note()) are
 * appended to `notes`, an array of char *. */
void inputs_begin(GPtrArray *notes);

/* Ends the list that inputs_begin() has started.  Returns a line "SHA-256 NAME" for each file and plug-in, sorted.
 * Names of files in `directory` are relative to this directory.  Free the result.  Unless the loaders have
 * `accepted` the files, none is hashed: it may be far too large. */
char *inputs_end(const char *directory, bool accepted);

/* After inputs_end(): adds such lines to *inputs for the files that a key has named but file_read() has not read.  A
 * plug-in can read them in its own way. */
void inputs_append_unread(char **inputs, const char *directory);

/* Returns the name that such a line has for an absolute path. */
const char *inputs_name(const char *path, const char *directory);

/* Returns the SHA-256 of a regular file; NULL if it cannot be read.  Free it. */
char *inputs_checksum(const char *path);

/* Returns the values of the text keys of all kinds from plug-ins.  They belong to `parts`, which may be NULL; free the
 * array. */
struct Parts;
GPtrArray *parts_plugin_texts(const struct Parts *parts);

void inputs_add_plugin(const char *path);           /* call it after its kinds and modules have been added */
void inputs_add_module(const char *path);           /* a file that a plug-in imports when it is loaded, and in each run */

/* Returns the paths (char *) of those modules, and of the existing files of inputs_append_unread().  Free the list. */
GList *inputs_read_again(void);

/* The paths (char *) that the code of plug-ins may import or read during a run.  Their loader adds to this array. */
GPtrArray *inputs_of_runs(void);

/* The files of the option --plugin as the user has written them, ended by NULL; NULL if there are none. */
extern const char *const *inputs_plugins;

/* Returns the whole paths of such a list of files, one in each line.  Free the result. */
char *inputs_absolute_lines(const char *const *files);

/* Returns the SHA-256 of each plug-in that the scenario uses, and of the files that these import.  Free it. */
char *inputs_plugin_checksums(const Scenario *scenario);

/* Returns the lines of inputs_end() for the scenario at `path`, without those of plug-ins.  Free the result. */
char *inputs_without_plugins(const char *inputs, const char *path);
