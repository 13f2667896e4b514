/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/transport/signal.h"

#include "core/memory.h"

void signals_grow(Signals *signals)
{
    enum { SIZE_FIRST = 1024 };
    if (signals->size == SIGNAL_BIT)
        g_error("too many pieces of messages are in flight");

    uint32_t size = signals->size ? 2 * signals->size : SIZE_FIRST;
    Signal *longer = big_new(size, sizeof *longer);
    if (signals->list)
        memcpy(longer, signals->list, signals->size * sizeof *longer);
    big_free(signals->list, signals->size, sizeof *longer);
    signals->list = longer;
    signals->size = size;
}
