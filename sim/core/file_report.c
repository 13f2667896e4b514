/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/file_report.h"

#include <glib.h>

static GHashTable *reports;
static GMutex lock;

void file_report_declare(const char *path, const char *text)
{
    g_autofree char *name = g_path_get_basename(path);
    g_autoptr(GMutexLocker) locker = g_mutex_locker_new(&lock);
    if (!reports)
        reports = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_hash_table_add(reports, g_strconcat(name, ": ", text, NULL));
}

bool note_is_file_report(const char *note)
{
    g_autoptr(GMutexLocker) locker = g_mutex_locker_new(&lock);
    return reports && g_hash_table_contains(reports, note);
}
