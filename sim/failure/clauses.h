/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The KIND_PHRASE of a failure.  It describes all rows of a table at once, so report/summary/setup_failures.c fills it
 * in from the stored settings.  Not part of the contract for plug-ins.
 *
 *     KIND_PHRASE(failure_flap, "flap[ of {fraction} of the links][ from {at} to {until}| from {at}]")
 *
 * The phrase consists of a name (by default that of the kind), and clauses in brackets.  Each prints the first of its
 * alternatives in which all placeholders have a value:
 *
 *     {KEY}         the value that all rows have; the range of a share; a short list of nodes; "" for a switch that is on
 *     {KEY?}        any value but the default, even if it is long, a selector, or differs between the rows
 *     {#nodes}      the number of nodes that the runs took down, or else the KEY_AMOUNT that counts them
 *     {#periods}    all keys with KEY_PERIOD
 *     {#permanent}  "" if no other section can restart nodes
 *     {#s}, {#es}   the ending of a verb, if its subject is a single node
 *
 * Captions have this terse form.  After ON_SCREEN, a whole sentence can follow for the set-up of screens and reports.
 *
 * Written keys that the phrase has not printed are quoted after it. */
#pragma once
#include "core/phrase.h"

#define ON_SCREEN "\n"

/* The keys of FAILURE_SELECTION as the subject of a sentence. */
#define SUBJECT_SELECTION "{fraction} of the nodes|{nodes}|{#nodes}|{nodes?}|nodes"

/* The keys of FAILURE_SELECTION.  `word` is "of" or "on". */
#define CLAUSE_SELECTION(word) \
    "[ " word " {fraction} of the nodes| " word " {nodes}| " word " {#nodes}| " word " {nodes?}]"

/* The keys of FAILURE_SPAN.  `word` precedes a time without an end: "at" for an event, "from" for a condition. */
#define CLAUSE_SPAN(word) "[ from {at} to {until}| from {at}, end {until?}| " word " {at}| at varying times]"

/* The same with `recover-after` (span.h). */
#define CLAUSE_LASTING(word) CLAUSE_SPAN(word) "[ for {recover-after}|, duration {recover-after?}]"

#define CLAUSE_TIME "[ at {at}| at varying times]"
#define CLAUSE_RESTART "[, downtime {recover-after?}|, no restart{#permanent}]"
#define CLAUSE_AND_RESTART \
    "[ and restart{#s} {recover-after} later|, downtime {recover-after?}| and stay{#s} down{#permanent}]"
#define CLAUSE_KEEP_STATE "[, state kept{keep-state}|, keep-state {keep-state?}]"
