/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The periods in which the stream stops, because no source is up. */
#pragma once
#include "world/publications.h"

/* Returns the nodes (NodeId) that publish in a stream, which is an array of PublicationState.  Free the array. */
GArray *stream_sources(const World *world, const GPtrArray *stream);

/* True if the publication was skipped, and no other source was up.  A standby that waits for its turn is none yet. */
bool stream_has_stopped(const World *world, const PublicationState *publication, const GArray *sources);

/* Reports source_up_ratio, also for each workload. */
void source_up_report(World *world, Report *report);

/* Adds the series SERIES_SOURCE_DOWN to the result. */
void source_down_report(World *world);
