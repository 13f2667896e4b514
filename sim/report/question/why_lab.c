/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "report/question/why_lab.h"

#include <math.h>

#include "core/error.h"
#include "world/availability.h"
#include "world/halt.h"

/* ---- one run ---- */

static void lab_run_free(LabRun *run)
{
    world_clear(&run->world, run->ran);
    result_free(run->world.result);
    g_free(run);
}
G_DEFINE_AUTOPTR_CLEANUP_FUNC(LabRun, lab_run_free)

static bool has_room(const Witness *witness, GError **error)
{
    return !witness->exhausted ||
           error_set(error, SIM_ERROR_MACHINE, "there is not enough memory to follow every publication to every node; "
                     "choose one with --publication");
}

static uint64_t seed_of_run(const WhyRun *run) { return random_replication_seed(run->plan->seed, run->replication); }

/* The few misses of one publication seldom show what matters.  So the trials watch all, if these are not too many. */
static void watched_widen(Lab *lab, const World *world)
{
    enum { SIGHTS_MOST = 2000000 };
    if (world->protocol->publishes || (uint64_t)world->publication_count * world->nodes > SIGHTS_MOST) return;
    lab->watched.publication = PUBLICATION_NONE;
    lab->watched.workload = NULL;
}

static LabRun *lab_run(Lab *lab, const Scenario *scenario, Witness *witness, GError **error)
{
    const WhyQuestion *question = lab->question;
    g_autoptr(LabRun) run = g_new0(LabRun, 1);
    World *world = &run->world;
    *world = world_prepared(scenario, seed_of_run(&lab->run), &(Recording){ 0 });
    world->result = result_new();
    world->warmup = lab->warmup;
    world->witness = witness;
    if (!world_set_up(world, error)) return NULL;
    if (question->node != NODE_NONE && question->node >= world->nodes)
        return error_set(error, SIM_ERROR_RANGE, "--node %u: there is no such node; use 0 to %u", question->node,
                         world->nodes - 1), NULL;
    if (!witness->real) watched_widen(lab, world);
    if (world->publication_count) (void)witness_watched(world, world->publication_count - 1);
    if (!has_room(witness, error)) return NULL;
    run->ran = true;
    witness_run(world);
    if (question->ran) question->ran(question->data);
    return halt_check(world, error) && has_room(witness, error) ? g_steal_pointer(&run) : NULL;
}

/* ---- a run without some disturbances ---- */

/* A check of the scenario may derive other values from a capacity, so the scenario is read again. */
static bool capacities_lift(const Lab *lab, LabSet removed, ChangedScenario **changed, GError **error)
{
    g_autoptr(GArray) lifts = g_array_new(FALSE, FALSE, sizeof(KeyChange));
    for (guint i = 0; i < lab->leads->len; i++) {
        const Lead *lead = lab_lead(lab, (int)i);
        KeyChange lift = { lead->lift.section, lead->lift.key, *lead->amount ? lead->amount : lead->lift.value };
        if (lead->bit & removed && lead->public.capacity) g_array_append_val(lifts, lift);
    }
    return !lifts->len || (*changed = scenario_changed(lab->run.plan, lab->run.variant, lab->run.point,
                                                       &g_array_index(lifts, KeyChange, 0), lifts->len, error));
}

/* Changes a copy of a scenario.  `rules` has room for its [link] sections, and `kept` is empty. */
static void leads_remove(const Lab *lab, LabSet removed, Scenario *scenario, LinkRule *rules, GPtrArray *kept)
{
    scenario->failures = kept;
    for (guint i = 0; i < lab->leads->len; i++) {
        const Lead *lead = lab_lead(lab, (int)i);
        if (lead->failure && !(lead->bit & removed)) g_ptr_array_add(kept, (Part *)lead->failure);
        if (!(lead->bit & removed)) continue;
        if (g_str_equal(lead->public.name, BLAMABLE_JOIN))
            scenario->overlay_settings.join = (Distribution){ .kind = LAW_CONSTANT };
        if (!g_str_equal(lead->public.name, BLAMABLE_LOSS)) continue;
        for (uint32_t k = 0; k < scenario->network.link_count; k++)
            rules[k] = scenario->network.links[k], rules[k].loss = (Loss){ 0 };
        scenario->network.links = rules;
        scenario->network.loss = (Loss){ 0 };
    }
}

Witness *lab_watch(Lab *lab, LabSet removed, const NodeId *follows, GError **error)
{
    g_autoptr(ChangedScenario) changed = NULL;
    if (!capacities_lift(lab, removed, &changed, error)) return NULL;
    Scenario scenario = changed ? *changed->scenario : *lab->scenario;
    g_autoptr(GPtrArray) kept = g_ptr_array_new();
    g_autofree LinkRule *rules = g_new(LinkRule, scenario.network.link_count + 1);
    leads_remove(lab, removed, &scenario, rules, kept);
    g_autoptr(Witness) witness = witness_new(&lab->watched, &lab->real->world, lab->memory);
    witness->follows = follows;
    LabRun *run = lab_run(lab, &scenario, witness, error);
    if (!run) return g_prefix_error(error, "in the run with fewer disturbances: "), NULL;
    lab_run_free(run);
    return g_steal_pointer(&witness);
}

static WhyTrial *trial_add(Lab *lab, LabSet removed)
{
    WhyTrial *trial = g_new(WhyTrial, 1);
    *trial = (WhyTrial){ .removed = removed, .missed = g_new0(uint64_t, lab_words(lab)) };
    g_ptr_array_add(lab->trials, trial);
    return trial;
}

