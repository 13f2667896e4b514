/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The largest message.  Sizes of messages have 32 bits, and this leaves room for the headers of all layers. */
#pragma once
#include "core/distribution.h"
#include "core/keys.h"

#define MESSAGE_MOST 4294000000.0
#define MESSAGE_MOST_TEXT "4294 MB"

/* Reports a size whose usual value does not fit into `parts` messages.  The run must still check each value that it
 * draws. */
static inline void message_size_check(const Keys *keys, const Distribution *size, double parts, const char *remedy)
{
    if (size->kind != LAW_ABSENT && distribution_quantile(size, 0.5) > MESSAGE_MOST * parts)
        keys_fault(keys, "size", "'%s' is too large, because one message has at most " MESSAGE_MOST_TEXT "; %s",
                   keys_value(keys, "size"), remedy);
}
