/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Switches planted faults on at run time, so that one build has them all.
 *
 * MUTANTS=,3,7, switches two faults on.  Each fault that a run reaches creates a file in the directory MUTANT_LOG. */
#pragma once
#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static inline bool mutant_look_up(const char *name)
{
    const char *active = getenv("MUTANTS");
    const char *directory = getenv("MUTANT_LOG");
    if (!active || !directory)
        return false;

    int saved_errno = errno;
    char path[FILENAME_MAX];
    snprintf(path, sizeof path, "%s/%s", directory, name);
    FILE *mark = fopen(path, "w");
    if (mark)
        fclose(mark);
    errno = saved_errno;

    return strstr(active, name) != NULL;
}

#define MUTANT(number) \
    ({ \
        static int is_active_ = -1; \
        if (is_active_ < 0) \
            is_active_ = mutant_look_up("," #number ","); \
        is_active_; \
    })
