/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks of the sections [network] and [link] that need more than one key. */
#include "network/node_files.h"
#include "core/line_map.h"
#include "scenario/make.h"
#include "scenario/node_names.h"

void fits_rate(const Keys *keys, const char *key, const Distribution *rate)
{
    if (rate->kind == LAW_CONSTANT && rate->a < 1)
        keys_fault(keys, key, "'%s' is out of range; use 1 bit/s or more, or unlimited", keys_value(keys, key));
}

static void check_classes(const Names *names, const Keys *keys, NetworkSettings *network)
{
    static const char *const rates[] = { "upload", "download" };
    g_autoptr(GError) error = NULL;
    if (!network->classes) return;
    for (size_t i = 0; i < G_N_ELEMENTS(rates); i++)
        if (keys_given(keys, rates[i]))
            keys_conflict(keys, "classes", keys, rates[i],
                          "'classes' and '%s' both set the rates of nodes; remove one of them", rates[i]);
    network->class_list = network_classes_named(network->classes, names, &network->class_count, &error);
    if (!network->class_list) keys_fault(keys, "classes", "%s", error->message);
}

static void check_links(Making *making, NetworkSettings *network)
{
    uint32_t nodes = making->scenario->nodes;
    for (uint32_t i = 0; i < network->link_count; i++) {
        const LinkRule *link = &network->links[i];
        g_autofree char *title = g_strdup_printf("link %lu-%lu", scenario_node_number(making->scenario, link->a),
                                                 scenario_node_number(making->scenario, link->b));
        if (nodes && link->b >= nodes)
            faults_add(making->faults, link->line, title, NULL, "unknown node %u; use 0 to %u", link->b, nodes - 1);
        bool is_read = link->a != link->b; /* else its name has an error already */
        for (uint32_t j = 0; is_read && j < i; j++)
            if (network->links[j].a == link->a && network->links[j].b == link->b)
                faults_add(making->faults, link->line, title, NULL,
                           "line %d already describes the link between these nodes; remove one "
                           "section", faults_written_line(making->faults, network->links[j].line));
    }
    if (network->link_count) network_links_override(network);
}

void fits_network(Making *making)
{
    NetworkSettings *network = &making->scenario->network;
    const Keys *keys = making_keys(making, "network", NULL);
    if (!keys) return;
    fits_rate(keys, "upload", &network->upload);
    fits_rate(keys, "download", &network->download);
    fits_rate(keys, "rate", &network->rate);
    fits_rate(keys, "link-bandwidth", &network->link_bandwidth);
    check_classes(making->names, keys, network);
    uint32_t nodes = making->scenario->nodes;
    g_autoptr(GError) error = NULL;
    if (network->overrides && nodes)
        network->override_list = network_overrides_named(network->overrides, nodes, making->names,
                                                         &network->override_count, &error);
    if (error) keys_fault(keys, "overrides", "%s", error->message);
    check_links(making, network);
    bool rate = network->rate.kind != LAW_ABSENT, burst = network->burst != UINT64_MAX;
    if (rate && !burst) keys_fault(keys, "rate", "size of the token bucket missing; add 'burst'");
    if (burst && !rate) keys_fault(keys, "burst", "rate of the token bucket missing; add 'rate'");
    if (!rate && keys_given(keys, "shaped")) keys_fault(keys, "shaped", "needs a token bucket; add 'rate' and 'burst'");
}
