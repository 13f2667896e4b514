/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Whether the links of a dynamic overlay are connections. */
#pragma once
#include "scenario/scenario.h"

/* The kind decides this, or one of its keys.  False for a static overlay. */
static inline bool overlay_has_connections(const Part *overlay)
{
    const LiveOverlay *live = ((const Overlay *)overlay->variant)->live;
    return live && (live->connected || (live->connects && live->connects(overlay->config)));
}
