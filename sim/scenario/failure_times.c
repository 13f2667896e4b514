/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/failure_times.h"

#include <math.h>

#include "failure/failure.h"
#include "registry/plugins.h"

static SimTime upper_limit(const Distribution *law)
{
    switch (law->kind) {
    case LAW_CONSTANT:
        return (SimTime)law->a;
    case LAW_UNIFORM:
        return (SimTime)law->b;
    case LAW_EMPIRICAL:
        return (SimTime)law->values[law->count - 1];
    default:
        return SIM_NEVER;
    }
}

WrittenTimes failure_written_times(const Part *failure, const char *key, SimTime otherwise)
{
    const Param *param = params_find(failure->variant->params, key);
    if (param && param->type == PARAM_DURATION) {
        SimTime time = G_STRUCT_MEMBER(SimTime, failure->config, param->offset);
        return (WrittenTimes){ time, failure_until(time) };
    }
    if (param && param->type == PARAM_DURATION_LAW) {
        const Distribution *law = G_STRUCT_MEMBER_P(failure->config, param->offset);
        return (WrittenTimes){ (SimTime)fmin(distribution_least(law), 0x1p62), upper_limit(law) };
    }
    return (WrittenTimes){ otherwise, otherwise };
}

bool failure_replays_file(const Part *failure)
{
    for (const Param *param = failure->variant->params; param && param->type; param++)
        if (param->type == PARAM_FILE && G_STRUCT_MEMBER(const char *, failure->config, param->offset))
            return true;
    return false;
}

/* NaN if the key has no value. */
static double amount_of(const Part *failure, const Param *param)
{
    if (param->type == PARAM_SHARE)
        return G_STRUCT_MEMBER(double, failure->config, param->offset);
    if (param->type != PARAM_COUNT)
        return NAN;

    uint32_t count = G_STRUCT_MEMBER(uint32_t, failure->config, param->offset);
    return count == PARAM_NO_COUNT ? NAN : (double)count;
}

WrittenAmounts failure_written_amounts(const Part *failure)
{
    WrittenAmounts amounts = { NAN, NAN };
    for (const Param *param = failure->variant->params; param && param->type; param++) {
        if (!key_is(param, KEY_AMOUNT) && !key_is(param, KEY_ROUGH_AMOUNT))
            continue;
        amounts.least = fmin(amounts.least, amount_of(failure, param));
        amounts.most = fmax(amounts.most, amount_of(failure, param));
    }
    return amounts;
}

/* ---- failures and the stream ---- */

/* `failure` is the subject of a built-in failure. */
typedef bool FailureTest(const Subject *failure, WrittenTimes stream);

/* A failure of a plug-in may do anything at any time. */
static bool any_failure(const Scenario *scenario, FailureTest *passes)
{
    WrittenTimes stream = stream_times(scenario);
    for (guint i = 0; i < scenario->failures->len; i++) {
        Subject failure = { .scenario = scenario, .part = scenario->failures->pdata[i] };
        if (registry_is_added(failure.part->variant) || passes(&failure, stream))
            return true;
    }
    return false;
}

static bool recurs(const Subject *failure)
{
    return part_has_trait(failure->scenario, failure->part, TRAIT_KEEPS_STRIKING);
}

/* True if the kind has times besides `at` and `until`, from a file or from its own keys. */
static bool has_own_times(const Subject *failure)
{
    for (const Param *param = failure->part->variant->params; param && param->type; param++)
        if (key_is(param, KEY_SETS_PERIOD) || key_is(param, KEY_SPACES_HITS))
            return true;
    return failure_replays_file(failure->part);
}

static SimTime written_end(const Subject *failure)
{
    return failure_written_times(failure->part, "until", SIM_NEVER).latest;
}

/* Of two amounts, either may win. */
static bool has_no_amount(const Subject *failure)
{
    return failure_written_amounts(failure->part).most == 0;
}

static bool begins_late(const Subject *failure, WrittenTimes stream)
{
    SimTime first_counted = MAX(stream.earliest, failure->scenario->settings.warmup);
    return failure_written_times(failure->part, "at", 0).latest > first_counted;
}

static bool begins_in_stream(const Subject *failure, WrittenTimes stream)
{
    return begins_late(failure, stream) && failure_written_times(failure->part, "at", 0).earliest <= stream.latest;
}

static bool hits_in_stream(const Subject *failure, WrittenTimes stream)
{
    return begins_in_stream(failure, stream) && !has_no_amount(failure);
}

static bool passes_in_stream(const Subject *failure, WrittenTimes stream)
{
    bool ends_in_time = written_end(failure) < SIM_NEVER && written_end(failure) <= stream.latest;
    bool may_end_sooner = !recurs(failure) && (has_own_times(failure) || condition_holds(failure, "nodes restart"));
    return hits_in_stream(failure, stream) && (ends_in_time || may_end_sooner);
}

/* A command to a section of a communication model also counts as a failure if it ends one. */
static bool strikes_again(const Subject *failure)
{
    bool may_end_by_command = ((const Failure *)failure->part->variant)->target && written_end(failure) < SIM_NEVER &&
                              condition_holds(failure, "the scenario has a communication model");
    return recurs(failure) || has_own_times(failure) || may_end_by_command;
}

static bool strikes_late(const Subject *failure, WrittenTimes stream)
{
    return strikes_again(failure) || failure_written_times(failure->part, "at", 0).latest > stream.earliest;
}

/* Recovery is measured from the first strike of a section, unless that lies in the warm-up.  Some kinds
 * strike once per node or link; the others also strike if they select none. */
static bool precedes_publication(const Subject *failure, WrittenTimes stream)
{
    if (failure_replays_file(failure->part))
        return true;
    if (has_no_amount(failure) && condition_holds(failure, "kind = attack|crash|flap|link-cut|spammer"))
        return false;

    WrittenTimes at = failure_written_times(failure->part, "at", 0);
    return at.earliest <= stream.latest && (strikes_again(failure) || at.latest >= failure->scenario->settings.warmup);
}

static bool stops_striking(const Subject *failure, WrittenTimes stream)
{
    bool stops = !recurs(failure) || failure_replays_file(failure->part) || written_end(failure) < stream.latest;
    return stops && precedes_publication(failure, stream);
}

bool failure_can_hit(const Subject *subject)
{
    if (!subject->part || registry_is_added(subject->part->variant))
        return true;

    SimTime start = failure_written_times(subject->part, "at", 0).earliest;
    bool acts_from_start = !recurs(subject) && !failure_replays_file(subject->part);
    return !has_no_amount(subject) && !(acts_from_start && start > scenario_fixed_end(subject->scenario));
}

bool failures_can_hit_in_stream(const Subject *subject)
{
    return any_failure(subject->scenario, hits_in_stream);
}

bool failures_can_begin_late(const Subject *subject)
{
    return any_failure(subject->scenario, begins_late);
}

bool failures_can_begin_in_stream(const Subject *subject)
{
    return any_failure(subject->scenario, begins_in_stream);
}

bool failures_can_pass_in_stream(const Subject *subject)
{
    return any_failure(subject->scenario, passes_in_stream);
}

bool failures_can_strike_late(const Subject *subject)
{
    return any_failure(subject->scenario, strikes_late);
}

bool failures_can_precede_publication(const Subject *subject)
{
    return any_failure(subject->scenario, precedes_publication);
}

bool failures_can_stop_striking(const Subject *subject)
{
    return any_failure(subject->scenario, stops_striking);
}
