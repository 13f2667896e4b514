/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads GraphML files, also those of NetworkX, igraph, yEd and the Topology Zoo.
 *
 * Source: U. Brandes, M. Eiglsperger, I. Herman, M. Himsolt, M. S. Marshall, "GraphML progress report", Graph Drawing
 * 2001 (http://graphml.graphdrawing.org). */
#include <string.h>

#include "core/xml.h"
#include "graph/format/draft.h"

#define NAMESPACE "http://graphml.graphdrawing.org/xmlns"

/* A <key> element: the declaration of an attribute. */
typedef struct {
    const char *name, *type, *fallback;
    bool node, edge;
} Key;

typedef struct {
    Draft *draft;
    GHashTable *keys;               /* maps the id of a key to its Key */
    GPtrArray *defaults;            /* array of Key *: the keys with a default value */
    unsigned unknown;               /* number of values whose key is not declared */
} Reader;

static bool read_key(Reader *reader, const XmlElement *element)
{
    /* "integer" is not in the standard, but the Topology Zoo uses it. */
    static const char *const types[] = { "boolean", "int", "integer", "long", "float", "double", "string", NULL };
    const char *id = xml_attribute(element, "id"), *name = xml_attribute(element, "attr.name");
    const char *of = xml_attribute(element, "for"), *type = xml_attribute(element, "attr.type");
    const XmlElement *fallback = xml_child(element, "default");
    bool all = !of || strcmp(of, "all") == 0;
    reader->draft->text->line = element->line;
    if (!id) return draft_fault(reader->draft, "a key without an id");
    if (g_hash_table_contains(reader->keys, id)) return draft_fault(reader->draft, "repeated key '%s'", id);
    Key *key = g_new(Key, 1);
    *key = (Key){ name ? name : id, type ? type : "string", fallback ? fallback->text : NULL,
                  all || strcmp(of, "node") == 0, all || strcmp(of, "edge") == 0 };
    g_hash_table_insert(reader->keys, (gpointer)id, key);
    if (fallback) g_ptr_array_add(reader->defaults, key);
    if (g_strv_contains(types, key->type)) return true;
    return draft_fault(reader->draft, "unknown attr.type '%s'; use boolean, int, long, float, double or string", type);
}

static bool is_valid(const Key *key, const char *value)
{
    static const char *const words[] = { "NaN", "nan", "INF", "-INF", "inf", "-inf", NULL };
    static const char *const booleans[] = { "true", "false", "True", "False", "1", "0", NULL };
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
        const Key *key = g_hash_table_lookup(reader->keys, id);
        if (!key) {
            reader->unknown++;
            continue;
        }
        if (node ? !key->node : !key->edge)
            return draft_fault(draft, "key '%s' is not declared for %s; use for=\"all\"", id, node ? "nodes" : "edges");
        if (!is_valid(key, data->text))
            return draft_fault(draft, "value '%.40s' of '%s' is not of the type %s", data->text, key->name, key->type);
        if (data->first) read_yed(reader, data->first, node, 0);
        else draft_text(draft, node, key->name, data->text);
    }
    for (guint i = 0; i < reader->defaults->len; i++) {
        const Key *key = reader->defaults->pdata[i];
        if (node ? key->node : key->edge) draft_text(draft, node, key->name, key->fallback);
    }
    return true;
}

static bool read_graph(Reader *reader, const XmlElement *graph)
{
    Draft *draft = reader->draft;
    const char *edges = xml_attribute(graph, "edgedefault");
    const XmlElement *hyperedge = xml_child(graph, "hyperedge");
    draft->text->line = hyperedge ? hyperedge->line : graph->line;
    if (hyperedge) return draft_fault(draft, "hyperedges are not supported; use edges with a source and a target");
    draft->directed = g_strcmp0(edges, "directed") == 0;
    if (!draft->directed && g_strcmp0(edges, "undirected") != 0)
        return draft_fault(draft, "edgedefault missing; use directed or undirected");
    for (const XmlElement *e = xml_child(graph, "node"); e; e = xml_named(e->next, "node")) {
        const XmlElement *inner = xml_child(e, "graph");
        draft->text->line = inner ? inner->line : e->line;
        if (inner) return draft_fault(draft, "a graph within a node is not supported; export a graph without groups");
        if (!draft_named_node(draft, xml_attribute(e, "id")) || !read_data(reader, e, true)) return false;
    }
    for (const XmlElement *e = xml_child(graph, "edge"); e; e = xml_named(e->next, "edge")) {
        const char *from = xml_attribute(e, "source"), *to = xml_attribute(e, "target");
        const char *directed = xml_attribute(e, "directed");
        draft->text->line = e->line;
        if (directed && (strcmp(directed, "true") == 0) != draft->directed)
            return draft_fault(draft, "directed='%s' differs from the edgedefault of the graph; use the same for all "
                               "edges", directed);
        if (!draft_named_link(draft, from, to) || !read_data(reader, e, false)) return false;
    }
    return true;
}

bool format_graphml(Draft *draft)
{
    g_auto(Xml) xml = { 0 };
    if (!xml_parse(&xml, draft->text, draft->error)) return false;
    g_autoptr(GHashTable) keys = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, g_free);
    g_autoptr(GPtrArray) defaults = g_ptr_array_new();
    Reader reader = { .draft = draft, .keys = keys, .defaults = defaults };
    const XmlElement *root = xml.root, *graph = xml_child(root, "graph");
    const char *space = xml_attribute(root, "xmlns");
    unsigned graphs = 0, integers = 0;
    draft->text->line = root->line;
    if (strcmp(root->name, "graphml") != 0)
        return draft_fault(draft, "<%s> instead of <graphml>; use a GraphML file", root->name);
    if (space && strcmp(space, NAMESPACE) != 0)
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
