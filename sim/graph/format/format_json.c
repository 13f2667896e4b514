/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Graphs in JSON:
 *
 *     {"nodes": […], "links": […]}            NetworkX, D3, vis.js, Cytoscape, graphology, Lightning (describegraph)
 *     [{"source": "a", "target": "b"}, …]     a list of links, also as [["a", "b", 5], …]
 *     {"a": ["b", "c"]}                       the neighbors of each node, also as {"a": {"b": {"delay": 5}}}
 *     {"PeerID": "a", "NeighborIDs": ["b"]}   one node per line, as crawlers write it
 */
#include <string.h>

#include "core/table/json.h"
#include "graph/format/draft.h"

#define IDS "id|key|pub_key|nodeid|node_id|ID|Id|PeerID|peer_id|name"
#define NEIGHBORS "NeighborIDs|neighbors|neighbours|Neighbors|peers|connections|adjacent"

static const struct { const char *from, *to; } ends[] = {
    { "source", "target" }, { "from", "to" }, { "node1_pub", "node2_pub" }, { "source", "destination" },
    { "src", "dst" }, { "Source", "Target" }, { "node1", "node2" }, { "u", "v" }, { "v", "w" },
};

/* Returns element `i` of a list, or NULL if it is not an object.  If the object has its id or its ends in an inner
 * object `data`, as in files from Cytoscape, returns this inner object. */
static JsonObject *item(JsonArray *list, guint i)
{
    JsonObject *object = json_map(json_array_get_element(list, i)), *data = json_map(json_member(object, "data"));
    bool inside = json_member_among(data, "id|source") || !json_member_among(object, "id|key|source|from");
    return data && inside ? data : object;
}

/* Sets the members of `object` as attributes of the last node or link, also those in inner objects. */
static void set_texts(Draft *draft, JsonObject *object, bool node)
{
    static const char *const own[] = { "id", "source", "target", "from", "to", "node1_pub", "node2_pub", NULL };
    static const char *const inner[] = { "data", "attributes", "properties", "metadata", NULL };
    JsonObjectIter iter;
    const char *name;
    JsonNode *value;
    if (!object) return;
    json_object_iter_init(&iter, object);
    while (json_object_iter_next(&iter, &name, &value)) {
        if (g_strv_contains(own, name)) continue;
        if (json_map(value) && g_strv_contains(inner, name)) set_texts(draft, json_map(value), node);
        g_autofree char *text = json_value_text(value), *valid = g_utf8_make_valid(name, -1);
        if (!json_map(value) || !g_strv_contains(inner, name)) draft_text(draft, node, valid, text);
    }
}

/* Returns the id in `value`, which is the id itself or an object with an id; or NULL.  Free it. */
static char *id_of(JsonNode *value)
{
    return json_value_text(json_map(value) ? json_member_among(json_map(value), IDS) : value);
}

static bool read_nodes(Draft *draft, JsonNode *nodes)
{
    JsonArray *list = json_list(nodes);
    g_autoptr(GList) names = list ? NULL : json_object_get_members(json_map(nodes));
    for (const GList *name = names; name; name = name->next) {
        g_autofree char *id = g_utf8_make_valid(name->data, -1);
        if (!draft_named_node(draft, id)) return false;
        set_texts(draft, json_map(json_member(json_map(nodes), name->data)), true);
    }
    for (guint i = 0; list && i < json_array_get_length(list); i++) {
        JsonObject *object = item(list, i);
        g_autofree char *id = json_value_text(!object ? json_array_get_element(list, i)
                                              : json_member_among(object, "id|name|" IDS));
        if (!id) return draft_fault(draft, "node %u of the list has no id; add \"id\" to each node", i);
        if (!draft_named_node(draft, id)) return false;
        set_texts(draft, object, true);
    }
    return true;
}

/* How a link names its two nodes.  BY_ID: by their ids in the list of nodes.  BY_EITHER: by these ids, or else by their
 * positions in this list.  BY_POSITION: only so.  WITHOUT_LIST: by their ids, in a file that has no list of nodes. */
typedef enum { BY_ID, BY_EITHER, BY_POSITION, WITHOUT_LIST } Naming;

static bool find_end(Draft *draft, const char *id, Naming naming, NodeId *out)
{
    uint64_t position;
    if (naming == WITHOUT_LIST) return *out = draft_mention(draft, id), true;
    if (naming == BY_ID || !draft->ids->len || !g_ascii_isdigit(*id) ||
        (naming == BY_EITHER && g_hash_table_contains(draft->by_name, id))) return draft_find_name(draft, id, out);
    if (!draft_read_count(draft, id, "position", draft->ids->len - 1, &position)) return false;
    *out = (NodeId)position;
    return true;
}

