/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lists the disturbances of a run, and judges by trials which of them matter. */
#include <math.h>

#include "core/condition.h"
#include "report/question/why_lab.h"
#include "scenario/effect/effects.h"
#include "scenario/sets/sets.h"

enum { TRIED_MOST = 48 };       /* leaves bits of a LabSet for capacities */

/* ---- failures, loss and joins ---- */

static Lead *lead_add(Lab *lab, const char *name, int cause)
{
    const Blamables *blamables = lab->real->world.witness->blamables;
    uint32_t found = blamable_find(blamables, name);
    Lead lead = { .public = { .name = g_strdup(name), .cause = cause, .tried = true }, .place = PLACE_HARMLESS };
    if (found != BLAMABLE_NONE)
        lead.public.cause = blamable_at(blamables, found)->cause, lead.drops = blamable_at(blamables, found)->drops;
    g_array_append_val(lab->leads, lead);
    return lab_lead(lab, (int)lab->leads->len - 1);
}

static bool has_loss(const NetworkSettings *network)
{
    for (uint32_t i = 0; i < network->link_count; i++)
        if (loss_any(&network->links[i].loss)) return true;
    return loss_any(&network->loss);
}

/* True if a node joins after the first publication that is looked at. */
static bool joins_late(const Lab *lab)
{
    const World *world = &lab->real->world;
    const Blamables *blamables = world->witness->blamables;
    uint32_t join = blamable_find(blamables, BLAMABLE_JOIN);
    SimTime first = SIM_NEVER;
    for (uint32_t i = 0; i < world->publication_count; i++)
        if (lab->rows[i]) first = MIN(first, world->publications[i].public.published);
    for (guint i = 0; i < blamables->downtimes->len; i++) {
        const Downtime *down = &g_array_index(blamables->downtimes, Downtime, i);
        if (down->by == join && down->end > first) return true;
    }
    return false;
}

static gint by_drops(gconstpointer a, gconstpointer b)
{
    const Lead *x = *(Lead *const *)a, *y = *(Lead *const *)b;
    return (x->drops < y->drops) - (x->drops > y->drops);
}

/* If there are too many to try each, those that dropped the fewest messages share the last bit. */
static void bits_give(Lab *lab)
{
    const double seconds = lab->question->patient ? 60 : 2, least = lab->question->patient ? 6 : 3;
    double affordable = (seconds / world_seconds(lab->scenario) - 4) / 2;
    guint most = (guint)fmin(fmax(affordable, least), TRIED_MOST);
    g_autoptr(GPtrArray) sorted = g_ptr_array_new();
    for (guint i = 0; i < lab->leads->len; i++) g_ptr_array_add(sorted, lab_lead(lab, (int)i));
    g_ptr_array_sort(sorted, by_drops);
    for (guint i = 0; i < sorted->len; i++) {
        Lead *lead = sorted->pdata[i];
        lead->public.tried = sorted->len <= most || i + 1 < most;
        lab->all |= lead->bit = (LabSet)1 << MIN(i, most - 1);
    }
}

void leads_list(Lab *lab)
{
    const Scenario *scenario = lab->scenario;
    for (guint i = 0; i < scenario->failures->len; i++) {
        Lead *lead = lead_add(lab, blamable_at(lab->real->world.witness->blamables, i)->name, CAUSE_OTHER);
        lead->failure = scenario->failures->pdata[i];
        lead->public.kind = lead->failure->variant->name;
        if (lead->public.cause == CAUSE_OTHER && part_has_trait(scenario, lead->failure, TRAIT_HITS_LINKS))
            lead->public.cause = DROP_LINK_CUT;
    }
    if (has_loss(&scenario->network)) (void)lead_add(lab, BLAMABLE_LOSS, DROP_LOSS);
    if (joins_late(lab)) (void)lead_add(lab, BLAMABLE_JOIN, DROP_NODE_DOWN);
    bits_give(lab);
}

/* ---- comparing trials ---- */

