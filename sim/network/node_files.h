/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads the files of [network] that name single nodes.  `names` are those of the overlay's file, and may be NULL; the
 * other arguments are those of network_classes_read() and network_overrides_read(). */
#pragma once
#include "core/names.h"
#include "network/network.h"

NetworkClass *network_classes_named(const char *path, const Names *names, uint32_t *count, GError **error);
LatencyOverride *network_overrides_named(const char *path, uint32_t nodes, const Names *names, uint32_t *count,
                                         GError **error);
