/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/update/archive.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <string.h>

#include "core/compare.h"
#include "core/error.h"
#include "core/file_write.h"
#include "experiment/database/additions.h"
#include "experiment/database/schema.h"
#include "experiment/database/upgrade.h"
#include "experiment/outputs.h"
#include "experiment/update/reusable.h"

static char *parent_of(const char *path)
{
    g_autofree char *results = g_path_get_dirname(path);
    return g_build_filename(results, "earlier", NULL);
}

static char *numbered(const char *parent, uint64_t number)
{
    return g_strdup_printf("%s/%" G_GUINT64_FORMAT, parent, number);
}

static bool make_directory(const char *path, GError **error)
{
    if (g_file_test(path, G_FILE_TEST_IS_SYMLINK))
        return error_set(error, SIM_ERROR_FILE, "%s is a symbolic link; remove it, or use -o DIR", path);
    return database_make_directory(path, error);
}

static void remove_copy(const Archive *archive)
{
    (void)g_unlink(archive->copy);
    (void)database_remove_logs(archive->copy, NULL);
}

/* The copy of a database in WAL mode has that mode too, in which a read-only directory cannot be read. */
static bool leave_wal_mode(const char *path, GError **error)
{
    g_autoptr(sqlite3) db = NULL;
    (void)database_open(path, "mode=rw", &db);
    return database_exec(db, path, "PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = DELETE", error);
}

static char *tag_of(const char *version, const char *lineage, const char *fingerprints)
{
    enum { DIGITS = 32 };
    g_autofree char *all = g_strjoin("\n", version ? version : "", lineage ? lineage : "", fingerprints, NULL);
    g_autofree char *sum = g_compute_checksum_for_string(G_CHECKSUM_SHA256, all, -1);
    return g_strndup(sum, DIGITS);
}

char **archive_tags(const char *version, const char *lineage, const char *fingerprints)
{
    g_auto(GStrv) rows = g_strsplit(fingerprints ? fingerprints : "", "\n", -1);
    char **tags = g_new0(char *, g_strv_length(rows) + 2);
    tags[0] = tag_of(version, lineage, fingerprints ? fingerprints : "");
    for (guint row = 0; rows[row]; row++)
        tags[row + 1] = tag_of(version, lineage, rows[row]);
    return tags;
}

/* In an unknown schema, even `meta` may be an endless view. */
static char **tags_of_results(sqlite3 *db)
{
    if (!upgrade_check(db, "", NULL))
        return archive_tags(NULL, NULL, NULL);

    g_autofree char *version = database_version(db);
    g_autofree char *lineage = database_meta(db, META_LINEAGE);
    g_autofree char *fingerprints = database_meta(db, META_FINGERPRINTS);
    return archive_tags(version, lineage, fingerprints);
}

bool archive_begin(Archive *archive, const Writer *writer, GError **error)
{
    *archive = (Archive){ .parent = parent_of(writer->path), .tags = tags_of_results(writer->db) };

    g_autofree char *unfinished = g_build_filename(archive->parent, ".unfinished", NULL);
    if (!make_directory(archive->parent, error) || !make_directory(unfinished, error))
        return false;
    archive->unfinished = g_steal_pointer(&unfinished);
    archive->copy = g_build_filename(archive->unfinished, "results.db", NULL);

    remove_copy(archive);
    return writer_copy(writer, archive->copy, error) && leave_wal_mode(archive->copy, error);
}

static int by_falling_number(gconstpointer one, gconstpointer other)
{
    return compare_u64(other, one);
}

/* Returns the numbers (uint64_t) of the directories, the highest first. */
static GArray *numbers_in(const char *parent)
{
    GArray *numbers = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    g_autoptr(GDir) listing = g_dir_open(parent, 0, NULL);
    for (const char *name; listing && (name = g_dir_read_name(listing));) {
        guint64 number;
        if (g_ascii_string_to_unsigned(name, 10, 1, G_MAXINT64, &number, NULL))
            g_array_append_val(numbers, number);
    }

    g_array_sort(numbers, by_falling_number);
    return numbers;
}

static uint64_t last_number(const char *parent)
{
    g_autoptr(GArray) numbers = numbers_in(parent);
    return numbers->len ? g_array_index(numbers, uint64_t, 0) : 0;
}

