/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Tables of events, with the columns time, node and event; and tables of sessions, with node, start and end. */
#include <string.h>

#include "core/compare.h"
#include "core/each.h"
#include "core/spelling.h"
#include "core/table/split.h"
#include "dataset/trace_reader.h"

enum { SAMPLE = 20 };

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

/* The state during an interval.  Other events, such as "left", can also say how a session has ended. */
static const char *const up_states[] = { "up", "uptime", "online", "on", "alive", "available", "ok", NULL };
static const char *const down_states[] = {
    "down", "downtime", "offline", "off", "dead", "unavailable", "crash", "crashed", "fail", "failed", "failure",
    "fault", "outage", NULL
};
static const char *const state_codes[] = { "1", "0", "1.0", "0.0", "true", "false", "yes", "no", NULL };

#define EVENT_TITLES "event|eventtype|action|state|status|online|isonline|up|isup|alive|available|type|kind|command|" \
                     "ereignis"
#define ENDING_TITLES "end|exit|leave|stop|last|final"
#define SESSION_ENDS "session|sessionend|uptime|leave|leavetime|left|departure|logout|disconnected|seen|lastseen"
#define NODE_TITLES "node|nodeid|peer|peerid|host|hostid|hostname|machine|machineid|device|deviceid|user|userid|name|" \
                    "client|clientid|server|ip|address|id|knoten"
#define EVENT_WORDS "event|incident|alert|alarm|outage|ticket|error|fault|failure|check|metric|rule"

enum { TIME, NODE, EVENT, COLUMNS, START = TIME, END = EVENT, STATE = COLUMNS, HOUR, END_HOUR, ROLES };

