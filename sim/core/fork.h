/* SPDX-License-Identifier: GPL-3.0-or-later */
/* fork() for a program that may contain an interpreter with threads and locks of its own. */
#pragma once
#include <sys/types.h>

/* Like fork(), for a child that goes on to run Banyan. */
pid_t process_fork(void);

/* From now on, process_fork() calls `function` in place of fork(). */
void process_fork_use(pid_t (*function)(void));
