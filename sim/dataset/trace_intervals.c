/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Intervals in which a node is up, or down.  A sweep line counts those that are open. */
#include <string.h>

#include "core/compare.h"
#include "core/each.h"
#include "dataset/trace_reader.h"

typedef struct {
    SimTime time; /* first, for compare_u64() */
    uint32_t node;
    bool up, opens;
} Boundary;

typedef struct {
    bool has_uptimes;
    guint open[2]; /* outages and uptimes */
} NodeState;

static bool is_up(const NodeState *state)
{
    return !state->open[false] && (state->open[true] || !state->has_uptimes);
}

/* An open interval comes before the others with its start, because they can be its completed copies. */
static int by_start(gconstpointer a, gconstpointer b)
{
    const TraceInterval *one = *(TraceInterval *const *)a;
    const TraceInterval *other = *(TraceInterval *const *)b;
    return COMPARE(one->start, other->start) ?: (other->end == SIM_NEVER) - (one->end == SIM_NEVER);
}

/* The same for the other direction of time. */
static int by_end(gconstpointer a, gconstpointer b)
{
    const TraceInterval *one = *(TraceInterval *const *)a;
    const TraceInterval *other = *(TraceInterval *const *)b;
    return COMPARE(one->end, other->end) ?: (one->start == TRACE_BEFORE) - (other->start == TRACE_BEFORE);
}

/* The nearest limits of a node's other intervals. */
typedef struct {
    SimTime of_any, of_uptime;
} Limits;

static Limits *limits_new(uint32_t nodes, SimTime none)
{
    Limits *limits = g_new0(Limits, nodes + 1);
    for (uint32_t v = 0; v < nodes; v++)
        limits[v] = (Limits){ none, none };
    return limits;
}

static void limits_set(Limits *limits, const TraceInterval *interval, SimTime time)
{
    limits->of_any = time;
    if (interval->up)
        limits->of_uptime = time;
}

static void close_ends(GPtrArray *intervals, uint32_t nodes)
{
    g_autofree Limits *next_starts = limits_new(nodes, SIM_NEVER);
    g_ptr_array_sort(intervals, by_start);

    for (guint i = intervals->len; i-- > 0;) {
        TraceInterval *interval = intervals->pdata[i];
        Limits *next = &next_starts[interval->node];
        if (interval->end == SIM_NEVER)
            interval->end = interval->up ? next->of_uptime : next->of_any;
        if (interval->start != TRACE_BEFORE)
            limits_set(next, interval, interval->start);
    }
}

static void close_starts(GPtrArray *intervals, uint32_t nodes)
{
    g_autofree Limits *previous_ends = limits_new(nodes, TRACE_BEFORE);
    g_ptr_array_sort(intervals, by_end);

    FOR_POINTERS (TraceInterval, interval, intervals) {
        Limits *previous = &previous_ends[interval->node];
        if (interval->start == TRACE_BEFORE)
            interval->start = interval->up ? previous->of_uptime : previous->of_any;
        if (interval->end != SIM_NEVER)
            limits_set(previous, interval, interval->end);
    }
}

void trace_close_intervals(const TraceDraft *draft, GArray *intervals)
{
    g_autoptr(GPtrArray) sorted = g_ptr_array_sized_new(intervals->len);
    bool lacks_end = false;
    bool lacks_start = false;
    FOR_ITEMS (TraceInterval, interval, intervals) {
        lacks_end |= interval->end == SIM_NEVER;
        lacks_start |= interval->start == TRACE_BEFORE;
        g_ptr_array_add(sorted, interval);
    }

    if (lacks_end)
        close_ends(sorted, draft->trace->nodes);
    if (lacks_start)
        close_starts(sorted, draft->trace->nodes);
}

