/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scenario/extra_links.h"

#include "core/declared.h"
#include "core/fault.h"
#include "core/share.h"
#include "scenario/node_names.h"
#include "scenario/parents.h"

double scenario_extra_links(const Scenario *scenario, double nodes)
{
    Amount amount = scenario->overlay_settings.extra_links;
    return amount.is_share ? (double)share_count(amount.value, (uint64_t)nodes) : amount.value;
}

/* The links of the overlay itself; an estimate if it is random or built by site. */
static double own_links(const Scenario *scenario, uint32_t nodes)
{
    const Overlay *overlay = scenario_overlay(scenario);
    if (!overlay->degree || scenario->overlay_settings.by_site)
        return nodes - 1.0;
    if (overlay->from_file && scenario_file(scenario))
        return (double)graph_links(scenario_file(scenario)->used->graph);
    return round(nodes * overlay->degree(scenario->overlay.config, nodes) / 2);
}

/* If only a run can count the links, this is the most that a connected overlay leaves. */
static double unlinked_pairs(const Scenario *scenario, uint32_t nodes)
{
    bool is_fixed = kind_always_has(scenario->overlay.variant, TRAIT_NOT_RANDOM);
    return fmax(nodes * (nodes - 1.0) / 2 - (is_fixed ? own_links(scenario, nodes) : nodes - 1.0), 0);
}

void extra_links_check(const Scenario *scenario, uint32_t nodes, const Keys *keys)
{
    if (!scenario_has_extra_links(scenario))
        return;

    const Overlay *overlay = scenario_overlay(scenario);
    if (overlay->live) {
        keys_fault(keys, EXTRA_LINKS_KEY,
                   "needs a static overlay, but '%s' changes its links; remove this key, or use a kind such as "
                   "random-regular",
                   overlay->variant.name);
        return;
    }
    if (scenario_is_directed(scenario)) {
        keys_fault(keys, EXTRA_LINKS_KEY, "not supported with one-way links; remove this key or '%s'",
                   several_parents_key(&scenario->overlay) ? "parents" : "directed");
        return;
    }

    if (scenario_file(scenario)) /* it may keep only its largest component */
        nodes = MIN(nodes, scenario_file(scenario)->used->nodes);

    double extra = scenario_extra_links(scenario, nodes);
    double unlinked = unlinked_pairs(scenario, nodes);
    if (!unlinked)
        keys_fault(keys, EXTRA_LINKS_KEY, "all nodes are neighbors already; remove this key, or use a sparser overlay");
    else if (extra > unlinked)
        keys_fault(keys, EXTRA_LINKS_KEY, "%.0f links are more than the unlinked pairs of %u nodes; use at most %.0f",
                   extra, nodes, unlinked);
    else if (!extra)
        keys_note(keys, EXTRA_LINKS_KEY, "%s of %u nodes adds no link; write a number of links, such as 1",
                  keys_value(keys, EXTRA_LINKS_KEY), nodes);
    else
        overlay_fits_links(keys, EXTRA_LINKS_KEY, own_links(scenario, nodes) + extra);
}
