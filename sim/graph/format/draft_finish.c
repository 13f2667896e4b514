/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Converts a draft (the graph as it was read from a file) to a topology: a simple undirected graph and its attributes.
 * An attribute of links has one value for each direction of a link. */
#include <math.h>
#include <string.h>

#include "graph/edges.h"
#include "graph/format/draft.h"

#define LINKS_MOST (((uint64_t)1 << 31) - 1)
#define CELLS_MOST ((uint64_t)1 << 28)          /* maximum number of values in all columns; they take 2 GB */

static Graph *make_graph(const Draft *draft)
{
    Edges edges = { 0 };
    edges_reserve(&edges, draft->links->len);
    for (guint i = 0; i < draft->links->len; i++) {
        const DraftLink *link = &g_array_index(draft->links, DraftLink, i);
        edges_add(&edges, link->a, link->b);
    }
    return edges_graph(&edges, draft->ids->len);
}

/* The indices in graph->links of the two directions of a link.  Both are UINT32_MAX for a link from a node to itself,
 * because the graph does not contain such links. */
typedef struct { uint32_t there, back; } Place;

/* Sets places[i] to the position of link i of the draft in the graph.  Sets listed[k] to true if the file contains
 * graph->links[k].  Returns how many links were removed or merged. */
static LinksFound find_links(const Draft *draft, const Graph *graph, Place *places, bool *listed)
{
    LinksFound found = { .links = draft->links->len };
    for (guint i = 0; i < draft->links->len; i++) {
        const DraftLink *link = &g_array_index(draft->links, DraftLink, i);
        places[i] = (Place){ graph_find(graph, link->a, link->b), graph_find(graph, link->b, link->a) };
        if (link->a == link->b) {
            found.loops++;
            continue;
        }
        if (listed[places[i].there]) found.parallel++;
        else if (listed[places[i].back]) found.opposite++;
        listed[places[i].there] = true;
        if (!draft->directed) listed[places[i].back] = true;
    }
    return found;
}

/* Stores a value for one direction of a link.  If there are several values, keeps the lowest number, the shortest
 * duration or the first text. */
static void keep(LinkColumn *column, uint32_t place, double value, char *text)
{
    SimTime old, new;
    if (column->values) {
        if (isnan(column->values[place]) || value < column->values[place]) column->values[place] = value;
        return;
    }
    char **slot = &column->texts[place];
    if (!*slot || (text && parse_duration(*slot, &old, NULL) && parse_duration(text, &new, NULL) && new < old))
        *slot = text;
}

/* Creates a column with a value for each of the `count` directed links of the graph.  If the file contains only one
 * direction of a link, its value applies to both directions. */
static LinkColumn *make_column(const Draft *draft, const DraftColumn *from, uint32_t count, const Place *places,
                               const bool *listed)
{
    LinkColumn *column = g_new0(LinkColumn, 1);
    column->name = g_strdup(from->name);
    if (from->values) column->values = g_new(double, (gsize)count + 1);
    else column->texts = g_new0(char *, (gsize)count + 1);
    for (uint32_t i = 0; column->values && i < count; i++) column->values[i] = NAN;
    for (guint i = 0; i < draft->links->len; i++) {
        if (places[i].there == UINT32_MAX) continue;
        double value = from->values ? g_array_index(from->values, double, i) : NAN;
        char *text = from->texts && i < from->texts->len ? from->texts->pdata[i] : NULL;
        if (text && !*text) text = NULL;
        keep(column, places[i].there, value, text);
        if (!draft->directed || !listed[places[i].back]) keep(column, places[i].back, value, text);
    }
    return column;
}

