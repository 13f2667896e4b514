/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What `why` says about the time of deliveries: as text and as JSON.
 *
 * A part is a component of the latency (TimePart), such as propagation.  The story describes one publication at one
 * node. */
#pragma once
#include "analysis/why/why_text.h"

/* Returns, for example, "upload queue". */
const char *why_part_words(TimePart part);

/* Says where a copy has waited, as in "in the upload queue of node 2".  Free it. */
char *why_wait_text(const Why *why, TimePart part, NodeId node);

/* Names the causes of Why.late, as in "the uplink of node 2"; NULL if there are none.  Free it. */
char *why_causes_text(const Why *why);

/* Adds the parts of the latency, and the causes of the slowest deliveries.  Why.late must not be NULL. */
void why_late_add(Document *document, const Why *why, const WhyRun *run);

/* Adds a paragraph for each of Why.miss_causes. */
void why_miss_causes_add(Document *document, const Why *why, const WhyRun *run);

/* Adds a table with the times of the story's hops. */
void why_hops_add(Document *document, const Why *why);

/* Add the member "late", and the members of the story that tell its time. */
void why_late_json(JsonBuilder *json, const Why *why);
void why_hops_json(JsonBuilder *json, const Why *why);
