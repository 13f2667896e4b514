/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Converts a draft (the graph as it was read from a file) to a topology: a simple undirected graph and its attributes.
 * An attribute of links has one value for each direction of a link. */
#include <math.h>
#include <string.h>

#include "core/each.h"
#include "core/spelling.h"
#include "core/table/sheet.h"
#include "graph/format/draft.h"

#define LINKS_MOST (((uint64_t)1 << 31) - 1)
#define CELLS_MOST ((uint64_t)1 << 28)          /* maximum number of values in all columns; they take 2 GB */

/* Reads a number, or a word for a missing or infinite value, such as "nan" or "inf". */
static bool read_number(const char *text, double *out)
{
    const char *magnitude = text + (*text == '-' || *text == '+');
    *out = NAN;
    if (text_is_number(text, out) || g_ascii_strcasecmp(magnitude, "nan") == 0) return true;
    if (g_ascii_strcasecmp(magnitude, "inf") != 0 && g_ascii_strcasecmp(magnitude, "infinity") != 0) return false;
    *out = *text == '-' ? -INFINITY : INFINITY;
    return true;
}

/* Returns the text of one node or link; NULL if it is missing or empty. */
static char *text_at(const DraftColumn *column, guint item)
{
    char *text = column && column->texts && item < column->texts->len ? column->texts->pdata[item] : NULL;
    return text && *text ? text : NULL;
}

/* Replaces texts by numbers if the column has at least one text and all texts are numbers. */
static void convert_column(DraftColumn *column, guint items)
{
    if (column->values) return;
    g_autoptr(GArray) values = g_array_sized_new(FALSE, FALSE, sizeof(double), items);
    bool some = false;
    for (guint i = 0; i < items; i++) {
        const char *text = text_at(column, i);
        double value = NAN;
        if (text && !read_number(text, &value)) return;
        some = some || text;
        g_array_append_val(values, value);
    }
    if (!some) return;
    column->values = g_steal_pointer(&values);
    g_clear_pointer(&column->texts, g_ptr_array_unref);
}

/* Returns the attribute with one of these names, which are separated by |.  Ignores upper and lower case.
 * Returns NULL if there is none. */
static const DraftColumn *find(const Draft *draft, const char *names)
{
    g_auto(GStrv) wanted = g_strsplit(names, "|", -1);
    for (char **name = wanted; *name; name++)
        FOR_POINTERS (const DraftColumn, column, draft->attributes)
            if (g_ascii_strcasecmp(column->name, *name) == 0) return column;
    return NULL;
}

static bool coordinate(const DraftColumn *column, guint node, double *out)
{
    return text_at(column, node) && text_is_number(text_at(column, node), out);
}

/* Reads both coordinates from one text, such as "1.5,2" (Graphviz) or "[1.5, 2]" (NetworkX). */
static bool position(const DraftColumn *column, guint node, double *x, double *y)
{
    g_autofree char *text = g_strdup(text_at(column, node));
    char *fields[2];
    return text && text_fields(g_strdelimit(text, "[](),;!", ' '), fields, 2) >= 2 && text_is_number(fields[0], x) &&
           text_is_number(fields[1], y);
}

/* Sets the coordinates from the attributes of the nodes.  Longitudes and latitudes count as degrees only if all of them
 * are in the valid range, because some files store pixels under these names. */
static void find_coordinates(Draft *draft)
{
    const DraftColumn *x = find(draft, "longitude|long|lon|lng"), *y = find(draft, "latitude|lat");
    const DraftColumn *both = find(draft, "pos|position|coordinates|coords");
    bool degrees = x && y;
    unsigned off = 0;
    if (!degrees) x = find(draft, "x|xpos|pos_x|x_coord"), y = find(draft, "y|ypos|pos_y|y_coord");
    if (!(x && y) && !both) return;
    for (guint node = 0; node < draft->ids->len; node++) {
        double at_x, at_y;
        bool known = x && y ? coordinate(x, node, &at_x) && coordinate(y, node, &at_y)
                            : position(both, node, &at_x, &at_y);
        off += known && degrees && (fabs(at_x) > 180 || fabs(at_y) > 90);
        draft_place(draft, known ? at_x : NAN, known ? at_y : NAN);
    }
    draft->geographic = degrees && !off;
    if (off)
        draft_note(draft, "%s and %s are not read as degrees, because they are out of range for %u node%s", x->name,
                   y->name, off, off == 1 ? "" : "s");
}

/* The indices in graph->links of the two directions of a link.  Both are UINT32_MAX for a link from a node to itself,
 * because the graph does not contain such links. */
typedef struct { uint32_t there, back; } Place;

/* Flags for a direction of a link: the file contains it; it does so as a one-way link. */
enum { LISTED = 1, ONE_WAY = 2 };

/* Sets places[i] to the position of link i of the draft in the graph.  Sets the flags of graph->links[k] in listed[k].
 * Returns how many links were removed or merged. */
