/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/format/json_reader.h"

#include <math.h>
#include <string.h>

#include "core/table/sheet.h"
#include "graph/format/draft.h"

static const struct {
    const char *from, *to;
} end_keys[] = {
    { "source", "target" }, { "from", "to" },       { "node1_pub", "node2_pub" }, { "source", "destination" },
    { "src", "dst" },       { "Source", "Target" }, { "node1", "node2" },         { "u", "v" },
    { "v", "w" },           { "source", "peers" },  { "from", "peers" },          { "peers", "target" },
    { "peers", "to" },
};

static const char *const peers_keys[] = {
    "NeighborIDs", "neighbors", "neighbours", "Neighbors", "peers", "connections", "adjacent", "producers", "Peers",
};

bool json_link_ends(JsonObject *link, JsonNode *ends[2])
{
    for (size_t i = 0; i < G_N_ELEMENTS(end_keys); i++) {
        ends[0] = json_member(link, end_keys[i].from);
        ends[1] = json_member(link, end_keys[i].to);
        if (ends[0] && ends[1])
            return true;
    }
    return false;
}

JsonNode *json_first_graph(JsonObject *object)
{
    JsonArray *graphs = json_list(json_member(object, "graphs"));
    JsonNode *first = graphs && json_array_get_length(graphs) ? json_array_get_element(graphs, 0) : NULL;
    return json_member_among(json_map(first), JSON_PARTS) && !json_member_among(object, JSON_PARTS) ? first : NULL;
}

bool json_is_more_than_table(JsonObject *object)
{
    JsonNode *links = json_member_among(object, "links|edges|channels");
    if (json_list(links))
        return json_member_among(object, "nodes|vertices") || !json_wrapped_table(object);

    JsonNode *inner = json_first_graph(object);
    if (!inner)
        inner = json_member_among(object, "elements|graph|data");
    if (!inner && json_wrapped_key(object))
        inner = json_member(object, json_wrapped_key(object));
    return json_map(inner) && json_is_more_than_table(json_map(inner));
}

static bool is_container(JsonNode *node)
{
    return json_list(node) || json_map(node);
}

static bool is_text(JsonNode *node)
{
    return json_node_get_value_type(node) == G_TYPE_STRING;
}

const char *json_peers_key(JsonNode *node)
{
    for (size_t i = 0; i < G_N_ELEMENTS(peers_keys); i++)
        if (is_container(json_child(node, peers_keys[i])))
            return peers_keys[i];
    return NULL;
}

const char *json_text_for_list(JsonNode *value, unsigned depth)
{
    for (size_t i = 0; !json_peers_key(value) && i < G_N_ELEMENTS(peers_keys); i++) {
        JsonNode *peers = json_child(value, peers_keys[i]);
        if (peers && is_text(peers) && *json_node_get_string(peers))
            return peers_keys[i];
    }

    const char *key = NULL;
    FOR_MEMBERS (inner, members_of(depth ? value : NULL))
        if (!key)
            key = json_text_for_list(inner->value, depth - 1);
    return key;
}

bool json_has_peers(JsonNode *nodes)
{
    FOR_MEMBERS (node, members_of(nodes))
        if (json_peers_key(node->value))
            return true;
    return false;
}

/* True for a word that probably names a column or a collection, not a node. */
static bool is_title(const char *key)
{
    return !strpbrk(key, "0123456789") &&
           title_match(key, NAME_TITLES "|" WEIGHT_TITLES "|names|latency|delay|rtt|ping|time|lat|lon|lng|latitude|"
                                        "longitude|source|target|src|dst|from|to|data|result|list|index") > TITLE_PART;
}

/* True if the value can describe a link: a number, or an object of attributes without a list of peers. */
static bool is_link_value(JsonNode *value)
{
    if (is_container(value))
        return json_map(value) && !json_peers_key(value);
    g_autofree char *text = json_value_text(value);
    return !text || cell_is_quantity(text) || cell_is_missing(text) || g_str_has_suffix(text, "inf") ||
           strcmp(text, "true") == 0;
}

