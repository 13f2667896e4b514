/* SPDX-License-Identifier: GPL-3.0-or-later */
/* JSON: the node-link data of NetworkX and D3 (keys nodes, and links or edges), and the files
 * of Cytoscape, where the attributes are in `data`. */
#include <json-glib/json-glib.h>

#include "graph/format/draft.h"

enum { DEPTH_MOST = 100 };

/* Reports an error if too many brackets are nested.  Otherwise, the recursive parser of json-glib could exhaust the
 * stack. */
static bool check_depth(Text *text, GError **error)
{
    unsigned depth = 0, line = 1;
    bool quoted = false;
    for (const char *p = text->data; *p; p++) {
        if (*p == '\n') line++;
        if (*p == '\\' && quoted && p[1]) p++;
        else if (*p == '"') quoted = !quoted;
        else if (!quoted && (*p == '[' || *p == '{')) depth++;
        else if (!quoted && (*p == ']' || *p == '}') && depth) depth--;
        if (depth <= DEPTH_MOST) continue;
        text->line = line;
        return text_fault(text, SIM_ERROR_SYNTAX, error, "more than %d nested brackets; use a node-link file",
                          DEPTH_MOST);
    }
    return true;
}

/* Returns a value as text, or NULL for null.  Free the result. */
static char *text_of(JsonNode *node)
{
    if (json_node_is_null(node)) return NULL;
    if (!JSON_NODE_HOLDS_VALUE(node)) return json_to_string(node, FALSE);
    GType type = json_node_get_value_type(node);
    if (type == G_TYPE_STRING) return json_node_dup_string(node);
    if (type == G_TYPE_BOOLEAN) return g_strdup(json_node_get_boolean(node) ? "true" : "false");
    if (type == G_TYPE_INT64) return g_strdup_printf("%" G_GINT64_FORMAT, json_node_get_int(node));
    return format_number(json_node_get_double(node));
}

static char *member(JsonObject *object, const char *name)
{
    JsonNode *node = json_object_get_member(object, name);
    return node ? text_of(node) : NULL;
}

static JsonArray *array_of(JsonObject *object, const char *name)
{
    JsonNode *node = json_object_get_member(object, name);
    return node && JSON_NODE_HOLDS_ARRAY(node) ? json_node_get_array(node) : NULL;
}

/* Returns element `i` of a list, or NULL if it is not an object.  If the element contains an object `data`, as in files
 * from Cytoscape, returns this inner object. */
static JsonObject *item(JsonArray *list, guint i)
{
    JsonNode *node = json_array_get_element(list, i);
    if (!JSON_NODE_HOLDS_OBJECT(node)) return NULL;
    JsonNode *data = json_object_get_member(json_node_get_object(node), "data");
    return json_node_get_object(data && JSON_NODE_HOLDS_OBJECT(data) ? data : node);
}

static void set_texts(Draft *draft, JsonObject *object, bool node)
{
    JsonObjectIter iter;
    const char *name;
    JsonNode *value;
    json_object_iter_init(&iter, object);
    while (json_object_iter_next(&iter, &name, &value)) {
        static const char *const ends[] = { "id", "source", "target", "from", "to", NULL };
        if (g_strv_contains(ends, name)) continue;
        g_autofree char *text = text_of(value);
        if (text) draft_text(draft, node, name, text);
    }
}

static bool read_nodes(Draft *draft, JsonArray *nodes, GError **error)
{
    for (guint i = 0; i < json_array_get_length(nodes); i++) {
        JsonObject *object = item(nodes, i);
        g_autofree char *id = object ? member(object, "id") : NULL;
        if (!id && object) id = member(object, "name");
        if (!id) return text_fault(draft->text, SIM_ERROR_SYNTAX, error, "node %u of the list has no id", i);
        if (!draft_named_node(draft, id, error)) return false;
        set_texts(draft, object, true);
    }
    return true;
}

/* How links refer to their nodes.  BY_ID: by the ids in the list of nodes.  BY_POSITION: by the position in this list,
 * as in D3 files without ids.  WITHOUT_LIST: by id, but the file has no list of nodes. */
typedef enum { BY_ID, BY_POSITION, WITHOUT_LIST } Naming;

