/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How a built-in overlay tells the user that one of its keys does not suit the scenario. */
#pragma once
#include "core/node.h"

/* The same function as in protocol/note.h. */
void node_note(Node *self, const char *topic, const char *format, ...) G_GNUC_PRINTF(3, 4);
