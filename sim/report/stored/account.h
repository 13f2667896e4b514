/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads the account of a messaging scenario.  An item is a call, or a message for one receiver.  Each planned item ends
 * in exactly one state, so the states add up to the plan, plus any calls beyond it.
 *
 * The names in the returned arrays are interned.  Free the arrays. */
#pragma once
#include "report/stored/samples.h"

#define ACCOUNT_PLANNED "work_planned"
#define ACCOUNT_EXTRA "work_extra"
#define ACCOUNT_COMPLETED "work_completed"
#define ACCOUNT_UNFINISHED "work_unfinished"
#define ACCOUNT_NOT_RECEIVED "work_not_received"
#define ACCOUNT_UNWANTED "work_unwanted"
#define ACCOUNT_ADDRESSED "consumer_planned"
#define ACCOUNT_PROCESSED "consumer_completed"

/* False for the results of releases before 1.2.0, and if a user's own metric has the name of a state. */
bool account_is_recorded(const Samples *samples);

/* Returns the metrics of the states that occur in some row.  ACCOUNT_COMPLETED is always the first. */
GPtrArray *account_states(const Samples *samples);

/* Returns the names of the sections that plan items in a row, in the order of the scenario. */
GPtrArray *account_senders(const Samples *samples, RowId row);

/* The same for the consumers that complete items.  Relays are not among them. */
GPtrArray *account_consumers(const Samples *samples, RowId row);

/* True if they share the work, so that a message is addressed to several, but only one has to process it. */
bool account_consumers_compete(const Samples *samples, RowId row);

/* Returns a sentence on what the overall ratio and time cover; NULL if no row has several senders. */
const char *account_pooling(const Samples *samples);

/* Returns what a sender plans, in the singular: "call", "message", or "item" if sections of both kinds have its name. */
const char *account_item(const Samples *samples, RowId row, const char *sender);

/* The same for all rows, and for all senders if `sender` is NULL.  Returns NULL if they plan different things. */
const char *account_shared_item(const Samples *samples, const char *sender);

/* The declared label or help of a metric, quantity or series says "call or message", or "calls or messages", where it
 * means what a sender plans.  Returns it with the common item in that place, if there is one, and with the length of the
 * worst window.  The text is interned, or NULL if `declared` is. */
const char *account_words(const Samples *samples, const char *declared);

/* Returns "metric[section]", or `metric` if `section` is NULL.  The text is interned. */
const char *account_metric(const char *metric, const char *section);

/* Returns the mean of a count, or 0.  `section` is NULL for the whole run. */
double account_count(const Samples *samples, RowId row, const char *metric, const char *section);

/* Returns the metrics of the drop reasons of queues, brokers and ZeroMQ that occur in some row.  They count copies. */
GPtrArray *account_drops(const Samples *samples);

/* Likewise for their other copies that were not delivered: queued, in flight, returned, expired and dead-lettered. */
GPtrArray *account_backlog(const Samples *samples);

/* True for a counter of RPC or sockets, such as rpc_dropped.  It counts packets or bytes, so reports leave it out. */
bool account_hides_counter(const char *metric);

/* True if a built-in metric is above 0 in some row. */
bool account_occurs(const Samples *samples, const char *metric);

/* The counts of items that were executed or received more than once; ended by NULL. */
extern const char *const account_duplicates[];

bool account_counts_duplicates(const char *metric);
