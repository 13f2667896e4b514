/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The progress of an experiment: one line on standard error. */
#pragma once
#include <stdbool.h>
#include <stdint.h>

/* The caller updates `total`, `finished`, `under_way` and `events`. */
typedef struct {
    uint64_t total, finished;       /* numbers of runs */
    double under_way;               /* the sum of the finished parts of the runs that are under way */
    uint64_t before;                /* number of runs that were already stored at the start */
    uint64_t events;                /* number of events in the runs since the start */
    int64_t started;                /* time at which the experiment started, us */
    int64_t drawn;                  /* time at which the progress line was last drawn, us */
    int width;                      /* number of characters of the progress line; 0: no line is on the terminal */
    const char *step;               /* what the runs are for, in place of their speed; may be NULL */
    bool may_grow;                  /* `total` has only the runs that are known so far */
    bool shown, colored;
} Progress;

/* Returns the progress of `total` runs, of which `finished` were already stored.  The line is drawn only if `shown`
 * is true.  It has no colors if the environment variable NO_COLOR is set. */
Progress progress_start(uint64_t total, uint64_t finished, bool shown);

void progress_draw(Progress *progress);         /* draws the progress line, at most 10 times per second */
void progress_wipe(Progress *progress);         /* removes the progress line from the terminal */

/* Returns the text of the progress line after `elapsed_s` seconds, without colors.  Free it. */
char *progress_text(const Progress *progress, double elapsed_s);
