/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Keeps the released fields and columns of a built-in protocol that does not watch its neighbors. */
#pragma once
#include "protocol/protocol.h"

/* Lets the run report the metrics of detection and repair even if nothing measures them: counts as 0, and
 * detected_share without a value.  It needs a run, so call it only in prepare() of a protocol that work() returns. */
void scope_keep_detection_fields(const ProtocolScope *scope);
