/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads the messages between the processes of a run, and arranges them as rows of a message-sequence chart.
 *
 * The chart shows the first failure, the messages shortly before and after it, and the recovery.  Repeated messages
 * become one row.  Packets without data, such as acknowledgements, are left out.  The messages of a protocol are
 * selected by other rules; see chart_protocol.c.
 */
#pragma once
#include "core/owner.h"
#include "core/units.h"
#include "report/stored/query.h"

/* The lifeline of a node. */
typedef struct {
    NodeId node;
    GPtrArray *names;           /* interned names of its processes, brokers or queues */
    bool late;                  /* it connects when other nodes have already received data */
    bool slow;                  /* it reads so slowly that a sender must wait */
    bool sends_first;           /* it sends the first numbered message */
} ChartColumn;

/* A row of the chart: an arrow, a note without an arrow, or a box that replaces many rows.  Its texts are
 * interned or literal. */
typedef struct {
    SimTime begin;              /* time at which the message was sent */
    SimTime end;                /* time at which the message arrived or was lost */
    guint from, to;             /* columns of sender and receiver; if they are equal, there is no arrow */
    enum { CHART_ARRIVED, CHART_LOST, CHART_IN_FLIGHT } fate;
    const char *text;           /* for example "deliver #506" */
    const char *plain;          /* `text` without the number, for example "deliver" */
    const char *tail;           /* second line of text in a box that replaces rows; NULL for other rows */
    guint packets;
    guint discarded;            /* packets that arrived, but found no connection; the row then counts as lost */
    guint cycle;                /* if the row is a box for a repeated sequence: length of the sequence, in rows */
    bool setup;                 /* true if the packet is part of the set-up of a connection */
    bool transport;             /* true for a packet without data, such as a SYN */
    bool empty;                 /* like `transport`, but also true if the packet was lost */
    bool is_final;              /* true for a box that stands for all later messages of its lifelines */
    bool is_tcp;                /* true if `text` is the name of a packet of TCP */
    GPtrArray *notes;           /* array of char *: notes on what happened at the receiver when the message arrived */
    bool bad;                   /* true if something was lost, dropped or failed */
} ChartRow;

/* A mark is a bar on a lifeline (a process waits or works), an outage of a node, or a line across the chart. */
typedef struct {
    enum { CHART_WAITS, CHART_WORKS, CHART_OUTAGE, CHART_LINE } kind;
    guint column;               /* index of the lifeline; G_MAXUINT if `kind` is CHART_LINE */
    SimTime begin, end;         /* `end` is -1 if the bar or outage does not end */
    SimTime length;             /* of the whole outage, also beyond the time span of the chart; -1: it never ends */
    /* The label of an outage or a line, such as "host down".  For a bar: the name of the event that began it. */
    const char *text;
    guint lost;                 /* for an outage: number of messages that were lost at this node */
    /* For a bar: the name of its queue or socket.  For an outage: the name of the queue or socket that lost messages,
     * or NULL if there are several. */
    const char *object;
    gint64 message;             /* for a bar: id of the message that the process handles or waits for */
    bool elsewhere;             /* true if the mark shows the failure or restart of a node that has no lifeline */
} ChartMark;

typedef struct {
    GPtrArray *columns;         /* array of ChartColumn * */
    GArray *rows;               /* array of ChartRow */
    GArray *marks;              /* array of ChartMark */
    GArray *numbers;            /* array of uint64_t: with `numbers = file`, that of each node; else empty */
    guint packets;              /* number of packets that were read */
    guint nodes;                /* number of nodes that sent or received them */
    bool has_sender;            /* a column has `sends_first` */
    bool shortened;             /* rows at the start or at the end were left out */
    bool shows_transport;       /* the rows without data are always drawn, and so can have notes */
    bool calls;                 /* the notes include the socket calls */
    bool calls_omitted;         /* they include only the first calls of each kind */
    const char *selection;      /* of a protocol: sentences for the caption, each after two blanks; else NULL */
    Owner *owner;               /* of the chart, its arrays, its columns and the notes */
} Chart;

