/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The words for a failure: a name for figures ("" for that of the kind), and a sentence for the set-up.  They describe
 * all rows of a table at once, so report/setup/setup_failures.c fills them in from the stored settings.  Not part of
 * the contract for plug-ins.
 *
 *     FAILURE_PHRASE(failure_flap, "flapping links", "{fraction} of the links|links[ flap][ from {at}]")
 *
 * The sentence consists of a subject, and clauses in brackets.  Each prints the first of its alternatives in which all
 * placeholders have a value:
 *
 *     {KEY}         the value of all rows, or the swept values; a short list of nodes; "" for a switch that is on
 *     {KEY?}        any value but the default, even if it is long, a selector, or differs between the rows
 *     {KEY=WORD}    "" if the key has this value
 *     {#nodes}      the number of nodes that the runs took down, or else the KEY_AMOUNT that counts them
 *     {#drawn}      ", chosen at random," if the section names no nodes, and not all rows have its kind; else ""
 *     {#among}      ", chosen at random,"; it follows the candidates, and the verb then agrees with `count`
 *     {#permanent}  "" if no other section can restart nodes
 *     {#s}, {#es}   the ending of a verb, if its subject is a single node
 *     {#is}         "is" or "are"
 *     {#plural}     ""; the verb is then in the plural
 *     {#size}       like {#nodes}, but the verb still agrees with what precedes it; not if `domains` varies
 *     {#domain}, {#domains}, {#counted}   with the key `domains`: "rack", "racks", and with `count` "2 racks"
 *     {#blocks}     "5 equal blocks", if `nodes` limits the candidates; {#domains} and {#counted} then omit this number
 *     {#site}       "site 2", if the key `place` or `nodes` names one site
 *     {#set}        'the nodes of "brokers"', if the key `nodes` names one set or group
 *     {#between}    "between site 0 and site 1", if the key `links` has sets
 *
 * Written keys that the sentence has not printed follow it, in the words of their help.  A figure labels the failure
 * with the sentence up to the first clause that has {at}, or with the name if that is too long. */
#pragma once
#include "core/phrase.h"

#define FAILURE_PHRASE(kind, name, sentence) KIND_PHRASE(kind, name "\n" sentence)

/* A draw from the candidates that `nodes` names. */
#define SUBJECT_AMONG "{fraction} of {nodes?}{#among}|{count} of {nodes?}{#among}"

/* A draw of domains. */
#define SUBJECT_DOMAINS \
    "{fraction} of the {#domains} among {nodes?}{#among}|{fraction} of the {#domains}{#among}" \
    "|{#counted} among {nodes?}{#among}|{#counted} ({#size}){#among}|{#counted}{#among}"

/* The keys of FAILURE_SELECTION as the subject of a sentence. */
#define SUBJECT_SELECTION \
    SUBJECT_AMONG "|{fraction} of the nodes|{#site} ({#size})|{#set} ({#size})|{nodes}|{#nodes}|{nodes?}|nodes"

/* The same after a preposition. */
#define CLAUSE_SELECTION(word) \
    "[ " word " {fraction} of {nodes?}{#among}| " word " {count} of {nodes?}{#among}" \
    "| " word " {fraction} of the nodes| " word " {nodes}| " word " {#nodes}| " word " {nodes?}]"

/* The keys of FAILURE_SPAN.  `word` precedes a time without an end: "at" for an event, "from" for a condition. */
#define CLAUSE_SPAN(word) "[ from {at} to {until}| from {at} to {until?}| " word " {at}| at varying times]"

/* The same with `recover-after` (span.h). */
#define CLAUSE_LASTING(word) CLAUSE_SPAN(word) "[ for {recover-after?}]"

#define CLAUSE_BLOCKS "[; the network has {#blocks}]"
#define CLAUSE_TIME "[ at {at}| at varying times]"
#define CLAUSE_AND_RESTART \
    "[ and restart{#s} {recover-after} later| and stay{#s} down for {recover-after?}| and stay{#s} down{#permanent}]"
#define CLAUSE_KEEP_STATE "[; a restarted node keeps its state{keep-state}]"
