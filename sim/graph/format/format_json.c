/* SPDX-License-Identifier: GPL-3.0-or-later */
/* JSON: the node-link data of NetworkX and D3 (keys nodes, and links or edges), and the files
 * of Cytoscape, where the attributes are in `data`. */
#include <json-glib/json-glib.h>
#include <string.h>

#include "graph/format/draft.h"

enum { DEPTH_MOST = 100 };

typedef struct { Text *text; unsigned depth, too_deep; } Nesting;       /* too_deep: a line number, or 0 */

/* Called by the parser at each opening bracket.  The parser is recursive and has no function to stop it.  So if too
 * many brackets are open, erase the text that it is reading, before it exhausts the stack. */
static void open_bracket(JsonParser *parser, Nesting *nesting)
{
    if (++nesting->depth <= DEPTH_MOST || nesting->too_deep) return;
    nesting->too_deep = json_parser_get_current_line(parser);
    memset(nesting->text->data, ' ', nesting->text->size);
}

static void close_bracket(JsonParser *parser, gpointer content, Nesting *nesting) { nesting->depth--; }

/* Returns a value as text; NULL if it is null or missing.  Free the result. */
static char *text_of(JsonNode *node)
{
    if (!node || json_node_is_null(node)) return NULL;
    if (!JSON_NODE_HOLDS_VALUE(node)) return json_to_string(node, FALSE);
    GType type = json_node_get_value_type(node);
    if (type == G_TYPE_STRING) return json_node_dup_string(node);
    if (type == G_TYPE_BOOLEAN) return g_strdup(json_node_get_boolean(node) ? "true" : "false");
    if (type == G_TYPE_INT64) return g_strdup_printf("%" G_GINT64_FORMAT, json_node_get_int(node));
    return format_number(json_node_get_double(node));
}

/* These three functions accept NULL. They return NULL if the member is missing or the value has another type. */
static JsonNode *member(JsonObject *from, const char *name) { return from ? json_object_get_member(from, name) : NULL; }
static JsonArray *array_of(JsonNode *n) { return n && JSON_NODE_HOLDS_ARRAY(n) ? json_node_get_array(n) : NULL; }
static JsonObject *object_of(JsonNode *n) { return n && JSON_NODE_HOLDS_OBJECT(n) ? json_node_get_object(n) : NULL; }

/* Returns element `i` of a list, or NULL if it is not an object.  If the element contains an object `data`, as in files
 * from Cytoscape, returns this inner object. */
static JsonObject *item(JsonArray *list, guint i)
{
    JsonObject *object = object_of(json_array_get_element(list, i)), *data = object_of(member(object, "data"));
    return data ? data : object;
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
        draft_text(draft, node, name, text);
    }
}

static bool read_nodes(Draft *draft, JsonArray *nodes)
{
    for (guint i = 0; i < json_array_get_length(nodes); i++) {
        JsonObject *object = item(nodes, i);
        g_autofree char *id = text_of(member(object, "id"));
        if (!id) id = text_of(member(object, "name"));
        if (!id) return draft_fault(draft, "node %u of the list has no id", i);
        if (!draft_named_node(draft, id)) return false;
        set_texts(draft, object, true);
    }
    return true;
}

/* How a link names its two nodes.  BY_ID: by their ids in the list of nodes.  BY_POSITION: by their positions in this
 * list.  WITHOUT_LIST: by their ids, in a file that has no list of nodes. */
typedef enum { BY_ID, BY_POSITION, WITHOUT_LIST } Naming;

static bool find_end(Draft *draft, const char *id, Naming naming, NodeId *out)
{
    uint64_t position;
    if (naming == WITHOUT_LIST) return *out = draft_mention(draft, id), true;
    if (naming == BY_ID || g_hash_table_contains(draft->by_name, id)) return draft_find_name(draft, id, out);
    if (!draft_read_count(draft, id, "position", draft->ids->len - 1, &position)) return false;
    *out = (NodeId)position;
    return true;
}

