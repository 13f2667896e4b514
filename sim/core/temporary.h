/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Temporary directories.  A signal that ends the program leaves them behind. */
#pragma once
#include "core/error.h"

/* Creates an empty directory.  On failure, returns NULL and sets *error (SIM_ERROR_DISK or SIM_ERROR_MACHINE). */
char *temporary_directory_new(GError **error);

/* Removes it with its content, and frees the path.  Accepts NULL. */
void temporary_directory_free(char *path);

/* The path in a g_autoptr(TemporaryDirectory) is removed when the variable ends. */
typedef char TemporaryDirectory;
G_DEFINE_AUTOPTR_CLEANUP_FUNC(TemporaryDirectory, temporary_directory_free)
