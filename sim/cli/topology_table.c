/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cli/topology_table.h"

#include <math.h>
#include <string.h>

#include "core/file.h"
#include "dataset/cities.h"
#include "dataset/coordinates.h"
#include "dataset/latencies.h"
#include "dataset/pair_ends.h"
#include "dataset/trace.h"
#include "network/network.h"

#define row topology_row

static char *notes, *roles;             /* what the last loader has told about its file */

void topology_row(const char *name, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_autofree char *text = g_strdup_vprintf(format, args);
    va_end(args);
    g_autofree char *shown = error_text(text);      /* escape control characters in names from a file */
    g_print("%-20s %s\n", name, shown);
}

static void hear(const char *path, const char *new_notes, const char *new_roles)
{
    g_free(notes);
    g_free(roles);
    notes = g_strdup(new_notes);
    roles = g_strdup(new_roles);
}

static void listen_to_loader(void)
{
    hear(NULL, "", "");
    file_listener = hear;
}

/* True if the loader has found the column for this role by its title, and has guessed no column. */
static bool is_titled(const char *role)
{
    g_autofree char *found = g_strdup_printf("%s: column '", role);
    return strstr(roles, found) && !strstr(notes, "' is read as the ");
}

static void show_reading(void)
{
    if (*roles) row("columns", "%s", roles);
    if (*notes) row("note", "%s", notes);
}

static bool show_cities(const char *path, bool sure)
{
    listen_to_loader();
    g_autoptr(GArray) towns = cities_load(path, NULL);
    if (!towns || (sure && (!is_titled("latitude") || strstr(roles, "latitude: column 'y'")))) return false;
    const Town *first = &g_array_index(towns, Town, 0);
    row("content", "%u cit%s; the first is %s%sat latitude %g, longitude %g, with weight %.10g", towns->len,
        towns->len == 1 ? "y" : "ies", first->name, *first->name ? " " : "", first->latitude, first->longitude,
        first->weight);
    show_reading();
    row("in [network]", "latency = cities(%s)", path);
    return true;
}

static bool show_coordinates(const char *path, bool sure)
{
    listen_to_loader();
    g_autoptr(GArray) points = coordinates_load(path, NULL);
    if (!points) return false;
    const Coordinates *first = &g_array_index(points, Coordinates, 0);
    /* Whole numbers below the titles x and y can also be the ends of links. */
    bool fractions = false;
    for (guint i = 0; i < points->len; i++) fractions |= first[i].x != fabs(floor(first[i].x));
    if (sure && (!is_titled("x coordinate") || !(fractions || strstr(roles, "name: ")))) return false;
    row("content", "%u points, in ms; the first is at %g, %g", points->len, first->x, first->y);
    show_reading();
    row("in [network]", "latency = coordinates(%s)", path);
    return true;
}

static bool show_classes(const char *path)
{
    uint32_t count;
    listen_to_loader();
    g_autofree NetworkClass *classes = network_classes_read(path, &count, NULL);
    if (!classes) return false;
    row("content", "%u classes of access links; the first is %s, with %g Mbit/s up and %g Mbit/s down", count,
        classes->name, classes->upload / 1e6, classes->download / 1e6);
    show_reading();
    row("in [network]", "classes = %s", path);
    return true;
}

static bool show_trace(const char *path, bool sure)
{
    listen_to_loader();
    g_autoptr(Trace) trace = trace_load(path, TRACE_GUESS, NULL);
    if (!trace) return false;
    /* Three columns of numbers, the last of which has only 0 and 1, can also be links with weights. */
    bool words = trace->format == TRACE_OVERSIM || trace->format == TRACE_VIEWER;
    if (sure && !words && !is_titled("event") && !is_titled("end") && !(trace->worded && trace->format == TRACE_LIST))
        return false;
    g_auto(GStrv) formats = g_strsplit(TRACE_FORMATS, "|", -1);
    g_autofree char *length = format_duration(trace->last - trace->first);
    guint downs = 0;
    for (guint i = 0; i < trace->changes->len; i++) downs += !g_array_index(trace->changes, TraceChange, i).up;
    row("content", "a trace of %u node%s over %s; departures: %u, arrivals: %u, format: %s", trace->nodes,
        trace->nodes == 1 ? "" : "s", length, downs, trace->changes->len - downs, formats[trace->format]);
    show_reading();
    row("in [failure NAME]", "kind = churn");
    row("", "trace = %s", path);
    return true;
}

static bool show_values(const char *path)
{
    static const struct { Unit unit; double factor; const char *name, *line; } kinds[] = {
        { UNIT_TIME, 1e6, "ms", "latency" }, { UNIT_SIZE, 1, "B", "size" }, { UNIT_BANDWIDTH, 1e6, "Mbit/s", "upload" },
    };
    g_autofree char *call = g_strdup_printf("empirical(%s)", path);
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
        Distribution law;
        listen_to_loader();
        if (!distribution_parse(call, kinds[i].unit, NULL, &law, NULL)) continue;
        row("content", "%u values from %g to %g %s", law.count, law.values[0] / kinds[i].factor,
            law.values[law.count - 1] / kinds[i].factor, kinds[i].name);
        show_reading();
        row(kinds[i].unit == UNIT_SIZE ? "in [workload NAME]" : "in [network]", "%s = %s", kinds[i].line, call);
        distribution_clear(&law);
        return true;
    }
    return false;
}

static bool done(bool shown)
{
    file_listener = NULL;
    g_clear_pointer(&notes, g_free);
    g_clear_pointer(&roles, g_free);
    return shown;
}