static LinksFound find_links(const Draft *draft, const Graph *graph, Place *places, guint8 *listed)
{
    LinksFound found = { .links = draft->links.count };
    for (guint i = 0; i < draft->links.count; i++) {
        NodeId a = draft->links.a[i], b = draft->links.b[i];
        LinkWay way = draft_way_of(draft, i);
        uint32_t forward = graph_find(graph, a, b), backward = graph_find(graph, b, a);
        places[i] = way == WAY_BACK ? (Place){ backward, forward } : (Place){ forward, backward };
        if (a == b) {
            found.loops++;
            continue;
        }
        if (listed[places[i].there]) found.parallel++;
        else if (listed[places[i].back]) found.opposite++;
        listed[places[i].there] |= way == WAY_BOTH ? LISTED : LISTED | ONE_WAY;
        if (!draft->directed && way == WAY_BOTH) listed[places[i].back] |= LISTED;
    }
    return found;
}

/* Returns a number, or a duration in ns; NaN for other texts. */
static double amount_of(double value, const char *text)
{
    SimTime time;
    return text && parse_duration(text, &time, NULL) ? (double)time : value;
}

/* Stores a value for one direction of a link.  If there are several values, keeps the lowest number, the shortest
 * duration or the first text.  A latency of 0 or less is a failed measurement, so any other one replaces it. */
static void keep(LinkColumn *column, uint32_t place, double value, char *text, bool is_latency)
{
    bool empty = column->values ? isnan(column->values[place]) : !column->texts[place];
    if (!empty) {
        double old = column->values ? column->values[place] : amount_of(NAN, column->texts[place]);
        double new = amount_of(value, text);
        bool failed = is_latency && !(old > 0 && new > 0);
        if (!(failed ? new > 0 : new < old)) return;
    }
    if (column->values) column->values[place] = value;
    else column->texts[place] = text;
}

/* Says what became of the values 0 in a column that has latencies, or may have. */
static void note_zeros(Draft *draft, const DraftColumn *from, const LinkColumn *column, const Place *places)
{
    guint used = 0, ignored = 0;
    for (guint i = 0; i < draft->links.count; i++) {
        uint32_t place = places[i].there;
        double value = from->values ? g_array_index(from->values, double, i) : amount_of(NAN, text_at(from, i));
        if (place == UINT32_MAX || !(value <= 0)) continue;
        double kept = column->values ? column->values[place] : amount_of(NAN, column->texts[place]);
        used += kept == 0;
        ignored += kept > 0;
    }
    if (ignored)
        draft_note(draft, "column '%s': %u value%s of 0 or less ignored as failed measurements, because the same link "
                   "has a positive one", from->name, ignored, ignored == 1 ? "" : "s");
    if (used)
        draft_note(draft, "column '%s': %u value%s of 0 kept; if 0 marks a failed measurement, remove these links",
                   from->name, used, used == 1 ? "" : "s");
}

/* Creates a column with a value for each of the `count` directed links of the graph.  If the file contains only one
 * direction of a link, its value applies to both directions. */
static LinkColumn *make_column(const Draft *draft, const DraftColumn *from, uint32_t count, const Place *places,
                               const guint8 *listed, bool is_latency)
{
    LinkColumn *column = g_new0(LinkColumn, 1);
    column->name = g_strdup(from->name);
    if (from->values) column->values = g_new(double, (gsize)count + 1);
    else column->texts = g_new0(char *, (gsize)count + 1);
    for (uint32_t i = 0; column->values && i < count; i++) column->values[i] = NAN;
    for (guint i = 0; i < draft->links.count; i++) {
        if (places[i].there == UINT32_MAX) continue;
        double value = from->values ? g_array_index(from->values, double, i) : NAN;
        char *text = text_at(from, i);
        keep(column, places[i].there, value, text, is_latency);
        bool two_way = draft_way_of(draft, i) == WAY_BOTH && (!draft->directed || listed[places[i].back] & ONE_WAY);
        if (two_way || !listed[places[i].back])
            keep(column, places[i].back, value, text, is_latency);
    }
    return column;
}

static void note_repeated_names(Draft *draft, char **names)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) repeated = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < draft->ids->len; i++)
        if (!g_hash_table_add(seen, names[i])) g_hash_table_add(repeated, names[i]);
    guint count = g_hash_table_size(repeated);
    if (count)
        draft_note(draft, "%u name%s used by several nodes; only the node numbers are unique", count,
                   count == 1 ? " is" : "s are");
}

/* Returns the name of each node: its label, else its name in the draft, else its id.  Returns NULL if the file has no
 * names and the ids are the node numbers. */
static char **make_names(Draft *draft)
{
    const DraftColumn *labels = find(draft, "label|name");
    const uint64_t *ids = (const uint64_t *)draft->ids->data;
    guint nodes = draft->ids->len;
    bool named = labels || draft->names->len, needed = named;
    for (guint i = 0; i < nodes && !needed; i++) needed = ids[i] != i;
    if (!needed) return NULL;
    char **names = g_new(char *, nodes);
    for (guint i = 0; i < nodes; i++) {
        const char *name = text_at(labels, i);
        if (!name && i < draft->names->len) name = draft->names->pdata[i];
        names[i] = name ? g_strdup(name) : g_strdup_printf("%" G_GUINT64_FORMAT, ids[i]);
    }
    g_autofree char *cases = draft->typed ? names_doubt_note(names, nodes) : NULL;
    if (cases) draft_note(draft, "%s", cases);
    else if (named && !draft->typed) note_repeated_names(draft, names);
    return names;
}

