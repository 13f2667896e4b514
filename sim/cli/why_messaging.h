/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `why` for a scenario that has calls and messages, and no publications. */
#pragma once
#include "analysis/why/miss_table.h"
#include "experiment/experiment.h"

typedef struct {
    const Experiment *experiment;
    const Samples *stored; /* NULL: the runs are simulated */
    uint32_t variant;      /* or VARIANT_ALL */
    uint32_t point;        /* or POINT_ALL */
    Trials *trials;
} MessagingQuestion;

/* True if the plan has communication models, and no publications in this variant, or in VARIANT_ALL. */
bool why_is_about_messaging(const Plan *plan, uint32_t variant);

/* Prints the answer. */
bool why_messaging(const MessagingQuestion *question, GError **error);
