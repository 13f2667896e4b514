/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/format/json_shape.h"

#include <math.h>
#include <string.h>

#include "core/table/sheet.h"

enum { MOST_LINK_VALUES = 8 };

static bool is_container(JsonNode *node) { return json_list(node) || json_map(node); }

static bool is_text(JsonNode *node) { return json_node_get_value_type(node) == G_TYPE_STRING; }

static GList *values_of(JsonNode *node)
{
    return json_list(node) ? json_array_get_elements(json_list(node))
         : json_map(node) ? json_object_get_values(json_map(node)) : NULL;
}

const char *json_peers_key(JsonNode *node)
{
    static const char *const keys[] = {
        "NeighborIDs", "neighbors", "neighbours", "Neighbors", "peers", "connections", "adjacent", "producers", "Peers",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(keys); i++)
        if (is_container(json_member(json_map(node), keys[i]))) return keys[i];
    return NULL;
}

bool json_has_peers(JsonNode *nodes)
{
    g_autoptr(GList) all = values_of(nodes);
    for (const GList *node = all; node; node = node->next)
        if (json_peers_key(node->data)) return true;
    return false;
}

/* True if two names are formed alike: 1 and 20, a and b, n1 and n20, Oslo and Riga, or two long keys. */
static bool look_alike(const char *a, const char *b)
{
    size_t stem = strcspn(a, "0123456789"), length = strlen(a);
    if (a[stem] && stem == strcspn(b, "0123456789") && b[stem] && strncmp(a, b, stem) == 0) return true;
    if (length == strlen(b) && (length > 20 || (length == 1 && g_ascii_isalpha(*a) && g_ascii_isalpha(*b))))
        return true;
    return g_ascii_isupper(*a) && g_ascii_isupper(*b) && !title_match(a, NAME_TITLES "|names|nodes|peers|data") &&
           !title_match(b, WEIGHT_TITLES "|" NAME_TITLES);
}

/* True for a word that names a column or a collection, and hardly a node. */
static bool is_title(const char *key)
{
    static const char *const titles[] = {
        NAME_TITLES, WEIGHT_TITLES, "latency|delay|rtt|ping|time|lat|lon|lng|latitude|longitude",
        "source|target|src|dst|from|to|data|result|list|index",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(titles); i++)
        if (!strpbrk(key, "0123456789") && title_match(key, titles[i]) > TITLE_PART) return true;
    return false;
}

/* True for what can stand with a neighbor: a number, or attributes that are not the nodes of a graph. */
static bool is_link_value(JsonNode *value)
{
    if (is_container(value)) return json_map(value) && !json_peers_key(value);
    g_autofree char *text = json_value_text(value);
    return !text || cell_is_quantity(text) || cell_is_missing(text) || g_str_has_suffix(text, "inf") ||
           strcmp(text, "true") == 0;
}

/* `shared`: the links from one key to another.  `words`: some link has a word or a list as its value.  `titles`: such a
 * neighbor is no key, and looks like a title. */
typedef struct { JsonObject *map; guint shared; bool alike, words, titles; } Evidence;

static void weigh(Evidence *evidence, const char *node, const char *neighbor)
{
    evidence->shared += json_member(evidence->map, neighbor) && strcmp(node, neighbor) != 0;
    evidence->alike = evidence->alike && look_alike(node, neighbor);
}

static bool has_neighbors(Evidence *evidence, const char *node)
{
    JsonNode *value = json_member(evidence->map, node);
    g_autoptr(GList) names = json_map(value) ? json_object_get_members(json_map(value)) : NULL;
    for (const GList *name = names; name; name = name->next) {
        JsonNode *link = json_member(json_map(value), name->data);
        if (!is_link_value(link) && !is_text(link) && !json_list(link)) return false;
        bool word = !is_link_value(link);
        evidence->words = evidence->words || word;
        evidence->titles = evidence->titles || (word && !json_member(evidence->map, name->data) && is_title(name->data));
        weigh(evidence, node, name->data);
    }
    for (guint i = 0; json_list(value) && i < json_array_get_length(json_list(value)); i++) {
        JsonNode *one = json_array_get_element(json_list(value), i);
        if (json_list(one) || json_peers_key(one)) return false;
        g_autofree char *id = json_node_id(one);
        if (!id) return false;
        weigh(evidence, node, id);
    }
    return is_container(value) || json_node_is_null(value);
}

/* Every object of objects could be read as a graph.  It is one only if some neighbor is also a key, or if all
 * neighbors have names like the keys.  Words as values are more usual in settings, so they need both, or enough links
 * to join all keys. */
bool json_is_adjacency(JsonObject *map)
{
    g_autoptr(GList) names = map ? json_object_get_members(map) : NULL;
    Evidence evidence = { .map = map, .alike = true };
    bool some = false;
    for (const GList *name = names; name; name = name->next) {
        if (!has_neighbors(&evidence, name->data)) return false;
        some = some || is_container(json_member(map, name->data));
    }
    if (!some || !evidence.words) return some && (evidence.shared || evidence.alike);
    return evidence.shared && (evidence.alike || (!evidence.titles && evidence.shared + 1 >= json_object_get_size(map)));
}

static bool has_link_attribute(JsonObject *link)
{
    g_autoptr(GList) names = json_object_get_members(link);
    for (const GList *name = names; name; name = name->next)
        if (title_match(name->data, "weight|cost|latency|delay|rtt|bandwidth|capacity")) return true;
    return !names;
}

