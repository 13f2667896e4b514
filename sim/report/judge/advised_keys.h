/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A remark advises a key in its own section, because a run does not know where its settings were written.  These functions
 * name the right place if a variant, [sweep] or --set would override that line. */
#pragma once
#include "report/stored/samples.h"
#include "scenario/plan.h"
#include "world/result.h"

/* Returns sentences that follow the remark with this topic, each after a space; "" if its advice holds as it is.  `runs`
 * says how many runs of each variant have the remark; NULL: all variants have it.  Free the text. */
char *advised_keys_text(const Samples *samples, const char *topic, const guint *runs);

/* Appends such a text (char *) for the remarks of one run, unless it would be empty. */
void advised_keys_of_run(const Plan *plan, uint32_t variant, const RunResult *result, GPtrArray *texts);

#define ADVISED_OPEN_LOOP "open loop" /* the topic for a note of the tables */
