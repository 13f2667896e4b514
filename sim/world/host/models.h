/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Creates the communication models of a run from sections such as [process NAME], [rpc NAME] and [broker NAME]. */
#pragma once
#include "world/changes.h"

void models_report(World *world);                           /* adds the metrics of the models to the recorder */
void models_control(World *world, const Change *change);    /* applies a failure to a process, broker or similar */

/* Returns a new array with the nodes that `target` names.  `target` is a node such as "n3", or the name of a
 * process. */
NodeId *models_hosts(const World *world, const char *target, uint32_t *count);
