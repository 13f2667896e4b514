/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads what happens on the lifelines: when processes are down, work or wait, and notes on events. */
#include <string.h>

#include "core/intern.h"
#include "core/owner.h"
#include "ipc/host/drops.h"
#include "figure/sequence/chart.h"

/* State of a lifeline at the time of the event that is being read. */
typedef struct {
    GHashTable *actors;         /* names of all processes and brokers of the lifeline */
    GHashTable *down;           /* names of the processes and brokers that do not run now */
    GHashTable *calls;          /* maps the name of a socket call to the number of its notes */
    GArray *open;               /* array of guint: indices in chart->marks of the bars whose end is not known yet */
    bool has_manager;           /* a queue manager runs here */
    SimTime accepting;          /* the time since which a process waits in accept(); -1: none does */
    int held;                   /* number of failures that currently keep the host down */
    int outage;                 /* index of the current outage in chart->marks; -1: none */
} Host;

typedef struct {
    Chart *chart;
    SimTime from, until;
    Host *hosts;                /* array with one element for each lifeline (column) of the chart */
    bool all_calls;             /* true if the chart shows all socket calls */
    bool of_protocol;           /* true if it shows the messages of a protocol */
    SimTime last_change;        /* the last time at which nodes without a lifeline went down or came up */
    guint changed[2];           /* how many of them came up then, and how many went down */
} Reader;

/* ---- outages ---- */

static void outage_begin(Reader *reader, SimTime time, guint column, const char *what)
{
    if (reader->hosts[column].outage >= 0 || time > reader->until) return;
    ChartMark outage = { .kind = CHART_OUTAGE, .column = column, .begin = time, .end = -1, .length = -1, .text = what };
    reader->hosts[column].outage = (int)reader->chart->marks->len;
    g_array_append_val(reader->chart->marks, outage);
    /* End all bars of this lifeline, because a failed process neither works nor waits. */
    GArray *open = reader->hosts[column].open;
    for (guint i = 0; i < open->len; i++) chart_mark(reader->chart, g_array_index(open, guint, i))->end = time;
    g_array_set_size(open, 0);
    reader->hosts[column].accepting = -1;
}

static void outage_end(Reader *reader, SimTime time, guint column)
{
    if (reader->hosts[column].outage < 0) return;
    ChartMark *outage = chart_mark(reader->chart, (guint)reader->hosts[column].outage);
    outage->length = time - outage->begin;
    if (time <= reader->until) outage->end = time;
    reader->hosts[column].outage = -1;
}

static bool any_outage_lasts(const Reader *reader)
{
    for (guint i = 0; i < reader->chart->columns->len; i++)
        if (reader->hosts[i].outage >= 0) return true;
    return false;
}

static void actor_turn(Reader *reader, SimTime time, guint column, const char *name, const char *event)
{
    Host *host = &reader->hosts[column];
    bool up = g_str_has_suffix(event, "start") || g_str_has_suffix(event, "started");
    bool crash = g_str_has_suffix(event, "crash") || g_str_has_suffix(event, "killed") ||
                 g_str_has_suffix(event, "stopped");
    gpointer known = (gpointer)g_intern_string(name);
    if (g_hash_table_add(host->actors, known) && time <= reader->until)
        intern_add_once(chart_column_at(reader->chart, column)->names, name);
    if (up) g_hash_table_remove(host->down, known);
    else if (crash) g_hash_table_add(host->down, known);
    if (crash && g_hash_table_size(host->down) == g_hash_table_size(host->actors))
        outage_begin(reader, time, column, g_str_has_prefix(event, "amqp.") ? "broker down" : "process down");
    if (up && !host->held) outage_end(reader, time, column);
}

/* ---- bars ---- */

typedef struct { const char *begin, *ends[5]; int kind; } BarRule;

