/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Selects the rows at which the answer quotes the columns beside its subject.
 *
 * They are where a goal is just met, else at the best setting, else at the lowest share at which all series reach
 * half, else at the last point. */
#include <math.h>

#include "report/answer/quote_private.h"
#include "report/goal/goals.h"

static bool meets_goals(const Goals *goals, const Series *series, guint index)
{
    return goals_are_met(goals, series_row(series, index));
}

/* Returns the place that meets the goals next to one that misses them, or else the best setting; -1 if there is none. */
static int deciding_place(const Overview *overview, const Series *series)
{
    const Goals *goals = overview->goals;
    for (guint i = 1; goals && i < series->rows->len; i++)
        if (meets_goals(goals, series, i - 1) != meets_goals(goals, series, i))
            return (int)(meets_goals(goals, series, i) ? i : i - 1);

    if (!overview->study->axis_is_design)
        return -1;

    int best = -1;
    for (guint i = 0; best < 0 && i < overview->subjects->len; i++)
        best = course_best(overview, overview->subjects->pdata[i], series);
    return best < 0 ? course_best(overview, overview->columns->pdata[0], series) : best;
}

GArray *rivals_rows(const GPtrArray *rivals, guint place)
{
    GArray *rows = g_array_new(FALSE, FALSE, sizeof(RowId));
    for (guint s = 0; s < rivals->len; s++) {
        RowId row = series_row(rivals->pdata[s], place);
        g_array_append_val(rows, row);
    }
    return rows;
}

/* A series without a deciding place takes that of the first which has one.  Returns NULL if none has. */
static GArray *deciding_rows(const Overview *overview, const GPtrArray *rivals)
{
    GArray *rows = NULL;
    for (guint s = 0; s < rivals->len; s++) {
        int place = deciding_place(overview, rivals->pdata[s]);
        if (place < 0)
            continue;

        if (!rows)
            rows = rivals_rows(rivals, (guint)place);
        g_array_index(rows, RowId, s) = series_row(rivals->pdata[s], (guint)place);
    }
    return rows;
}

/* Infinite unless the study has a share, and all rows reach half. */
static double lowest_share(const Overview *overview, const GArray *rows)
{
    const OverviewColumn *share = overview->columns->pdata[0];
    double lowest = INFINITY;
    for (guint i = 0; share->kind == OVERVIEW_SHARE && i < rows->len; i++) {
        double value = overview_number(overview, share, group_row(rows, i));
        if (!(value >= OVERVIEW_HALF))
            return INFINITY;
        lowest = fmin(lowest, value);
    }
    return lowest;
}

/* Takes over `rows`, which may be NULL.  Of equally hard points, the later one is kept. */
static void keep_harder(const Overview *overview, QuotedPoint *hardest, const GPtrArray *rivals, GArray *rows)
{
    owner_take(overview->owner, rows);
    bool is_easier = rows && hardest->rows && lowest_share(overview, rows) > lowest_share(overview, hardest->rows);
    if (rows && !is_easier)
        *hardest = (QuotedPoint){ rivals, rows };
}

QuotedPoint answer_select_point(const Overview *overview)
{
    const GPtrArray *conditions = overview->study->rivals;
    QuotedPoint hardest = { 0 };
    for (guint c = 0; c < conditions->len; c++)
        keep_harder(overview, &hardest, conditions->pdata[c], deciding_rows(overview, conditions->pdata[c]));
    if (hardest.rows)
        return hardest;

    FOR_POINTERS (const GPtrArray, rivals, conditions)
        for (guint place = 0; place < ((const Series *)rivals->pdata[0])->rows->len; place++)
            keep_harder(overview, &hardest, rivals, rivals_rows(rivals, place));
    return hardest;
}
