/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The one table of `compare`: delivery, two times and cost for each variant and sweep point.  The answer quotes its
 * cells (report/answer/quote.h). */
#pragma once
#include "report/answer/series.h"
#include "report/judge/comparison.h"
#include "report/summary/cell_text.h"
#include "report/summary/differences.h"

#define OVERVIEW_HALF 0.5
#define OVERVIEW_NEARLY_ALL 0.99

/* For a printed share, which has a rounding error. */
static inline bool overview_is_nearly_all(double share)
{
    return share >= OVERVIEW_NEARLY_ALL - 1e-12;
}

typedef enum {
    OVERVIEW_SHARE, /* the delivered or completed share */
    OVERVIEW_TIME,  /* the time that this share needs to reach a level */
    OVERVIEW_METRIC,
} OverviewKind;

typedef struct OverviewColumn {
    OverviewKind kind;
    const char *metric; /* for a time: that of its share */
    double level;
    const struct OverviewColumn *share;     /* for a time: the column of its share */
    const struct OverviewColumn *tie_break; /* orders the rows that have the same value here; may be NULL */
    Scale scale;
    bool has_difference;  /* beside it; true for the first metric of `answer`, and else for the shares */
    bool is_asked;        /* `answer` names it */
    bool is_goal;         /* a goal names it */
    bool is_burden;       /* only the answer quotes it, and less is better */
    bool is_unquoted;     /* the answer has no line on it */
    bool is_detail;       /* a screen leaves it to the details */
    GHashTable *findings; /* the cache of overview_finding() */
} OverviewColumn;

/* False if a metric of the user has taken the name. */
static inline bool column_is_of(const OverviewColumn *column, const char *built_in)
{
    return g_str_equal(column->metric, built_in) && measure_is_built_in(built_in);
}

typedef struct {
    const Samples *samples;
    const Goals *goals; /* NULL unless it has criteria */
    Baseline baseline;
    GPtrArray *columns; /* OverviewColumn *; a share, if there is one, is the first */

    GPtrArray *subjects;    /* the columns that the scenario cares about; empty only if there is no column */
    bool is_subject_chosen; /* by `answer`, a goal or a [plot] */
    Study *study;

    /* Each group is a GArray of the RowId that compete: the variants at one sweep point, or else the values of the
     * compared keys.  The groups are in the order of their swept values. */
    GPtrArray *groups;
    GArray *rows; /* those of all groups, in the order of the table */
    Pairing *pairings;
    Owner *owner;
} Overview;

/* The delivered or completed share of all senders together; NULL if the study has none. */
const char *overview_share(const Samples *samples);

Overview *overview_new(const Comparison *comparison);
void overview_free(Overview *overview);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Overview, overview_free)

/* Returns a copy with an empty cache.  It belongs to the overview, but is not among its columns. */
OverviewColumn *overview_column_new(const Overview *overview, OverviewColumn column);

/* Returns the first column of a metric, or NULL. */
OverviewColumn *overview_find_column(const Overview *overview, const char *metric);

/* True if a series has at least OVERVIEW_NEARLY_ALL of a share in some rows, and less in others. */
bool overview_crosses_level(const Overview *overview, const OverviewColumn *share);

static inline RowId group_row(const GArray *group, guint index)
{
    return g_array_index(group, RowId, index);
}

/* A time is in ms, and is infinite if the share stays below the level. */
JudgedCell overview_cell(const Samples *samples, const OverviewColumn *column, RowId row);
CellText overview_text(const Overview *overview, const OverviewColumn *column, RowId row);

/* The value that the cell prints; NaN if it has none. */
double overview_number(const Overview *overview, const OverviewColumn *column, RowId row);

/* True if a share reaches the level of its time only with the copies that follow a restart, which have no latency. */
bool overview_needs_catch_ups(const Overview *overview, const OverviewColumn *column, RowId row);

/* Free the text. */
char *overview_heading(const Samples *samples, const OverviewColumn *column, bool has_unit);

/* Compares two rows as if rows.base were the baseline, with Holm's correction if they are of one group, and else with
 * Bonferroni's.  For a time, the difference is that of the shares at the earlier one. */
Finding overview_finding(const Overview *overview, const OverviewColumn *column, RowPair rows);

/* Its rows.base is the baseline in the group of this row; the row itself if the group lacks it. */
const Pairing *overview_pairing(const Overview *overview, RowId row);

/* Adds the table with its notes, and the label "overview".  It is fitted to a screen of this width; with 0, it has a title
 * and all details. */
void overview_add_table(Document *document, const Overview *overview, guint width);
