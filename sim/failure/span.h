/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The key `recover-after` of the failures that have FAILURE_SPAN.  It is another way to write `until`.  Not part of the
 * contract for plug-ins. */
#pragma once
#include "core/facts.h"
#include "failure/failure.h"

/* The key has the same type as in a crash, so that one line can serve variants of both kinds. */
/* clang-format off */
#define SPAN_RECOVERY(Config) \
    { "recover-after", PARAM_DURATION_LAW, offsetof(Config, recover_after), "off", 0, 0, \
      "time from the start of the failure to its end, in place of `until`", "constant" }

/* `winners` are the other keys that set the end. */
#define SPAN_FACT_ROWS(winners) \
    { "recover-after", KEY_VARIED_IF_WRITTEN, NULL }, { "recover-after", KEY_GIVES_WAY, winners }
#define SPAN_FACTS(params, winners) KEY_FACTS(params, SPAN_FACT_ROWS(winners))
/* clang-format on */

/* Checks the times of a failure.  If it has `recover_after`, sets *until, which is all that the run reads. */
void span_resolve(const Keys *keys, SimTime at, const Distribution *recover_after, SimTime *until);

/* The first member of a configuration with SPAN_COMMON. */
typedef struct {
    FailureCommon common;
    Distribution recover_after;
} SpanCommon;

/* The keys that select the nodes and the time of a failure, and the facts about them. */
#define SPAN_COMMON FAILURE_COMMON, SPAN_RECOVERY(SpanCommon)
#define SPAN_COMMON_FACTS(params) KEY_FACTS(params, SPAN_FACT_ROWS("until"), { "fraction count", KEY_AMOUNT, NULL })

/* Reports an error if no key selects nodes, and calls span_resolve(). */
void span_common_check(void *config, const Keys *keys);
