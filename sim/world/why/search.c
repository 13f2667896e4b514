/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lists the suspects of a run, and judges by ablation which of them matter: the run is repeated without each suspect,
 * with each alone, and with none.  McNemar's test compares the misses of two runs. */
#include <math.h>

#include "core/condition.h"
#include "core/error.h"
#include "scenario/edit.h"
#include "scenario/effect/effects.h"
#include "scenario/sets/sets.h"
#include "world/why/lab.h"

enum { TRIED_MAX = 48 }; /* leaves bits of a SuspectSet for capacities */

/* Each suspect needs a run without it and a run with it alone.  A few more runs are needed in any case. */
enum { RUNS_PER_SUSPECT = 2, RUNS_FIXED = 4 };

/* The estimated CPU time for all trials, and the number of suspects that are tried however long that takes. */
enum { COMMAND_SECONDS = 60, COMMAND_SUSPECTS_MIN = 6, PAGE_SECONDS = 2, PAGE_SUSPECTS_MIN = 3 };

#define CRITICAL_Z 2 /* standard deviations; chance exceeds them in about 2 % of the comparisons */

/* ---- failures, loss and joins ---- */

static Suspect *suspect_add(Lab *lab, int cause, Edit removal)
{
    char *name = suspect_name(&removal);
    const Suspects *witnessed = lab->real->world.witness->suspects;
    int found = suspect_find(witnessed, name);
    Suspect suspect = found == SUSPECT_NONE ? (Suspect){ .cause = cause } : *suspect_at(witnessed, found);

    suspect.name = name;
    suspect.title = suspect_title(&removal);
    suspect.removal = g_array_new(FALSE, FALSE, sizeof(Edit));
    suspect.tried = true;
    suspect.place = PLACE_HARMLESS;
    g_array_append_val(suspect.removal, removal);
    g_array_append_val(lab->suspects, suspect);
    return lab_suspect(lab, (int)lab->suspects->len - 1);
}

static void losses_add(Lab *lab)
{
    const NetworkSettings *network = &lab->scenario->network;
    if (loss_any(&network->loss))
        (void)suspect_add(lab, DROP_LOSS, suspect_lossless(NULL));

    for (uint32_t i = 0; i < network->link_count; i++)
        if (loss_any(&network->links[i].loss))
            (void)suspect_add(lab, DROP_LOSS, suspect_lossless(&network->links[i]));
}

/* True if a node joins after the first publication that is looked at. */
static bool joins_late(const Lab *lab)
{
    const World *world = &lab->real->world;
    const Suspects *suspects = world->witness->suspects;
    int join = suspect_find(suspects, SUSPECT_JOIN);

    SimTime first = SIM_NEVER;
    for (uint32_t i = 0; i < world->publication_count; i++)
        if (lab->rows[i])
            first = MIN(first, world->publications[i].public.published);

    for (guint i = 0; i < suspects->downtimes->len; i++) {
        const Downtime *down = &g_array_index(suspects->downtimes, Downtime, i);
        if (down->by == join && down->end > first)
            return true;
    }
    return false;
}

static gint by_drops(gconstpointer a, gconstpointer b)
{
    const Suspect *x = *(Suspect *const *)a, *y = *(Suspect *const *)b;
    return (x->drops < y->drops) - (x->drops > y->drops);
}

/* If there are too many to try each, those that dropped the fewest messages share the last bit. */
static void suspect_bits_assign(Lab *lab)
{
    double seconds = lab->question->patient ? COMMAND_SECONDS : PAGE_SECONDS;
    double minimum = lab->question->patient ? COMMAND_SUSPECTS_MIN : PAGE_SUSPECTS_MIN;
    double affordable = (seconds / world_seconds(lab->scenario) - RUNS_FIXED) / RUNS_PER_SUSPECT;
    guint maximum = (guint)fmin(fmax(affordable, minimum), TRIED_MAX);

    g_autoptr(GPtrArray) sorted = g_ptr_array_new();
    for (guint i = 0; i < lab->suspects->len; i++)
        g_ptr_array_add(sorted, lab_suspect(lab, (int)i));
    g_ptr_array_sort(sorted, by_drops);

    for (guint i = 0; i < sorted->len; i++) {
        Suspect *suspect = sorted->pdata[i];
        suspect->tried = sorted->len <= maximum || i + 1 < maximum;
        suspect->bit = (SuspectSet)1 << MIN(i, maximum - 1);
        lab->all |= suspect->bit;
    }
}