static bool read_links(Draft *draft, JsonArray *links, Naming naming)
{
    for (guint i = 0; i < json_array_get_length(links); i++) {
        JsonObject *object = item(links, i);
        /* Files of vis.js have `from` and `to` instead of `source` and `target`. */
        bool source = member(object, "source");
        g_autofree char *from = text_of(member(object, source ? "source" : "from"));
        g_autofree char *to = text_of(member(object, source ? "target" : "to"));
        NodeId a, b;
        if (!from || !to) return draft_fault(draft, "link %u has no source or target", i);
        if (!find_end(draft, from, naming, &a) || !find_end(draft, to, naming, &b)) return false;
        draft_link(draft, a, b);
        set_texts(draft, object, false);
    }
    return true;
}

/* Reads the output of networkx.adjacency_data(): for each node, a list of its neighbors with the attributes of the
 * links. */
static bool read_neighbors(Draft *draft, JsonArray *lists)
{
    for (NodeId a = 0; a < MIN(draft->ids->len, json_array_get_length(lists)); a++) {
        JsonArray *list = array_of(json_array_get_element(lists, a));
        for (guint i = 0; list && i < json_array_get_length(list); i++) {
            JsonObject *object = item(list, i);
            g_autofree char *id = text_of(member(object, "id"));
            NodeId b;
            if (!id) return draft_fault(draft, "a neighbor of node %u has no id", a);
            if (!draft_find_name(draft, id, &b)) return false;
            if (!draft->directed && b < a) continue;            /* the list of node b has the same link */
            draft_link(draft, a, b);
            set_texts(draft, object, false);
        }
    }
    return true;
}

static bool read_graph(Draft *draft, JsonNode *root)
{
    if (array_of(root)) return read_links(draft, array_of(root), WITHOUT_LIST);
    JsonObject *elements = object_of(member(object_of(root), "elements"));
    JsonObject *object = elements ? elements : object_of(root);
    JsonArray *nodes = array_of(member(object, "nodes")), *links = array_of(member(object, "links"));
    JsonArray *neighbors = array_of(member(object, "adjacency"));
    draft->text->line = 1;
    if (!nodes) return draft_fault(draft, "no list 'nodes' found; export the graph with networkx.node_link_data()");
    if (!links) links = array_of(member(object, "edges"));
    if (!links && !neighbors) return draft_fault(draft, "no list 'links' or 'edges' found");
    g_autofree char *directed = text_of(member(object, "directed"));
    draft->directed = g_strcmp0(directed, "true") == 0;
    if (!read_nodes(draft, nodes)) return false;
    Naming naming = draft->ids->len && !member(item(nodes, 0), "id") ? BY_POSITION : BY_ID;
    return links ? read_links(draft, links, naming) : read_neighbors(draft, neighbors);
}

bool format_json(Draft *draft)
{
    g_autoptr(JsonParser) parser = json_parser_new();
    g_autoptr(GError) reason = NULL;
    Nesting nesting = { .text = draft->text };
    g_signal_connect(parser, "array-start", G_CALLBACK(open_bracket), &nesting);
    g_signal_connect(parser, "object-start", G_CALLBACK(open_bracket), &nesting);
    g_signal_connect(parser, "array-end", G_CALLBACK(close_bracket), &nesting);
    g_signal_connect(parser, "object-end", G_CALLBACK(close_bracket), &nesting);
    bool ok = json_parser_load_from_data(parser, draft->text->data, (gssize)draft->text->size, &reason);
    if (nesting.too_deep) {
        draft->text->line = nesting.too_deep;
        return draft_fault(draft, "more than %d nested brackets; use a node-link file", DEPTH_MOST);
    }
    if (ok) return read_graph(draft, json_parser_get_root(parser));
    draft->text->line = json_parser_get_current_line(parser);
    return draft_fault(draft, "invalid JSON: %s", reason->message);
}
