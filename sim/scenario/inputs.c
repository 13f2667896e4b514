/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/inputs.h"

#include <string.h>

#include "core/file.h"

static GHashTable *files, *plugins;     /* map the path of a file to its SHA-256 */
static GPtrArray *notes;

const char *const *inputs_plugins;

static void add(GHashTable **table, const char *path, const char *data, gsize size)
{
    if (!*table) *table = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    g_hash_table_replace(*table, g_canonicalize_filename(path, NULL),
                         g_compute_checksum_for_data(G_CHECKSUM_SHA256, (const guchar *)data, size));
}

static void add_file(const char *path, const char *data, gsize size) { add(&files, path, data, size); }

static void add_note(const char *path, const char *text, const char *roles)
{
    g_autofree char *name = g_path_get_basename(path), *note = g_strdup_printf("%s: %s", name, text);
    if (*text && !g_ptr_array_find_with_equal_func(notes, note, g_str_equal, NULL))
        g_ptr_array_add(notes, g_steal_pointer(&note));
}

void inputs_begin(GPtrArray *list)
{
    notes = list;
    file_listener = add_note;
    file_observer = add_file;
}

static int by_text(gconstpointer a, gconstpointer b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

char *inputs_end(const char *directory)
{
    g_autoptr(GPtrArray) list = g_ptr_array_new_with_free_func(g_free);
    GHashTable *const tables[] = { files, plugins };
    size_t length = strlen(directory);
    file_observer = NULL;
    file_listener = NULL;
    for (size_t t = 0; t < G_N_ELEMENTS(tables); t++) {
        GHashTableIter iter;
        gpointer path, sum;
        if (!tables[t]) continue;
        g_hash_table_iter_init(&iter, tables[t]);
        while (g_hash_table_iter_next(&iter, &path, &sum)) {
            bool inside = strncmp(path, directory, length) == 0 && ((char *)path)[length] == '/';
            g_ptr_array_add(list, g_strconcat(sum, " ", (char *)path + (inside ? length + 1 : 0), NULL));
        }
    }
    g_clear_pointer(&files, g_hash_table_unref);
    g_ptr_array_sort(list, by_text);
    g_ptr_array_add(list, NULL);
    return g_strjoinv("\n", (char **)list->pdata);
}

char *inputs_plugin_paths(void)
{
    GString *lines = g_string_new("");
    for (const char *const *file = inputs_plugins; file && *file; file++) {
        g_autofree char *path = g_canonicalize_filename(*file, NULL);
        g_string_append_printf(lines, "%s%s", lines->len ? "\n" : "", path);
    }
    return g_string_free(lines, FALSE);
}

void inputs_add_plugin(const char *path)
{
    g_autofree char *data = NULL;
    gsize size;
    if (g_file_get_contents(path, &data, &size, NULL)) add(&plugins, path, data, size);
}
