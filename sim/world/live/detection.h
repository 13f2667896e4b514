/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Runs the failure detectors.  Measures how fast detectors, connections and protocols detect failed nodes. */
#pragma once
#include "world/world_private.h"

void detection_prepare(World *world);
void detection_free(World *world);
void detection_divide(World *shard);                    /* gives a shard its own list of detections */
void detection_add(World *world, World *shard);         /* moves the detections of a shard to the whole run */
/* Adds only the counts of detector messages and of repairs from `more` to `sum`. */
void detections_add(Detections *sum, const Detections *more);
void detector_start(World *world, NodeId node);
void detection_crash(World *world);                     /* counts a crash that neighbors can detect */
void detection_count(World *world, NodeId other);       /* records that a neighbor has declared `other` failed */