/* True for names, or for objects with a name and the attributes of a link.  `numbers`: names can be whole numbers. */
static bool lists_leaves(JsonArray *list, bool numbers)
{
    for (guint i = 0; i < json_array_get_length(list); i++) {
        JsonNode *one = json_array_get_element(list, i);
        JsonObject *link = json_map(one);
        if (link ? !has_link_attribute(link) || json_member_among(link, "source|from|src")
                 : !is_text(one) && !(numbers && json_node_get_value_type(one) == G_TYPE_INT64)) return false;
    }
    return true;
}

/* True if each member has the attributes of a link, or a number and a name like the others.  If `other`, the object of
 * another key, has the same members, these numbers are the columns of a table. */
static bool maps_leaves(JsonObject *map, JsonObject *other)
{
    g_autoptr(GList) names = json_object_get_members(map);
    bool columns = names && other && json_object_get_size(other) == json_object_get_size(map);
    for (const GList *name = names; name; name = name->next) {
        JsonObject *link = json_map(json_member(map, name->data));
        if (is_title(name->data) || !(link ? has_link_attribute(link) : look_alike(names->data, name->data)))
            return false;
        columns = columns && !link && json_member(other, name->data);
    }
    return !columns;
}

bool json_may_be_adjacency(JsonObject *map)
{
    g_autoptr(GList) names = map ? json_object_get_members(map) : NULL;
    Evidence evidence = { .map = map, .alike = true };
    bool some = false, plurals = true;
    for (const GList *name = names; name; name = name->next) {
        const char *key = name->data;
        JsonNode *value = json_member(map, key);
        JsonObject *next = name->next ? json_map(json_member(map, name->next->data)) : NULL;
        if (is_title(key) || !has_neighbors(&evidence, key) || evidence.words) return false;
        if (json_list(value) && !lists_leaves(json_list(value), !names->next || strpbrk(key, "0123456789")))
            return false;
        if (json_map(value) && !maps_leaves(json_map(value), next)) return false;
        some = some || is_container(value);
        plurals = plurals && g_ascii_islower(*key) && g_str_has_suffix(key, "s");
    }
    return some && !plurals;
}

/* Returns NaN for what is no number. */
static double number_at(JsonArray *row, guint i)
{
    g_autofree char *text = i < json_array_get_length(row) ? json_value_text(json_array_get_element(row, i)) : NULL;
    double value = 0;
    return text && text_is_number(text, &value) ? value : NAN;
}

/* True if the way from each node to itself is the shortest of its row, as in a matrix of latencies. */
static bool has_low_diagonal(JsonArray *rows)
{
    for (guint i = 0; i < json_array_get_length(rows); i++) {
        JsonArray *row = json_list(json_array_get_element(rows, i));
        if (!row || i >= json_array_get_length(row)) return false;
        double own = number_at(row, i);
        for (guint k = 0; own > 0 && k < json_array_get_length(row); k++)
            if (number_at(row, k) < own) return false;
    }
    return true;
}

/* True if the first two values of the rows name so few nodes that the rows can join them all. */
static bool joins_ends(JsonArray *rows)
{
    g_autoptr(GHashTable) ends = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (guint i = 0; i < 2 * json_array_get_length(rows); i++) {
        JsonArray *row = json_list(json_array_get_element(rows, i / 2));
        char *id = row && json_array_get_length(row) > 1 ? json_node_id(json_array_get_element(row, i % 2)) : NULL;
        if (id) g_hash_table_add(ends, id);
    }
    return g_hash_table_size(ends) > 2 && g_hash_table_size(ends) <= json_array_get_length(rows) + 1;
}

bool json_are_links(JsonArray *rows)
{
    bool numbers = false;               /* a long row could be one of a matrix or a table */
    for (guint i = 0; i < json_array_get_length(rows); i++) {
        JsonArray *row = json_list(json_array_get_element(rows, i));
        guint length = row ? json_array_get_length(row) : 0;
        for (guint k = 0; k < MIN(length, 2); k++) {
            JsonNode *end = json_array_get_element(row, k);
            if (JSON_NODE_HOLDS_VALUE(end) && json_node_get_value_type(end) == G_TYPE_DOUBLE &&
                json_node_get_double(end) != floor(json_node_get_double(end))) return false;
        }
        if (length > MOST_LINK_VALUES) return false;
        numbers = numbers || (length > 3 && !json_map(json_array_get_element(row, length - 1)) &&
                              !is_text(json_array_get_element(row, 1)));
    }
    return !numbers || (joins_ends(rows) && !has_low_diagonal(rows));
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
        if (own && (!text_is_number(own, &value) || (count < 4 && value != 0))) return false;
    }
    return count == 3 || (count > 3 && (has_low_diagonal(rows) || !json_are_links(rows)));
}

const char *json_wrapped_key(JsonObject *object)
{
    static const char *const usual[] = {
        "data", "pingData", "latencies", "matrix", "adjacency", "topology", "network", "graph", "result", NULL
    };
    g_autoptr(GList) names = object ? json_object_get_members(object) : NULL;
    const char *found = NULL;
    guint containers = 0;
    for (const GList *name = names; name; name = name->next) {
        if (!is_container(json_member(object, name->data))) continue;
        if (g_strv_contains(usual, name->data)) return name->data;
        found = name->data;
        containers++;
    }
    return containers == 1 ? found : NULL;
}
