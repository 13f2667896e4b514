/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads the input files of users.  Every file with input data goes through file_read(). */
#pragma once
#include <stdbool.h>

#include "core/error.h"

#define FILE_MOST ((gsize)1 << 30)          /* largest allowed file size in bytes, also after unpacking */

/* Reads a whole text file.  The caller frees *data, which ends with a NUL that *size does not count.
 * Unpacks gzip, and removes a byte order mark; text_mend() checks the encoding.
 * Returns false and sets *error
 * (SIM_ERROR_FILE, "PATH: problem; fix") for anything except a regular file, for more than
 * FILE_MOST bytes, for damaged gzip data, and for known binary formats. */
bool file_read(const char *path, char **data, gsize *size, GError **error);

/* Returns the text of the first `length` bytes, also after unpacking; NULL if the file is shorter, or cannot be read.
 * Free it. */
char *file_read_start(const char *path, gsize length);

/* If this pointer is not NULL, file_read() calls the function with the content of each file. */
extern void (*file_observer)(const char *path, const char *data, gsize size);

/* If this pointer is not NULL, it is called with each existing file that a key names, and with each file that a loader
 * looks for. */
extern void (*file_named)(const char *path);

/* Tells the user what a loader guessed about a file (`notes`), and which columns it took for what (`roles`).  Both can
 * be empty.  They go to `file_listener`, if that is not NULL. */
void file_note(const char *path, const char *notes, const char *roles);
extern void (*file_listener)(const char *path, const char *notes, const char *roles);

/* The same for one note without roles, which passes through error_text(). */
void file_notef(const char *path, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* Returns the name of the file that this thread has read last, for the message about exhausted memory; "" after
 * file_forget_last(). */
const char *file_last(void);
void file_forget_last(void);
