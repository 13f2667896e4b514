/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The table `meta`.  docs/details/database.md has the keys for users; these are internal:
 * - text_inputs: checksums of the files that plug-ins name in text keys or in their code; `absent` for a missing one.
 * - lineage, upgraded: relate the results to their copies in earlier/ (update/archive.h, update/update.h).
 * - owner: the scenario file that has made the results, if "path" is another one (update/update.h).
 * - files: the paths of the scenario files, one in each line, if there are several.
 * - origins: the file of each of their variants (scenario/place.h).
 * - phrases: the words that describe each variant, as JSON.
 * - hash, fingerprints: identify the settings of all runs, and those of each variant and point.
 * - series: the optional time series that all runs have recorded.
 * - planned: the last command's rows (variants at sweep points) and range of replications.
 * - auto_replications: the number that `replications = auto` has chosen; void if `planned` ends elsewhere.
 * - left_out: the ids of the stored runs that the last command has not asked for.
 * - precise_runs: the number of runs at which `precision` stopped.
 * - system_error: present if a run failed because of the machine, not the scenario.
 * - merged: the replication after those that `merge` has joined, such as 10 for 0 to 9.
 * - details: whether deliveries are stored on request, or for the figures only.
 * - unlike: the note on variants that use different implementations of one protocol.
 * - tune: six lines with the cost, the benefit, the goal and its upper end, and the winner's cost and name. */
#include "experiment/meta.h"

#include "experiment/database/old_defaults.h"
#include "experiment/database/paths.h"
#include "experiment/database/upgrade.h"
#include "experiment/settings.h"
#include "experiment/update/reusable.h"
#include "experiment/update/text_inputs.h"
#include "scenario/defaults/defaults.h"
#include "scenario/effect/phrases.h"
#include "scenario/inputs.h"
#include "scenario/own/own.h"
#include "scenario/place.h"

bool meta_set(sqlite3 *db, const char *path, const char *key, const char *value, GError **error)
{
    g_autofree char *relative = NULL;
    if (value && paths_are_in(key) && !g_str_equal(path, IN_MEMORY))
        value = relative = paths_relative(value, path);

    g_autoptr(SqlText) sql = value ? sqlite3_mprintf("INSERT INTO meta(key, value) VALUES(%Q, %Q) "
                                                     "ON CONFLICT(key) DO UPDATE SET value = excluded.value",
                                                     key, value)
                                   : sqlite3_mprintf("DELETE FROM meta WHERE key = %Q", key);
    return database_exec(db, path, sql, error);
}

bool meta_write(sqlite3 *db, const char *path, const Plan *plan, const char *overrides, GError **error)
{
    g_autofree char *seed = g_strdup_printf("%" G_GUINT64_FORMAT, plan->seed);
    g_autofree char *libraries = version_libraries();
    g_autofree char *plugins = inputs_absolute_lines(inputs_plugins);
    g_autofree char *supplied = plan_supplied_json(plan);
    g_autofree char *fallbacks = plan_fallbacks_json(plan);
    g_autofree char *phrases = phrases_json(plan);
    g_autofree char *files = plan_joined_files(plan) ? inputs_absolute_lines(plan_joined_files(plan)) : NULL;
    g_autofree char *origins = files && plan->layers->origins ? g_strjoinv("\n", plan->layers->origins) : NULL;
    const char *const rows[][2] = {
        { "scenario", plan->text },
        { "hash", plan->hash },
        { "inputs", plan->inputs },
        { "overrides", overrides },
        { "path", plan->path },
        { "stem", plan->stem },
        { "title", plan->title },
        { "seed", seed },
        { "details", plan->stores_deliveries ? "replications" : "figures" },
        { "plugins", plugins },
        { "version", BANYAN_VERSION },
        { "schema", G_STRINGIFY(BANYAN_SCHEMA) },
        { "libraries", libraries },
        { "unlike", plan->unlike },
        { META_DERIVED, supplied },
        { META_FALLBACKS, fallbacks },
        { META_PHRASES, phrases },
        { "files", files },
        { "origins", origins },
    };

    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        if (!meta_set(db, path, rows[i][0], rows[i][1], error))
            return false;
    return true;
}

