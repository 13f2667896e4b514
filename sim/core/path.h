/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Paths, as the system resolves them.  There, ".." behind a symbolic link is the parent of the link's target, whereas
 * g_canonicalize_filename() only removes the link's name. */
#pragma once
#include <stdbool.h>

/* Returns an absolute path without "." and "..", which leads to the same file as `path` does from `directory` (NULL:
 * the current one).  Links are resolved only if a ".." needs it.  The file need not exist.  Free the path. */
char *path_absolute(const char *path, const char *directory);

/* Returns a relative path that leads from `directory` to the absolute `path`.  Free it. */
char *path_relative(const char *path, const char *directory);

/* True if both paths lead to the same existing file or directory. */
bool path_is_same_file(const char *one, const char *other);