/* Returns the number by which users know a node. */
unsigned long chart_number(const Chart *chart, guint node);

typedef struct {
    SimTime from, until;        /* time span to show; if both are -1, the time around the first failure */
    bool transport;             /* include packets without data, such as a SYN */
    const char *nodes;          /* list of the nodes that get a lifeline; NULL: the chart selects them */
} ChartPart;

/* Reads the chart of a time span of a run.  NULL if the run recorded no packets in this time. */
Chart *chart_read(Samples *samples, gint64 run, const ChartPart *part);

/* Reads all rows around the first failure.  No rows are combined or left out. */
Chart *chart_read_all(Samples *samples, gint64 run);
void chart_free(Chart *chart);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Chart, chart_free)

/* ---- the steps of chart_read() ---- */

/* The SQL condition for the rows of the table `event` with which a failure begins. */
#define CHART_IS_FAILURE "kind NOT IN ('absent', 'up', 'restart', 'join', 'mend', 'heal', 'normal')"

Chart *chart_new(Samples *samples, gint64 run);     /* without lifelines */

/* Adds a lifeline for each number or name in the list.  If a node is unknown, sets samples->error. */
void chart_add_listed(Chart *chart, Samples *samples, gint64 run, const char *list);

/* Adds up to four lifelines for the messages of a protocol.  `failure` is the time of the failure to show, or -1. */
void chart_add_lifelines(Chart *chart, Samples *samples, gint64 run, SimTime failure);

/* True if the run recorded the messages of a protocol, and not the packets of communication models. */
bool chart_is_of_protocol(Samples *samples, gint64 run);
Chart *chart_read_protocol(Samples *samples, gint64 run, const ChartPart *part);

/* Returns the index of the column of a node.  If the node has none, adds a column if `add` is set, else returns
 * G_MAXUINT. */
guint chart_column(Chart *chart, guint node, bool add);
static inline ChartColumn *chart_column_at(const Chart *chart, guint i) { return chart->columns->pdata[i]; }
static inline ChartMark *chart_mark(const Chart *chart, guint i) { return &g_array_index(chart->marks, ChartMark, i); }
static inline ChartRow *chart_row(const Chart *chart, guint i) { return &g_array_index(chart->rows, ChartRow, i); }

/* Sets the number of equal packets that share the arrow of a row, and its text, such as "deliver ×3". */
void chart_set_packets(ChartRow *row, guint packets);

/* Adds to each lifeline: the names of its processes, brokers or queues, its marks, and its notes. */
void chart_read_steps(Chart *chart, Samples *samples, gint64 run, SimTime from, SimTime until);

/* Returns the outage that begins first; NULL if there is none.  Nodes that are down from the start do not count. */
const ChartMark *chart_first_outage(const Chart *chart);

/* Keeps at most four lifelines: the nodes that fail first, their busiest peers, and the sender. */
void chart_focus(Chart *chart);

/* Removes the lifelines that have no messages, except the sender and the nodes that fail first. */
void chart_remove_idle(Chart *chart);

/* Returns the words of a note without the number in front of them. */
const char *chart_note_words(const char *note);

/* Of many equal notes at a lifeline, keeps only the first after each start or end of a failure. */
void chart_thin_notes(Chart *chart);

/* Replaces repeated rows by one box. */
void chart_fold(Chart *chart);

/* Replaces the rows from `first` to `last` by one box that spans their lifelines.  Takes both texts. */
void chart_replace(Chart *chart, guint first, guint last, char *head, char *tail);

/* Returns the first time after `time` at which a failure begins or ends; SIM_NEVER if there is none. */
SimTime chart_next_change(const Chart *chart, SimTime time);

/* Keeps only the rows near the start and the end of the first failure, and those with which the interrupted messages
 * arrive again.  If the part has a time span, keeps its first 40 rows instead. */
void chart_select(Chart *chart, const ChartPart *part);
