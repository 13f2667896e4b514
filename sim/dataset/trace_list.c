/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tables of events, with the columns time, node and event; and tables of sessions, with node, start and end. */
#include <math.h>
#include <string.h>

#include "core/compare.h"
#include "core/spelling.h"
#include "core/table/sheet.h"
#include "dataset/trace_reader.h"

/* If all times of a trace are above this limit (3 years), they are UNIX times, which count from 1970. */
#define UNIX_TIME (100000000 * SIM_S)

enum { SAMPLE = 20, DAYS_TO_1970 = 25569 };             /* spreadsheets count days from the end of 1899 */

static const char *const ups[] = {
    "join", "up", "online", "on", "start", "connect", "connected", "arrive", "arrival", "enter", "recover", "repair",
    "login", "alive", "1", "true", "add", "born", "restart", "joined", "joins", "arrived", "started", "recovered",
    "added", "available", "active", "yes", "1.0", "wahr", "rejoin", "reconnect",
    "fault_end", NULL
};
static const char *const downs[] = {
    "leave", "down", "offline", "off", "stop", "disconnect", "disconnected", "depart", "departure", "exit", "crash",
    "fail", "failure", "logout", "dead", "0", "false", "remove", "die", "end", "left", "leaves", "departed", "stopped",
    "crashed", "failed", "removed", "unavailable", "inactive", "no", "0.0", "falsch", "quit", "fault_start", NULL
};

#define NODE_TITLES "node|nodeid|peer|peerid|host|hostid|hostname|machine|machineid|device|deviceid|user|userid|name|" \
                    "client|clientid|server|ip|address|id|knoten"

enum { TIME, NODE, EVENT, COLUMNS, START = TIME, END = EVENT };

static const SheetColumn of_events[COLUMNS] = {
    { "time", "time|timestamp|eventtime|datetime|t|ts|seconds|ms|date|when|epoch|zeit|datum", false },
    { "node", NODE_TITLES, false },
    { "event", "event|eventtype|action|state|status|online|isonline|up|isup|alive|available|type|kind|command|ereignis",
      false },
};
static const SheetColumn of_sessions[COLUMNS] = {
    { "start", "start|starttime|sessionstart|join|jointime|joined|begin|arrival|login|connected|firstseen|from",
      false },
    { "node", NODE_TITLES, false },
    { "end",
      "end|endtime|sessionend|leave|leavetime|left|stop|departure|logout|disconnected|lastseen|until|to|"
      "duration|length",
      false },
};

typedef struct {
    TraceDraft *draft;
    Sheet table;
    guint at[COLUMNS];
    guint day;                  /* a column with the date, if that of the time has only the time of day */
    double unit;                /* of numbers without a unit, in ns */
    bool days;                  /* the numbers are the days of a spreadsheet */
    bool clock;                 /* some time is written as a time of day */
} List;

static bool is_among(const char *cell, const char *const *words)
{
    for (char first = g_ascii_tolower(*cell); *words; words++)
        if (**words == first && g_ascii_strcasecmp(cell, *words) == 0) return true;
    return false;
}

static bool is_event(const char *cell, bool *up)
{
    *up = is_among(cell, ups);
    return *up || is_among(cell, downs);
}

/* Returns the column of the events in a table without a header, or SHEET_NONE. */
static guint find_events(const Sheet *table)
{
    for (guint column = COLUMNS; column-- > 0; ) {
        guint row = 0, rows = MIN(table->rows, SAMPLE);
        bool up;
        while (row < rows && is_event(sheet_cell(table, row, column), &up) &&
               (column == EVENT || !g_ascii_isdigit(*sheet_cell(table, row, column)))) row++;
        /* In "0 add 1", the last column has nodes. */
        bool nodes = column == EVENT && rows && g_ascii_isdigit(*sheet_cell(table, 0, EVENT)) &&
                     is_event(sheet_cell(table, 0, NODE), &up) && !g_ascii_isdigit(*sheet_cell(table, 0, NODE));
        if (rows && row == rows && !nodes) return column;
    }
    return SHEET_NONE;
}

