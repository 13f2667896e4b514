/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes and removes the files that Banyan derives from results, without losing a user's edits.
 *
 * The hidden file .outputs has the checksums of what Banyan wrote.  It is next to results.db, or in the directory that
 * the user has named.  A file that differs from them is renamed to NAME-edited-N.ENDING, with a note, before it would
 * be replaced or removed.
 *
 * Next to results.db, it also lists the files in that directory that describe these results, and must go with them. */
#pragma once
#include <glib.h>
#include <stdbool.h>

/* Only a text counts as edited if it has no checksum, like a file that an earlier release wrote. */
typedef enum {
    OUTPUT_TEXT,    /* a report, caption, table, script or scenario */
    OUTPUT_DRAWING, /* an image or its data */
    OUTPUT_TRACE,   /* describes one run, so it stays current when runs are added */
    OUTPUT_EXPORT,  /* summary.csv and the like, which each `run` writes again */
} OutputKind;

/* Declares that the files which this process writes from now on describe these results (a directory, or its
 * results.db).  Those inside their directory are then recorded. */
void outputs_describe(const char *results);

/* Records a file that is written without output_write(): if it is inside the directory of outputs_describe(); or
 * as `name` in the directory `results`. */
void output_record(const char *path, OutputKind kind);
void output_record_in(const char *results, const char *name, OutputKind kind);

/* Writes the file `name`, a path relative to `directory`.  `length` is in bytes; -1: up to the NUL.  Replaces a
 * symbolic link, not its target. */
bool output_write(const char *directory, const char *name, OutputKind kind, const char *bytes, gssize length,
                  GError **error);

/* Removes the file, if it exists. */
bool output_remove(const char *directory, const char *name, OutputKind kind, GError **error);

typedef struct {
    char *name; /* relative to the results directory */
    OutputKind kind;
} StoredOutput;

/* Returns the files (StoredOutput) that describe the results in `directory`.  Reports of earlier releases are
 * recognized by the `hash` of the results, which may be NULL. */
GArray *outputs_find(const char *directory, const char *hash);

/* Moves these files into the directory `archive`, or removes them if it is NULL. */
bool outputs_move(const char *directory, const GArray *outputs, const char *archive, GError **error);

/* Does this to all files that outputs_find() returns. */
bool outputs_clear(const char *directory, const char *hash, const char *archive, GError **error);

/* True if the caller deletes the scenario or the output after the command, as the Python package does.  Messages then
 * do not send the user to these files. */
bool outputs_are_temporary(void);
