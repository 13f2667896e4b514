/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The course of the delivery ratio around a failure, from its series by time of publication, averaged over the runs. */
#pragma once
#include "report/summary/summary_private.h"

#define DROP_DEPTH 0.01 /* a drop lies more than this below the delivery ratio before the failure */

typedef enum {
    DROP_ABSENT,
    DROP_SHORTER, /* than `drop` */
    DROP_ENDED,
    DROP_UNENDED,    /* it lasted until the last publication, but began too late for DROP_TO_THE_END */
    DROP_TO_THE_END, /* it covers the last tenth of the stream */
} DropKind;

typedef struct {
    bool is_known; /* false if the row has no series, or no failure after its first publication */
    double before; /* the median before the first failure */
    double lowest;
    double at_end;   /* the mean of the last tenth */
    bool is_diluted; /* `lowest` is a mean over a time that is longer than the drop */
    DropKind kind;
    double drop, step; /* the longest drop, and the resolution of the series, in seconds */
} DeliveryCourse;

/* Returns a course for each row of the summary.  Free the array. */
DeliveryCourse *courses_read(const Summary *summary, const Timeline *timelines);