/* Returns the unit of the latencies, if the title of their column names it; else NULL. */
static const char *unit_of_latencies(void)
{
    const char *start = strstr(roles, "latency: column '");
    g_autofree char *title = start ? g_strdup(start + strlen("latency: column '")) : NULL;
    if (title) title[strlen(title) - 1] = '\0';
    const char *unit = title ? title_unit(title, UNIT_TIME) : NULL;
    return unit && strlen(unit) < 3 && g_str_has_suffix(unit, "s") ? unit : NULL;
}

bool topology_show_latencies(const char *path, bool after_graph)
{
    listen_to_loader();
    LatencyFile file = { .path = path };
    g_autoptr(Latencies) l = latencies_load(&file, NULL);
    if (!l) file.repeats = REPEATS_MEDIAN, l = latencies_load(&file, NULL);
    if (!l) return done(false);
    double least = INFINITY, most = -INFINITY, pairs = (double)l->rows * (l->rows - 1);
    for (size_t i = 0; i < (size_t)l->rows * l->rows; i++)
        if (i % (l->rows + 1)) least = fmin(least, l->cells[i]), most = fmax(most, l->cells[i]);
    uint64_t holes = latencies_holes(l);
    if (least > most || (after_graph && least == 1 && most == 1)) return done(false);
    g_autofree char *lower = g_ascii_strdown(roles, -1);
    const char *unit = unit_of_latencies(), *rtt = strstr(lower, "rtt") || strstr(lower, "ping") ? "rtt" : NULL;
    if (after_graph) g_print("\n");
    row(after_graph ? "as latencies" : "content", "latencies between %u places%s%s%s, from %g to %g", l->rows,
        l->names ? " (the first is " : "", l->names ? l->names[0] : "", l->names ? ")" : "", least, most);
    if (holes) row("missing", "%" G_GUINT64_FORMAT " of %.0f ordered pairs", holes, pairs);
    show_reading();
    row("note", "%s", l->notes->str);
    row("in [network]", "latency = matrix(%s, %s, %s%s)", path, unit ? unit : "ms", rtt ? rtt : "one-way",
        file.repeats ? ", repeats = median" : "");
    if (!unit) row("", "if the values are not in ms, write ns, us or s");
    if (!rtt) row("", "if they are round-trip times, write rtt in place of one-way");
    return done(true);
}

/* What the first lines of a file say about it. */
typedef enum { LIKE_ANY, LIKE_GRAPH, LIKE_CITIES, LIKE_CLASSES, LIKE_TRACE, LIKE_POINTS, LIKE_MATRIX } Like;

/* A large file is a graph unless it has a word that a graph would not need; this saves reading it several times. */
static Like first_look(const char *path)
{
    static const char words[] = "(?<![a-z])(lat|latitude|breite|x|up|down|on|off)(?![a-z])|join|leav|left|line|event|"
                                "state|status|action|start|stop|end|duration|crash|connect|add|remove|seek|bit|bps";
    static const SheetColumn titles[][2] = {
        [LIKE_CITIES] = { { "", "latitude|lat", false }, { "", "longitude|lon|lng|long", false } },
        [LIKE_CLASSES] = { { "", "upload", false }, { "", "download", false } },
        [LIKE_TRACE] = { { "", "time|timestamp", false }, { "", "event", false } },
        [LIKE_POINTS] = { { "", "x", false }, { "", "y", false } },
    };
    g_auto(Text) text = { 0 }, start = { 0 };
    g_auto(Sheet) table = { 0 };
    guint found[2];
    if (!text_open(&text, path, NULL)) return LIKE_GRAPH;
    start.next = start.data = g_utf8_make_valid(text.data, (gssize)MIN(text.size, 4000));
    start.file = g_strdup(path);
    if (text.size > 1000000 && !g_regex_match_simple(words, start.data, G_REGEX_CASELESS, 0)) return LIKE_GRAPH;
    if (!sheet_read(&table, &start, 2, NULL)) return LIKE_ANY;
    if (pair_ends_find(&table, found, false) != SHEET_NONE) return LIKE_GRAPH;
    for (Like like = LIKE_CITIES; like <= LIKE_POINTS; like++)
        if (sheet_find_header(&table, titles[like], 2, found) == 0) return like;
    return latencies_is_matrix(&table) ? LIKE_MATRIX : LIKE_ANY;
}

static void explain_failure(const char *path, Like like, GError **error)
{
    GError *reason = NULL;
    uint32_t count;
    g_autoptr(GArray) places = like == LIKE_CITIES ? cities_load(path, &reason)
                             : like == LIKE_POINTS ? coordinates_load(path, &reason) : NULL;
    if (like == LIKE_CLASSES) g_free(network_classes_read(path, &count, &reason));
    if (like == LIKE_TRACE) trace_free(trace_load(path, TRACE_LIST, &reason));
    if (like == LIKE_MATRIX) latencies_free(latencies_load(&(LatencyFile){ .path = path }, &reason));
    if (!reason) return;
    g_clear_error(error);
    g_propagate_error(error, reason);
}

bool topology_show_table(const char *path, GError **error)
{
    Like like = first_look(path);
    if (like == LIKE_GRAPH) return false;
    if (done(show_trace(path, true) || show_cities(path, true) || show_coordinates(path, true) || show_classes(path)))
        return true;
    if (like < LIKE_POINTS) explain_failure(path, like, error);
    return false;
}

bool topology_show_rest(const char *path, GError **error)
{
    bool shown = topology_show_latencies(path, false) ||
           done(show_cities(path, false) || show_values(path) || show_coordinates(path, false) || show_classes(path) ||
                show_trace(path, false));
    if (shown) g_clear_error(error);
    else explain_failure(path, first_look(path), error);
    return shown;
}
