/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An order that the answer quotes at one point can be the reverse at another. */
#include "core/each.h"
#include "report/answer/quote_private.h"

/* Returns the phrases (char *) of the points at which `behind` is proven to beat `ahead`. */
static GPtrArray *points_of_reversal(const Overview *overview, const OverviewColumn *column, RowId ahead, RowId behind)
{
    GPtrArray *phrases = g_ptr_array_new_with_free_func(g_free);
    FOR_POINTERS (const GArray, group, overview->groups) {
        guint point = group_row(group, 0).point;
        RowId winner = { behind.variant, point }, loser = { ahead.variant, point };
        if (point == ahead.point || !ranking_beats(overview, column, winner, loser))
            continue;

        g_autoptr(GArray) ranking = ranking_new(overview, column, group);
        if (ranking_has_rank(ranking, winner))
            g_ptr_array_add(phrases, study_row_phrase(overview->samples, winner));
    }
    return phrases;
}

/* Of several pairs, it takes the one with the best rank. */
char *reversal_sentence(const Overview *overview, const OverviewColumn *column, const GArray *group)
{
    g_autoptr(GArray) ranking = ranking_new(overview, column, group);
    guint quoted = MIN(ranking->len, MAX_QUOTED);
    for (guint i = 0; i < quoted * quoted; i++) {
        const Placing *ahead = ranking_at(ranking, i / quoted), *behind = ranking_at(ranking, i % quoted);
        if (behind <= ahead || ahead->standing != STANDING_RANKED || behind->standing == STANDING_NO_VALUE ||
            behind->reason)
            continue;

        g_autoptr(GPtrArray) points = points_of_reversal(overview, column, ahead->row, behind->row);
        if (!points->len)
            continue;

        g_autofree char *winner = answer_name(overview, behind->row), *loser = answer_name(overview, ahead->row);
        g_autofree char *more = g_strdup_printf(" and at %u more point%s", points->len - 1, points->len > 2 ? "s" : "");
        return g_strdup_printf(" But with %s%s, %s is %s %s.", (char *)points->pdata[0], points->len > 1 ? more : "",
                               winner, measure_is_pooled(column->metric) ? "cheaper than" : "ahead of", loser);
    }
    return g_strdup("");
}
