/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Selects the points of a sweep that the answer quotes, and says where the lead changes. */
#include <math.h>

#include "report/answer/answer.h"
#include "report/answer/quote_private.h"
#include "report/format/layout.h"
#include "report/stored/sweep_mean.h"

#define NOTABLE_LEAD (0.01 - 1e-12) /* one percentage point */

/* Returns NULL if the study has no share. */
static const OverviewColumn *leading_share(const Overview *overview)
{
    const OverviewColumn *first = overview->columns->pdata[0];
    return first->kind == OVERVIEW_SHARE ? first : NULL;
}

/* ---- the quoted points ---- */

/* NaN if no row has a share. */
static double spread_of(const Overview *overview, const GArray *group)
{
    double lowest = NAN;
    double highest = NAN;
    for (guint i = 0; leading_share(overview) && i < group->len; i++) {
        double share = overview_cell(overview->samples, leading_share(overview), group_row(group, i)).estimate.value;
        lowest = fmin(lowest, share);
        highest = fmax(highest, share);
    }
    return highest - lowest;
}

GPtrArray *answer_select_groups(const Overview *overview)
{
    guint last = overview->groups->len - 1;
    guint widest = last;
    double largest = 0;
    for (guint i = 0; i <= last; i++) {
        double spread = spread_of(overview, overview->groups->pdata[i]);
        if (spread >= largest) {
            largest = spread;
            widest = i;
        }
    }

    guint end = 2 * widest >= last ? 0 : last;
    GPtrArray *quoted = g_ptr_array_new();
    g_ptr_array_add(quoted, overview->groups->pdata[MIN(widest, end)]);
    if (end != widest)
        g_ptr_array_add(quoted, overview->groups->pdata[MAX(widest, end)]);
    return quoted;
}

/* ---- the lead ---- */

/* Returns the sorted names of the best row, and of those that are not clearly behind it.  Returns none if that leaves
 * out no row, or if a share without a rank is as high. */
static GPtrArray *leaders_of(const Overview *overview, const GArray *group)
{
    g_autoptr(GArray) ranking = ranking_new(overview, leading_share(overview), group);
    const Placing *best = ranking_at(ranking, 0);
    GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
    bool is_known = true;
    for (guint i = 0; is_known && i < ranking->len; i++) {
        const Placing *placing = ranking_at(ranking, i);
        bool is_behind = placing->score - best->score >= NOTABLE_LEAD;
        if (placing->standing != STANDING_RANKED)
            is_known = is_behind;
        else if (!is_behind ||
                 ranking_test(overview, leading_share(overview), best->row, placing->row) == ORDER_MAY_BE_CHANCE)
            g_ptr_array_add(names, answer_name(overview, placing->row));
    }

    if (!is_known || names->len == group->len)
        g_ptr_array_set_size(names, 0);
    answer_sort(names);
    return names;
}

/* Returns the leaders (char *) of each group, or "" if it has none.  Returns NULL if one variant is always among them. */
static GPtrArray *changing_leaders(const Overview *overview)
{
    g_autoptr(GPtrArray) lists = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) always = NULL;
    for (guint g = 0; g < overview->groups->len; g++) {
        g_autoptr(GPtrArray) names = leaders_of(overview, overview->groups->pdata[g]);
        g_ptr_array_add(lists, answer_list(names));
        if (!names->len)
            continue;

        if (!always)
            always = g_ptr_array_ref(names);
        for (guint i = always->len; i-- > 0;)
            if (!g_ptr_array_find_with_equal_func(names, always->pdata[i], g_str_equal, NULL))
                g_ptr_array_remove_index(always, i);
    }
    return always && !always->len ? g_steal_pointer(&lists) : NULL;
}

/* Returns the swept keys (SweepKey *) that tell the groups apart. */
static GPtrArray *keys_of_groups(const Overview *overview)
{
    GPtrArray *keys = g_ptr_array_new();
    for (guint key = 0; key < overview->samples->keys->len; key++)
        if (!overview_compares_key(overview, key))
            g_ptr_array_add(keys, overview->samples->keys->pdata[key]);
    return keys;
}

static void append_values(GString *text, const GPtrArray *keys, const GArray *group)
{
    for (guint k = 0; k < keys->len; k++) {
        const SweepKey *key = keys->pdata[k];
        const SweepValue *value = &key->values[key->places[group_row(group, 0).point]];
        g_string_append_printf(text, "%s%s", k ? " / " : "", sweep_short_text(key, value));
    }
}

/* Lists the points that have the leaders of group `first`, and clears their entries.  Consecutive numbers form a range. */
static char *take_points(const Overview *overview, const GPtrArray *keys, GPtrArray *leaders, guint first)
{
    g_autofree char *names = g_strdup(leaders->pdata[first]);
    bool has_ranges = keys->len == 1 && ((const SweepKey *)keys->pdata[0])->numeric;
    g_autoptr(GPtrArray) places = g_ptr_array_new_with_free_func(g_free);
    for (guint g = first; g < leaders->len; g++) {
        guint end = g;
        while (end < leaders->len && (has_ranges || end == g) && g_str_equal(leaders->pdata[end], names))
            *(char *)leaders->pdata[end++] = '\0';
        if (end == g)
            continue;

        GString *place = g_string_new("");
        append_values(place, keys, overview->groups->pdata[g]);
        if (end > g + 1)
            append_values(g_string_append(place, " to "), keys, overview->groups->pdata[end - 1]);
        g_ptr_array_add(places, g_string_free(place, FALSE));
    }

    g_autofree char *list = answer_list(places);
    return g_strconcat(names, " at ", list, NULL);
}

char *answer_lead_sentence(const Overview *overview)
{
    g_autoptr(GPtrArray) leaders = leading_share(overview) ? changing_leaders(overview) : NULL;
    if (!leaders)
        return NULL;

    g_autoptr(GPtrArray) keys = keys_of_groups(overview);
    g_autofree char *sender = measure_object(leading_share(overview)->metric);
    GString *text = g_string_new("The lead in ");
    g_string_append(text, exchange_leads_with_work(overview->samples) ? "completed work" : "delivery");
    if (sender)
        g_string_append_printf(text, " of \"%s\"", sender);

    g_string_append(text, " changes with the sweep (");
    for (guint k = 0; k < keys->len; k++)
        g_string_append_printf(text, "%s%s", k ? " / " : "", ((const SweepKey *)keys->pdata[k])->heading);

    const char *separator = "): ";
    for (guint g = 0; g < leaders->len; g++) {
        if (!*(char *)leaders->pdata[g])
            continue;

        g_autofree char *points = take_points(overview, keys, leaders, g);
        g_string_append_printf(text, "%s%s", separator, points);
        separator = "; ";
    }
    return g_string_free(g_string_append_c(text, '.'), FALSE);
}
