/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <string.h>

#include "core/suggest.h"
#include "dataset/profile.h"
#include "dataset/trace_reader.h"

/* Reads one line of an event trace from the Failure Trace Archive.  Its columns are:
 *     event_id component_id node_id platform_id node_name type start stop reason
 * The node is up (type 1) or down (type 0) from `start` to `stop`, in seconds since 1970.  Before its first line, a
 * node has the opposite state. */
static bool read_interval(TraceDraft *draft, char *line)
{
    SimTime start, stop;
    char *fields[9];
    if (g_str_has_prefix(line, "event_id")) return true;
    if (text_fields(line, fields, 9) < 8)
        return trace_fault(draft, SIM_ERROR_SYNTAX,
                           "fewer than 8 columns; write all columns from event_id to event_stop_time");
    bool up = strcmp(fields[5], "1") == 0;
    if (!up && strcmp(fields[5], "0") != 0)
        return trace_fault(draft, SIM_ERROR_SYNTAX, "event type '%s' is out of range; use 0 or 1", fields[5]);
    if (!trace_time(draft, fields[6], 1e9, &start) || !trace_time(draft, fields[7], 1e9, &stop)) return false;
    if (stop < start)
        return trace_fault(draft, SIM_ERROR_RANGE, "stop time %s is before the start time; exchange them", fields[7]);
    uint32_t node = trace_node(draft, fields[2], !up);
    trace_line(draft, start, stop);
    trace_change(draft, start, node, up);
    /* The node comes up at `stop`, unless the next interval starts at the same time and says otherwise. */
    if (!up) trace_change(draft, stop, node, true);
    return true;
}

char *trace_field(char **line)
{
    return strtok_r(*line, " \t", line);
}

/* Reads one week of one phone, which becomes one node.  The fields are: user, first state (1: online, 0: offline),
 * start time, time zone, and then how long each state lasts, in ms.  Online and offline alternate.  All weeks are moved
 * to the same start.  After its last state, a phone stays offline.
 *
 * Source: A. Berta, V. Bilicki, M. Jelasity, P2P 2014. */
static bool read_week(TraceDraft *draft, char *line)
{
    char *fields[4], *field;
    for (int i = 0; i < 4; i++)
        if (!(fields[i] = trace_field(&line)))
            return trace_fault(draft, SIM_ERROR_SYNTAX,
                               "fewer than 4 columns; write user, state, start, time zone, then the state lengths");
    bool up = strcmp(fields[1], "1") == 0;
    if (!up && strcmp(fields[1], "0") != 0)
        return trace_fault(draft, SIM_ERROR_SYNTAX, "state '%s' is out of range; use 0 or 1", fields[1]);
    uint32_t node = trace_node(draft, NULL, up);
    SimTime time = 0, length;
    while ((field = trace_field(&line))) {
        if (!trace_time(draft, field, 1e6, &length)) return false;
        if (length > SIM_NEVER / 2 - time)
            return trace_fault(draft, SIM_ERROR_RANGE,
                               "the states in this line last more than 146 years; correct their lengths");
        time += length;
        up = !up;
        trace_change(draft, time, node, up);
    }
    trace_change(draft, time, node, false);
    trace_line(draft, 0, time);
    return true;
}

/* Reads one action of a viewer of a video service.  The fields are separated by TABs:
 *     time client object action [position comment]
 * A client leaves with the action `stop`.  With any other action, it joins if it is absent.
 *
 * Source: A. Brampton et al., NOSSDAV 2007. */
static bool read_action(TraceDraft *draft, char *line)
{
    SimTime time;
    g_auto(GStrv) fields = g_strsplit(line, "\t", -1);
    if (g_strv_length(fields) < 4)
        return trace_fault(draft, SIM_ERROR_SYNTAX, "fewer than 4 columns; write time, client, object, action");
    char *action = g_strstrip(fields[3]);
    bool stop = strcmp(action, "stop") == 0;
    if (!stop && strcmp(action, "seek") != 0 && strcmp(action, "pause") != 0)
        return trace_fault(draft, SIM_ERROR_UNKNOWN, "unknown action '%s'; use seek, pause or stop", action);
    if (!trace_time(draft, fields[0], 1e9, &time)) return false;
    trace_change(draft, time, trace_node(draft, fields[1], false), !stop);
    trace_line(draft, 0, time);
    return true;
}

