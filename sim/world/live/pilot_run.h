/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A pilot run is a first pass of a run, which stops at some time and records the links of the live overlay.  Failures
 * are planned before the run, so this is how they can aim at the overlay.  The real run has the same seed, and is the
 * same up to this time. */
#pragma once
#include "world/world_private.h"

typedef struct PilotRun {
    SimTime stop; /* the pilot run handles the events before this time */
    GHashTable *snapshots;
} PilotRun;

/* Returns the table in which a run and its pilot runs keep the recorded overlays, by their time.  Unref it. */
GHashTable *pilot_run_snapshots(const World *world);

/* Returns the links between the nodes that are up just before `at`; `snapshots` owns the result.  Returns NULL if this
 * run ends before, or cannot start. */
const Topology *pilot_run_overlay(const World *world, GHashTable *snapshots, SimTime at);
