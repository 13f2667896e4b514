/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The answer of `why`, as text and as JSON.
 *
 * A miss is an expected delivery that was late or did not happen.  A suspect, or "disturbance" in JSON, is a possible
 * cause that is tested by repeating the run without it.  A culprit is a node or link to which misses are attributed.
 * The story describes one publication at one node.  A part is a component of the latency, such as propagation. */
#pragma once
#include "analysis/why/miss_table.h"

/* ---- why_text.c: words; free the texts ---- */

char *why_node_name(const Why *why, NodeId node);
char *why_count_text(uint64_t count);
char *why_missing_text(uint64_t count); /* such as "3 deliveries are missed" */
char *why_percent_text(double share);   /* without the unit; it never looks like none or all unless it is */

/* The time of an event.  It is exact if it has whole milliseconds, as most written times do; else it is rounded. */
char *why_moment_text(SimTime time);

/* Returns `before` and the name of a variant in quotes; "" if the plan has no other. */
char *why_variant_text(const Plan *plan, uint32_t variant, const char *before);

/* Returns, for example, `run 5 of "tree" with fraction = 20 %`. */
char *why_run_text(const WhyRun *run);

/* Returns, for example, " of publication 3"; "" if the question is about all. */
char *why_selection_text(const WhyQuestion *question);

/* Says what happened at a node, or on a link if `other` is a node too: "link 2–7 was cut". */
char *why_event(const Why *why, int cause, NodeId node, NodeId other);

/* Says what a miss is charged to, as in "node 4 was down (since 0 s)".  That time counts from `origin`, which is 0
 * or the time of the publication. */
char *why_reason(const Why *why, const Blame *blame, SimTime origin);

/* ---- the parts of a screen about one run ---- */

/* why_text.c: the table of the culprits. */
void why_places_add(Document *document, const Why *why);

/* why_text.c: the note that the screen shows only one sweep point. */
void why_sweep_note_add(Document *document, const Plan *plan);

/* why_text.c: the sentence that changes were tried on only some runs, if that is so. */
void why_first_runs_add(Document *document, guint count, guint total);

/* why_causes.c: the table of the suspects; the settings that explain misses; notes on the trials that were too large. */
void why_causes_add(Document *document, const Why *why, const WhyRun *run);
void why_settings_add(Document *document, const Why *why, const WhyRun *run);
void why_untried_add(Document *document, const Why *why);

/* why_story.c: the example, or what happened at the node of the question. */
void why_story_add(Document *document, const Why *why, const WhyRun *run);

/* ---- why_late.c: the time of deliveries ---- */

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

/* ---- the rest ---- */

char *why_json(const Why *why, const WhyRun *run, const MissTable *table);

/* Adds a member with a count, or with null if that is not known. */
void why_count_json(JsonBuilder *json, const char *name, uint64_t count, bool known);

/* True if the slowest deliveries are the subject of the answer: no node is asked about, and delay explains enough. */
bool why_is_about_latency(const Why *why);

/* Returns the indexes of the suspects, the one with the most misses first.  Free it. */
int *why_suspects_order(const Why *why);

/* Adds the member "why" for a page: { reasons: [text, …], reason: [index or -1, …], parent: [node or -1, …], late:
 * [node, …] }.  `reason` and `parent` have one item for each of the `count` nodes in `shown`, which is ascending; NULL
 * stands for all nodes.  Nodes are indexes in these lists.  The question must have had `each`.  Returns the number of
 * reasons. */
guint why_for_page(JsonBuilder *json, const Why *why, const NodeId *shown, uint32_t count, SimTime origin);