bool trace_list_is(const Text *text)
{
    const char *end = text->data;
    for (int line = 0; line < 2 * SAMPLE && *end; end += *end == '\n') {
        line += *end != '#';
        end += strcspn(end, "\n");
    }
    g_auto(Text) start = { .file = g_strdup(""), .data = g_strndup(text->data, (gsize)(end - text->data)) };
    g_auto(Sheet) table = { 0 };
    guint at[COLUMNS];
    start.next = start.data;
    if (!sheet_read(&table, &start, COLUMNS, NULL) || !table.rows) return false;
    if (sheet_find_header(&table, of_events, COLUMNS, at) != SHEET_NONE ||
        sheet_find_header(&table, of_sessions, COLUMNS, at) != SHEET_NONE) return true;
    guint events = find_events(&table);
    const char *event = sheet_cell(&table, 0, events);
    if (table.width != COLUMNS || events == SHEET_NONE || strcmp(event, "JOIN") == 0 || strcmp(event, "LEAVE") == 0)
        return false;
    return table.separator != ' ' || !g_ascii_isdigit(*event);
}

/* Finds the unit of the bare numbers in the column of times: from its title, or from their size. */
static void find_unit(List *list)
{
    Sheet *table = &list->table;
    const char *title = table->titles ? table->titles[list->at[TIME]] : "", *unit = title_unit(title, UNIT_TIME), *rest;
    g_autofree char *one = g_strconcat("1 ", unit ? unit : "s", NULL), *key = title_key(title, false);
    double first;
    parse_quantity(one, UNIT_TIME, &list->unit, NULL);
    if (unit || !table->rows || !sheet_numeral(table, 0, list->at[TIME], &first, &rest, NULL) || *rest) return;
    if (first >= 1e11 && first < 9e18) {
        list->unit = first < 1e14 ? 1e6 : first < 1e17 ? 1e3 : 1;
        sheet_note(table, "the times are read as %s since 1970", first < 1e14 ? "ms" : first < 1e17 ? "us" : "ns");
    } else if (first > DAYS_TO_1970 + 7000 && first < DAYS_TO_1970 + 40000) {
        list->days = g_str_has_prefix(key, "dat");
        if (list->days) sheet_note(table, "the dates are read as the day numbers of a spreadsheet");
        else if (first != floor(first))
            sheet_note(table, "the times are read as seconds, so the first event is after %.0f hours; if they are the "
                       "day numbers of a spreadsheet, give the column the title 'date'", first / 3600);
    }
}

static bool read_time(List *list, guint row, guint column, bool span, SimTime *time)
{
    Sheet *table = &list->table;
    GError **error = list->draft->error;
    const char *cell = sheet_cell(table, row, column), *rest;
    double value;
    uint64_t whole;
    if (list->unit == 1 && cell_whole(cell, &whole) && whole < G_MAXINT64) return *time = (SimTime)whole, true;
    if (!cell_is_quantity(cell)) {
        SimTime day = 0;
        if (!sheet_date(table, row, column, time, error) ||
            (list->day != SHEET_NONE && *time < UNIX_TIME && !sheet_date(table, row, list->day, &day, error)))
            return false;
        list->clock = list->clock || (*time < UNIX_TIME && !span);
        if (*time >= 0) return *time += MAX(day, 0), true;
    }
    if (!sheet_numeral(table, row, column, &value, &rest, error)) return false;
    if (isnan(value) || (*rest && !unit_spelled(rest, UNIT_TIME)))
        return sheet_fault(table, row, SIM_ERROR_SYNTAX, error, "time '%s' is not a finite number or a date; write "
                           "seconds, or a date such as 2024-03-25 12:00:00", cell);
    double unit = list->unit;
    const char *titled = span && table->titles ? title_unit(table->titles[column], UNIT_TIME) : NULL;
    if (*rest || span) {
        g_autofree char *one = g_strconcat("1 ", *rest ? rest : titled ? titled : "s", NULL);
        parse_quantity(one, UNIT_TIME, &unit, NULL);
    } else if (list->days) {
        value = round((value - DAYS_TO_1970) * 86400e3);
        unit = 1e6;
    }
    if (value < 0 || value * unit >= (span ? 0x1p61 : 0x1p63))
        return sheet_fault(table, row, SIM_ERROR_RANGE, error, "time '%s' is out of range; use 0 to 292 years", cell);
    /* Multiply whole numbers as integers, because a double cannot store the ns since 1970 exactly. */
    *time = (SimTime)value * (SimTime)unit + llround((value - floor(value)) * unit);
    return true;
}

