/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/workers/budget.h"

#include <math.h>

#include "core/duration.h"
#include "core/fault.h"
#include "experiment/workers/machine.h"
#include "experiment/workers/resume.h"
#include "scenario/layers.h"
#include "scenario/place.h"
#include "world/estimate/burden.h"
#include "world/world.h"

#define EVENTS_MOST 1e9  /* more events from a period below 1 us suggest a wrong unit */
#define LONG_S 3600.0    /* longer experiments are announced */
#define ULIMIT_SHARE 0.9 /* if a process may use less of the free memory, a ulimit is the cause */

gboolean budget_forced;

/* Returns "FILE:LINE: [section] key" for the cause of a burden in scenario number `index`. */
static char *place_of(const Plan *plan, uint32_t index, const Burden *burden)
{
    g_autofree char *title = g_strjoin(" ", burden->section, burden->name, NULL), *clean = error_text(title);
    g_autoptr(Faults) ignored = faults_new("");
    const Point *point = &plan->points[index % plan->point_count];
    g_autoptr(Ini) setting = layers_merge(plan->layers, index / plan->point_count, point->values, ignored);

    const Section *section = ini_section(setting, section_kind(burden->section), burden->name);
    const Entry *entry = section ? section_entry(section, burden->key) : NULL;
    int line = entry ? entry->line : section ? section->line : 1;

    if (!line)
        return g_strdup_printf("--set: [%s] %s", clean, burden->key);

    g_autofree char *place = plan_place(plan, index / plan->point_count, line);
    g_autofree char *name = plan_joined_files(plan) ? g_strdup(place) : g_path_get_basename(place);
    g_autofree char *shown = error_text(name);
    return g_strdup_printf("%s: [%s] %s", shown, clean, burden->key);
}

/* Names the variant and sweep point, if there are several. */
static char *run_text(const Plan *plan, uint32_t index)
{
    const char *label = plan->points[index % plan->point_count].label;
    g_autofree char *text = g_strconcat("one run", plan->variant_count > 1 ? " of " : "",
                                        plan->variant_count > 1 ? plan->variants[index / plan->point_count] : "",
                                        *label ? " with " : "", label, NULL);
    return error_text(text);
}

static char *bytes_text(double bytes)
{
    if (bytes < 1e9)
        return g_strdup_printf("%.0f MB", bytes / 1e6);
    return bytes < 1e12 ? g_strdup_printf("%.1f GB", bytes / 1e9) : g_strdup_printf("%.3g TB", bytes / 1e12);
}

static bool check_periods(const Plan *plan, GError **error)
{
    for (uint32_t i = 0; plan->scenarios[i]; i++) {
        Burden period = burden_short_period(plan->scenarios[i]);
        if (period.amount <= EVENTS_MOST)
            continue;

        g_autofree char *place = place_of(plan, i, &period), *run = run_text(plan, i);
        return error_set(error, SIM_ERROR_SCENARIO,
                         "%s: a period below 1 us causes about %.0f billion events in %s; "
                         "check the unit, or add --force to run anyway",
                         place, period.amount / 1e9, run);
    }
    return true;
}

/* Returns the memory of the largest run, and sets *index to its scenario. */
static double largest_run(const Plan *plan, uint32_t *index, Burden *cause)
{
    double most = 0;
    for (uint32_t i = 0; plan->scenarios[i]; i++) {
        Burden own;
        double bytes = burden_memory(plan->scenarios[i], &own);
        if (bytes > most) {
            most = bytes;
            *index = i;
            *cause = own;
        }
    }
    return most;
}

static bool check_memory(const Plan *plan, GError **error)
{
    uint32_t index = 0;
    Burden cause = { 0 };
    double needed = largest_run(plan, &index, &cause), available = (double)machine_process_memory();
    if (needed <= available)
        return true;

    g_autofree char *place = place_of(plan, index, &cause), *run = run_text(plan, index);
    g_autofree char *want = bytes_text(needed), *have = bytes_text(available);
    return error_set(error, SIM_ERROR_MACHINE,
                     "%s: %s needs about %s of memory, but only %s are free%s; %s, or add "
                     "--force to run anyway",
                     place, run, want, have,
                     available < ULIMIT_SHARE * (double)machine_free_memory() ? " under ulimit" : "", cause.remedy);
}

bool budget_check(const Plan *plan, GError **error)
{
    return budget_forced || (check_periods(plan, error) && check_memory(plan, error));
}

unsigned budget_workers(const Plan *plan, unsigned wanted, unsigned threads)
{
    if (plan_first_on_sockets(plan)) /* a run on sockets needs the whole machine */
        return 1;

    double workers = wanted ? wanted : floor((double)machine_cores() / MAX(threads, 1));
    double fit = (double)machine_free_memory() / largest_run(plan, &(uint32_t){ 0 }, &(Burden){ 0 });
    return (unsigned)fmax(1, fmin(workers, fit));
}

void budget_note_ranks(const Plan *plan, int ranks)
{
    if (ranks < 1)
        return;

    double each = largest_run(plan, &(uint32_t){ 0 }, &(Burden){ 0 });
    double available = (double)machine_free_memory();
    if (ranks * each <= available)
        return;

    g_autofree char *want = bytes_text(ranks * each);
    g_autofree char *have = bytes_text(available);
    g_printerr("note: the runs of %d MPI rank%s on %s need about %s of memory, but only %s are free; start fewer ranks "
               "per machine, or request more memory\n",
               ranks, ranks > 1 ? "s" : "", g_get_host_name(), want, have);
}

void budget_announce(const Plan *plan, double runs, unsigned cores)
{
    double sum = 0;
    uint32_t count = 0;
    for (; plan->scenarios[count]; count++)
        sum += world_seconds(plan->scenarios[count]);

    double seconds = runs >= 1 ? runs * sum / count / fmin(cores, runs) : 0;
    if (seconds <= LONG_S)
        return;
    g_autofree char *time = duration_estimate(seconds);
    g_printerr("note: this is expected to take %s.  After Ctrl-C, finished runs are kept; %s.\n", time,
               resume_advice());
}
