/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/numbering.h"

#include <math.h>
#include <string.h>

#include "core/error.h"
#include "experiment/workers/budget.h"
#include "scenario/place.h"
#include "scenario/replications.h"
#include "experiment/outputs.h"

uint32_t numbering_replications(const Plan *plan)
{
    return isnan(plan->precision) ? replications_most(plan) : MAX(plan->replications, plan->replications_max);
}

RunKey numbering_key(const Plan *plan, uint64_t run)
{
    return numbering_key_of_id(plan, plan->first_replication * numbering_groups(plan) + run + 1);
}

RunKey numbering_key_of_id(const Plan *plan, uint64_t id)
{
    uint64_t group = (id - 1) % numbering_groups(plan);
    uint32_t replication = (uint32_t)((id - 1) / numbering_groups(plan));
    return (RunKey){
        .id = id,
        .variant = plan->variants[group / plan->point_count],
        .point = plan->points[group % plan->point_count].json,
        .replication = replication,
        .seed = random_replication_seed(plan->seed, replication),
    };
}

char *numbering_name(const Plan *plan, uint64_t id)
{
    RunKey key = numbering_key_of_id(plan, id);
    const char *label = plan->points[(id - 1) % plan->point_count].label;
    return g_strdup_printf("%s%s%s, replication %u", key.variant, *label ? ", " : "", label, key.replication);
}

bool numbering_run(const Plan *plan, uint64_t id, uint64_t *run)
{
    uint64_t first = plan->first_replication * numbering_groups(plan);
    uint64_t number = id - 1 - first;
    if (id - 1 < first || number >= numbering_replications(plan) * numbering_groups(plan)) return false;
    *run = number;
    return true;
}

/* Reads the number after the last colon, and removes the colon and the number from `text`. */
static bool cut_number(char *text, uint64_t *number)
{
    char *colon = strrchr(text, ':');
    if (!colon || !parse_count(colon + 1, number, NULL)) return false;
    *colon = '\0';
    return true;
}

bool numbering_find(const Plan *plan, const char *text, uint64_t *run, GError **error)
{
    g_autofree char *name = g_strdup(text);
    uint64_t point, replication;
    uint32_t variant = 0, count = numbering_replications(plan), first = plan->first_replication;
    if (!cut_number(name, &replication) || !cut_number(name, &point))
        return error_set(error, SIM_ERROR_SYNTAX,
                         "--only: '%s' is not a run; write VARIANT:POINT:REPLICATION, for example %s:0:%u", text,
                         plan->variants[0], first);
    while (variant < plan->variant_count && strcmp(plan->variants[variant], name) != 0) variant++;
    if (variant == plan->variant_count) {
        g_autofree char *all = g_strjoinv(", ", plan->variants);
        return error_set(error, SIM_ERROR_UNKNOWN, "--only %s: unknown variant '%s'; use one of: %s", text, name, all);
    }
    if (point >= plan->point_count)
        return error_set(error, SIM_ERROR_RANGE, "--only %s: unknown point; use 0 to %u", text, plan->point_count - 1);
    if (replication < first || replication - first >= count)
        return error_set(error, SIM_ERROR_RANGE, "--only %s: unknown replication; use %u to %u", text, first,
                         first + count - 1);
    *run = (replication - first) * numbering_groups(plan) + (uint64_t)variant * plan->point_count + point;
    return true;
}

static void append_option(GString *text, const char *option, const char *value)
{
    g_autofree char *quoted = g_shell_quote(value);
    g_string_append_printf(text, "%s%s", option, quoted);
}

void numbering_explain(const Experiment *experiment, uint64_t run, const char *why, GString *text)
{
    const Plan *plan = experiment->plan;
    RunKey key = numbering_key(plan, run);
    uint32_t point = (uint32_t)(run % plan->point_count);
    g_autofree char *name = numbering_name(plan, key.id);
    g_string_append_printf(text, "\n  %s, seed %" G_GUINT64_FORMAT ": %s", name, key.seed, why);
    if (experiment->adds_variants || outputs_are_temporary()) return;
    g_autofree char *only = g_strdup_printf("%s:%u:%u", key.variant, point, key.replication);
    g_string_append(text, "\n    repeat: banyan run");
    const char *const *joined = plan_joined_files(plan), *const one[] = { plan->path, NULL };
    for (const char *const *file = joined ? joined : one; *file; file++) append_option(text, " ", *file);
    for (const char *const *set = experiment->overrides; set && *set; set++) append_option(text, " --set ", *set);
    append_option(text, " --only ", only);
    for (const char *const *file = experiment->plugins; file && *file; file++) append_option(text, " --plugin ", *file);
    append_option(text, " -o ", experiment->directory);
    if (budget_forced) g_string_append(text, " --force");
}
