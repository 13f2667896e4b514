/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What `compare` shows to people: the values of `run` in pairs, their difference, and which one is better. */
#pragma once
#include "report/document/document.h"
#include "report/judge/baseline.h"
#include "report/judge/decision.h"

typedef struct {
    const Samples *samples;
    Baseline baseline;
    const GArray *metrics; /* indices (guint) in samples->metrics */
    bool are_named;        /* the user has chosen the metrics */
} Comparison;

/* The set-up and the tables, which have the labels "compare", "compare-2" and so on, and "compare-METRIC". */
Document *differences_document(const Comparison *comparison);

/* A cell of a last column. */
typedef struct {
    const char *metric; /* for the deliveries in time: the delivery ratio whose deliveries count */
    bool is_in_time;
    RowPair rows;
    Decision decision;
} TableDecision;

/* Returns a TableDecision for each row of these tables, and of those that a sentence replaces.  Free the array. */
GArray *differences_decisions(const Comparison *comparison);

/* True if all runs of a row have the same value, but `run` prints an interval, because others may well differ. */
bool differences_row_may_vary(const Samples *samples, RowId row, const char *metric);

enum { ALL_VARIANTS = -1 };

/* Adds only the tables, for one variant or ALL_VARIANTS, to a document that has those of `run`. */
void differences_add_tables(Document *document, const Comparison *comparison, int variant);
