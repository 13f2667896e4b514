/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How far and how long the delivery ratio drops after a failure.  It reads the series by time of publication, averaged
 * over the runs. */
#pragma once
#include "report/summary/summary_private.h"

#define DROP_DEPTH 0.01 /* a drop lies more than this below the delivery ratio before the failure */

typedef enum {
    DROP_ABSENT,
    DROP_SHORTER, /* than `length` */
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
    double length, step; /* of the longest drop, and of a step of the series, in seconds */
} DeliveryDrop;

/* Returns the drop of each row of the summary.  Free the array. */
DeliveryDrop *delivery_drops_read(const Summary *summary, const Timeline *timelines);
