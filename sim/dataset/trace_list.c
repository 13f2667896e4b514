/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tables of events, with the columns time, node and event; and tables of sessions, with node, start and end. */
#include <math.h>
#include <string.h>

#include "core/compare.h"
#include "core/spelling.h"
#include "core/table/sheet.h"
#include "dataset/trace_reader.h"


enum { SAMPLE = 20, DAYS_TO_1970 = 25569 };             /* spreadsheets count days from the end of 1899 */

#define BEFORE_TRACE ((SimTime)-1)                      /* the start of a session that has none */

static const char *const ups[] = {
    "join", "up", "online", "on", "start", "connect", "connected", "arrive", "arrival", "enter", "recover", "repair",
    "login", "alive", "1", "true", "add", "born", "restart", "joined", "joins", "arrived", "started", "recovered",
    "added", "available", "active", "yes", "1.0", "wahr", "rejoin", "reconnect",
    "fault_end", "failure_end", "outage_end", NULL
};
static const char *const downs[] = {
    "leave", "down", "offline", "off", "stop", "disconnect", "disconnected", "depart", "departure", "exit", "crash",
    "fail", "failure", "logout", "dead", "0", "false", "remove", "die", "end", "left", "leaves", "departed", "stopped",
    "crashed", "failed", "removed", "unavailable", "inactive", "no", "0.0", "falsch", "quit",
    "fault_start", "failure_start", "outage_start", NULL
};

#define NODE_TITLES "node|nodeid|peer|peerid|host|hostid|hostname|machine|machineid|device|deviceid|user|userid|name|" \
                    "client|clientid|server|ip|address|id|knoten"

enum { TIME, NODE, EVENT, COLUMNS, START = TIME, END = EVENT };

static const SheetColumn of_events[COLUMNS] = {
    { "time", "time|timestamp|eventtime|datetime|t|ts|seconds|ms|date|when|epoch|zeit|datum", false, NULL },
    { "node", NODE_TITLES, false, NULL },
    { "event", "event|eventtype|action|state|status|online|isonline|up|isup|alive|available|type|kind|command|ereignis",
      false, NULL },
};
static const SheetColumn of_sessions[COLUMNS] = {
    { "start", "start|starttime|sessionstart|join|jointime|joined|begin|arrival|login|connected|firstseen|from",
      false, NULL },
    { "node", NODE_TITLES, false, NULL },
    { "end",
      "end|endtime|sessionend|leave|leavetime|left|stop|departure|logout|disconnected|lastseen|until|to|"
      "duration|length",
      false, NULL },
};