/* Sets an attribute of the last link from an object of attributes, or from a weight. */
static void set_link_value(Draft *draft, JsonNode *value)
{
    g_autofree char *weight = json_map(value) ? NULL : json_value_text(value);
    set_texts(draft, json_map(value), false);
    draft_text(draft, false, "weight", weight);
}

static bool read_link(Draft *draft, JsonArray *links, guint i, Naming naming)
{
    JsonObject *object = item(links, i);
    JsonArray *list = json_list(json_array_get_element(links, i));
    guint length = list ? json_array_get_length(list) : 0;
    size_t e = 0;
    while (e + 1 < G_N_ELEMENTS(ends) && !(json_member(object, ends[e].from) && json_member(object, ends[e].to))) e++;
    g_autofree char *from = id_of(length > 1 ? json_array_get_element(list, 0) : json_member(object, ends[e].from));
    g_autofree char *to = id_of(length > 1 ? json_array_get_element(list, 1) : json_member(object, ends[e].to));
    NodeId a = 0, b = 0;
    if (!from || !to) return draft_fault(draft, "link %u has no source or target; add \"source\" and \"target\"", i);
    if (!find_end(draft, from, naming, &a) || !find_end(draft, to, naming, &b)) return false;
    draft_link(draft, a, b);
    set_texts(draft, object, false);
    if (length > 2) set_link_value(draft, json_array_get_element(list, length - 1));
    return true;
}

static bool read_links(Draft *draft, JsonArray *links, Naming naming)
{
    for (guint i = 0; i < json_array_get_length(links); i++)
        if (!read_link(draft, links, i, naming)) return false;
    return true;
}

/* Adds the links from node `a` to its neighbors: a list of them, or an object with the attributes of each link. */
static bool read_neighbors(Draft *draft, NodeId a, JsonNode *neighbors, Naming naming, bool once)
{
    JsonArray *list = json_list(neighbors);
    g_autoptr(GList) names = json_map(neighbors) ? json_object_get_members(json_map(neighbors)) : NULL;
    for (const GList *name = names; name; name = name->next) {
        JsonNode *value = json_member(json_map(neighbors), name->data);
        g_autofree char *id = g_utf8_make_valid(name->data, -1);
        if (json_node_is_null(value)) continue;
        draft_link(draft, a, draft_mention(draft, id));
        set_link_value(draft, value);
    }
    for (guint i = 0; list && i < json_array_get_length(list); i++) {
        g_autofree char *id = id_of(json_array_get_element(list, i));
        NodeId b = 0;
        if (!id) return draft_fault(draft, "a neighbor of node %u has no id", a);
        if (!find_end(draft, id, naming, &b)) return false;
        if (once && b < a) continue;                    /* the list of node b has the same link */
        draft_link(draft, a, b);
        set_texts(draft, item(list, i), false);
    }
    return true;
}

/* Reads a list of nodes, each of which lists its neighbors. */
static bool read_crawl(Draft *draft, JsonArray *nodes)
{
    draft->directed = true;
    for (int pass = 0; pass < 2; pass++)
        for (guint i = 0; i < json_array_get_length(nodes); i++) {
            JsonNode *node = json_array_get_element(nodes, i);
            g_autofree char *id = id_of(node);
            if (!id) return draft_fault(draft, "node %u of the list has no id; add \"id\" to each node", i);
            NodeId a = draft_mention(draft, id);
            if (pass && !read_neighbors(draft, a, json_member_among(json_map(node), NEIGHBORS), WITHOUT_LIST, false))
                return false;
        }
    return true;
}

static bool is_crawl(JsonArray *list)
{
    for (guint i = 0; list && i < json_array_get_length(list); i++)
        if (json_list(json_member_among(item(list, i), NEIGHBORS))) return true;
    return false;
}

/* Reads an object that maps each node to its neighbors. */
static bool read_map(Draft *draft, JsonObject *map)
{
    g_autoptr(GList) names = map ? json_object_get_members(map) : NULL;
    bool fits = names != NULL;
    for (const GList *name = names; name && fits; name = name->next) {
        JsonNode *value = json_member(map, name->data);
        g_autofree char *id = g_utf8_make_valid(name->data, -1);
        fits = json_list(value) || json_map(value);
        if (fits) draft_mention(draft, id);
    }
    if (!fits) return draft_fault(draft, "no list 'nodes' found; export the graph with networkx.node_link_data()");
    draft->directed = true;
    for (const GList *name = names; name; name = name->next) {
        g_autofree char *id = g_utf8_make_valid(name->data, -1);
        if (!read_neighbors(draft, draft_mention(draft, id), json_member(map, name->data), WITHOUT_LIST, false))
            return false;
    }
    return true;
}

