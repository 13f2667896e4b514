/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the built-in models need from the run, besides model/model.h. */
#pragma once
#include "model/model.h"

/* For check(): true if stored results are repeated.  An error that their version did not have must not refuse them. */
bool model_is_stored(const ModelCheck *check);

/* For check(): true if `name` is a [queue] with a visibility timeout. */
bool queue_section_times_out(const ModelCheck *check, const char *name);

/* For check(): true if one of the processes in the list `names` lacks the key `restart`. */
bool processes_lack_restart(const ModelCheck *check, const char *names);

/* Returns the mean time until a crashed process of a [process NAME] restarts, ns; infinite without `restart`. */
double process_section_downtime(const void *config);

/* For build() in the run without failures and loss: returns the result of build() for this section in the real run, which
 * has ended.  Returns NULL in the real run. */
const void *model_with_failures(const ModelScope *scope);

/* Call it after model_without_failures().  Returns the time at which that run has stopped; this is before model_end() only
 * if the run was too large. */
SimTime model_plan_horizon(const ModelScope *scope);

/* For build(): numbers a client, from 0, among those in all sections of this kind that have the same `servers`.  *number
 * is set before the processes start. */
void model_take_turn(ModelScope *scope, const char *servers, uint32_t *number);

typedef enum { MODEL_OF_SECTION, MODEL_OF_RUN } ModelLevel;

/* Stores a metric of this section, or adds to its total, but not both.  `denominator` is 0 unless it is a ratio. */
void model_store(ModelScope *scope, ModelLevel level, const char *metric, double value, double denominator);

/* Stores the values of this section, or of the whole run, in the table `histogram`. */
void model_store_histogram(ModelScope *scope, ModelLevel level, const char *name, const Histogram *values);

/* For build(): returns a random stream that depends on the name of the process, and not on the section.  So a caller and
 * a producer in two variants get the same one.  Each further call for a process returns another stream. */
Random model_arrivals_random(ModelScope *scope, const Program *program);

/* For report(): tells the user that a key of this section has decided the run.  The note changes no metric, and its text
 * ends with what to do.  A section has at most one note per key. */
void model_run_note(ModelScope *scope, const char *key, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* Returns a time of ipc_now() as users count it.  Free the text. */
char *model_time_text(const ModelScope *scope, SimTime time);
