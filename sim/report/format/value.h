/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The one way to write a result: a value, its confidence interval, or a difference.
 *
 * A percentage has one decimal, and two above 99.9.  It gets more where it would be rounded to 0.  It gets one more where
 * it would be rounded up to a target such as 99 or 100, and then stays below that.  Other values have at least three
 * significant digits.  The ends of an interval are rounded outwards, and a lower bound down.  With `scale.whole`, an
 * integer has no decimals, and any other value at least one.
 *
 * All arguments are in the unit of the metric, which `scale` converts. */
#pragma once
#include "report/format/table.h"

#define INTERVAL_HEADING "95\u00a0%\u00a0confidence interval"
#define INTERVAL_HINT "(95\u00a0%\u00a0interval)"
#define RANGE_HEADING "range of the\u00a0runs"
#define INTERVAL_EQUAL_RUNS "same in all runs"
#define INTERVAL_EXACT "exact"

typedef struct {
    char *value;      /* such as "98.5", "1,200" or ">14.9" */
    const char *mark; /* follows the value; may be "" */
    char *interval;   /* "95.4 to 99.1", or the words above; NULL for one run, a median or a lower bound */
    bool is_empty;    /* `value` says why there is no number */
} CellText;

void cell_text_clear(CellText *cell);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(CellText, cell_text_clear)

/* Returns a number without its unit; "–" for NaN.  Free it. */
char *value_text(double value, Scale scale);

/* Returns the value that this text stands for. */
double value_as_printed(double value, Scale scale);

/* Like value_text(), without zeros at the end, for a number that stands in no table.  Free it. */
char *value_brief(double value, Scale scale);

/* Returns such a number with its unit, for a sentence: "98.5 %".  Free it. */
char *value_with_unit(const char *number, Scale scale);

/* `mark` is not copied. */
CellText value_cell(const Estimate *estimate, Scale scale, const char *mark);
CellText value_missing(const char *reason);

/* The difference of `value` to `base`, with its sign and at least the decimals of both.  An interval that excludes 0 is
 * seen to do so. */
CellText value_difference(const Estimate *difference, double value, double base, Scale scale);

/* Returns CellText.interval for the cell of its value: "(95.4 to 99.1)", or below the value "95.4–99.1".  Free it. */
char *value_joined_interval(const char *interval, bool is_below);

/* Adds the value with its mark to a table, and the interval as a second cell if the table has that column. */
void table_add_value(Table *table, const CellText *cell, bool has_interval_column);
