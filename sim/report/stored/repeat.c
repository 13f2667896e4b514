/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/repeat.h"
#include "core/fault.h"

#include <inttypes.h>

#include "core/path.h"
#include "core/strv.h"
#include "experiment/database/inventory.h"
#include "experiment/database/old_defaults.h"
#include "experiment/meta.h"
#include "report/format/layout.h"
#include "report/stored/joined.h"
#include "report/stored/plugins.h"
#include "report/stored/query.h"
#include "report/stored/settings.h"
#include "scenario/ini.h"

#define FIRST_REPLICATION "scenario.first-replication="

/* Returns the stored values of --set without `first-replication`, which in merged results is that of one part.  Free
 * them with g_strfreev(). */
static char **repeat_overrides(const Samples *samples)
{
    g_auto(GStrv) lines = meta_overrides(samples->db);
    g_autoptr(GStrvBuilder) kept = g_strv_builder_new();
    for (char **line = lines; *line; line++)
        if (**line && !g_str_has_prefix(*line, FIRST_REPLICATION))
            g_strv_builder_add(kept, *line);
    return g_strv_builder_end(kept);
}

Plan *repeat_plan(Samples *samples)
{
    g_autofree char *path = database_meta(samples->db, "path");
    g_auto(GStrv) overrides = repeat_overrides(samples);
    Plan *plan = plan_parse_stored(samples->text, path ? path : samples->stem, (const char *const *)overrides,
                                   database_values(samples->db));
    if (plan)
        joined_name_lines(samples->db, plan->faults);
    if (!plan || !faults_count(plan->faults))
        return plan;

    /* Without its plug-in, the type of a swept key is unknown, and so the name of a point can differ. */
    g_autoptr(sqlite3_stmt) row = query_new(samples, "SELECT min(id), point FROM run GROUP BY point", "");
    while (query_next(samples, row)) {
        Point *point = &plan->points[((uint64_t)sqlite3_column_int64(row, 0) - 1) % plan->point_count];
        string_reset(&point->json, g_utf8_make_valid(query_text(row, 1), -1));
    }
    return plan;
}

Plan *repeat_plan_if_expecting(Samples *samples)
{
    return ini_has_kind(settings_file(samples), "expect") ? repeat_plan(samples) : NULL;
}

/* True if the stored runs are those with which `precision` ends. */
static bool follows_precision(const Samples *samples, const Inventory *inventory)
{
    if (!settings_of_experiment(samples, "precision") || inventory->missing)
        return false;

    g_autofree char *planned = database_meta(samples->db, META_PLANNED);
    g_autofree char *runs = database_meta(samples->db, META_PRECISE_RUNS);
    if (!planned) /* before 0.7.0, all other runs were deleted */
        return true;
    return runs && g_ascii_strtoull(runs, NULL, 10) == inventory->finished + inventory->failed;
}

static void add_option(GString *command, const char *option, char *quoted)
{
    g_string_append_printf(command, " %s%s", option, quoted);
    g_free(quoted);
}

char *repeat_command(const Samples *samples)
{
    g_auto(Inventory) inventory = inventory_read_shown(samples->db);
    bool precise = follows_precision(samples, &inventory); /* the number of replications is then a result */
    uint64_t replications = inventory.end - inventory.first;

    g_autofree char *path = database_meta(samples->db, "path");
    g_autofree char *file = path && *path ? g_path_get_basename(path) : g_strconcat(samples->stem, ".ini", NULL);
    g_autofree char *directory = g_path_get_dirname(path ? path : "");
    g_auto(GStrv) joined = joined_paths(samples->db);
    GString *command = g_string_new("banyan run");
    if (!joined)
        add_option(command, "", layout_shell_path(file));
    for (char **absolute = joined; absolute && *absolute; absolute++) {
        g_autofree char *relative = path_relative(*absolute, directory);
        add_option(command, "", layout_shell_path(relative));
    }

    g_auto(GStrv) overrides = repeat_overrides(samples);
    for (char **line = overrides; *line; line++)
        if (!g_str_has_prefix(*line, "scenario.seed=") &&
            (precise || !g_str_has_prefix(*line, "scenario.replications=")))
            add_option(command, "--set ", layout_shell(*line));
    if (inventory.first || settings_of_experiment(samples, "first-replication"))
        g_string_append_printf(command, " --set " FIRST_REPLICATION "%" PRIu64, inventory.first);
    if (!precise && settings_of_experiment(samples, "precision"))
        g_string_append_printf(command, " --set scenario.replications-max=%" PRIu64, replications);

    g_autofree char *plugins = plugin_options_in(samples->db, directory);
    g_string_append_printf(command, "%s --seed %" PRIu64, plugins, samples->seed);
    if (!precise)
        g_string_append_printf(command, " --replications %" PRIu64, replications);
    return g_string_free(command, FALSE);
}

char *repeat_caveat(const Samples *samples)
{
    g_auto(Inventory) inventory = inventory_read_shown(samples->db);
    if (!inventory_is_even(&inventory) && inventory.missing)
        return g_strdup_printf("This command gives other numbers, because these replications are missing or "
                               "incomplete in the report: %s.",
                               inventory.gaps);
    if (!inventory_is_even(&inventory) && !follows_precision(samples, &inventory))
        return g_strdup("This command gives other numbers, because it simulates the same replications for all variants "
                        "and sweep points, and the report has fewer for some.");

    g_autofree char *version = database_version(samples->db);
    if (version && g_strcmp0(version, BANYAN_VERSION) != 0)
        return g_strdup_printf("Use version %s for this command; other versions can give other numbers.", version);

    if (samples_have_sockets(samples))
        return g_strdup("Runs on sockets are measurements, so their numbers differ each time.");
    return NULL;
}

Plan *stored_plan(Samples *samples, GError **error)
{
    const char *file = sqlite3_db_filename(samples->db, "main");
    g_autofree char *text = database_meta(samples->db, "scenario"), *path = database_meta(samples->db, "path");
    g_autofree char *set = database_meta(samples->db, "overrides"), *inputs = database_meta(samples->db, "inputs");
    if (!text || !path || !set || !inputs) {
        error_set(error, SIM_ERROR_RESULT, "%s: the scenario is not stored; name the scenario file", file);
        return NULL;
    }
    if (!plugins_are_named(samples->db, file, error))
        return NULL;

    g_auto(GStrv) overrides = g_strsplit(set, "\n", -1);
    g_autoptr(GError) fault = NULL;
    Faults *faults = faults_of_stored(path);
    joined_name_lines(samples->db, faults);
    g_autoptr(Plan) plan =
        plan_parse_replay(faults, text, path, (const char *const *)overrides, database_values(samples->db), &fault);
    if (!plan) {
        error_set(error, SIM_ERROR_RESULT,
                  "%s: the stored scenario cannot be run here:\n%s\n"
                  "if its input files or plug-ins are missing, put them back, and name the plug-ins with --plugin; "
                  "otherwise name the scenario file",
                  file, fault->message);
        return NULL;
    }

    joined_read_origins(samples->db, plan->layers);
    g_autofree char *changed = meta_changed_files(samples->db, plan);
    if (!*changed || meta_matches(samples->db, plan))
        return g_steal_pointer(&plan);

    error_set(error, SIM_ERROR_RESULT,
              "%s: the input files or plug-ins are not those of these results:\n%s"
              "use the same files, or name the scenario file",
              file, changed);
    return NULL;
}