/* Compares two regular files from an offset on. */
static bool are_equal_files(const char *path, const char *other_path, gsize offset)
{
    if (!g_file_test(path, G_FILE_TEST_IS_REGULAR) || !g_file_test(other_path, G_FILE_TEST_IS_REGULAR))
        return false;

    g_autoptr(GMappedFile) one = g_mapped_file_new(path, FALSE, NULL);
    g_autoptr(GMappedFile) other = g_mapped_file_new(other_path, FALSE, NULL);
    gsize size = one ? g_mapped_file_get_length(one) : 0;
    return other && size > offset && size == g_mapped_file_get_length(other) &&
           memcmp(g_mapped_file_get_contents(one) + offset, g_mapped_file_get_contents(other) + offset,
                  size - offset) == 0;
}

/* ---- a copy that earlier/ has already ---- */

/* Blocks get new ids and layout numbers whenever they are copied, and a repeated run takes another time. */
static bool twin_has_rows(sqlite3 *db, const char *name)
{
    bool is_packed = schema_packed_table(name) != NULL;
    g_autofree char *table = g_strconcat(name, is_packed ? "_block" : "", NULL);
    g_autoptr(sqlite3_stmt) columns =
        sql_prepare(db, "SELECT group_concat(name) FROM pragma_table_info(?, 'main') "
                        "WHERE NOT (? AND name IN ('id', 'layout')) AND name != 'wall_s'");
    sqlite3_bind_text(columns, 1, table, -1, SQLITE_STATIC);
    sqlite3_bind_int(columns, 2, is_packed);
    if (!sql_next(columns))
        return false;

    const char *list = (const char *)sqlite3_column_text(columns, 0);
    g_autofree char *sql = g_strdup_printf("SELECT NOT EXISTS (SELECT %s FROM main.%s EXCEPT SELECT %s FROM twin.%s)",
                                           list, table, list, table);
    int64_t has_all = 0;
    return database_number(db, "", sql, &has_all, NULL) && has_all;
}

/* The blocks of the metrics include the timings, so those of a repeated run must be unpacked. */
static bool twin_has_metrics(sqlite3 *db)
{
    static const char sql[] =
        "SELECT NOT EXISTS (SELECT * FROM main.metric WHERE name NOT IN ('wall_s', 'events_per_s') "
        "EXCEPT SELECT * FROM twin.metric)";
    int64_t has_all = 0;
    return database_number(db, "", sql, &has_all, NULL) && has_all;
}

/* True if the copy in `directory` has all rows of the new one, which has nothing but Banyan's tables. */
static bool has_all_rows(const Archive *archive, const char *directory)
{
    g_autoptr(sqlite3) twin = archive_open(directory);
    g_autoptr(sqlite3) db = twin ? archive_open(archive->unfinished) : NULL;
    g_autofree char *file = database_path(directory);
    g_autofree char *uri = database_uri(file, "mode=ro&immutable=1");
    g_autoptr(SqlText) attach = sqlite3_mprintf("ATTACH %Q AS twin", uri);

    bool has_all = db && upgrade_is_done(db) && !additions_exist(db) && database_exec(db, file, attach, NULL);
    for (const char *const *table = schema_tables; has_all && *table; table++)
        has_all = twin_has_rows(db, *table) || (g_str_equal(*table, "metric") && twin_has_metrics(db));

    sql_forget();
    return has_all;
}

/* True if `directory` has these outputs of `results` already.  With `may_lack`, it suffices that it has no other file
 * of the same name.  Exports do not count. */
static bool has_outputs(const char *directory, const char *results, const GArray *outputs, bool may_lack)
{
    FOR_ITEMS (const StoredOutput, output, outputs) {
        g_autofree char *from = g_build_filename(results, output->name, NULL);
        g_autofree char *to = g_build_filename(directory, output->name, NULL);
        bool counts = output->kind != OUTPUT_EXPORT && (!may_lack || g_file_test(to, G_FILE_TEST_EXISTS));
        if (counts && !are_equal_files(from, to, 0))
            return false;
    }
    return true;
}

static bool has_room_for_outputs(const Archive *archive, const char *directory)
{
    g_autofree char *results = g_path_get_dirname(archive->parent);
    g_autoptr(GArray) outputs = outputs_find(results);
    return has_outputs(directory, results, outputs, true);
}

/* Returns the number of a directory that makes the new copy needless; 0 if there is none.  The last one may be from an
 * interrupted command, and then lacks its tags. */
static uint64_t find_twin(const Archive *archive)
{
    g_autoptr(GArray) numbers = numbers_in(archive->parent);
    for (guint i = 0; i < numbers->len; i++) {
        uint64_t number = g_array_index(numbers, uint64_t, i);
        g_autofree char *directory = numbered(archive->parent, number);
        g_autofree char *file = database_path(directory);
        if (g_file_test(directory, G_FILE_TEST_IS_SYMLINK) || g_file_test(file, G_FILE_TEST_IS_SYMLINK))
            continue;

        if (i == 0 && are_equal_files(file, archive->copy, DATABASE_HEADER))
            return number;
        if (output_results_have_tag(directory, archive->tags[0]) && has_all_rows(archive, directory) &&
            has_room_for_outputs(archive, directory) && output_results_are_intact(directory))
            return number;
    }
    return 0;
}

