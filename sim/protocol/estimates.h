/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the table of CPU costs (world/estimate/costs.c) asks built-in protocols about their configuration. */
#pragma once
#include "protocol/protocol.h"

bool gossipsub_is_deployed(const void *config);

bool managed_flood_is_plain(const void *config); /* no node waits or announces */
bool managed_flood_has_queues(const void *config);
bool managed_flood_queues_announcements(const void *config);
double managed_flood_batch_size(const void *config, const RunSize *run);
double managed_flood_drain(const void *data, const RunSize *run);

bool tree_keeps_views(const void *config); /* nodes have state, for repair, recovery or pruning */
