/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <string.h>

#include "core/suggest.h"
#include "dataset/profile.h"
#include "dataset/trace_reader.h"

/* Passes each line with data to read(). */
static bool read_lines(TraceDraft *draft, bool (*read)(TraceDraft *, char *line, GError **), GError **error)
{
    for (char *line; (line = text_data_line(&draft->text)); )
        if (!read(draft, line, error)) return false;
    return true;
}

/* Event traces of the Failure Trace Archive: 9 columns, separated by blanks and TABs
 *     event_id component_id node_id platform_id node_name type start stop reason
 * Times are in UNIX seconds; type 1 is available, 0 unavailable.  The intervals of a node have
 * no gaps between them.  Before its first interval, a node is down if this interval has type 1, and up if it has
 * type 0. */
static bool read_interval(TraceDraft *draft, char *line, GError **error)
{
    SimTime start, stop;
    char *fields[9];
    if (g_str_has_prefix(line, "event_id")) return true;
    if (text_fields(line, fields, 9) < 8)
        return text_fault(&draft->text, SIM_ERROR_SYNTAX, error,
                          "fewer than 8 columns; write all columns from event_id to event_stop_time");
    bool fresh, up = strcmp(fields[5], "1") == 0;
    if (!up && strcmp(fields[5], "0") != 0)
        return text_fault(&draft->text, SIM_ERROR_SYNTAX, error, "event type '%s' is out of range; use 0 or 1",
                          fields[5]);
    if (!trace_time(draft, fields[6], 1e9, &start, error) || !trace_time(draft, fields[7], 1e9, &stop, error))
        return false;
    if (stop < start)
        return text_fault(&draft->text, SIM_ERROR_RANGE, error, "stop time %s is before the start time; exchange them",
                          fields[7]);
    Trace *trace = draft->trace;
    uint32_t node = trace_node(draft, fields[2], &fresh);
    TraceSpan *span = trace_span(draft, node);
    if (fresh) *span = (TraceSpan){ start, stop, !up };
    else span->from = MIN(span->from, start), span->until = MAX(span->until, stop);
    trace->first = trace->lines ? MIN(trace->first, start) : start;
    trace->last = MAX(trace->last, stop);
    trace->lines++, trace->intervals++;
    trace->empty += start == stop;
    trace_change(draft, start, node, up);
    if (!up) trace_change(draft, stop, node, true);     /* a later interval that starts at `stop` replaces this
                                                         * change */
    return true;
}

bool trace_read_fta(TraceDraft *draft, GError **error) { return read_lines(draft, read_interval, error); }

/* Removes the first field from the line and returns it; NULL if there is none. */
static char *take(char **line)
{
    char *field;
    do field = strsep(line, " \t"); while (field && !*field);
    return field;
}

/* Traces of phones, one line per phone and week: user, first state (1: online, 0: offline),
 * start (UNIX ms), time zone, then the lengths of the alternating states in ms.  Each line is a
 * node, and all weeks start at the same time.  After its last state a phone stays offline.
 *
 * Source: A. Berta, V. Bilicki, M. Jelasity, P2P 2014. */
static bool read_week(TraceDraft *draft, char *line, GError **error)
{
    char *fields[4], *field;
    for (int i = 0; i < 4; i++)
        if (!(fields[i] = take(&line)))
            return text_fault(&draft->text, SIM_ERROR_SYNTAX, error,
                              "fewer than 4 columns; write user, state, start, time zone, then the state lengths");
    bool up = strcmp(fields[1], "1") == 0;
    if (!up && strcmp(fields[1], "0") != 0)
        return text_fault(&draft->text, SIM_ERROR_SYNTAX, error, "state '%s' is out of range; use 0 or 1", fields[1]);
    uint32_t node = trace_node_new(draft);
    SimTime time = 0, length;
    trace_span(draft, node)->up = up;
    while ((field = take(&line))) {
        if (!trace_time(draft, field, 1e6, &length, error)) return false;
        draft->trace->intervals++;
        draft->trace->empty += length == 0;
        if (length > SIM_NEVER / 2 - time)
            return text_fault(&draft->text, SIM_ERROR_RANGE, error,
                              "the states in this line last more than 146 years; correct their lengths");
        time += length;
        up = !up;
        trace_change(draft, time, node, up);
    }
    trace_change(draft, time, node, false);
    trace_span(draft, node)->until = time;
    draft->trace->last = MAX(draft->trace->last, time);
    draft->trace->lines++;
    return true;
}

bool trace_read_phone(TraceDraft *draft, GError **error) { return read_lines(draft, read_week, error); }

/* Actions of viewers of a video service: lines
 *     time client object action [position comment]
 * separated by TABs, after a header.  A client joins with its first action, and with its first
 * action after a `stop`; it leaves with `stop`.  Clients without a `stop` stay until the end.
 *
 * Source: A. Brampton et al., NOSSDAV 2007. */
