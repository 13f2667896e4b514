/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Decides from several runs whether a period, such as their mean interruption, has not ended. */
#pragma once
#include "report/stored/lower_bound.h"

#define INTERRUPTION_LIMIT "interruption_limit_ms"
#define INTERRUPTION_OPEN "interruption_open"
#define INTERRUPTION_FINAL_LOSS "interruption_final_loss"
#define INTERRUPTION_FINAL_ERROR "interruption_final_error"

/* True for the built-in metric, and false for a user's own of that name. */
bool is_interruption(const char *metric);

/* Also true for that of a node set. */
bool is_any_interruption(const char *metric);

typedef struct {
    guint runs;     /* that have an interruption */
    guint open;     /* those in which it is clearly still growing */
    guint recorded; /* those with a final loss, which 1.4.0 did not store */
    guint lasting;  /* those in which it exceeds LASTING_LOSS, if only by chance */
    double sum, squared_errors;
} FinalLosses;

FinalLosses final_losses_of_row(const Samples *samples, RowId row);

/* True if the mean interruption gets the mark `>`. */
bool final_losses_persist(FinalLosses losses);

/* What keeps a period with METRIC_UNENDED from meeting an upper limit. */
typedef struct {
    guint runs;         /* those with time_lacks_end() */
    FinalLosses losses; /* only for the interruption */
} Unended;

Unended unended_of_row(const Samples *samples, RowId row, const char *metric);

/* Under background loss, the runs together can show a lasting damage that no single run proves. */
static inline bool unended_occurs(Unended unended)
{
    return unended.runs > 0 || final_losses_persist(unended.losses);
}
