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

static bool is_notably_behind(const OverviewColumn *column, const Placing *placing, const Placing *best)
{
    if (placing->standing == STANDING_NOT_REACHED)
        return true;

    double gap = placing->score - best->score;
    return measure_is_share(column->metric) && column->kind != OVERVIEW_TIME ? gap >= NOTABLE_LEAD
                                                                             : gap > NOTABLE_FACTOR * fabs(best->score);
}

/* Returns the sorted names of the best row, and of those that are not clearly behind it.  Returns none if that leaves
 * out no row, or if a value without a rank may be as good. */
static GPtrArray *leaders_of(const Overview *overview, const OverviewColumn *column, const GArray *group)
{
    g_autoptr(GArray) ranking = ranking_new(overview, column, group);
    const Placing *best = ranking_at(ranking, 0);
    GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
    bool is_known = best->standing == STANDING_RANKED;
    for (guint i = 0; is_known && i < ranking->len; i++) {
        const Placing *placing = ranking_at(ranking, i);
        bool is_behind = is_notably_behind(column, placing, best);
        if (placing->reason || placing->standing == STANDING_NO_VALUE)
            is_known = is_behind && !(placing->marks & 1U << MARK_PENDING_TIME);
        else if (!is_behind || ranking_test(overview, column, best->row, placing->row) == ORDER_MAY_BE_CHANCE)
            g_ptr_array_add(names, answer_name(overview, placing->row));
    }

    if (!is_known || names->len == group->len)
        g_ptr_array_set_size(names, 0);
    answer_sort(names);
    return names;
}

/* Removes the names of the rows that are notably behind a ranked one, even if that may be chance. */
static void remove_trailing(GPtrArray *names, const Overview *overview, const OverviewColumn *column,
                            const GArray *group)
{
    g_autoptr(GArray) ranking = ranking_new(overview, column, group);
    const Placing *best = ranking_at(ranking, 0);
    for (guint i = 1; best->standing == STANDING_RANKED && i < ranking->len; i++) {
        g_autofree char *name = answer_name(overview, ranking_at(ranking, i)->row);
        guint index;
        if (is_notably_behind(column, ranking_at(ranking, i), best) &&
            g_ptr_array_find_with_equal_func(names, name, g_str_equal, &index))
            g_ptr_array_remove_index(names, index);
    }
}

/* Returns the leaders (char *) of each group, or "" if it has none.  Returns NULL if one variant is always among them.
 * Times are tested less sharply than shares, so there a leader must also be level wherever none leads. */
static GPtrArray *changing_leaders(const Overview *overview, const OverviewColumn *column)
{
    g_autoptr(GPtrArray) lists = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) always = NULL;
    for (guint g = 0; g < overview->groups->len; g++) {
        g_autoptr(GPtrArray) names = leaders_of(overview, column, overview->groups->pdata[g]);
        g_ptr_array_add(lists, answer_list(names));
        if (!names->len)
            continue;

        if (!always)
            always = g_ptr_array_ref(names);
        for (guint i = always->len; i-- > 0;)
            if (!g_ptr_array_find_with_equal_func(names, always->pdata[i], g_str_equal, NULL))
                g_ptr_array_remove_index(always, i);
    }

    for (guint g = 0; always && column->kind == OVERVIEW_TIME && g < lists->len; g++)
        if (g_str_equal(lists->pdata[g], ""))
            remove_trailing(always, overview, column, overview->groups->pdata[g]);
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
        g_string_append_printf(text, "%s%s", k ? " / " : "", sweep_prose_text(key, value));
    }
}

/* True if no swept number lies between those of a group and the next.  Tables do not sort the means of distributions. */
static bool next_is_adjacent(const Overview *overview, const SweepKey *key, guint group)
{
    guint here = key->places[group_row(overview->groups->pdata[group], 0).point];
    guint next = key->places[group_row(overview->groups->pdata[group + 1], 0).point];
    return here + 1 == next || next + 1 == here;
}

/* Lists all points that have these leaders.  Consecutive numbers form a range. */
static void append_points(GString *text, const Overview *overview, const GPtrArray *leaders, const char *names)
{
    g_autoptr(GPtrArray) keys = keys_of_groups(overview);
    bool has_ranges = keys->len == 1 && ((const SweepKey *)keys->pdata[0])->numeric;
    g_autoptr(GPtrArray) places = g_ptr_array_new_with_free_func(g_free);
    for (guint g = 0; g < leaders->len; g++) {
        if (!g_str_equal(leaders->pdata[g], names))
            continue;

        GString *place = g_string_new("");
        append_values(place, keys, overview->groups->pdata[g]);

        guint first = g;
        while (has_ranges && g + 1 < leaders->len && g_str_equal(leaders->pdata[g + 1], names) &&
               next_is_adjacent(overview, keys->pdata[0], g))
            g++;
        if (g > first)
            append_values(g_string_append(place, " to "), keys, overview->groups->pdata[g]);
        g_ptr_array_add(places, g_string_free(place, FALSE));
    }

    g_autofree char *list = layout_list(places);
    g_string_append_printf(text, " at %s", list);
}

static void append_subject(GString *text, const Samples *samples, const OverviewColumn *column)
{
    if (column->kind == OVERVIEW_METRIC) {
        g_autofree char *heading = cell_heading(samples, column->metric, (Scale){ .unit = "" });
        g_string_append_printf(text, "\"%s\"", heading);
        return;
    }

    if (column->kind == OVERVIEW_TIME)
        g_string_append_printf(text, "speed, the time to %.0f" NO_BREAK "%%", 100 * column->level);
    else
        g_string_append(text, exchange_leads_with_work(samples) ? "completed work" : "delivery");

    g_autofree char *sender = measure_object(column->metric);
    if (sender)
        g_string_append_printf(text, " of \"%s\"", sender);
    if (column->kind == OVERVIEW_TIME)
        g_string_append_c(text, ',');
}

static char *describe_leaders(const Overview *overview, const OverviewColumn *column, GPtrArray *leaders)
{
    g_autofree char *headings = answer_headings(overview, false);
    GString *text = g_string_new("The lead in ");
    append_subject(text, overview->samples, column);
    g_string_append_printf(text, " changes with the sweep (%s)", headings);

    g_autoptr(GHashTable) named = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint g = 0; g < leaders->len; g++) {
        char *names = leaders->pdata[g];
        if (!*names || !g_hash_table_add(named, names))
            continue;

        g_string_append_printf(text, "%s%s", g_hash_table_size(named) == 1 ? ": " : "; ", names);
        append_points(text, overview, leaders, names);
    }

    if (g_ptr_array_find_with_equal_func(leaders, "", g_str_equal, NULL)) {
        g_string_append_printf(text, "; no %s is proven to lead", overview->baseline.is_swept ? "setting" : "variant");
        append_points(text, overview, leaders, "");
    }
    return g_string_free(g_string_append_c(text, '.'), FALSE);
}

char *answer_lead_sentence(const Overview *overview)
{
    if (ranking_is_of_conditions(overview))
        return NULL;

    for (guint c = 0; c < MIN(overview->columns->len, 2); c++) {
        const OverviewColumn *column = overview->columns->pdata[c];
        g_autoptr(GPtrArray) leaders = changing_leaders(overview, column);
        if (leaders)
            return describe_leaders(overview, column, leaders);
    }
    return NULL;
}
