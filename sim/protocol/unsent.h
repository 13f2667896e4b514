/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How a built-in protocol tells `banyan why` about a copy that was due, but will not be sent. */
#pragma once
#include "core/node.h"

/* `from` has held or queued the copy for `to`, or has not answered a request for it.  One of them is this node.  `why`
 * looks for the failure that explains this.  The call changes no result. */
void node_report_unsent(Node *self, NodeId from, NodeId to, uint32_t publication);