void trace_intervals(TraceDraft *draft, const GArray *intervals)
{
    g_autofree NodeState *states = g_new0(NodeState, draft->trace->nodes + 1);
    g_autoptr(GArray) boundaries = g_array_new(FALSE, FALSE, sizeof(Boundary));
    FOR_ITEMS (const TraceInterval, interval, intervals) {
        NodeState *state = &states[interval->node];
        state->has_uptimes |= interval->up;

        if (interval->start == TRACE_BEFORE)
            state->open[interval->up]++;
        else
            g_array_append_vals(boundaries, &(Boundary){ interval->start, interval->node, interval->up, true }, 1);
        if (interval->end != SIM_NEVER)
            g_array_append_vals(boundaries, &(Boundary){ interval->end, interval->node, interval->up, false }, 1);
        g_array_index(draft->up_first, bool, interval->node) = is_up(state);
    }

    g_array_sort(boundaries, compare_u64); /* stable, so an empty interval opens before it closes */
    FOR_ITEMS (const Boundary, boundary, boundaries) {
        NodeState *state = &states[boundary->node];
        if (boundary->opens)
            state->open[boundary->up]++;
        else
            state->open[boundary->up]--;
        trace_change(draft, boundary->time, boundary->node, is_up(state));
    }
}

/* Reads a line NODE COUNT START END START END …, with the times at which the node is up.
 *
 * Source: B. Godfrey, "Repository of availability traces", with those of Skype and PlanetLab. */
static bool read_availability(TraceDraft *draft, char *line, GArray *intervals)
{
    const char *name = trace_field(&line), *number = trace_field(&line);
    uint64_t count, found = 0;
    if (!name || !number)
        return trace_fault(draft, SIM_ERROR_SYNTAX, "wrong line; write 'NODE COUNT START END …'");
    if (!text_count(draft->text, number, "number of sessions", G_MAXUINT32, &count, draft->error))
        return false;

    TraceInterval interval = { .node = trace_node(draft, name, false), .up = true };
    for (const char *start; (start = trace_field(&line)); found++) {
        const char *end = trace_field(&line);
        if (!end)
            return trace_fault(draft, SIM_ERROR_SYNTAX, "the session from %s has no end; add it", start);
        if (!trace_time(draft, start, SIM_S, &interval.start) || !trace_time(draft, end, SIM_S, &interval.end))
            return false;
        if (interval.end < interval.start)
            return trace_fault(draft, SIM_ERROR_RANGE, "the end %s is before the start %s; exchange them", end, start);

        trace_line(draft, interval.start, interval.end);
        g_array_append_val(intervals, interval);
    }

    return found == count ||
           trace_fault(draft, SIM_ERROR_SYNTAX,
                       "the number of sessions is %s, but the line has %" G_GUINT64_FORMAT "; correct the number",
                       number, found);
}

bool trace_read_avt(TraceDraft *draft)
{
    g_autoptr(GArray) intervals = g_array_new(FALSE, FALSE, sizeof(TraceInterval));
    for (char *line; (line = text_data_line(draft->text));)
        if (!read_availability(draft, line, intervals))
            return false;

    draft->reading = "intervals are read as uptimes";
    draft->opposite = "for outages, write a table with the columns node, outage_start and end";
    trace_intervals(draft, intervals);
    if (draft->trace->first < TRACE_UNIX_TIME)
        draft->trace->first = 0;
    return true;
}

bool trace_avt_is(const Text *text)
{
    enum { SAMPLE_LINES = 20 };
    if (g_str_has_suffix(text->file, ".avt") || g_str_has_suffix(text->file, ".avt.gz"))
        return true;

    bool has_sessions = false;
    const char *next = text->data;
    for (unsigned lines = 0; *next && lines < SAMPLE_LINES; next += *next == '\n') {
        g_autofree char *copy = g_strndup(next, strcspn(next, "\n"));
        next += strlen(copy);
        char *line = g_strstrip(copy);
        if (!*line || *line == '#')
            continue;

        uint64_t count, times = 0;
        double time, before = 0;
        const char *field = trace_field(&line) ? trace_field(&line) : NULL;
        if (!field || !parse_count(field, &count, NULL))
            return false;

        for (; (field = trace_field(&line)); times++) {
            if (!text_is_number(field, &time) || (times % 2 && time < before))
                return false;
            before = time;
        }
        if (times % 2 || times / 2 != count)
            return false;

        has_sessions = has_sessions || count;
        lines++;
    }
    return has_sessions;
}
