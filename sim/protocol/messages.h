/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For protocols and overlays whose message kinds are known only at run time, such as those in Python.  They must set
 * `one_thread`.  All others declare their names (core/message_kinds.h). */
#pragma once
#include <stdbool.h>

#include "core/node.h"

/* True if this run records the names of messages. */
bool node_records_message_names(const Node *self);

/* Return the value of Message.kind for a name, which is copied.  After 254 names, all further ones share the kind
 * "other".  The result is 0 if the run records no names, so it must not affect the behaviour of a node. */
uint8_t node_message_kind(Node *self, const char *name);
uint8_t overlay_message_kind(Node *self, const char *name);

/* Returns the number of control messages in flight between all nodes.  The cost grows with that number. */
uint64_t node_control_in_transit(const Node *self);
