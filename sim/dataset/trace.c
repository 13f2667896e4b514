/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "dataset/trace.h"

#include <math.h>
#include <string.h>

#include "core/compare.h"
#include "core/duration.h"
#include "core/each.h"
#include "core/file.h"
#include "core/file_report.h"
#include "core/spelling.h"
#include "core/table/from_yaml.h"
#include "core/table/json.h"
#include "core/table/source.h"
#include "dataset/trace_reader.h"

uint32_t trace_node(TraceDraft *draft, const char *name, bool up)
{
    uint32_t number = name ? GPOINTER_TO_UINT(g_hash_table_lookup(draft->numbers, name)) : 0;
    if (number) return number - 1;
    g_array_append_val(draft->up_first, up);
    if (name) g_strv_builder_add(draft->names, name);
    if (name) g_hash_table_insert(draft->numbers, g_strdup(name), GUINT_TO_POINTER(draft->up_first->len));
    return draft->trace->nodes++;
}

void trace_line(TraceDraft *draft, SimTime first, SimTime last)
{
    Trace *trace = draft->trace;
    trace->first = trace->lines++ ? MIN(trace->first, first) : first;
    trace->last = MAX(trace->last, last);
}

void trace_change(TraceDraft *draft, SimTime time, uint32_t node, bool up)
{
    TraceChange change = { time, node, up };
    g_array_append_val(draft->trace->changes, change);
}

bool trace_time(TraceDraft *draft, const char *field, double unit, SimTime *out)
{
    double value;
    if (draft->unit) unit = draft->unit;
    else draft->assumed = unit == 1e9 ? "seconds" : "ms";
    if (!text_number(draft->text, field, "time", &value, draft->error)) return false;
    if (value < 0 || value * unit >= 0x1p63)
        return trace_fault(draft, SIM_ERROR_RANGE, "time '%s' is out of range; use 0 to 292 years", field);
    /* Multiply whole numbers as integers, because a double cannot store the ns since 1970 exactly. */
    *out = value == floor(value) ? (SimTime)value * (SimTime)unit : (SimTime)llround(value * unit);
    return true;
}

static int by_node_and_time(gconstpointer a, gconstpointer b)
{
    const TraceChange *x = a, *y = b;
    return x->node != y->node ? compare_u32(&x->node, &y->node) : compare_u64(&x->time, &y->time);
}

/* Sorts the changes by node and time.  If a node has several changes at one time, only the last one in the file counts
 * (the sort is stable).  Removes changes that repeat the current state. */
static void sort_changes(Trace *trace)
{
    g_array_sort(trace->changes, by_node_and_time);
    TraceChange *all = (TraceChange *)trace->changes->data;
    guint count = trace->changes->len, i = 0, kept = 0;
    trace->first_change = owner_alloc(trace->owner, uint32_t, trace->nodes + 1);
    for (uint32_t v = 0; v < trace->nodes; v++) {
        for (bool up = trace->up_first[v]; i < count && all[i].node == v; i++) {
            if ((i + 1 < count && by_node_and_time(&all[i], &all[i + 1]) == 0) || all[i].up == up) continue;
            up = all[i].up;
            all[kept++] = all[i];
        }
        trace->first_change[v + 1] = kept;
    }
    g_array_set_size(trace->changes, kept);
}

static unsigned words_in(const char *line)
{
    g_autofree char *copy = g_strdup(line);
    return text_fields(copy, NULL, 0);
}

static TraceFormat guess(const TraceDraft *draft)
{
    if (json_begins(draft->text->data) || text_is_yaml(draft->text)) return TRACE_LIST;
    if (trace_avt_is(draft->text)) return TRACE_AVT;
    g_auto(GStrv) lines = g_strsplit(draft->text->data, "\n", 12);
    bool list = trace_list_is(draft->text);
    for (int i = 0; lines[i] && i < 11; i++) {
        char *fields[16];
        double number;
        if (strstr(lines[i], "event_id") && (!list || (!strpbrk(lines[i], ",;|") && words_in(lines[i]) >= 8)))
            return TRACE_FTA;
        if (strstr(lines[i], "Number of clients") || strstr(lines[i], "\tseek\t")) return TRACE_VIEWER;
        g_strdelimit(lines[i], "\r", ' ');
        if (*g_strchug(lines[i]) == '#' || !*lines[i]) continue;
        if (list || strpbrk(lines[i], ",;|")) return TRACE_LIST;
        unsigned count = text_fields(lines[i], fields, G_N_ELEMENTS(fields));
        if (count == 2) return TRACE_SIMGRID;
        if (count > 2 && !text_is_number(fields[2], &number)) return TRACE_OVERSIM;
        return count >= 4 && text_is_number(fields[0], &number) ? TRACE_FTA : TRACE_PHONE;
    }
    return list ? TRACE_LIST : TRACE_FTA;
}

