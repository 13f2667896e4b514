/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How a protocol reports a mistake, and avoids one. */
#pragma once
#include "core/node.h"

/* Ends the run with an error.  The user sees the node, the time and this text, and the command that repeats the run.
 * If the text has several lines, the first one should be a summary.  The function returns; return soon after it.  Of
 * several calls, the first one counts. */
void node_fail(Node *self, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* True if a publication with this number has been made, so that node_has() and node_publication() may be called. */
bool node_publication_exists(const Node *self, uint32_t publication);
