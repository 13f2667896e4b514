/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The values of the study's own sweep that may prevent the misses. */
#include <math.h>

#include "analysis/replay.h"
#include "analysis/why/remedies.h"
#include "report/stored/planned.h"
#include "scenario/layers.h"

/* Returns NaN if the results lack this row. */
static double stored_missed(const Samples *samples, const MissTable *table, uint32_t variant, uint32_t point)
{
    return 1 - replay_stored_value(samples, &(WhyRun){ table->plan, variant, point, 0 }, "delivery_ratio");
}

static bool differs_only_in(const Plan *plan, const Point *point, const Point *other, uint32_t axis)
{
    for (uint32_t i = 0; i < plan->axis_count; i++)
        if ((point->values[i] != other->values[i]) != (i == axis))
            return false;
    return true;
}

/* Returns the value of a swept key with the fewest misses, if the other keys stay; NULL if none helps. */
static const char *best_value(const Samples *samples, const MissTable *table, uint32_t variant, uint32_t axis)
{
    const Plan *plan = table->plan;
    const char *best = NULL;
    double fewest = (1 - REMEDY_HELPS) * stored_missed(samples, table, variant, table->point);
    for (uint32_t p = 0; p < plan->point_count; p++) {
        if (!differs_only_in(plan, &plan->points[table->point], &plan->points[p], axis))
            continue;

        double missed = stored_missed(samples, table, variant, p);
        if (missed < fewest) {
            best = plan->points[p].values[axis];
            fewest = missed;
        }
    }
    return best;
}

/* Fewer failures, or a smaller workload, would be no remedy. */
static bool may_be_changed(const GArray *candidates, const Edit *edit)
{
    for (guint i = 0; i < candidates->len; i++)
        if (edits_have_same_key(&g_array_index(candidates, RemedyCandidate, i).edit, edit))
            return true;
    return g_str_equal(edit->section, "protocol");
}

static RemedyCandidate swept_candidate(const Plan *plan, uint32_t axis, const char *value)
{
    const Section *swept = plan->layers->swept->sections->pdata[axis];
    Edit edit = { .section = g_intern_string(swept->kind),
                  .name = g_intern_string(swept->name),
                  .key = g_intern_string(g_array_index(swept->entries, Entry, 0).key),
                  .value = g_intern_string(value) };
    return (RemedyCandidate){ .edit = edit, .is_swept = true };
}

void remedy_prepend_swept(GArray *candidates, const Samples *samples, const MissTable *table, uint32_t variant)
{
    for (uint32_t axis = table->plan->axis_count; axis-- > 0;) {
        RemedyCandidate candidate = swept_candidate(table->plan, axis, best_value(samples, table, variant, axis));
        if (candidate.edit.value && may_be_changed(candidates, &candidate.edit))
            g_array_prepend_val(candidates, candidate);
    }
}

GArray *remedy_sweep_ends(const GArray *candidates, const MissTable *table)
{
    const Plan *plan = table->plan;
    const Point *ends[] = { &plan->points[plan->point_count - 1], &plan->points[0] };
    GArray *found = g_array_new(FALSE, FALSE, sizeof(RemedyCandidate));
    for (uint32_t axis = 0; axis < plan->axis_count; axis++) {
        for (size_t i = 0; i < G_N_ELEMENTS(ends); i++) {
            const char *value = ends[i]->values[axis];
            RemedyCandidate candidate = swept_candidate(plan, axis, value);
            if (value != plan->points[table->point].values[axis] && may_be_changed(candidates, &candidate.edit))
                g_array_append_val(found, candidate);
        }
    }
    return found;
}
