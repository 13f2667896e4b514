/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The thresholds for the loss at the end of a stream, which a run and a row of runs share. */
#pragma once
#include <stdbool.h>

#define LASTING_LOSS 0.01 /* a smaller final loss counts as recovered */

/* A rounding error must not decide. */
static inline bool loss_exceeds(double loss, double bound)
{
    return loss > bound + 5e-10;
}
