/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Operations for the test cases in rows.c.  Each call prints one line with the channel, the
 * operation and its result, but no times.  If a call closes its channel, it prints the reply code
 * and opens a new channel. */
#pragma once
#include <stdbool.h>

typedef struct Chan Chan;

/* Starts a test case.  Each test case has its own queues and exchanges. */
void fresh(const char *row);
Chan *chan(const char *name);                       /* a channel with its own connection */
Chan *silent_chan(const char *name, int seconds);   /* agrees on this heartbeat, but sends none */
void closes(Chan *chan);                            /* closes the connection */
void restart(bool clean);                           /* restarts the broker after a shutdown or a crash */

/* Options are separated by spaces; some have a value, for example ttl=50:
 * exchange: direct fanout topic headers, durable alternate=X passive
 * queue: durable exclusive auto-delete passive ttl= expires= maxlen= reject-publish dlx= dlk= maxprio= sac
 * bind: to-exchange any all-with-x any-with-x; all others are headers, for example t=r
 * publishes: persistent mandatory ttl= priority=; all others are headers
 * consumes: auto priority= */
void exchange(Chan *chan, const char *name, const char *options);
void queue(Chan *chan, const char *name, const char *options);
void binds(Chan *chan, const char *queue, const char *exchange, const char *key, const char *options);
void deletes(Chan *chan, const char *queue);
void publishes(Chan *chan, const char *exchange, const char *key, const char *text, const char *options);
void gets(Chan *chan, const char *queue);           /* gets a message without acknowledging it */
void drains(Chan *chan, const char *queue);         /* gets and acknowledges all messages */
void dies_of(Chan *chan, const char *queue);        /* gets a message and prints its x-death history */
void consumes(Chan *chan, const char *queue, const char *options);
void takes(Chan *chan);                             /* prints deliveries as CONSUMER:TEXT */
void acks(Chan *chan, const char *text, bool many);
void rejects(Chan *chan, const char *text, bool many, bool requeue);
void recovers(Chan *chan);
void prefetches(Chan *chan, int count, bool all);
void numbers(Chan *chan);                           /* switches to confirm mode */
void confirms(Chan *chan);                          /* prints the returns and confirms received */
void transacts(Chan *chan, const char *what);       /* select or commit */
void depth(Chan *chan, const char *queue);          /* prints the number of ready messages */
void state(Chan *chan);                             /* prints whether the channel is open */
unsigned deliveries(const Chan *chan);              /* messages received with gets() and takes() */
const char *delivery(const Chan *chan, unsigned i); /* the text of one of the last of them */
void settle(void);                                  /* waits until all frames have arrived */
void waits(int ms);
void rows(void);
void rows_limits(void);
void rows_chosen(char **range);                     /* all rows; or the random ones from range[0] to range[1] */
