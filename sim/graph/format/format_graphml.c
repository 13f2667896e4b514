/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads GraphML files, also those of NetworkX, igraph, yEd and the Topology Zoo.
 *
 * Source: U. Brandes, M. Eiglsperger, I. Herman, M. Himsolt, M. S. Marshall, "GraphML progress report", Graph Drawing
 * 2001 (http://graphml.graphdrawing.org). */
#include <string.h>

#include "core/xml.h"
#include "graph/format/draft.h"

#define NAMESPACE "http://graphml.graphdrawing.org/xmlns"

typedef enum { TYPE_NUMBER, TYPE_BOOLEAN, TYPE_STRING } Type;

/* A <key> element: the declaration of an attribute. */
typedef struct {
    const char *name, *type_name, *fallback;
    Type type;
    bool node, edge;
} Key;

typedef struct {
    Draft *draft;
    GHashTable *keys;               /* maps the id of a key to its Key */
    GPtrArray *defaults;            /* array of Key *: the keys with a default value */
    unsigned unknown;               /* number of values whose key is not declared */
    GError **error;
} Reader;

static bool fault(const Reader *reader, const XmlElement *element, const char *format, ...) G_GNUC_PRINTF(3, 4);

static bool fault(const Reader *reader, const XmlElement *element, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_autofree char *what = g_strdup_vprintf(format, args);
    va_end(args);
    reader->draft->text->line = element->line;
    return text_fault(reader->draft->text, SIM_ERROR_SYNTAX, reader->error, "%s", what);
}

/* Sets *type; false if the name is unknown.  "integer" is not in the standard, but the Topology Zoo uses it. */
static bool find_type(const char *name, Type *type)
{
    static const char *const numbers[] = { "int", "integer", "long", "float", "double", NULL };
    *type = !name || strcmp(name, "string") == 0 ? TYPE_STRING
          : strcmp(name, "boolean") == 0 ? TYPE_BOOLEAN : TYPE_NUMBER;
    return *type != TYPE_NUMBER || g_strv_contains(numbers, name);
}

static bool read_key(Reader *reader, const XmlElement *element)
{
    const char *id = xml_attribute(element, "id"), *name = xml_attribute(element, "attr.name");
    const char *of = xml_attribute(element, "for"), *type = xml_attribute(element, "attr.type");
    const XmlElement *fallback = xml_child(element, "default");
    bool all = !of || strcmp(of, "all") == 0;
    if (!id) return fault(reader, element, "a key without an id");
    if (g_hash_table_contains(reader->keys, id)) return fault(reader, element, "repeated key '%s'", id);
    Key *key = g_new(Key, 1);
    *key = (Key){ name ? name : id, type ? type : "string", fallback ? fallback->text : NULL, TYPE_STRING,
                  all || strcmp(of, "node") == 0, all || strcmp(of, "edge") == 0 };
    g_hash_table_insert(reader->keys, (gpointer)id, key);
    if (fallback) g_ptr_array_add(reader->defaults, key);
    if (find_type(type, &key->type)) return true;
    return fault(reader, element, "unknown attr.type '%s'; use boolean, int, long, float, double or string", type);
}

static bool is_valid(const Key *key, const char *value)
{
    static const char *const words[] = { "NaN", "nan", "INF", "-INF", "inf", "-inf", NULL };
    static const char *const booleans[] = { "true", "false", "True", "False", "1", "0", NULL };
    double number;
    if (!*value || key->type == TYPE_STRING) return true;
    if (key->type == TYPE_BOOLEAN) return g_strv_contains(booleans, value);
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
    for (const XmlElement *data = xml_child(item, "data"); data; data = xml_named(data->next, "data")) {
        const char *id = xml_attribute(data, "key");
        if (!id) return fault(reader, data, "data without a key");
        const Key *key = g_hash_table_lookup(reader->keys, id);
        if (!key) {
            reader->unknown++;
            continue;
        }
        if (node ? !key->node : !key->edge)
            return fault(reader, data, "key '%s' is not declared for %s; use for=\"all\"", id,
                         node ? "nodes" : "edges");
        if (!is_valid(key, data->text))
            return fault(reader, data, "value '%.40s' of '%s' is not of the type %s", data->text, key->name,
                         key->type_name);
        if (data->first) read_yed(reader, data->first, node, 0);
        else draft_text(reader->draft, node, key->name, data->text);
    }
    for (guint i = 0; i < reader->defaults->len; i++) {
        const Key *key = reader->defaults->pdata[i];
        if (node ? key->node : key->edge) draft_text(reader->draft, node, key->name, key->fallback);
    }
    return true;
}

static bool read_node(Reader *reader, const XmlElement *node)
{
    const char *id = xml_attribute(node, "id");
    const XmlElement *inner = xml_child(node, "graph");
    if (!id) return fault(reader, node, "a node without an id");
    if (inner) return fault(reader, inner, "a graph within a node is not supported; export a graph without groups");
    reader->draft->text->line = node->line;
    return draft_named_node(reader->draft, id, reader->error) && read_data(reader, node, true);
}

static bool read_edge(Reader *reader, const XmlElement *edge)
{
    const char *from = xml_attribute(edge, "source"), *to = xml_attribute(edge, "target");
    const char *directed = xml_attribute(edge, "directed");
    if (directed && (strcmp(directed, "true") == 0) != reader->draft->directed)
        return fault(reader, edge,
                     "directed='%s' differs from the edgedefault of the graph; use the same for all edges", directed);
    reader->draft->text->line = edge->line;
    return draft_named_link(reader->draft, from, to, reader->error) && read_data(reader, edge, false);
}

static bool read_graph(Reader *reader, const XmlElement *graph)
{
    const char *edges = xml_attribute(graph, "edgedefault");
    const XmlElement *hyperedge = xml_child(graph, "hyperedge");
    if (!edges || (strcmp(edges, "directed") != 0 && strcmp(edges, "undirected") != 0))
        return fault(reader, graph, "edgedefault missing; use directed or undirected");
    if (hyperedge)
        return fault(reader, hyperedge, "hyperedges are not supported; use edges with a source and a target");
    reader->draft->directed = strcmp(edges, "directed") == 0;
    for (const XmlElement *e = xml_child(graph, "node"); e; e = xml_named(e->next, "node"))
        if (!read_node(reader, e)) return false;
    for (const XmlElement *e = xml_child(graph, "edge"); e; e = xml_named(e->next, "edge"))
        if (!read_edge(reader, e)) return false;
    return true;
}

static bool read_file(Reader *reader, const XmlElement *root)
{
    const char *space = xml_attribute(root, "xmlns");
    const XmlElement *graph = xml_child(root, "graph");
    unsigned graphs = 0, integers = 0;
    if (strcmp(root->name, "graphml") != 0)
        return fault(reader, root, "<%s> instead of <graphml>; use a GraphML file", root->name);
    if (space && strcmp(space, NAMESPACE) != 0)
        return fault(reader, root, "unknown namespace '%s'; use " NAMESPACE, space);
    for (const XmlElement *e = xml_child(root, "key"); e; e = xml_named(e->next, "key")) {
        if (!read_key(reader, e)) return false;
        integers += g_strcmp0(xml_attribute(e, "attr.type"), "integer") == 0;
    }
    if (!graph) return fault(reader, root, "no <graph> found");
    if (!read_graph(reader, graph)) return false;
    for (const XmlElement *e = graph; e; e = xml_named(e->next, "graph")) graphs++;
    if (graphs > 1) draft_note(reader->draft, "%u graphs in the file; only the first is used", graphs);
    if (integers)
        draft_note(reader->draft, "%u key%s the type 'integer', which is not in the standard; read as int", integers,
                             integers == 1 ? " has" : "s have");
    if (reader->unknown) draft_note(reader->draft, "ignored %u value%s without a declared key", reader->unknown,
                                    reader->unknown == 1 ? "" : "s");
    return true;
}

bool format_graphml(Text *text, Draft *draft, GError **error)
{
    Xml xml;
    bool ok = xml_parse(&xml, text, error);
    if (ok) {
        g_autoptr(GHashTable) keys = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, g_free);
        g_autoptr(GPtrArray) defaults = g_ptr_array_new();
        Reader reader = { .draft = draft, .keys = keys, .defaults = defaults, .error = error };
        ok = read_file(&reader, xml.root);
    }
    xml_clear(&xml);
    return ok;
}
