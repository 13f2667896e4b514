/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Simple lists of events: three columns with time, node and event, with any separator.  Column
 * names are optional.  A time without a unit is in seconds. */
#include <string.h>

#include "core/csv.h"
#include "dataset/trace_reader.h"

/* If all times of a trace are above this limit (3 years), they are UNIX times, which count from 1970. */
#define UNIX_TIME (100000000 * SIM_S)

static const char *const ups[] = {
    "join", "up", "online", "on", "start", "connect", "connected", "arrive", "arrival", "enter", "recover", "repair",
    "login", "alive", "1", "true", "add", "born", "restart", NULL
};
static const char *const downs[] = {
    "leave", "down", "offline", "off", "stop", "disconnect", "disconnected", "depart", "departure", "exit", "crash",
    "fail", "failure", "logout", "dead", "0", "false", "remove", "die", "end", NULL
};

typedef struct {
    guint time, node, event;    /* numbers of the columns with the time, the node and the event */
    double unit;                /* unit of the times, in ns: 1e6 if the column contains ms */
} Columns;

static bool is_event(const char *field, bool *up)
{
    g_autofree char *word = g_ascii_strdown(field, -1);
    *up = g_strv_contains(ups, word);
    return *up || g_strv_contains(downs, word);
}

static bool is_one_of(const char *title, const char *names)
{
    g_auto(GStrv) all = g_strsplit(names, "|", -1);
    g_autofree char *lower = g_ascii_strdown(title, -1);
    return g_strv_contains((const char *const *)all, lower);
}

/* Finds the columns by their names; false if the line has no such names. */
static bool read_titles(const Csv *table, Columns *columns)
{
    guint found = 0;
    for (guint i = 0; i < table->fields->len; i++) {
        const char *title = csv_field(table, i);
        bool ms = is_one_of(title, "time_ms|timestamp_ms|time (ms)|ms");
        if (ms || is_one_of(title, "time|timestamp|t|time_s|time (s)|seconds|date")) {
            columns->time = i, columns->unit = ms ? 1e6 : 1e9, found |= 1;
        } else if (is_one_of(title, "node|peer|host|id|node_id|peer_id|name|machine|client|user|device")) {
            columns->node = i, found |= 2;
        } else if (is_one_of(title, "event|action|state|status|type|kind|command|up")) {
            columns->event = i, found |= 4;
        }
    }
    return found == 7;
}

bool trace_list_is(const char *start)
{
    g_auto(Text) text = { .data = g_strndup(start, strcspn(start, "\n")) };
    g_auto(Csv) table = { 0 };
    Columns columns;
    bool up;
    double number;
    text.next = text.data;
    csv_start(&table, &text);
    if (!csv_next(&table, NULL) || table.fields->len < 3) return false;
    if (read_titles(&table, &columns)) return true;
    const char *event = csv_field(&table, 2);
    if (table.fields->len != 3 || strcmp(event, "JOIN") == 0 || strcmp(event, "LEAVE") == 0) return false;
    return is_event(event, &up) && (table.separator != ' ' || !text_is_number(event, &number));
}

/* Reads "2024-01-31 12:00:00" or "2024-01-31T12:00:00Z", by default in UTC. */
static bool read_date(const char *field, SimTime *time)
{
    g_autofree char *iso = g_strdelimit(g_strdup(field), " ", 'T');
    g_autoptr(GTimeZone) utc = g_time_zone_new_utc();
    g_autoptr(GDateTime) date = g_date_time_new_from_iso8601(iso, utc);
    if (!date || g_date_time_to_unix(date) < 0 || g_date_time_get_year(date) > 2200) return false;
    *time = g_date_time_to_unix(date) * SIM_S + g_date_time_get_microsecond(date) * SIM_US;
    return true;
}

static bool read_time(TraceDraft *draft, const Csv *table, const Columns *columns, SimTime *time)
{
    const char *field = csv_field(table, columns->time);
    double number;
    if (parse_duration(field, time, NULL) || read_date(field, time)) return true;
    g_autofree char *point = csv_is_number(table, field, &number) ? format_number(number) : g_strdup(field);
    return trace_time(draft, point, columns->unit, time);
}

static bool read_event(TraceDraft *draft, const Csv *table, const Columns *columns)
{
    SimTime time;
    bool up;
    if (table->fields->len <= MAX(columns->time, MAX(columns->node, columns->event)))
        return trace_fault(draft, SIM_ERROR_SYNTAX, "%u columns; write 'time,node,event'", table->fields->len);
    const char *event = csv_field(table, columns->event);
    if (!is_event(event, &up))
        return trace_fault(draft, SIM_ERROR_UNKNOWN, "unknown event '%s'; use join and leave, or up and down", event);
    if (!read_time(draft, table, columns, &time)) return false;
    trace_change(draft, time, trace_node(draft, csv_field(table, columns->node), !up), up);
    trace_line(draft, time, time);
    return true;
}

bool trace_read_list(TraceDraft *draft)
{
    g_auto(Csv) table = { 0 };
    Columns columns = { 0, 1, 2, 1e9 };
    csv_start(&table, draft->text);
    bool ok = csv_next(&table, draft->error);
    if (ok && table.fields->len && read_titles(&table, &columns)) ok = csv_next(&table, draft->error);
    while (ok && table.fields->len) ok = read_event(draft, &table, &columns) && csv_next(&table, draft->error);
    if (draft->trace->first < UNIX_TIME) draft->trace->first = 0;
    return ok;
}
