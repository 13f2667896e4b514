/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Counts how many nodes should receive the publications, and how many do.
 *
 * The histograms expected_by_depth and delivered_by_depth group the nodes by their hop count from the source in the
 * initial overlay.  The histograms expected_by_age and delivered_by_age group the nodes by their uptime in seconds.
 * Runs with a deadline have none of these histograms, because a run does not store which nodes were late.
 */
#pragma once
#include "world/publications.h"

/* Call this while the publication still stores which nodes have received it. */
void breakdown_count(World *world, const PublicationState *publication);
void breakdown_report(World *world);
