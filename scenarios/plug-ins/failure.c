/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A failure: the nodes with the highest numbers crash.  [failure NAME] kind = tail */
#include "failure/failure.h"

/* The headers of contract 8 lack this declaration; newer ones have it. */
extern BANYAN_EXPORT const Failure *const banyan_failures[];

BANYAN_PLUGIN

typedef struct {
    uint32_t length;
    SimTime at, until;
} Config;

static const Param params[] = { { "length", PARAM_COUNT, FIELD(length), "1", 1, 1e9, "number of nodes that crash",
                                  NULL },
                                FAILURE_SPAN(Config),
                                PARAM_END };

static void check(void *config, const Keys *keys)
{
    failure_check_span(keys, ((Config *)config)->at, ((Config *)config)->until);
}

static void plan(const void *data, FailureScope *scope)
{
    const Config *config = data;
    uint32_t nodes = failure_node_count(scope), length = MIN(config->length, nodes);
    for (NodeId node = nodes - length; node < nodes; node++)
        failure_node_down(scope, node, config->at, failure_until(config->until));
    failure_note(scope, "length", length, config->length);
}

static const Failure tail = {
    .variant = { .name = "tail",
                 .summary = "the last nodes crash",
                 .params = params,
                 .config_size = sizeof(Config),
                 .check = check },
    .plan = plan,
};

const Failure *const banyan_failures[] = { &tail, NULL };