/* True if `these` misses are more than `those`, and not only the result of other random choices. */
static bool is_more(const Lab *lab, const WhyTrial *these, const WhyTrial *those)
{
    uint64_t added = 0, removed = 0;
    for (size_t i = 0; i < lab_words(lab); i++) {
        added += (uint64_t)__builtin_popcountll(these->missed[i] & ~those->missed[i]);
        removed += (uint64_t)__builtin_popcountll(those->missed[i] & ~these->missed[i]);
    }
    return (added && !removed) || (double)added - (double)removed > 2 * sqrt((double)(added + removed));
}

/* ---- capacities ---- */

/* Returns the value of a key; infinity if it has none, and NaN if it is no plain number. */
static double amount_of(const Param *param, const void *field)
{
    switch (param->type) {
    case PARAM_COUNT: return *(const uint32_t *)field == PARAM_NO_COUNT ? INFINITY : *(const uint32_t *)field * 1.0;
    case PARAM_WHOLE: case PARAM_SIZE:
        return *(const uint64_t *)field == UINT64_MAX ? INFINITY : (double)*(const uint64_t *)field;
    case PARAM_DURATION: return *(const SimTime *)field < 0 ? INFINITY : (double)*(const SimTime *)field;
    default: return NAN;
    }
}

/* True if a capacity applies, and is not yet as large as `lift`.  A lift of 0 stands for no limit. */
static bool can_lift(const Subject *subject, const Param *param, const char *lift)
{
    Setting setting = subject_setting(subject, param->name);
    if (setting.param != param) return false;
    for (unsigned i = 0; key_condition(param, i); i++)
        if (!condition_holds(subject, key_condition(param, i))) return false;
    double now = amount_of(param, setting.field);
    if (isnan(now)) return true;
    uint64_t field = 0;
    Param alone = *param;
    alone.offset = 0;
    if (!param_read(&alone, lift, ".", &field, NULL)) return false;
    double lifted = amount_of(param, &field);
    return lifted == 0 ? now != 0 : now < lifted;
}

/* The same if the capacity can be lifted for some set of nodes.  Sets subject->part to its configuration. */
static bool can_lift_somewhere(Subject *subject, const Param *param, const char *lift)
{
    if (subject->part != &subject->scenario->protocol) return can_lift(subject, param, lift);
    for (guint i = 0; (subject->part = scenario_protocol_part(subject->scenario, i)); i++)
        if (can_lift(subject, param, lift)) return true;
    return false;
}

/* Sets *halves if the run without `removed` loses more than half of its misses when `bit` is removed, too.  A scenario
 * that is not valid with this value loses none. */
static bool lift_halves(Lab *lab, LabSet removed, LabSet bit, bool *halves, GError **error)
{
    const WhyTrial *with = lab_trial(lab, removed, error);
    if (!with || !with->count) return with != NULL;
    const WhyTrial *lifted = lab_trial(lab, removed | bit, NULL);
    *halves = lifted && 2 * lifted->count < with->count && is_more(lab, with, lifted);
    return true;
}

/* A capacity was reached if it dropped a message.  A store drops none, so for other capacities a trial decides: first
 * without the other disturbances, then with them.  One that was not reached keeps its bit, because trials have it.
 * An `amount` other than 0 replaces the value of `lift`. */
static bool capacity_try(Lab *lab, const KeyChange *lift, uint32_t amount, LabSet *bit, GError **error)
{
    g_autofree char *name = g_strconcat(lift->section, ".", lift->key, NULL);
    Lead *lead = lead_add(lab, name, CAUSE_LIMIT);
    lead->public.capacity = true;
    lead->lift = *lift;
    if (amount) g_snprintf(lead->amount, sizeof lead->amount, "%u", amount);
    lead->bit = *bit;
    *bit <<= 1;
    bool reached = lead->drops > 0;
    if (!reached && !lift_halves(lab, lab->all, lead->bit, &reached, error)) return false;
    if (!reached && !lift_halves(lab, 0, lead->bit, &reached, error)) return false;
    if (reached) lab->all |= lead->bit;
    else g_array_set_size(lab->leads, lab->leads->len - 1);
    return true;
}

