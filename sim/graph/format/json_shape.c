/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/format/json_shape.h"

#include <math.h>
#include <string.h>

#include "core/table/sheet.h"

static bool is_container(JsonNode *node) { return json_list(node) || json_map(node); }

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

/* True for what can stand with a neighbor: a number, or attributes that are not the nodes of a graph. */
static bool is_link_value(JsonNode *value)
{
    if (is_container(value)) return json_map(value) && !json_peers_key(value);
    g_autofree char *text = json_value_text(value);
    return !text || cell_is_quantity(text) || cell_is_missing(text) || g_str_has_suffix(text, "inf") ||
           strcmp(text, "true") == 0;
}

typedef struct { JsonObject *map; bool shared, alike; } Evidence;

static void weigh(Evidence *evidence, const char *node, const char *neighbor)
{
    evidence->shared = evidence->shared || (json_member(evidence->map, neighbor) && strcmp(node, neighbor) != 0);
    evidence->alike = evidence->alike && look_alike(node, neighbor);
}

static bool has_neighbors(Evidence *evidence, const char *node)
{
    JsonNode *value = json_member(evidence->map, node);
    g_autoptr(GList) names = json_map(value) ? json_object_get_members(json_map(value)) : NULL;
    for (const GList *name = names; name; name = name->next) {
        if (!is_link_value(json_member(json_map(value), name->data))) return false;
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
 * neighbors have names like the keys. */
bool json_is_adjacency(JsonObject *map)
{
    g_autoptr(GList) names = map ? json_object_get_members(map) : NULL;
    Evidence evidence = { map, false, true };
    bool some = false;
    for (const GList *name = names; name; name = name->next) {
        if (!has_neighbors(&evidence, name->data)) return false;
        some = some || is_container(json_member(map, name->data));
    }
    return some && (evidence.shared || evidence.alike);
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
    return count > 2;
}

bool json_is_link(JsonArray *list)
{
    guint length = json_array_get_length(list);
    if (length < 2 || length > 4 || (length == 4 && !json_map(json_array_get_element(list, 3)))) return false;
    for (guint i = 0; i < 2; i++) {
        JsonNode *end = json_array_get_element(list, i);
        if (JSON_NODE_HOLDS_VALUE(end) && json_node_get_value_type(end) == G_TYPE_DOUBLE &&
            json_node_get_double(end) != floor(json_node_get_double(end))) return false;
    }
    return true;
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
