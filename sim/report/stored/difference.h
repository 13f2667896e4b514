/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The difference between the values that tables and figures show for two variants. */
#pragma once
#include "report/stored/samples.h"

/* Two values, and their difference `other` - `base`. */
typedef struct {
    Estimate other, base;
    Paired paired;
} Difference;

typedef Difference Subtraction(const Samples *samples, guint variant, guint against, guint point, guint metric);

/* The difference of the means of the runs. */
Difference difference_of_means(const Samples *samples, guint variant, guint against, guint point, guint metric);

/* The same, but a cost per delivery is pooled over the runs, as in samples_reported(). */
Difference difference_reported(const Samples *samples, guint variant, guint against, guint point, guint metric);
