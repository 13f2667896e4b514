/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The footnote on costs that follow the length of the runs, with cost-window = run. */
#include <math.h>

#include "report/format/layout.h"
#include "report/stored/query.h"
#include "report/stored/settings.h"
#include "report/summary/summary_private.h"
#include "scenario/ini.h"

#define LENGTHS_DIFFER 2.0 /* the ratio of the longest run to the shortest */
#define LAST_PART 0.9      /* control messages after this share of a run, when it is idle, are background */

static bool lengths_differ(const Samples *samples, const Timeline *timelines)
{
    double shortest = NAN, longest = NAN;
    for (guint i = 0; i < row_count(samples); i++) {
        shortest = fmin(shortest, timelines[i].duration);
        longest = fmax(longest, fmax(timelines[i].duration, timelines[i].longest));
    }
    return longest > LENGTHS_DIFFER * shortest;
}

/* True if the row has cost-window = run, and the other value would act. */
static bool counts_whole_run(const Samples *samples, guint variant, guint point)
{
    const Ini *settings = settings_of(samples, variant, point);
    if (g_strcmp0(settings_value(settings, "scenario", "cost-window"), "stream") == 0 ||
        g_strcmp0(settings_value(settings, "scenario", "run-on"), "sockets") == 0)
        return false;

    g_auto(GStrv) titles = settings_titles(settings);
    for (char **title = titles; *title; title++)
        if (g_str_equal(settings_section(settings, *title)->kind, "workload"))
            return true;
    return false;
}

/* Returns when the stream and its deliveries end, s; NaN if the results do not tell. */
static double busy_until(const Samples *samples, guint variant, guint point, const Timeline *timeline)
{
    double publications = samples_value(samples, variant, point, "publications");
    double interval = (timeline->last_publication - timeline->first_publication) / fmax(publications - 1, 1);
    return timeline->last_publication + fmax(interval, samples_value(samples, variant, point, "latency_max_ms") / 1e3);
}

/* True if a run still sends control messages at its end, and after `idle_from` seconds. */
static bool has_background(const Samples *samples, gint64 run, double idle_from)
{
    static const char sql[] = "SELECT max(time_s), max(CASE WHEN value > 0 THEN time_s END) FROM series "
                              "WHERE run = ?1 AND name = 'control_messages'";
    g_autoptr(sqlite3_stmt) row = sql_prepare_optional(samples->db, sql);
    sqlite3_bind_int64(row, 1, run);
    return sql_next(row) && query_number(row, 1) > fmax(LAST_PART * query_number(row, 0), idle_from);
}

void notes_on_idle_cost(const Samples *samples, const Timeline *timelines, GPtrArray *footnotes)
{
    bool differ = lengths_differ(samples, timelines);
    for (guint i = 0; i < row_count(samples); i++) {
        guint v = i % samples->variants->len, p = i / samples->variants->len;
        const Timeline *timeline = &timelines[row_index(samples, v, p)];
        if (!(samples_value(samples, v, p, "control_messages") > 0) || !counts_whole_run(samples, v, p))
            continue;

        double busy = busy_until(samples, v, p, timeline) - timeline->first_publication;
        bool mostly_idle = 2 * busy < fmax(timeline->duration, timeline->longest) - timeline->warmup;
        if ((differ || mostly_idle) && has_background(samples, timeline->first_run, timeline->last_publication)) {
            notices_add(footnotes, NOTICE_FOOTNOTE,
                        "Costs include idle time; [scenario]" NO_BREAK "cost-window" NO_BREAK "=" NO_BREAK
                        "stream leaves it out.");
            return;
        }
    }
}
