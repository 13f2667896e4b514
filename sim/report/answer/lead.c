/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Says where each design is proven to be better than all its rivals, under equal conditions. */
#include "core/each.h"
#include "report/answer/quote_private.h"

/* Returns the series that leads at this place of the axis; NULL if none is proven to. */
static const Series *leader_at(const Overview *overview, const OverviewColumn *column, const GPtrArray *rivals,
                               guint place)
{
    g_autoptr(GArray) rows = rivals_rows(rivals, place);
    g_autoptr(GArray) ranking = ranking_new(overview, column, rows);
    const Placing *best = ranking_at(ranking, 0);
    if (best->standing != STANDING_RANKED)
        return NULL;

    const Series *leader = NULL;
    for (guint s = 0; s < rivals->len; s++) {
        if (row_pair_is_one_row((RowPair){ best->row, group_row(rows, s) }))
            leader = rivals->pdata[s];
        else if (!ranking_beats(overview, column, best->row, group_row(rows, s)))
            return NULL;
    }
    return leader;
}

/* Returns "tree up to 5 %; mesh from 20 % on", in the order of the axis; "" if no series leads anywhere. */
static char *leads_among(const Overview *overview, const OverviewColumn *column, const GPtrArray *rivals)
{
    guint count = ((const Series *)rivals->pdata[0])->rows->len;
    g_autofree const Series **leaders = g_new0(const Series *, count);
    for (guint i = 0; rivals->len > 1 && i < count; i++)
        leaders[i] = leader_at(overview, column, rivals, i);

    SeriesText out = { .study = overview->study, .text = g_string_new("") };
    for (guint first = 0; first < count; first++) {
        out.series = leaders[first];
        if (!out.series)
            continue;

        g_autofree bool *leads = g_new0(bool, count);
        for (guint i = first; i < count; i++) {
            leads[i] = leaders[i] == out.series;
            if (leads[i])
                leaders[i] = NULL;
        }

        g_string_append_printf(out.text, "%s%s", out.text->len ? "; " : "", out.series->design);
        series_append_places(&out, leads);
    }
    return g_string_free(out.text, FALSE);
}

char *lead_sentence(const Overview *overview, const OverviewColumn *column)
{
    const GPtrArray *conditions = overview->study->rivals;
    g_autoptr(GString) text = g_string_new("");
    FOR_POINTERS (const GPtrArray, rivals, conditions) {
        const char *condition = ((const Series *)rivals->pdata[0])->condition;
        g_autofree char *leads = leads_among(overview, column, rivals);
        if (*leads)
            g_string_append_printf(text, "%s%s%s: %s.", text->len ? " With " : "Proven to lead",
                                   *condition && !text->len ? " with " : "", condition, leads);
    }
    return text->len ? g_strdup(text->str) : NULL;
}
