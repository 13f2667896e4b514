/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What this machine allows the program to use: memory, cores and open files.
 *
 * The limits of containers, systemd and Slurm count, too.  They are in the control group of this process or in one of
 * its parents (cgroup version 1 or 2). */
#pragma once
#include <stdint.h>
#include <sys/types.h>

/* Returns how many bytes of memory are free without swapping, for all processes together; UINT64_MAX if this is
 * unknown.  The file cache counts as free. */
uint64_t machine_free_memory(void);

/* The same for a single process, for which `ulimit -v` and `ulimit -d` apply in addition. */
uint64_t machine_process_memory(void);

/* Returns the bytes of memory that a process has written to; 0 if this is unknown. */
uint64_t machine_used_memory(pid_t process);

/* Returns the number of cores that the affinity and the CPU quota of this process allow; at least 1. */
unsigned machine_cores(void);

/* Returns how many of `wanted` connections this process can have open; at least 1.  Raises its limit if it may. */
unsigned machine_connections(unsigned wanted);

/* For tests: a directory that is put before the paths in /proc and /sys; "" for the real ones. */
extern const char *machine_root;
