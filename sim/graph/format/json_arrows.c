/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "graph/format/json_reader.h"

#include <string.h>

static LinkWay way_of_member(JsonObject *object, const char *key)
{
    JsonNode *value = json_member(object, key);
    g_autofree char *text = value && JSON_NODE_HOLDS_VALUE(value) ? json_value_text(value) : NULL;
    return link_way_of_mark(key, text);
}

/* The links of graphology's mixed graphs, and those of the JSON Graph Format, are directed unless they say otherwise. */
static bool is_directed_by_format(JsonObject *object, JsonObject *options)
{
    g_autofree char *type = json_value_text(json_member(options, "type"));
    return g_strcmp0(type, "mixed") == 0 || json_first_graph(object) ||
           json_member(json_map(json_member(object, "graph")), "edges");
}

void json_read_graph_way(Draft *draft, JsonObject *object)
{
    JsonObject *options = json_map(json_member(object, "options"));
    LinkWay way = way_of_member(object, "directed");
    if (way == WAY_OF_FILE)
        way = way_of_member(options, "type");
    if (way == WAY_OF_FILE)
        way = way_of_member(options, "directed"); /* Graphlib */
    if (way == WAY_OF_FILE && draft->declared == WAY_OF_FILE && is_directed_by_format(object, options))
        way = WAY_FORWARD;
    if (way == WAY_OF_FILE)
        return;

    draft->declared = way;
    draft->arrows = draft->directed = way == WAY_FORWARD;
    draft->ignores_marks |= json_member(object, "multigraph") != NULL; /* NetworkX has no mixed graphs */
}

/* vis.js has a text such as "to, from", or an object such as {"to": true} or {"to": {"enabled": true}}. */
static bool has_head(JsonNode *arrows, const char *end)
{
    JsonNode *head = json_child(arrows, end);
    JsonNode *enabled = json_map(head) ? json_child(head, "enabled") : head;
    g_autofree char *text = json_value_text(json_map(arrows) ? enabled : arrows);
    if (json_map(arrows))
        return head && g_strcmp0(text, "false") != 0;
    return text && strstr(text, end);
}

static LinkWay way_of_link(JsonObject *link)
{
    static const char *const keys[] = { "directed", "undirected", "type", "Type" };
    for (size_t i = 0; i < G_N_ELEMENTS(keys); i++) {
        LinkWay way = way_of_member(link, keys[i]);
        if (way != WAY_OF_FILE)
            return way;
    }

    JsonNode *arrows = json_member(link, "arrows");
    if (has_head(arrows, "from"))
        return has_head(arrows, "to") ? WAY_BOTH : WAY_BACK;
    if (has_head(arrows, "to"))
        return WAY_FORWARD;
    return json_member(link, "node1_pub") ? WAY_BOTH : WAY_OF_FILE; /* a channel of Lightning */
}

void json_read_link_way(Draft *draft, JsonObject *link)
{
    LinkWay way = draft->ignores_marks ? WAY_OF_FILE : way_of_link(link);
    if (way == WAY_OF_FILE)
        return;

    draft_link_way(draft, draft->links.count - 1, way);
    draft->directed |= way != WAY_BOTH;

    /* Beside links with arrows, vis.js draws the others as plain lines. */
    if (json_member(link, "arrows") && draft->declared == WAY_OF_FILE)
        draft->declared = WAY_BOTH;
}
