/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Common parts of the readers of latencies.  Used only in dataset/. */
#pragma once
#include "core/csv.h"
#include "dataset/latencies.h"

typedef enum {
    FORM_WRONG,
    FORM_PLAIN,                 /* a matrix of numbers */
    FORM_TITLED,                /* a matrix with column labels in the first line */
    FORM_LABELLED,              /* a matrix with column and row labels */
    FORM_ROW_LABELS,            /* a matrix with only row labels */
    FORM_LIST,                  /* lines "from to value" */
    FORM_TABLE,                 /* lines "from to value" after a line with column names */
} LatencyForm;

/* Detects the form without changing the text.  Returns FORM_WRONG and sets *error if several forms are possible. */
LatencyForm latency_form(const Text *text, const LatencyFile *file, GError **error);

/* Parses a value and sets *out.  Sets *out to NaN for an empty field, "NA", "-", 0 and negative numbers.  False if
 * the field is not a number. */
bool latency_value(const Csv *table, const char *field, double *out);
