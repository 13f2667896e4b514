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
#include "experiment/update/sources.h"
#include "experiment/update/verdict.h"

bool update_has_earlier_runs(sqlite3 *db)
{
    int64_t found = 0;
    return database_number(db, "results.db", "SELECT EXISTS (SELECT 1 FROM origin)", &found, NULL) && found;
}

/* Each version has its own fingerprints, and runs of different orders have none. */
static bool has_other_models(sqlite3 *db, const Plan *plan)
{
    return meta_has_value(db, "version", BANYAN_VERSION) && !meta_has_value(db, META_FINGERPRINTS, NULL) &&
           !meta_has_fingerprints(db, plan);
}

/* --update makes the results equal to fresh ones.  Without it, runs are repeated only if they are known to differ. */
static Mismatch mismatch_of_records(sqlite3 *db, const Plan *plan, bool asks_update)
{
    if (asks_update ? !meta_has_fingerprints(db, plan) : has_other_models(db, plan))
        return MISMATCH_MODELS;

    g_autofree char *series = asks_update ? reusable_series(plan, NULL) : reusable_missing_series(db, plan, true);
    bool differs = asks_update ? !meta_has_value(db, META_SERIES, series) : series != NULL;
    return differs ? MISMATCH_SERIES : MISMATCH_NONE;
}

static Mismatch mismatch_of(sqlite3 *db, const Plan *plan, const char *const *overrides, bool asks_update)
{
    if (meta_matches(db, plan))
        return mismatch_of_records(db, plan, asks_update);

    g_autofree char *settings = meta_changed_settings(db, plan, overrides);
    g_autofree char *files = meta_changed_files(db, plan);
    return *settings || *files ? MISMATCH_SETTINGS : MISMATCH_ORDER;
}

ResultsFacts update_facts(sqlite3 *db, const Plan *plan, const char *const *overrides, ResultsWish wish)
{
    ResultsFacts facts = { .wish = wish, .has_options = overrides && *overrides };
    if (!db)
        return facts;

    g_autoptr(sqlite3_stmt) finished = sql_prepare(db, "SELECT 1 FROM run WHERE status = 'done'");
    facts.has_runs = sql_next(finished);
    facts.mismatch = mismatch_of(db, plan, overrides, wish.update);
    facts.of_other_version = !meta_has_value(db, "version", BANYAN_VERSION) || update_has_earlier_runs(db);
    facts.of_other_file = !meta_has_value(db, "path", plan->path);
    facts.is_edited = !meta_has_value(db, "scenario", plan->text);

    /* This reads the stored scenario with all its input files, so it is asked only if it decides. */
    if (decide_on_results(&facts).reason == REASON_NO_RETURN)
        facts.can_return = !reusable_later_obstacle(db, plan);
    return facts;
}

char *update_obstacle(sqlite3 *db, const Plan *plan, ResultsReason reason)
{
    g_autofree char *stored = database_meta(db, reason == REASON_OTHER_FILE ? "path" : "version");
    g_autofree char *shown = error_text(stored ? stored : "unknown");
    switch (reason) {
    case REASON_OTHER_FILE:
        return g_strdup_printf("they were made from %s", shown);
    case REASON_OTHER_VERSION:
        return update_has_earlier_runs(db) ? g_strdup("an earlier version computed some of their runs")
                                           : g_strdup_printf("version %s computed them", shown);
    case REASON_NO_RETURN:
        return g_strconcat("their runs could not be reused later: ", reusable_later_obstacle(db, plan), NULL);
    default:
        return g_strdup("the command names their directory, or a single run");
    }
}

bool update_continues(const Writer *writer, const Plan *plan)
{
    if (!meta_has_value(writer->db, "version", BANYAN_VERSION) || !meta_is_complete(writer->db))
        return false;

    g_autofree char *upgraded = database_meta(writer->db, META_UPGRADED);
    g_auto(RunSources) sources = { 0 };
    return upgraded || (run_sources_find(&sources, writer, plan, NULL) && sources.from_copies);
}

void update_note_kept_runs(sqlite3 *db, const Plan *plan)
{
    if (has_other_models(db, plan))
        g_printerr("note: stored runs have their sections in another order, which can change results; add --update to "
                   "repeat them\n");

    g_autofree char *missing = reusable_missing_series(db, plan, true);
    if (missing)
        g_printerr("note: stored runs lack the time series of %s, which a [plot] section draws; add --update to repeat "
                   "them\n",
                   missing);
}

static bool sets_same_key(const char *const *overrides, const char *override)
{
    size_t length = strcspn(override, "=") + 1;
    for (const char *const *other = overrides; other && *other; other++)
        if (strncmp(*other, override, length) == 0)
            return true;
    return false;
}

void update_note_dropped_options(sqlite3 *db, const char *const *overrides)
{
    g_auto(GStrv) lines = meta_overrides(db);
    g_autoptr(GString) list = g_string_new("");
    for (char **line = lines; *line; line++)
        if (!sets_same_key(overrides, *line))
            g_string_append_printf(list, "%s%s", list->len ? ", " : "", *line);
    if (!list->len)
        return;

    g_autofree char *shown = error_text(list->str);
    g_printerr("note: the options of the previous results no longer apply (%s); to keep them, give each again "
               "with --set\n",
               shown);
}

