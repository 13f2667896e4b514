/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Traces of churn: when real machines were up and down.
 *
 *     list      a table with time, node and event (join and leave, up and down, …), or with node, start and end
 *     avt       one line per node: its name, the number of its sessions, and the start and end of each
 *     fta       Failure Trace Archive: intervals per node, type 1 available, 0 unavailable
 *     phone     one line per phone and week: its first state, then the lengths of its states
 *     viewer    actions of video viewers: the first is a join, `stop` a departure
 *     simgrid   state of one host: lines `time 1` (up) and `time 0` (down); can repeat
 *     oversim   `time node JOIN|LEAVE`, `time 0 DISCONNECT_NODETYPES|CONNECT_NODETYPES from to`
 *
 * If a node has several states at the same time, the last one in the file counts.
 */
#pragma once
#include "core/owner.h"
#include "core/text.h"
#include "core/units.h"

#define TRACE_FORMATS "guess|fta|phone|viewer|simgrid|oversim|list|avt"
typedef enum {
    TRACE_GUESS, TRACE_FTA, TRACE_PHONE, TRACE_VIEWER, TRACE_SIMGRID, TRACE_OVERSIM, TRACE_LIST, TRACE_AVT
} TraceFormat;

typedef struct { SimTime time; uint32_t node; bool up; } TraceChange;

/* Start or end of a partition: after `time`, nodes of type `from` can (`connected`) or cannot reach nodes of type
 * `to`. */
typedef struct { SimTime time; uint32_t from, to; bool connected; } TraceReach;

typedef struct {
    TraceFormat format;
    uint32_t nodes;             /* number of nodes; in the format `phone`, each line is one node */
    char **names;               /* the name of each node, and NULL; NULL if the format has no names */
    GArray *changes;            /* array of TraceChange, ascending by node and time; at most one per node and time */
    GArray *reaches;            /* array of TraceReach, ascending by time */
    uint32_t *first_change;     /* nodes + 1 elements: index in `changes` of each node's first change */
    bool *up_first;             /* true if the node is up before its first change */
    SimTime first, last;        /* start and end of the trace, ns */
    SimTime period;             /* the trace repeats after this time, ns; 0: it does not repeat */
    bool worded;                /* a list names its events by words, not by 0 and 1 */
    char *as_uptimes, *as_outages;      /* NULL unless the rows can be either; then table(…) for each meaning */
    uint64_t lines;             /* number of lines with data */
    Owner *owner;               /* of the trace and its members */
} Trace;

/* Reads a file; TRACE_GUESS detects the format from the first lines.  Returns NULL and sets *error (SIM_ERROR:
 * FILE, SYNTAX, UNKNOWN or RANGE). */
Trace *trace_load(const char *path, TraceFormat format, GError **error);
/* Like trace_load(), but times without a unit have `unit`, in ns; 0: that of their title or format.
 * Also tells file_note() how long the trace lasts, and which unit was assumed. */
Trace *trace_load_in(const char *path, TraceFormat format, double unit, GError **error);
/* Like trace_load_in(), but also accepts rows that can be uptimes or outages.  Their changes have no meaning. */
Trace *trace_identify(const char *path);

/* True if the text has the titles of a table of events or sessions, or lines of the form `time,node,event`. */
bool trace_list_is(const Text *text);

void trace_free(Trace *trace);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Trace, trace_free)

/* The part of a trace that a run replays. */
typedef struct {
    SimTime origin, length;     /* start of the part within the trace, and its length (-1: until the end), ns */
    double speed;               /* speed of the replay; for example, 2 means twice as fast as recorded */
    SimTime at, end;            /* times of the run at which the replay starts and ends */
} TraceWindow;

/* A node is down from `from` until `until` (SIM_NEVER: permanently).  Both are times of the run, not
 * of the trace. */
typedef struct { SimTime from, until; } TraceAbsence;

/* Returns the periods in which a node is down, as an array of TraceAbsence sorted by time.  Free the array.  A period
 * that begins within the window keeps its full length, even if the window ends earlier. */
GArray *trace_absences(const Trace *trace, uint32_t node, const TraceWindow *window);

/* A partition: nodes of type `from` cannot send messages to nodes of type `to`.  It starts at `at` and ends at `until`
 * (SIM_NEVER: permanently).  Both are times of the run, not of the trace. */
typedef struct { uint32_t from, to; SimTime at, until; } TraceCut;

/* Returns the partitions of the trace: an array of TraceCut, in the order of `at`.  Free the array. */
GArray *trace_cuts(const Trace *trace, const TraceWindow *window);

/* Returns the number of node types, which is the highest type + 1. */
uint32_t trace_types(const Trace *trace);

/* Returns the mean time between two changes of the same node, ns; SIM_NEVER if the trace does not repeat. */
SimTime trace_interval(const Trace *trace);