/* Evidence for and against reading `map` as an adjacency map. */
typedef struct {
    JsonObject *map;
    guint shared; /* links from one key to another */
    bool words;   /* some link has a word or a list as its value */
    bool titles;  /* the neighbor of such a link is not a key, and looks like a column title */
} AdjacencyEvidence;

static void record_neighbor(AdjacencyEvidence *evidence, const char *node, const char *neighbor)
{
    evidence->shared += json_member(evidence->map, neighbor) && strcmp(node, neighbor) != 0;
}

/* True if the value of the key `node` can be a list or map of neighbors, or is null.  Adds them to the evidence. */
static bool has_neighbors(AdjacencyEvidence *evidence, const char *node)
{
    JsonNode *value = json_member(evidence->map, node);
    FOR_MEMBERS (link, members_of_object(json_map(value))) {
        bool word = !is_link_value(link->value);
        if (word && !is_text(link->value) && !json_list(link->value))
            return false;

        evidence->words = evidence->words || word;
        evidence->titles = evidence->titles || (word && !json_member(evidence->map, link->key) && is_title(link->key));
        record_neighbor(evidence, node, link->key);
    }

    for (guint i = 0; json_list(value) && i < json_array_get_length(json_list(value)); i++) {
        JsonNode *one = json_array_get_element(json_list(value), i);
        if (json_list(one) || json_peers_key(one))
            return false;

        /* In a row with a cell for each key, null is a missing value of a matrix. */
        if (json_node_is_null(one) && json_array_get_length(json_list(value)) != json_object_get_size(evidence->map))
            continue;

        g_autofree char *id = json_node_id(one);
        if (!id)
            return false;
        record_neighbor(evidence, node, id);
    }
    return is_container(value) || json_node_is_null(value);
}

/* Every object of objects could be read as a graph.  It is one only if some neighbor is also a key.  Words as values
 * are more usual in settings, so they need enough such links to join all keys. */
bool json_is_adjacency(JsonObject *map)
{
    AdjacencyEvidence evidence = { .map = map };
    FOR_MEMBERS (node, members_of_object(map))
        if (!has_neighbors(&evidence, node->key))
            return false;

    return evidence.shared &&
           (!evidence.words || (!evidence.titles && evidence.shared + 1 >= json_object_get_size(map)));
}

static bool has_only_numbers(JsonNode *list)
{
    FOR_MEMBERS (item, members_of(list))
        if (is_container(item->value) || !is_link_value(item->value))
            return false;
    return true;
}

/* True if the lists of two keys could be two columns of a table: they are equally long, with numbers or a title. */
static bool are_columns(JsonObject *map, const char *key, const char *next)
{
    JsonArray *one = json_list(json_member(map, key));
    JsonArray *other = json_list(json_member(map, next));
    if (!other || !json_array_get_length(one) || json_array_get_length(one) != json_array_get_length(other))
        return false;
    return is_title(key) || (has_only_numbers(json_member(map, key)) && !strpbrk(key, "0123456789"));
}

bool json_may_be_adjacency(JsonObject *map)
{
    g_autoptr(GList) names = map ? json_object_get_members(map) : NULL;
    for (const GList *name = names; name; name = name->next) {
        const GList *next = name->next ? name->next : names;
        if (!json_is_list_of_scalars(json_member(map, name->data)) ||
            (next != name && are_columns(map, name->data, next->data)))
            return false;
    }
    return names != NULL;
}

bool json_is_full_matrix(JsonObject *map)
{
    FOR_MEMBERS (row, members_of_object(map))
        FOR_MEMBERS (column, members_of_object(map)) {
            JsonNode *cell = json_child(row->value, column->key);
            if (!cell || is_container(cell))
                return false;
        }
    return true;
}

double json_number_at(JsonArray *row, guint i)
{
    g_autofree char *text = i < json_array_get_length(row) ? json_value_text(json_array_get_element(row, i)) : NULL;
    double value = 0;
    return text && text_is_number(text, &value) ? value : NAN;
}