bool meta_write_fingerprints(sqlite3 *db, const char *path, const Plan *plan, GError **error)
{
    g_autofree char *fingerprints = reusable_fingerprints(plan);
    g_autofree char *series = reusable_series(plan, NULL);
    return meta_set(db, path, META_FINGERPRINTS, *fingerprints ? fingerprints : NULL, error) &&
           meta_set(db, path, META_SERIES, series, error);
}

bool meta_has_value(sqlite3 *db, const char *key, const char *value)
{
    g_autofree char *stored = database_meta(db, key);
    return g_strcmp0(stored, value) == 0;
}

bool meta_is_of_this_version(sqlite3 *db)
{
    return meta_has_value(db, "version", BANYAN_VERSION) && upgrade_is_done(db);
}

bool meta_has_fingerprints(sqlite3 *db, const Plan *plan)
{
    g_autofree char *fingerprints = reusable_fingerprints(plan);
    return meta_has_value(db, META_FINGERPRINTS, *fingerprints ? fingerprints : NULL);
}

static bool records_inputs(sqlite3 *db)
{
    return !meta_has_value(db, "version", "0.1.0");
}

bool meta_is_complete(sqlite3 *db)
{
    static const char *const keys[] = { "hash", "scenario", "overrides", "version" };
    for (size_t i = 0; i < G_N_ELEMENTS(keys); i++)
        if (meta_has_value(db, keys[i], NULL))
            return false;
    return !records_inputs(db) || !meta_has_value(db, "inputs", NULL);
}

static char *with_text_inputs(const char *files, sqlite3 *db, const Plan *plan)
{
    g_autofree char *stored = database_meta(db, META_TEXT_INPUTS);
    g_autofree char *replaced = text_inputs_replaced(stored, plan);
    return g_strconcat(files, replaced, NULL);
}

char *meta_replaced_files(sqlite3 *db, const Plan *plan, const char *inputs)
{
    g_autofree char *stored = database_meta(db, "inputs");
    g_autofree char *files = settings_replaced_files(stored, inputs);
    return with_text_inputs(files, db, plan);
}

char *meta_changed_files(sqlite3 *db, const Plan *plan)
{
    g_autofree char *inputs = database_meta(db, "inputs"); /* 0.1.0 did not record them */
    g_autofree char *files = settings_changed_files(inputs ? inputs : plan->inputs, plan->inputs);
    return with_text_inputs(files, db, plan);
}

bool meta_has_hash(sqlite3 *db, const Plan *plan)
{
    return meta_has_value(db, "hash", records_inputs(db) ? plan->hash : plan->hash_of_keys);
}

bool meta_matches(sqlite3 *db, const Plan *plan)
{
    g_autofree char *replaced = meta_replaced_files(db, plan, plan->inputs);
    return !*replaced && meta_has_hash(db, plan);
}

static char *valid_value(sqlite3 *db, const char *key)
{
    g_autofree char *stored = database_meta(db, key);
    return g_utf8_make_valid(stored ? stored : "", -1);
}

char *meta_difference(sqlite3 *db, const Plan *plan)
{
    g_autofree char *text = valid_value(db, "scenario");
    g_autofree char *settings = settings_difference(text, "", plan->text, "");
    g_autofree char *files = meta_changed_files(db, plan);
    if (!*settings && !*files)
        return g_strdup("  the sections, their order, or the time series\n");
    return g_strconcat(settings, files, NULL);
}

char **meta_overrides(sqlite3 *db)
{
    g_autofree char *lines = valid_value(db, "overrides");
    return g_strsplit(lines, "\n", -1);
}

Plan *meta_stored_plan(sqlite3 *db, const Plan *plan)
{
    g_autofree char *text = database_meta(db, "scenario");
    if (!text)
        return NULL;

    g_auto(GStrv) overrides = meta_overrides(db);
    g_autoptr(GError) ignored = NULL;
    g_autoptr(Plan) stored = plan_parse(text, strlen(text), plan->path, (const char *const *)overrides, &ignored);

    /* Parsing has declared the [metric] sections of the stored text. */
    ratios_declare(plan->layers->file);
    return stored && meta_matches(db, stored) ? g_steal_pointer(&stored) : NULL;
}
