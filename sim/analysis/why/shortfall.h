/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What `why` says about calls and messages: their final states (report/stored/account.h), the reasons for drops, and
 * the share that is completed without each failure, loss and full queue.  The shortfall is the items that are not completed. */
#pragma once
#include "analysis/why/miss_table.h"
#include "core/owner.h"

#define SHORTFALL_PACKETS "packets_lost"

/* The same runs without some failures or losses. */
typedef struct {
    GArray *removed;     /* array of Edit; empty for the unchanged runs */
    double *completed;   /* the mean share of each sender; NaN if no run has one */
    const char *problem; /* why there is no result; else NULL */
} ShortfallTrial;

/* One variant, at the sweep point where it completes the smallest share. */
typedef struct {
    uint32_t variant, point; /* in the plan */
    RowId stored;            /* in the samples */
    guint runs;
    GPtrArray *senders;   /* from account_senders() */
    GArray *replications; /* array of uint32_t: the runs that are repeated; none without a shortfall */
    GArray *trials;       /* array of ShortfallTrial; the first is unchanged.  Empty if there is nothing to try. */
} ShortfallRow;

typedef struct {
    Owner *owner; /* of all its parts */
    const Plan *plan;
    const Samples *samples;
    uint32_t point;    /* the one that was asked for, or POINT_ALL */
    GArray *rows;      /* array of ShortfallRow */
    GPtrArray *states; /* from account_states() */
    GPtrArray *drops;  /* from messaging_leftovers() */
} Shortfall;

/* Reads the rows of a variant, or of VARIANT_ALL.  The samples must have the account. */
Shortfall *shortfall_read(const Plan *plan, const Samples *samples, uint32_t variant, uint32_t point);
void shortfall_free(Shortfall *shortfall);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Shortfall, shortfall_free)

/* Returns the mean of a count in a row.  `sender` is NULL for the whole run. */
double shortfall_count(const Shortfall *shortfall, const ShortfallRow *row, const char *metric, const char *sender);

const Scenario *shortfall_scenario(const Plan *plan, const ShortfallRow *row);

/* Fills ShortfallRow.trials.  Returns false and sets *error after Ctrl-C. */
bool shortfall_try(Shortfall *shortfall, Trials *trials, GError **error);

/* ---- shortfall_text.c ---- */

void shortfall_add(Document *document, const Shortfall *shortfall);
char *shortfall_json(const Shortfall *shortfall);
