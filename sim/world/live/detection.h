/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Runs the failure detectors.  Measures how fast detectors, connections and protocols detect failed nodes. */
#pragma once
#include "world/world_private.h"

/* Adds the counts of detector messages and of repairs in `more` to `sum`.  Does not change the other fields. */
void detections_add(Detections *sum, const Detections *more);
void detector_start(World *world, NodeId node);
void detection_crash(World *world);                     /* counts a crash, if detections are measured */
void detection_count(World *world, NodeId observer, NodeId other);      /* `observer` has declared `other` failed */
void detection_broken(World *world, NodeId observer, NodeId other);     /* the connection to a neighbor has broken */
bool detection_has_wronged(const World *world, NodeId node);    /* true if it was declared failed while it was up */