/* True if each diagonal element is the minimum of its row, as in a latency matrix. */
static bool has_low_diagonal(JsonArray *rows)
{
    for (guint i = 0; i < json_array_get_length(rows); i++) {
        JsonArray *row = json_list(json_array_get_element(rows, i));
        if (!row || i >= json_array_get_length(row))
            return false;
        double own = json_number_at(row, i);
        for (guint k = 0; own > 0 && k < json_array_get_length(row); k++)
            if (json_number_at(row, k) < own)
                return false;
    }
    return true;
}

/* True if the first two values of the rows name so few nodes that the rows can join them all. */
static bool may_be_connected(JsonArray *rows)
{
    g_autoptr(GHashTable) ends = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (guint i = 0; i < 2 * json_array_get_length(rows); i++) {
        JsonArray *row = json_list(json_array_get_element(rows, i / 2));
        char *id = row && json_array_get_length(row) > 1 ? json_node_id(json_array_get_element(row, i % 2)) : NULL;
        if (id)
            g_hash_table_add(ends, id);
    }
    return g_hash_table_size(ends) > 2 && g_hash_table_size(ends) <= json_array_get_length(rows) + 1;
}

bool json_are_links(JsonArray *rows)
{
    bool numbers = false; /* a long row could be one of a matrix or a table */
    for (guint i = 0; i < json_array_get_length(rows); i++) {
        JsonArray *row = json_list(json_array_get_element(rows, i));
        guint length = row ? json_array_get_length(row) : 0;
        for (guint k = 0; k < MIN(length, 2); k++) {
            JsonNode *end = json_array_get_element(row, k);
            if (JSON_NODE_HOLDS_VALUE(end) && json_node_get_value_type(end) == G_TYPE_DOUBLE &&
                json_node_get_double(end) != floor(json_node_get_double(end)))
                return false;
        }

        if (length > LINK_VALUES_MOST)
            return false;
        numbers = numbers || (length > 3 && !json_map(json_array_get_element(row, length - 1)) &&
                              !is_text(json_array_get_element(row, 1)));
    }
    return !numbers || (may_be_connected(rows) && !has_low_diagonal(rows));
}

static bool is_symmetric(JsonArray *rows)
{
    for (guint i = 0; i < json_array_get_length(rows); i++)
        for (guint k = 0; k < i; k++)
            if (json_number_at(json_array_get_array_element(rows, i), k) !=
                json_number_at(json_array_get_array_element(rows, k), i))
                return false;
    return true;
}

bool json_is_square(JsonArray *rows, guint size)
{
    for (guint i = 0; i < json_array_get_length(rows); i++) {
        JsonNode *row = json_array_get_element(rows, i);
        if (!json_list(row) || json_array_get_length(json_list(row)) != size || !has_only_numbers(row))
            return false;
    }
    return size > 1 && json_array_get_length(rows) == size;
}

bool json_is_matrix(JsonArray *rows)
{
    guint count = json_array_get_length(rows);
    for (guint i = 0; i < count; i++) {
        JsonArray *row = json_list(json_array_get_element(rows, i));
        if (!row || json_array_get_length(row) != count || is_container(json_array_get_element(row, count - 1)))
            return false;

        g_autofree char *own = json_value_text(json_array_get_element(row, i));
        double value = 0;
        if (own && (!text_is_number(own, &value) || (count < 4 && value != 0)))
            return false;
    }

    return count == 3 || (count > 3 && (has_low_diagonal(rows) || is_symmetric(rows) || !json_are_links(rows)));
}

const char *json_wrapped_key(JsonObject *object)
{
    static const char *const usual[] = { "data",     "pingData", "latencies", "matrix", "adjacency",
                                         "topology", "network",  "graph",     "result", NULL };
    const char *found = NULL;
    guint containers = 0;
    FOR_MEMBERS (member, members_of_object(object)) {
        if (!is_container(member->value))
            continue;
        if (g_strv_contains(usual, member->key))
            return member->key;
        found = member->key;
        containers++;
    }
    return containers == 1 ? found : NULL;
}
