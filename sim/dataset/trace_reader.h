/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Common parts of the trace readers.  Used only by dataset/trace*.c. */
#pragma once
#include "core/text.h"
#include "dataset/trace.h"

typedef struct {
    Text text;
    Trace *trace;
    GArray *changes;            /* array of TraceChange, in the order of the file */
    GArray *spans;              /* array of TraceSpan, one per node */
    GHashTable *numbers;        /* maps the name of a node to its number + 1 */
} TraceDraft;

/* The trace has data about a node between `from` and `until`; an `until` of -1 means the whole trace.  `up` is the
 * first state of the node. */
typedef struct { SimTime from, until; bool up; } TraceSpan;

/* Returns the number of the node with this name.  If the name is new, adds a node and sets *fresh to true. */
uint32_t trace_node(TraceDraft *draft, const char *name, bool *fresh);

/* Adds a node without a name and returns its number.  The caller sets its TraceSpan. */
uint32_t trace_node_new(TraceDraft *draft);
TraceSpan *trace_span(TraceDraft *draft, uint32_t node);
void trace_change(TraceDraft *draft, SimTime time, uint32_t node, bool up);

/* Parses a time and converts it to ns.  `unit` is the time unit of the file, in ns.  Returns false and sets *error
 * if the time is not a number, is negative, or is longer than 292 years. */
bool trace_time(TraceDraft *draft, const char *field, double unit, SimTime *out, GError **error);

bool trace_read_fta(TraceDraft *draft, GError **error);
bool trace_read_phone(TraceDraft *draft, GError **error);
bool trace_read_viewer(TraceDraft *draft, GError **error);
bool trace_read_simgrid(TraceDraft *draft, GError **error);
bool trace_read_oversim(TraceDraft *draft, GError **error);
bool trace_read_list(TraceDraft *draft, GError **error);

/* True if the first line of `start` has the column names of a list of events, or the form `time,node,event`. */
bool trace_list_is(const char *start);
