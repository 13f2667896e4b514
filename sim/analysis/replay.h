/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Chooses and repeats one run of a scenario or of stored results, to ask why nodes were missed. */
#pragma once
#include "experiment/trials.h"
#include "analysis/why/why_text.h"
#include "report/stored/samples.h"

/* The steps that the progress bar names. */
#define STEP_CHOICE "choosing a run"
#define STEP_TABLE "tracing"
#define STEP_CAUSES "testing causes"
#define STEP_REMEDIES "testing remedies"

/* Returns the plan with which the results were made.  Returns NULL and sets *error if its input files or plug-ins are
 * missing or have changed. */
Plan *replay_plan(Samples *samples, GError **error);

/* Estimates the CPU time for repeating a run.  With a stored drain, that needs only one try. */
double replay_seconds(const WhyRun *run);

/* Estimates the events of repeating a stored run that has `counted` events.  That metric leaves out settling and the
 * warm-up. */
double replay_events(Samples *samples, const WhyRun *run, double counted);

/* Chooses a stored run: of the variant and sweep point with the lowest delivery ratio, the replication that figures
 * show; if that one has no miss, the one with the most.  If all reach every node, the largest p99 decides.
 * `variant` and `point` restrict the choice, unless they are VARIANT_ALL and POINT_ALL. */
WhyRun replay_choose_stored(Samples *samples, const Plan *plan, uint32_t variant, uint32_t point);

/* Runs the first replication of all variants and points, and chooses the lowest delivery ratio; if all reach every
 * node, the largest p99 of the latency.  The results come from the memo, or go into it. */
bool replay_choose(const Plan *plan, uint32_t variant, uint32_t point, Trials *trials, WhyMemo *memo, WhyRun *out,
                   GError **error);

/* Gives the memo the stored result of a run, unless another version of Banyan has computed it. */
void replay_recall(Samples *samples, const WhyRun *run, WhyMemo *memo);

/* For Trial.work: keeps only what why_result_trim() does. */
RunResult *replay_metrics(const Trial *trial, GError **error);

/* For WhyQuestion.run_aside. */
bool replay_aside(Trial *trial, GError **error);

/* Answers the question for a run.  If `trials` is NULL, this process does all runs itself.  The question needs no memo. */
Why *replay_why(const WhyRun *run, const WhyQuestion *question, Trials *trials, GError **error);

/* Returns the first run of the table whose misses are not those that are stored, as a text; else NULL.  Free it. */
char *replay_table_differs(const Samples *samples, const MissTable *table);

/* Returns the first metric in which the memo's result of a run differs from the stored one, as a text; else NULL.  Free
 * it. */
char *replay_run_differs(const Samples *samples, const WhyRun *run, const WhyMemo *memo);

/* Like samples_of(), for the variant and the sweep point of `run`; NULL if the results lack them or the metric. */
const Sample *replay_stored_runs(const Samples *samples, const WhyRun *run, const char *metric, guint *count);

/* Returns the number of missing deliveries that is stored for a run; NaN if there is none. */
double replay_stored_misses(const Samples *samples, const WhyRun *run);

/* True if a delivery ratio is 100 % in all stored runs with the variant and the sweep point of `run`. */
bool replay_is_faultless(const Samples *samples, const WhyRun *run, const char *ratio);