static const BarRule bar_rules[] = {
    { "rpc.send", { "rpc.status", NULL }, CHART_WAITS },
    { "rpc.exec.begin", { "rpc.exec.end", "rpc.exec.stop", "rpc.exec.killed", NULL }, CHART_WORKS },
    { "zmq.mute", { "zmq.ready", NULL }, CHART_WAITS },
    { "sock.syn", { "sock.established", "sock.refused", "sock.timeout", "sock.call", NULL }, CHART_WAITS },
    { "sock.blocked", { "sock.writable", NULL }, CHART_WAITS },
};

static void turn_bars(Reader *reader, SimTime time, guint column, const char *event, const char *object, gint64 message)
{
    GArray *open = reader->hosts[column].open;
    for (size_t r = 0; r < G_N_ELEMENTS(bar_rules); r++) {
        const BarRule *rule = &bar_rules[r];
        if (strcmp(rule->begin, event) == 0) {
            ChartMark bar = { .kind = rule->kind, .column = column, .begin = time, .end = -1, .text = rule->begin,
                              .object = g_intern_string(object), .message = message };
            g_array_append_val(open, reader->chart->marks->len);
            g_array_append_val(reader->chart->marks, bar);
        }
        for (guint i = open->len; i-- > 0 && g_strv_contains(rule->ends, event);) {
            ChartMark *bar = chart_mark(reader->chart, g_array_index(open, guint, i));
            if (bar->text != rule->begin || strcmp(bar->object, object) != 0 || (message && bar->message != message))
                continue;
            bar->end = time;
            g_array_remove_index(open, i);
        }
    }
}

/* ---- notes ---- */

static const struct { const char *event, *words; bool with_reason; } notes[] = {
    { "rpc.dup", "duplicate: not executed again", false }, { "rpc.late", "too late", false },
    { "rpc.timeout", "attempt timed out", false },
    { "rpc.cancelled", "cancelled", false },               { "rpc.exec.stop", "execution stopped", false },
    { "sock.refused", "connection refused", false },       { "sock.timeout", "connection timed out", false },
    { "sock.rst", "connection reset", false },             { "stream.timeout", "gives up", false },
    { "amqp.requeue", "back in the queue", false },        { "amqp.return", "returned", true },
    { "amqp.deadletter", "dead letter", true },            { "amqp.silent", "peer silent", false },
    { "q.expire", "expired", false },                      { "q.full", "queue full", false },
    { "q.drop", "dropped", true },                         { "mq.dlq", "dead letter", false },
    { "mq.break", "channel broken", true },                { "mq.indoubt", "batch in doubt", false },
    { "mq.resolve", "resolved by", true },                 { "mq.batch.backout", "batch backed out", false },
    { "zmq.drop", "dropped", true },                       { "stream.discard", "discarded: no connection", false },
    { "q.timeout", "visibility timeout", false },          { "amqp.limit", "dropped: delivery limit reached", false },
    { "consumer.poison", "poison message", false },
};

/* Returns the text that the chart shows for an event, such as "queue full"; NULL if it shows none. */
static char *note_of(const char *event, const char *reason)
{
    if (strcmp(event, "rpc.status") == 0)
        return strcmp(reason, "OK") == 0 ? NULL : g_strdup(*reason ? reason : "failed");
    for (int i = 0; i < IPC_DROP_REASONS; i++)
        if (strcmp(reason, ipc_drop_names[i]) == 0) reason = ipc_drop_words[i];
    for (size_t i = 0; i < G_N_ELEMENTS(notes); i++) {
        if (strcmp(notes[i].event, event) != 0) continue;
        return g_strjoin(": ", notes[i].words, notes[i].with_reason && *reason ? reason : NULL, NULL);
    }
    return NULL;
}

/* Returns the row whose arrow ends at this lifeline at this time, preferably one with data.  If there is none, adds a
 * row without an arrow.  A `call` causes what the lifeline sends at this time, so its row comes first. */
