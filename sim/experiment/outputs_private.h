/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Shared by the files that implement outputs.h. */
#pragma once
#include "experiment/outputs.h"

#define OUTPUTS_RECORD ".outputs"

typedef struct {
    char *path;
    char *record;   /* path of the hidden file */
    char *key;      /* the name of the output in that file */
    bool describes; /* it describes the results next to that file */
} Output;

typedef enum { OUTPUT_ABSENT, OUTPUT_OWN, OUTPUT_EDITED, OUTPUT_UNKNOWN } OutputState;

static inline bool output_exists(const char *path)
{
    return g_file_test(path, G_FILE_TEST_EXISTS | G_FILE_TEST_IS_SYMLINK);
}

static inline bool output_is_regular(const char *path)
{
    return g_file_test(path, G_FILE_TEST_IS_REGULAR) && !g_file_test(path, G_FILE_TEST_IS_SYMLINK);
}

/* ---- outputs.c ---- */

Output output_at(const char *directory, const char *name);
void output_clear(Output *output);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Output, output_clear)

bool output_is_input(const char *path);

/* True if a directory on the way from `base` to the file `name` is a symbolic link. */
bool output_is_behind_link(const char *base, const char *name);

/* Moves one file into the directory `archive`, or removes it if that is NULL. */
bool output_move(const char *directory, const StoredOutput *stored, const char *archive, GError **error);

/* ---- outputs_find.c ---- */

/* The names of the exports, ended by NULL.  Results of several scenario files also have JOINED_FILE. */
extern const char *const output_exports[];

/* ---- outputs_record.c ---- */

/* Returns NULL for anything but a readable regular file. */
GMappedFile *output_content(const char *path);

OutputState output_state(const Output *output, OutputKind kind);

/* These record a content that is about to be written; the present content; and that the file describes the results. */
void output_record_bytes(const Output *output, const char *bytes, gsize length);
void output_record_file(const Output *output, OutputKind kind);
void output_record_kind(const Output *output, OutputKind kind);

/* Records the kind and the content of a file that has just moved to this place. */
void output_record_moved(const Output *output, OutputKind kind);

/* Calls visit() for each file that describes the results. */
void outputs_record_visit(const char *directory, void (*visit)(void *data, const char *name, OutputKind kind),
                          void *data);

/* Drops repeated lines, and those of files that are gone. */
void outputs_record_compact(const char *directory);