/* A huge store can do harm itself if bandwidth is limited, because maps of its content become large.  So a second try
 * gives it only room for all publications and packets of the run. */
static bool key_try(Lab *lab, Subject subject, const Param *param, const char *section, LabSet *bit, GError **error)
{
    const World *world = &lab->real->world;
    KeyChange lift = { section, param->name, key_fact_value(param, KEY_CAPACITY) };
    guint before = lab->leads->len;
    if (!lift.value || !can_lift_somewhere(&subject, param, lift.value)) return true;
    if (!capacity_try(lab, &lift, 0, bit, error)) return false;
    if (lab->leads->len > before || !*bit || !world->access || param->type != PARAM_COUNT) return true;
    double now = amount_of(param, subject_setting(&subject, param->name).field), all = world->publication_count;
    return all <= now || all >= g_ascii_strtod(lift.value, NULL) ||
           capacity_try(lab, &lift, world->publication_count, bit, error);
}

static bool capacities_add(Lab *lab, GError **error)
{
    static const char *const sections[] = { "network", "overlay", "protocol" };
    LabSet bit = (LabSet)1 << TRIED_MOST;
    for (size_t s = 0; s < G_N_ELEMENTS(sections); s++) {
        Subject subject;
        if (!subject_unnamed(lab->scenario, sections[s], &subject)) continue;
        const Param *const tables[] = { subject.params, subject.part ? subject.part->variant->params : NULL };
        for (size_t t = 0; t < G_N_ELEMENTS(tables); t++)
            for (const Param *param = tables[t]; param && param->type && bit; param++)
                if (!key_try(lab, subject, param, sections[s], &bit, error)) return false;
    }
    return true;
}

/* ---- which disturbances matter ---- */

static bool lead_try(Lab *lab, Lead *lead, const WhyTrial *none, GError **error)
{
    const WhyTrial *real = lab_real_trial(lab), *without = lab_trial(lab, lead->bit, error);
    const WhyTrial *alone = without ? lab_trial(lab, lab->all & ~lead->bit, error) : NULL;
    if (!alone) return false;
    lead->without = without;
    lead->public.without = lab_asked_misses(lab, without);
    lead->public.alone = lab_asked_misses(lab, alone);
    lead->public.matters = is_more(lab, alone, none) || is_more(lab, real, without);
    lead->strength = (int64_t)(alone->count - none->count + real->count - without->count);
    return true;
}

/* Some disturbances do harm only together, and stand in for each other, as two cuts on each side of a ring.  Then none
 * matters alone or added to the others.  While most misses are left unexplained, this finds a smallest harmful set. */
static bool accomplices_find(Lab *lab, const WhyTrial *none, GError **error)
{
    for (;;) {
        LabSet removed = 0;
        for (int i = 0; i < (int)lab->leads->len; i++)
            if (lab_lead(lab, i)->public.matters) removed |= lab_lead(lab, i)->bit;
        const WhyTrial *left = lab_trial(lab, removed, error);
        if (!left) return false;
        if (2 * left->count < 2 * none->count + lab_real_trial(lab)->count || !is_more(lab, left, none)) return true;
        int64_t harm = (int64_t)(left->count - none->count);
        for (int i = (int)lab->leads->len; i-- > 0;) {
            const WhyTrial *fewer = lab_trial(lab, removed | lab_lead(lab, i)->bit, error);
            if (!fewer) return false;
            if (2 * (int64_t)(fewer->count - none->count) > harm) removed = fewer->removed;
        }
        for (int i = 0; i < (int)lab->leads->len; i++)
            if (!(lab_lead(lab, i)->bit & removed))
                lab_lead(lab, i)->public.matters = true, lab_lead(lab, i)->strength = harm;
    }
}

static gint by_strength(gconstpointer a, gconstpointer b, gpointer lab)
{
    const Lead *x = lab_lead(lab, *(const int *)a), *y = lab_lead(lab, *(const int *)b);
    if (x->strength != y->strength) return x->strength > y->strength ? -1 : 1;
    return x->bit == y->bit ? by_drops(&x, &y) : 0;
}