static ChartRow *row_ending(Chart *chart, SimTime time, guint column, bool call)
{
    ChartRow *without_data = NULL;
    for (guint i = 0; i < chart->rows->len && chart_row(chart, i)->begin <= time; i++) {
        ChartRow *row = chart_row(chart, i);
        if (row->end != time || row->to != column || row->fate == CHART_LOST)
            continue;
        if (!row->transport)
            return row;
        without_data = row;
    }
    if (without_data && chart->shows_transport)
        return without_data;

    ChartRow note = { .begin = time, .end = time, .from = column, .to = column, .text = "", .plain = "" };
    guint at = chart->rows->len;
    while (at > 0 && chart_row(chart, at - 1)->begin > time - call) at--;
    g_array_insert_val(chart->rows, at, note);
    return chart_row(chart, at);
}

/* Adds a note to the row that ends at this time.  If the row already has this note, counts it instead: "10 expired". */
static void add_note(Chart *chart, SimTime time, guint column, const char *text, bool call)
{
    ChartRow *row = row_ending(chart, time, column, call);
    chart->calls = chart->calls || call;
    if (!row->notes) row->notes = owner_pointers_with(chart->owner, g_free);
    row->bad = row->bad || !call;
    for (guint i = 0; i < row->notes->len; i++) {
        char *known = row->notes->pdata[i], *words = known;
        guint64 count = g_ascii_strtoull(known, &words, 10);
        if (strcmp(words + (count && *words == ' '), text) != 0) continue;
        row->notes->pdata[i] = g_strdup_printf("%" G_GUINT64_FORMAT " %s", MAX(count, 1) + 1, text);
        g_free(known);
        return;
    }
    g_ptr_array_add(row->notes, g_strdup(text));
}

/* A host has discarded a packet that has just arrived from `sender`, because the connection no longer exists.  Of
 * packets that arrive together, the first ones can still have found it. */
static void mark_discarded(Chart *chart, SimTime time, guint column, guint sender)
{
    for (guint i = chart->rows->len; i-- > 0;) {
        ChartRow *row = chart_row(chart, i);
        if (row->end != time || row->to != column || row->from == column || row->empty)
            continue;
        if (chart_column_at(chart, row->from)->node != sender || row->discarded == row->packets)
            continue;

        row->discarded++;
        row->fate = CHART_LOST;
        return;
    }
}

/* Moves the discarded packets of a row to a new row below it.  The notes stay with the packets that were accepted. */
static void split_row(Chart *chart, guint index)
{
    ChartRow *accepted = chart_row(chart, index);
    ChartRow lost = *accepted;
    lost.notes = NULL;
    chart_set_packets(&lost, accepted->discarded);

    chart_set_packets(accepted, accepted->packets - accepted->discarded);
    accepted->discarded = 0;
    accepted->fate = CHART_ARRIVED;
    g_array_insert_val(chart->rows, index + 1, lost);
}

/* Gives the discarded packets their own arrows. */
static void separate_discarded(Chart *chart)
{
    for (guint i = 0; i < chart->rows->len; i++) {
        ChartRow *row = chart_row(chart, i);
        if (!row->discarded)
            continue;

        if (row->discarded < row->packets) {
            split_row(chart, i);
        } else {
            row->bad = true;
            row->setup = false;
        }
    }
}

/* ---- reading the database ---- */

/* Uses the name of a queue or a broker as the name of a lifeline.  For the AMQP queue "rabbit.news", this is the name
 * of the broker, "rabbit". */
static void name_by_object(ChartColumn *column, const char *event, const char *object)
{
    bool broker = g_str_has_prefix(event, "amqp."), queue = g_str_has_prefix(event, "q.");
    if (!*object || (!broker && !queue)) return;
    g_autofree char *name = g_strndup(object, broker ? strcspn(object, ".") : strlen(object));
    intern_add_once(column->names, name);
}

