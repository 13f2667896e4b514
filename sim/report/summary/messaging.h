/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The tables of a messaging scenario, from its account (report/stored/account.h). */
#pragma once
#include "report/summary/summary.h"

/* ---- messaging.c ---- */

/* Appends the tables of the senders, of their final states and of the consumers.  Returns false, and appends none, if
 * the results have no planned calls or messages. */
bool messaging_add_account(Summary *summary);

/* Returns the metrics of drops, backlog and duplicates that occur in some row.  Free the array. */
GPtrArray *messaging_leftovers(const Samples *samples);

/* Appends the table of drops, backlog and duplicates, without the metrics in the set `shown`. */
void messaging_add_leftovers(Summary *summary, GHashTable *shown);

/* Returns the senders if all rows have the same few, and else one NULL for the whole run.  Free the array. */
GPtrArray *messaging_compared_senders(const Samples *samples);

/* Returns the leading metrics (interned, ended by NULL) for each of these.  Free the array. */
GPtrArray *messaging_headline(const Samples *samples);

/* ---- messaging_notes.c: these append footnotes ---- */

/* Defines "completed", its rate and its time, for a caption. */
void messaging_define_headline(const Samples *samples, GPtrArray *footnotes);

/* Says what is special about these metrics in this study, such as a closed loop that was held up. */
void messaging_explain_headline(const Samples *samples, GPtrArray *footnotes);
void messaging_explain_reading(const Samples *samples, GPtrArray *footnotes); /* the same without the definitions */

/* Names a key that explains the unfinished calls, or the lost messages. */
void messaging_advise(const Samples *samples, GPtrArray *footnotes);

/* Returns a note on why a row has more drops than its subscribers have missed; NULL if it does not. */
const char *messaging_surplus_drops(const Samples *samples, RowId row);