/* Opens an empty database next to the results.  The file has no name, so it disappears with this process.
 * Close *draft also after a failure. */
static bool draft_open(sqlite3 **draft, const Writer *writer, GError **error)
{
    int64_t page_size; /* a database in WAL mode can only be replaced by one with equal pages */
    if (!database_number(writer->db, writer->path, "PRAGMA page_size", &page_size, error))
        return false;

    g_autofree char *path = file_unfinished_path(writer->path);
    (void)g_unlink(path);
    if (database_open(path, "mode=rwc&vfs=unix-none", draft) != SQLITE_OK)
        return database_fail(*draft, path, error);
    (void)g_unlink(path);

    g_autofree char *sql = g_strdup_printf("PRAGMA page_size = %d; PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF;"
                                           "PRAGMA auto_vacuum = FULL",
                                           (int)page_size);
    return database_exec(*draft, writer->path, sql, error);
}

/* Lets other commands see that runs are missing, if this one ends before it has added any. */
static bool draft_plan(sqlite3 *draft, const char *path, const Plan *plan, GError **error)
{
    uint64_t first = plan->first_replication;
    g_autofree char *planned = inventory_plan_text(numbering_groups(plan), first, first + plan->replications);
    return meta_set(draft, path, META_PLANNED, planned, error);
}

static bool draft_inherit(sqlite3 *draft, const Writer *writer, GError **error)
{
    static const char *const keys[] = { META_MERGED, META_LINEAGE, META_UPGRADED };
    for (size_t i = 0; i < G_N_ELEMENTS(keys); i++) {
        g_autofree char *value = database_meta(writer->db, keys[i]);
        if (!meta_set(draft, writer->path, keys[i], value, error))
            return false;
    }
    return true;
}

static bool draft_describe(sqlite3 *draft, const Writer *writer, const Plan *plan, const char *overrides,
                           GError **error)
{
    const char *path = writer->path;
    return database_exec(draft, path, "BEGIN", error) && schema_create(draft, path, error) &&
           meta_write(draft, path, plan, overrides, error) && meta_write_fingerprints(draft, path, plan, error) &&
           draft_plan(draft, path, plan, error) && draft_inherit(draft, writer, error) &&
           database_exec(draft, path, "COMMIT", error);
}

/* Records which copy the verdict needs, if another version has computed the results. */
static bool draft_mark_upgrade(sqlite3 *draft, const Writer *writer, const Archive *archive, GError **error)
{
    g_autofree char *version = database_version(writer->db);
    g_autofree char *number = g_strdup_printf("%" G_GUINT64_FORMAT, archive->number);
    return g_strcmp0(version, BANYAN_VERSION) == 0 || meta_set(draft, writer->path, META_UPGRADED, number, error);
}

static bool replace(Writer *writer, sqlite3 *draft, Archive *archive, GError **error)
{
    g_autofree char *directory = g_path_get_dirname(writer->path);
    g_autofree char *hash = database_meta(writer->db, "hash");
    g_auto(DrawingLock) lock = DRAWING_LOCK_NONE;
    if (!drawing_lock_exclude(&lock, directory, error))
        return false;

    return archive_finish(archive, error) && draft_mark_upgrade(draft, writer, archive, error) &&
           outputs_clear(directory, hash, archive->directory, error) &&
           database_copy(draft, writer->db, writer->path, error);
}

static void note_update(const RunSources *sources, const Plan *plan, const Archive *archive)
{
    g_autofree char *count = run_sources_count_text(sources, plan);
    g_autoptr(GString) reuse = g_string_new("");
    g_string_printf(reuse, "%s reused", count);
    if (sources->from_copies)
        g_string_append_printf(reuse, " (%" G_GUINT64_FORMAT " from earlier/)", sources->from_copies);
    if (sources->obstacle)
        g_string_append_printf(reuse, ", because %s", sources->obstacle);

    g_autofree char *place = error_text(archive->directory);
    g_printerr("note: %s; the previous results are in %s, with any figures and reports\n", reuse->str, place);
}

bool update_results(Writer *writer, const Plan *plan, const char *overrides, GError **error)
{
    g_auto(RunSources) sources = { 0 };
    g_auto(Archive) archive = { 0 };
    g_autoptr(GPtrArray) additions = additions_find(writer->db);
    if (!sql_check(writer->path, error) || !run_sources_find(&sources, writer, plan, error) ||
        !archive_begin(&archive, writer, error))
        return false;

    sqlite3 *draft = NULL;
    bool done = draft_open(&draft, writer, error) && draft_describe(draft, writer, plan, overrides, error) &&
                run_sources_copy(&sources, plan, archive.copy, draft, writer->path, error) &&
                writer_start(writer, error) && replace(writer, draft, &archive, error);
    sqlite3_close(draft);
    if (!done)
        return false;

    note_update(&sources, plan, &archive);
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
