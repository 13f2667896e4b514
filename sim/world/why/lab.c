/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/why/lab.h"

#include <math.h>

#include "core/error.h"
#include "registry/quiet.h"
#include "world/availability.h"
#include "world/halt.h"
#include "world/load/overload.h"
#include "world/why/timing.h"

/* ---- one run ---- */

void lab_run_free(LabRun *run)
{
    world_clear(&run->world, run->ran);
    result_free(run->result);
    g_free(run);
}
G_DEFINE_AUTOPTR_CLEANUP_FUNC(LabRun, lab_run_free)

static bool memory_check(const Witness *witness, GError **error)
{
    return !witness->exhausted || error_set(error, SIM_ERROR_MACHINE,
                                            "there is not enough memory to follow every publication to every node; "
                                            "choose one with --publication");
}

static uint64_t seed_of_run(const WhyRun *run)
{
    return random_replication_seed(run->plan->seed, run->replication);
}

/* The few misses of one publication seldom show what matters.  So the trials watch all, if these are not too many. */
static void watched_widen(Lab *lab, const World *world)
{
    enum { SIGHTS_MAX = 2000000 };
    if (world->protocol->publishes || (uint64_t)world->publication_count * world->nodes > SIGHTS_MAX)
        return;
    lab->watched.publication = PUBLICATION_NONE;
    lab->watched.workload = NULL;
}

LabRun *lab_run(Lab *lab, const Scenario *scenario, const Recording *recording, Witness *witness, GError **error)
{
    const WhyQuestion *question = lab->question;
    g_autoptr(LabRun) run = g_new0(LabRun, 1);
    World *world = &run->world;
    *world = world_prepared(scenario, seed_of_run(&lab->run), recording);
    world->result = run->result = result_new();
    world->warmup = lab->warmup;
    world->witness = witness;

    if (!world_set_up(world, error))
        return NULL;
    if (question->node != NODE_NONE && question->node >= world->nodes) {
        error_set(error, SIM_ERROR_RANGE, "--node %u: there is no such node; use 0 to %u", question->node,
                  world->nodes - 1);
        return NULL;
    }

    if (!witness->real)
        watched_widen(lab, world);
    if (world->publication_count)
        (void)witness_watched(world, world->publication_count - 1);
    if (!memory_check(witness, error))
        return NULL;

    run->ran = true;
    if (!witness_run(world, error) || !halt_check(world, error) || !memory_check(witness, error))
        return NULL;
    return g_steal_pointer(&run);
}

/* ---- the list of trials ---- */

WhyTrial *lab_add(Lab *lab, SuspectSet removed)
{
    WhyTrial *trial = g_new(WhyTrial, 1);
    *trial = (WhyTrial){ .removed = removed,
                         .missed = g_new0(uint64_t, lab_words(lab)),
                         .late = g_new0(uint64_t, lab_words(lab)),
                         .copies = g_array_new(FALSE, FALSE, sizeof(ListedCopy)) };
    g_ptr_array_add(lab->trials, trial);
    return trial;
}

WhyTrial *lab_known(const Lab *lab, SuspectSet removed)
{
    for (guint i = 0; i < lab->trials->len; i++)
        if (((WhyTrial *)lab->trials->pdata[i])->removed == removed)
            return lab->trials->pdata[i];
    return NULL;
}

void lab_note_untried(Lab *lab, SuspectSet removed, SimTime stopped)
{
    g_autoptr(GStrvBuilder) names = g_strv_builder_new();
    for (int i = 0; i < (int)lab->suspects->len; i++)
        if (lab_suspect(lab, i)->bit & removed)
            g_strv_builder_add(names, lab_suspect(lab, i)->name);

    Untried untried = { g_strv_builder_end(names), stopped };
    g_array_append_val(lab->untried, untried);
}

bool lab_is_asked(const Lab *lab, uint32_t publication)
{
    const World *world = &lab->real->world;
    const PublicationState *state = &world->publications[publication];
    const WhyQuestion *question = lab->question;
    if (!lab->rows[publication])
        return false;
    if (question->workload && !g_str_equal(question->workload, publication_origin(world, state)))
        return false;
    return question->publication == PUBLICATION_NONE || question->publication == state->public.number;
}

uint64_t lab_asked(const Lab *lab, const uint64_t *bits)
{
    uint64_t count = 0;
    for (uint32_t i = 0; i < lab->real->world.publication_count; i++)
        for (uint32_t w = 0, words = lab_is_asked(lab, i) ? lab->real->world.words : 0; w < words; w++)
            count += (uint64_t)__builtin_popcountll(bits[lab_row(lab, i) + w]);
    return count;
}

