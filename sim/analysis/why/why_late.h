/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What `why` says about the time of deliveries: as text and as JSON.
 *
 * A part is a component of the latency (TimePart), such as propagation.  The story describes one publication at one
 * node. */
#pragma once
#include "analysis/why/why_text.h"

/* ---- words of why_text.c; free the texts ---- */
char *why_node_name(const Why *why, NodeId node);
char *why_count_text(uint64_t count);
char *why_missing_text(uint64_t count); /* such as "nothing is missing" */

/* Returns, for example, "upload queue". */
const char *why_part_words(TimePart part);

/* Says where a copy has waited, as in "in the upload queue of node 2".  Free it. */
char *why_wait_text(const Why *why, TimePart part, NodeId node);

/* Names the causes of Why.late, as in "the uplink of node 2"; NULL if there are none.  Free it. */
char *why_causes_text(const Why *why);

/* Appends the time of the slowest deliveries and its causes, and a table of its `parts` largest parts. */
void why_late_add(GString *out, const Why *why, guint parts, guint width);

/* Appends a line for each of Why.miss_causes. */
void why_miss_causes_add(GString *out, const Why *why, guint width);

/* Appends the `most` longest hops of the story. */
void why_hops_add(GString *out, const Why *why, guint most, guint width);

/* Add the member "late", and the members of the story that tell its time. */
void why_late_json(JsonBuilder *json, const Why *why);
void why_hops_json(JsonBuilder *json, const Why *why);
