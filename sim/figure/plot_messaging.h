/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The default figures of calls and messages. */
#pragma once
#include "figure/plot_parts.h"

#define PLOT_COMPLETED_OVER_TIME "completed-over-time"
#define PLOT_WAITING_OVER_TIME "waiting-over-time"
#define PLOT_OPEN_CALLS "rpc_queued"

enum { PLOT_STEADY_VALUES = 3 }; /* a series with more values than this is worth a figure */

/* Returns the number of different values that a series has in the run in which it has most. */
int plot_series_values(Samples *samples, const char *series);

/* Adds the figure of the open calls if they change, with those that wait at the servers.  Call it after
 * plot_choice_list(). */
void plot_choice_waiting_calls(GPtrArray *requests, Samples *samples, bool is_listed);

/* Adds the completed calls or messages per second, if the runs have this series and no request has the name.  The figure
 * is listed only if a failure begins or ends during the work. */
void plot_choice_completed(GPtrArray *requests, Samples *samples);

/* Adds the processed messages of each [consumer] section, if there are several and they get copies. */
void plot_choice_subscribers(GPtrArray *requests, Samples *samples);