typedef struct {
    TraceDraft *draft;
    Sheet table;
    guint at[COLUMNS];
    guint day;                  /* a column with the date, if that of the time has only the time of day */
    double unit;                /* of numbers without a unit, in ns */
    const char *assumed;        /* the name of that unit, if neither the file nor the user says it */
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
    if (!unit) list->assumed = "seconds";
    if (list->draft->unit) list->unit = list->draft->unit, list->assumed = NULL;
    guint row = 0, column = list->at[TIME];
    while (row < table->rows && cell_is_missing(sheet_cell(table, row, column))) row++;
    if (row == table->rows) row = 0, column = list->at[END];    /* all sessions have begun before the trace */
    if (!list->assumed || !table->rows || !sheet_numeral(table, row, column, &first, &rest, NULL) || *rest) return;
    if (first >= 1e11 && first < 9e18) {
        list->unit = first < 1e14 ? 1e6 : first < 1e17 ? 1e3 : 1;
        list->assumed = first < 1e14 ? "ms" : first < 1e17 ? "us" : "ns";
        sheet_note(table, "the times are read as %s since 1970", list->assumed);
    } else if (first > DAYS_TO_1970 + 7000 && first < DAYS_TO_1970 + 40000) {
        list->days = g_str_has_prefix(key, "dat");
        if (list->days) list->assumed = "days";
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
            (list->day != SHEET_NONE && *time < TRACE_UNIX_TIME && !sheet_date(table, row, list->day, &day, error)))
            return false;
        list->clock = list->clock || (*time < TRACE_UNIX_TIME && !span);
        if (*time >= 0) return *time += MAX(day, 0), true;
    }
    if (!sheet_numeral(table, row, column, &value, &rest, error)) return false;
    if (isnan(value) || (*rest && !unit_spelled(rest, UNIT_TIME)))
        return sheet_fault(table, row, SIM_ERROR_SYNTAX, error, "time '%s' is not a finite number or a date; write "
                           "seconds, or a date such as 2024-03-25 12:00:00", cell);
    double unit = list->unit;
    const char *titled = span && table->titles ? title_unit(table->titles[column], UNIT_TIME) : NULL;
    bool chosen = !*rest && list->draft->unit;
    if (!*rest && !chosen && !titled && (span || list->assumed))
        list->draft->assumed = span ? "seconds" : list->assumed;
    if (chosen) {
        unit = list->draft->unit;
    } else if (*rest || span) {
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

/* `paired`: the start or end of a fault.  `time` is first, for compare_u64(). */
typedef struct { SimTime time; uint32_t node; bool up, paired; } Event;

/* Faults of one node can overlap.  It is up again when the last of them has ended. */
static void add_events(List *list, GArray *events)
{
    g_autofree guint *open = g_new0(guint, list->draft->trace->nodes + 1);
    guint overlaps = 0;
    g_array_sort(events, compare_u64);
    for (guint i = 0; i < events->len; i++) {
        const Event *event = &g_array_index(events, Event, i);
        guint *faults = &open[event->node];
        if (event->up) *faults = event->paired && *faults ? *faults - 1 : 0;
        else if (event->paired) overlaps += (*faults)++ > 0;
        trace_change(list->draft, event->time, event->node, event->up && !*faults);
    }
    if (overlaps)
        sheet_note(&list->table, "%u fault%s while another lasts; a node is down until all its faults have ended",
                   overlaps, overlaps == 1 ? " starts" : "s start");
}

/* Codes such as 1, true and start do not say whether they describe a session or an outage. */
static void note_code(TraceDraft *draft, const char *event)
{
    static const struct { const char *words[5], *reading; } codes[] = {
        { { "1", "0", "1.0", "0.0" }, "1 is read as up and 0 as down" },
        { { "true", "false", "wahr", "falsch" }, "true is read as up and false as down" },
        { { "yes", "no" }, "yes is read as up and no as down" },
        { { "on", "off" }, "on is read as up and off as down" },
        { { "active", "inactive" }, "active is read as up and inactive as down" },
        { { "start", "started", "end" }, "a start is read as the start of an uptime" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(codes) && !draft->reading; i++)
        if (is_among(event, codes[i].words)) draft->reading = codes[i].reading;
    draft->opposite = "for the opposite, write the events as down and up";
}

/* The state of a node before its first event is the opposite one, also if the table is not sorted by time. */
static bool read_events(List *list)
{
    Sheet *table = &list->table;
    TraceDraft *draft = list->draft;
    g_autoptr(GArray) earliest = g_array_new(FALSE, FALSE, sizeof(SimTime));
    g_autoptr(GArray) events = g_array_new(FALSE, FALSE, sizeof(Event));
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
        note_code(draft, event);
        draft->trace->worded |= !g_ascii_isdigit(*event);
        if (node == earliest->len) g_array_append_val(earliest, time);
        if (time < g_array_index(earliest, SimTime, node)) {
            g_array_index(earliest, SimTime, node) = time;
            g_array_index(draft->up_first, bool, node) = !up;
        }
        g_array_append_vals(events, &(Event){ time, node, up, strchr(event, '_') != NULL }, 1);
        trace_line(draft, time, time);
    }
    add_events(list, events);
    return true;
}

static bool read_session(List *list, guint row, bool span, bool faults, TraceInterval *session)
{
    Sheet *table = &list->table;
    session->end = SIM_NEVER;
    session->start = BEFORE_TRACE;
    bool has_start = span || !cell_is_missing(sheet_cell(table, row, list->at[START]));
    if (!sheet_check_row(table, row, 0, list->draft->error) || !read_node(list, row, faults, &session->node) ||
        (has_start && !read_time(list, row, list->at[START], false, &session->start))) return false;
    if (cell_is_missing(sheet_cell(table, row, list->at[END]))) return true;
    if (!read_time(list, row, list->at[END], span, &session->end)) return false;
    if (span) session->end += MIN(session->start, SIM_NEVER - session->end);
    return session->end >= session->start ||
           sheet_fault(table, row, SIM_ERROR_RANGE, list->draft->error, "the end is before the start; exchange them");
}

/* A node is up during each of its sessions, or down during each of its faults.  One without an end lasts, and one
 * without a start has begun before the trace. */
static bool read_sessions(List *list)
{
    bool span = title_says(list->table.titles[list->at[END]], "duration|length");
    const char *title = list->table.titles[list->at[START]];
    g_autofree char *start = g_strndup(title, strcspn(title, "(["));
    bool faults = title_match(start, "fault|failure|outage|downtime|down|offline|crash|incident") ||
                  title_match(list->table.titles[list->at[END]], "outageduration|downtimeduration") > TITLE_PART;
    g_autoptr(GArray) sessions = g_array_new(FALSE, FALSE, sizeof(TraceInterval));
    for (guint row = 0; row < list->table.rows; row++) {
        TraceInterval session;
        if (!read_session(list, row, span, faults, &session)) return false;
        SimTime first = session.start == BEFORE_TRACE ? session.end : session.start;
        if (first != SIM_NEVER) trace_line(list->draft, first, session.end == SIM_NEVER ? first : session.end);
        if (session.start == BEFORE_TRACE) {
            g_array_index(list->draft->up_first, bool, session.node) = !faults;
            session.start = 0;
        }
        g_array_append_val(sessions, session);
    }
    list->draft->reading = faults ? "rows are read as outages" : "rows are read as uptimes";
    list->draft->opposite = faults ? "for uptimes, name the columns start and end"
                                   : "for outages, name the start column outage_start";
    trace_intervals(list->draft, sessions, !faults);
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

static bool read_list(List *list)
{
    Sheet *table = &list->table;
    Trace *trace = list->draft->trace;
    table_source_parse(&table->source, list->draft->source);
    if (!sheet_read(table, list->draft->text, COLUMNS, list->draft->error)) return false;
    bool sessions = table_source_value(&table->source, "start") || table_source_value(&table->source, "end") ||
                    (sheet_find_header(table, of_sessions, COLUMNS, list->at) != SHEET_NONE &&
                     sheet_find_header(table, of_events, COLUMNS, list->at) == SHEET_NONE);
    if (!sheet_columns(table, sessions ? of_sessions : of_events, COLUMNS, list->at, list->draft->error)) return false;
    if (sessions && !table->titles)
        return sheet_fault(table, 0, SIM_ERROR_SYNTAX, list->draft->error, "no header; add the line 'node,start,end'");
    if (!table->titles && !table->source.keys->len) order_columns(list);
    for (guint c = 0; table->titles && c < table->width; c++) {
        g_autofree char *key = title_key(table->titles[c], false);
        if (c != list->at[TIME] && (strcmp(key, "date") == 0 || strcmp(key, "datum") == 0)) list->day = c;
    }
    find_unit(list);
    if (!(sessions ? read_sessions(list) : read_events(list))) return false;
    if (trace->first < TRACE_UNIX_TIME && list->clock && trace->first >= 3600 * SIM_S)
        sheet_note(table, "the times are read as times of day, and the trace starts with the first of them");
    else if (trace->first < TRACE_UNIX_TIME) trace->first = 0;
    g_string_assign(list->draft->notes, table->notes->str);
    g_string_assign(list->draft->roles, table->roles->str);
    sheet_accept(table);
    return true;
}

bool trace_read_list(TraceDraft *draft)
{
    List list = { .draft = draft, .day = SHEET_NONE };
    bool ok = read_list(&list);
    sheet_clear(&list.table);
    return ok;
}
