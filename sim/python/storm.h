/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds control messages that keep multiplying, and notes the line that sends them.  The run goes on.
 *
 * Their number also grows exponentially in a correct flood.  In a storm, however, the growth comes from repeats: a node
 * gets the same message from the same sender again, and still answers it with several messages. */
#pragma once
#include "python/bridge.h"

/* Call these around the user's receive(). */
void storm_receive_begin(NodeId from, const Message *message);
void storm_receive_end(void);

/* The node is about to send the control message `value`.  Returns its generation, for Message.word: the length of the
 * chain of control messages that it answers, up to a small limit. */
uint64_t storm_send(PyObject *value);

void storm_clear(Storm *storm);
