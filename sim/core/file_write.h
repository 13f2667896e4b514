/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The one writer of whole files. */
#pragma once
#include <stdio.h>

#include "core/error.h"

/* Creates or replaces a file in one step; of a symbolic link, the link itself.  `length` is in bytes; -1: up to the NUL.
 * The new file gets the mode and the group of the old one, whose other hard links keep their content.  If it must have
 * another group, that group gets only what everybody had.  Of two writers of one file, the last wins. */
bool file_write(const char *path, const char *bytes, gssize length, GError **error);

/* True for a pipe or device, also behind symbolic links; for the name of an inherited descriptor, such as /dev/fd/3;
 * and for a link to the file of the standard output or error. */
bool file_is_stream(const char *path);

/* Returns the descriptor, inherited from the caller of the program, that a link leads to; else -1. */
int file_inherited_descriptor(const char *path);

/* Writes into a stream.  A pipe without a reader is an error, unless `waits` is set. */
bool file_write_stream(const char *path, const char *bytes, gsize length, bool waits, GError **error);

/* Writes a file or stream that the user has named.  The printer need not check for errors. */
typedef void FilePrinter(FILE *file, const void *data);
bool file_print(const char *path, FilePrinter *printer, const void *data, GError **error);

/* Makes a renaming in this directory survive a power failure. */
void file_sync_directory(const char *directory);

/* Gives a file the permissions that a replacement of `original` would get. */
void file_copy_permissions(const char *original, const char *copy);

/* Call it before a file is moved or removed.  If this process writes the path again, the new file gets its permissions. */
void file_remember_permissions(const char *path);

/* Creates an empty file with these permissions, for a caller that then opens it itself.  Does nothing if there are
 * none, or if they forbid writing. */
void file_restore_permissions(const char *path);

/* Returns the path of `prefix`, `stem` and `suffix` in a directory.  Shortens the stem if the name would be too long.
 * Free the path. */
char *file_derived_path(const char *directory, const char *prefix, const char *stem, const char *suffix);

/* Returns the path of .NAME.part, which is reserved for an unfinished database or trace.  Free it. */
char *file_unfinished_path(const char *path);

/* Returns the code for a change of the file system that has failed with this errno: SIM_ERROR_DISK or SIM_ERROR_FILE. */
SimError file_error_code(int cause);
