/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A failure with FAILURE_SPAN whose own key `recover-after` is a count. */
#include "failure/failure.h"

BANYAN_PLUGIN

typedef struct {
    SimTime at, until;
    uint32_t rounds;
} Config;

static const Param params[] = {
    FAILURE_SPAN(Config),
    { "recover-after", PARAM_COUNT, FIELD(rounds), "1", 0, 0, "number of rounds", NULL },
    PARAM_END,
};

static void plan(const void *data, FailureScope *scope)
{
    const Config *config = data;
    failure_node_down(scope, 1, config->at, failure_until(config->until));
    failure_note(scope, "rounds", config->rounds, NAN);
}

static const Failure own = {
    .variant = { .name = "own", .summary = "node 1 crashes", .params = params, .config_size = sizeof(Config) },
    .plan = plan,
};

const Failure *const banyan_failures[] = { &own, NULL };