/* A lifeline names its queue manager first, and then no queues. */
static void name_by_manager(Reader *reader, guint column, const char *manager)
{
    Host *host = &reader->hosts[column];
    GPtrArray *names = chart_column_at(reader->chart, column)->names;
    if (!host->has_manager && !g_hash_table_size(host->actors))
        g_ptr_array_set_size(names, 0);

    if (!g_ptr_array_find_with_equal_func(names, manager, g_str_equal, NULL))
        g_ptr_array_insert(names, host->has_manager ? -1 : 0, (gpointer)g_intern_string(manager));
    host->has_manager = true;
}

/* Of many socket calls, a lifeline shows the first two of each kind. */
static bool shows_call(Reader *reader, guint column, const char *call)
{
    enum { MOST_OF_KIND = 2 };
    GHashTable *calls = reader->hosts[column].calls;
    gpointer name = (gpointer)g_intern_string(call);
    guint shown = GPOINTER_TO_UINT(g_hash_table_lookup(calls, name));
    if (!reader->all_calls && shown == MOST_OF_KIND) {
        reader->chart->calls_omitted = true;
        return false;
    }
    g_hash_table_insert(calls, name, GUINT_TO_POINTER(shown + 1));
    return true;
}

/* A server mostly waits in accept().  That wait gets a bar only if a connection ends it. */
static void add_accept(Reader *reader, SimTime time, guint column, SimTime since)
{
    ChartMark wait = { .kind = CHART_WAITS, .column = column, .begin = since, .end = time, .text = "sock.accepting" };
    g_array_append_val(reader->chart->marks, wait);

    if (since >= reader->from)
        add_note(reader->chart, since, column, "accept()", true);
    add_note(reader->chart, time, column, "accept() returns", true);
}

static void take_call(Reader *reader, SimTime time, guint column, const char *call)
{
    Host *host = &reader->hosts[column];
    SimTime since = -1;
    if (strcmp(call, "accept") == 0) {
        since = host->accepting;
        host->accepting = -1;
    }
    if (time < reader->from || !shows_call(reader, column, call) || host->outage >= 0)
        return;

    g_autofree char *note = g_strdup_printf("%s()", call);
    if (since >= 0 && since < time)
        add_accept(reader, time, column, since);
    else
        add_note(reader->chart, time, column, note, true);
}

static void take_step(Reader *reader, SimTime time, guint column, sqlite3_stmt *row)
{
    g_autofree char *event = query_copy(row, 1), *process = query_copy(row, 4);
    g_autofree char *object = query_copy(row, 5);
    g_autofree char *reason = query_copy(row, 7);
    static const char *const of_brokers[] = { "amqp.started", "amqp.stopped", "amqp.killed", NULL };
    if (!event) return;
    if (strcmp(event, "stream.discard") == 0)
        mark_discarded(reader->chart, time, column, (guint)sqlite3_column_int64(row, 3));
    /* Ignore the events of threads; their names contain a slash. */
    bool whole = g_str_has_prefix(event, "proc.") && process && !strchr(process, '/');
    if (whole) actor_turn(reader, time, column, process, event);
    else if (g_strv_contains(of_brokers, event) && object) actor_turn(reader, time, column, object, event);
    if (time > reader->until) return;

    turn_bars(reader, time, column, event, object ? object : "", sqlite3_column_int64(row, 6));
    if (process && object && g_str_has_prefix(event, "mq."))
        name_by_manager(reader, column, process);
    else if (!g_hash_table_size(reader->hosts[column].actors) && !reader->hosts[column].has_manager)
        name_by_object(chart_column_at(reader->chart, column), event, object ? object : "");

    if (strcmp(event, "sock.accepting") == 0)
        reader->hosts[column].accepting = time;
    if (reason && strcmp(event, "sock.call") == 0)
        take_call(reader, time, column, reason);

    g_autofree char *note = note_of(event, reason ? reason : "");
    int outage = reader->hosts[column].outage;
    if (outage >= 0 && g_str_has_suffix(event, ".drop")) {
        ChartMark *mark = chart_mark(reader->chart, (guint)outage);
        mark->object = !mark->lost || g_strcmp0(mark->object, object) == 0 ? g_intern_string(object) : NULL;
        mark->lost++;
    }
    if (note && time >= reader->from && outage < 0) add_note(reader->chart, time, column, note, false);
}

