/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For tests that run every protocol: an overlay on which a protocol can run. */
#pragma once
#include "core/declared.h"
#include "protocol/protocol.h"

static inline bool needs_complete_overlay(const Protocol *protocol)
{
    const KindTrait *trait;
    for (unsigned i = 0; (trait = kind_trait(&protocol->variant, i)); i++)
        if (trait->trait == TRAIT_NEEDS_ALL_LINKED)
            return true;
    return false;
}

/* Returns the text behind "kind = " in [overlay]: `usual`, unless the protocol needs another overlay. */
static inline const char *overlay_suitable(const Protocol *protocol, const char *usual)
{
    if (needs_complete_overlay(protocol))
        return "complete";
    return protocol->routed ? "pastry" : protocol->clustered ? "nice\nheartbeat = 500 ms" : usual;
}
