/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The topics and prefixes by which other modules recognize remarks. */
#pragma once
#include <string.h>

#include "world/result.h"

static inline bool result_has_remark(const RunResult *result, const char *topic)
{
    for (guint i = 0; i < result->remarks->len; i++)
        if (strcmp(g_array_index(result->remarks, RemarkRow, i).topic, topic) == 0)
            return true;
    return false;
}

/* A remark whose topic begins like this is a note, not a warning: it is printed to standard error in every format, and
 * --strict ignores it. */
#define REMARK_NOTE "note: "

/* The topics of the notes about load.  With REMARK_END_OVERLOADED, they are printed as one cause. */
#define REMARK_OVERLOAD REMARK_NOTE "overload"
#define REMARK_OVERFLOW REMARK_NOTE "overflow"
#define REMARK_SATURATED REMARK_NOTE "full with misses"
#define REMARK_PEAK_LOAD REMARK_NOTE "perhaps full"
#define REMARK_LOAD_PASSED REMARK_NOTE "load passed" /* a high load that has passed was no overload */
#define REMARK_CROWDED REMARK_NOTE "crowded"         /* a protocol's advice against the load */

/* The topic of the note that loss has stalled a connection, which is no question of load. */
#define REMARK_STALLED REMARK_NOTE "stalled"

/* The topics of the notes that idle connections of the protocol, or of a communication model, kept their windows. */
#define REMARK_IDLE REMARK_NOTE "over-idle"
#define REMARK_IDLE_MODEL REMARK_IDLE " of a model"

/* The topics of the remarks that the run ended while publications were under way. */
#define REMARK_END "end"
#define REMARK_END_OVERLOADED "end of an overload"

/* The topic of the note that a protocol of a plug-in may have held a publication back until after the end. */
#define REMARK_HELD REMARK_NOTE "held"

/* The topic of the remark that the first publication coincides with a crash. */
#define REMARK_START "start"

/* The topic of the remark that the first publication precedes the overlay. */
#define REMARK_FORMING "forming"

/* The topic of the note that a store for recovery was too small is REMARK_NOTE, this, and the key of the store. */
#define REMARK_STORE "store "

/* The topic of the note that all deliveries were over before the first repair. */
#define REMARK_LATE_REPAIR REMARK_NOTE "late repair"

/* The topics of the notes that a stream was too short for a check of the load begin like this. */
#define REMARK_UNCHECKED REMARK_NOTE "unchecked"
#define REMARK_UNCHECKED_EXCESS REMARK_UNCHECKED " excess"

/* The topic of the note that the run ended before the last of a limited number of rounds. */
#define REMARK_ROUNDS_LEFT REMARK_NOTE "rounds left"

/* The same for rounds that no run is long enough for. */
#define REMARK_ENDLESS_ROUNDS REMARK_NOTE "endless rounds"

/* The topic of the note that a restart closed the cost window while nodes still repeated publications. */
#define REMARK_RESTART_CUTS_COST REMARK_NOTE "restart cuts cost"

/* The topic of a warning about a failure is this and its name, perhaps after REMARK_CHANCE. */
#define REMARK_FAILURE "failure "
