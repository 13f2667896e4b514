/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Messages are lost for some time, in addition to the loss of the network. */
#include "core/facts.h"
#include "failure/built_in.h"
#include "failure/clauses.h"
#include "failure/span.h"

typedef struct {
    SpanCommon span;            /* must be the first member */
    Loss loss;
    int ends;
} Config;

static const Param params[] = {
    { "loss", PARAM_LOSS, FIELD(loss), NULL, 0, 0,
      "message loss rate, or burst loss; same syntax as `loss` in [network]", NULL },
    { "ends", PARAM_CHOICE, FIELD(ends), "any", 0, 0,
      "which messages are affected; from: those that the selected nodes send; to: those that they receive; any: both",
      "any|from|to" },
    SPAN_COMMON,
    PARAM_END
};

SPAN_COMMON_FACTS(params)
FAILURE_COMMON_DEFAULTS(params)

static void check(void *data, const Keys *keys)
{
    Config *config = data;
    failure_check_selection(keys, FAILURE_DRAWS, false);
    span_resolve(keys, config->span.common.at, &config->span.recover_after, &config->span.common.until);
}

static void plan(const void *data, FailureScope *scope)
{
    const Config *config = data;
    uint32_t count;
    g_autofree NodeId *nodes = failure_select(scope, &config->span.common.selection, &count);
    bool all = count == failure_node_count(scope);
    Disturbance loss = { .kind = "loss", .nodes = all ? NULL : nodes, .count = count, .ends = (FailureEnds)config->ends,
                         .loss = &config->loss };
    failure_disturb(scope, &loss, config->span.common.at, failure_until(config->span.common.until));
}

const Failure failure_loss = {
    .variant = {
        .name = "loss",
        .summary = "messages are lost for some time, independently or in bursts",
        .source = "E. N. Gilbert, BSTJ 39, 1960; E. O. Elliott, BSTJ 42, 1963",
        .params = params, .config_size = sizeof(Config), .check = check,
    },
    .plan = plan,
};

KIND_TRAITS(failure_loss, { TRAIT_LOSES_MESSAGES, "loss is set" })

FAILURE_PHRASE(failure_loss, "{loss} loss|loss",
    "a message loss of {loss}|message loss" CLAUSE_SELECTION("at") CLAUSE_LASTING("from"))
