/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The detailed tables of `compare`: the values of `run` in pairs, their difference, and which one is better. */
#pragma once
#include "report/document/document.h"
#include "report/judge/baseline.h"

typedef struct Goals Goals; /* report/goal/goals.h */

typedef struct {
    const Samples *samples;
    Baseline baseline;
    const GArray *metrics; /* indices (guint) in samples->metrics */
    bool are_named;        /* the user has chosen the metrics */
    const Goals *goals;    /* may be NULL */
} Comparison;

/* Adds the tables, which have the labels "compare", "compare-2" and so on, and "compare-METRIC". */
void differences_add_details(Document *document, const Comparison *comparison);

/* True if the table of the deliveries in time takes the place of this metric's. */
bool differences_replace_by_in_time(const Samples *samples, Baseline baseline, guint metric);

enum { ALL_VARIANTS = -1 };

/* Adds them, for one variant or ALL_VARIANTS, to a document that has those of `run`. */
void differences_add_tables(Document *document, const Comparison *comparison, int variant);
