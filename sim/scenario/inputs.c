/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/inputs.h"

#include <string.h>

#include "core/compare.h"
#include "core/file.h"
#include "core/path.h"
#include "core/strv.h"
#include "registry/plugins.h"

static GHashTable *code_of_kinds;       /* maps each added kind to the checksums of its plug-in and that one's modules */
static GHashTable *next_files;          /* like `plugins`, only for the one that is being loaded */
static GHashTable *plugins;             /* maps the path of a file to its SHA-256 */
static GHashTable *loaded;              /* set of the paths that file_read() has read */
static GHashTable *named;               /* set of the paths that keys name */
static GHashTable *reread;              /* set of the paths of inputs_read_again() */
static GPtrArray *notes;

const char *const *inputs_plugins;

static char *checksum_of(const char *data, gsize size)
{
    return g_compute_checksum_for_data(G_CHECKSUM_SHA256, (const guchar *)data, size);
}

static void add(GHashTable **table, const char *path, char *checksum)
{
    if (!*table) *table = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    g_hash_table_replace(*table, path_absolute(path, NULL), checksum);
}

static void add_file(const char *path, const char *data, gsize size)
{
    g_hash_table_add(loaded, path_absolute(path, NULL));
}

static void add_note(const char *path, const char *text, const char *roles)
{
    g_autofree char *name = g_path_get_basename(path), *note = g_strdup_printf("%s: %s", name, text);
    if (*text && !g_ptr_array_find_with_equal_func(notes, note, g_str_equal, NULL))
        g_ptr_array_add(notes, g_steal_pointer(&note));
}

static void add_named(const char *path) { g_hash_table_add(named, path_absolute(path, NULL)); }

char *inputs_checksum(const char *path)
{
    g_autoptr(GMappedFile) file = g_file_test(path, G_FILE_TEST_IS_REGULAR) ? g_mapped_file_new(path, FALSE, NULL) : NULL;
    return file ? checksum_of(g_mapped_file_get_contents(file), g_mapped_file_get_length(file)) : NULL;
}

static void add_from_disk(GHashTable **table, const char *path)
{
    char *checksum = inputs_checksum(path);
    if (checksum) add(table, path, checksum);
}

const char *inputs_name(const char *path, const char *directory)
{
    size_t length = strlen(directory);
    return strncmp(path, directory, length) == 0 && path[length] == '/' ? path + length + 1 : path;
}

void inputs_begin(GPtrArray *list)
{
    g_clear_pointer(&named, g_hash_table_unref);
    named = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_clear_pointer(&loaded, g_hash_table_unref);
    loaded = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    file_named = add_named;
    notes = list;
    file_listener = add_note;
    file_observer = add_file;
}

/* Returns the sorted lines of two tables, which can be NULL.  Without `directory`, a line has only the checksum. */
static char *lines_of(GHashTable *one, GHashTable *other, const char *directory)
{
    g_autoptr(GPtrArray) list = g_ptr_array_new_with_free_func(g_free);
    GHashTable *const tables[] = { one, other };
    for (size_t t = 0; t < G_N_ELEMENTS(tables); t++) {
        if (!tables[t]) continue;

        GHashTableIter iter;
        g_hash_table_iter_init(&iter, tables[t]);
        for (gpointer path, sum; g_hash_table_iter_next(&iter, &path, &sum);)
            g_ptr_array_add(list, directory ? g_strconcat(sum, " ", inputs_name(path, directory), NULL) : g_strdup(sum));
    }
    g_ptr_array_sort(list, compare_strings);
    return strings_join(list, "\n", "\n");
}

char *inputs_end(const char *directory, bool accepted)
{
    file_observer = NULL;
    file_listener = NULL;
    file_named = NULL;
    if (!accepted) {
        g_hash_table_remove_all(loaded);
        g_hash_table_remove_all(named);
    }

    g_autoptr(GHashTable) files = NULL;
    g_autofree gpointer *paths = g_hash_table_get_keys_as_array(loaded, NULL);
    for (gpointer *path = paths; *path; path++) {
        g_autofree char *data = NULL;
        gsize size;
        if (!file_read(*path, &data, &size, NULL)) continue;
        add(&files, *path, checksum_of(data, size));
        g_hash_table_remove(named, *path);
    }

    file_forget_last();
    return lines_of(files, plugins, directory);
}

