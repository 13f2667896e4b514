/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Runs jobs on the processes of an MPI launcher: rank 0 distributes jobs and stores results, the
 * other ranks do the jobs.
 *
 * MPI only starts the processes and tells them the address of rank 0.  Then the other ranks connect
 * to rank 0, which uses them like its own worker processes (pool.h).  If the program was built
 * without mpicc, there is only rank 0.
 */
#pragma once
#include "experiment/workers/pool.h"

/* Starts MPI if a launcher has started several processes.  On failure, returns false and sets *error
 * (SIM_ERROR_MACHINE). */
bool ranks_begin(GError **error);

/* True if a launcher has started this process.  Its output may then look like a terminal although it goes to a file. */
bool ranks_launched(void);

int ranks_count(void);          /* number of ranks; 1 without a launcher */
int ranks_number(void);         /* rank of this process, from 0 */
int ranks_listener(void);       /* the socket on which rank 0 listens */

/* For the first rank of a machine, the number of its ranks that do jobs; 0 for all other ranks. */
int ranks_working_here(void);

/* Does jobs with work->work() until rank 0 ends.  All other ranks call this function.  `hash` identifies the scenario
 * that this rank has read.  `failure` is the error from reading it, or NULL. */
void ranks_serve(const Pool *work, const char *hash, const GError *failure);

/* Accepts the connection of another rank; only rank 0 calls this function.  Returns the socket, or -1 if no rank is
 * waiting.  If the other rank has not read the scenario with this hash, returns -1 and sets *error. */
int ranks_accept(const char *hash, GError **error);
