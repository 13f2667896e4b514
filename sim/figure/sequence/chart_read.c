/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/each.h"
#include "core/intern.h"
#include "figure/sequence/chart.h"

#include <math.h>
#include <string.h>

/* A chart has at most MOST_PACKETS packets.  At most BEFORE of them are from the time before the first failure. */
enum { MOST_PACKETS = 20000, BEFORE = 200 };

void chart_free(Chart *chart)
{
    owner_free(chart->owner);
}

guint chart_column(Chart *chart, guint node, bool add)
{
    for (guint i = 0; i < chart->columns->len; i++)
        if (chart_column_at(chart, i)->node == node) return i;
    if (!add) return G_MAXUINT;
    ChartColumn *column = owner_alloc(chart->owner, ChartColumn, 1);
    *column = (ChartColumn){ .node = node, .names = owner_pointers(chart->owner) };
    g_ptr_array_add(chart->columns, column);
    return chart->columns->len - 1;
}

unsigned long chart_number(const Chart *chart, guint node)
{
    return node < chart->numbers->len ? g_array_index(chart->numbers, uint64_t, node) : node;
}

static GArray *read_numbers(Samples *samples, gint64 run)
{
    GArray *numbers = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    g_autoptr(sqlite3_stmt) rows = query_new(
        samples, "SELECT number FROM node WHERE run = ? AND number IS NOT NULL ORDER BY node", "i", run);
    while (query_next(samples, rows))
        g_array_append_vals(numbers, &(uint64_t){ g_ascii_strtoull(query_text(rows, 0), NULL, 10) }, 1);
    return numbers;
}

Chart *chart_new(Samples *samples, gint64 run)
{
    Owner *owner = owner_new();
    Chart *chart = owner_alloc(owner, Chart, 1);
    chart->owner = owner;
    chart->columns = owner_pointers(owner);
    chart->rows = owner_array(owner, ChartRow);
    chart->marks = owner_array(owner, ChartMark);
    chart->numbers = owner_take(owner, read_numbers(samples, run));
    return chart;
}

/* Without a match in the table `node`, which large runs do not store, a number is the position of the node. */
static bool find_node(Samples *samples, gint64 run, const char *name, guint *node)
{
    g_autoptr(sqlite3_stmt) row = query_new(
        samples, "SELECT node FROM node WHERE run = ?1 AND (number = ?2 OR name = ?2 COLLATE NOCASE) "
        "ORDER BY number = ?2 DESC, name = ?2 DESC, node", "is", run, name);
    if (query_next(samples, row))
        return query_index(row, 0, G_MAXINT32, node);

    guint64 position = 0;
    bool is_number = g_ascii_string_to_unsigned(name, 10, 0, G_MAXINT32 - 1, &position, NULL);
    *node = (guint)position;
    return is_number;
}

void chart_add_listed(Chart *chart, Samples *samples, gint64 run, const char *list)
{
    g_auto(GStrv) names = parse_list(list);
    for (char **name = names; *name; name++) {
        guint node;
        if (find_node(samples, run, *name, &node))
            chart_column(chart, node, true);
        else
            query_fail(samples, SIM_ERROR_UNKNOWN, "nodes: the results have no node '%s'; use its number", *name);
    }
}

/* ---- packets ---- */

/* Kinds of packets without data, each with its label in the chart.  These packets open, acknowledge, test or close a
 * connection.  The chart usually shows them only if they get lost.  They have the names of TCP, so that nobody takes
 * them for the socket calls that cause them. */
static const char *const of_transport[][2] = {
    { "syn", "SYN" }, { "syn-ack", "SYN-ACK" }, { "ack", "ACK" }, { "fin", "FIN" }, { "rst", "RST" },
    { "probe", "TCP probe" }, { "keepalive", "keepalive" },
};

/* First words of the messages that set up a connection of AMQP, ZeroMQ or MQ. */
static const char *const of_setup[] = {
    "header", "start", "start-ok", "tune", "tune-ok", "open", "open-ok", "channel-open", "qos", "ok", "confirm-select",
    "consume", "consume-ok", "greeting", "ready", "subscribe", "init", "accept", NULL
};

/* Removes the message number from a label: "deliver #506" becomes "deliver". */
static char *plain_text(const char *text)
{
    static GRegex *numbers;
    if (!numbers) numbers = g_regex_new(" #[0-9]*", 0, 0, NULL);
    return g_regex_replace_literal(numbers, text, -1, 0, "", 0, NULL);
}

