/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Computes the upload bandwidth per child, for overlays and protocols that choose a node's degree by its upload. */
#include "core/children.h"
#include "scenario/effect/effects.h"
#include "scenario/make.h"

/* Returns the overlay or its mesh, if one of them is built by upload; else NULL. */
static const Part *overlay_by_upload(const Scenario *scenario)
{
    const Part *const parts[] = { &scenario->overlay, &scenario->mesh };
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++)
        if (parts[i]->config && ((const Overlay *)parts[i]->variant)->upload_per_child)
            return parts[i];
    return NULL;
}

void fits_uploads(Making *making)
{
    Scenario *scenario = making->scenario;
    if (!scenario->overlay.config)
        return;
    const Part *overlay = overlay_by_upload(scenario);
    if (!overlay && !protocol_has_trait(scenario, TRAIT_DEGREE_BY_UPLOAD))
        return;

    double rate = workloads_rate(scenario);
    if (overlay)
        scenario->upload_per_child = ((const Overlay *)overlay->variant)->upload_per_child(overlay->config, rate);
    else
        scenario->upload_per_child = rate / CHILDREN_USE;

    if (scenario->upload_per_child != 0)
        return;
    if (overlay)
        keys_fault(making_keys(making, "overlay", NULL), "rate",
                   "'rate' is missing, and no workload is a stream with "
                   "a rate; add the bandwidth that one child needs, such as rate = 1 Mbit/s");
    else
        keys_fault(making_keys(making, "protocol", NULL), "max-degree",
                   "'upload' needs a stream, but no workload has "
                   "a rate; use a number, or several publications with an interval");
}
