/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A failure that hits nothing.  Its keys have names that mean something else in the built-in failures. */
#include "core/facts.h"
#include "failure/failure.h"
BANYAN_PLUGIN

typedef struct {
    uint32_t count, victims;
    SimTime session, downtime, gap;
} Config;

static const Param params[] = { { "count", PARAM_COUNT, FIELD(count), "0", 0, 0, "not a number of nodes", NULL },
                                { "victims", PARAM_COUNT, FIELD(victims), "3", 0, 0, "number of nodes", NULL },
                                { "session", PARAM_DURATION, FIELD(session), "1 s", 0, 0, "not a period", NULL },
                                { "downtime", PARAM_DURATION, FIELD(downtime), "1 s", 0, 0, "not a period", NULL },
                                { "gap", PARAM_DURATION, FIELD(gap), "1 s", 0, 0, "time between two dents", NULL },
                                PARAM_END };

KEY_FACTS(params, { "victims", KEY_AMOUNT, NULL }, { "gap", KEY_PERIOD, NULL })

static void plan(const void *config, FailureScope *scope)
{
}

static const Failure dent = {
    .variant = { .name = "dent", .summary = "nothing", .params = params, .config_size = sizeof(Config) },
    .plan = plan,
};

KIND_TRAITS(dent, { TRAIT_KEEPS_STRIKING, NULL })

const Failure *const banyan_failures[] = { &dent, NULL };
