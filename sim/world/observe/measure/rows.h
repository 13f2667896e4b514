/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The result rows of the optional metrics (scenario/own/own.h). */
#pragma once
#include "core/facts.h"
#include "world/world_private.h"

/* Returns the name of a metric of the whole run (part 0), or of set number part - 1.  The result owns the text. */
const char *metric_in_part(const World *world, const char *name, uint32_t part);

/* If `name` is `metric` or a part of it, returns "" or the part, such as "[nodes.old]".  Else returns NULL. */
const char *part_after(const char *name, const char *metric);

/* True if a row of this metric, such as load_max[nodes.NAME], has the fact.  NULL: if any of its rows has. */
bool row_has_fact(const Metric *metric, const char *row, MetricFactKind fact);

void ratios_report(World *world);

/* Adds a row to the table `series`.  `time` is an engine time, and `name` must live as long as the result. */
void series_add(const World *world, const char *name, SimTime time, double value);