/* Skips the header of a file with actions of viewers.  Some files have no header. */
static void skip_header(Text *text)
{
    static const char end[] = "# Start of actions";
    for (const char *line = strstr(text->data, end) ? "" : NULL; line && !g_str_has_prefix(line, end); )
        line = text_filled_line(text);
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

static bool read_reach(TraceDraft *draft, SimTime time, char *const *fields, unsigned count)
{
    uint64_t from, to;
    if (count < 5) return trace_fault(draft, SIM_ERROR_SYNTAX, "node types missing; write %s FROM TO", fields[2]);
    if (!text_count(draft->text, fields[3], "type of node", MOST_TYPES, &from, draft->error)) return false;
    if (!text_count(draft->text, fields[4], "type of node", MOST_TYPES, &to, draft->error)) return false;
    TraceReach reach = { time, (uint32_t)from, (uint32_t)to, strcmp(fields[2], "CONNECT_NODETYPES") == 0 };
    g_array_append_val(draft->trace->reaches, reach);
    return true;
}

static bool read_command(TraceDraft *draft, char *line)
{
    char *fields[5];
    SimTime time;
    unsigned count = text_fields(line, fields, G_N_ELEMENTS(fields));
    if (count < 3) return trace_fault(draft, SIM_ERROR_SYNTAX, "fewer than 3 columns; write time, node, command");
    if (!g_strv_contains(commands, fields[2])) {
        g_autofree char *hint = suggest(fields[2], commands);
        return trace_fault(draft, SIM_ERROR_UNKNOWN, "unknown command '%s'%s", fields[2], hint);
    }
    if (!trace_time(draft, fields[0], 1e9, &time)) return false;
    bool join = strcmp(fields[2], "JOIN") == 0;
    trace_line(draft, 0, time);
    if (join || strcmp(fields[2], "LEAVE") == 0) trace_change(draft, time, trace_node(draft, fields[1], false), join);
    return !g_str_has_suffix(fields[2], "CONNECT_NODETYPES") || read_reach(draft, time, fields, count);
}

/* Reads a state profile of SimGrid, which says when one host is up.  Each line is `TIME 1` (up) or `TIME 0` (down).
 * The host is up before the first line. */
static bool read_simgrid(TraceDraft *draft)
{
    if (draft->unit && draft->unit != 1e9)
        return error_set(draft->error, SIM_ERROR_RANGE, "the times in a profile of SimGrid are seconds; remove 'unit', "
                         "and use 'speed' to replay it faster");
    g_autoptr(Profile) profile = profile_read(draft->text, draft->error);
    if (!profile) return false;
    uint32_t node = trace_node(draft, NULL, true);
    ProfileStep step;
    draft->trace->period = profile_period(profile);
    for (uint32_t i = 0; i < profile_length(profile) && profile_step(profile, i, &step); i++) {
        if (step.value != 0 && step.value != 1)
            return trace_fault(draft, SIM_ERROR_SYNTAX, "a state is not 0 or 1; for a profile of speed or latency, use "
                               "a failure of kind slow or spike");
        trace_change(draft, step.from, node, step.value == 1);
        trace_line(draft, 0, MAX(step.from, draft->trace->period));
    }
    return true;
}

bool trace_read(TraceDraft *draft, TraceFormat format)
{
    static bool (*const read_line[])(TraceDraft *, char *line) = {
        [TRACE_FTA] = read_interval, [TRACE_PHONE] = read_week, [TRACE_VIEWER] = read_action,
        [TRACE_OVERSIM] = read_command,
    };
    if (format == TRACE_LIST) return trace_read_list(draft);
    if (format == TRACE_AVT) return trace_read_avt(draft);
    if (format == TRACE_SIMGRID) return read_simgrid(draft);
    if (format == TRACE_VIEWER) skip_header(draft->text);
    for (char *line; (line = text_data_line(draft->text)); )
        if (!read_line[format](draft, line)) return false;
    return true;
}