static bool read_node(List *list, guint row, bool up_first, uint32_t *node)
{
    const char *cell = sheet_cell(&list->table, row, list->at[NODE]);
    g_autofree char *tidy = name_tidy(cell);
    if (!*cell)
        return sheet_fault(&list->table, row, SIM_ERROR_SYNTAX, list->draft->error,
                           "no node in this line; add its name");
    *node = trace_node(list->draft, tidy ? tidy : cell, up_first);
    return true;
}

/* The state of a node before its first event is the opposite one, also if the table is not sorted by time. */
static bool read_events(List *list)
{
    Sheet *table = &list->table;
    TraceDraft *draft = list->draft;
    g_autoptr(GArray) earliest = g_array_new(FALSE, FALSE, sizeof(SimTime));
    for (guint row = 0; row < table->rows; row++) {
        const char *event = sheet_cell(table, row, list->at[EVENT]);
        SimTime time;
        uint32_t node = 0;
        bool up;
        if (sheet_count(table, row) < table->needed)
            return sheet_fault(table, row, SIM_ERROR_SYNTAX, draft->error, "%u columns; write 'time,node,event'",
                               sheet_count(table, row));
        if (!is_event(event, &up))
            return sheet_fault(table, row, SIM_ERROR_UNKNOWN, draft->error,
                               "unknown event '%s'; use join and leave, or up and down", event);
        if (!read_time(list, row, list->at[TIME], false, &time) || !read_node(list, row, !up, &node)) return false;
        draft->trace->worded |= !g_ascii_isdigit(*event);
        if (node == earliest->len) g_array_append_val(earliest, time);
        if (time < g_array_index(earliest, SimTime, node)) {
            g_array_index(earliest, SimTime, node) = time;
            g_array_index(draft->up_first, bool, node) = !up;
        }
        trace_change(draft, time, node, up);
        trace_line(draft, time, time);
    }
    return true;
}

typedef struct { SimTime start, end; uint32_t node; } Session;          /* `start` is first, for compare_u64() */

static bool read_session(List *list, guint row, bool span, Session *session)
{
    Sheet *table = &list->table;
    session->end = SIM_NEVER;
    if (!sheet_check_row(table, row, 0, list->draft->error) || !read_node(list, row, false, &session->node) ||
        !read_time(list, row, list->at[START], false, &session->start)) return false;
    if (cell_is_missing(sheet_cell(table, row, list->at[END]))) return true;
    if (!read_time(list, row, list->at[END], span, &session->end)) return false;
    if (span) session->end += MIN(session->start, SIM_NEVER - session->end);
    return session->end >= session->start ||
           sheet_fault(table, row, SIM_ERROR_RANGE, list->draft->error, "the end is before the start; exchange them");
}