/* A publication that the protocol does not create in the trial is missed by no node. */
static void misses_count(const Lab *lab, WhyTrial *trial)
{
    const World *world = &lab->real->world;
    for (uint32_t i = 0; i < world->publication_count; i++) {
        const Watched *twin = lab->rows[i] ? witness_twin(trial->witness, i) : NULL;
        for (uint32_t w = 0; twin && w < world->words; w++) {
            size_t at = lab_row(lab, i) + w;
            trial->missed[at] = lab->expected[at] & ~twin->got[w];
            trial->count += (uint64_t)__builtin_popcountll(trial->missed[at]);
        }
    }
}

WhyTrial *lab_trial(Lab *lab, LabSet removed, GError **error)
{
    for (guint i = 0; i < lab->trials->len; i++)
        if (((WhyTrial *)lab->trials->pdata[i])->removed == removed) return lab->trials->pdata[i];
    Witness *witness = lab_watch(lab, removed, NULL, error);
    if (!witness) return NULL;
    WhyTrial *trial = trial_add(lab, removed);
    trial->witness = witness;
    misses_count(lab, trial);
    uint64_t bytes = lab->memory - witness->memory;
    if (bytes <= lab->room) lab->room -= bytes;
    else if (removed != lab->all) g_clear_pointer(&trial->witness, witness_free);
    return trial;
}

const WhyTrial *lab_paths(Lab *lab, LabSet removed, GError **error)
{
    WhyTrial *trial = lab_trial(lab, removed, error);
    if (trial && !trial->witness) trial->witness = lab_watch(lab, removed, NULL, error);
    return trial && trial->witness ? trial : NULL;
}

bool lab_is_asked(const Lab *lab, uint32_t publication)
{
    const World *world = &lab->real->world;
    const PublicationState *state = &world->publications[publication];
    const WhyQuestion *question = lab->question;
    if (!lab->rows[publication]) return false;
    if (question->workload && !g_str_equal(question->workload, publication_origin(world, state))) return false;
    return question->publication == PUBLICATION_NONE || question->publication == state->public.number;
}

uint64_t lab_asked_misses(const Lab *lab, const WhyTrial *trial)
{
    uint64_t count = 0;
    for (uint32_t i = 0; i < lab->real->world.publication_count; i++)
        for (uint32_t w = 0, words = lab_is_asked(lab, i) ? lab->real->world.words : 0; w < words; w++)
            count += (uint64_t)__builtin_popcountll(trial->missed[lab_row(lab, i) + w]);
    return count;
}

/* ---- the real run ---- */

static bool warmup_find(Lab *lab, GError **error)
{
    lab->warmup = lab->scenario->settings.warmup;
    if (lab->warmup != WARMUP_AUTO) return true;
    g_autoptr(RunResult) result = world_run(lab->scenario, seed_of_run(&lab->run), &(Recording){ 0 }, error);
    if (result) lab->warmup = (SimTime)llround(fmax(result_metric(result, "warmup_s"), 0) * 1e9);
    return result != NULL;
}

static void real_read(Lab *lab)
{
    const World *world = &lab->real->world;
    lab->rows = g_new0(uint32_t, world->publication_count + 1);
    for (uint32_t i = 0; i < world->publication_count; i++)
        if (witness_watched(world, i)->delivered && !world->publications[i].skipped) lab->rows[i] = ++lab->row_count;
    lab->expected = g_new0(uint64_t, lab_words(lab));
    WhyTrial *real = trial_add(lab, 0);
    for (uint32_t i = 0; i < world->publication_count; i++) {
        const Publication *public = &world->publications[i].public;
        const uint64_t *members = world->groups[public->group].is_member;
        const SimTime *delivered = witness_watched(world, i)->delivered;
        for (NodeId v = 0; lab->rows[i] && v < world->nodes; v++) {
            if (v == public->source || (members && !bit_get(members, v)) || !up_at(world, v, public->published))
                continue;
            bit_set(lab->expected + lab_row(lab, i), v);
            if (delivered[v] < 0) bit_set(real->missed + lab_row(lab, i), v), real->count++;
        }
    }
}

static void trial_free(gpointer data)
{
    WhyTrial *trial = data;
    g_clear_pointer(&trial->witness, witness_free);
    g_free(trial->missed);
    g_free(trial);
}

static void lead_clear(gpointer lead) { g_free(((Lead *)lead)->public.name); }

Lab *lab_new(const WhyRun *run, const WhyQuestion *question, uint64_t memory, GError **error)
{
    enum { ROOM_MOST = 256 << 20 };
    g_autoptr(Lab) lab = g_new(Lab, 1);
    *lab = (Lab){ .run = *run, .question = question, .watched = *question,
                  .memory = memory / 3, .room = MIN(memory / 16, ROOM_MOST),
                  .scenario = run->plan->scenarios[run->variant * run->plan->point_count + run->point],
                  .trials = g_ptr_array_new_with_free_func(trial_free),
                  .leads = g_array_new(FALSE, FALSE, sizeof(Lead)), .order = g_array_new(FALSE, FALSE, sizeof(int)) };
    g_array_set_clear_func(lab->leads, lead_clear);
    if (!warmup_find(lab, error)) return NULL;
    Witness *witness = witness_new(&lab->watched, NULL, lab->memory);
    if (!(lab->real = lab_run(lab, lab->scenario, witness, error))) return witness_free(witness), NULL;
    real_read(lab);
    leads_list(lab);
    return g_steal_pointer(&lab);
}

void lab_free(Lab *lab)
{
    Witness *witness = lab->real ? lab->real->world.witness : NULL;
    g_clear_pointer(&lab->real, lab_run_free);
    g_clear_pointer(&witness, witness_free);
    g_ptr_array_unref(lab->trials);
    g_array_unref(lab->leads);
    g_array_unref(lab->order);
    g_free(lab->rows);
    g_free(lab->expected);
    g_free(lab->suspects);
    g_free(lab);
}
