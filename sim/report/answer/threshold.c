/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds from which value of a swept key on nearly all nodes are reached, and says so:
 *
 *     At least 99.4 % of the nodes are reached with fanout = 5 or more.
 *     flood reaches all nodes with up to 30 % of the messages lost; tree in no setting.
 *     With degree = 4, all nodes are reached with hop-limit = 7 or more; with degree = 8, with hop-limit = 4 or more. */
#include "report/answer/answer_private.h"

#include <math.h>

#include "report/doubt.h"
#include "report/layout.h"

enum { FEWEST_VALUES = 3, MOST_CLAUSES = 4 };

/* The sweep points that differ only in one key, for one variant. */
typedef struct {
    guint variant;
    guint start, step; /* the positions of the points in `samples->order` */
    SweepRange good;   /* the values with which enough nodes are reached, without an overload */
} Line;

typedef struct {
    const Samples *samples;
    guint metric, key, values;
    Line *lines;
    guint count;
    double least;    /* the lowest mean in the good ranges */
    bool overloaded; /* a point reaches enough nodes, but is not good because of an overload */
} Search;

static guint point_of(const Search *search, const Line *line, guint place)
{
    return search->samples->order[line->start + place * line->step];
}

/* True if a range ends inside the sweep, and has more than the value 0, with which nothing fails. */
static bool is_telling(const Search *search, const Line *line)
{
    bool calm =
        line->good.first == 0 && line->good.count == 1 && sweep_key(search->samples, search->key)->values[0].at == 0;
    return line->good.count && line->good.count < search->values && !calm;
}

/* Sets the good ranges.  Returns false if one has a gap or lies in the middle, or if none tells anything. */
static bool find_ranges(Search *search, double level)
{
    g_autofree bool *good = g_new(bool, search->values);
    bool telling = false;
    search->least = 1;
    search->overloaded = false;
    for (Line *line = search->lines; line < search->lines + search->count; line++) {
        for (guint i = 0; i < search->values; i++) {
            guint point = point_of(search, line, i);
            double mean = samples_mean(search->samples, line->variant, point, search->metric).value;
            good[i] = mean >= level && !doubt_overloaded(search->samples, line->variant, point);
            search->overloaded |= mean >= level && !good[i];
            if (good[i])
                search->least = fmin(search->least, mean);
        }
        if (!sweep_range_find(good, search->values, &line->good))
            return false;
        telling |= is_telling(search, line);
    }
    return telling;
}

static char *range_text(const Search *search, const Line *line)
{
    if (!line->good.count)
        return g_strdup("in no setting");
    if (line->good.count == search->values)
        return g_strdup("in every setting");
    g_autofree char *phrase = sweep_range_phrase(search->samples, search->key, line->good);
    return g_strconcat(line->good.count == 1 ? "only with " : "with ", phrase, NULL);
}

static bool same_range(const Line *a, const Line *b)
{
    return a->good.count == b->good.count && (!a->good.count || a->good.first == b->good.first);
}

static int wider_first(const void *a, const void *b, void *unused)
{
    const SweepRange *x = &((const Line *)a)->good, *y = &((const Line *)b)->good;
    return x->count != y->count ? (int)y->count - (int)x->count : (int)x->first - (int)y->first;
}

static char *text_of_variants(Search *search, const char *amount, const char *deadline)
{
    g_autoptr(GString) out = g_string_new("");
    g_qsort_with_data(search->lines, (int)search->count, sizeof(Line), wider_first, NULL);
    for (guint i = 0, clauses = 0, next; i < search->count; i = next) {
        if (++clauses > MOST_CLAUSES)
            return NULL;
        g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
        for (next = i; next < search->count && same_range(&search->lines[i], &search->lines[next]); next++) {
            guint variant = search->lines[next].variant;
            g_ptr_array_add(names, layout_variant(samples_label(search->samples, variant), variant));
        }
        if (names->len > MOST_CLAUSES)
            return NULL;
        g_autofree char *list = layout_list(names), *range = range_text(search, &search->lines[i]);
        if (i)
            g_string_append_printf(out, "; %s %s", list, range);
        else
            g_string_printf(out, "%s %s %s%s %s", list, names->len > 1 ? "reach" : "reaches", amount, deadline, range);
    }
    return g_strdup(out->str);
}