/* A node is up during each of its sessions, which can overlap.  A session without an end lasts. */
static bool read_sessions(List *list)
{
    g_autofree char *key = title_key(list->table.titles[list->at[END]], true);
    g_autoptr(GArray) sessions = g_array_new(FALSE, FALSE, sizeof(Session));
    for (guint row = 0; row < list->table.rows; row++) {
        Session session;
        if (!read_session(list, row, strstr(key, "duration") || strstr(key, "length"), &session)) return false;
        trace_line(list->draft, session.start, session.end == SIM_NEVER ? session.start : session.end);
        g_array_append_val(sessions, session);
    }
    g_array_sort(sessions, compare_u64);
    g_autofree SimTime *until = g_new(SimTime, list->draft->trace->nodes + 1);
    for (uint32_t v = 0; v < list->draft->trace->nodes; v++) until[v] = -1;
    for (guint i = 0; i < sessions->len; i++) {
        const Session *s = &g_array_index(sessions, Session, i);
        if (s->start > until[s->node] && until[s->node] >= 0) trace_change(list->draft, until[s->node], s->node, false);
        trace_change(list->draft, s->start, s->node, true);
        until[s->node] = MAX(until[s->node], s->end);
    }
    for (uint32_t v = 0; v < list->draft->trace->nodes; v++)
        if (until[v] != SIM_NEVER) trace_change(list->draft, until[v], v, false);
    return true;
}

/* Without a header, the columns are found by their content. */
static void order_columns(List *list)
{
    Sheet *table = &list->table;
    guint events = find_events(table), *at = list->at;
    if (events == SHEET_NONE) return;
    at[EVENT] = events;
    at[TIME] = events == 0;
    at[NODE] = events == 2 ? 1 : 2;
    const char *first = sheet_cell(table, 0, at[TIME]);
    if (g_ascii_isalpha(*first) && !strchr(first, ':') && g_ascii_isdigit(*sheet_cell(table, 0, at[NODE]))) {
        guint time = at[NODE];
        at[NODE] = at[TIME];
        at[TIME] = time;
    }
    g_string_truncate(table->roles, 0);
    for (guint i = 0; i < COLUMNS; i++) sheet_role(table, of_events[i].what, at[i]);
}

static void note_cases(List *list)
{
    g_autofree char **names = g_new(char *, list->draft->trace->nodes + 1);
    GHashTableIter iter;
    gpointer name, number;
    g_hash_table_iter_init(&iter, list->draft->numbers);
    while (g_hash_table_iter_next(&iter, &name, &number)) names[GPOINTER_TO_UINT(number) - 1] = name;
    g_autofree char *note = names_case_note(names, list->draft->trace->nodes);
    if (note) sheet_note(&list->table, "%s", note);
}

static bool read_list(List *list)
{
    Sheet *table = &list->table;
    Trace *trace = list->draft->trace;
    if (!sheet_read(table, list->draft->text, COLUMNS, list->draft->error)) return false;
    bool sessions = sheet_find_header(table, of_sessions, COLUMNS, list->at) != SHEET_NONE &&
                    sheet_find_header(table, of_events, COLUMNS, list->at) == SHEET_NONE;
    if (!sheet_columns(table, sessions ? of_sessions : of_events, COLUMNS, list->at, list->draft->error)) return false;
    if (!table->titles) order_columns(list);
    for (guint c = 0; table->titles && c < table->width; c++) {
        g_autofree char *key = title_key(table->titles[c], false);
        if (c != list->at[TIME] && (strcmp(key, "date") == 0 || strcmp(key, "datum") == 0)) list->day = c;
    }
    find_unit(list);
    if (!(sessions ? read_sessions(list) : read_events(list))) return false;
    if (trace->first < UNIX_TIME && list->clock && trace->first >= 3600 * SIM_S)
        sheet_note(table, "the times are read as times of day, and the trace starts with the first of them");
    else if (trace->first < UNIX_TIME) trace->first = 0;
    note_cases(list);
    sheet_tell(table);
    return true;
}

bool trace_read_list(TraceDraft *draft)
{
    List list = { .draft = draft, .day = SHEET_NONE };
    bool ok = read_list(&list);
    sheet_clear(&list.table);
    return ok;
}
