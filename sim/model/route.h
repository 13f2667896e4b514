/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The key that sends the packets of a section along the overlay (MODEL_ROUTE), so that other nodes relay them.  Each
 * table that has the key declares it:
 *
 *     ROUTE_KEY(server_params) */
#pragma once
#include "core/declared.h"

#define ROUTE_KEY(params) FACTS_DECLARE(char *const, route_keys_add, params, "route")

bool key_chooses_route(const Param *param);

/* True if a section of this kind, with these values, sends its packets along the overlay. */
bool route_follows_overlay(const Variant *kind, const void *config);

/* Called by the macro. */
void route_keys_add(const Param *params, const char *const *keys, size_t count);
