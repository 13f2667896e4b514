/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Internal declarations of the files in report/answer/. */
#pragma once
#include "model/model.h"
#include "report/answer/answer.h"

/* ---- parts of the answer (answer_variants.c) ---- */

typedef struct {
    const Samples *samples;
    guint metric, point;        /* indices of the compared metric and of the sweep point */
} Question;

/* Compares all variants in one or more sentences.  Free the text. */
char *answer_variants(const Question *question);

/* If the answer describes the time during a failure, returns a second sentence, such as " After the failure,
 * publications reach all nodes again."  Otherwise returns "".  Free the text. */
char *answer_recovery(const Question *question);

/* Returns the beginning of a sentence, which names the sweep point or the time: "with 20 % of the nodes crashed, " or
 * "with publications sent during the failure, ".  Returns "" if there is neither.  Free the text. */
char *answer_condition(const Question *question);

/* Returns the message cost of a variant as the end of a sentence: ", for 7.0 messages per node reached".  If `full` is
 * false, the text ends after the number.  Returns "" if the cost was not measured.  Free the text. */
char *answer_price(const Question *question, guint variant, bool full);

/* Returns the name of a metric as the subject of a sentence: "latency p99", "messages received", or "reader: latency"
 * for the section "reader" of the scenario.  Free it. */
char *answer_label(const Samples *samples, guint metric);

/* Returns the word that joins the label of a metric and its value in a sentence: "latency is 5 ms", "messages are 70",
 * or "last message received after 3 s". */
const char *answer_verb(const char *label);

/* Joins the two texts and capitalizes the first letter, unless the text begins with a section name ("reader: …").  Free
 * the text. */
char *answer_sentence(const char *first, const char *rest);

/* Returns the noun for a sentence such as "45 % of the nodes are reached".  It is "members" if the scenario has groups,
 * "other nodes" if some nodes have crashed, and otherwise "nodes". */
const char *answer_receivers(const Samples *samples, guint metric);

/* True if the metric is not 0 in at least one run. */
bool choice_any_value(const Samples *samples, guint metric);

bool answer_contains(const GArray *indices, guint index);       /* `indices`: array of guint */

/* ---- the table below the answer ---- */

typedef struct {
    guint width;                /* maximum width, in columns of the terminal */
    guint lines;                /* maximum number of lines, with headings; at least 6 */
} TableRoom;

/* Makes the table.  `chosen` holds the indices of the metrics, the most important first (a GArray of guint).  If the
 * table leaves out sweep points or variants, sets *omitted to a sentence about them, else to "".  Free both texts.
 * Print the table with layout_print(), because invisible characters in it mark the colours of the variants. */
char *answer_table(const Samples *samples, const GArray *chosen, TableRoom room, char **omitted);

/* ---- communication models ---- */

/* Says how many messages arrived: "1,100 messages were published. 1 of 4 subscribers received all of them; slow-reader
 * received the fewest: 250."  Free the text. */
char *exchange_answer(const Samples *samples);

/* Counts messages that were dropped or missed.  `most` of the `total` messages have the most frequent `reason`. */
typedef struct { double total, most; const char *reason; } Losses;

/* Counts the messages that a section missed or dropped.  `kind` is the kind of the section, such as "consumer". */
Losses exchange_losses(const Samples *samples, const Model *model, const char *kind, const char *name);
