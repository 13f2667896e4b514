/* SPDX-License-Identifier: GPL-3.0-or-later */
/* GEXF 1.1 to 1.3, as written by Gephi and NetworkX (https://gexf.net). */
#include <string.h>

#include "core/each.h"
#include "core/xml.h"
#include "graph/format/draft.h"

enum { DEPTH_MOST = 64 };

/* The attributes of the nodes, or of the edges.  The file declares them in <attributes class="node|edge">, as elements
 * <attribute id="0" title="latency" type="double"/>. */
typedef struct {
    GHashTable *titles;         /* maps the id of an attribute to its title */
    GPtrArray *defaults;        /* array of const XmlElement *: the attributes that have a <default> */
} Declared;

static Declared read_declared(Owner *owner, const XmlElement *graph, bool node)
{
    Declared declared = { owner_take(owner, g_hash_table_new(g_str_hash, g_str_equal)), owner_pointers(owner) };
    if (!node) g_hash_table_insert(declared.titles, "weight", "weight");
    for (const XmlElement *list = xml_child(graph, "attributes"); list; list = xml_named(list->next, "attributes")) {
        if (node == (g_strcmp0(xml_attribute(list, "class"), "edge") == 0)) continue;
        for (const XmlElement *e = xml_child(list, "attribute"); e; e = xml_named(e->next, "attribute")) {
            const char *id = xml_attribute(e, "id"), *title = xml_attribute(e, "title");
            if (id && title) g_hash_table_insert(declared.titles, (gpointer)id, (gpointer)title);
            if (xml_child(e, "default")) g_ptr_array_add(declared.defaults, (gpointer)e);
        }
    }
    return declared;
}

static void read_values(Draft *draft, const Declared *declared, const XmlElement *item, bool node)
{
    const XmlElement *place = xml_child(item, "position"), *values = xml_child(item, "attvalues");
    for (const XmlElement *e = xml_child(values, "attvalue"); e; e = xml_named(e->next, "attvalue")) {
        const char *id = xml_attribute(e, "for");
        if (!id) id = xml_attribute(e, "id");                       /* GEXF 1.0 has `id` instead of `for` */
        if (id) draft_text(draft, node, g_hash_table_lookup(declared->titles, id), xml_attribute(e, "value"));
    }
    draft_text(draft, node, "label", xml_attribute(item, "label"));
    if (!node) draft_text(draft, node, "weight", xml_attribute(item, "weight"));
    if (place) draft_text(draft, node, "x", xml_attribute(place, "x"));
    if (place) draft_text(draft, node, "y", xml_attribute(place, "y"));
    FOR_POINTERS (const XmlElement, attribute, declared->defaults)
        draft_text(draft, node, xml_attribute(attribute, "title"), xml_child(attribute, "default")->text);
}

/* Reads the nodes in `parent`, and those within them. */
static bool read_nodes(Draft *draft, const Declared *declared, const XmlElement *parent)
{
    for (const XmlElement *list = xml_child(parent, "nodes"); list; list = xml_named(list->next, "nodes"))
        for (const XmlElement *e = xml_child(list, "node"); e; e = xml_named(e->next, "node")) {
            draft->text->line = e->line;
            if (!draft_named_node(draft, xml_attribute(e, "id"))) return false;
            read_values(draft, declared, e, true);
            if (!read_nodes(draft, declared, e)) return false;
        }
    return true;
}

static bool read_edges(Draft *draft, const Declared *declared, const XmlElement *parent, const char *default_type)
{
    for (const XmlElement *list = xml_child(parent, "edges"); list; list = xml_named(list->next, "edges"))
        for (const XmlElement *e = xml_child(list, "edge"); e; e = xml_named(e->next, "edge")) {
            draft->text->line = e->line;
            if (!draft_named_link(draft, xml_attribute(e, "source"), xml_attribute(e, "target"))) return false;
            const char *type = xml_attribute(e, "type");
            bool one_way = g_strcmp0(type ? type : default_type, "directed") == 0;
            draft->directed |= one_way;
            draft_link_way(draft, draft->links.count - 1, one_way ? WAY_FORWARD : WAY_BOTH);
            read_values(draft, declared, e, false);
        }
    for (const XmlElement *list = xml_child(parent, "nodes"); list; list = xml_named(list->next, "nodes"))
        for (const XmlElement *e = xml_child(list, "node"); e; e = xml_named(e->next, "node"))
            if (!read_edges(draft, declared, e, default_type)) return false;
    return true;
}

/* The default weight is 1, and Gephi leaves it out. */
static void add_default_weights(Draft *draft)
{
    const DraftColumn *column = draft_column_named(draft->columns, "weight");
    for (guint i = 0; column && i < draft->links.count; i++)
        if (i >= column->texts->len || !column->texts->pdata[i]) draft_link_text(draft, i, "weight", "1");
}

bool format_gexf(Draft *draft)
{
    static const XmlNesting nesting = { "graph", "nodes", "node", DEPTH_MOST,
                                        "more than 64 nested nodes; export a flat graph" };
    g_auto(Xml) xml = { 0 };
    if (!xml_parse(&xml, draft->text, &nesting, draft->error)) return false;
    const XmlElement *graph = strcmp(xml.root->name, "gexf") == 0 ? xml_child(xml.root, "graph") : NULL;
    draft->text->line = xml.root->line;
    if (!graph) return draft_fault(draft, "no <gexf> with a <graph> found; use a GEXF file");
    const char *default_type = xml_attribute(graph, "defaultedgetype");
    draft->directed = g_strcmp0(default_type, "directed") == 0;
    Declared of_nodes = read_declared(draft->owner, graph, true), of_edges = read_declared(draft->owner, graph, false);
    if (!read_nodes(draft, &of_nodes, graph) || !read_edges(draft, &of_edges, graph, default_type)) return false;
    add_default_weights(draft);
    return true;
}
