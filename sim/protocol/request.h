/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How a built-in protocol tells `banyan why` which request its copies answer.  Without this, `why` still sees that a
 * copy was sent while its sender handled a message of its receiver.  The calls change no result. */
#pragma once
#include "core/node.h"

/* True if `why` watches this run. */
bool node_is_watched(const Node *self);

/* Call it before the answers are sent, and with NULL after them.  `name` is a constant that follows "it answered ". */
void node_name_request(Node *self, const char *name);
