/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The processor of a node.  Messages that it receives and messages that it sends wait in one queue, in the order in
 * which they came.  A message that needs no time to be sent does not wait. */
#pragma once
#include "core/distribution.h"

typedef struct {
    const Distribution *receive, *send; /* time for each message, ns */
    double receive_mean, send_mean;
    uint32_t queue; /* most received messages that wait; PARAM_NO_COUNT: unlimited */
} Processor;

static inline Processor processor_new(const Distribution *receive, const Distribution *send, uint32_t queue)
{
    return (Processor){ receive, send, distribution_mean(receive), distribution_mean(send), queue };
}