static bool read_action(TraceDraft *draft, char *line, GError **error)
{
    bool fresh;
    SimTime time;
    g_auto(GStrv) fields = g_strsplit(line, "\t", -1);
    if (g_strv_length(fields) < 4)
        return text_fault(&draft->text, SIM_ERROR_SYNTAX, error,
                          "fewer than 4 columns; write time, client, object, action");
    char *action = g_strstrip(fields[3]);
    bool stop = strcmp(action, "stop") == 0;
    if (!stop && strcmp(action, "seek") != 0 && strcmp(action, "pause") != 0)
        return text_fault(&draft->text, SIM_ERROR_UNKNOWN, error, "unknown action '%s'; use seek, pause or stop",
                          action);
    if (!trace_time(draft, fields[0], 1e9, &time, error)) return false;
    trace_change(draft, time, trace_node(draft, fields[1], &fresh), !stop);
    draft->trace->last = MAX(draft->trace->last, time);
    draft->trace->lines++;
    return true;
}

bool trace_read_viewer(TraceDraft *draft, GError **error)
{
    /* Skip the header, which ends with this line.  Some files have no header. */
    static const char start[] = "# Start of actions";
    for (const char *line = strstr(draft->text.data, start) ? "" : NULL; line && !g_str_has_prefix(line, start); )
        line = text_filled_line(&draft->text);
    return read_lines(draft, read_action, error);
}

/* Traces of OverSim: `time node COMMAND [arguments]`, with times in seconds.  With JOIN and LEAVE, a node comes up
 * and goes down.  DISCONNECT_NODETYPES and CONNECT_NODETYPES start and end a partition between two types of nodes,
 * in one direction.  Commands for applications (PUT, GET) and MERGE_BOOTSTRAPNODES have no effect.
 *
 * Source: I. Baumgart, B. Heep and S. Krause, "OverSim", IEEE Global Internet Symposium, 2007 (TraceChurn). */
enum { MOST_TYPES = 1000000 };            /* highest node type; a higher number is an error in the file */

static const char *const commands[] = {
    "JOIN", "LEAVE", "PUT", "GET", "CONNECT_NODETYPES", "DISCONNECT_NODETYPES", "MERGE_BOOTSTRAPNODES", NULL
};

static bool read_reach(TraceDraft *draft, SimTime time, char *const *fields, unsigned count, GError **error)
{
    uint64_t from, to;
    if (count < 5)
        return text_fault(&draft->text, SIM_ERROR_SYNTAX, error, "node types missing; write %s FROM TO", fields[2]);
    if (!text_count(&draft->text, fields[3], "type of node", MOST_TYPES, &from, error)) return false;
    if (!text_count(&draft->text, fields[4], "type of node", MOST_TYPES, &to, error)) return false;
    TraceReach reach = { time, (uint32_t)from, (uint32_t)to, strcmp(fields[2], "CONNECT_NODETYPES") == 0 };
    g_array_append_val(draft->trace->reaches, reach);
    return true;
}

static bool read_command(TraceDraft *draft, char *line, GError **error)
{
    Trace *trace = draft->trace;
    char *fields[5];
    SimTime time;
    bool fresh;
    unsigned count = text_fields(line, fields, G_N_ELEMENTS(fields));
    if (count < 3)
        return text_fault(&draft->text, SIM_ERROR_SYNTAX, error, "fewer than 3 columns; write time, node, command");
    if (!g_strv_contains(commands, fields[2])) {
        g_autofree char *hint = suggest(fields[2], commands);
        return text_fault(&draft->text, SIM_ERROR_UNKNOWN, error, "unknown command '%s'%s", fields[2], hint);
    }
    if (!trace_time(draft, fields[0], 1e9, &time, error)) return false;
    bool join = strcmp(fields[2], "JOIN") == 0;
    trace->lines++;
    trace->last = MAX(trace->last, time);
    if (join || strcmp(fields[2], "LEAVE") == 0) trace_change(draft, time, trace_node(draft, fields[1], &fresh), join);
    return !g_str_has_suffix(fields[2], "CONNECT_NODETYPES") || read_reach(draft, time, fields, count, error);
}

bool trace_read_oversim(TraceDraft *draft, GError **error) { return read_lines(draft, read_command, error); }

/* Reads a state profile of SimGrid, which says when one host is up.  Each line is `TIME 1` (up) or `TIME 0` (down).
 * The host is up before the first line. */
bool trace_read_simgrid(TraceDraft *draft, GError **error)
{
    Trace *trace = draft->trace;
    uint32_t node = trace_node_new(draft);
    Profile *profile = profile_read(&draft->text, error);
    ProfileStep step;
    bool ok = profile != NULL;
    for (uint32_t i = 0; ok && i < profile_length(profile) && profile_step(profile, i, &step); i++) {
        ok = step.value == 0 || step.value == 1;
        trace_change(draft, step.from, node, step.value == 1);
        trace->last = step.from;
        trace->lines++;
    }
    if (profile && !ok)
        text_fault(&draft->text, SIM_ERROR_SYNTAX, error,
                   "a state is not 0 or 1; for a profile of speed or latency, use a failure of kind slow or spike");
    if (ok) trace->period = profile_period(profile);
    trace->last = MAX(trace->last, trace->period);
    *trace_span(draft, node) = (TraceSpan){ 0, trace->last, true };
    profile_free(profile);
    return ok;
}