/* ---- finishing a copy ---- */

bool archive_finish(Archive *archive, GError **error)
{
    uint64_t twin = find_twin(archive);
    archive->number = twin ? twin : last_number(archive->parent) + 1;
    archive->directory = numbered(archive->parent, archive->number);

    if (!twin && g_rename(archive->unfinished, archive->directory) != 0)
        return error_set(error, SIM_ERROR_MACHINE, "%s: cannot write: %s", archive->directory, g_strerror(errno));
    file_sync_directory(archive->parent);
    if (!twin || !output_results_are_intact(archive->directory))
        output_record_results(archive->directory, archive->tags);
    return true;
}

char *archive_copy(const Writer *writer, GError **error)
{
    g_auto(Archive) archive = { 0 };
    if (!archive_begin(&archive, writer, error) || !archive_finish(&archive, error))
        return NULL;
    return g_steal_pointer(&archive.directory);
}

void archive_note(const char *directory, const GPtrArray *lost)
{
    g_autofree char *place = error_text(directory);
    g_autoptr(GString) list = g_string_new("");
    for (guint i = 0; i < lost->len; i++) {
        g_autofree char *shown = error_text(lost->pdata[i]);
        g_string_append_printf(list, "%s%s", i ? ", " : "", shown);
    }
    g_printerr("note: a copy of results.db is kept in %s; of your additions, these are now only in that copy: %s\n",
               place, list->str);
}

void archive_note_all(const char *directory, const GPtrArray *additions)
{
    g_autoptr(GPtrArray) lost = g_ptr_array_new();
    for (guint i = 0; i < additions->len; i++)
        g_ptr_array_add(lost, (gpointer)((const Addition *)additions->pdata[i])->description);
    if (lost->len)
        archive_note(directory, lost);
}

bool archive_without_results(Archive *archive, const char *results, const GArray *outputs, GError **error)
{
    *archive = (Archive){ .parent = g_build_filename(results, "earlier", NULL) };

    g_autoptr(GArray) numbers = numbers_in(archive->parent);
    for (guint i = 0; i < numbers->len; i++) {
        g_autofree char *directory = numbered(archive->parent, g_array_index(numbers, uint64_t, i));
        if (!g_file_test(directory, G_FILE_TEST_IS_SYMLINK) && has_outputs(directory, results, outputs, false)) {
            archive->directory = g_steal_pointer(&directory);
            return make_directory(archive->parent, error);
        }
    }

    archive->directory = numbered(archive->parent, last_number(archive->parent) + 1);
    return make_directory(archive->parent, error) && make_directory(archive->directory, error);
}

void archive_clear(Archive *archive)
{
    if (archive->unfinished) {
        remove_copy(archive);
        (void)g_rmdir(archive->unfinished);
        (void)g_rmdir(archive->parent); /* only if it is empty */
    }

    g_free(archive->parent);
    g_free(archive->unfinished);
    g_free(archive->copy);
    g_free(archive->directory);
    g_strfreev(archive->tags);
}

/* ---- reading the copies ---- */

char *archive_new_lineage(const char *path)
{
    g_autofree char *parent = parent_of(path);
    return last_number(parent) ? g_uuid_string_random() : NULL;
}

char *archive_directory(const Writer *writer, uint64_t number)
{
    g_autofree char *parent = parent_of(writer->path);
    return numbered(parent, number);
}

char **archive_directories(const Writer *writer)
{
    g_autofree char *parent = parent_of(writer->path);
    g_autoptr(GArray) numbers = numbers_in(parent);

    char **directories = g_new0(char *, numbers->len + 1);
    for (guint i = 0; i < numbers->len; i++)
        directories[i] = numbered(parent, g_array_index(numbers, uint64_t, i));
    return directories;
}

sqlite3 *archive_open(const char *directory)
{
    g_autofree char *path = g_build_filename(directory, "results.db", NULL);
    if (!g_file_test(path, G_FILE_TEST_IS_REGULAR))
        return NULL;

    sqlite3 *db = NULL;
    if (database_open(path, "mode=ro&immutable=1", &db) == SQLITE_OK && upgrade_check(db, path, NULL))
        return db;

    sqlite3_close(db);
    return NULL;
}
