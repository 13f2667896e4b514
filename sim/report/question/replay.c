/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/question/replay.h"

#include <math.h>
#include <string.h>

#include "experiment/machine.h"
#include "experiment/numbering.h"
#include "experiment/pool.h"
#include "experiment/progress.h"
#include "experiment/settings.h"
#include "report/query.h"

Plan *replay_plan(Samples *samples, GError **error)
{
    const char *file = sqlite3_db_filename(samples->db, "main");
    g_autofree char *text = database_meta(samples->db, "scenario"), *path = database_meta(samples->db, "path");
    g_autofree char *set = database_meta(samples->db, "overrides"), *inputs = database_meta(samples->db, "inputs");
    if (!text || !path || !set || !inputs)
        return error_set(error, SIM_ERROR_RESULT, "%s: the scenario is not stored; name the scenario file", file), NULL;
    g_auto(GStrv) overrides = g_strsplit(set, "\n", -1);
    g_autoptr(GError) fault = NULL;
    g_autoptr(Plan) plan = plan_parse(text, strlen(text), path, (const char *const *)overrides, &fault);
    if (!plan)
        return error_set(error, SIM_ERROR_RESULT, "%s: the stored scenario cannot be run here; put its input files "
                         "back, and name its plug-ins with --plugin:\n%s", file, fault->message), NULL;
    g_autofree char *changed = settings_changed_files(inputs, plan->inputs);
    if (!*changed) return g_steal_pointer(&plan);
    return error_set(error, SIM_ERROR_RESULT, "%s: the input files or plug-ins are not those of these results:\n%s"
                     "use the same files, or run the scenario again", file, changed), NULL;
}

static const Sample *ratios_of(const Samples *samples, const WhyRun *run, guint *count)
{
    int v = samples_find(samples->variants, run->plan->variants[run->variant]);
    int p = samples_find(samples->points, run->plan->points[run->point].json);
    int m = samples_find(samples->metrics, "delivery_ratio");
    *count = 0;
    return v < 0 || p < 0 || m < 0 ? NULL : samples_of(samples, (guint)v, (guint)p, (guint)m, count);
}

double replay_stored_misses(const Samples *samples, const WhyRun *run)
{
    guint count;
    const Sample *list = ratios_of(samples, run, &count);
    for (guint i = 0; i < count; i++)
        if (list[i].replication == run->replication) return list[i].denominator - list[i].numerator;
    return NAN;
}

WhyRun replay_choose_stored(Samples *samples, const Plan *plan)
{
    WhyRun chosen = { plan, 0, 0, plan->first_replication };
    double lowest = INFINITY;
    for (uint64_t g = 0; g < numbering_groups(plan); g++) {
        WhyRun run = { plan, (uint32_t)(g / plan->point_count), (uint32_t)(g % plan->point_count), 0 };
        guint count, least = 0;
        const Sample *list = ratios_of(samples, &run, &count);
        double sum = 0;
        for (guint i = 0; i < count; i++) sum += list[i].value, least = list[i].value < list[least].value ? i : least;
        if (count && sum / count < lowest)
            lowest = sum / count, chosen = run, chosen.replication = list[least].replication;
    }
    g_autofree char *text = database_meta(samples->db, "drawn");
    uint64_t number;
    if (!text || !parse_count(text, &number, NULL)) return chosen;
    WhyRun drawn = { plan, chosen.variant, chosen.point, (uint32_t)number };
    return replay_stored_misses(samples, &drawn) > 0 || lowest == 1 ? drawn : chosen;
}

/* ---- choosing by running ---- */

typedef struct {
    const Plan *plan;
    Progress progress;
    uint64_t next, chosen;
    double lowest;
} Survey;

static RunResult *work(void *data, uint64_t job, GError **error)
{
    const Plan *plan = ((const Survey *)data)->plan;
    if (plan->scenarios[job]->settings.run_on == RUN_ON_SOCKETS) return result_new();
    return world_run(plan->scenarios[job], numbering_key(plan, job).seed, &(Recording){ 0 }, error);
}

static bool next(void *data, uint64_t *job)
{
    Survey *survey = data;
    *job = survey->next;
    return survey->next < survey->progress.total && ++survey->next;
}

static PoolVerdict done(void *data, uint64_t job, const RunResult *result, const GError *failure, GError **error)
{
    Survey *survey = data;
    if (!result) return g_propagate_error(error, g_error_copy(failure)), POOL_FAILED;
    double ratio = result_metric(result, "delivery_ratio");
    if (ratio < survey->lowest || (ratio == survey->lowest && job < survey->chosen))
        survey->lowest = ratio, survey->chosen = job;
    survey->progress.finished++;
    survey->progress.events += result->event_count;
    return POOL_CONTINUE;
}

static void tick(void *data) { progress_draw(&((Survey *)data)->progress); }

bool replay_choose(const Plan *plan, unsigned workers, bool progress, WhyRun *out, GError **error)
{
    Survey survey = { plan, progress_start(numbering_groups(plan), 0, progress), 0, 0, INFINITY };
    Pool pool = { .workers = workers, .data = &survey, .work = work, .next = next, .done = done, .tick = tick };
    bool chosen = numbering_groups(plan) == 1 || pool_run(&pool, error);
    progress_wipe(&survey.progress);
    *out = (WhyRun){ plan, (uint32_t)(survey.chosen / plan->point_count), (uint32_t)(survey.chosen % plan->point_count),
                     plan->first_replication };
    return chosen;
}

Why *replay_why(const WhyRun *run, const WhyQuestion *question, GError **error)
{
    return why_run(run, question, machine_free_memory(), error);
}
