/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A run that a protocol or overlay has ended with node_fail() (protocol/fail.h). */
#pragma once
#include "world/world_private.h"

/* Returns the text of the failure, with node and time; NULL if the run has not failed. */
const char *run_abort_text(const World *world);

/* Records a failure that has happened in another process; `text` is from run_abort_text(). */
void run_abort_adopt(World *world, const char *text);

/* Returns false and sets *error if the run has failed. */
bool run_abort_check(World *world, GError **error);
