/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/nodes.h"

#include <string.h>

#include "core/compare.h"
#include "core/error.h"
#include "core/share.h"

#define FORMS "use 3, 10..19, all, random(5), members(GROUP), nodes(NAME) or where(COLUMN = VALUE)"

static bool node_parse(const char *text, NodeId *out, GError **error)
{
    uint64_t value;
    g_autoptr(GError) reason = NULL;
    if (!parse_count(text, &value, &reason) && reason->code == SIM_ERROR_SYNTAX)
        return error_set(error, SIM_ERROR_SYNTAX, "'%s' is not a node; " FORMS, text);
    if (reason || value >= NODE_NONE)
        return error_set(error, SIM_ERROR_RANGE, "node '%s' is out of range; use at most 4294967294", text);
    *out = (NodeId)value;
    return true;
}

static bool range_parse(const char *text, NodeRange *out, GError **error)
{
    const char *dots = strstr(text, "..");
    g_autofree char *low = dots ? g_strndup(text, (size_t)(dots - text)) : g_strdup(text);
    if (!node_parse(low, &out->first, error) || !node_parse(dots ? dots + 2 : text, &out->last, error)) return false;
    if (out->last >= out->first) return true;
    return error_set(error, SIM_ERROR_RANGE, "range '%s' is reversed; write the smaller number first", text);
}

static bool call_parse(const char *name, const char *inner, Nodes *out, GError **error)
{
    if (strcmp(name, "random") == 0) {
        uint64_t count;
        if (strchr(inner, ','))
            return error_set(error, SIM_ERROR_SYNTAX, "random(N) draws from all nodes, and takes no set; write "
                             "members(GROUP) or nodes(SET) alone: as `source`, these nodes take turns");
        if (!parse_count(inner, &count, error)) return false;
        *out = (Nodes){ .kind = NODES_RANDOM, .count = (uint32_t)MIN(count, NODE_NONE) };
        return true;
    }
    bool is_group = strcmp(name, "members") == 0;
    if ((is_group || strcmp(name, "nodes") == 0) && *inner) {
        *out = (Nodes){ .kind = is_group ? NODES_MEMBERS : NODES_SET, .group = g_strdup(inner) };
        return true;
    }
    return error_set(error, SIM_ERROR_SYNTAX, "unknown set of nodes '%s(%s)'; " FORMS, name, inner);
}

bool nodes_parse(const char *text, Nodes *out, GError **error)
{
    g_autofree char *inner = NULL, *name = parse_call(text, &inner);
    if (name) return call_parse(name, inner, out, error);
    g_auto(GStrv) items = parse_list(text);
    const char *word = g_strv_length(items) == 1 ? items[0] : "";
    if (g_ascii_strcasecmp(word, "all") == 0) return *out = (Nodes){ .kind = NODES_ALL }, true;
    if (g_ascii_strcasecmp(word, "random") == 0) return *out = (Nodes){ .kind = NODES_EACH }, true;
    if (g_ascii_strcasecmp(word, "random-up") == 0 || g_ascii_strcasecmp(word, "random_up") == 0)
        return *out = (Nodes){ .kind = NODES_EACH, .up = true }, true;
    g_autoptr(GArray) ranges = g_array_new(FALSE, FALSE, sizeof(NodeRange));
    for (guint i = 0; items[i]; i++) {
        NodeRange range;
        if (!range_parse(items[i], &range, error)) return false;
        g_array_append_val(ranges, range);
    }
    if (!ranges->len) return error_set(error, SIM_ERROR_SYNTAX, "no nodes selected; " FORMS);
    *out = (Nodes){ .kind = NODES_LISTED, .count = ranges->len };
    out->ranges = (NodeRange *)g_array_free(g_steal_pointer(&ranges), FALSE);
    return true;
}

bool nodes_parse_members(const char *text, Nodes *out, GError **error)
{
    g_autofree char *word = g_strstrip(g_strdup(text));
    uint64_t count;
    double share;
    if (parse_count(word, &count, NULL)) {
        *out = (Nodes){ .kind = NODES_COUNT, .count = (uint32_t)MIN(count, NODE_NONE) };
        return true;
    }
    if (!strstr(word, "..") && (g_ascii_isdigit(*word) || strchr("+-.", *word)) && !strchr(word, ',')) {
        if (!parse_quantity(word, UNIT_SHARE, &share, error)) return false;
        *out = (Nodes){ .kind = NODES_SHARE, .share = share };
        return true;
    }
    return nodes_parse(word, out, error);
}

void nodes_clear(Nodes *nodes)
{
    g_clear_pointer(&nodes->ranges, g_free);
    g_clear_pointer(&nodes->group, g_free);
    nodes->kind = NODES_ABSENT;
}

NodeId nodes_largest(const Nodes *nodes)
{
    if (nodes->kind != NODES_LISTED) return NODE_NONE;
    NodeId largest = 0;
    for (uint32_t i = 0; i < nodes->count; i++) largest = MAX(largest, nodes->ranges[i].last);
    return largest;
}

bool nodes_contain(const Nodes *nodes, NodeId node)
{
    for (uint32_t i = 0; nodes->kind == NODES_LISTED && i < nodes->count; i++)
        if (nodes->ranges[i].first <= node && node <= nodes->ranges[i].last)
            return true;
    return false;
}

static NodeId *listed(const Nodes *nodes, uint32_t total, uint32_t *count)
{
    GArray *found = g_array_sized_new(FALSE, FALSE, sizeof(NodeId), 1);
    for (uint32_t i = 0; i < nodes->count; i++)
        for (NodeId node = nodes->ranges[i].first; node <= nodes->ranges[i].last && node < total; node++)
            g_array_append_val(found, node);
    g_array_sort(found, compare_u32);
    NodeId *out = (NodeId *)found->data;
    uint32_t kept = 0;
    for (guint i = 0; i < found->len; i++)
        if (!kept || out[kept - 1] != out[i]) out[kept++] = out[i];
    *count = kept;
    return (NodeId *)g_array_free(found, FALSE);
}

/* The result is never NULL, which means all nodes in a Disturbance. */
NodeId *nodes_resolve(const Nodes *nodes, uint32_t total, const NodeId *members, uint32_t member_count,
                      Random *random, uint32_t *count)
{
    if (nodes->kind == NODES_LISTED) return listed(nodes, total, count);
    if (nodes->kind == NODES_MEMBERS) {
        *count = member_count;
        return member_count ? g_memdup2(members, member_count * sizeof *members) : g_new(NodeId, 1);
    }
    uint32_t take = total;
    if (nodes->kind == NODES_RANDOM || nodes->kind == NODES_COUNT) take = MIN(nodes->count, total);
    if (nodes->kind == NODES_SHARE) take = (uint32_t)share_count(nodes->share, total);
    NodeId *out = g_new(NodeId, (size_t)take + 1);
    if (nodes->kind == NODES_ALL || nodes->kind == NODES_EACH)
        for (uint32_t i = 0; i < total; i++) out[i] = i;
    else random_sample(random, total, take, out);
    *count = take;
    return out;
}
