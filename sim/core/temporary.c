/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/temporary.h"

#include <ftw.h>
#include <stdio.h>

char *temporary_directory_new(GError **error)
{
    g_autoptr(GError) why = NULL;
    char *path = g_dir_make_tmp("banyan-XXXXXX", &why);
    if (!path)
        error_set(error, why->code == G_FILE_ERROR_NOSPC ? SIM_ERROR_DISK : SIM_ERROR_MACHINE, "%s", why->message);
    return path;
}

static int remove_entry(const char *path, const struct stat *about, int type, struct FTW *place)
{
    (void)remove(path);
    return 0;
}

void temporary_directory_free(char *path)
{
    enum { OPEN_DIRECTORIES = 8 };
    if (path)
        (void)nftw(path, remove_entry, OPEN_DIRECTORIES, FTW_DEPTH | FTW_PHYS);
    g_free(path);
}
