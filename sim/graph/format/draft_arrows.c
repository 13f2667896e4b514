/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The directions of the links of a file. */
#include <string.h>

#include "graph/format/draft.h"

void draft_link_way(Draft *draft, size_t link, LinkWay way)
{
    while (draft->ways->len <= link)
        g_byte_array_append(draft->ways, &(guint8){ WAY_OF_FILE }, 1);

    draft->ways->data[link] = (guint8)way;
    draft->arrows |= way == WAY_FORWARD || way == WAY_BACK;
}

LinkWay draft_way_of(const Draft *draft, size_t link)
{
    if (link < draft->ways->len && draft->ways->data[link] != WAY_OF_FILE)
        return (LinkWay)draft->ways->data[link];
    if (draft->declared != WAY_OF_FILE)
        return draft->declared;
    return draft->directed ? WAY_FORWARD : WAY_BOTH;
}

LinkWay link_way_of_mark(const char *key, const char *value)
{
    /* clang-format off */
    static const struct {
        const char *key;
        const char *values[4];
        LinkWay way;
    } marks[] = {
        { "type", { "directed" }, WAY_FORWARD },                   /* Gephi, and the options of graphology */
        { "type", { "undirected", "mutual" }, WAY_BOTH },
        { "directed", { "true", "yes", "1" }, WAY_FORWARD },       /* JSON Graph Format, NetworkX, Cytoscape */
        { "directed", { "false", "no", "0" }, WAY_BOTH },
        { "undirected", { "true", "yes", "1" }, WAY_BOTH },        /* graphology */
        { "undirected", { "false", "no", "0" }, WAY_FORWARD },
        { "arrows", { "to" }, WAY_FORWARD },                       /* vis.js */
        { "arrows", { "from" }, WAY_BACK },
        { "arrows", { "to, from", "from, to" }, WAY_BOTH },
    };
    /* clang-format on */

    for (size_t i = 0; value && i < G_N_ELEMENTS(marks); i++) {
        if (g_ascii_strcasecmp(key, marks[i].key) != 0)
            continue;
        for (const char *const *word = marks[i].values; *word; word++)
            if (g_ascii_strcasecmp(value, *word) == 0)
                return marks[i].way;
    }
    return WAY_OF_FILE;
}

bool *draft_against(const Draft *draft, const Graph *graph)
{
    uint32_t count = graph->first[graph->nodes];
    if (!count || (!draft->directed && !draft->arrows))
        return NULL;

    g_autofree bool *against = g_new(bool, count);
    memset(against, true, count);
    for (size_t i = 0; i < draft->links.count; i++) {
        NodeId a = draft->links.a[i];
        NodeId b = draft->links.b[i];
        if (a != b && draft_way_of(draft, i) != WAY_BACK)
            against[graph_find(graph, a, b)] = false;
        if (a != b && draft_way_of(draft, i) != WAY_FORWARD)
            against[graph_find(graph, b, a)] = false;
    }
    return memchr(against, true, count) ? g_steal_pointer(&against) : NULL;
}
