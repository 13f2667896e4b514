/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The answer of `why`, as text and as JSON.
 *
 * A miss is an expected delivery that was late or did not happen.  A suspect, printed as "disturbance", is a possible
 * cause that is tested by repeating the run without it.  A culprit is a node or link to which misses are attributed.
 * The story describes one publication at one node. */
#pragma once
#include "analysis/why/miss_table.h"

enum { WHY_LINES = 22 };

typedef struct {
    guint width, lines; /* of the terminal; the text is shortened to fit these lines if that is possible */
    bool detailed;      /* the user has chosen the run, so the text lists its nodes and links, and all causes */
} WhyLayout;

/* Explains one run, with the marks of report/format/layout.h.  Free the text. */
char *why_text(const Why *why, const WhyRun *run, const WhyLayout *layout);
char *why_json(const Why *why, const WhyRun *run, const MissTable *table);

/* True if the slowest deliveries are the subject of the answer: no node is asked about, and delay explains enough. */
bool why_is_about_latency(const Why *why);

/* Returns the indexes of the suspects, the one with the most misses first.  Free it. */
int *why_suspects_order(const Why *why);

/* Says what a miss is charged to, as in "node 4 was down from 0 s".  Free it. */
char *why_reason(const Why *why, const Blame *blame);

/* Adds the member "why" for a page: { reasons: [text, …], reason: [index or -1, …], parent: [node or -1, …] }.  The
 * lists have one item for each of the `count` nodes in `shown`, which is ascending; NULL stands for all nodes.  Parents
 * are indexes in these lists.  The question must have had `each`.  Returns the number of reasons. */
guint why_for_page(JsonBuilder *json, const Why *why, const NodeId *shown, uint32_t count);
