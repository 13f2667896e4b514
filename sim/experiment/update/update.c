/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/update/update.h"

#include <glib/gstdio.h>
#include <string.h>

#include "core/error.h"
#include "core/file_write.h"
#include "experiment/database/additions.h"
#include "experiment/database/inventory.h"
#include "experiment/database/upgrade.h"
#include "experiment/drawing_lock.h"
#include "experiment/meta.h"
#include "experiment/numbering.h"
#include "experiment/outputs.h"
#include "experiment/database/schema.h"
#include "experiment/traces.h"
#include "experiment/update/archive.h"
#include "experiment/update/reusable.h"

bool update_has_earlier_runs(sqlite3 *db)
{
    int64_t found = 0;
    return database_number(db, "results.db", "SELECT EXISTS (SELECT 1 FROM origin)", &found, NULL) && found;
}

bool update_follows_edit(sqlite3 *db, const Plan *plan)
{
    g_autofree char *version = database_version(db);
    g_autofree char *path = database_meta(db, "path");
    g_autofree char *text = database_meta(db, "scenario");
    if (g_strcmp0(version, BANYAN_VERSION) != 0 || g_strcmp0(path, plan->path) != 0 || g_strcmp0(text, plan->text) == 0)
        return false;

    return !meta_matches(db, plan) && !update_has_earlier_runs(db);
}

void update_note_dropped_options(sqlite3 *db)
{
    g_autofree char *stored = database_meta(db, "overrides");
    if (!stored || !*stored)
        return;

    g_auto(GStrv) overrides = g_strsplit(stored, "\n", -1);
    g_autofree char *list = g_strjoinv(", ", overrides);
    g_autofree char *shown = error_text(list);
    g_printerr("note: the options of the previous results no longer apply (%s); to keep them, write them into the "
               "scenario\n",
               shown);
}

/* Opens an empty database next to the results, with the archived copy attached as `earlier`.  The file has no name, so
 * it disappears with this process.  Close *draft also after a failure. */
static bool draft_open(sqlite3 **draft, const Writer *writer, const Archive *archive, GError **error)
{
    int64_t page_size; /* a database in WAL mode can only be replaced by one with equal pages */
    if (!database_number(writer->db, writer->path, "PRAGMA page_size", &page_size, error))
        return false;

    g_autofree char *path = file_unfinished_path(writer->path);
    (void)g_unlink(path);
    if (database_open(path, "mode=rwc&vfs=unix-none", draft) != SQLITE_OK)
        return database_fail(*draft, path, error);
    (void)g_unlink(path);

    g_autofree char *earlier = database_uri(archive->copy, "mode=ro&immutable=1");
    char *sql = sqlite3_mprintf("PRAGMA page_size = %d; PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF;"
                                "PRAGMA auto_vacuum = FULL; ATTACH %Q AS earlier",
                                (int)page_size, earlier);
    bool done = database_exec(*draft, writer->path, sql, error);
    sqlite3_free(sql);
    return done;
}

/* Lets other commands see that runs are missing, if this one ends before it has added any. */
static bool draft_plan(sqlite3 *draft, const char *path, const Plan *plan, GError **error)
{
    uint64_t first = plan->first_replication;
    g_autofree char *planned = inventory_plan_text(numbering_groups(plan), first, first + plan->replications);
    const char *merged = "INSERT INTO main.meta SELECT key, value FROM earlier.meta WHERE key = '" META_MERGED "'";
    return meta_set(draft, path, META_PLANNED, planned, error) && database_exec(draft, path, merged, error);
}

static bool draft_fill(sqlite3 *draft, const char *path, const ReusableRuns *reusable, const Plan *plan,
                       const char *overrides, GError **error)
{
    return database_exec(draft, path, "BEGIN", error) && schema_create(draft, path, error) &&
           meta_write(draft, path, plan, overrides, error) && meta_write_fingerprints(draft, path, plan, error) &&
           draft_plan(draft, path, plan, error) && reusable_copy(reusable, plan, draft, path, error) &&
           database_exec(draft, path, "COMMIT; DETACH earlier", error);
}

