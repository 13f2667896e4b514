/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The functions of protocol.h that give a plug-in its own part of a node.  Only an extension has a base before it. */
#include "protocol/extension/extension_private.h"

#undef node_after
#undef node_config
#undef node_counter_add
#undef node_shared
#undef node_state

const void *node_config(const Node *self)
{
    const void *config = node_base_config(self);
    return version_of(self) ? ((const JoinedData *)config)->own : config;
}

void *node_shared(Node *self)
{
    void *shared = node_base_shared(self);
    return version_of(self) ? ((JoinedData *)shared)->own : shared;
}

void *node_state(Node *self)
{
    const Version *version = version_of(self);
    char *state = node_base_state(self);
    return version ? state + version->own_offset : state;
}

void node_counter_add(Node *self, uint32_t i, uint64_t amount)
{
    const Version *version = version_of(self);
    node_base_counter_add(self, version ? version->first_counter + i : i, amount);
}

uint64_t node_after(Node *self, SimTime delay, uint32_t tag)
{
    const Version *version = version_of(self);
    if (!version)
        return node_base_after(self, delay, tag);

    const Dispatch *dispatch = dispatch_of(self, version);
    if (delay < 0)
        extension_fail(self, dispatch->place, "node_after() needs a delay that is not negative");
    else if (tag >= EXTENSION_TAGS)
        extension_fail(self, dispatch->place,
                       "%s() sets a timer with the tag %u, which is reserved; use a tag below EXTENSION_TAGS (2^29)",
                       dispatch->function, tag);
    return node_base_after(self, delay, EXTENSION_TAGS + tag % EXTENSION_TAGS);
}