static const SheetColumn of_events[COLUMNS] = {
    { "time", "time|timestamp|eventtime|datetime|t|ts|seconds|ms|date|when|epoch|zeit|datum", false, NULL },
    { "node", NODE_TITLES, false, NULL },
    { "event", EVENT_TITLES, false, NULL },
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
static const SheetColumn of_periods[COLUMNS] = {
    { "start", "start|started", false, NULL },
    { "node", NODE_TITLES, false, NULL },
    { "end", "end|ended|resolved", false, NULL },
};

typedef struct {
    TraceDraft *draft;
    Sheet table;
    const SheetColumn *of_sessions;     /* the titles that apply if the rows are intervals */
    guint at[ROLES];
    TimeColumn times, ends;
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

/* True if the first rows have only events in this column. */
static bool has_events(const Sheet *table, guint column)
{
    bool up;
    for (guint row = 0; row < MIN(table->rows, SAMPLE); row++)
        if (!is_event(sheet_cell(table, row, column), &up))
            return false;
    return true;
}

/* The titles decide between events and sessions, so a comment must have all of them. */
static void adopt_comment(Sheet *table)
{
    guint at[COLUMNS];
    if (!table->rows || !sheet_has_value(table, 0) || !sheet_show_comment(table)) return;
    if (sheet_find_header(table, of_events, COLUMNS, at) != 0 &&
        sheet_find_header(table, of_sessions, COLUMNS, at) != 0)
        sheet_hide_comment(table);
}

static bool has_times_of(const Sheet *table, const SheetColumn *columns)
{
    const SheetColumn times[] = { columns[START], columns[END] };
    guint at[G_N_ELEMENTS(times)];
    return sheet_find_header(table, times, G_N_ELEMENTS(times), at) != SHEET_NONE;
}

/* True if the start and the end each have a usual title, or are chosen in table(…). */
static bool has_usual_times(const Sheet *table)
{
    const TableSource *source = &table->source;
    SheetColumn times[2];
    guint count = 0;
    if (!table_source_value(source, "start") && !table_source_value(source, "outage_start"))
        times[count++] = of_sessions[START];
    if (!table_source_value(source, "end") && !table_source_value(source, "outage_end") &&
        !table_source_value(source, "duration"))
        times[count++] = of_sessions[END];

    guint at[G_N_ELEMENTS(times)];
    return !count || sheet_find_header(table, times, count, at) != SHEET_NONE;
}

/* A column `ended` can also say yes or no, so such titles count only without the usual ones. */
static const SheetColumn *session_columns(const Sheet *table)
{
    return !has_usual_times(table) && has_times_of(table, of_periods) ? of_periods : of_sessions;
}

/* True if the header has a start and an end, so that only the title of the nodes is unknown. */
static bool has_only_session_times(const Sheet *table)
{
    guint at[COLUMNS];
    return sheet_find_header(table, of_events, COLUMNS, at) == SHEET_NONE &&
           has_times_of(table, session_columns(table)) && !table_source_value(&table->source, "event");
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
    if (table.width <= COLUMNS + 1 && !strstr(text->data, "JOIN")) adopt_comment(&table);   /* else of another format */
    if (sheet_find_header(&table, of_events, COLUMNS, at) != SHEET_NONE ||
        sheet_find_header(&table, of_sessions, COLUMNS, at) != SHEET_NONE || has_only_session_times(&table))
        return true;
    const char *event = sheet_cell(&table, 0, EVENT);
    if (table.width != COLUMNS || !has_events(&table, EVENT) || strcmp(event, "JOIN") == 0 || strcmp(event, "LEAVE") == 0)
        return false;
    return table.separator != ' ' || !g_ascii_isdigit(*event);
}

static bool read_node(List *list, guint row, bool up_first, uint32_t *node)
{
    if (list->at[NODE] == SHEET_NONE) {         /* the log of one machine, which has no name */
        *node = list->draft->trace->nodes ? 0 : trace_node(list->draft, NULL, up_first);
        return true;
    }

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
    FOR_ITEMS (const Event, event, events) {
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

/* True if no event is later than the one above it, and some step back is too short to pass midnight. */
static bool is_newest_first(const GArray *events)
{
    bool has_short_step = false;
    for (guint row = 1; row < events->len; row++) {
        SimTime back = g_array_index(events, Event, row - 1).time - g_array_index(events, Event, row).time;
        if (back < 0) return false;
        has_short_step |= back > 0 && back <= TRACE_DAY / 2;
    }
    return has_short_step;
}

/* Times of day without a date cannot pass midnight.  A long step back shows that they do, unless shorter ones show that
 * the table is not in the order of time. */
static bool check_midnight(List *list, const GArray *events)
{
    if (!list->times.clock || list->times.day != SHEET_NONE) return true;
    for (guint row = 0; row < events->len; row++)
        if (g_array_index(events, Event, row).time > TRACE_DAY)
            return true;
    if (is_newest_first(events)) return true;

    g_autofree SimTime *latest = g_new0(SimTime, list->draft->trace->nodes);
    guint of_node = 0, of_any = 0;      /* the first rows with a long step back */
    for (guint row = 0; row < events->len; row++) {
        const Event *event = &g_array_index(events, Event, row);
        SimTime back = latest[event->node] - event->time;
        if (back > 0 && back <= TRACE_DAY / 2) return true;
        if (back > 0 && !of_node) of_node = row;
        if (row && !of_any && event[-1].time - event->time > TRACE_DAY / 2) of_any = row;
        latest[event->node] = event->time;
    }

    if (of_any)
        sheet_note(&list->table, "line %u is read as earlier on the same day; if it is after midnight, add dates",
                   sheet_row(&list->table, of_any)->line);
    return !of_node || sheet_fault(&list->table, of_node, SIM_ERROR_RANGE, list->draft->error,
                                   "'%s' can be after midnight or earlier on the same day; add a column 'date', or "
                                   "sort the rows by time", sheet_cell(&list->table, of_node, list->at[TIME]));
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
                               "unknown event '%s'; use join and leave, or up and down%s", event,
                               table->titles ? "" : "; for another order than time, node, event, add a header");
        if (!time_column_read(&list->times, row, &time) || !read_node(list, row, !up, &node)) return false;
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
    if (!check_midnight(list, events)) return false;

    add_events(list, events);
    return true;
}

/* An end before the start is on the next day, if both are times of day and that makes the interval short. */
static bool settle_end(List *list, guint row, TraceInterval *session)
{
    Sheet *table = &list->table;
    SimTime back = session->start - session->end;
    if (back <= 0) return true;

    bool is_time_of_day = list->ends.clock || (list->at[END_HOUR] != SHEET_NONE && list->at[END] == list->at[START]);
    if (is_time_of_day && list->ends.day == list->times.day && back >= TRACE_DAY / 2 && back < TRACE_DAY) {
        session->end += TRACE_DAY;
        sheet_note(table, "an end before its start is read as a time of the next day");
        return true;
    }

    g_autofree char *title = title_as_argument(table->titles[list->at[END]]);
    if (list->at[END] < list->at[START] && !table->source.keys->len) {
        /* As in node,leave,join.  Exchanged times would turn the outages into uptimes. */
        g_autofree char *other = title_as_argument(table->titles[list->at[START]]);
        return sheet_fault(table, row, SIM_ERROR_RANGE, list->draft->error,
                           "the end is before the start; if the rows are outages, write table(FILE, outage_start = %s, "
                           "outage_end = %s)", title, other);
    }

    g_autofree char *hint = sheet_choice_hint(table, "duration", title);
    if (session->end < TRACE_UNIX_TIME && !is_time_of_day)
        return sheet_fault(table, row, SIM_ERROR_RANGE, list->draft->error,
                           "the end is before the start; exchange them, or for durations, write %s", hint);
    return sheet_fault(table, row, SIM_ERROR_RANGE, list->draft->error, "the end is before the start; exchange them%s",
                       is_time_of_day ? ", or if it is on another day, write both with their dates" : "");
}

static bool read_session(List *list, guint row, TraceInterval *session)
{
    Sheet *table = &list->table;
    session->end = SIM_NEVER;
    session->start = TRACE_BEFORE;
    bool has_start = list->ends.is_duration || !cell_is_missing(sheet_cell(table, row, list->at[START]));
    if (!sheet_check_row(table, row, 0, list->draft->error) || !read_node(list, row, false, &session->node) ||
        (has_start && !time_column_read(&list->times, row, &session->start))) return false;
    if (cell_is_missing(sheet_cell(table, row, list->at[END]))) return true;
    if (!time_column_read(&list->ends, row, &session->end)) return false;
    if (list->ends.is_duration) session->end += MIN(session->start, SIM_NEVER - session->end);
    return settle_end(list, row, session);
}

typedef enum { ROWS_UP, ROWS_DOWN, ROWS_MIXED, ROWS_UNKNOWN } RowStates;

static bool read_state(const char *cell, bool *up)
{
    *up = is_among(cell, up_states);
    return *up || is_among(cell, down_states) || is_event(cell, up);
}

/* Returns what a column says about the rows; ROWS_UP if it has no states.  With `is_sure`, any event is a state. */
static RowStates states_in(Sheet *table, guint column, bool is_sure)
{
    guint events[2] = { 0, 0 }, states[2] = { 0, 0 }, codes = 0;        /* of down and up */
    for (guint row = 0; row < table->rows; row++) {
        const char *cell = sheet_cell(table, row, column);
        bool up;
        if (!read_state(cell, &up)) continue;
        events[up]++;
        states[up] += is_among(cell, up ? up_states : down_states);
        codes += is_among(cell, state_codes);
    }

    bool has_types = title_match(table->titles[column], "type|kind") > TITLE_PART;
    bool is_coded = codes == table->rows && events[true] && !has_types;
    if (!events[false]) return ROWS_UP;
    if (is_sure || is_coded || states[true]) return events[true] ? ROWS_MIXED : ROWS_DOWN;
    if (!states[false]) return ROWS_UP;

    /* Beside words such as "leave", "crash" can also say how a session has ended. */
    if (states[false] == table->rows) return ROWS_DOWN;
    if (states[false] + events[true] == table->rows) return ROWS_MIXED;

    sheet_note(table, "the column '%s' is not used; if it has the state of each row, write only up and down in it",
               table->titles[column]);
    return ROWS_UP;
}

/* The choice `start` declares uptimes, whatever their dates are called. */
static bool has_outage_dates(const List *list)
{
    return list->times.has_outage_dates && !table_source_value(&list->table.source, "start");
}

static bool has_column_of_up_states(const Sheet *table)
{
    for (guint c = 0; table->rows && c < table->width; c++)
        if (title_match(table->titles[c], EVENT_TITLES) && is_among(sheet_cell(table, 0, c), up_states))
            return true;
    return false;
}

/* Returns a column such as `severity` that says "outage" in all rows; SHEET_NONE if there is none.  A column such as
 * `end_reason` or `scenario` can say so beside uptimes. */
static guint find_outage_column(const Sheet *table)
{
    static const char *const words[] = { "outage", "downtime", NULL };
    if (has_column_of_up_states(table))
        return SHEET_NONE;

    for (guint c = 0; c < table->width; c++) {
        guint row = 0;
        while (row < table->rows && is_among(sheet_cell(table, row, c), words))
            row++;

        bool grades_row = title_match(table->titles[c], "severity|impact|level|category|class|classification") &&
                          !title_match(table->titles[c], ENDING_TITLES "|ended|reason|cause");
        if (row == table->rows && grades_row)
            return c;
    }
    return SHEET_NONE;
}

/* True if table(…) declares the rows as uptimes. */
static bool has_declared_uptimes(const List *list)
{
    return table_source_value(&list->table.source, "start") || table_source_value(&list->table.source, "end");
}

static bool are_resolved(const List *list)
{
    return list->of_sessions == of_periods && !has_declared_uptimes(list) &&
           title_match(list->table.titles[list->at[END]], "resolved");
}

/* Both sessions and incidents have titles such as `start` and `end`, so uptimes need evidence too. */
static bool shows_uptimes(const List *list)
{
    const Sheet *table = &list->table;
    return has_declared_uptimes(list) || has_column_of_up_states(table) ||
           title_match(table->titles[list->at[START]], "sessionstart|jointime|firstseen") ||
           title_match(table->titles[list->at[END]], SESSION_ENDS);
}

static bool title_says_outage(const List *list)
{
    const char *title = list->table.titles[list->at[START]];
    g_autofree char *start = g_strndup(title, strcspn(title, "(["));
    return title_match(start, "fault|failure|outage|downtime|down|offline|crash|incident") ||
           title_match(list->table.titles[list->at[END]], "outageduration|downtimeduration") > TITLE_PART;
}

/* The user decides first, then the titles of the times, then a column of states, which becomes at[STATE]. */
static RowStates find_states(List *list)
{
    Sheet *table = &list->table;
    if (list->at[STATE] < table->width) return states_in(table, list->at[STATE], true);

    if (table_source_value(&table->source, "outage_start") || title_says_outage(list)) return ROWS_DOWN;

    const char *title = table->titles[list->at[START]];
    g_autofree char *start = g_strndup(title, strcspn(title, "(["));
    if (table_source_value(&table->source, "event") ||
        title_match(start, "session|join|joined|arrival|login|connected|seen")) return ROWS_UP;

    for (guint c = 0; c < table->width; c++) {
        bool has_title = title_match(table->titles[c], EVENT_TITLES) &&
                         !title_match(table->titles[c], ENDING_TITLES);
        RowStates states = has_title && c != list->at[NODE] ? states_in(table, c, false) : ROWS_UP;
        if (states == ROWS_UP) continue;

        list->at[STATE] = c;
        sheet_role(table, "event", c);
        return states;
    }

    if (title_match(start, "up|uptime|online|boot"))
        return ROWS_UP;
    if (has_outage_dates(list))
        return ROWS_DOWN;

    list->at[STATE] = find_outage_column(table);
    if (list->at[STATE] == SHEET_NONE)
        return are_resolved(list) ? ROWS_DOWN : shows_uptimes(list) ? ROWS_UP : ROWS_UNKNOWN;

    sheet_role(table, "event", list->at[STATE]);
    return ROWS_DOWN;
}

/* Returns table(…) with the user's choices, and with `key` for the column of the starts.  Free it. */
static char *source_with(const List *list, const char *key)
{
    const TableSource *source = &list->table.source;
    GString *text = g_string_new(NULL);
    g_string_printf(text, "table(%s", list->draft->identifies ? source->path : "FILE");
    for (guint i = 0; i < source->keys->len; i++)
        g_string_append_printf(text, ", %s = %s", (char *)source->keys->pdata[i], (char *)source->values->pdata[i]);

    g_autofree char *title = title_as_argument(list->table.titles[list->at[START]]);
    g_string_append_printf(text, ", %s = %s)", key, title);
    return g_string_free(text, FALSE);
}

static bool ask_for_states(const List *list)
{
    Trace *trace = list->draft->trace;
    trace->as_uptimes = owner_take(trace->owner, source_with(list, "start"));
    trace->as_outages = owner_take(trace->owner, source_with(list, "outage_start"));
    return list->draft->identifies ||
           sheet_fault(&list->table, SHEET_NONE, SIM_ERROR_UNKNOWN, list->draft->error,
                       "the rows can be uptimes or outages; for uptimes, write %s; for outages, write %s",
                       trace->as_uptimes, trace->as_outages);
}

static void describe_states(const List *list, RowStates states)
{
    static const char *const readings[] = {
        "rows are read as uptimes", "rows are read as outages", "rows are read as uptimes or outages, by their state"
    };
    TraceDraft *draft = list->draft;
    draft->reading = readings[states];
    if (states == ROWS_UP && table_source_value(&list->table.source, "start"))
        draft->opposite = "for outages, write 'outage_start' in place of 'start' in table(FILE, …)";
    else if (states == ROWS_UP) draft->opposite = "for outages, write table(FILE, outage_start = COLUMN)";
    else if (list->at[STATE] == SHEET_NONE && table_source_value(&list->table.source, "outage_start"))
        draft->opposite = "for uptimes, write 'start' in place of 'outage_start'";
    else if (list->at[STATE] == SHEET_NONE)
        draft->opposite = title_says_outage(list) ? "for uptimes, name the columns session_start and end"
                                                  : "for uptimes, write table(FILE, start = COLUMN)";
    else draft->opposite = "if all are uptimes, write table(FILE, event = none)";
}

/* Applies the rule for events to the starts.  A row without a start repeats the event of the row above. */
static bool check_midnight_of_sessions(List *list, const GArray *sessions)
{
    g_autoptr(GArray) starts = g_array_new(FALSE, FALSE, sizeof(Event));
    Event start = { 0 };
    FOR_ITEMS (const TraceInterval, session, sessions) {
        if (session->start != TRACE_BEFORE)
            start = (Event){ .time = session->start, .node = session->node };
        g_array_append_val(starts, start);
    }
    return check_midnight(list, starts);
}

/* Counts the rows that lack their start, or their end. */
static void note_open_rows(List *list, const GArray *sessions, bool of_starts)
{
    guint count = 0;
    guint first = 0;
    for (guint row = sessions->len; row-- > 0;) {
        const TraceInterval *session = &g_array_index(sessions, TraceInterval, row);
        if (of_starts ? session->start == TRACE_BEFORE : session->end == SIM_NEVER) {
            count++;
            first = row;
        }
    }
    if (!count)
        return;

    Sheet *table = &list->table;
    sheet_note(table, "%u row%s no %s (%s%s %u); such a row %s", count, count == 1 ? " has" : "s have",
               of_starts ? "start" : "end", count == 1 ? "" : "first in ", table->json ? "entry" : "line",
               table->json ? first + 1 : sheet_row(table, first)->line,
               of_starts ? "begins when the node's previous one ends, or else with the trace"
                         : "lasts until the node's next one starts, or else beyond the trace");
}

/* A time-series database repeats the start and end of the query in each row. */
static void note_equal_sessions(List *list, const GArray *sessions)
{
    const TraceInterval *all = (const TraceInterval *)(const void *)sessions->data;
    for (guint row = 1; row < sessions->len; row++)
        if (all[row].start != all[0].start || all[row].end != all[0].end)
            return;

    if (sessions->len > list->draft->trace->nodes)
        sheet_note(&list->table, "all rows have the same start and end; if they are measurements, write latency = "
                                 "empirical(FILE) in [network]");
}

/* A column that the user has chosen must say what each row is.  Beside the type "crash", other types are outages. */
static bool check_chosen_states(List *list, RowStates states)
{
    Sheet *table = &list->table;
    guint column = list->at[STATE];
    if (!table_source_value(&table->source, "event") || column >= table->width || states == ROWS_MIXED ||
        (states == ROWS_DOWN && title_match(table->titles[column], "type|kind|cause|reason")))
        return true;

    for (guint row = 0; row < table->rows; row++) {
        const char *state = sheet_cell(table, row, column);
        bool up;
        if (!cell_is_missing(state) && !read_state(state, &up))
            return sheet_fault(table, row, SIM_ERROR_UNKNOWN, list->draft->error,
                               "unknown state '%s'; use up and down, or write table(FILE, event = none), and if all "
                               "rows are outages, add outage_start = COLUMN", state);
    }
    return true;
}

/* Times of day, such as 04:30, get the date of the start in any case. */
static bool ends_are_hours(const List *list)
{
    TimeColumn dates = time_column_second(&list->times, list->at[START], false);
    if (time_column_find_hours(&dates) != list->at[END])
        return false;

    for (guint row = 0; row < list->table.rows; row++)
        if (cell_is_quantity(sheet_cell(&list->table, row, list->at[END])))
            return true;
    return false;
}

/* If a row has one date and two hours, the column of the second hour has been taken for the whole end. */
static void end_on_start_date(List *list)
{
    const TableSource *source = &list->table.source;
    if (list->at[HOUR] == SHEET_NONE || list->ends.is_duration || table_source_value(source, "end_hour") ||
        !ends_are_hours(list))
        return;

    list->at[END_HOUR] = list->at[END];
    list->at[END] = list->at[START];
    list->ends = time_column_second(&list->times, list->at[END], false);
}

/* A declared log of outages takes its hours by their titles.  Other tables keep their results, and get a note. */
static void find_hours(List *list)
{
    Sheet *table = &list->table;
    if (!table_source_value(&table->source, "outage_start") || table_source_value(&table->source, "hour"))
        return;

    guint hour = time_column_find_hours(&list->times);
    if (hour == SHEET_NONE || hour == list->at[END] || hour == list->at[END_HOUR])
        return;

    bool ends_need_hours = !list->ends.is_duration && time_column_has_whole_days(&list->ends);
    if (ends_need_hours && !table_source_value(&table->source, "end_hour"))
        list->at[END_HOUR] = time_column_find_hours(&list->ends);
    if (ends_need_hours && list->at[END_HOUR] == SHEET_NONE)
        return;

    list->at[HOUR] = hour;
    time_column_add_hours(&list->times, hour);
    list->ends = time_column_second(&list->times, list->at[END], list->ends.is_duration);
    sheet_note(table, "the column '%s' is added to the dates (to ignore it, add hour = none)", table->titles[hour]);
}

/* A node is up during each of its sessions, or down during each of its faults. */
static bool read_sessions(List *list)
{
    Sheet *table = &list->table;
    bool has_durations = table_source_value(&table->source, "duration") ||
                         title_says(table->titles[list->at[END]], "duration|length");
    list->ends = time_column_second(&list->times, list->at[END], has_durations);
    find_hours(list);
    end_on_start_date(list);
    time_column_add_hours(&list->ends, list->at[END_HOUR]);
    RowStates states = find_states(list);
    if (!check_chosen_states(list, states))
        return false;

    g_autoptr(GArray) sessions = g_array_new(FALSE, FALSE, sizeof(TraceInterval));
    for (guint row = 0; row < table->rows; row++) {
        TraceInterval session = { .up = states == ROWS_UP };
        const char *state = sheet_cell(table, row, list->at[STATE]);
        if (!read_session(list, row, &session)) return false;
        if (states == ROWS_MIXED && !read_state(state, &session.up))
            return sheet_fault(table, row, SIM_ERROR_UNKNOWN, list->draft->error, "unknown state '%s'; use up and "
                               "down, or if all rows are uptimes, write table(FILE, event = none)", state);

        SimTime first = session.start == TRACE_BEFORE ? session.end : session.start;
        if (first != SIM_NEVER) trace_line(list->draft, first, session.end == SIM_NEVER ? first : session.end);
        g_array_append_val(sessions, session);
    }

    if (!check_midnight_of_sessions(list, sessions))
        return false;
    note_open_rows(list, sessions, true);
    note_open_rows(list, sessions, false);
    note_equal_sessions(list, sessions);
    trace_close_intervals(list->draft, sessions);

    /* In a table that lists the outages too, the end of the observation is none. */
    for (guint i = 0; states == ROWS_MIXED && i < sessions->len; i++) {
        TraceInterval *session = &g_array_index(sessions, TraceInterval, i);
        if (session->up && session->end == list->draft->trace->last) session->end = SIM_NEVER;
    }

    trace_intervals(list->draft, sessions);
    if (states == ROWS_UNKNOWN) return ask_for_states(list);

    describe_states(list, states);
    return true;
}

/* Sets *sessions to whether the rows are intervals.  Fails if they have both a time and an interval of their own. */
static bool find_form(const Sheet *table, bool *sessions, GError **error)
{
    const TableSource *source = &table->source;
    *sessions = table_source_value(source, "start") || table_source_value(source, "end") ||
                table_source_value(source, "duration") || table_source_value(source, "outage_start");
    if (*sessions || table_source_value(source, "time"))
        return true;

    guint session[COLUMNS], event[COLUMNS];
    guint header = sheet_find_header(table, of_sessions, COLUMNS, session);
    *sessions = header != SHEET_NONE || has_only_session_times(table);
    if (header == SHEET_NONE || sheet_find_header(table, of_events, COLUMNS, event) == SHEET_NONE)
        return true;

    guint last = table->rows - 1;
    bool is_only_date = title_match(sheet_cell(table, header, event[TIME]), TRACE_DATE_TITLES) &&
                        !strchr(sheet_cell(table, last, event[TIME]), ':');
    if (event[TIME] == session[START] || event[TIME] == session[END] || is_only_date)
        return true;

    *sessions = false;
    g_autofree char *start = title_as_argument(sheet_cell(table, header, session[START]));
    return !g_ascii_isdigit(*sheet_cell(table, last, session[START])) ||
           sheet_fault(table, header, SIM_ERROR_SYNTAX, error,
                       "a row can be an event or an interval; write table(FILE, time = COLUMN) or start = %s", start);
}

static bool check_choices(const List *list)
{
    static const char *const known[] = { "node", "time", "event", "start", "end", "duration", "outage_start",
                                         "outage_end", "hour", "end_hour", NULL };
    static const char *const conflicts[][2] = {
        { "duration", "end" }, { "outage_start", "start" }, { "outage_end", "end" }, { "duration", "outage_end" },
        { "duration", "end_hour" },
    };
    const TableSource *source = &list->table.source;
    GError **error = list->draft->error;

    for (size_t i = 0; i < G_N_ELEMENTS(conflicts); i++)
        if (table_source_value(source, conflicts[i][0]) && table_source_value(source, conflicts[i][1]))
            return error_set(error, SIM_ERROR_SYNTAX, "'%s' conflicts with '%s'; remove one of them", conflicts[i][0],
                             conflicts[i][1]);
    if (table_source_value(source, "outage_end") && !table_source_value(source, "outage_start"))
        return error_set(error, SIM_ERROR_SYNTAX, "'outage_end' needs its start; add outage_start = COLUMN");
    return table_source_check(source, known, error);
}

/* Fills `wanted` with the three columns of the table, under the keys with which the user has chosen them. */
static void main_columns(const List *list, bool sessions, SheetColumn wanted[COLUMNS])
{
    static const struct { const char *key; int role; } others[] = {
        { "outage_start", START }, { "outage_end", END }, { "duration", END },
    };
    memcpy(wanted, sessions ? list->of_sessions : of_events, sizeof of_events);
    wanted[NODE].optional = g_strcmp0(table_source_value(&list->table.source, "node"), "none") == 0;
    for (size_t i = 0; i < G_N_ELEMENTS(others); i++)
        if (table_source_value(&list->table.source, others[i].key))
            wanted[others[i].role] = (SheetColumn){ others[i].key, others[i].key, false, NULL };
}

/* Finds the three columns, and the further ones that the user has chosen. */
static bool assign_columns(List *list, bool sessions)
{
    static const char *const keys[ROLES] = { [STATE] = "event", [HOUR] = "hour", [END_HOUR] = "end_hour" };
    SheetColumn wanted[ROLES];
    guint roles[ROLES] = { TIME, NODE, EVENT };
    guint count = COLUMNS;
    main_columns(list, sessions, wanted);

    for (guint role = COLUMNS; role < ROLES; role++) {
        if (!table_source_value(&list->table.source, keys[role]) || (!sessions && role != HOUR))
            continue;
        wanted[count] = (SheetColumn){ keys[role], keys[role], true, NULL };
        roles[count++] = role;
    }

    guint found[ROLES] = { 0 };
    if (!sheet_assign_columns(&list->table, wanted, count, found, list->draft->error)) {
        if (list->table.titles && found[NODE] == SHEET_NONE && !wanted[NODE].optional)
            error_append(list->draft->error, "for the log of one node, write node = none");
        if (!sessions && !table_source_value(&list->table.source, "time") &&
            !table_source_value(&list->table.source, "event"))
            error_append(list->draft->error, "if each row is an outage, write table(FILE, node = COLUMN, outage_start = "
                                             "COLUMN, outage_end = COLUMN); if it is an uptime, use start and end");
        return false;
    }
    for (guint i = 0; i < count; i++)
        list->at[roles[i]] = found[i];
    return true;
}

/* Intervals have no usual order of columns, so without a header the user must choose them all. */
static bool check_session_columns(List *list)
{
    Sheet *table = &list->table;
    SheetColumn wanted[COLUMNS];
    main_columns(list, true, wanted);
    for (guint role = 0; !table->titles && role < COLUMNS; role++)
        if (!sheet_chosen(table, &wanted[role]))
            return sheet_fault(table, 0, SIM_ERROR_SYNTAX, list->draft->error,
                               "no header; add one, or choose all three columns by their numbers, as in table(FILE, "
                               "node = 1, outage_start = 2, outage_end = 3)");

    if (!table->titles) sheet_number_titles(table);
    return MAX(list->at[START], list->at[END]) < table->width ||
           sheet_fault(table, SHEET_NONE, SIM_ERROR_SYNTAX, list->draft->error,
                       "no such column; choose it by its title");
}

/* A column such as `event_name`, or an `id` that repeats no value, can identify the rows of a log, while another column
 * has the nodes. */
static bool check_row_ids(const List *list)
{
    const Sheet *table = &list->table;
    guint nodes = list->at[NODE];
    if (!table->titles || table->width <= COLUMNS || table_source_value(&table->source, "node"))
        return true;

    const char *title = table->titles[nodes];
    if (title_match(title, "name|id") && title_match(title, EVENT_WORDS))
        return sheet_fault(table, SHEET_NONE, SIM_ERROR_SYNTAX, list->draft->error,
                           "the column '%s' can name the events or the nodes; write table(FILE, node = COLUMN)", title);

    return !title_match(title, "id") || !sheet_is_distinct(table, 0, nodes) ||
           sheet_fault(table, SHEET_NONE, SIM_ERROR_SYNTAX, list->draft->error,
                       "the column '%s' can number the rows or name the nodes; write table(FILE, node = COLUMN)", title);
}

/* Only the rows show whether a column of dates is in use: it completes times of day. */
static void note_choices(List *list, bool sessions)
{
    guint used[] = { list->at[TIME], list->at[NODE], list->at[END], list->at[STATE], list->at[HOUR], list->at[END_HOUR],
                     list->times.clock ? list->times.day : SHEET_NONE, list->ends.clock ? list->ends.day : SHEET_NONE };
    SheetColumn wanted[COLUMNS];
    main_columns(list, sessions, wanted);
    sheet_note_choices(&list->table, wanted, COLUMNS, used, G_N_ELEMENTS(used) - COLUMNS);
    time_column_note_unused(&list->times, used, G_N_ELEMENTS(used));
}

/* Notes the first name that consists of the names of other nodes, such as "a b". */
static void note_several_nodes(List *list)
{
    static const char separators[] = " ,;|";
    Sheet *table = &list->table;
    for (guint row = 0; row < table->rows; row++) {
        const char *name = sheet_cell(table, row, list->at[NODE]);
        if (!strpbrk(name, separators))
            continue;

        guint known = 0;
        g_auto(GStrv) words = g_strsplit_set(name, separators, -1);
        for (char **word = words; *word; word++)
            known += g_hash_table_contains(list->draft->numbers, *word);
        if (known > 1) {
            sheet_note(table, "'%s' is read as one node; if it means several, write a row for each", name);
            return;
        }
    }
}

static bool read_list(List *list)
{
    Sheet *table = &list->table;
    Trace *trace = list->draft->trace;
    table_source_parse(&table->source, list->draft->source);
    if (!sheet_read(table, list->draft->text, COLUMNS, list->draft->error)) return false;

    guint at[COLUMNS];
    if (sheet_find_header(table, of_events, COLUMNS, at) != 0 && !has_times_of(table, of_periods))
        sheet_unfold(table, of_sessions, COLUMNS);
    adopt_comment(table);
    list->of_sessions = session_columns(table);
    bool sessions;
    if (!find_form(table, &sessions, list->draft->error) || !check_choices(list) || !assign_columns(list, sessions) || (sessions && !check_session_columns(list)) ||
        !check_row_ids(list))
        return false;

    list->times = time_column_first(list->draft, table, list->at[TIME], list->at[END]);
    time_column_add_hours(&list->times, list->at[HOUR]);
    if (!(sessions ? read_sessions(list) : read_events(list))) return false;
    note_choices(list, sessions);
    note_several_nodes(list);

    if (trace->first < TRACE_UNIX_TIME && (list->times.clock || list->ends.clock) && trace->first >= 3600 * SIM_S)
        sheet_note(table, "the times are read as times of day, and the trace starts with the first of them");
    else if (trace->first < TRACE_UNIX_TIME) trace->first = 0;
    g_string_assign(list->draft->notes, table->notes->str);
    g_string_assign(list->draft->roles, table->roles->str);
    sheet_accept(table);
    return true;
}

bool trace_read_list(TraceDraft *draft)
{
    List list = { .draft = draft, .at = { [STATE] = SHEET_NONE, [HOUR] = SHEET_NONE, [END_HOUR] = SHEET_NONE } };
    bool ok = read_list(&list);
    sheet_clear(&list.table);
    return ok;
}
