/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/database/history.h"

#include <string.h>

#include "core/error.h"

/* What differs in the results of a version and of all versions before it.  A note is given only if the results have
 * the metric `metric`; NULL: always. */
static const struct {
    const char *until, *metric, *note;
} changes[] = {
    { "0.1.0", NULL,
      "did not record the senders of deliveries, the outcome of each publication, the metrics per "
      "group, workload and class, or the input files.  Tables and figures leave these out." },
    { "0.1.0", "redundancy",
      "had another definition of redundancy: payload messages sent per first delivery, "
      "minus 1.  Its metric duplicates counted every payload message that arrived and was no first delivery.  Both "
      "now count only the copies that arrive at a node that already has them." },
    { "0.1.0", "delivery_ratio",
      "had another definition of delivery_ratio, the latencies and reach_*: a member that "
      "went down after a publication counted only if it was reached.  This matters only if nodes fail or return after "
      "a publication." },
    { "0.3.0", "recovery_ms",
      "gave a time to recover also for a failure that keeps striking until the run ends, such "
      "as churn.  That time means nothing; the times of other failures are right." },
    { "0.5.0", "outage_ms",
      "counted publications in flight at the end of a run as an outage, in outage_ms, recovery_ms and "
      "recovered_share." },
    { "0.5.0", "bytes_per_byte",
      "had another definition of bytes_per_byte: it left out the 80 B per segment on the connections that an overlay "
      "implies, such as those of HyParView and Pastry." },
    { "0.7.0", "zmq_received",
      "differed from libzmq with heartbeats behind large messages, a heartbeat timeout of 0, heartbeat-ttl, PAIR, "
      "immediate, and without reconnection.  It counted messages on a closed connection as in flight." },
    { "0.8.0", "queue_longest_bytes",
      "with over = connection noticed a killed process only when sending, counted copies to neighbors known to be "
      "down, and left the connection of a tree open after a timeout.  This matters only if nodes or links fail." },
    { "0.8.0", "packets",
      "did not restart a process with its host, unless the process had the key restart.  This matters only if a host "
      "returns." },
    { "0.8.0", "zmq_received",
      "reconnected without libzmq's random delay.  For a restarted subscriber, zmq_missed_early counted all earlier "
      "messages again." },
};

static bool has_metric(sqlite3 *db, const char *name)
{
    g_autoptr(sqlite3_stmt) row = sql_prepare(db, "SELECT 1 FROM metric WHERE name = ? LIMIT 1");
    sqlite3_bind_text(row, 1, name, -1, SQLITE_STATIC);
    return sql_next(row);
}

static void add(GPtrArray *notes, char *note)
{
    g_autofree char *owned = note;
    char *text = g_utf8_make_valid(owned, -1);
    for (char *c = text; *c; c++)
        if (g_ascii_iscntrl(*c))
            *c = ' '; /* the names come from the file */
    g_ptr_array_add(notes, text);
}

static void add_changes(GPtrArray *notes, sqlite3 *db, const char *version)
{
    g_autofree char *supplied = database_meta(db, "defaults");
    if (supplied && strverscmp(version, "0.7.0") == 0)
        add(notes, g_strdup("Version 0.7.0 supplied other values with defaults = 2: a fixed drain, suspect-busy = yes "
                            "and requests = 5.  The release notes have the lines that restore them."));

    for (size_t i = 0; i < G_N_ELEMENTS(changes); i++)
        if (strverscmp(version, changes[i].until) <= 0 && (!changes[i].metric || has_metric(db, changes[i].metric)))
            add(notes, g_strdup_printf("Version %s %s", version, changes[i].note));
}

/* Names the metrics that only the runs of the last version have.  Leaves out those of parts, NAME[…]. */
static void add_new_metrics(GPtrArray *notes, sqlite3 *db, int64_t runs)
{
    static const char sql[] =
        "SELECT group_concat(name, ', '), max(runs) FROM (SELECT name, count(*) AS runs FROM metric GROUP BY name "
        "HAVING NOT max(run IN (SELECT run FROM origin)) AND name NOT LIKE '%]')";
    g_autoptr(sqlite3_stmt) row = sql_prepare(db, sql);
    if (!sql_next(row) || !sqlite3_column_text(row, 0))
        return;

    add(notes, g_strdup_printf("Only %d of the %d runs have the new metrics %s.  The column n of summary.csv has the "
                               "number of runs of every metric.",
                               sqlite3_column_int(row, 1), (int)runs, (const char *)sqlite3_column_text(row, 0)));
}

char **history_notes(sqlite3 *db)
{
    static const char sql[] =
        "SELECT ifnull(version, ?1), count(*), sum(count(*)) OVER (), count(*) OVER () "
        "FROM run LEFT JOIN origin ON origin.run = run.id WHERE status = 'done' GROUP BY 1 ORDER BY 1 LIMIT 20";
    GPtrArray *notes = g_ptr_array_new();
    g_autofree char *last = database_meta(db, "version");
    g_autoptr(sqlite3_stmt) row = sql_prepare(db, sql);
    int64_t mixed = 0;

    sqlite3_bind_text(row, 1, last ? last : BANYAN_VERSION, -1, SQLITE_STATIC);

    while (sql_next(row)) {
        g_autofree char *stored = g_strndup((const char *)sqlite3_column_text(row, 0), 20);
        g_autofree char *version = stored ? error_text(stored) : NULL;
        if (sqlite3_column_int(row, 3) > 1)
            mixed = sqlite3_column_int64(row, 2);
        if (!version || strcmp(version, BANYAN_VERSION) == 0)
            continue;

        if (mixed)
            add(notes, g_strdup_printf("Version %s of Banyan computed %d of these %d runs; this is version %s.",
                                       version, sqlite3_column_int(row, 1), (int)mixed, BANYAN_VERSION));
        else
            add(notes, g_strdup_printf("Version %s of Banyan computed these results; this is version %s.  The release "
                                       "notes list the results that have changed.",
                                       version, BANYAN_VERSION));
        add_changes(notes, db, version);
    }

    if (mixed)
        add_new_metrics(notes, db, mixed);
    g_ptr_array_add(notes, NULL);
    return (char **)g_ptr_array_free(notes, FALSE);
}