/* Returns the share of the trace for which its nodes are up; for a trace of one instant, the share that is up then. */
static double availability(const Trace *trace)
{
    double length = fmax((double)(trace->last - trace->first), 1), uptime = 0;
    for (uint32_t v = 0; v < trace->nodes; v++) uptime += trace->up_first[v] * length;
    FOR_ITEMS (const TraceChange, change, trace->changes) {
        double remaining = length - (double)(change->time - trace->first);
        uptime += change->up ? remaining : -remaining;
    }
    return fmax(uptime, 0) / (length * trace->nodes);
}

/* Gives the availability, because exchanged states show there. */
static void note_reading(const TraceDraft *draft)
{
    double percent = 100 * availability(draft->trace);
    int decimals = (percent > 0 && percent < 1) || (percent > 99 && percent < 100) ? 2 : 0;
    g_string_append_printf(draft->notes, "%s%s; nodes are up %.*f %% of the time; %s", draft->notes->len ? "; " : "",
                           draft->reading, decimals, percent, draft->opposite);
}

/* Says how long the trace lasts, because a wrong unit shows there. */
static void tell(const TraceDraft *draft, const char *guess)
{
    const Trace *trace = draft->trace;
    double seconds = (double)(trace->last - trace->first) / SIM_S;
    g_autoptr(GString) note = g_string_new(NULL);
    g_string_printf(note, "the trace has %u node%s and %s %.10g s", trace->nodes, trace->nodes == 1 ? "" : "s",
                    trace->period ? "repeats after" : "lasts", seconds);
    g_autofree char *roughly = duration_estimate(seconds);
    if (seconds >= 7200) g_string_append_printf(note, " (%s)", roughly);
    file_report_declare(draft->text->file, note->str);
    if (draft->assumed)
        g_string_append_printf(note, "; times without a unit are read as %s; to choose another, set 'unit = %s', for "
                               "example", draft->assumed, strcmp(draft->assumed, "ms") == 0 ? "s" : "ms");
    if (draft->notes->len) g_string_append_printf(note, "; %s", draft->notes->str);
    if (guess) g_string_append_printf(note, "; %s", guess);
    file_note(draft->text->file, note->str, draft->roles->str);
}

/* Says which format was assumed, and how to choose another.  Free the text. */
static char *guess_text(TraceFormat format)
{
    g_auto(GStrv) names = g_strsplit(TRACE_FORMATS, "|", -1);
    return g_strdup_printf("the format %s is assumed; if that is wrong, set 'format', or write a table with the "
                           "columns node, session_start, end", names[format]);
}

typedef enum { QUIET, TOLD, IDENTIFY } LoadMode;

static Trace *load(const char *path, TraceFormat format, double unit, LoadMode mode, GError **error)
{
    g_auto(Text) text = { 0 };
    g_auto(TableSource) source = { 0 };
    table_source_parse(&source, path);
    if (source.keys->len && format && format != TRACE_LIST)
        return error_set(error, SIM_ERROR_SYNTAX, "only a trace of the format list has columns to choose; write the "
                         "file alone"), NULL;
    if (source.keys->len) format = TRACE_LIST;
    if (!text_open(&text, source.path, error)) return NULL;
    g_autoptr(GString) notes = g_string_new(NULL), roles = g_string_new(NULL);
    Owner *owner = owner_new();
    g_autoptr(Trace) trace = owner_alloc(owner, Trace, 1);
    trace->owner = owner;
    g_autoptr(GArray) up_first = g_array_new(FALSE, FALSE, sizeof(bool));
    g_autoptr(GHashTable) numbers = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autoptr(GStrvBuilder) names = g_strv_builder_new();
    TraceDraft draft = { .text = &text, .trace = trace, .up_first = up_first, .numbers = numbers, .names = names,
                         .error = error, .source = path, .unit = unit, .notes = notes, .roles = roles,
                         .identifies = mode == IDENTIFY };
    trace->changes = owner_array(owner, TraceChange);
    trace->reaches = owner_array(owner, TraceReach);
    trace->format = format ? format : guess(&draft);
    g_autofree char *assumed = format || trace->format == TRACE_LIST ? NULL : guess_text(trace->format);
    if (!trace_read(&draft, trace->format)) return error_append(error, assumed), NULL;
    if (!trace->lines) return trace_fault(&draft, SIM_ERROR_SYNTAX, "no lines with data found"), NULL;
    g_array_sort(trace->reaches, compare_u64);          /* by `time`, the first member */
    trace->up_first = owner_take_with(owner, g_array_steal(up_first, NULL), g_free);
    sort_changes(trace);
    if (draft.reading) note_reading(&draft);
    if (trace->nodes && g_hash_table_size(numbers) == trace->nodes)
        trace->names = owner_take(owner, g_strv_builder_end(names));
    g_autofree char *cases = trace->names ? names_doubt_note(trace->names, trace->nodes) : NULL;
    g_autofree char *shown = cases ? error_text(cases) : NULL;
    if (shown) g_string_append_printf(notes, "%s%s", notes->len ? "; " : "", shown);
    if (mode != QUIET) tell(&draft, assumed);
    else file_note(text.file, notes->str, roles->str);
    return g_steal_pointer(&trace);
}