static void add_reread(const char *path)
{
    if (!reread)
        reread = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    if (g_file_test(path, G_FILE_TEST_IS_REGULAR))
        g_hash_table_add(reread, path_absolute(path, NULL));
}

GList *inputs_read_again(void)
{
    return reread ? g_hash_table_get_keys(reread) : NULL;
}

void inputs_append_unread(char **inputs, const char *directory)
{
    g_autoptr(GHashTable) unread = NULL;
    g_autofree gpointer *paths = g_hash_table_get_keys_as_array(named, NULL);
    for (gpointer *path = paths; *path; path++) {
        if (g_file_test(*path, G_FILE_TEST_EXISTS)) add_from_disk(&unread, *path);
        else add(&unread, *path, g_strdup(INPUT_ABSENT));
        add_reread(*path);
    }
    if (!unread) return;

    g_autofree char *before = *inputs, *lines = lines_of(unread, NULL, directory);
    *inputs = g_strconcat(before, *before ? "\n" : "", lines, NULL);
}

static void append_code(GString *sums, const Variant *kind)
{
    const char *code = code_of_kinds ? g_hash_table_lookup(code_of_kinds, kind) : NULL;
    g_string_append(sums, code ? code : "");
}

char *inputs_plugin_checksums(const Scenario *scenario)
{
    GString *sums = g_string_new("");
    const Part *const parts[] = { &scenario->latency, &scenario->overlay, &scenario->mesh, &scenario->protocol };
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++)
        append_code(sums, parts[i]->variant);
    for (guint i = 0; i < scenario->workloads->len; i++)
        append_code(sums, ((const Part *)scenario->workloads->pdata[i])->variant);
    for (guint i = 0; i < scenario->failures->len; i++)
        append_code(sums, ((const Part *)scenario->failures->pdata[i])->variant);
    for (guint i = 0; metrics[i]; i++) /* every run computes all */
        append_code(sums, &metrics[i]->variant);
    return g_string_free(sums, FALSE);
}

char *inputs_without_plugins(const char *inputs, const char *path)
{
    g_autofree char *directory = g_path_get_dirname(path);
    g_autofree char *of_plugins = lines_of(plugins, NULL, directory);
    g_auto(GStrv) unwanted = g_strsplit(of_plugins, "\n", -1);
    g_autofree char *ended = g_strconcat(inputs ? inputs : "", "\n", NULL);
    GString *rest = g_string_new(ended);
    for (char **line = unwanted; *line; line++) {
        g_autofree char *whole = g_strconcat(*line, "\n", NULL);
        g_string_replace(rest, whole, "", 1); /* a second one is that of a key which reads the same file */
    }
    return g_string_free(rest, FALSE);
}

char *inputs_absolute_lines(const char *const *files)
{
    GString *lines = g_string_new("");
    for (const char *const *file = files; file && *file; file++) {
        g_autofree char *path = path_absolute(*file, NULL);
        g_string_append_printf(lines, "%s%s", lines->len ? "\n" : "", path);
    }
    return g_string_free(lines, FALSE);
}

static void add_code(const char *path)
{
    add_from_disk(&plugins, path);
    add_from_disk(&next_files, path);
}

void inputs_add_plugin(const char *path)
{
    add_code(path);
    g_autoptr(GHashTable) files = g_steal_pointer(&next_files);
    if (!code_of_kinds)
        code_of_kinds = g_hash_table_new(NULL, NULL);

    for (const Category *category = categories; category->name; category++)
        for (const Variant *const *kind = category->variants; *kind; kind++)
            if (registry_is_added(*kind) && !g_hash_table_contains(code_of_kinds, *kind))
                g_hash_table_insert(code_of_kinds, (gpointer)*kind, lines_of(files, NULL, NULL));
}

void inputs_add_module(const char *path)
{
    add_code(path);
    add_reread(path);
}

GPtrArray *inputs_of_runs(void)
{
    static GPtrArray *paths;
    if (!paths) paths = g_ptr_array_new_with_free_func(g_free);
    return paths;
}
