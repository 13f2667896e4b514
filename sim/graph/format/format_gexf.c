/* SPDX-License-Identifier: GPL-3.0-or-later */
/* GEXF 1.1 to 1.3, as written by Gephi and NetworkX (https://gexf.net). */
#include <string.h>

#include "core/xml.h"
#include "graph/format/draft.h"

/* Returns a table that maps the id of each attribute of the nodes, or of the edges, to its title.  The file declares
 * them in <attributes class="node|edge">, as elements <attribute id="0" title="latency" type="double"/>. */
static GHashTable *read_titles(const XmlElement *graph, bool node)
{
    GHashTable *titles = g_hash_table_new(g_str_hash, g_str_equal);
    for (const XmlElement *list = xml_child(graph, "attributes"); list; list = xml_named(list->next, "attributes")) {
        if (node == (g_strcmp0(xml_attribute(list, "class"), "edge") == 0)) continue;
        for (const XmlElement *e = xml_child(list, "attribute"); e; e = xml_named(e->next, "attribute")) {
            const char *id = xml_attribute(e, "id"), *title = xml_attribute(e, "title");
            if (id && title) g_hash_table_insert(titles, (gpointer)id, (gpointer)title);
        }
    }
    return titles;
}

static void read_values(Draft *draft, GHashTable *titles, const XmlElement *item, bool node)
{
    const XmlElement *place = xml_child(item, "position"), *values = xml_child(item, "attvalues");
    for (const XmlElement *e = xml_child(values, "attvalue"); e; e = xml_named(e->next, "attvalue")) {
        const char *id = xml_attribute(e, "for");
        if (!id) id = xml_attribute(e, "id");                       /* GEXF 1.0 has `id` instead of `for` */
        if (id) draft_text(draft, node, g_hash_table_lookup(titles, id), xml_attribute(e, "value"));
    }
    draft_text(draft, node, "label", xml_attribute(item, "label"));
    if (!node) draft_text(draft, node, "weight", xml_attribute(item, "weight"));
    if (place) draft_text(draft, node, "x", xml_attribute(place, "x"));
    if (place) draft_text(draft, node, "y", xml_attribute(place, "y"));
}

bool format_gexf(Draft *draft)
{
    g_auto(Xml) xml = { 0 };
    if (!xml_parse(&xml, draft->text, draft->error)) return false;
    const XmlElement *graph = strcmp(xml.root->name, "gexf") == 0 ? xml_child(xml.root, "graph") : NULL;
    draft->text->line = xml.root->line;
    if (!graph) return draft_fault(draft, "no <gexf> with a <graph> found; use a GEXF file");
    draft->directed = g_strcmp0(xml_attribute(graph, "defaultedgetype"), "directed") == 0;
    g_autoptr(GHashTable) of_nodes = read_titles(graph, true), of_edges = read_titles(graph, false);
    for (const XmlElement *e = xml_child(xml_child(graph, "nodes"), "node"); e; e = xml_named(e->next, "node")) {
        draft->text->line = e->line;
        if (xml_child(e, "nodes"))
            return draft_fault(draft, "nodes within a node are not supported; export a flat graph");
        if (!draft_named_node(draft, xml_attribute(e, "id"))) return false;
        read_values(draft, of_nodes, e, true);
    }
    for (const XmlElement *e = xml_child(xml_child(graph, "edges"), "edge"); e; e = xml_named(e->next, "edge")) {
        draft->text->line = e->line;
        if (!draft_named_link(draft, xml_attribute(e, "source"), xml_attribute(e, "target"))) return false;
        read_values(draft, of_edges, e, false);
    }
    return true;
}