static bool find_end(Draft *draft, const char *id, Naming naming, NodeId *out, GError **error)
{
    uint64_t position;
    if (naming == WITHOUT_LIST) return *out = draft_mention(draft, id), true;
    if (naming == BY_ID || g_hash_table_contains(draft->by_name, id)) return draft_find_name(draft, id, out, error);
    if (!text_count(draft->text, id, "position", draft->ids->len - 1, &position, error)) return false;
    *out = (NodeId)position;
    return true;
}

static bool read_links(Draft *draft, JsonArray *links, Naming naming, GError **error)
{
    for (guint i = 0; i < json_array_get_length(links); i++) {
        JsonObject *object = item(links, i);
        /* Files of vis.js have `from` and `to` instead of `source` and `target`. */
        bool source = object && json_object_has_member(object, "source");
        g_autofree char *from = object ? member(object, source ? "source" : "from") : NULL;
        g_autofree char *to = object ? member(object, source ? "target" : "to") : NULL;
        NodeId a, b;
        if (!from || !to) return text_fault(draft->text, SIM_ERROR_SYNTAX, error, "link %u has no source or target", i);
        if (!find_end(draft, from, naming, &a, error) || !find_end(draft, to, naming, &b, error)) return false;
        draft_link(draft, a, b);
        set_texts(draft, object, false);
    }
    return true;
}

/* Reads the output of networkx.adjacency_data(): for each node, a list of its neighbors with the attributes of the
 * links. */
static bool read_neighbors(Draft *draft, JsonArray *lists, GError **error)
{
    for (NodeId a = 0; a < MIN(draft->ids->len, json_array_get_length(lists)); a++) {
        JsonNode *node = json_array_get_element(lists, a);
        JsonArray *list = JSON_NODE_HOLDS_ARRAY(node) ? json_node_get_array(node) : NULL;
        for (guint i = 0; list && i < json_array_get_length(list); i++) {
            JsonObject *object = item(list, i);
            g_autofree char *id = object ? member(object, "id") : NULL;
            NodeId b;
            if (!id) return text_fault(draft->text, SIM_ERROR_SYNTAX, error, "a neighbor of node %u has no id", a);
            if (!draft_find_name(draft, id, &b, error)) return false;
            if (!draft->directed && b < a) continue;            /* the list of node b has the same link */
            draft_link(draft, a, b);
            set_texts(draft, object, false);
        }
    }
    return true;
}

static bool read_graph(Draft *draft, JsonNode *root, GError **error)
{
    if (root && JSON_NODE_HOLDS_ARRAY(root)) return read_links(draft, json_node_get_array(root), WITHOUT_LIST, error);
    JsonObject *object = root && JSON_NODE_HOLDS_OBJECT(root) ? json_node_get_object(root) : NULL;
    JsonNode *elements = object ? json_object_get_member(object, "elements") : NULL;
    if (elements && JSON_NODE_HOLDS_OBJECT(elements)) object = json_node_get_object(elements);
    JsonArray *nodes = object ? array_of(object, "nodes") : NULL, *links = object ? array_of(object, "links") : NULL;
    draft->text->line = 1;
    if (!nodes)
        return text_fault(draft->text, SIM_ERROR_SYNTAX, error,
                          "no list 'nodes' found; export the graph with networkx.node_link_data()");
    if (!links) links = array_of(object, "edges");
    JsonArray *neighbors = array_of(object, "adjacency");
    if (!links && !neighbors)
        return text_fault(draft->text, SIM_ERROR_SYNTAX, error, "no list 'links' or 'edges' found");
    g_autofree char *directed = member(object, "directed");
    JsonObject *first = json_array_get_length(nodes) ? item(nodes, 0) : NULL;
    draft->directed = g_strcmp0(directed, "true") == 0;
    if (!read_nodes(draft, nodes, error)) return false;
    Naming naming = first && !json_object_has_member(first, "id") ? BY_POSITION : BY_ID;
    return links ? read_links(draft, links, naming, error) : read_neighbors(draft, neighbors, error);
}

bool format_json(Text *text, Draft *draft, GError **error)
{
    g_autoptr(JsonParser) parser = json_parser_new();
    g_autoptr(GError) reason = NULL;
    if (!check_depth(text, error)) return false;
    if (json_parser_load_from_data(parser, text->data, (gssize)text->size, &reason))
        return read_graph(draft, json_parser_get_root(parser), error);
    text->line = json_parser_get_current_line(parser);
    return text_fault(text, SIM_ERROR_SYNTAX, error, "invalid JSON: %s", reason->message);
}
