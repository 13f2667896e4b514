/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "model/due_steps.h"

#include <math.h>

#include "model/series.h"

struct DueSteps {
    ModelSteps times;
    double counts[DUE_COUNTS][MODEL_STEPS]; /* in a sum, DUE_ATTEMPTED has all planned items */
    const DueSteps *undisturbed;            /* the section itself unless it is a closed loop */
};

DueSteps *due_steps_new(ModelScope *scope)
{
    if (!model_series_is_drawn(scope, "completed_ratio") && !model_series_is_drawn(scope, "work_planned"))
        return NULL;

    DueSteps *steps = model_new0(scope, DueSteps);
    steps->times = model_steps(scope);
    steps->undisturbed = steps;
    return steps;
}

static uint32_t step_of(const DueSteps *steps, SimTime time)
{
    __int128 step = (__int128)(time - steps->times.start) * MODEL_STEPS / MAX(steps->times.span, 1);
    return (uint32_t)CLAMP(step, 0, steps->times.count - 1);
}

void due_steps_count(DueSteps *steps, DueCount what, SimTime due, uint64_t items)
{
    if (steps)
        steps->counts[what][step_of(steps, due)] += (double)items;
}

void due_steps_spread(DueSteps *steps, SimTime from, SimTime until, uint64_t items)
{
    if (!steps || !items)
        return;

    uint64_t added = 0;
    uint32_t last = step_of(steps, MAX(from, until));
    for (uint32_t step = step_of(steps, from); step < last; step++) {
        SimTime end = steps->times.start + (SimTime)((__int128)steps->times.span * (step + 1) / MODEL_STEPS);
        uint64_t so_far = (uint64_t)((unsigned __int128)items * (uint64_t)(end - from) / (uint64_t)(until - from));
        steps->counts[DUE_REMAINING][step] += (double)(so_far - added);
        added = so_far;
    }
    steps->counts[DUE_REMAINING][last] += (double)(items - added);
}

void due_steps_follow(DueSteps *steps, const DueSteps *undisturbed)
{
    if (steps && undisturbed)
        steps->undisturbed = undisturbed;
}

static double total_of(const double counts[MODEL_STEPS])
{
    double total = 0;
    for (int step = 0; step < MODEL_STEPS; step++)
        total += counts[step];
    return total;
}

/* Adds the items that were never attempted, each to the step in which the section fell behind its plan for good.  For
 * an open loop, this is the step in which the item was due. */
static void add_unattempted(double due[MODEL_STEPS], const DueSteps *section, double unattempted)
{
    const DueSteps *plan = section->undisturbed;
    double lags[MODEL_STEPS];
    double lag = 0;
    for (int step = 0; step < MODEL_STEPS; step++) {
        lag += plan->counts[DUE_ATTEMPTED][step] + section->counts[DUE_REMAINING][step];
        lag -= section->counts[DUE_ATTEMPTED][step];
        lags[step] = lag;
    }

    double lasting = unattempted; /* the least lag from this step on */
    for (uint32_t step = section->times.count; step-- > 0;) {
        double before = step ? CLAMP(lags[step - 1], 0, lasting) : 0;
        due[step] += lasting - before;
        lasting = before;
    }
}

void due_steps_add(DueSteps *sum, const DueSteps *section, uint64_t planned)
{
    if (!sum)
        return;

    const double *attempted = section->counts[DUE_ATTEMPTED];
    const double *completed = section->counts[DUE_COMPLETED];
    double failed = total_of(attempted) - total_of(completed);
    double missed = (double)planned - total_of(completed);

    /* A closed loop whose calls fail at once makes more of them than it has planned, so each counts for less. */
    double weight = failed > missed ? missed / failed : 1;
    for (int step = 0; step < MODEL_STEPS; step++) {
        sum->counts[DUE_ATTEMPTED][step] += completed[step] + weight * (attempted[step] - completed[step]);
        sum->counts[DUE_COMPLETED][step] += completed[step];
    }
    add_unattempted(sum->counts[DUE_ATTEMPTED], section, fmax(missed - failed, 0));
}

void due_steps_store(const DueSteps *sum, ModelScope *scope, ModelLevel level)
{
    if (!sum)
        return;

    double shares[MODEL_STEPS];
    const double *planned = sum->counts[DUE_ATTEMPTED];
    for (int step = 0; step < MODEL_STEPS; step++)
        shares[step] = planned[step] > 0 ? sum->counts[DUE_COMPLETED][step] / planned[step] : NAN;

    model_store_series(scope, level, "work_planned", planned);
    model_store_series(scope, level, "completed_ratio", shares);
}
