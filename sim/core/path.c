/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/path.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

char *path_absolute(const char *path, const char *directory)
{
    g_autofree char *base = directory ? path_absolute(directory, NULL) : g_get_current_dir();
    g_autofree char *whole = g_strconcat(g_path_is_absolute(path) ? "" : base, "/", path, "/", NULL);
    const char *up = g_strrstr(whole, "/../");
    const char *rest = up ? up + strlen("/..") : whole;

    /* GLib removes the name before a "..".  If that is a link, the system goes elsewhere. */
    g_autofree char *head = up ? g_strndup(whole, (gsize)(rest - whole)) : g_strdup("/");
    g_autofree char *spelt = g_canonicalize_filename(head + strspn(head, "/"), "/");
    g_autofree char *real = up && !path_is_same_file(head, spelt) ? realpath(head, NULL) : NULL;
    return g_canonicalize_filename(rest + strspn(rest, "/"), real ? real : spelt);
}

bool path_is_same_file(const char *one, const char *other)
{
    struct stat first;
    struct stat second;
    return stat(one, &first) == 0 && stat(other, &second) == 0 && first.st_dev == second.st_dev &&
           first.st_ino == second.st_ino;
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
    g_autofree char *real = realpath(parent, NULL) ?: with_real_directories(parent);
    return g_build_filename(real, name, NULL);
}

char *path_relative(const char *path, const char *directory)
{
    g_autofree char *base = path_absolute(directory, NULL);
    g_autofree char *relative = lexical_relative(path, base);
    g_autofree char *reached = path_absolute(relative, base);
    if (strcmp(reached, path) == 0)
        return g_steal_pointer(&relative);

    g_autofree char *real_base = realpath(base, NULL) ?: with_real_directories(base);
    g_autofree char *real_path = with_real_directories(path);
    return lexical_relative(real_path, real_base);
}
