/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How the report() of a section tells the user that one of its keys has decided the run.  This header is not installed. */
#pragma once
#include "model/model.h"

/* Adds a note to the result of the run, which changes no metric.  The text ends with what to do.  A section has at most
 * one note per key. */
void model_run_note(ModelScope *scope, const char *key, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* Returns a time of ipc_now() as users count it.  Free the text. */
char *model_time_text(const ModelScope *scope, SimTime time);
