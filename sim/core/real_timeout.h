/* SPDX-License-Identifier: GPL-3.0-or-later */
/* After how long the real system behind a protocol drops a silent connection.  Advice that names `over = connection`
 * adds this time as [network] connection-timeout.  Not part of the contract for plug-ins.
 *
 *     KIND_REAL_TIMEOUTS(protocol_gossipsub, { 10 * SIM_S, "preset = js" }) */
#pragma once
#include "core/declared.h"

typedef struct {
    SimTime timeout;
    const char *when; /* a condition as in core/condition.h */
} RealTimeout;

#define KIND_REAL_TIMEOUTS(kind, ...) FACTS_DECLARE(RealTimeout, real_timeouts_add, &(kind).variant, __VA_ARGS__)

static inline void real_timeouts_add(const Variant *kind, const RealTimeout *rows, size_t count)
{
    for (size_t i = 0; i < count; i++)
        declared_add(DECLARED_REAL_TIMEOUT, kind, &rows[i]);
}
