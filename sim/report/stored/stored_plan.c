/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/stored/stored_plan.h"

#include "core/fault.h"
#include "experiment/database/old_defaults.h"
#include "experiment/meta.h"
#include "report/stored/joined.h"
#include "report/stored/plugins.h"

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
                  "%s: the stored scenario cannot be run here; put its input files "
                  "back, and name its plug-ins with --plugin:\n%s",
                  file, fault->message);
        return NULL;
    }

    joined_read_origins(samples->db, plan->layers);
    g_autofree char *changed = meta_changed_files(samples->db, plan);
    if (!*changed || meta_matches(samples->db, plan))
        return g_steal_pointer(&plan);

    error_set(error, SIM_ERROR_RESULT,
              "%s: the input files or plug-ins are not those of these results:\n%s"
              "use the same files, or run the scenario again",
              file, changed);
    return NULL;
}
