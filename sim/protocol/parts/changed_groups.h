/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lets a join or leave cost the same, however many groups there are. */
#pragma once
#include "protocol/protocol.h"

typedef void GroupFollow(Node *self, uint32_t group);

/* Calls `follow` for each of node_groups(), in their order. */
void all_groups_follow(Node *self, GroupFollow *follow);

/* The same in the callback of node_on_subscription().  It may leave out the groups that have not changed. */
void changed_groups_follow(Node *self, GroupFollow *follow);
