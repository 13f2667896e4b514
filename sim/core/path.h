/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Paths, as the system resolves them.  There, ".." behind a symbolic link is the parent of the link's target, whereas
 * g_canonicalize_filename() only removes the link's name. */
#pragma once
#include <stdbool.h>

/* Returns an absolute path without "." and "..", which leads to the same file as `path` does from `directory` (NULL:
 * the current one).  Only the links before a ".." are resolved.  The file need not exist.  Free the path. */
char *path_absolute(const char *path, const char *directory);

/* The same for a file to read.  Releases before 1.1.0 ignored links; if the file exists only where they looked, returns
 * that path, and sets *note to a text for the user.  Free both. */
char *path_of_input(const char *path, const char *directory, char **note);

/* Returns a relative path that leads from `directory` to the absolute `path`.  Free it. */
char *path_relative(const char *path, const char *directory);

/* True if both paths lead to the same existing file or directory. */
bool path_is_same_file(const char *one, const char *other);
