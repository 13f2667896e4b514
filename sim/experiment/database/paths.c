/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/paths.h"

#include <glib.h>
#include <stdlib.h>

#include "core/path.h"
#include "core/strv.h"

bool paths_are_in(const char *key)
{
    return g_strv_contains((const char *const[]){ "path", "owner", "plugins", "files", NULL }, key);
}

/* Returns the directory of the results, without symbolic links.  Free it. */
static char *base_of(const char *file)
{
    g_autofree char *real_file = realpath(file, NULL);
    g_autofree char *directory = g_path_get_dirname(real_file ? real_file : file);
    g_autofree char *real = realpath(directory, NULL);
    g_autoptr(GRegex) archived = g_regex_new("/earlier/[0-9]+$", G_REGEX_RAW, 0, NULL);
    return g_regex_replace_literal(archived, real ? real : directory, -1, 0, "", 0, NULL);
}

/* Each path begins with /, ./ or ../, so any other line break is part of a name. */
static char **lines_split(const char *lines)
{
    return g_regex_split_simple("\n(?=\\.{0,2}/)", lines, G_REGEX_RAW, 0);
}

char *paths_relative(const char *lines, const char *file)
{
    g_autofree char *base = base_of(file);
    g_auto(GStrv) paths = lines_split(lines);
    for (char **path = paths; *path && g_path_is_absolute(*path); path++) {
        g_autofree char *relative = path_relative(*path, base);
        string_reset(path, g_strconcat(g_str_has_prefix(relative, "../") ? "" : "./", relative, NULL));
    }
    return g_strjoinv("\n", paths);
}

char *paths_absolute(const char *lines, const char *file)
{
    g_autofree char *base = base_of(file);
    g_auto(GStrv) paths = lines_split(lines);
    for (char **path = paths; *path && **path == '.'; path++)
        string_reset(path, g_canonicalize_filename(*path, base));
    return g_strjoinv("\n", paths);
}
