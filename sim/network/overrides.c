/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Latencies of single pairs of nodes, from a file or from sections such as [link 3-7]. */
#include <math.h>
#include <stdlib.h>

#include "core/compare.h"
#include "core/condition.h"
#include "core/facts.h"
#include "core/file.h"
#include "core/name_list.h"
#include "core/table/probes.h"
#include "core/table/sheet.h"
#include "dataset/pair_ends.h"
#include "network/node_files.h"

static void add(GArray *list, uint64_t from, uint64_t to, SimTime ns)
{
    LatencyOverride override = { from << 32 | to, ns };
    g_array_append_val(list, override);
}

enum { FROM, TO, THERE, BACK, COLUMNS };

static bool read_latency(Sheet *table, guint row, guint column, SimTime *out, GError **error)
{
    double ns;
    if (!sheet_quantity(table, row, column, UNIT_TIME, &ns, error)) return false;
    if (probe_outcome(sheet_cell(table, row, column)) == PROBE_ZERO)
        sheet_note(table, "a latency of 0 is kept; if 0 marks a failed measurement, remove its line");
    if (ns >= 0x1p63)
        return sheet_fault(table, row, SIM_ERROR_RANGE, error, "'%s' is out of range; use at most 292 years",
                           sheet_cell(table, row, column));
    *out = (SimTime)llround(ns);
    return true;
}

static bool read_node(const Sheet *table, guint row, guint column, const Names *names, uint64_t *out, GError **error)
{
    const char *cell = sheet_cell(table, row, column);
    g_autoptr(GError) unknown = NULL;
    g_autofree char *word = cell_whole(cell, out) ? g_strdup_printf("%" G_GUINT64_FORMAT, *out)
                                                  : g_strdup_printf("\"%s\"", cell);
    g_autofree char *number = names ? names_replace(names, word, &unknown) : g_strdup(cell);
    if (!number) return sheet_fault(table, row, unknown->code, error, "%s", unknown->message);
    return cell_whole(number, out) ||
           sheet_fault(table, row, SIM_ERROR_SYNTAX, error, "'%s' is not a whole number; write the number of a node",
                       cell);
}

static bool has_failed(const Sheet *table, guint row, guint column)
{
    ProbeOutcome outcome = probe_outcome(sheet_cell(table, row, column));
    return outcome == PROBE_MISSING || outcome == PROBE_NEGATIVE;
}

/* Appends the latencies of one row, for both directions.  Returns false and sets *error if the row is wrong. */
static bool read_row(Sheet *table, guint row, const guint *at, uint32_t nodes, const Names *names, GArray *list,
                     GError **error)
{
    const char *from = sheet_cell(table, row, at[FROM]), *to = sheet_cell(table, row, at[TO]);
    uint64_t a = 0, b = 0;
    SimTime there = 0, back = 0;
    if (sheet_count(table, row) < table->needed || (!table->titles && *sheet_cell(table, row, COLUMNS)))
        return sheet_fault(table, row, SIM_ERROR_SYNTAX, error, "wrong line; write 'NODE, NODE, LATENCY'");
    if (!read_node(table, row, at[FROM], names, &a, error) || !read_node(table, row, at[TO], names, &b, error))
        return false;
    if (a == b && names)
        return sheet_fault(table, row, SIM_ERROR_RANGE, error, "'%s' and '%s' are one node; use two", from, to);
    if (a >= nodes || b >= nodes || a == b)
        return sheet_fault(table, row, SIM_ERROR_RANGE, error, "wrong nodes '%s' and '%s'; use two different nodes "
                           "from 0 to %u", from, to, nodes - 1);
    guint reverse = cell_is_missing(sheet_cell(table, row, at[BACK])) ? at[THERE] : at[BACK];
    if (has_failed(table, row, at[THERE]) || has_failed(table, row, reverse))
        sheet_note(table, "failed measurements are left out; a pair then has the latency of its other direction, or "
                   "is not overridden");

    guint forward = has_failed(table, row, at[THERE]) ? reverse : at[THERE];
    if (has_failed(table, row, forward)) return true;
    if (has_failed(table, row, reverse)) reverse = forward;
    if (!read_latency(table, row, forward, &there, error) || !read_latency(table, row, reverse, &back, error))
        return false;
    add(list, a, b, there);
    add(list, b, a, back);
    return true;
}

LatencyOverride *network_overrides_named(const char *path, uint32_t nodes, const Names *names, uint32_t *count,
                                         GError **error)
{
    static const SheetColumn wanted[COLUMNS] = {
        { "first node", "from|source|src|node1|a", false, NULL },
        { "second node", "to|target|destination|dst|node2|b", false, NULL },
        { "latency", "latency|delay|there|value", false, NULL },
        { "latency back", "back|reverse|return", true, NULL },
    };
    g_auto(Sheet) table = { .takes_unit = true, .ignored = "loss|jitter|bandwidth" };
    g_autoptr(GArray) list = g_array_new(FALSE, FALSE, sizeof(LatencyOverride));
    guint at[COLUMNS];
    if (!sheet_open(&table, path, 3, error) || !sheet_columns(&table, wanted, COLUMNS, at, error) ||
        !pair_ends_check_row_names(&table, at, error)) return NULL;
    for (guint row = 0; row < table.rows; row++)
        if (!read_row(&table, row, at, nodes, names, list, error)) return NULL;
    sheet_tell(&table);
    if (!list->len) file_note(path, "no pairs of nodes found, so the file has no effect", "");
    g_array_sort(list, compare_u64);
    for (guint i = 1; i < list->len; i++) {
        uint64_t pair = g_array_index(list, LatencyOverride, i).pair;
        if (pair != g_array_index(list, LatencyOverride, i - 1).pair) continue;
        return error_set(error, SIM_ERROR_RANGE, "%s: repeated pair of nodes %" G_GUINT64_FORMAT " and %"
                         G_GUINT64_FORMAT "; remove one line", path, names_number(names, (NodeId)(pair >> 32)),
                         names_number(names, (NodeId)pair)), NULL;
    }
    *count = list->len;
    return (LatencyOverride *)g_array_free(g_steal_pointer(&list), FALSE);
}

LatencyOverride *network_overrides_read(const char *path, uint32_t nodes, uint32_t *count, GError **error)
{
    return network_overrides_named(path, nodes, NULL, count, error);
}

const Param link_params[] = {
    { "latency", PARAM_DURATION, offsetof(LinkRule, latency), "", 0, 0x1p62,
      "latency in each direction; default: the latency from [network]", NULL },
    { "loss", PARAM_LOSS, offsetof(LinkRule, loss), "", 0, 0,
      "loss rate of this link; default: the loss from [network]", NULL },
    { "bandwidth", PARAM_BANDWIDTH_LAW, offsetof(LinkRule, bandwidth), "unlimited", 0, 0,
      "bandwidth in each direction; a distribution is sampled once per run", NULL },
    { "mtu", PARAM_SIZE, offsetof(LinkRule, mtu), "unlimited", 1, 0x1p32,
      "maximum bytes per packet; a larger message is lost if one of its packets is lost.  On a connection, "
      "`loss` applies to each segment instead", NULL },
    PARAM_END
};

KEY_CONDITIONS(link_params, { "mtu", "loss is set or bandwidth is set and network.header is set" })

KEY_FACTS(link_params, { "latency loss bandwidth mtu", KEY_VARIED_IF_WRITTEN, NULL })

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