/* Returns the ids of the nodes if some differ from their names; else NULL. */
static GPtrArray *make_ids(const Draft *draft, char *const *names)
{
    g_autoptr(GPtrArray) ids = g_ptr_array_new_with_free_func(g_free);
    bool labelled = find(draft, "label|name") || (draft->names->len && !g_hash_table_size(draft->by_name));
    bool differ = false;
    for (NodeId v = 0; labelled && v < draft->ids->len; v++) {
        g_ptr_array_add(ids, draft_id_text(draft, v));
        differ = differ || strcmp(ids->pdata[v], names[v]) != 0;
    }
    return differ ? g_steal_pointer(&ids) : NULL;
}

static void note_count(Draft *draft, uint64_t count, const char *what, const char *became)
{
    if (count) draft_note(draft, "%" G_GUINT64_FORMAT " %s%s %s", count, what, count == 1 ? "" : "s", became);
}

/* Adds a note for the user if a link from a node to itself has a latency.  Files for the simulator Shadow use
 * such links for the latency within a node. */
static void note_inner_latency(Draft *draft)
{
    const DraftColumn *column = draft_column_named(draft->columns, "latency");
    for (guint i = 0; column && column->texts && i < column->texts->len; i++) {
        if (draft->links.a[i] != draft->links.b[i] || !column->texts->pdata[i]) continue;
        draft_note(draft, "latencies within a node are not used, for example %s in node %u",
                   (char *)column->texts->pdata[i], draft->links.a[i]);
        return;
    }
}

static void take_places(Draft *draft, Topology *topology)
{
    uint32_t unknown = 0, nodes = draft->x->len;
    topology->x = g_memdup2(draft->x->data, nodes * sizeof(double));
    topology->y = g_memdup2(draft->y->data, nodes * sizeof(double));
    topology->geographic = draft->geographic;
    for (NodeId v = 0; v < nodes; v++) unknown += isnan(topology->x[v]) || isnan(topology->y[v]);
    if (unknown) draft_note(draft, "%u of %u nodes %s no coordinates", unknown, nodes, unknown == 1 ? "has" : "have");
}

Topology *draft_finish(Draft *draft)
{
    const Edges *links = &draft->links;
    const char *wrong = !draft->ids->len ? "no nodes found; use a file with at least one node"
                      : links->count > LINKS_MOST ? "more than 2147483647 links" : NULL;
    if (wrong) return text_fault(draft->text, SIM_ERROR_TOPOLOGY, draft->error, "%s", wrong), NULL;
    if (!draft->x->len) find_coordinates(draft);
    Topology *topology = topology_new(draft->ids->len, graph_new(draft->ids->len, links->a, links->b, links->count));
    uint32_t count = topology->graph->first[topology->nodes];
    g_autofree guint8 *listed = g_new0(guint8, count);
    g_autofree Place *places = g_new(Place, links->count);
    topology->found = find_links(draft, topology->graph, places, listed);
    uint64_t most = CELLS_MOST / ((uint64_t)count + 1) + 1;
    if (draft->columns->len > most)
        draft_note(draft, "only the first %" G_GUINT64_FORMAT " of %u columns fit into memory; remove unused columns",
                   most, draft->columns->len);
    for (guint i = 0; i < draft->columns->len && i < most; i++) {
        convert_column(draft->columns->pdata[i], (guint)links->count);
        const DraftColumn *from = draft->columns->pdata[i];
        bool is_latency = title_rank_latency(from->name) > 0 &&
                          (title_says(from->name, "latency|delay|rtt|ping") || title_unit(from->name, UNIT_TIME));
        LinkColumn *column = make_column(draft, from, count, places, listed, is_latency);
        if (is_latency || title_rank_latency(from->name) >= TITLE_LATENCY ||
            (topology->found.parallel && title_says(from->name, "value|time|duration|avg|mean")))
            note_zeros(draft, from, column, places);
        /* The first column with texts owns the texts of all columns. */
        if (column->texts) column->owner = g_steal_pointer(&draft->strings);
        g_ptr_array_add(topology->columns, column);
    }
    if (topology->found.loops) note_inner_latency(draft);
    note_count(draft, topology->found.loops, "link", "from a node to itself removed");
    note_count(draft, topology->found.parallel, "parallel link", "merged; the lowest values are used");
    note_count(draft, topology->found.opposite, "link", "listed in both directions; each direction has its own values");
    topology->against = draft_against(draft, topology->graph);
    topology->names = make_names(draft);
    topology->ids = make_ids(draft, topology->names);
    if (draft->x->len) take_places(draft, topology);
    g_string_append(topology->notes, draft->notes->str);
    return topology;
}