/* Removes the AMQP consumer tag from a label: "deliver ctag1 #506" becomes "deliver #506". */
static char *short_label(const char *label)
{
    const char *space = strchr(label, ' ');
    bool named = space && (g_str_has_prefix(label, "deliver ") || g_str_has_prefix(label, "consume "));
    const char *rest = named && space[1] != '#' ? strchr(space + 1, ' ') : space;
    return named ? g_strdup_printf("%.*s%s", (int)(space - label), label, rest ? rest : "") : g_strdup(label);
}

static const char payload[] = "data";           /* text that the chart shows for a data packet without a label */

void chart_set_packets(ChartRow *row, guint packets)
{
    row->packets = packets;
    row->text = packets > 1 ? intern_taken(g_strdup_printf("%s ×%u", row->plain, packets)) : row->plain;
}

/* Adds the row of a packet.  Packets with the same label, times and lifelines share one arrow, such as "deliver ×3".  A
 * packet without a label is a later part of a long message, so it does not increase that count. */
static void add_packet(Chart *chart, ChartRow *row)
{
    for (guint i = chart->rows->len; i-- > 0;) {
        ChartRow *earlier = chart_row(chart, i);
        if (earlier->begin != row->begin) break;
        if (earlier->end != row->end || earlier->from != row->from || earlier->to != row->to ||
            earlier->fate != row->fate || earlier->empty != row->empty)
            continue;
        bool continues = strcmp(row->plain, payload) == 0, continued = strcmp(earlier->plain, payload) == 0;
        if (continued && !continues) {
            *earlier = *row;
            return;
        }
        if (!continues && strcmp(earlier->plain, row->plain) != 0) continue;
        if (continued == continues)
            chart_set_packets(earlier, earlier->packets + 1);
        return;
    }
    g_array_append_val(chart->rows, *row);
}

/* True if `reply` is the answer to a message that sets up a connection. */
static bool answers_setup(const Chart *chart, const ChartRow *reply)
{
    for (guint i = chart->rows->len; i-- > 0 && strcmp(reply->plain, "reply") == 0;) {
        const ChartRow *row = chart_row(chart, i);
        if (row->from == reply->to && row->to == reply->from) return row->setup;
    }
    return false;
}

static void read_packet(Chart *chart, sqlite3_stmt *packet, const ChartPart *part)
{
    const char *fate = query_text(packet, 2), *kind = query_text(packet, 6);
    bool lost = strcmp(fate, "lost") == 0, arrived = strcmp(fate, "arrived") == 0;
    g_autofree char *label = query_copy(packet, 7);
    bool heartbeat = label && g_str_has_prefix(label, "heartbeat");
    size_t known = 0;
    while (known < G_N_ELEMENTS(of_transport) && strcmp(of_transport[known][0], kind) != 0) known++;
    bool is_known = known < G_N_ELEMENTS(of_transport);
    bool carries_nothing = heartbeat || (is_known && strcmp(query_text(packet, 5), "stream") == 0);
    guint from, to;
    if ((carries_nothing && !lost && !part->transport) || !query_index(packet, 3, G_MAXINT32, &from) ||
        !query_index(packet, 4, G_MAXINT32, &to) || from == to) return;
    ChartRow row = { .begin = query_time(packet, 0), .end = query_time(packet, 1), .packets = 1, .bad = lost };
    if (row.begin < 0) return;
    row.end = MAX(row.end, row.begin);
    row.from = chart_column(chart, from, !part->nodes);
    row.to = chart_column(chart, to, !part->nodes);
    if (row.from == G_MAXUINT || row.to == G_MAXUINT) return;
    row.fate = lost ? CHART_LOST : arrived ? CHART_ARRIVED : CHART_IN_FLIGHT;
    row.is_tcp = !label && is_known;
    if (row.is_tcp) label = g_strdup(of_transport[known][1]);
    row.text = intern_taken(label ? short_label(label) : g_utf8_make_valid(kind, -1));
    row.plain = intern_taken(plain_text(row.text));
    g_auto(GStrv) words = g_strsplit(row.text, " ", 2);
    row.transport = carries_nothing && !lost;
    row.empty = carries_nothing;
    row.setup = words[0] && !lost && (g_strv_contains(of_setup, words[0]) || answers_setup(chart, &row));
    if (!chart->has_sender && strcmp(row.text, row.plain) != 0)
        chart->has_sender = chart_column_at(chart, row.from)->sends_first = true;
    add_packet(chart, &row);
}

