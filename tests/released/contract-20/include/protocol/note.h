/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How a protocol tells the user that one of its keys does not suit the scenario. */
#pragma once
#include "core/node.h"

/* Adds a note to the result of the run, which changes no metric.  The text begins with a small letter, and ends with
 * what to do.  Of several notes with the same topic, one is kept.  The call is slow; make it once per node.
 * With `one_thread`, release() may call it too, with a `self` that it has kept. */
void node_note(Node *self, const char *topic, const char *format, ...) G_GNUC_PRINTF(3, 4);
