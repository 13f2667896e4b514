/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A failure that names its victims can still hit others in each run, if a node set, a group, a placement or a time is
 * random.  Only the run knows this.  It then ends the table `risk` with a row in which `cut_off` is -1. */
#pragma once
#include <math.h>

#include "world/result.h"

#define RISK_OF_DRAWN_VICTIMS \
    ((RiskRow){ .second = NAN, .third = NAN, .cut_off = -1, .behind = NAN, .source_loss = NAN })

static inline bool risk_is_of_drawn_victims(const RiskRow *row)
{
    return row->cut_off < 0;
}
