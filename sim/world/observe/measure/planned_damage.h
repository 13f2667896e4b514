/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The nodes and overlay links that fail at some time of a run. */
#pragma once
#include "world/failure_record.h"

typedef struct {
    uint64_t *down;     /* one bit per node */
    uint64_t *stopping; /* one bit per node: it stops its copies, as a mute node does */
    uint64_t *cut;      /* one bit per directed link of the graph */
} PlannedDamage;

/* Needs World.graph.  Leaves out the section `except`, which may be NULL.  The run owns the bits. */
PlannedDamage planned_damage(const World *world, const FailureRecord *except);
