/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Common parts of the trace readers.  Used only by dataset/trace*.c. */
#pragma once
#include "core/table/sheet.h"
#include "dataset/trace.h"

typedef struct {
    Text *text;
    Trace *trace;
    GArray *up_first;           /* array of bool, one per node: true if it is up before its first change */
    GHashTable *numbers;        /* maps the name of a node to (node number + 1) */
    GStrvBuilder *names;        /* in the order of the nodes */
    GError **error;             /* receives the error if reading fails */
    const char *source;         /* the file with the choices of the user (core/table/source.h) */
    double unit;                /* the unit that the user has chosen, in ns; 0: none */
    const char *assumed;        /* the unit that was assumed for a time; NULL: none */
    const char *reading;        /* how up and down were told apart, if the file could mean the opposite; else NULL */
    const char *opposite;       /* how to get the opposite reading */
    bool identifies;            /* for trace_identify() */
    GString *notes, *roles;     /* for file_note() */
} TraceDraft;

/* If all times of a trace are above this limit (3 years), they are UNIX times, which count from 1970. */
#define TRACE_UNIX_TIME (100000000 * SIM_S)

typedef struct { SimTime start, end; uint32_t node; bool up; } TraceInterval;

#define TRACE_BEFORE ((SimTime)-1)      /* the start of an interval that has none */

/* Reports an error in the current line, and returns false.  The arguments after `code` are those of printf(). */
#define trace_fault(draft, code, ...) text_fault((draft)->text, code, (draft)->error, __VA_ARGS__)

/* Returns the number of the node with this name.  A new name or NULL adds a node; `up` is its initial state. */
uint32_t trace_node(TraceDraft *draft, const char *name, bool up);
void trace_change(TraceDraft *draft, SimTime time, uint32_t node, bool up);

/* Counts a line with data, and extends the trace so that it includes the times `first` and `last`. */
void trace_line(TraceDraft *draft, SimTime first, SimTime last);

/* Parses a time and converts it to ns.  `unit` is the usual unit of the format, in ns.  Fails if the time is not a
 * number, is negative, or is longer than 292 years. */
bool trace_time(TraceDraft *draft, const char *field, double unit, SimTime *out);

/* Parses the file of the draft, which has the given format. */
bool trace_read(TraceDraft *draft, TraceFormat format);
bool trace_read_list(TraceDraft *draft);
bool trace_read_avt(TraceDraft *draft);

/* Removes the first field from the line and returns it; NULL if there is none. */
char *trace_field(char **line);

/* Ends each TraceInterval without an end at the next start of its node, and starts each one without a start at the
 * previous end, if there is one.  Outages do not bound uptimes, because they can lie within them. */
void trace_close_intervals(const TraceDraft *draft, GArray *intervals);

/* Adds the changes for an array of TraceInterval, and sets the initial states of their nodes.  A node is down during
 * its outages, and if it has uptimes, also outside of these. */
void trace_intervals(TraceDraft *draft, const GArray *intervals);

/* True if the name of the file ends in .avt, or its lines have the form NODE COUNT START END … */
bool trace_avt_is(const Text *text);

/* ---- trace_times.c ---- */

/* A column of a table that has times or durations. */
typedef struct {
    TraceDraft *draft;
    Sheet *table;
    guint column;
    bool is_duration;
    guint day;                  /* the column with the dates for its times of day; or SHEET_NONE */
    guint hour;                 /* the column with the hours or times of day for its dates; or SHEET_NONE */
    bool is_end;
    SimTime earliest;           /* the first time of day in the table, if that is before midnight UTC; else 0 */
    double unit;                /* of numbers without a unit, in ns */
    const char *assumed;        /* the name of that unit, if neither the file nor the user says it */
    bool has_dates;             /* its title says so */
    bool has_outage_dates;      /* the title of the column `day` says that the rows are outages */
    bool has_written_dates;     /* it or its partner has dates, so a number such as 45377 among them is a day */
    bool days;                  /* the numbers are the days of a spreadsheet */
    bool may_be_days;           /* they can be such days or seconds */
    bool clock;                 /* some time that has been read was a time of day */
    double latest_hour;         /* of the numbers that have been read in the column `hour` */
} TimeColumn;

/* Describes the column of the times or starts.  If it is empty, the column `spare` shows the unit. */
TimeColumn time_column_first(TraceDraft *draft, Sheet *table, guint column, guint spare);

/* Describes the column of the ends or durations. */
TimeColumn time_column_second(const TimeColumn *first, guint column, bool is_duration);

/* True if the column has only dates without a time of day. */
bool time_column_has_whole_days(const TimeColumn *times);

/* Returns the column whose title says that it has the hours of such dates; or SHEET_NONE. */
guint time_column_find_hours(const TimeColumn *times);

/* Completes the description: `hour` is TimeColumn.hour, as the user has chosen it. */
void time_column_add_hours(TimeColumn *times, guint hour);

/* Call it after reading.  Notes the columns that are not among the `count` ones in `used`. */
void time_column_note_unused(const TimeColumn *times, const guint *used, guint count);

bool time_column_read(TimeColumn *times, guint row, SimTime *time);

#define TRACE_DATE_TITLES "date|datum|day"
#define TRACE_DAY (86400 * SIM_S)
