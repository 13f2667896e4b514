/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A value with everything that qualifies it.  Tables, figures, captions and pages only draw it.
 *
 * A row is a variant at a sweep point, and a cell is one of its metrics.  A mark is a condition that a footnote
 * explains.  Some have a symbol, and each symbol has one meaning; the footnotes of the others name their variants. */
#pragma once
#include "report/stored/samples.h"

#define CELL_UNFINISHED "unfinished" /* stands in place of a difference with MARK_NO_DIFFERENCE */

/* These stand in place of an interruption. */
#define CELL_NOT_MID_STREAM "not mid-stream"
#define CELL_UNDEFINED "undefined"

/* Conditions that qualify a cell or a row, in the order of their footnotes.  A set has the bit 1 << mark for each. */
typedef enum {
    MARK_ABSENCE,
    MARK_DELIVERED_ONLY,
    MARK_PARTIAL,
    MARK_SOME_RUNS,
    MARK_UNDEFINED_RUNS,
    MARK_UNTIL_RESTART,
    MARK_PENDING_TIME,
    MARK_CUT_OFF,
    MARK_UNENDED,
    MARK_GROWING,
    MARK_ROUNDS_LEFT,
    MARK_BACKLOG,
    MARK_QUEUEING,
    MARK_MEAN_PERCENTILE,
    MARK_OVERLOADED,
    MARK_BRIEF_OVERLOAD,
    MARK_LOAD_UNCHECKED,
    MARK_FEW_RUNS,
    MARK_STARTS_WITH_CRASH,
    MARK_STARTS_UNFORMED,
    MARK_LATE_REPAIR,
    MARK_NO_DIFFERENCE,
    MARK_NO_VALUE,
    MARK_COUNT
} SummaryMark;

enum {
    MARKS_PARTIAL = 1U << MARK_DELIVERED_ONLY | 1U << MARK_PARTIAL,
    MARKS_SOME_RUNS = 1U << MARK_SOME_RUNS | 1U << MARK_UNDEFINED_RUNS,
    MARKS_STARRED =
        MARKS_PARTIAL | MARKS_SOME_RUNS | 1U << MARK_UNTIL_RESTART | 1U << MARK_ABSENCE | 1U << MARK_PENDING_TIME,
    MARKS_OVERLOAD = 1U << MARK_OVERLOADED | 1U << MARK_BRIEF_OVERLOAD,
    MARKS_LOWER_BOUND = 1U << MARK_CUT_OFF | 1U << MARK_UNENDED | 1U << MARK_GROWING | 1U << MARK_ROUNDS_LEFT |
                        1U << MARK_BACKLOG | 1U << MARK_QUEUEING,
};

typedef struct JudgedCell {
    Estimate estimate;   /* `count` is the number of its runs; with `cut`, it is a lower bound */
    guint marks;         /* without those of its row */
    const char *missing; /* static words in place of the value, such as "no receiver"; else NULL */
} JudgedCell;

JudgedCell cell_judge(const Samples *samples, RowId row, const char *metric);

/* True with fewer than five replications.  Tables and figures then show the range of the runs, because an interval says little. */
bool cells_show_ranges(const Samples *samples);

/* Returns the estimate with that range in place of its interval, if cells_show_ranges(). */
Estimate estimate_as_shown(const Samples *samples, Estimate estimate);

/* Like cell_judge(), with such an estimate.  No verdict may rest on it. */
JudgedCell cell_as_shown(const Samples *samples, RowId row, const char *metric);

/* Returns static words that say why a cell has no number, such as "no delivery". */
const char *cell_why_empty(const Samples *samples, RowId row, const char *metric);

/* True if all of several runs have the same value, although something in them is random. */
bool cell_has_equal_runs(const JudgedCell *cell);

guint marks_of_row(const Samples *samples, RowId row);

/* Returns the symbols that follow a value that stands alone, with those of its row.  Adds its marks to *used. */
const char *cell_symbols(const Samples *samples, RowId row, const JudgedCell *cell, guint *used);

/* The fewest and the most runs behind some values. */
typedef struct {
    guint least, most;
    bool is_pooled;   /* the values are percentiles of all these runs together */
    bool shows_range; /* see cells_show_ranges() */
} RunCount;

void run_count_include(RunCount *count, guint runs); /* ignores 0 */

/* Adds the runs that have a value of `metric`; all runs of the row if it is NULL or no metric of the results. */
void run_count_add(RunCount *count, const Samples *samples, RowId row, const char *metric);
RunCount run_count_of_all(const Samples *samples, const char *metric);
const char *run_count_text(RunCount count);   /* "10 runs" or "3 to 44 runs"; never freed */
const char *run_count_spread(RunCount count); /* "95 % confidence intervals", or "the range of the runs" */

/* Returns "3 of 10 runs".  Over several sweep points or cases, a count would add up their runs, so the text is "30 % of
 * the runs" or "all runs".  Free it. */
char *runs_share_text(const Samples *samples, size_t some, size_t all);

/* ---- marks.c: symbols and footnotes ---- */

/* Returns the symbols of a set of marks, such as "!*".  The text is never freed. */
const char *summary_symbols(guint marks);

/* Returns the text of a mark that questions a whole row, such as that for a repair that comes too late; else NULL. */
const char *mark_warning(SummaryMark mark);

const char *mark_meaning(SummaryMark mark);

typedef struct {
    const char *symbol, *meaning;
} MarkSymbol;

extern const MarkSymbol mark_symbols[]; /* ended by a NULL symbol */

/* Appends a footnote for each mark. */
void marks_explain(const Samples *samples, guint marks, GPtrArray *footnotes);

typedef struct {
    const char *heading;
    guint marks; /* of its cells */
} MarkedColumn;

/* The same for a table.  Each footnote learns which of its `count` columns have the mark. */
void marks_explain_columns(const Samples *samples, guint marks, const MarkedColumn *columns, guint count,
                           GPtrArray *footnotes);