void lab_list_suspects(Lab *lab)
{
    const Scenario *scenario = lab->scenario;
    for (guint i = 0; i < scenario->failures->len; i++) {
        const Part *failure = scenario->failures->pdata[i];
        Suspect *suspect = suspect_add(lab, CAUSE_OTHER, (Edit){ .section = "failure", .name = failure->name });
        suspect->kind = failure->variant->name;
        if (suspect->cause == CAUSE_OTHER && part_has_trait(scenario, failure, TRAIT_HITS_LINKS))
            suspect->cause = DROP_LINK_CUT;
    }

    losses_add(lab);
    if (joins_late(lab))
        (void)suspect_add(lab, DROP_NODE_DOWN, (Edit){ "overlay", NULL, "join", "0 s", false });
    suspect_bits_assign(lab);
}

/* ---- comparing trials ---- */

/* One-sided McNemar test.  Other random choices change deliveries in both directions, so a change in only one
 * counts. */
static bool is_significant(uint64_t added, uint64_t removed)
{
    return (added && !removed) || (double)added - (double)removed > CRITICAL_Z * sqrt((double)(added + removed));
}

/* Returns how many more deliveries are late in `these` than in `those`; 0 if this may be chance.  What one of the two
 * never delivers does not count. */
static uint64_t more_late(const Lab *lab, const WhyTrial *these, const WhyTrial *those)
{
    if (these->too_large || those->too_large)
        return 0;

    uint64_t added = 0, removed = 0;
    for (size_t i = 0; i < lab_words(lab); i++) {
        added += (uint64_t)__builtin_popcountll(these->late[i] & ~those->late[i] & ~those->missed[i]);
        removed += (uint64_t)__builtin_popcountll(those->late[i] & ~these->late[i] & ~these->missed[i]);
    }
    return is_significant(added, removed) ? added - removed : 0;
}

/* True if `these` misses are more than `those`, and not only the result of other random choices. */
static bool has_more_misses(const Lab *lab, const WhyTrial *these, const WhyTrial *those)
{
    if (these->too_large || those->too_large)
        return false;

    uint64_t added = 0, removed = 0;
    for (size_t i = 0; i < lab_words(lab); i++) {
        added += (uint64_t)__builtin_popcountll(these->missed[i] & ~those->missed[i]);
        removed += (uint64_t)__builtin_popcountll(those->missed[i] & ~these->missed[i]);
    }
    return is_significant(added, removed);
}

/* True if a delivery that is missing in `before` arrives in time in `after`. */
static bool saves_any(const Lab *lab, const WhyTrial *before, const WhyTrial *after)
{
    for (size_t i = 0; i < lab_words(lab); i++)
        if (before->missed[i] & ~after->missed[i] & ~after->late[i])
            return true;
    return false;
}

/* ---- capacities ---- */

/* Returns the value of a key; infinity if it has none, and NaN if it is no plain number. */
static double amount_of(const Param *param, const void *field)
{
    switch (param->type) {
    case PARAM_COUNT:
        return *(const uint32_t *)field == PARAM_NO_COUNT ? INFINITY : *(const uint32_t *)field * 1.0;
    case PARAM_WHOLE:
    case PARAM_SIZE:
        return *(const uint64_t *)field == UINT64_MAX ? INFINITY : (double)*(const uint64_t *)field;
    case PARAM_DURATION:
        return *(const SimTime *)field < 0 ? INFINITY : (double)*(const SimTime *)field;
    default:
        return NAN;
    }
}

/* True if a capacity applies, and is not yet as large as `lift`.  A lift of 0 stands for no limit. */
static bool can_lift(const Subject *subject, const Param *param, const char *lift)
{
    Setting setting = subject_setting(subject, param->name);
    if (setting.param != param)
        return false;
    for (unsigned i = 0; key_condition(param, i); i++)
        if (!condition_holds(subject, key_condition(param, i)))
            return false;

    double now = amount_of(param, setting.field);
    if (isnan(now))
        return true;

    uint64_t field = 0;
    Param alone = *param;
    alone.offset = 0;
    if (!param_read(&alone, lift, ".", &field, NULL))
        return false;
    double lifted = amount_of(param, &field);
    return lifted == 0 ? now != 0 : now < lifted;
}

