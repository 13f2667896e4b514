/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/path.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "core/error.h"

/* Replaces an absolute path by that of its parent.  The root is "". */
static void ascend(GString *path)
{
    g_autofree char *target = g_file_test(path->str, G_FILE_TEST_IS_SYMLINK) ? realpath(path->str, NULL) : NULL;
    if (target)
        g_string_assign(path, target);

    const char *slash = strrchr(path->str, '/');
    g_string_truncate(path, slash ? (gsize)(slash - path->str) : 0);
}

/* Returns `path` as seen from the root, with all its parts. */
static char *joined(const char *path, const char *directory)
{
    if (g_path_is_absolute(path))
        return g_strdup(path);

    g_autofree char *base = directory ? joined(directory, NULL) : g_get_current_dir();
    return g_strconcat(base, "/", path, NULL);
}

char *path_absolute(const char *path, const char *directory)
{
    g_autofree char *whole = joined(path, directory);
    g_auto(GStrv) parts = g_strsplit(whole, "/", -1);
    GString *absolute = g_string_new("");

    for (char **part = parts; *part; part++) {
        if (strcmp(*part, "..") == 0)
            ascend(absolute);
        else if (**part && strcmp(*part, ".") != 0)
            g_string_append_printf(absolute, "/%s", *part);
    }

    if (!absolute->len)
        g_string_append_c(absolute, '/');
    return g_string_free(absolute, FALSE);
}

bool path_is_same_file(const char *one, const char *other)
{
    struct stat first;
    struct stat second;
    return stat(one, &first) == 0 && stat(other, &second) == 0 && first.st_dev == second.st_dev &&
           first.st_ino == second.st_ino;
}

char *path_of_input(const char *path, const char *directory, char **note)
{
    g_autofree char *resolved = path_absolute(path, directory);
    g_autofree char *lexical = g_canonicalize_filename(path, directory);
    *note = NULL;

    /* Stored results know the file by this spelling. */
    if (strcmp(resolved, lexical) == 0 || path_is_same_file(resolved, lexical))
        return g_steal_pointer(&lexical);
    if (g_file_test(resolved, G_FILE_TEST_EXISTS) || !g_file_test(lexical, G_FILE_TEST_EXISTS))
        return g_steal_pointer(&resolved);

    g_autofree char *text = g_strdup_printf("'..' behind a symbolic link leads to %s, which does not exist, so %s is "
                                            "read; write that path",
                                            resolved, lexical);
    *note = error_text(text);
    return g_steal_pointer(&lexical);
}

/* Compares only the spelling of two absolute paths. */
static char *lexical_relative(const char *path, const char *directory)
{
    g_auto(GStrv) from = g_strsplit(directory + 1, "/", -1);
    g_auto(GStrv) to = g_strsplit(path + 1, "/", -1);
    guint shared = 0;
    while (from[shared] && g_strcmp0(from[shared], to[shared]) == 0)
        shared++;

    g_autofree char *down = g_strjoinv("/", to + shared);
    GString *relative = g_string_new(down);
    for (guint i = shared; from[i]; i++)
        g_string_prepend(relative, "../");
    return g_string_free(relative, FALSE);
}

/* Resolves all links in the directories of an absolute path, as far as they exist. */
static char *with_real_directories(const char *path)
{
    g_autofree char *parent = g_path_get_dirname(path);
    g_autofree char *name = g_path_get_basename(path);
    g_autofree char *real = realpath(parent, NULL);
    if (!real)
        real = with_real_directories(parent);
    return g_build_filename(real, name, NULL);
}

char *path_relative(const char *path, const char *directory)
{
    g_autofree char *base = path_absolute(directory, NULL);
    g_autofree char *relative = lexical_relative(path, base);
    g_autofree char *reached = path_absolute(relative, base);
    if (strcmp(reached, path) == 0)
        return g_steal_pointer(&relative);

    g_autofree char *real_base = realpath(base, NULL);
    if (!real_base)
        real_base = with_real_directories(base);
    g_autofree char *real_path = with_real_directories(path);
    return lexical_relative(real_path, real_base);
}
