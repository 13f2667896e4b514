/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The cost of a group or workload includes the control messages that name its publications.  A message that names them
 * elsewhere than in Message.publication, such as a list, says in the upper bits of its `word` which one pays for it.
 *
 * This works only for built-in protocols, and for the kinds with ABOUT_PUBLICATIONS (core/about.h).  Unlike
 * Message.publication, it keeps no publication in memory.  An id list (protocol/built_in.h) needs no charge: its first
 * publication pays. */
#pragma once
#include "core/node.h"

enum { CHARGE_SHIFT = 33 }; /* the lower bits of `word` belong to the protocol */

#define CHARGE_FLAG (UINT64_C(1) << 63)

static inline void message_charge(Message *message, uint32_t publication)
{
    if (publication < CHARGE_FLAG >> CHARGE_SHIFT)
        message->word |= CHARGE_FLAG | (uint64_t)publication << CHARGE_SHIFT;
}

/* Returns the argument of message_charge(), or PUBLICATION_NONE. */
static inline uint32_t message_charged(const Message *message)
{
    return message->word & CHARGE_FLAG ? (uint32_t)((message->word & ~CHARGE_FLAG) >> CHARGE_SHIFT) : PUBLICATION_NONE;
}