/* The same if the capacity can be lifted for some set of nodes.  Sets subject->part to its configuration. */
static bool can_lift_somewhere(Subject *subject, const Param *param, const char *lift)
{
    if (subject->params == network_params && key_is(param, KEY_MAY_DIFFER) && param->type == PARAM_COUNT) {
        const uint32_t *count;
        for (guint i = 0; (count = scenario_link_value(subject->scenario, param->offset, i)); i++)
            if (*count != PARAM_NO_COUNT)
                return true;
    }
    if (subject->part != &subject->scenario->protocol)
        return can_lift(subject, param, lift);
    for (guint i = 0; (subject->part = scenario_protocol_part(subject->scenario, i)); i++)
        if (can_lift(subject, param, lift))
            return true;
    return false;
}

/* Sets *halves if the run without `removed` loses more than half of its misses when `bit` is removed, too.  A scenario
 * that is not valid with this value loses none. */
static bool lift_halves(Lab *lab, SuspectSet removed, SuspectSet bit, bool *halves, GError **error)
{
    const WhyTrial *with = lab_trial(lab, removed, error);
    if (!with || !with->count)
        return with != NULL;

    g_autoptr(GError) problem = NULL;
    const WhyTrial *lifted = lab_trial(lab, removed | bit, &problem);
    if (g_error_matches(problem, SIM_ERROR, SIM_ERROR_INTERRUPTED) ||
        g_error_matches(problem, SIM_ERROR, SIM_ERROR_MACHINE)) {
        g_propagate_error(error, g_steal_pointer(&problem));
        return false;
    }

    *halves = lifted && 2 * lifted->count < with->count && has_more_misses(lab, with, lifted);
    return true;
}

/* A capacity was reached if it dropped a message.  A store drops none, so for other capacities a trial decides: first
 * without the other suspects, then with them.  One that was not reached keeps its bit, because trials have it. */
static bool capacity_try(Lab *lab, Edit lift, SuspectSet *bit, GError **error)
{
    g_assert(*bit != 0);

    Suspect *suspect = suspect_add(lab, CAUSE_LIMIT, lift);
    suspect->capacity = true;
    suspect->bit = *bit;
    *bit <<= 1;

    bool reached = suspect->drops > 0;
    if (!reached && !lift_halves(lab, lab->all, suspect->bit, &reached, error))
        return false;
    if (!reached && !lift_halves(lab, 0, suspect->bit, &reached, error))
        return false;

    if (reached)
        lab->all |= suspect->bit;
    else
        g_array_set_size(lab->suspects, lab->suspects->len - 1);
    return true;
}

/* A huge store can do harm itself if bandwidth is limited, because maps of its content become large.  So a second try
 * gives it only room for all publications and packets of the run. */
static bool key_try(Lab *lab, Subject subject, const Param *param, const char *section, SuspectSet *bit, GError **error)
{
    const World *world = &lab->real->world;
    Edit lift = { section, NULL, param->name, key_fact_value(param, KEY_CAPACITY), .in_sets = true };
    guint before = lab->suspects->len;
    if (!lift.value || !can_lift_somewhere(&subject, param, lift.value))
        return true;

    if (!capacity_try(lab, lift, bit, error))
        return false;

    if (lab->suspects->len > before || !*bit || !world->access || param->type != PARAM_COUNT)
        return true;
    double now = amount_of(param, subject_setting(&subject, param->name).field), all = world->publication_count;
    if (all <= now || all >= g_ascii_strtod(lift.value, NULL))
        return true;

    g_autofree char *room = g_strdup_printf("%u", world->publication_count);
    lift.value = g_intern_string(room);
    return capacity_try(lab, lift, bit, error);
}

static bool capacities_add(Lab *lab, GError **error)
{
    static const char *const sections[] = { "network", "overlay", "protocol" };
    SuspectSet bit = (SuspectSet)1 << TRIED_MAX;
    for (size_t s = 0; s < G_N_ELEMENTS(sections); s++) {
        Subject subject;
        if (!subject_unnamed(lab->scenario, sections[s], &subject))
            continue;

        const Param *const tables[] = { subject.params, subject.part ? subject.part->variant->params : NULL };
        for (size_t t = 0; t < G_N_ELEMENTS(tables); t++)
            for (const Param *param = tables[t]; param && param->type && bit; param++)
                if (!key_try(lab, subject, param, sections[s], &bit, error))
                    return false;
    }
    return true;
}

