/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Many topics from one section.  To a protocol, each topic of a [group] with the key `topics` is a group of its own. */
#pragma once
#include "protocol/protocol.h"

bool node_group_is_topic(const Node *self, uint32_t group);
