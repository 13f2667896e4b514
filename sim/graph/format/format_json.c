/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Graphs in JSON and YAML:
 *
 *     {"nodes": […], "links": […]}            NetworkX, D3, vis.js, Cytoscape, graphology, Lightning (describegraph)
 *     [{"source": "a", "target": "b"}, …]     a list of links, also as [["a", "b", 5], …]
 *     {"a": ["b", "c"]}                       the neighbors of each node, also as {"a": {"b": {"delay": 5}}}
 *     {"nodes": […], "neighbors": {…}}        the same beside a list of nodes
 *     {"PeerID": "a", "NeighborIDs": ["b"]}   one node per line, as crawlers write it
 *     {"nodes": {"a": {"producers": {…}}}}    nodes with their peers, also as a list; Cardano's Leios
 *
 * Every other shape is refused.
 */
#include <string.h>

#include "core/table/from_yaml.h"
#include "core/table/members.h"
#include "dataset/peer_lists.h"
#include "graph/format/draft.h"
#include "graph/format/json_reader.h"

#define TEXT_FOR_LIST "'%s' is a text, but must be a list; write its items in brackets, as in [\"b\", \"c\"]"

/* Refuses a value that has no known shape.  `what` is the cause, unless a text stands in place of a list. */
static bool refuse(Draft *draft, JsonNode *value, const char *what)
{
    const char *key = json_text_for_list(value, 2);
    return key ? draft_fault(draft, TEXT_FOR_LIST, key) : draft_fault(draft, "%s; " JSON_SHAPES, what);
}

/* Returns element `i` of a list, or NULL if it is not an object.  If the object has its id or its ends in an inner
 * object `data`, as in files from Cytoscape, returns this inner object. */
static JsonObject *item(JsonArray *list, guint i)
{
    JsonObject *object = json_map(json_array_get_element(list, i)), *data = json_map(json_member(object, "data"));
    bool inside = json_member_among(data, "id|source") || !json_member_among(object, "id|key|source|from");
    return data && inside ? data : object;
}

static bool has_chosen_ends(const Draft *draft) { return draft->source && draft->source->keys->len; }

static bool is_chosen_end(const Draft *draft, const char *key)
{
    return has_chosen_ends(draft) && g_ptr_array_find_with_equal_func(draft->source->values, key, g_str_equal, NULL);
}

/* Sets the members of `object` as attributes of the last node or link, also those in inner objects. */
static void set_texts(Draft *draft, JsonObject *object, bool node)
{
    static const char *const own[] = { "id", "source", "target", "from", "to", "node1_pub", "node2_pub", NULL };
    static const char *const inner[] = { "data", "attributes", "properties", "metadata", "value", NULL };
    FOR_MEMBERS (member, members_of_object(object)) {
        const char *name = member->key;
        JsonNode *value = member->value;
        if (g_strv_contains(own, name) || (!node && is_chosen_end(draft, name))) continue;
        if (json_map(value) && g_strv_contains(inner, name)) set_texts(draft, json_map(value), node);
        g_autofree char *text = json_value_text(value), *valid = g_utf8_make_valid(name, -1);
        if (!json_map(value) || !g_strv_contains(inner, name)) draft_text(draft, node, valid, text);
    }
}

