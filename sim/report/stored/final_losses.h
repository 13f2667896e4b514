/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Decides from the final losses of several runs whether their mean interruption is still growing. */
#pragma once
#include "report/stored/lower_bound.h"
#include "report/stored/row_pair.h"

#define INTERRUPTION_LIMIT "interruption_limit_ms"
#define INTERRUPTION_OPEN "interruption_open"
#define INTERRUPTION_FINAL_LOSS "interruption_final_loss"
#define INTERRUPTION_FINAL_ERROR "interruption_final_error"

/* True for the built-in metric, and false for a user's own of that name. */
bool is_interruption(const char *metric);

typedef struct {
    guint runs;     /* that have an interruption */
    guint open;     /* those in which it is clearly still growing */
    guint recorded; /* those with a final loss, which 1.4.0 did not store */
    guint lasting;  /* those in which it exceeds LASTING_LOSS, if only by chance */
    double sum, squared_errors;
} FinalLosses;

void final_losses_add(FinalLosses *losses, MetricLookup *value_of, const void *run);

/* `runs` has a Sample for each replication of the row that counts. */
FinalLosses final_losses_of_runs(const Samples *samples, RowId row, const GArray *runs);
FinalLosses final_losses_of_row(const Samples *samples, RowId row);

/* True if the mean interruption gets the mark `>`. */
bool final_losses_persist(FinalLosses losses);