static bool replace(Writer *writer, sqlite3 *draft, Archive *archive, GError **error)
{
    g_autofree char *directory = g_path_get_dirname(writer->path);
    g_autofree char *hash = database_meta(writer->db, "hash");
    g_auto(DrawingLock) lock = DRAWING_LOCK_NONE;
    if (!drawing_lock_exclude(&lock, directory, error))
        return false;

    return archive_finish(archive, error) && outputs_clear(directory, hash, archive->directory, error) &&
           database_copy(draft, writer->db, writer->path, error);
}

bool update_results(Writer *writer, const Plan *plan, const char *overrides, GError **error)
{
    g_auto(ReusableRuns) reusable = { 0 };
    g_auto(Archive) archive = { 0 };
    g_autoptr(GPtrArray) additions = additions_find(writer->db);
    if (!sql_check(writer->path, error) || !reusable_find(&reusable, writer->db, writer->path, plan, error) ||
        !archive_begin(&archive, writer, error))
        return false;

    sqlite3 *draft = NULL;
    bool done = draft_open(&draft, writer, &archive, error) &&
                draft_fill(draft, writer->path, &reusable, plan, overrides, error) && writer_start(writer, error) &&
                replace(writer, draft, &archive, error);
    sqlite3_close(draft);
    if (!done)
        return false;

    g_autofree char *count = reusable_count_text(&reusable, plan);
    g_autofree char *place = error_text(archive.directory);
    g_printerr("note: %s reused%s%s; the previous results are in %s, with any figures and reports\n", count,
               reusable.obstacle ? ", because " : "", reusable.obstacle ? reusable.obstacle : "", place);
    archive_note_all(archive.directory, additions);
    return true;
}

/* ---- outputs that go out of date although no run does ---- */

static bool has_only_exports(const GArray *outputs)
{
    for (guint i = 0; i < outputs->len; i++)
        if (g_array_index(outputs, StoredOutput, i).kind != OUTPUT_EXPORT)
            return false;
    return true;
}

static bool move_with_note(const char *directory, const GArray *outputs, const Archive *archive, GError **error)
{
    if (!outputs_move(directory, outputs, archive->directory, error))
        return false;

    g_autofree char *place = error_text(archive->directory);
    g_printerr("note: the figures, reports and traces that are out of date have moved to %s\n", place);
    return true;
}

static GArray *outdated_outputs(const char *directory, const char *hash, GHashTable *current_traces)
{
    GArray *outputs = outputs_find(directory, hash);
    for (guint i = outputs->len; i-- > 0;) {
        const StoredOutput *output = &g_array_index(outputs, StoredOutput, i);
        if (output->kind == OUTPUT_TRACE && (!current_traces || g_hash_table_contains(current_traces, output->name)))
            g_array_remove_index_fast(outputs, i);
    }
    return outputs;
}

bool update_outputs(const Writer *writer, const char *hash, GHashTable *current_traces, bool copies, GError **error)
{
    g_autofree char *directory = g_path_get_dirname(writer->path);
    g_auto(DrawingLock) lock = DRAWING_LOCK_NONE;
    if (!drawing_lock_exclude(&lock, directory, error))
        return false;

    g_autoptr(GArray) outputs = outdated_outputs(directory, hash, current_traces);
    if (!outputs->len)
        return true;
    if (has_only_exports(outputs))
        return outputs_move(directory, outputs, NULL, error);

    /* If runs are only added, the results keep all that these outputs show. */
    g_auto(Archive) archive = { 0 };
    bool ready = copies ? archive_begin(&archive, writer, error) && archive_finish(&archive, error)
                        : archive_without_results(&archive, directory, error);
    return ready && move_with_note(directory, outputs, &archive, error);
}

bool update_orphaned_outputs(const char *directory, GError **error)
{
    g_auto(DrawingLock) lock = DRAWING_LOCK_NONE;
    if (!drawing_lock_exclude(&lock, directory, error))
        return false;

    g_autoptr(GArray) outputs = outputs_find(directory, NULL);
    if (has_only_exports(outputs))
        return true;

    g_auto(Archive) archive = { 0 };
    return archive_without_results(&archive, directory, error) && move_with_note(directory, outputs, &archive, error);
}

void update_adopt_outputs(sqlite3 *db, const char *path)
{
    g_autofree char *directory = g_path_get_dirname(path);
    g_autofree char *version = upgrade_check(db, path, NULL) ? database_version(db) : NULL;
    if (version && strverscmp(version, "1.0.0") < 0) {
        traces_adopt(db, directory);
        outputs_adopt_exports(directory);
    }
}