/* Texts for failures of links and of the whole network. */
static const struct { const char *kind, *words; } line_words[] = {
    { "cut", "link cut" }, { "mend", "link repaired" }, { "part", "network partitioned" }, { "heal", "partition ends" },
    { "loss", "packets get lost" }, { "spike", "latency increases" }, { "normal", "normal again" },
};

/* Returns the line across the chart at this time.  If there is none, adds one with this text. */
static ChartMark *line_at(Chart *chart, SimTime time, const char *text, bool elsewhere)
{
    for (guint i = chart->marks->len; i-- > 0; ) {
        if (chart_mark(chart, i)->kind != CHART_LINE) continue;
        if (chart_mark(chart, i)->begin == time) return chart_mark(chart, i);
        break;
    }
    ChartMark line = { .kind = CHART_LINE, .column = G_MAXUINT, .begin = time, .end = time,
                       .text = g_intern_string(text), .elsewhere = elsewhere };
    g_array_append_val(chart->marks, line);
    return chart_mark(chart, chart->marks->len - 1);
}

/* A node without a lifeline goes down or comes up.  Its line counts all that do so at this time. */
static void add_change_elsewhere(Reader *reader, SimTime time, guint node, bool is_down)
{
    if (time != reader->last_change)
        reader->changed[0] = reader->changed[1] = 0;
    reader->last_change = time;
    reader->changed[is_down]++;

    guint up = reader->changed[0], down = reader->changed[1];
    g_autofree char *text = NULL;
    if (up && down)
        text = g_strdup_printf("%u down, %u up", down, up);
    else if (up + down > 1)
        text = g_strdup_printf("%u nodes %s", up + down, is_down ? "down" : "up");
    else
        text = g_strdup_printf("node %lu %s", chart_number(reader->chart, node), is_down ? "down" : "up");

    ChartMark *line = line_at(reader->chart, time, text, true);
    if (line->elsewhere)
        line->text = g_intern_string(text);
}

/* A failure that has no words of its own, such as a pause, is called by the name of its section, `failure`.  If that is
 * NULL, it gets no line. */
static void add_disturbance(Chart *chart, SimTime time, const char *kind, const char *failure)
{
    g_autofree char *by_name = failure ? g_strdup_printf("failure %s begins", failure) : NULL;
    const char *text = by_name;
    for (size_t i = 0; i < G_N_ELEMENTS(line_words); i++)
        if (strcmp(line_words[i].kind, kind) == 0)
            text = line_words[i].words;

    if (text)
        line_at(chart, time, text, false);
}

static void take_event(Reader *reader, SimTime time, sqlite3_stmt *row)
{
    static const char *const begins[] = { "down", "leave", "absent", NULL };
    static const char *const ends[] = { "up", "restart", "join", NULL };
    const char *kind = query_text(row, 1);
    guint node;
    bool of_node = query_index(row, 2, G_MAXINT32, &node);
    guint column = of_node ? chart_column(reader->chart, node, false) : G_MAXUINT;
    bool begin = g_strv_contains(begins, kind), end = g_strv_contains(ends, kind);
    if ((begin || end) && column != G_MAXUINT) {
        reader->hosts[column].held = MAX(reader->hosts[column].held + (begin ? 1 : -1), 0);
        if (begin) outage_begin(reader, time, column, "host down");
        else if (!reader->hosts[column].held) outage_end(reader, time, column);
    }
    if (time < reader->from || time > reader->until) return;

    /* The failures of processes, brokers and channels name no node.  Their steps show them. */
    g_autofree char *failure = of_node || reader->of_protocol ? query_copy(row, 4) : NULL;
    bool is_initial = time == 0 && (!reader->of_protocol || end || strcmp(kind, "absent") == 0);
    if (!begin && !end)
        add_disturbance(reader->chart, time, kind, failure);
    else if (of_node && column == G_MAXUINT && !is_initial)
        add_change_elsewhere(reader, time, node, begin);
}

