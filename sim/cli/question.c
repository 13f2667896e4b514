/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/question.h"

#include <stdio.h>
#include <unistd.h>

#include "cli/files.h"
#include "core/error_pass.h"
#include "core/fault.h"
#include "core/intern.h"
#include "core/suggest.h"
#include "core/warning.h"
#include "scenario/place.h"
#include "scenario/replications.h"

QuestionOptions question_options;

bool question_begin(Experiment *experiment, GError **error)
{
    static char **overrides; /* they live as long as the command */
    const QuestionOptions *given = &question_options;
    const char *const formats[] = { "table", "json", given->offers_latex ? "latex" : NULL, "tex", NULL };
    overrides = overrides_new(NULL, given->sets, given->seed, NULL);
    *experiment = (Experiment){ .overrides = (const char *const *)overrides,
                                .progress = isatty(STDERR_FILENO),
                                .plugins = (const char *const *)plugin_paths,
                                .fresh = given->fresh,
                                .update = given->update };

    if (given->format && !find_named(formats, sizeof *formats, "format", given->format, error))
        return error_prefix(error, "--format: ");
    return option_count("-j", given->jobs, 1, 4096, &experiment->workers, error) && plugins_load(error);
}

const char *question_directory(const Plan *plan, const char *command)
{
    return question_options.directory ?: intern_taken(g_strconcat("results/", plan->stem, "-", command, NULL));
}

/* Removes the warnings about a key of [scenario]. */
static void key_excuse(Plan *plan, const char *key)
{
    const Faults *warnings = faults_warnings(plan->faults);
    g_autoptr(GStrvBuilder) kept = g_strv_builder_new();
    for (unsigned i = 0; i < faults_count(warnings); i++) {
        const Fault *warning = faults_at(warnings, i);
        bool excused = g_strcmp0(warning->section, "scenario") == 0 && g_strcmp0(warning->key, key) == 0;
        if (!excused)
            g_strv_builder_add(kept, warning->text);
    }

    g_strfreev(plan->warnings);
    plan->warnings = g_strv_builder_end(kept);
}

Plan *question_plan_of_files(Experiment *experiment, char *const *paths, const char *key, GError **error)
{
    g_autoptr(Plan) plan = files_plan(paths, experiment->overrides, error);
    if (plan && key)
        key_excuse(plan, key);
    if (!plan || !warnings_of_plan(plan, error))
        return NULL;

    print_notes(plan->notes, NULL);
    experiment->plan = plan;
    return g_steal_pointer(&plan);
}

Plan *question_plan(Experiment *experiment, const char *path, const char *key, GError **error)
{
    if (!question_begin(experiment, error))
        return NULL;

    Plan *plan = question_plan_of_files(experiment, (char *const[]){ (char *)path, NULL }, key, error);
    if (plan)
        replications_replace_auto(plan, REPLICATIONS_DEFAULT);
    return plan;
}

bool question_can_repeat(const Plan *plan, const Scenario *scenario, GError **error)
{
    g_autofree char *files = plan_files_text(plan);
    if (!scenario->workloads->len && !scenario_protocol(scenario)->publishes)
        return error_set(error, SIM_ERROR_RESULT,
                         "%s: the scenario has no publications, so no node can miss one; add "
                         "a [workload NAME] section",
                         files);
    return scenario->settings.run_on != RUN_ON_SOCKETS ||
           error_set(error, SIM_ERROR_RESULT,
                     "%s: a run on sockets cannot be repeated exactly; use a variant that "
                     "runs in the simulator",
                     files);
}

char *question_arguments(const char *path, const char *const *overrides)
{
    return files_command_line((char *const[]){ (char *)path, NULL }, overrides);
}

bool question_wants_json(void)
{
    return g_strcmp0(question_options.format, "json") == 0;
}

void question_print(char *json)
{
    puts(json);
    g_free(json);
}
