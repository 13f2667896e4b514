/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Joins the steps of a rate that hold so few completions that a steady rate would jump up and down. */
#pragma once
#include <stdbool.h>

typedef struct {
    double count;    /* of the completions, as a mean over the runs */
    bool has_change; /* a failure starts or ends in this step */
    bool begins;     /* the result: this step is not averaged with the previous one */
} RateStep;

/* Sets `begins`, and returns the most steps with completions that are averaged.  Returns 0 if the steps need no joining.
 * An outage and a burst keep their own steps. */
int sparse_rate_join(RateStep *steps, int count);
