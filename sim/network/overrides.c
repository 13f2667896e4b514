/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Latencies of single pairs of nodes, from a file or from sections such as [link 3-7]. */
#include <stdlib.h>

#include "core/compare.h"
#include "core/condition.h"
#include "core/text.h"
#include "network/network.h"

static void add(GArray *list, uint64_t from, uint64_t to, SimTime ns)
{
    LatencyOverride override = { from << 32 | to, ns };
    g_array_append_val(list, override);
}

/* Appends the latencies of one line, for both directions.  Returns false and sets *error if the line is wrong. */
static bool read_line(const char *line, uint32_t nodes, GArray *list, GError **error)
{
    g_auto(GStrv) fields = parse_list(line);
    guint count = g_strv_length(fields);
    uint64_t a, b;
    SimTime there, back;
    if (count != 3 && count != 4)
        return error_set(error, SIM_ERROR_SYNTAX, "wrong line '%s'; write 'NODE, NODE, LATENCY'", line);
    if (!parse_count(fields[0], &a, error) || !parse_count(fields[1], &b, error) ||
        !parse_duration(fields[2], &there, error) || !parse_duration(fields[count - 1], &back, error)) return false;
    if (a >= nodes || b >= nodes || a == b)
        return error_set(error, SIM_ERROR_RANGE, "wrong nodes in '%s'; use two different nodes from 0 to %u", line,
                         nodes - 1);
    add(list, a, b, there);
    add(list, b, a, back);
    return true;
}

LatencyOverride *network_overrides_read(const char *path, uint32_t nodes, uint32_t *count, GError **error)
{
    g_auto(Text) text = { 0 };
    g_autoptr(GError) reason = NULL;
    g_autoptr(GArray) list = g_array_new(FALSE, FALSE, sizeof(LatencyOverride));
    if (!text_open(&text, path, error)) return NULL;
    for (char *line; (line = text_data_line(&text)); )
        if (!read_line(line, nodes, list, &reason))
            return text_fault(&text, reason->code, error, "%s", reason->message), NULL;
    g_array_sort(list, compare_u64);
    for (guint i = 1; i < list->len; i++) {
        uint64_t pair = g_array_index(list, LatencyOverride, i).pair;
        if (pair != g_array_index(list, LatencyOverride, i - 1).pair) continue;
        return error_set(error, SIM_ERROR_RANGE, "%s: repeated pair of nodes %u and %u; remove one line", path,
                         (NodeId)(pair >> 32), (NodeId)pair), NULL;
    }
    *count = list->len;
    return (LatencyOverride *)g_array_free(g_steal_pointer(&list), FALSE);
}

const Param link_params[] = {
    { "latency", PARAM_DURATION, offsetof(LinkRule, latency), "", 0, 0x1p62,
      "latency of each direction; not set: use the latency from [network]", NULL },
    { "loss", PARAM_LOSS, offsetof(LinkRule, loss), "0", 0, 0, "loss on this link, instead of the network's", NULL },
    { "bandwidth", PARAM_BANDWIDTH_LAW, offsetof(LinkRule, bandwidth), "unlimited", 0, 0,
      "bandwidth of each direction; a distribution is sampled once per run", NULL },
    { "mtu", PARAM_SIZE, offsetof(LinkRule, mtu), "unlimited", 1, 0x1p32,
      "maximum bytes per packet; a larger message is lost if one of its packets is lost", NULL },
    PARAM_END
};

KEY_CONDITIONS(link_params, { "mtu", "loss is set or bandwidth is set and network.header is set" })

/* Sets the latency of one direction.  Changes its entry in `network`, or appends a new entry to `more`. */
static void override(const NetworkSettings *network, GArray *more, NodeId from, NodeId to, SimTime ns)
{
    LatencyOverride *known = (LatencyOverride *)network_override(network, from, to);
    if (known) known->ns = ns;
    else add(more, from, to, ns);
}

void network_links_override(NetworkSettings *network)
{
    GArray *list = g_array_new(FALSE, FALSE, sizeof(LatencyOverride));
    for (uint32_t i = 0; i < network->link_count; i++) {
        const LinkRule *link = &network->links[i];
        if (link->latency < 0) continue;
        override(network, list, link->a, link->b, link->latency);
        override(network, list, link->b, link->a, link->latency);
    }
    g_array_append_vals(list, network->override_list, network->override_count);
    g_array_sort(list, compare_u64);
    g_free(network->override_list);
    network->override_count = list->len;
    network->override_list = (LatencyOverride *)g_array_free(list, FALSE);
}

const LatencyOverride *network_override(const NetworkSettings *network, NodeId from, NodeId to)
{
    if (!network->override_count) return NULL;
    LatencyOverride wanted = { .pair = (uint64_t)from << 32 | to };
    return bsearch(&wanted, network->override_list, network->override_count, sizeof wanted, compare_u64);
}
