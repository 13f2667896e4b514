/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Subclasses of banyan.GossipSub. */
#pragma once
#include "python/run.h"

#include "protocol/gossipsub/extension.h"

extern PyTypeObject router_type;

/* Gives banyan.GossipSub an attribute for each key.  Returns false after an exception. */
bool router_prepare(const GossipSubAccess *access);

/* Declares a protocol, which must be complete, as an extension of GossipSub. */
void router_define(Protocol *protocol, bool forwards, bool sees_duplicates);
