/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Keeps a copy of results.db in earlier/N/, with N counting from 1.  The copy is always complete, and its
 * checksum and tags are recorded next to it. */
#pragma once
#include "experiment/database/writer.h"

/* The key in `meta` that results share with their copies.  Results that begin anew next to earlier/ get a new value,
 * because the user may have deleted the runs for a reason that Banyan cannot see. */
#define META_LINEAGE "lineage"

typedef struct {
    char *parent;     /* the directory earlier/ */
    char *unfinished; /* the directory that has the copy until archive_finish(); NULL: none */
    char *copy;       /* its results.db */
    char *directory;  /* earlier/N, after archive_finish() */
    uint64_t number;  /* its N */
    char **tags;      /* of the copy; see archive_tags() */
} Archive;

/* Copies the whole database of the writer, with the tables that users have added. */
bool archive_begin(Archive *archive, const Writer *writer, GError **error);

/* Gives the copy its number.  If a directory has all its content, and room for the outputs, uses that one. */
bool archive_finish(Archive *archive, GError **error);

/* Does both steps, and returns the directory; NULL after a failure.  Free it. */
char *archive_copy(const Writer *writer, GError **error);

/* Says that `directory` has a copy of the user's additions, and that those described in `lost` are only there. */
void archive_note(const char *directory, const GPtrArray *lost);

/* The same for all `additions` (database/additions.h), unless there are none. */
void archive_note_all(const char *directory, const GPtrArray *additions);

/* Creates the next numbered directory without a copy, for outputs (StoredOutput) that are out of date.  If a
 * directory has them already, uses that one. */
bool archive_without_results(Archive *archive, const char *results, const GArray *outputs, GError **error);

/* Also removes an unfinished copy. */
void archive_clear(Archive *archive);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Archive, archive_clear)

/* ---- reading the copies ---- */

/* Returns a value of META_LINEAGE for new results in the file `path`, which no copy has; NULL if there is no copy.
 * Free it. */
char *archive_new_lineage(const char *path);

/* Returns the path of earlier/N.  Free it. */
char *archive_directory(const Writer *writer, uint64_t number);

/* Returns the paths of all numbered directories, the newest first.  Free them with g_strfreev(). */
char **archive_directories(const Writer *writer);

/* Tags tell which runs a copy has, because opening a database takes milliseconds.  Returns those of results with these
 * values in `meta`, which may be NULL: first one for all rows together, then one for each row (reusable.h).  Free them
 * with g_strfreev(). */
char **archive_tags(const char *version, const char *lineage, const char *fingerprints);

/* Opens the copy in such a directory without changing or creating any file.  Returns NULL if it has no results of a
 * known schema.  Close it with sqlite3_close(). */
sqlite3 *archive_open(const char *directory);