static char **take_names(Draft *draft)
{
    guint nodes = draft->ids->len;
    bool needed = draft->names->len > 0;
    for (guint i = 0; i < nodes && !needed; i++) needed = g_array_index(draft->ids, uint64_t, i) != i;
    if (!needed) return NULL;
    g_ptr_array_set_size(draft->names, (gint)nodes);
    char **names = g_new(char *, nodes);
    for (guint i = 0; i < nodes; i++) {
        char *name = g_steal_pointer(&draft->names->pdata[i]);
        names[i] = name ? name : g_strdup_printf("%" G_GUINT64_FORMAT, g_array_index(draft->ids, uint64_t, i));
    }
    return names;
}

static void note_names(Draft *draft, char **names)
{
    /* If the file has no names, the ids are used as names.  They are unique, so no note is needed. */
    if (!draft->names->len) return;
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    uint32_t repeated = 0;
    for (guint i = 0; i < draft->ids->len; i++) {
        guint times = GPOINTER_TO_UINT(g_hash_table_lookup(seen, names[i])) + 1;
        repeated += times == 2;
        g_hash_table_insert(seen, names[i], GUINT_TO_POINTER(times));
    }
    if (repeated)
        draft_note(draft, "%u name%s used by several nodes; only the node numbers are unique", repeated,
                   repeated == 1 ? " is" : "s are");
}

static void note_count(Draft *draft, uint64_t count, const char *what, const char *became)
{
    if (count)
        draft_note(draft, "%" G_GUINT64_FORMAT " %s%s %s", count, what, count == 1 ? "" : "s", became);
}

/* Adds a note for the user if a link from a node to itself has a latency.  Files for the simulator Shadow use
 * such links for the latency within a node. */
static void note_inner_latency(Draft *draft)
{
    for (guint c = 0; c < draft->columns->len; c++) {
        const DraftColumn *column = draft->columns->pdata[c];
        if (strcmp(column->name, "latency") != 0 || !column->texts) continue;
        for (guint i = 0; i < column->texts->len; i++) {
            const DraftLink *link = &g_array_index(draft->links, DraftLink, i);
            if (link->a != link->b || !column->texts->pdata[i]) continue;
            draft_note(draft, "latencies within a node are not used, for example %s in node %u",
                       (char *)column->texts->pdata[i], link->a);
            return;
        }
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
    const char *wrong = !draft->ids->len ? "no nodes found; use a file with at least one node"
                      : draft->links->len > LINKS_MOST ? "more than 2147483647 links" : NULL;
    if (wrong) return text_fault(draft->text, SIM_ERROR_TOPOLOGY, draft->error, "%s", wrong), NULL;
    draft_interpret(draft);
    Topology *topology = topology_new(draft->ids->len, make_graph(draft));
    uint32_t count = topology->graph->first[topology->nodes];
    g_autofree bool *listed = g_new0(bool, count);
    g_autofree Place *places = g_new(Place, draft->links->len);
    topology->found = find_links(draft, topology->graph, places, listed);
    uint64_t most = CELLS_MOST / ((uint64_t)count + 1) + 1;
    if (draft->columns->len > most)
        draft_note(draft, "only the first %" G_GUINT64_FORMAT " of %u columns fit into memory; remove unused columns",
                   most, draft->columns->len);
    for (guint i = 0; i < draft->columns->len && i < most; i++) {
        LinkColumn *column = make_column(draft, draft->columns->pdata[i], count, places, listed);
        /* The first column with texts owns the texts of all columns. */
        if (column->texts) column->owner = g_steal_pointer(&draft->strings);
        g_ptr_array_add(topology->columns, column);
    }
    topology->names = take_names(draft);
    if (topology->found.loops) note_inner_latency(draft);
    note_count(draft, topology->found.loops, "link", "from a node to itself removed");
    note_count(draft, topology->found.parallel, "parallel link", "merged; the lowest values are used");
    note_count(draft, topology->found.opposite, "link", "listed in both directions; each direction has its own values");
    note_names(draft, topology->names);
    if (draft->x->len) take_places(draft, topology);
    g_string_append(topology->notes, draft->notes->str);
    return topology;
}
