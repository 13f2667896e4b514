/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Writes and removes the files that Banyan derives from results, without losing a user's edits.
 *
 * The hidden file .outputs has the checksums of what Banyan wrote.  It is next to results.db, or in the directory that
 * the user has named.  A file that differs from them is renamed to NAME-edited-N.ENDING, with a note, before it would
 * be replaced or removed. */
#pragma once
#include <glib.h>
#include <stdbool.h>

/* Decides about a file without a checksum, such as one that an earlier release wrote. */
typedef enum {
    OUTPUT_TEXT,    /* a report, caption, table, script or scenario: it counts as edited */
    OUTPUT_DRAWING, /* an image or its data: it does not */
} OutputKind;

/* Writes the file `name`, a path relative to `directory`.  `length` is in bytes; -1: up to the NUL.  Replaces a
 * symbolic link, not its target. */
bool output_write(const char *directory, const char *name, OutputKind kind, const char *bytes, gssize length,
                  GError **error);

/* Removes the file, if it exists. */
bool output_remove(const char *directory, const char *name, OutputKind kind, GError **error);

/* Removes the exports and figures of the results in `directory`, and the reports that quote their `hash`.  If
 * `archive` is not NULL, moves them into that directory instead.  Other files stay. */
bool outputs_clear(const char *directory, const char *hash, const char *archive, GError **error);

/* True if the caller deletes the scenario or the output after the command, as the Python package does.  Messages then
 * do not send the user to these files. */
bool outputs_are_temporary(void);
