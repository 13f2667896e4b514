/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/trial_samples.h"

#include <string.h>

#include "experiment/database/old_defaults.h"
#include "experiment/database/schema.h"
#include "experiment/database/upgrade.h"
#include "experiment/meta.h"
#include "experiment/rows.h"
#include "scenario/advice.h"
#include "scenario/defaults/defaults.h"
#include "scenario/layers.h"

/* Returns a name for each changed variant that the plan does not have. */
static char **unused_names(const Plan *plan, guint count)
{
    char **names = g_new0(char *, count + 1);
    for (guint i = 0, number = 0; i < count; number++) {
        g_autofree char *name = g_strdup_printf("change-%u", number);
        if (!g_strv_contains((const char *const *)plan->variants, name))
            names[i++] = g_steal_pointer(&name);
    }
    return names;
}

/* Appends a line, unless the set `written` has its key. */
static void line_append(GString *text, const Edit *line, GHashTable *written)
{
    g_autofree char *path = advice_path(line);
    if (g_hash_table_add(written, g_strdup(path)))
        g_string_append_printf(text, "%s = %s\n", path, line->value);
}

/* The same for the lines of a variant or of --set, each of which is a section.  Of equal keys, the last counts. */
static void layer_append(GString *text, const Ini *layer, GHashTable *written)
{
    for (guint i = layer->sections->len; i-- > 0;) {
        const Section *section = layer->sections->pdata[i];
        const Entry *entry = &g_array_index(section->entries, Entry, 0);
        line_append(text, &(Edit){ section->kind, section->name, entry->key, entry->value, false }, written);
    }
}

static void variant_append(GString *text, const TrialRuns *runs, const char *name, const GArray *lines)
{
    g_autoptr(GHashTable) written = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_string_append_printf(text, "\n[variant %s]\n", name);
    for (guint i = 0; i < lines->len; i++)
        line_append(text, &g_array_index(lines, Edit, i), written);

    layer_append(text, runs->plan->layers->sets, written);
    layer_append(text, runs->plan->layers->of_variants->pdata[runs->variant], written);
}

/* Stores the plan with the added variants. */
static bool describe(sqlite3 *db, const TrialRuns *runs, const TrialVariant *variants, char **names, GError **error)
{
    const Plan *plan = runs->plan;
    g_autoptr(GString) text = g_string_new(plan->text);
    g_autofree Scenario **scenarios = g_new0(Scenario *, g_strv_length(names) + 1);
    for (guint v = 0; names[v]; v++) {
        variant_append(text, runs, names[v], variants[v].lines);
        scenarios[v] = variants[v].scenario;
    }

    Plan added = { .variants = names, .points = &plan->points[runs->point], .point_count = 1, .scenarios = scenarios };
    g_autofree char *supplied = plan_supplied_json(&added);
    return meta_write(db, IN_MEMORY, plan, "", error) && meta_set(db, IN_MEMORY, "scenario", text->str, error) &&
           meta_set(db, IN_MEMORY, META_DERIVED, supplied, error);
}

static bool store_runs(sqlite3 *db, const TrialRuns *runs, const TrialVariant *variants, char **names, GError **error)
{
    g_autoptr(Rows) rows = rows_new(db, IN_MEMORY, error);
    if (!rows)
        return false;

    uint64_t count = g_strv_length(names);
    for (guint r = 0; r < runs->count; r++) {
        uint32_t replication = runs->replications[r];
        for (guint v = 0; v < count; v++) {
            RunKey key = { replication * count + v + 1, names[v], runs->plan->points[runs->point].json, replication,
                           random_replication_seed(runs->plan->seed, replication) };
            const RunResult *result = variants[v].results->pdata[r];
            if (result && !rows_put(rows, &key, result, error))
                return false;
        }
    }
    return true;
}

/* A search needs hundreds of these.  Copying the first is several times as fast as creating its tables again. */
static sqlite3 *database_new(GError **error)
{
    static unsigned char *first;
    static sqlite3_int64 size;

    g_autoptr(sqlite3) db = NULL;
    if (sqlite3_open(IN_MEMORY, &db) != SQLITE_OK)
        return database_fail(db, IN_MEMORY, error), NULL;
    if (!first && !schema_create(db, IN_MEMORY, error))
        return NULL;
    if (!first)
        first = sqlite3_serialize(db, "main", &size, 0);

    unsigned char *copy = first ? sqlite3_malloc64((sqlite3_uint64)size) : NULL;
    unsigned flags = SQLITE_DESERIALIZE_FREEONCLOSE | SQLITE_DESERIALIZE_RESIZEABLE;
    if (!copy || sqlite3_deserialize(db, "main", memcpy(copy, first, (size_t)size), size, size, flags) != SQLITE_OK)
        return database_fail(db, IN_MEMORY, error), NULL;

    sqlite3_file_control(db, "main", SQLITE_FCNTL_SIZE_LIMIT, &(sqlite3_int64){ INT64_MAX });
    return database_exec(db, IN_MEMORY, "PRAGMA journal_mode = OFF; BEGIN", error) ? g_steal_pointer(&db) : NULL;
}

Samples *trial_samples_new(const TrialRuns *runs, const TrialVariant *variants, guint count, GError **error)
{
    g_auto(GStrv) names = unused_names(runs->plan, count);
    g_autoptr(sqlite3) db = database_new(error);
    bool is_filled = db && describe(db, runs, variants, names, error) && store_runs(db, runs, variants, names, error) &&
                     upgrade_view(db, IN_MEMORY, error);
    return is_filled ? samples_adopt(g_steal_pointer(&db), NULL, SAMPLES_ALL, error) : NULL;
}

Samples *trial_samples_apart(const Plan *plan, const Trial *list, guint count, GError **error)
{
    g_auto(GStrv) names = unused_names(plan, count);
    g_autoptr(sqlite3) db = database_new(error);
    g_autoptr(Rows) rows = db ? rows_new(db, IN_MEMORY, error) : NULL;
    if (!rows || !meta_set(db, IN_MEMORY, "scenario", plan->text, error))
        return NULL;

    for (guint i = 0; i < count; i++)
        if (!rows_put(rows, &(RunKey){ i + 1, names[i], "{}", 0, list[i].seed }, list[i].result, error))
            return NULL;

    g_clear_pointer(&rows, rows_free);
    return samples_adopt(g_steal_pointer(&db), NULL, SAMPLES_ALL, error);
}