/* Describes each value of the other key if they are few; else the first and the last one that has a threshold.  A value
 * with a threshold comes first. */
static char *text_of_two_keys(const Search *search, const char *amount, const char *deadline)
{
    GString *out = g_string_new("");
    guint first = 0, last = search->count - 1;
    while (!is_telling(search, &search->lines[first]))
        first++;
    while (!is_telling(search, &search->lines[last]))
        last--;
    for (guint k = 0; k < search->count; k++) {
        guint i = (first + k) % search->count;
        if (search->count > MOST_CLAUSES && i != first && i != last)
            continue;
        g_autofree char *given =
            sweep_phrase_of(search->samples, point_of(search, &search->lines[i], 0), 1 - search->key);
        g_autofree char *range = range_text(search, &search->lines[i]);
        if (k)
            g_string_append_printf(out, "; with %s, %s", given, range);
        else
            g_string_printf(out, "With %s, %s are reached%s %s", given, amount, deadline, range);
    }
    return g_string_free(out, FALSE);
}

static char *text_of(Search *search)
{
    const Samples *samples = search->samples;
    g_autofree char *amount = proviso_least(samples, search->least);
    g_autofree char *within = proviso_deadline(samples, ANSWER_NO_POINT);
    g_autofree char *deadline = g_strconcat(within, search->overloaded ? ", without an overload," : "", NULL);
    if (samples->variants->len > 1)
        return text_of_variants(search, amount, deadline);
    if (samples->keys->len > 1)
        return text_of_two_keys(search, amount, deadline);
    g_autofree char *range = range_text(search, search->lines);
    *amount = g_ascii_toupper(*amount);
    return g_strdup_printf("%s are reached%s %s", amount, deadline, range);
}

static void set_points(const Search *search, Threshold *found)
{
    const Line *line = search->lines;
    while (!is_telling(search, line))
        line++;
    bool low = line->good.first == 0;
    found->inside = point_of(search, line, low ? line->good.count - 1 : line->good.first);
    found->outside = point_of(search, line, low ? line->good.count : line->good.first - 1);
    found->farthest = point_of(search, line, low ? search->values - 1 : 0);
}

static void search_along(const Samples *samples, guint metric, guint key, double level, Threshold *found)
{
    const SweepKey *swept = sweep_key(samples, key);
    if (!swept->numeric || swept->count < FEWEST_VALUES)
        return;
    guint others = samples->points->len / swept->count, count = samples->variants->len * others;
    g_autofree Line *lines = g_new0(Line, count);
    for (guint i = 0; i < count; i++)
        lines[i] =
            (Line){ .variant = i / others, .start = i % others * (key ? swept->count : 1), .step = key ? 1 : others };
    Search search = { samples, metric, key, swept->count, lines, count, 1, false };
    if (find_ranges(&search, level) && (found->text = text_of(&search)))
        set_points(&search, found);
}

/* A key that the user chooses, such as the fanout, comes before a share that fails. */
static guint first_key(const Samples *samples)
{
    if (samples->keys->len == 1)
        return 0;
    return sweep_key(samples, 1)->values[0].unit != UNIT_SHARE || sweep_key(samples, 0)->values[0].unit == UNIT_SHARE;
}

/* True if the sweep has one key, or all combinations of two keys for the only variant. */
static bool is_grid(const Samples *samples)
{
    if (samples->keys->len == 1)
        return sweep_key(samples, 0)->count == samples->points->len;
    return samples->keys->len == 2 && samples->variants->len == 1 &&
           sweep_key(samples, 0)->count * sweep_key(samples, 1)->count == samples->points->len;
}

Threshold threshold_find(const Samples *samples, guint metric)
{
    static const double levels[] = { THRESHOLD_NEARLY_ALL, THRESHOLD_MOST };
    Threshold found = { 0 };
    guint keys = is_grid(samples) ? samples->keys->len : 0;
    for (guint i = 0; !found.text && i < keys * G_N_ELEMENTS(levels); i++)
        search_along(samples, metric, (first_key(samples) + i / G_N_ELEMENTS(levels)) % keys,
                     levels[i % G_N_ELEMENTS(levels)], &found);
    return found;
}