Trace *trace_load(const char *path, TraceFormat format, GError **error) { return load(path, format, 0, QUIET, error); }

Trace *trace_load_in(const char *path, TraceFormat format, double unit, GError **error)
{
    return load(path, format, unit, TOLD, error);
}

Trace *trace_identify(const char *path) { return load(path, TRACE_GUESS, 0, IDENTIFY, NULL); }

void trace_free(Trace *trace)
{
    if (trace) owner_free(trace->owner);
}

/* Converts a time of the trace to a time of the run. */
static SimTime replayed(const TraceWindow *window, SimTime since_origin)
{
    if (since_origin <= 0) return window->at;
    double time = (double)window->at + (double)since_origin / window->speed;
    return time < 0x1p62 ? (SimTime)llround(time) : SIM_NEVER;
}

GArray *trace_absences(const Trace *trace, uint32_t node, const TraceWindow *window)
{
    GArray *out = g_array_new(FALSE, FALSE, sizeof(TraceAbsence));
    SimTime from = trace->first + window->origin;
    TraceAbsence absence = { window->at, SIM_NEVER };
    bool up = trace->up_first[node];
    uint32_t first = trace->first_change[node], count = trace->first_change[node + 1] - first;
    for (uint64_t i = 0; count && (trace->period || i < count); i++) {
        const TraceChange *change = &g_array_index(trace->changes, TraceChange, first + i % count);
        SimTime since = change->time - from + (SimTime)(i / count) * trace->period;
        SimTime time = replayed(window, since);
        if (time > window->end || (window->length >= 0 && since > window->length && up)) break;
        /* When a trace repeats, its first change can lead to the state that the node already has. */
        if (change->up == up) continue;
        up = change->up;
        if (!up) absence.from = time;
        else if (time > window->at) {
            absence.until = time;
            g_array_append_val(out, absence);
        }
        if (window->length >= 0 && since > window->length) break;
    }
    absence.until = SIM_NEVER;
    if (!up) g_array_append_val(out, absence);
    return out;
}

GArray *trace_cuts(const Trace *trace, const TraceWindow *window)
{
    GArray *cuts = g_array_new(FALSE, FALSE, sizeof(TraceCut));
    FOR_ITEMS (const TraceReach, reach, trace->reaches) {
        SimTime since = reach->time - trace->first - window->origin;
        SimTime time = replayed(window, since);
        if (window->length >= 0 && since > window->length && !reach->connected) continue;
        guint open = 0;                 /* index in `cuts` of the current partition between these two node types */
        for (; open < cuts->len; open++) {
            const TraceCut *other = &g_array_index(cuts, TraceCut, open);
            if (other->from == reach->from && other->to == reach->to && other->until == SIM_NEVER) break;
        }
        TraceCut cut = { reach->from, reach->to, time, SIM_NEVER };
        if (open == cuts->len && !reach->connected) g_array_append_val(cuts, cut);
        if (open == cuts->len || !reach->connected) continue;
        if (time > g_array_index(cuts, TraceCut, open).at) g_array_index(cuts, TraceCut, open).until = time;
        else g_array_remove_index(cuts, open);
    }
    return cuts;
}

uint32_t trace_types(const Trace *trace)
{
    uint32_t types = 0;
    FOR_ITEMS (const TraceReach, reach, trace->reaches)
        types = MAX(types, MAX(reach->from, reach->to) + 1);
    return types;
}

SimTime trace_interval(const Trace *trace)
{
    return trace->period && trace->changes->len ? trace->period * trace->nodes / trace->changes->len : SIM_NEVER;
}
