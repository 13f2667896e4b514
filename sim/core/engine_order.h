/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Control over the order of simultaneous messages (engine.h), for a module that handles some of them without events. */
#pragma once
#include "core/engine_front.h"

/* Tells whether a pending message is preferred.  The answer must not change while it is pending. */
typedef bool EnginePreference(const void *data, uint32_t word);

/* Of the messages with the same time, round, destination and sender, the preferred ones come first.  So their place
 * does not depend on when they were added.  Call it before the first event. */
void engine_prefer(Engine *engine, EnginePreference *preference, const void *data);

#define ROUND_BEFORE_FIRST UINT32_MAX /* while the nodes start; the next round is 0 */

/* The round of the current event. */
static inline uint32_t engine_round(const Engine *engine)
{
    return ((const EngineFront *)engine)->round;
}

/* Adds a message to a certain round of the current time.  Its place must be after the current event. */
void engine_in_round(Engine *engine, uint32_t round, uint32_t to, uint32_t from, uint32_t word);
