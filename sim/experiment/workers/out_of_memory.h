/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Ends a run that outgrows the memory, before the kernel ends the whole job or another program. */
#pragma once
#include <glib.h>
#include <stdbool.h>
#include <stdint.h>

/* The exit status of a worker process that could not allocate memory. */
enum { SHORTAGE_STATUS = 99 };

/* If an allocation fails, the process ends with this status.  It says so, unless that is a worker's SHORTAGE_STATUS. */
void shortage_exit_on_failure(int status);

/* Returns the cause and remedy for a run that has outgrown the memory; free it.  `overload` is from its RunProgress. */
char *shortage_advice(const char *overload);

/* Watches the memory of the machine while workers are running. */
typedef struct {
    uint64_t free_at_start;
    uint64_t inherited; /* memory that a new worker shares with its parent */
    gint64 next_look;   /* monotonic time, us */
} Shortage;

Shortage shortage_begin(void);

/* True if it is time for the next call of shortage_victim(). */
bool shortage_is_due(Shortage *shortage);

/* `processes` are `count` workers; 0 stands for none.  If they must give back memory, returns the index of the largest
 * one and sets *bytes to its memory.  Otherwise returns -1. */
int shortage_victim(const Shortage *shortage, const pid_t *processes, unsigned count, uint64_t *bytes);
