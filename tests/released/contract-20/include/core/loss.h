/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Message loss on a link: messages are lost independently, or in bursts.
 *
 *     1 %                                 every message is lost with this probability
 *     gilbert-elliott(P, R, GOOD, BAD)    the link is in a good or a bad state; after each
 *                                         message the good state changes to bad with
 *                                         probability P, and bad to good with R.  GOOD and
 *                                         BAD are the shares of messages lost in each state
 *                                         (default: 0 and 100 %)
 *
 * Sources: E. N. Gilbert, "Capacity of a burst-noise channel", BSTJ 39, 1960;
 * E. O. Elliott, "Estimates of error rates for codes on burst-noise channels",
 * BSTJ 42, 1963.
 */
#pragma once
#include <stdbool.h>

#include "core/random.h"
#include "core/units.h"

/* All fields are zero if no messages are lost. */
typedef struct {
    double good;                /* share of messages lost in the good state, 0..1 */
    double bad;                 /* share of messages lost in the bad state, 0..1 */
    double turn_bad;            /* probability that a good state becomes bad after a message */
    double turn_good;           /* probability that a bad state becomes good after a message */
} Loss;

/* The state of one link.  loss_next() replaces LOSS_UNKNOWN by a random state at the first message. */
typedef enum { LOSS_UNKNOWN, LOSS_GOOD, LOSS_BAD } LossState;

/* Parses "1 %" or "gilbert-elliott(P, R, GOOD, BAD)".  Returns true and sets *out, or returns false and sets *error
 * (SIM_ERROR_SYNTAX, RANGE or UNKNOWN). */
bool loss_parse(const char *text, Loss *out, GError **error);

/* True if messages can be lost. */
static inline bool loss_any(const Loss *loss) { return loss->good > 0 || (loss->turn_bad > 0 && loss->bad > 0); }
/* True if the loss depends on the state of the link. */
static inline bool loss_bursts(const Loss *loss) { return loss->turn_bad > 0; }

/* True if the next message is lost; updates *state if bursts are possible.  Uses one random
 * number per message without bursts, and two with bursts (three for the first message). */
bool loss_next(const Loss *loss, LossState *state, Random *random);