/* Reads a list in which Cytoscape has both nodes and links. */
static bool read_elements(Draft *draft, JsonArray *list)
{
    for (guint i = 0; i < json_array_get_length(list); i++) {
        if (json_member(item(list, i), "source")) continue;
        g_autofree char *id = json_value_text(json_member(item(list, i), "id"));
        if (!draft_named_node(draft, id)) return false;
        set_texts(draft, item(list, i), true);
    }
    for (guint i = 0; i < json_array_get_length(list); i++)
        if (json_member(item(list, i), "source") && !read_link(draft, list, i, WITHOUT_LIST)) return false;
    return true;
}

/* True if each end of a link is a position in the list of nodes, and some end is no id. */
static bool has_positions(const Draft *draft, JsonArray *links)
{
    bool unknown = false;
    for (guint i = 0; i < 2 * json_array_get_length(links); i++) {
        JsonNode *end = json_member(item(links, i / 2), i % 2 ? "target" : "source");
        if (!end || !JSON_NODE_HOLDS_VALUE(end) || json_node_get_value_type(end) != G_TYPE_INT64 ||
            (guint64)json_node_get_int(end) >= draft->ids->len) return false;
        g_autofree char *id = json_value_text(end);
        unknown = unknown || !g_hash_table_contains(draft->by_name, id);
    }
    return unknown;
}

static bool read_node_link(Draft *draft, JsonObject *object, JsonNode *nodes, JsonArray *links)
{
    JsonArray *neighbors = json_list(json_member(object, "adjacency")), *list = json_list(nodes);
    g_autofree char *directed = json_value_text(json_member(object, "directed"));
    g_autofree char *type = json_value_text(json_member(json_map(json_member(object, "options")), "type"));
    if (!links && !neighbors)
        return is_crawl(list) ? read_crawl(draft, list) : draft_fault(draft, "no list 'links' or 'edges' found");
    draft->directed = g_strcmp0(directed, "true") == 0 || g_strcmp0(type, "directed") == 0;
    if (!nodes) return read_links(draft, links, WITHOUT_LIST);
    if (!read_nodes(draft, nodes)) return false;
    for (NodeId a = 0; !links && a < MIN(draft->ids->len, json_array_get_length(neighbors)); a++)
        if (!read_neighbors(draft, a, json_array_get_element(neighbors, a), BY_ID, !draft->directed)) return false;
    if (!links) return true;
    Naming naming = list && draft->ids->len && !json_member(item(list, 0), "id") ? BY_EITHER : BY_ID;
    /* NetworkX 1 wrote the attributes of the graph as a list, and named the ends of links by their positions. */
    if (naming == BY_ID && (json_list(json_member(object, "graph")) || has_positions(draft, links))) {
        naming = BY_POSITION;
        draft_note(draft, "source and target are read as positions in the list of nodes");
    }
    return read_links(draft, links, naming);
}

static bool read_graph(Draft *draft, JsonNode *root)
{
    JsonArray *list = json_list(root);
    JsonObject *object = json_map(root);
    if (list && is_crawl(list)) return read_crawl(draft, list);
    if (list && json_array_get_length(list) && json_member(json_map(json_array_get_element(list, 0)), "data"))
        return read_elements(draft, list);
    if (list) return draft->directed = true, read_links(draft, list, WITHOUT_LIST);      /* like a table of links */
    JsonNode *inner = json_member_among(object, "elements|graph|data"),
             *nodes = json_member_among(object, "nodes|vertices");
    if (json_list(json_member(object, "elements"))) return read_elements(draft, json_list(inner));
    if (json_member_among(json_map(inner), "nodes|edges|links") && (!nodes || json_member(object, "elements")))
        return read_graph(draft, inner);
    JsonArray *links = json_list(json_member(object, "links"));
    if (!links) links = json_list(json_member_among(object, "edges|channels"));
    if (!json_list(nodes) && !json_map(nodes)) nodes = NULL;
    if (nodes || links) return read_node_link(draft, object, nodes, links);
    JsonObject *sources = json_map(json_member_among(object, "source|from"));
    if (json_list(json_member(object, "columns")) || json_member(sources, "0") ||
        (json_member(object, "source") && json_member(object, "target"))) return format_csv(draft);     /* of pandas */
    return read_map(draft, object);
}

bool format_json(Draft *draft)
{
    g_autoptr(JsonNode) root = json_load(draft->text, draft->error);
    return root && read_graph(draft, root);
}
