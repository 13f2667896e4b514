/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads the number and length of the runs of each row, and the times of their publications. */
#include <math.h>

#include "report/stored/query.h"
#include "report/stored/row_facts.h"
#include "report/stored/settings.h"
#include "report/setup/timeline.h"
#include "scenario/ini.h"
#include "world/observe/measure/histogram_names.h"

#define TIME_TOLERANCE 1e-7 /* seconds; the times of a series are rounded to nanoseconds */

enum { NODES, STEPS, PUBLICATIONS, RATIOS, SETTLING, LENGTHS, QUERIES };

static const char *const query_texts[QUERIES] = {
    [NODES] = ("SELECT coalesce((SELECT max(node) + 1 FROM node WHERE run = ?1), "
               "(SELECT sum(count) FROM histogram WHERE run = ?1 AND name = 'load'))"),
    [STEPS] = "SELECT max(time_s), count(*) FROM series WHERE run = ?1 AND name = 'available'",
    [PUBLICATIONS] = "SELECT count(*), min(published_s), max(published_s) FROM publication WHERE run = ?1",
    [RATIOS] = "SELECT time_s, value FROM series WHERE run = ?1 AND name = 'delivery_ratio' AND value NOTNULL",
    [SETTLING] = ("SELECT 1 FROM histogram WHERE run = ?1 AND name = '" HISTOGRAM_SETTLE_MESSAGES "'"),
    [LENGTHS] = "SELECT length_s, first_length_s / 100 FROM run_length WHERE run = ?1",
};

/* Queries on the views are expensive to prepare, so all runs share them. */
typedef struct {
    const Samples *samples;
    sqlite3_stmt *queries[QUERIES];
    gint64 run;
} Reader;

static sqlite3_stmt *next_row(sqlite3_stmt *query)
{
    return sql_next(query) ? query : NULL;
}

/* Runs a query for the current run.  Returns NULL if there is no row, or if the results lack the table. */
static sqlite3_stmt *first_row(Reader *reader, guint which)
{
    sqlite3_stmt **query = &reader->queries[which];
    if (!*query)
        *query = sql_prepare_optional(reader->samples->db, query_texts[which]);
    if (!*query)
        return NULL;

    sqlite3_reset(*query);
    sqlite3_bind_int64(*query, 1, reader->run);
    return next_row(*query);
}

static double number_in(sqlite3_stmt *row, int column)
{
    return row ? query_number(row, column) : NAN;
}

/* Returns NaN unless the key is set to a constant time. */
static double seconds_of(const Ini *settings, const char *section, const char *key)
{
    const char *text = settings_value(settings, section, key);
    double nanoseconds;
    return text && parse_quantity(text, UNIT_TIME, &nanoseconds, NULL) ? nanoseconds / 1e9 : NAN;
}

/* The time that one sample of a series by time of publication covers.  A sample has the time of its end. */
static double series_step(Reader *reader)
{
    sqlite3_stmt *row = first_row(reader, LENGTHS);
    if (row)
        return number_in(row, 1);

    row = first_row(reader, STEPS);
    return number_in(row, 0) / number_in(row, 1);
}

/* No workload publishes before this time. */
static double earliest_start(const Ini *settings)
{
    double start = NAN;
    FOR_SECTIONS_OF (section, settings, "workload")
        start = fmin(start, fmax(seconds_of(settings, section->title, "start"), 0));
    return start;
}

/* Sets the times of the first and the last publication, for results before 1.0.0, which lack the skipped ones.
 * `publications` is the minimum number in a run of this row. */
static void read_stream(Reader *reader, const Ini *settings, double publications, Timeline *timeline)
{
    sqlite3_stmt *row = first_row(reader, PUBLICATIONS);
    timeline->first_publication = number_in(row, 1);
    timeline->last_publication = number_in(row, 2);
    if (number_in(row, 0) >= publications)
        return;

    /* Not all publications are stored, so estimate the rest from the series. */
    double earliest = NAN;
    timeline->last_publication = NAN;
    for (row = first_row(reader, RATIOS); row; row = next_row(row)) {
        earliest = fmin(earliest, query_number(row, 0));
        timeline->last_publication = fmax(timeline->last_publication, query_number(row, 0));
    }
    if (isnan(timeline->first_publication))
        timeline->first_publication = fmax(earliest - series_step(reader) - TIME_TOLERANCE, earliest_start(settings));
    if (publications == 1 && earliest == timeline->last_publication)
        timeline->last_publication = timeline->first_publication;
    timeline->is_estimate = true;
}

static void read_first_run(Reader *reader, RowId row, Timeline *timeline)
{
    const Ini *settings = settings_of(reader->samples, row);
    const char *nodes = settings_value(settings, "overlay", "nodes");
    if (!nodes || !parse_number(nodes, &timeline->nodes, NULL))
        timeline->nodes = number_in(first_row(reader, NODES), 0);

    timeline->duration = seconds_of(settings, "scenario", "duration");
    if (isnan(timeline->duration))
        timeline->duration = number_in(first_row(reader, STEPS), 0);

    double settle = seconds_of(settings, "scenario", "settle");
    if (!(settle > 0))
        timeline->settle = 0;
    else if (first_row(reader, SETTLING))
        timeline->settle = settle;

    Estimate publications = samples_named(reader->samples, row, "publications");
    const RowFacts *facts = row_facts(reader->samples, row);
    if (facts->recorded) {
        timeline->first_publication = facts->stream.first;
        timeline->last_publication = facts->stream.last;
    } else if (publications.value > 0 && samples_value(reader->samples, row, "publications_skipped") == 0) {
        read_stream(reader, settings, fmax(publications.least, 1), timeline);
    }
}

/* With drain = auto, each run has its own length. */
static void read_length(Reader *reader, Timeline *timeline)
{
    double length = number_in(first_row(reader, LENGTHS), 0);
    timeline->duration = fmin(timeline->duration, length);
    timeline->longest = fmax(timeline->longest, length);
}

static Timeline *timelines_read(const Samples *samples)
{
    static const Timeline unknown = {
        .nodes = NAN, .duration = NAN, .longest = NAN, .settle = NAN, .first_publication = NAN, .last_publication = NAN
    };
    Timeline *timelines = owner_alloc(samples->owner, Timeline, row_count(samples) + 1);
    for (guint i = 0; i < row_count(samples); i++)
        timelines[i] = unknown;

    /* Only some runs have stored their publications, so these come first. */
    Reader reader = { .samples = samples };
    g_autoptr(sqlite3_stmt) runs = query_of_runs(samples,
                                                 "SELECT id, variant, point FROM run WHERE " QUERY_RUNS
                                                 " ORDER BY id IN (SELECT run FROM publication) DESC, id",
                                                 NULL);
    for (RowId row; query_next_row(samples, runs, 1, &row);) {
        Timeline *timeline = &timelines[row_index(samples, row)];
        reader.run = sqlite3_column_int64(runs, 0);
        if (timeline->runs++ == 0)
            read_first_run(&reader, row, timeline);
        read_length(&reader, timeline);
    }

    for (guint i = 0; i < QUERIES; i++)
        sqlite3_finalize(reader.queries[i]);
    return timelines;
}

const Timeline *row_timeline(const Samples *samples, RowId row)
{
    if (!samples->timelines)
        ((Samples *)samples)->timelines = timelines_read(samples);
    return (const Timeline *)samples->timelines + row_index(samples, row);
}
