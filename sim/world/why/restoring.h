/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The remedy for routes that stay changed after a failure (KEY_RESTORES). */
#pragma once
#include "scenario/edit.h"

/* Finds the change with which the protocol returns to its initial routes.  Returns false if it has none, if it does so
 * already, or if no failure ends. */
bool restoring_remedy(const Scenario *scenario, Edit *remedy);