/* ---- which suspects matter ---- */

/* If a trial is too large, only the copies that the suspect has dropped can tell. */
static void suspect_judge(const Lab *lab, Suspect *suspect, const WhyTrial *none)
{
    const WhyTrial *real = lab_real_trial(lab), *without = lab_known(lab, suspect->bit);
    const WhyTrial *alone = lab_known(lab, lab->all & ~suspect->bit);
    g_assert(without && alone && none); /* trials_prepare() has run them */

    suspect->too_large = without->too_large || alone->too_large || none->too_large;
    suspect->without = lab_asked_misses(lab, without);
    suspect->alone = lab_asked_misses(lab, alone);

    suspect->matters = has_more_misses(lab, alone, none) || has_more_misses(lab, real, without) ||
                       (suspect->too_large && suspect->drops);
    suspect->masked =
        suspect->matters && !suspect->too_large && !saves_any(lab, real, without) && !saves_any(lab, alone, none);
    suspect->delays = MAX(more_late(lab, real, without), more_late(lab, alone, none));
    suspect->strength = (int64_t)(alone->count - none->count + real->count - without->count);
}

/* Some suspects do harm only together, and stand in for each other, as two cuts on each side of a ring.  Then none
 * matters alone or added to the others.  While most misses are left unexplained, this finds a smallest harmful set. */
static bool joint_causes_find(Lab *lab, const WhyTrial *none, GError **error)
{
    for (;;) {
        SuspectSet removed = 0;
        for (int i = 0; i < (int)lab->suspects->len; i++)
            if (lab_suspect(lab, i)->matters)
                removed |= lab_suspect(lab, i)->bit;

        const WhyTrial *left = lab_trial(lab, removed, error);
        if (!left)
            return false;
        if (2 * left->count < 2 * none->count + lab_real_trial(lab)->count || !has_more_misses(lab, left, none))
            return true;

        /* Backward elimination: remove each suspect without which more than half of the harm remains. */
        int64_t harm = (int64_t)(left->count - none->count);
        for (int i = (int)lab->suspects->len; i-- > 0;) {
            const WhyTrial *fewer = lab_trial(lab, removed | lab_suspect(lab, i)->bit, error);
            if (!fewer)
                return false;
            if (!fewer->too_large && 2 * (int64_t)(fewer->count - none->count) > harm)
                removed = fewer->removed;
        }

        for (int i = 0; i < (int)lab->suspects->len; i++) {
            Suspect *suspect = lab_suspect(lab, i);
            if (suspect->bit & removed)
                continue;
            suspect->matters = true;
            suspect->strength = harm;
        }
    }
}

static gint by_strength(gconstpointer a, gconstpointer b, gpointer lab)
{
    const Suspect *x = lab_suspect(lab, *(const int *)a), *y = lab_suspect(lab, *(const int *)b);
    if (x->strength != y->strength)
        return x->strength > y->strength ? -1 : 1;
    return x->bit == y->bit ? by_drops(&x, &y) : 0;
}

/* Ranks the suspects that matter, and sets Lab.references.  A major suspect is at least half as strong as the first. */
static bool references_find(Lab *lab, GError **error)
{
    SuspectSet major = 0, matter = 0;
    g_array_sort_with_data(lab->order, by_strength, lab);
    for (guint i = 0; i < lab->order->len; i++) {
        Suspect *suspect = lab_suspect(lab, g_array_index(lab->order, int, i));
        suspect->place = i;
        matter |= suspect->bit;
        const Suspect *strongest = lab_suspect(lab, g_array_index(lab->order, int, 0));
        if (!i || 2 * suspect->strength >= strongest->strength)
            major |= suspect->bit;
    }

    lab->anyway = lab_real_trial(lab);
    if (!matter)
        return true;

    lab->references[0] = lab_paths(lab, major, error);
    if (!lab->references[0])
        return false;
    lab->references[1] = lab_paths(lab, matter, error);
    lab->anyway = lab->references[1];
    return lab->anyway != NULL;
}

