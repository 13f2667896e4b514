/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The one connection that writes results.db.
 *
 * While it writes, the file is in WAL mode, so that readers and the writer do not wait for each other.  Each commit is
 * also copied from the log into the file.  After closing, results.db is one plain file again, which can be copied, and
 * read from a read-only directory. */
#pragma once
#include "experiment/database/database.h"
#include "experiment/database/directory_lock.h"

typedef struct {
    sqlite3 *db; /* writer_start() can replace it */
    char *path;
    DirectoryLock lock;
    DirectoryLock *target_lock; /* of the directory into which a symbolic link leads; NULL: none */
    bool alone;                 /* the file system has no shared memory, so no reader is allowed while writing */
    bool started;
} Writer;

/* Locks `directory` against other experiments, and opens or creates its results.db.  Changes nothing in the file.  Call
 * writer_close() also after a failure. */
bool writer_open(Writer *writer, const char *directory, GError **error);

/* If results.db is a symbolic or hard link, replaces it by a copy.  Call it before writer_start(). */
bool writer_unshare(Writer *writer, GError **error);

/* Prepares the file for writing; of a symbolic link, the target.  A file with a second hard link is first replaced by a
 * copy, because each name has its own log, and a stale log would corrupt the shared file.  No statement may be
 * prepared yet. */
bool writer_start(Writer *writer, GError **error);

/* Writes the database to the new file `copy`, with the same permissions. */
bool writer_copy(const Writer *writer, const char *copy, GError **error);

/* All statements must be finalized.  An open transaction is rolled back. */
void writer_close(Writer *writer);
