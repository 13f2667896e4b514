/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads GraphML files, also those of NetworkX, igraph, yEd and the Topology Zoo.
 *
 * Source: U. Brandes, M. Eiglsperger, I. Herman, M. Himsolt, M. S. Marshall, "GraphML progress report", Graph Drawing
 * 2001 (http://graphml.graphdrawing.org). */
#include <string.h>

#include "core/each.h"
#include "core/excerpt.h"
#include "core/xml.h"
#include "graph/format/draft.h"

#define NAMESPACE "http://graphml.graphdrawing.org/xmlns"

enum { DEPTH_MOST = 64 };

/* A <key> element: the declaration of an attribute. */
typedef struct {
    const char *name, *type, *fallback;
    bool node, edge;
} Key;

typedef struct {
    Draft *draft;
    GHashTable *keys[2];            /* map the id of a key to its Key; [0]: keys for edges and others, [1]: for nodes */
    GPtrArray *all;                 /* array of Key * */
    GHashTable *linked;             /* set of the ids that are the source or target of an edge */
    unsigned groups;                /* number of nodes that contain a graph */
    GPtrArray *defaults;            /* array of Key *: the keys with a default value */
    unsigned unknown;               /* number of values whose key is not declared */
    LinkWay way;                    /* the default of the graph that is being read */
} Reader;

static bool read_key(Reader *reader, const XmlElement *element)
{
    /* "integer" is not in the standard, but the Topology Zoo uses it.  Values of other types are read as texts. */
    static const char *const types[] = { "boolean", "int", "integer", "long", "float", "double", NULL };
    const char *id = xml_attribute(element, "id"), *name = xml_attribute(element, "attr.name");
    const char *of = xml_attribute(element, "for"), *type = xml_attribute(element, "attr.type");
    const XmlElement *fallback = xml_child(element, "default");
    bool all = !of || strcmp(of, "all") == 0;
    reader->draft->text->line = element->line;
    if (!id) return draft_fault(reader->draft, "a key without an id");
    Key *key = g_new(Key, 1);
    *key = (Key){ name ? name : id, type && g_strv_contains(types, type) ? type : "string",
                  fallback ? fallback->text : NULL, all || strcmp(of, "node") == 0, all || strcmp(of, "edge") == 0 };
    g_ptr_array_add(reader->all, key);
    if (fallback) g_ptr_array_add(reader->defaults, key);
    /* Gephi uses one id for a key of nodes and for a key of edges. */
    for (int node = 0; node < 2; node++) {
        const Key *known = g_hash_table_lookup(reader->keys[node], id);
        bool own = node ? key->node : key->edge, taken = known && (node ? known->node : known->edge);
        if (own && taken && strcmp(known->name, key->name) != 0)
            return draft_fault(reader->draft, "repeated key '%s'; give each key its own id", id);
        if (!taken) g_hash_table_insert(reader->keys[node], (gpointer)id, key);
    }
    return true;
}

static bool is_valid(const Key *key, const char *value)
{
    static const char *const words[] = {
        "NaN", "nan", "INF", "-INF", "inf", "-inf", "Inf", "-Inf", "Infinity", "-Infinity", NULL
    };
    static const char *const booleans[] = { "true", "false", "True", "False", "TRUE", "FALSE", "1", "0", NULL };
    double number;
    if (!*value || strcmp(key->type, "string") == 0) return true;
    if (strcmp(key->type, "boolean") == 0) return g_strv_contains(booleans, value);
    return text_is_number(value, &number) || g_strv_contains(words, value);
}

/* Reads labels and coordinates that the program yEd wrote.  They are in elements a few levels below <data>. */
static void read_yed(const Reader *reader, const XmlElement *first, bool node, unsigned depth)
{
    for (const XmlElement *e = first; e && depth < 4; e = e->next) {
        const char *x = xml_attribute(e, "x"), *y = xml_attribute(e, "y");
        bool label = strcmp(e->name, node ? "NodeLabel" : "EdgeLabel") == 0;
        if (label && *e->text) draft_text(reader->draft, node, "label", e->text);
        if (node && strcmp(e->name, "Geometry") == 0 && x && y)
            draft_text(reader->draft, true, "x", x), draft_text(reader->draft, true, "y", y);
        if (!label) read_yed(reader, e->first, node, depth + 1);
    }
}

static bool read_data(Reader *reader, const XmlElement *item, bool node)
{
    Draft *draft = reader->draft;
    for (const XmlElement *data = xml_child(item, "data"); data; data = xml_named(data->next, "data")) {
        const char *id = xml_attribute(data, "key");
        draft->text->line = data->line;
        if (!id) return draft_fault(draft, "data without a key");
        const Key *key = g_hash_table_lookup(reader->keys[node], id);
        if (!key) {
            reader->unknown++;
            continue;
        }
        if (node ? !key->node : !key->edge)
            return draft_fault(draft, "key '%s' is not declared for %s; use for=\"all\"", id, node ? "nodes" : "edges");
        if (!is_valid(key, data->text))
            return draft_fault(draft, "value '%.*s' of '%s' is not of the type %s", EXCERPT(data->text, 40),
                               key->name, key->type);
        if (data->first) read_yed(reader, data->first, node, 0);
        else draft_text(draft, node, key->name, data->text);
    }
    FOR_POINTERS (const Key, key, reader->defaults)
        if (node ? key->node : key->edge) draft_text(draft, node, key->name, key->fallback);
    return true;
}

typedef bool (*Visit)(Reader *reader, const XmlElement *element);

/* Calls `visit` for each element with this name in a graph, and in the graphs within its nodes. */
static bool walk(Reader *reader, const XmlElement *graph, const char *name, Visit visit)
{
    const char *declared = xml_attribute(graph, "edgedefault");
    LinkWay way = declared ? link_way_of_mark("type", declared) : reader->way;
    for (const XmlElement *e = graph->first; e; e = e->next) {
        reader->way = way;
        const XmlElement *inner = strcmp(e->name, "node") == 0 ? xml_child(e, "graph") : NULL;
        reader->draft->text->line = e->line;
        if ((strcmp(e->name, name) == 0 && !visit(reader, e)) ||
            (inner && !walk(reader, inner, name, visit)))
            return false;
    }
    reader->way = way;
    return true;
}

static bool refuse_hyperedge(Reader *reader, const XmlElement *edge)
{
    return draft_fault(reader->draft, "hyperedges are not supported; use edges with a source and a target");
}

static bool note_ends(Reader *reader, const XmlElement *edge)
{
    const char *from = xml_attribute(edge, "source"), *to = xml_attribute(edge, "target");
    if (from && to) g_hash_table_add(reader->linked, (gpointer)from), g_hash_table_add(reader->linked, (gpointer)to);
    return true;
}

static bool count_group(Reader *reader, const XmlElement *node)
{
    reader->groups += xml_child(node, "graph") != NULL;
    return true;
}

/* A node that contains a graph is a group, as in yEd.  It counts as a node only if it has links. */
static bool read_node(Reader *reader, const XmlElement *node)
{
    const char *id = xml_attribute(node, "id");
    if (id && xml_child(node, "graph") && !g_hash_table_contains(reader->linked, id)) return true;
    return draft_named_node(reader->draft, id) && read_data(reader, node, true);
}

static bool read_edge(Reader *reader, const XmlElement *edge)
{
    LinkWay way = link_way_of_mark("directed", xml_attribute(edge, "directed"));
    if (way == WAY_OF_FILE) way = reader->way;
    if (way == WAY_OF_FILE) way = reader->draft->follows_arrows ? WAY_FORWARD : WAY_BOTH;
    reader->draft->directed |= way == WAY_FORWARD;
    draft_link_way(reader->draft, reader->draft->links.count, way);
    return draft_named_link(reader->draft, xml_attribute(edge, "source"), xml_attribute(edge, "target")) &&
           read_data(reader, edge, false);
}

static bool read_graph(Reader *reader, const XmlElement *graph)
{
    reader->draft->directed = g_strcmp0(xml_attribute(graph, "edgedefault"), "directed") == 0;
    if (!walk(reader, graph, "hyperedge", refuse_hyperedge) || !walk(reader, graph, "node", count_group) ||
        (reader->groups && !walk(reader, graph, "edge", note_ends))) return false;
    if (reader->groups)
        draft_note(reader->draft, "%u group%s dissolved; a group is a node only if it has links", reader->groups,
                   reader->groups == 1 ? "" : "s");
    return walk(reader, graph, "node", read_node) && walk(reader, graph, "edge", read_edge);
}

bool format_graphml(Draft *draft)
{
    static const XmlNesting nesting = { "graph", "node", "graph", DEPTH_MOST,
                                        "more than 64 nested graphs; export a graph without groups" };
    g_auto(Xml) xml = { 0 };
    if (!xml_parse(&xml, draft->text, &nesting, draft->error)) return false;
    g_autoptr(GHashTable) of_edges = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) of_nodes = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) linked = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GPtrArray) all = g_ptr_array_new_with_free_func(g_free), defaults = g_ptr_array_new();
    Reader reader = {
        .draft = draft, .keys = { of_edges, of_nodes }, .all = all, .linked = linked, .defaults = defaults
    };
    const XmlElement *root = xml.root, *graph = xml_child(root, "graph");
    const char *space = xml_attribute(root, "xmlns");
    unsigned graphs = 0, integers = 0;
    draft->text->line = root->line;
    if (strcmp(root->name, "graphml") != 0)
        return draft_fault(draft, "<%s> instead of <graphml>; use a GraphML file", root->name);
    if (space && !strstr(space, "//graphml.graphdrawing.org/"))
        return draft_fault(draft, "unknown namespace '%s'; use " NAMESPACE, space);
    for (const XmlElement *e = xml_child(root, "key"); e; e = xml_named(e->next, "key")) {
        if (!read_key(&reader, e)) return false;
        integers += g_strcmp0(xml_attribute(e, "attr.type"), "integer") == 0;
    }
    draft->text->line = root->line;
    if (!graph) return draft_fault(draft, "no <graph> found");
    if (!read_graph(&reader, graph)) return false;
    for (const XmlElement *e = graph; e; e = xml_named(e->next, "graph")) graphs++;
    if (graphs > 1) draft_note(draft, "%u graphs in the file; only the first is used", graphs);
    if (integers)
        draft_note(draft, "%u key%s the type 'integer', which is not in the standard; read as int", integers,
                   integers == 1 ? " has" : "s have");
    if (reader.unknown)
        draft_note(draft, "ignored %u value%s without a declared key", reader.unknown, reader.unknown == 1 ? "" : "s");
    return true;
}