/* Does the runs without all suspects, without each, and with each alone. */
static bool trials_prepare(Lab *lab, GError **error)
{
    g_autofree SuspectSet *sets = g_new(SuspectSet, 2 * lab->suspects->len + 1);
    size_t count = 0;
    sets[count++] = lab->all;
    for (int i = 0; i < (int)lab->suspects->len; i++) {
        sets[count++] = lab_suspect(lab, i)->bit;
        sets[count++] = lab->all & ~lab_suspect(lab, i)->bit;
    }
    return lab_prepare(lab, sets, count, error);
}

bool lab_try(Lab *lab, GError **error)
{
    const Suspects *witnessed = lab->real->world.witness->suspects;
    if (!capacities_add(lab, error) || !trials_prepare(lab, error))
        return false;

    const WhyTrial *none = lab_known(lab, lab->all);
    lab->undisturbed = none->too_large ? UINT64_MAX : lab_asked_misses(lab, none);

    lab->judged = g_new(int, witnessed->list->len + 1);
    for (guint i = 0; i < witnessed->list->len; i++)
        lab->judged[i] = SUSPECT_NONE;
    for (int i = 0; i < (int)lab->suspects->len; i++) {
        int found = suspect_find(witnessed, lab_suspect(lab, i)->name);
        if (found != SUSPECT_NONE)
            lab->judged[found] = i;
        suspect_judge(lab, lab_suspect(lab, i), none);
    }

    if (!joint_causes_find(lab, none, error))
        return false;
    for (int i = 0; i < (int)lab->suspects->len; i++)
        if (lab_suspect(lab, i)->matters)
            g_array_append_val(lab->order, i);
    return references_find(lab, error);
}

/* ---- the results ---- */

int lab_suspect_of(const Lab *lab, int witnessed)
{
    return lab->judged && witnessed != SUSPECT_NONE ? lab->judged[witnessed] : SUSPECT_NONE;
}

uint32_t lab_place(const Lab *lab, int suspect)
{
    return suspect == SUSPECT_NONE ? PLACE_HARMLESS : lab_suspect(lab, suspect)->place;
}

int lab_only_suspect(const Lab *lab, SuspectSet set)
{
    for (int i = 0; i < (int)lab->suspects->len; i++)
        if (lab_suspect(lab, i)->bit == set && lab_suspect(lab, i)->tried)
            return i;
    return SUSPECT_NONE;
}

const WhyTrial *lab_reference(const Lab *lab, uint32_t about, NodeId node)
{
    for (int r = 0; r < LAB_REFERENCES && lab->references[r]; r++) {
        const Reception *receptions = trial_receptions(lab->references[r], about);
        if (receptions && receptions[node].time >= 0)
            return lab->references[r];
    }
    return NULL;
}

static bool is_late_in(const Lab *lab, SuspectSet removed, uint32_t publication, NodeId node)
{
    return bit_get(lab_known(lab, removed)->late + lab_row(lab, publication), node);
}

static bool is_in_time(const Lab *lab, SuspectSet removed, uint32_t publication, NodeId node)
{
    return !is_late_in(lab, removed, publication, node) && !lab_misses(lab, lab_known(lab, removed), publication, node);
}

int lab_delay_cause(const Lab *lab, uint32_t publication, NodeId node)
{
    int found = SUSPECT_NONE;
    for (int i = 0; lab->judged && i < (int)lab->suspects->len; i++) {
        const Suspect *suspect = lab_suspect(lab, i);
        if (suspect->delays <= (found == SUSPECT_NONE ? 0 : lab_suspect(lab, found)->delays))
            continue;

        bool suffices = is_in_time(lab, lab->all, publication, node) &&
                        is_late_in(lab, lab->all & ~suspect->bit, publication, node);
        if (suffices || is_in_time(lab, suspect->bit, publication, node))
            found = i;
    }
    return found;
}

int lab_miss_cause(const Lab *lab, uint32_t publication, NodeId node)
{
    for (guint i = 0; i < lab->order->len; i++) {
        int suspect = g_array_index(lab->order, int, i);
        if (!lab_misses(lab, lab_known(lab, lab_suspect(lab, suspect)->bit), publication, node))
            return suspect;
    }
    return lab->order->len ? g_array_index(lab->order, int, 0) : SUSPECT_NONE;
}