static bool references_find(Lab *lab, GError **error)
{
    LabSet major = 0, matter = 0;
    g_array_sort_with_data(lab->order, by_strength, lab);
    for (guint i = 0; i < lab->order->len; i++) {
        Lead *lead = lab_lead(lab, g_array_index(lab->order, int, i));
        lead->place = i;
        matter |= lead->bit;
        if (!i || 2 * lead->strength >= lab_lead(lab, g_array_index(lab->order, int, 0))->strength) major |= lead->bit;
    }
    lab->anyway = lab_real_trial(lab);
    return !matter || ((lab->references[0] = lab_paths(lab, major, error)) &&
                       (lab->references[1] = lab->anyway = lab_paths(lab, matter, error)));
}

bool lab_try(Lab *lab, GError **error)
{
    const Blamables *blamables = lab->real->world.witness->blamables;
    const WhyTrial *none = capacities_add(lab, error) ? lab_trial(lab, lab->all, error) : NULL;
    if (!none) return false;
    lab->undisturbed = lab_asked_misses(lab, none);
    lab->suspects = g_new(int, blamables->list->len + 1);
    for (guint i = 0; i < blamables->list->len; i++) lab->suspects[i] = SUSPECT_NONE;
    for (int i = 0; i < (int)lab->leads->len; i++) {
        Lead *lead = lab_lead(lab, i);
        uint32_t blamable = blamable_find(blamables, lead->public.name);
        if (blamable != BLAMABLE_NONE) lab->suspects[blamable] = i;
        if (!lead_try(lab, lead, none, error)) return false;
    }
    if (!accomplices_find(lab, none, error)) return false;
    for (int i = 0; i < (int)lab->leads->len; i++)
        if (lab_lead(lab, i)->public.matters) g_array_append_val(lab->order, i);
    return references_find(lab, error);
}

/* ---- the results ---- */

static void suspect_clear(gpointer suspect) { g_free(((Suspect *)suspect)->name); }

GArray *lab_suspects(const Lab *lab)
{
    GArray *suspects = g_array_new(FALSE, FALSE, sizeof(Suspect));
    g_array_set_clear_func(suspects, suspect_clear);
    for (int i = 0; lab->suspects && i < (int)lab->leads->len; i++) {
        Suspect suspect = lab_lead(lab, i)->public;
        suspect.name = g_strdup(suspect.name);
        g_array_append_val(suspects, suspect);
    }
    return suspects;
}

int lab_suspect_of(const Lab *lab, uint32_t blamable)
{
    return lab->suspects && blamable != BLAMABLE_NONE ? lab->suspects[blamable] : SUSPECT_NONE;
}

uint32_t lab_place(const Lab *lab, int suspect)
{
    return suspect == SUSPECT_NONE ? PLACE_HARMLESS : lab_lead(lab, suspect)->place;
}

int lab_only_suspect(const Lab *lab, LabSet set)
{
    for (int i = 0; i < (int)lab->leads->len; i++)
        if (lab_lead(lab, i)->bit == set && lab_lead(lab, i)->public.tried) return i;
    return SUSPECT_NONE;
}

const WhyTrial *lab_reference(const Lab *lab, uint32_t about, NodeId node)
{
    for (int r = 0; r < LAB_REFERENCES && lab->references[r]; r++) {
        const Watched *twin = witness_twin(lab->references[r]->witness, about);
        if (twin && twin->sights[node].time >= 0) return lab->references[r];
    }
    return NULL;
}

int lab_saviour(const Lab *lab, uint32_t publication, NodeId node)
{
    for (guint i = 0; i < lab->order->len; i++) {
        int suspect = g_array_index(lab->order, int, i);
        if (!lab_misses(lab, lab_lead(lab, suspect)->without, publication, node)) return suspect;
    }
    return lab->order->len ? g_array_index(lab->order, int, 0) : SUSPECT_NONE;
}
