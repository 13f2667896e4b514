/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The columns that account for every copy of a message in a communication model (Account in ipc/host/ipc.h). */
#pragma once
#include "model/model.h"
#include "report/summary/summary.h"

/* True if the summary shows the message counters of this model, and some copies were not delivered. */
bool balance_applies(const Summary *summary, const Model *model);

/* True if in each row the copies are the messages sent, and those delivered are the messages received. */
bool balance_is_direct(const Summary *summary, const Model *model);

/* Appends a SummaryColumn for each outcome other than delivery and drop, unless it is 0 in all rows, or its metric is
 * in the set `shown`.  Adds the metrics to that set. */
void balance_add_remainder(const Summary *summary, const Model *model, GHashTable *shown, GPtrArray *columns);

/* Appends the total, and the outcomes that add up to it, unless they are in the set `shown`. */
void balance_add_all(const Summary *summary, const Model *model, GHashTable *shown, GPtrArray *columns);

/* Returns the footnote that names the terms of that sum.  Free it. */
char *balance_legend(const Summary *summary, const Model *model);
