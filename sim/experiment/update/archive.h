/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Keeps a copy of results.db in earlier/N/, with N counting from 1.  The copy is always complete. */
#pragma once
#include "experiment/database/writer.h"

typedef struct {
    char *parent;     /* the directory earlier/ */
    char *unfinished; /* the directory that has the copy until archive_finish(); NULL: none */
    char *copy;       /* its results.db */
    char *directory;  /* earlier/N, after archive_finish() */
} Archive;

/* Copies the whole database of the writer, with the tables that users have added. */
bool archive_begin(Archive *archive, const Writer *writer, GError **error);

/* Gives the copy its number.  If an interrupted command has already archived the same content, uses that directory. */
bool archive_finish(Archive *archive, GError **error);

/* Does both steps, and returns the directory; NULL after a failure.  Free it. */
char *archive_copy(const Writer *writer, GError **error);

/* Says that `directory` has a copy of the user's additions, and that those described in `lost` are only there. */
void archive_note(const char *directory, const GPtrArray *lost);

/* The same for all `additions` (database/additions.h), unless there are none. */
void archive_note_all(const char *directory, const GPtrArray *additions);

/* Creates the next numbered directory without a copy, for the outputs of a results.db that the user has removed. */
bool archive_without_results(Archive *archive, const char *results, GError **error);

/* Also removes an unfinished copy. */
void archive_clear(Archive *archive);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Archive, archive_clear)