/* Selects all failures (table `event`) and steps of a run, sorted by time; at equal times, failures come first.  It has
 * no time limit, because a failure that began before the chart may still last. */
static const char both[] =
    "SELECT time_s, event, node, number, process, object, message, reason, 1 AS place, rowid FROM step WHERE run = ?1 "
    "UNION ALL SELECT time_s, kind, node, other, failure, NULL, NULL, NULL, 0, rowid FROM event WHERE run = ?1 "
    "ORDER BY 1, place, 10";

/* True if the run has so few socket calls that the chart can show all of them.  The database stores only the first 9
 * calls of a socket and its end, so a socket with 9 calls may have had more. */
static bool shows_all_calls(Samples *samples, gint64 run)
{
    enum { MOST = 40, MOST_OF_ONE = 8 };
    g_autoptr(sqlite3_stmt) row = query_new(
        samples, "SELECT count(*), max(number) FROM step WHERE run = ? AND event = 'sock.call'", "i", run);
    return query_next(samples, row) && sqlite3_column_int(row, 0) <= MOST && sqlite3_column_int(row, 1) <= MOST_OF_ONE;
}

/* Selects for each receiver the time at which a sender first asks whether its buffer has room again.  After a
 * loss, such a question may have other reasons. */
static const char full_buffers[] =
    "SELECT receiver, min(ended_s) FROM packet WHERE run = ?1 AND kind = 'probe' AND fate = 'arrived' AND "
    "(sender, sent_s) IN (SELECT node, time_s FROM step WHERE run = ?1 AND event = 'stream.probe') AND "
    "sent_s < coalesce((SELECT min(sent_s) FROM packet WHERE run = ?1 AND fate = 'lost'), 9e99) GROUP BY receiver";

static void note_slow_readers(Chart *chart, Samples *samples, gint64 run, SimTime from, SimTime until)
{
    g_autoptr(sqlite3_stmt) rows = query_new(samples, full_buffers, "i", run);
    for (guint node; query_next(samples, rows);) {
        guint column = query_index(rows, 0, G_MAXINT32, &node) ? chart_column(chart, node, false) : G_MAXUINT;
        SimTime time = query_time(rows, 1);
        if (column == G_MAXUINT || time < from || time > until) continue;
        chart_column_at(chart, column)->slow = true;
        add_note(chart, time, column, "reads too slowly: buffer full", false);
    }
}

void chart_read_steps(Chart *chart, Samples *samples, gint64 run, SimTime from, SimTime until)
{
    g_autoptr(sqlite3_stmt) rows = query_new(samples, both, "i", run);
    Owner *owner = chart->owner;
    Host *hosts = owner_alloc(owner, Host, chart->columns->len);
    Reader reader = { .chart = chart, .from = from, .until = until, .hosts = hosts,
                      .all_calls = shows_all_calls(samples, run), .of_protocol = chart_is_of_protocol(samples, run) };
    for (guint i = 0; i < chart->columns->len; i++)
        hosts[i] = (Host){ .actors = owner_take(owner, g_hash_table_new(NULL, NULL)),
                           .down = owner_take(owner, g_hash_table_new(NULL, NULL)),
                           .calls = owner_take(owner, g_hash_table_new(NULL, NULL)),
                           .open = owner_array(owner, guint), .accepting = -1, .outage = -1 };
    while (query_next(samples, rows)) {
        SimTime time = query_time(rows, 0);
        guint node, column;
        if (time > until && !any_outage_lasts(&reader)) break;
        if (time < 0) continue;
        if (!sqlite3_column_int(rows, 8)) take_event(&reader, time, rows);
        else if (query_index(rows, 2, G_MAXINT32, &node) &&
                 (column = chart_column(chart, node, false)) != G_MAXUINT)
            take_step(&reader, time, column, rows);
    }
    separate_discarded(chart);
    note_slow_readers(chart, samples, run, from, until);
}
