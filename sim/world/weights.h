/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The weights of the nodes, such as their stake, and the deliveries by weight.
 *
 * Sums of weights are whole numbers, so that they do not depend on the order in which publications end. */
#pragma once
#include "world/publications.h"

bool weights_draw(World *world, GError **error);        /* sets World.weights, if the scenario has weights */

/* Adds a publication that can reach no more members to Observation.weights. */
void weights_evaluate(World *world, const PublicationState *publication);