static bool read_nodes(Draft *draft, JsonNode *nodes)
{
    JsonArray *list = json_list(nodes);
    FOR_MEMBERS (node, members_of_object(json_map(nodes))) {
        g_autofree char *id = g_utf8_make_valid(node->key, -1);
        if (!draft_named_node(draft, id)) return false;
        set_texts(draft, json_map(node->value), true);
    }
    for (guint i = 0; list && i < json_array_get_length(list); i++) {
        JsonObject *object = item(list, i);
        g_autofree char *id = json_value_text(!object ? json_array_get_element(list, i)
                                              : json_member_among(object, "id|name|" JSON_IDS "|v"));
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

/* Sets an attribute of the last link from an object of attributes, or from a number, which gets this name. */
static void set_link_value(Draft *draft, JsonNode *value, const char *name)
{
    g_autofree char *weight = json_map(value) ? NULL : json_value_text(value);
    set_texts(draft, json_map(value), false);
    draft_text(draft, false, name, weight);
}

/* The link gets the line of `value`. */
static void add_link(Draft *draft, NodeId a, NodeId b, JsonNode *value)
{
    if (draft->value_lines) {
        gpointer line = g_hash_table_lookup(draft->value_lines, value);
        draft_link_line(draft, draft->links.count, GPOINTER_TO_UINT(line));
    }
    draft_link(draft, a, b);
}

static void find_ends(const Draft *draft, JsonObject *link, JsonNode *ends[2])
{
    if (!has_chosen_ends(draft)) {
        (void)json_link_ends(link, ends);
        return;
    }

    const char *from = table_source_value(draft->source, "from"), *to = table_source_value(draft->source, "to");
    ends[0] = from ? json_member(link, from) : json_member_among(link, "from|source|src");
    ends[1] = to ? json_member(link, to) : json_member_among(link, "to|target|dst|destination");
}

static bool refuse_chosen_ends(Draft *draft, JsonObject *link, guint i)
{
    g_autoptr(GString) keys = g_string_new(NULL);
    FOR_MEMBERS (member, members_of_object(link))
        g_string_append_printf(keys, "%s%s", keys->len ? ", " : "", member->key);
    return draft_fault(draft, "link %u lacks a key that 'from' or 'to' names; its keys are: %s", i, keys->str);
}

/* Reads a link of which the end number `listed` is a list of nodes, as one link for each of them. */
static bool read_listed_ends(Draft *draft, JsonArray *links, guint i, Naming naming, guint listed)
{
    JsonNode *ends[2];
    NodeId nodes[2] = { 0, 0 };
    find_ends(draft, item(links, i), ends);
    g_autofree char *owner = json_node_id(ends[!listed]);
    if (!find_end(draft, owner, naming, &nodes[!listed]))
        return false;

    JsonArray *peers = json_list(ends[listed]);
    for (guint k = 0; k < json_array_get_length(peers); k++) {
        g_autofree char *peer = json_node_id(json_array_get_element(peers, k));
        if (!peer)
            return draft_fault(draft, "link %u lists a node without an id; add its id", i);
        if (!find_end(draft, peer, naming, &nodes[listed]))
            return false;

        add_link(draft, nodes[0], nodes[1], json_array_get_element(links, i));
        json_read_link_way(draft, item(links, i));
        set_texts(draft, item(links, i), false);
    }
    return true;
}

/* With `lists_are_names`, an end such as [0, 1] is one node. */
static bool read_link(Draft *draft, JsonArray *links, guint i, Naming naming, bool lists_are_names)
{
    JsonObject *object = item(links, i);
    JsonArray *list = json_list(json_array_get_element(links, i));
    guint length = list ? json_array_get_length(list) : 0;
    JsonNode *ends[2] = { NULL, NULL };
    if (length > 1) ends[0] = json_array_get_element(list, 0), ends[1] = json_array_get_element(list, 1);
    else find_ends(draft, object, ends);
    g_autofree char *from = json_node_id(ends[0]), *to = json_node_id(ends[1]);
    NodeId a = 0, b = 0;
    if ((!from || !to) && has_chosen_ends(draft)) return refuse_chosen_ends(draft, object, i);
    if ((!from || !to) && !i) {
        refuse(draft, json_array_get_element(links, 0), "link 0 has no source or target");
        if (object && json_object_get_size(object) > 1)
            error_append(draft->error, "if the ends of links have other keys, write " CHOOSE_ENDS);
        return false;
    }
    if (!from || !to) return draft_fault(draft, "link %u has no source or target; add \"source\" and \"target\"", i);
    for (guint end = 0; end < 2 && object && !lists_are_names; end++)
        if (json_list(ends[end]) && !g_hash_table_contains(draft->by_name, end ? to : from))
            return read_listed_ends(draft, links, i, naming, end);

    if (!find_end(draft, from, naming, &a) || !find_end(draft, to, naming, &b)) return false;
    add_link(draft, a, b, length ? json_array_get_element(list, length - 1) : json_array_get_element(links, i));
    json_read_link_way(draft, object);
    set_texts(draft, object, false);
    if (length > 3 && !i && !json_map(json_array_get_element(list, length - 1)))
        draft_note(draft, "each list is read as a link, and the last of its %u values as its weight", length);
    if (length > 2) set_link_value(draft, json_array_get_element(list, length - 1), "weight");
    return true;
}

/* Returns the end at which some links have lists, as 0 or 1.  Returns -1 if there is none, or if both have: then the
 * lists are names, as NetworkX writes the nodes of a grid. */
static int find_listed_end(const Draft *draft, JsonArray *links)
{
    bool found[2] = { false, false };
    for (guint i = 0; i < json_array_get_length(links); i++) {
        JsonNode *ends[2];
        find_ends(draft, item(links, i), ends);
        for (guint end = 0; end < 2; end++)
            found[end] |= json_list(ends[end]) != NULL;
    }
    return found[0] == found[1] ? -1 : found[1];
}

static const char *key_of(JsonObject *object, const JsonNode *member)
{
    g_autoptr(GList) keys = json_object_get_members(object);
    const GList *key = keys;
    while (json_member(object, key->data) != member) key = key->next;
    return key->data;
}

/* Applies json_lists_settle() to the end number `listed` of the links. */
static bool settle_listed_ends(Draft *draft, JsonArray *links, int listed)
{
    g_autoptr(GPtrArray) owners = g_ptr_array_new_with_free_func(g_free), lists = g_ptr_array_new();
    const char *title = NULL;
    for (guint i = 0; i < json_array_get_length(links); i++) {
        JsonNode *ends[2];
        find_ends(draft, item(links, i), ends);
        char *id = json_node_id(ends[!listed]);
        g_ptr_array_add(owners, id ? id : g_strdup(""));
        g_ptr_array_add(lists, json_list(ends[listed]) ? ends[listed] : NULL);
        if (!title && json_list(ends[listed])) title = key_of(item(links, i), ends[listed]);
    }
    return json_lists_settle(draft, owners, lists, title);
}

static bool read_links(Draft *draft, JsonArray *links, Naming naming)
{
    int listed = find_listed_end(draft, links);
    bool are_lists = listed >= 0 && (naming != WITHOUT_LIST || settle_listed_ends(draft, links, listed));
    for (guint i = 0; i < json_array_get_length(links); i++)
        if (!read_link(draft, links, i, naming, !are_lists)) return false;

    if (naming != WITHOUT_LIST && draft->links.count > json_array_get_length(links))
        draft_note(draft, "a list at the end of a link is read as several nodes, with a link for each");
    return true;
}

/* Adds the links from node `a` to its neighbors: a list of them, or an object with the attributes of each link. */
static bool read_neighbors(Draft *draft, NodeId a, JsonNode *neighbors, Naming naming, bool once, const char *number)
{
    JsonArray *list = json_list(neighbors);
    FOR_MEMBERS (link, members_of_object(json_map(neighbors))) {
        g_autofree char *id = g_utf8_make_valid(link->key, -1);
        if (json_node_is_null(link->value) && strcmp(number, "weight") == 0) continue;  /* a gap in a matrix */
        add_link(draft, a, draft_mention(draft, id), link->value);
        set_link_value(draft, link->value, number);
    }
    for (guint i = 0; list && i < json_array_get_length(list); i++) {
        if (json_array_get_null_element(list, i)) continue;
        g_autofree char *id = json_node_id(json_array_get_element(list, i));
        NodeId b = 0;
        if (!id) return draft_fault(draft, "a neighbor of node %u has no id", a);
        if (!find_end(draft, id, naming, &b)) return false;
        if (once && b < a) continue;                    /* the list of node b has the same link */
        add_link(draft, a, b, json_array_get_element(list, i));
        set_texts(draft, item(list, i), false);
    }
    return true;
}

/* Keeps the place of the last node.  Its other members are only for the node table. */
static void set_place(Draft *draft, JsonObject *node)
{
    static const char *const keys[] = { "longitude", "long", "lon", "lng", "latitude", "lat", "x", "y", "location" };
    for (size_t i = 0; i < G_N_ELEMENTS(keys); i++) {
        JsonNode *value = json_member(node, keys[i]);
        g_autofree char *text = json_map(value) ? NULL : json_value_text(value);
        if (text && json_list(value)) draft_text(draft, true, "pos", g_strdelimit(text, "\"", ' '));
        else draft_text(draft, true, keys[i], text);
    }

    FOR_MEMBERS (member, members_of_object(node)) {
        g_autofree char *text = JSON_NODE_HOLDS_VALUE(member->value) ? json_value_text(member->value) : NULL;
        g_autofree char *title = g_utf8_make_valid(member->key, -1);
        draft_detail(draft, title, text);
    }
}

/* A node receives from its producers, so their links point to it, and a number is their latency. */
static bool read_peers(Draft *draft, NodeId a, JsonNode *node)
{
    const char *key = json_peers_key(node);
    size_t first = draft->links.count;
    bool producers = g_strcmp0(key, "producers") == 0;
    draft->stakes = draft->stakes || json_child(node, "stake");
    if (key && !read_neighbors(draft, a, json_child(node, key), WITHOUT_LIST, false,
                               producers ? "latency" : "weight")) return false;
    for (size_t i = first; producers && i < draft->links.count; i++) {
        draft->links.a[i] = draft->links.b[i];
        draft->links.b[i] = a;
    }
    return true;
}

/* Adds the nodes of a list or an object, and appends each to `ids` and `nodes`. */
static bool read_group(Draft *draft, JsonNode *group, GPtrArray *ids, GPtrArray *nodes)
{
    g_auto(JsonMembers) members = members_of(group);
    for (guint i = 0; i < members.count; i++) {
        const char *name = members.at[i].key;
        JsonNode *node = members.at[i].value;
        g_autofree char *id = name ? g_utf8_make_valid(name, -1) : json_node_id(node);
        if (!id) id = json_value_text(json_child(node, "host"));
        if (!id)
            return draft_fault(draft, "node %u of the list has no id; add \"id\" to each node, or name the keys of a "
                                      "node and its peers: " CHOOSE_ENDS, i);
        if (name && !json_map(node) && !json_node_is_null(node))
            return draft_fault(draft, "'%s' stands among the nodes, but is no object; " JSON_SHAPES, id);
        guint known = draft->ids->len;
        NodeId a = draft_mention(draft, id);
        if (a == known) set_place(draft, json_map(node));
        g_ptr_array_add(ids, g_steal_pointer(&id));
        g_ptr_array_add(nodes, node);
    }
    return true;
}

/* Names the nodes from number `first` on, which have no entry of their own. */
static void note_outsiders(Draft *draft, guint first)
{
    g_autofree char *note = peer_lists_outsiders(draft->names, first);
    if (note) draft_note(draft, "%s", note);
}

/* Reads nodes that list their peers.  They can be in several groups, such as coreNodes and relayNodes. */
static bool read_groups(Draft *draft, const GList *groups)
{
    g_autoptr(GPtrArray) ids = g_ptr_array_new_with_free_func(g_free), nodes = g_ptr_array_new();
    draft->directed = true;
    for (const GList *group = groups; group; group = group->next)
        if (json_has_peers(group->data) && !read_group(draft, group->data, ids, nodes)) return false;

    guint listed = draft->ids->len;
    bool is_noted = json_lists_flatten_peers(draft, ids, nodes);
    for (guint i = 0; i < ids->len; i++)
        if (!read_peers(draft, draft_mention(draft, ids->pdata[i]), nodes->pdata[i])) return false;
    guint added = draft->ids->len - listed, known = 0;
    for (size_t i = 0; i < draft->links.count; i++) known += draft->links.a[i] < listed && draft->links.b[i] < listed;
    if (added && !known && json_map(groups->data) && json_has_peers(groups->data))
        return draft_fault(draft, "no peer is one of the nodes; " JSON_SHAPES);
    const char *text = json_text_for_list(groups->data, 1);
    if (text) draft_note(draft, "some links are left out: " TEXT_FOR_LIST, text);
    if (!is_noted) note_outsiders(draft, listed);
    return true;
}

static bool read_crawl(Draft *draft, JsonNode *nodes) { return read_groups(draft, &(GList){ .data = nodes }); }

/* In a matrix, 0 means that there is no link.  Replaces each 0 by null, and returns true if there was one. */
static bool clear_zeros(JsonObject *matrix)
{
    bool some = false;
    FOR_MEMBERS (row, members_of_object(matrix))
        FOR_MEMBERS (cell, members_of(row->value)) {
            g_autofree char *text = json_value_text(cell->value);
            double value;
            if (!text || !text_is_number(text, &value) || value != 0) continue;
            json_node_init_null(cell->value);
            some = true;
        }
    return some;
}

/* Reads an object that maps each node to its neighbors. */
static bool read_map(Draft *draft, JsonObject *map)
{
    if (json_is_full_matrix(map) && clear_zeros(map)) draft_note(draft, "read as a matrix, in which 0 means no link");
    draft->directed = draft->guessed = true;
    guint listed = 0;
    for (int links = 0; links < 2; links++) {
        listed = draft->ids->len;
        FOR_MEMBERS (node, members_of_object(map)) {
            g_autofree char *id = g_utf8_make_valid(node->key, -1);
            NodeId a = draft_mention(draft, id);
            if (links && !read_neighbors(draft, a, node->value, WITHOUT_LIST, false, "weight")) return false;
        }
    }
    note_outsiders(draft, listed);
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
        if (json_member(item(list, i), "source") && !read_link(draft, list, i, WITHOUT_LIST, true)) return false;
    return true;
}

/* True if each end of a link is a position in the list of nodes, and some end is no id.  If the nodes have ids, a
 * number in quotes is no position. */
static bool has_positions(const Draft *draft, JsonArray *links, Naming naming)
{
    bool unknown = false;
    for (guint i = 0; i < 2 * json_array_get_length(links); i++) {
        JsonNode *end = json_member(item(links, i / 2), i % 2 ? "target" : "source");
        g_autofree char *id = json_value_text(end);
        uint64_t position;
        if (!id || !cell_whole(id, &position) || position >= draft->ids->len ||
            (naming == BY_ID && json_node_get_value_type(end) == G_TYPE_STRING)) return false;
        unknown = unknown || !g_hash_table_contains(draft->by_name, id);
    }
    return unknown;
}

/* Reads a matrix whose rows and columns have the order of the nodes. */
static void read_adjacency_matrix(Draft *draft, JsonArray *rows)
{
    draft_note(draft, "'adjacency' is read as a matrix, in which 0 means no link");
    draft->directed = true;

    DraftColumn *weights = draft_column(draft, "weight");
    for (NodeId a = 0; a < draft->ids->len; a++)
        for (NodeId b = 0; b < draft->ids->len; b++) {
            double weight = json_number_at(json_array_get_array_element(rows, a), b);
            if (!(weight > 0)) continue;
            add_link(draft, a, b, json_array_get_element(rows, a));
            draft_value(weights, weight);
        }
}

/* Returns the member beside the nodes that has the neighbors of each; or NULL. */
static JsonNode *neighbors_beside(JsonObject *object)
{
    JsonNode *found = json_member_among(object, "neighbors|neighbours|adjacency|adjacent|peers|connections|links|edges");
    FOR_MEMBERS (node, members_of_object(json_map(found))) {
        JsonNode *ends[2];
        if (json_link_ends(json_map(node->value), ends) || JSON_NODE_HOLDS_VALUE(node->value))
            return NULL;
    }
    return json_map(found) && json_object_get_size(json_map(found)) ? found : NULL;
}

/* Reads the nodes, and a map from some of them to their neighbors. */
static bool read_nodes_and_map(Draft *draft, JsonNode *nodes, JsonObject *map)
{
    if (!read_nodes(draft, nodes))
        return false;

    guint listed = draft->ids->len;
    if (!read_map(draft, map))
        return false;

    draft->guessed = false;
    g_autofree char *unlisted = draft->ids->len > listed ? draft_id_text(draft, listed) : NULL;
    return !unlisted || draft_fault(draft, "'%s' is among the neighbors, but not among the nodes; add it there", unlisted);
}

static bool read_node_link(Draft *draft, JsonObject *object, JsonNode *nodes, JsonArray *links)
{
    JsonArray *neighbors = json_list(json_member(object, "adjacency")), *list = json_list(nodes);
    JsonNode *map = links || neighbors || json_has_peers(nodes) ? NULL : neighbors_beside(object);
    if (map)
        return read_nodes_and_map(draft, nodes, json_map(map));
    if (!links && !neighbors)
        return json_has_peers(nodes) ? read_crawl(draft, nodes)
                                     : refuse(draft, nodes, "no list 'links' or 'edges' found");
    if (!nodes) return read_links(draft, links, WITHOUT_LIST);
    if (!read_nodes(draft, nodes)) return false;
    if (!links && json_is_square(neighbors, draft->ids->len)) {
        read_adjacency_matrix(draft, neighbors);
        return true;
    }
    for (NodeId a = 0; !links && a < MIN(draft->ids->len, json_array_get_length(neighbors)); a++)
        if (!read_neighbors(draft, a, json_array_get_element(neighbors, a), BY_ID, !draft->directed, "weight"))
            return false;
    if (!links) return true;
    Naming naming = list && draft->ids->len && !json_member(item(list, 0), "id") ? BY_EITHER : BY_ID;
    /* NetworkX 1 wrote the attributes of the graph as a list, and named the ends of links by their positions. */
    if (naming == BY_ID && (json_list(json_member(object, "graph")) || has_positions(draft, links, naming))) {
        naming = BY_POSITION;
        draft_note(draft, "source and target are read as positions in the list of nodes");
    }
    if (naming == BY_EITHER && has_positions(draft, links, naming)) naming = BY_POSITION;       /* as D3 has them */
    return read_links(draft, links, naming);
}

static bool read_list(Draft *draft, JsonNode *root)
{
    JsonArray *list = json_list(root);
    JsonNode *first = json_array_get_length(list) ? json_array_get_element(list, 0) : NULL;
    JsonNode *ends[2];
    g_autofree char *id = json_node_id(first);
    if (json_has_peers(root) && (id || !json_link_ends(json_map(first), ends))) return read_crawl(draft, root);
    if (json_child(first, "data"))
        return read_elements(draft, list) && (draft->links.count || draft_fault(draft, "no links found; " JSON_SHAPES));
    draft->guessed = json_list(first) != NULL;
    if (json_is_matrix(list)) {
        draft->rival = "the lists are read as the rows of a matrix; if they are links, write {\"links\": […]}";
        return format_matrix(draft);
    }
    if (json_list(first) && json_array_get_length(json_list(first)) == json_array_get_length(list))
        draft->rival = "if the lists are the rows of a matrix, write format = matrix";
    if (!json_are_links(list)) return draft_fault(draft, "the lists are no links and no square matrix; " JSON_SHAPES);
    draft->directed = true;             /* like a table of links */
    return read_links(draft, list, WITHOUT_LIST);
}

static bool read_graph(Draft *draft, JsonNode *root, bool whole);

/* Reads an object that has no list of links.  `whole`: it is the whole file, and not a part of it. */
static bool read_object(Draft *draft, JsonNode *root, bool whole)
{
    JsonObject *object = json_map(root);
    if (json_is_adjacency(object)) return read_map(draft, object);
    g_autoptr(GList) values = object ? json_object_get_values(object) : NULL;
    for (const GList *value = values; value; value = value->next)
        if (json_list(value->data) && json_has_peers(value->data)) return read_groups(draft, values);
    if (json_has_peers(root)) return read_crawl(draft, root);
    if (json_is_nested_tree(root, 1)) return draft_fault(draft, JSON_NESTED_TREE);
    if (whole && json_may_be_adjacency(object)) {
        draft_note(draft, "each key is read as a node with its neighbors, although no neighbor is a key");
        draft->rival = "to be sure, write {\"links\": […]}";
        return read_map(draft, object);
    }
    const char *key = json_wrapped_key(object);
    for (const GList *value = values; value && !key; value = value->next)
        if (json_may_be_matrix(value->data)) return draft_fault(draft, JSON_MATRIX_BELOW_KEY);
    if (!key) return refuse(draft, root, "no graph of a known shape found");
    g_autofree char *shown = error_text(key);
    draft_note(draft, "the graph is read from '%s'", shown);
    return read_graph(draft, json_member(object, key), false);
}

static bool read_graph(Draft *draft, JsonNode *root, bool whole)
{
    JsonObject *object = json_map(root);
    if (json_list(root)) return read_list(draft, root);
    JsonNode *inner = json_member_among(object, "elements|graph|data"),
             *nodes = json_member_among(object, "nodes|vertices"), *first = json_first_graph(object);
    json_read_graph_way(draft, object);
    if (first && json_array_get_length(json_list(json_member(object, "graphs"))) > 1)
        draft_note(draft, "several graphs in the file; only the first is used");
    if (first) return read_graph(draft, first, false);
    if (json_list(json_member(object, "elements"))) return read_elements(draft, json_list(inner));
    if (json_member_among(json_map(inner), JSON_PARTS) && (!nodes || json_member(object, "elements")))
        return read_graph(draft, inner, false);
    JsonArray *links = json_list(json_member(object, "links"));
    if (!links) links = json_list(json_member_among(object, "edges|channels"));
    JsonNode *given = json_member_among(object, "links|edges");
    if (!links && given && !json_member(object, "adjacency") && !json_has_peers(nodes) &&
        json_node_get_value_type(given) == G_TYPE_STRING)
        return draft_fault(draft, TEXT_FOR_LIST, json_member(object, "links") ? "links" : "edges");
    if (!json_list(nodes) && !json_map(nodes)) nodes = NULL;
    if (nodes || links) return read_node_link(draft, object, nodes, links);
    JsonNode *columns = json_member(object, "columns"), *index = json_member(object, "index");
    if (json_list(columns) && json_list(index) && json_node_equal(columns, index))
        return draft_fault(draft, "'index' equals 'columns', as in a matrix that pandas writes with orient=\"split\"; "
                           "write format = matrix");
    JsonObject *sources = json_map(json_member_among(object, "source|from"));
    if (json_list(columns) || json_member(sources, "0") ||
        (json_member(object, "source") && json_member(object, "target"))) return format_csv(draft);     /* of pandas */
    return read_object(draft, root, whole);
}

bool format_json(Draft *draft)
{
    if (draft->link_lines) draft->value_lines = owner_take(draft->owner, g_hash_table_new(NULL, NULL));
    g_autoptr(JsonNode) root = json_load_lines(draft->text, draft->value_lines, draft->error);
    if (!root) return false;

    draft->directed = draft->follows_arrows;
    if (!has_chosen_ends(draft) || json_is_more_than_table(json_map(root))) return read_graph(draft, root, true);
    json_read_graph_way(draft, json_map(root));
    return format_csv(draft);           /* it takes any table */
}

bool format_yaml(Draft *draft)
{
    bool is_json = text_yaml_to_json(draft->text, draft->link_lines != NULL, draft->error);
    return is_json && format_json(draft);
}
