/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a sentence must add to its numbers, so that they do not mislead: who counts, the deadline, and overload. */
#include "report/answer/answer_private.h"

#include <math.h>
#include <string.h>

#include "core/declared.h"
#include "experiment/database.h"
#include "report/caveat.h"
#include "report/doubt.h"
#include "report/layout.h"
#include "report/settings.h"
#include "scenario/ini.h"

enum { MOST_NAMES = 3 };

static bool covers(guint wanted, guint point)
{
    return wanted == ANSWER_NO_POINT || wanted == point;
}

const char *proviso_receivers(const Samples *samples, guint point)
{
    bool members = false, down = false;
    const GPtrArray *sections = settings_shared(samples, NULL)->sections;
    for (guint i = 0; i < sections->len; i++)
        members |= section_entry(sections->pdata[i], "group") != NULL;
    for (guint p = 0; p < samples->points->len; p++)
        for (guint v = 0; covers(point, p) && v < samples->variants->len; v++)
            down |= samples_named(samples, v, p, "available_mean").value < 1;
    return members ? (down ? "members that are up" : "members") : down ? "nodes that are up" : "nodes";
}

char *proviso_least(const Samples *samples, double least)
{
    const char *receivers = proviso_receivers(samples, ANSWER_NO_POINT);
    if (least == 1)
        return g_strconcat("all ", receivers, NULL);
    g_autofree char *number = digits_format("%.1f", fmin(floor(least * 1000 + 1e-9), 999) / 10);
    return g_strdup_printf("at least %s" NO_BREAK "%% of the %s", number, receivers);
}

/* ---- the deadline ---- */

#define DEADLINE "scenario.deadline"

/* Returns the deadline of a setting in ns, or NaN. */
static double deadline_of(const Samples *samples, guint variant, guint point)
{
    const char *text = settings_value(settings_of(samples, variant, point), "scenario", "deadline");
    double deadline;
    if (!text || strcmp(text, "off") == 0)
        return NAN;
    return parse_quantity(text, UNIT_TIME, &deadline, NULL) ? deadline : INFINITY;
}

char *proviso_deadline(const Samples *samples, guint point)
{
    double least = NAN, most = NAN;
    bool all = true;
    for (guint p = 0; p < samples->points->len; p++)
        for (guint v = 0; covers(point, p) && v < samples->variants->len; v++) {
            double deadline = deadline_of(samples, v, p);
            all &= !isnan(deadline);
            least = fmin(least, deadline);
            most = fmax(most, deadline);
        }
    if (isnan(least))
        return g_strdup("");
    if (!all || sweep_find(samples, DEADLINE) >= 0)
        return g_strdup(" in time");
    if (least < most || isinf(least))
        return g_strdup(" within the deadline");
    g_autofree char *time = measure_duration(least / 1e9);
    return g_strconcat(" within the deadline of ", time, NULL);
}

/* ---- the cases that count ---- */

char *proviso_cases(const Samples *samples, guint variant, guint point, guint metric, const char *deadline)
{
    const char *name = samples_metric(samples, metric);
    int found = caveat_share(samples, name);
    if (found < 0)
        return NULL;
    const MetricCases *cases = metric_cases(measure_find(name));
    bool reach = strcmp(cases->share, "delivery_ratio") == 0;
    double share = samples_mean(samples, variant, point, (guint)found).value;
    double enough = reach && *deadline && measure_is_tail(name) ? 1 : cases->enough;
    if (!(share < enough))
        return NULL;
    g_autofree char *percent = measure_value("delivery_ratio", share);
    return reach ? g_strdup_printf("of the %s reached%s", percent, deadline)
                 : g_strdup_printf("counting %s of the cases", percent);
}

/* ---- overload ---- */

/* Returns "tree is overloaded" or "some nodes are overloaded"; NULL if nothing is at this sweep point.  Sets *good if
 * an overloaded variant still reaches most nodes. */
static char *overload_at(const Samples *samples, guint point, bool *good)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    guint count = 0;
    for (guint v = 0; v < samples->variants->len; v++) {
        if (!doubt_overloaded(samples, v, point))
            continue;
        *good |= samples_value(samples, v, point, "delivery_ratio") >= 0.9;
        if (count++ < MOST_NAMES)
            g_ptr_array_add(names, layout_variant(samples_label(samples, v), v));
    }
    if (!count)
        return NULL;
    if (samples->variants->len == 1)
        return g_strdup("some nodes are overloaded");
    if (count == samples->variants->len)
        return g_strdup(count == 2 ? "both are overloaded" : "all are overloaded");
    if (count > MOST_NAMES)
        g_ptr_array_add(names, g_strdup_printf("%u more", count - MOST_NAMES));
    g_autofree char *list = layout_list(names);
    return g_strdup_printf("%s %s overloaded", list, count == 1 ? "is" : "are");
}

/* Returns words such as "upload = 3 Mbit/s or less" if overload_at() gives `clause` at one end of the sweep, and nothing
 * elsewhere.  Else returns NULL. */
static char *overloaded_range(const Samples *samples, const char *clause)
{
    guint count = samples->points->len;
    if (samples->keys->len != 1 || !sweep_key(samples, 0)->numeric || sweep_key(samples, 0)->count != count)
        return NULL;
    g_autofree bool *holds = g_new(bool, count);
    for (guint i = 0; i < count; i++) {
        bool good = false;
        g_autofree char *here = overload_at(samples, samples->order[i], &good);
        if (here && strcmp(here, clause) != 0)
            return NULL;
        holds[i] = here != NULL;
    }
    SweepRange range;
    return sweep_range_find(holds, count, &range) ? sweep_range_phrase(samples, 0, range) : NULL;
}

char *proviso_overload(const Samples *samples, const guint *points, guint count)
{
    g_autofree char *clause = NULL, *phrase = NULL;
    guint overloaded = 0;
    bool good = false, alike = true;
    for (guint i = 0; i < count; i++) {
        g_autofree char *here = overload_at(samples, points[i], &good);
        overloaded += here != NULL;
        alike &= here && (!clause || strcmp(here, clause) == 0);
        if (!here || clause)
            continue;
        clause = g_steal_pointer(&here);
        phrase = sweep_phrase(samples, points[i]);
    }
    if (!clause)
        return g_strdup("");
    const char *link = good ? ", but" : ";";
    if (alike)
        return g_strdup_printf("%s %s", link, clause);
    g_autofree char *range = overloaded_range(samples, clause);
    if (range)
        return g_strdup_printf("%s %s with %s", link, clause, range);
    return g_strdup_printf("%s %s%s with %s", link, clause, overloaded > 1 ? ", for example" : "", phrase);
}
