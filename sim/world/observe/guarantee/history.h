/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the nodes of a run have published and delivered, and the checks of this history.
 *
 * The rank of a publication is its index in the order of publishing.  A life of a node lasts from one of its starts to
 * the next. */
#pragma once
#include "scenario/node_names.h"
#include "world/publications.h"

typedef enum { FIFO, CAUSAL, TOTAL_ORDER, AGREEMENT, UNIFORM_AGREEMENT, NO_REPEATS, GUARANTEES } Guarantee;

typedef enum { LOG_PUBLISHED, LOG_DELIVERED, LOG_RESTARTED } LogKind;

/* During the run, `publication` is an index in World.publications.  In a History it is a rank; for a restart, the rank
 * of the first publication that is not older. */
typedef struct __attribute__((packed)) {
    SimTime time;
    uint32_t publication : 30, kind : 2;
} LogEntry;

typedef struct {
    LogEntry *entries;
    uint32_t count, room;
    uint64_t repeats;      /* number of repeated deliveries */
    bool has_echo;         /* it has forgotten a publication without a restart, and has received it again */
    LogEntry first_repeat; /* its `publication` stays an index */
} NodeLog;

typedef struct {
    uint64_t *counts; /* for the whole run, and then for each set of nodes */
    SimTime time;     /* of the first violation */
    NodeId node;
    char *text; /* describes the first violation; NULL: there is none */
} Violations;

/* The logs have only counted publications, and only the first delivery of each in the life of a node. */
typedef struct {
    World *world;
    const NodeLog *logs;             /* one for each node */
    uint32_t count;                  /* number of publications */
    const PublicationState **ranked; /* the publications, sorted by time; the index is the rank */
    Violations found[GUARANTEES];
} History;

/* Returns the rank of the first publication that is made at `time` or later. */
uint32_t rank_from(const History *history, SimTime time);

/* Adds `count` violations to the whole run and to the sets of this node. */
void violations_add(History *history, Guarantee guarantee, NodeId node, uint64_t count);

/* Describes a violation, in place of the one that was described before. */
void violation_describe(History *history, Guarantee guarantee, SimTime time, NodeId node, const char *format, ...)
    G_GNUC_PRINTF(5, 6);

/* True if no violation at this time or earlier is described yet. */
bool violation_is_first(const History *history, Guarantee guarantee, SimTime time);

static inline unsigned long history_node(const History *history, NodeId node)
{
    return scenario_node_number(history->world->scenario, node);
}

/* These return texts for violation_describe(), which the result owns: "1.25 s" and "publication 3 of news". */
const char *history_time(const History *history, SimTime time);
const char *history_name(const History *history, const PublicationState *publication);

void check_missing(History *history);     /* missing.c: FIFO and causal order, and both kinds of agreement */
void check_total_order(History *history); /* total_order.c */