static void read_packets(Chart *chart, Samples *samples, gint64 run, const ChartPart *part)
{
    /* A probe tests an idle connection, or asks for a missing acknowledgement.  Only the steps tell which. */
    g_autoptr(sqlite3_stmt) rows = query_new(
        samples, "SELECT sent_s, ended_s, fate, sender, receiver, model, CASE WHEN kind = 'probe' AND (sender, sent_s) "
        "IN (SELECT node, time_s FROM step WHERE run = ?1 AND event = 'stream.keepalive') THEN 'keepalive' ELSE kind END, "
        "label FROM packet WHERE run = ?1 AND sent_s >= ? AND sent_s <= ? ORDER BY sent_s, rowid LIMIT ?", "iddi", run,
        (double)MAX(part->from, 0) / 1e9 - 1e-10, part->until < 0 ? INFINITY : (double)part->until / 1e9 + 1e-10,
        (gint64)MOST_PACKETS);
    for (; query_next(samples, rows); chart->packets++) read_packet(chart, rows, part);
}

/* A connection that is refused has only packets without data.  They then take the place of messages. */
static void read_transport_instead(Chart *chart, Samples *samples, gint64 run, ChartPart part)
{
    part.transport = true;
    chart->packets = 0;
    read_packets(chart, samples, run, &part);
    for (guint i = 0; i < chart->rows->len; i++) chart_row(chart, i)->transport = false;
}

/* Finds the nodes whose first message sets up a connection after data has arrived elsewhere. */
static void find_late(Chart *chart)
{
    g_autofree bool *seen = g_new0(bool, chart->columns->len);
    SimTime first_data = SIM_NEVER;
    FOR_ITEMS (const ChartRow, row, chart->rows) {
        if (row->empty) continue;
        const guint ends[] = { row->from, row->to };
        for (int k = 0; k < 2; k++) {
            if (!seen[ends[k]]) chart_column_at(chart, ends[k])->late = row->setup && row->begin > first_data;
            seen[ends[k]] = true;
        }
        if (!row->setup) first_data = MIN(first_data, row->end);
    }
}

/* ---- the time span to read ---- */

/* Selects the time of the first failure of the run, or else of its first lost packet. */
static const char first_failure[] =
    "SELECT coalesce((SELECT min(time_s) FROM (SELECT time_s FROM event WHERE run = ?1 AND kind <> 'absent' UNION ALL "
    "SELECT time_s FROM step WHERE run = ?1 AND event IN ('proc.crash', 'amqp.killed', 'amqp.stopped'))), "
    "(SELECT min(sent_s) FROM packet WHERE run = ?1 AND fate = 'lost'), 0)";

/* Returns the start time of the chart: the send time of the 200th packet (BEFORE) before the first failure. */
static SimTime start_of(Samples *samples, gint64 run)
{
    g_autoptr(sqlite3_stmt) failure = query_new(samples, first_failure, "i", run);
    double time = query_next(samples, failure) ? sqlite3_column_double(failure, 0) : 0;
    g_autoptr(sqlite3_stmt) packet = query_new(
        samples, "SELECT sent_s FROM packet WHERE run = ? AND sent_s < ? ORDER BY sent_s DESC LIMIT 1 OFFSET ?", "idi",
        run, time, (gint64)BEFORE);
    return query_next(samples, packet) ? query_time(packet, 0) : 0;
}

/* Reads all rows of a time span; NULL if there are none. */
static Chart *read_rows(Samples *samples, gint64 run, const ChartPart *part, bool shows_transport)
{
    ChartPart read = *part;
    if (part->from < 0 && part->until < 0) read.from = start_of(samples, run);
    g_autoptr(Chart) chart = chart_new(samples, run);
    chart->shows_transport = shows_transport;
    if (part->nodes) chart_add_listed(chart, samples, run, part->nodes);
    read_packets(chart, samples, run, &read);
    if (!chart->rows->len && part->from < 0 && part->until < 0) read_transport_instead(chart, samples, run, read);
    if (!chart->rows->len) return NULL;
    chart->nodes = chart->columns->len;
    find_late(chart);
    /* If there were too many packets, also leave out the events after the last packet. */
    bool cut = chart->packets >= MOST_PACKETS;
    SimTime last = cut ? chart_row(chart, chart->rows->len - 1)->end : G_MAXINT64;
    chart_read_steps(chart, samples, run, MAX(read.from, 0), read.until < 0 ? last : read.until);
    return g_steal_pointer(&chart);
}

Chart *chart_read_all(Samples *samples, gint64 run)
{
    return read_rows(samples, run, &(ChartPart){ -1, -1, true, NULL }, false);
}

Chart *chart_read(Samples *samples, gint64 run, const ChartPart *part)
{
    if (chart_is_of_protocol(samples, run)) return chart_read_protocol(samples, run, part);
    g_autoptr(Chart) chart = read_rows(samples, run, part, part->transport);
    if (chart && !part->nodes) chart_focus(chart);
    if (!chart || !chart->rows->len) return NULL;
    chart_thin_notes(chart);
    chart_fold(chart);
    chart_select(chart, part);
    if (!part->nodes) chart_remove_idle(chart);
    return g_steal_pointer(&chart);
}
