/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A busy neighbor is not a dead one: the key `suspect-busy`.
 *
 * A real link sends packets, so a heartbeat slips between those of a file.  Here a message is one block, and heartbeats
 * wait behind it.  So with suspect-busy = no, a heartbeat that may come too late is accompanied by a sign of life, which
 * stands for the packet that would have slipped through.  A sign skips all queues, is never lost and is counted nowhere;
 * partitions and cut links stop it.  Nodes read signs only when a timeout expires, so other runs stay as they are. */
#pragma once
#include "core/facts.h"
#include "core/node.h"
#include "core/phrase.h"

#define SUSPECT_BUSY_PARAM(offset) \
    { \
        "suspect-busy", PARAM_BOOL, offset, "no", 0, 0, \
            "yes: the timeout also expires if the neighbor's messages only wait in a queue; no: a busy neighbor gives " \
            "signs of life, which cost nothing", \
            NULL \
    }

#define SUSPECT_BUSY_FACTS(params) KEY_FACTS(params, { "suspect-busy", KEY_MATTERS_IF, "messages can wait in queues" })

#define SUSPECT_BUSY_CONTRASTS(params) \
    KEY_CONTRASTS(params, \
                  { "suspect-busy", "a busy neighbor can count as failed", \
                    "suspect-busy = yes and messages can wait in queues" }, \
                  { "suspect-busy", "a busy neighbor does not count as failed", "messages can wait in queues" })

/* Call it before a heartbeat is sent.  `slack` is the timeout minus the time between heartbeats. */
void node_sign_heartbeat(Node *self, NodeId to, SimTime slack, bool suspect_busy);

/* Call it when a heartbeat is overdue.  Returns the time of the last sign of life, which is at least `heard`. */
SimTime node_sign_last(Node *self, NodeId from, SimTime heard, bool suspect_busy);

/* Call it before a request is sent.  Returns how much later its timeout expires, because it waits on its way. */
SimTime node_request_delay(Node *self, NodeId to, SimTime timeout);

/* Call it after an answer is sent.  The sign lasts until the answer has left, or its sender crashes. */
void node_sign_answer(Node *self, NodeId to, SimTime timeout);

/* Call it when an answer is overdue.  Returns how much longer to wait for it; 0: not at all. */
SimTime node_sign_delay(Node *self, NodeId from, SimTime timeout);
