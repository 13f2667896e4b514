/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Nodes that receive publications but never forward them. */
#include "core/facts.h"
#include "failure/clauses.h"
#include "failure/failure.h"

typedef enum { KEEPS_FORWARDED, KEEPS_ALL } Keeps;

typedef struct {
    FailureCommon common;       /* must be the first member */
    int keeps;
} Config;

static const Param params[] = {
    { "keeps", PARAM_CHOICE, FIELD(keeps), "forwarded", 0, 0,
      "messages that the nodes withhold; forwarded: publications of other nodes; all: every message",
      "forwarded|all" },
    FAILURE_COMMON,
    PARAM_END
};

KEY_FACTS(params, { "fraction count", KEY_AMOUNT, NULL })

static void plan(const void *data, FailureScope *scope)
{
    const Config *config = data;
    Disturbance mute = { .kind = "mute", .ends = ENDS_FROM,
                         .forwarded_only = config->keeps == KEEPS_FORWARDED, .withheld = 1 };
    failure_disturb_selected(scope, &config->common, &mute, "mute_nodes");
}

const Failure failure_mute = {
    .variant = {
        .name = "mute",
        .summary = "nodes receive publications but never forward them",
        .source = "omission failures; V. Hadzilacos, S. Toueg, 1994",
        .params = params, .config_size = sizeof(Config), .check = failure_common_check,
    },
    .plan = plan,
};

KIND_PHRASE(failure_mute, "mute" CLAUSE_SELECTION("on") CLAUSE_SPAN("from")
    ON_SCREEN SUBJECT_SELECTION "[ forward{#s} no publications]" CLAUSE_SPAN("from"))
