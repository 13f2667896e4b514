/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The one way to write and remove the files that Banyan makes.
 *
 * The hidden file .outputs has the checksums of what Banyan wrote.  It is next to results.db, or in the directory that
 * the user has named.  Any other file, or a symbolic link, is renamed to NAME-edited-N.ENDING, with a note, before it
 * would be replaced or removed.  Inputs stay where they are, and pipes and devices are written into.  Nothing is
 * written after a query has failed (database/sql.h).
 *
 * Next to results.db, it also lists the files in that directory that describe these results, and must go with them. */
#pragma once
#include <glib.h>
#include <stdbool.h>

/* The bytes at the start of results.db.  They count how often it was written, and hold no rows. */
enum { DATABASE_HEADER = 100 };

typedef enum {
    OUTPUT_TEXT,    /* a report, caption, table, script or scenario */
    OUTPUT_DRAWING, /* an image or its data */
    OUTPUT_TRACE,   /* describes one run, so it stays current when runs are added */
    OUTPUT_EXPORT,  /* summary.csv and the like, which follow the last command */
} OutputKind;

/* Declares that the files which this process writes from now on describe these results (a directory, or its
 * results.db).  Those inside their directory are then recorded. */
void outputs_describe(const char *results);

/* Declares a file an input of this command.  An export that would replace it is omitted, and other outputs fail. */
void outputs_protect(const char *path);

/* The same for a scenario file, and for the files in `list`, which has the format of Plan.inputs. */
void outputs_protect_scenario(const char *path, const char *list);

/* Writes the file `name`, a path relative to `directory`.  `length` is in bytes; -1: up to the NUL. */
bool output_write(const char *directory, const char *name, OutputKind kind, const char *bytes, gssize length,
                  GError **error);

/* The same for a text, and a path that the user has typed.  Only that may be a link to a pipe or device. */
bool output_write_named(const char *path, const char *text, GError **error);

/* The same with a function that writes the file completely or not at all. */
typedef bool OutputWriter(const char *path, const void *data, GError **error);
bool output_write_with(const char *path, OutputWriter *writer, const void *data, GError **error);

/* A worker writes a trace itself.  Call these before and after its run. */
bool output_begin_trace(const char *path, GError **error);
void output_end_trace(const char *path);

/* For a copy of results.db in `directory`: records its checksum, and `tags`, which are hexadecimal and shorter than a
 * checksum. */
void output_record_results(const char *directory, char *const *tags);

/* True if that copy still has a recorded checksum; and if it has this tag. */
bool output_results_are_intact(const char *directory);
bool output_results_have_tag(const char *directory, const char *tag);

/* True for summary.csv and the other exports. */
bool output_is_export(const char *name);

/* Records that the exports next to results.db show its present content.  `view` has all else that they depend on. */
void outputs_record_exports(const char *directory, const char *view);

/* True if that was recorded, and neither the database nor an export has changed since. */
bool outputs_have_exports(const char *directory, const char *view);

/* True if there is a file of this name, and Banyan has never written one. */
bool output_is_foreign(const char *directory, const char *name);

/* Removes the file, if it exists. */
bool output_remove(const char *directory, const char *name, OutputKind kind, GError **error);

typedef struct {
    char *name; /* relative to the results directory */
    OutputKind kind;
} StoredOutput;

/* Returns the files (StoredOutput) that describe the results in `directory`. */
GArray *outputs_find(const char *directory);

/* Moves these files into the directory `archive`, or removes them if it is NULL. */
bool outputs_move(const char *directory, const GArray *outputs, const char *archive, GError **error);

/* Does this to all files that outputs_find() returns. */
bool outputs_clear(const char *directory, const char *archive, GError **error);

/* True if the caller deletes the scenario or the output after the command, as the Python package does.  Messages then
 * do not send the user to these files. */
bool outputs_are_temporary(void);