/* ---- the real run ---- */

static bool warmup_find(Lab *lab, GError **error)
{
    lab->warmup = lab->scenario->settings.warmup;
    if (lab->warmup != WARMUP_AUTO)
        return true;

    g_auto(Quiet) quiet = quiet_begin(true);
    g_autoptr(RunResult) result = world_run(lab->scenario, seed_of_run(&lab->run), &(Recording){ 0 }, error);
    if (result)
        lab->warmup = (SimTime)llround(fmax(result_metric(result, "warmup_s"), 0) * 1e9);
    return result != NULL;
}

/* Finds the expected deliveries, and adds the real run as the first trial. */
static void real_read(Lab *lab)
{
    g_assert(lab->trials->len == 0);

    const World *world = &lab->real->world;
    lab->rows = g_new0(uint32_t, world->publication_count + 1);
    for (uint32_t i = 0; i < world->publication_count; i++)
        if (witness_watched(world, i)->delivered && !world->publications[i].skipped)
            lab->rows[i] = ++lab->row_count;

    lab->expected = g_new0(uint64_t, lab_words(lab));
    WhyTrial *real = lab_add(lab, 0);
    SimTime deadline = world->scenario->settings.deadline;
    for (uint32_t i = 0; i < world->publication_count; i++) {
        const Publication *public = &world->publications[i].public;
        const uint64_t *members = world->groups[public->group].is_member;
        const SimTime *delivered = witness_watched(world, i)->delivered;
        for (NodeId v = 0; lab->rows[i] && v < world->nodes; v++) {
            if (v == public->source || (members && !bit_get(members, v)) || !up_at(world, v, public->published))
                continue;

            bit_set(lab->expected + lab_row(lab, i), v);
            if (delivered[v] < 0) {
                bit_set(real->missed + lab_row(lab, i), v);
                real->count++;
            } else if (deadline >= 0 && delivered[v] - public->published > deadline)
                bit_set(real->late + lab_row(lab, i), v);
        }
    }
}

static void trial_free(gpointer data)
{
    WhyTrial *trial = data;
    g_clear_pointer(&trial->findings, g_byte_array_unref);
    g_array_unref(trial->copies);
    g_free(trial->paths);
    g_free(trial->missed);
    g_free(trial->late);
    g_free(trial);
}

static void untried_clear(gpointer untried)
{
    g_strfreev(((Untried *)untried)->without);
}

Lab *lab_new(const WhyRun *run, const WhyQuestion *question, uint64_t memory, GError **error)
{
    enum { PATH_MEMORY_MAX = 128 << 20 };
    g_autoptr(Lab) lab = g_new(Lab, 1);
    *lab = (Lab){ .run = *run,
                  .question = question,
                  .watched = *question,
                  .memory = memory / 3,
                  .path_memory = MIN(memory / 16, PATH_MEMORY_MAX),
                  .scenario = run->plan->scenarios[run->variant * run->plan->point_count + run->point],
                  .trials = g_ptr_array_new_with_free_func(trial_free),
                  .untried = g_array_new(FALSE, FALSE, sizeof(Untried)),
                  .suspects = suspect_array_new(),
                  .order = g_array_new(FALSE, FALSE, sizeof(int)) };
    g_array_set_clear_func(lab->untried, untried_clear);

    if (!warmup_find(lab, error))
        return NULL;

    Witness *witness = witness_new(&lab->watched, NULL, lab->memory);
    if (!question->each || lab->scenario->settings.deadline >= 0)
        witness->timing = timing_new(lab->memory / 2);
    lab->real = lab_run(lab, lab->scenario, &(Recording){ 0 }, witness, error);
    if (!lab->real) {
        witness_free(witness);
        return NULL;
    }

    real_read(lab);
    overload_judge(&lab->real->world);
    if (witness->stopped >= 0)
        lab_note_untried(lab, 0, witness->stopped);
    return g_steal_pointer(&lab);
}

void lab_free(Lab *lab)
{
    Witness *witness = lab->real ? lab->real->world.witness : NULL;
    g_clear_pointer(&lab->real, lab_run_free);
    g_clear_pointer(&witness, witness_free);
    g_ptr_array_unref(lab->trials);
    g_array_unref(lab->untried);
    g_array_unref(lab->suspects);
    g_array_unref(lab->order);
    g_free(lab->rows);
    g_free(lab->expected);
    g_free(lab->judged);
    g_free(lab);
}
