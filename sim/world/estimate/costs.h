/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The CPU time of each protocol, from which `check` estimates the time of a run.  `tests/bench/waits/run` compares
 * estimates with runs. */
#pragma once
#include "protocol/protocol.h"
#include "scenario/scenario.h"

#define SECONDS_EVENT 50e-9 /* an event of a flood */

/* Returns the cost of planning and evaluating publications, and of counting deliveries for the sets of nodes, in such
 * events.  `check` and `replications = auto` both add it to the cost of the messages. */
double counting_cost(double publications, double set_deliveries);

/* The time for each message that Protocol.copies() predicts, with the timers that it causes and without its delivery. */
typedef struct {
    const Protocol *protocol;
    double ideal_ns;                     /* without loss, and with unlimited bandwidth */
    double impaired_ns;                  /* with loss or limited bandwidth */
    bool (*applies)(const void *config); /* NULL: always */
} MessageCost;

/* Returns the first row that applies to a protocol with these keys.  A plug-in gets typical values, whose `protocol` is
 * NULL. */
const MessageCost *message_cost(const Variant *kind, const void *config);

/* The time that a protocol needs for the lists of stored publications in its periodic messages. */
typedef struct {
    const char *key;   /* it limits the length of a list; NULL: the protocol sends none */
    double common_ns;  /* for each entry that the receiver has too */
    double missing_ns; /* for each other entry */
    double choice_ns;  /* for each missing packet, whenever a node chooses one to request */
} ListCost;

/* What only some protocols do.  For the others, all is 0. */
typedef struct {
    const Protocol *protocol;
    ListCost lists;
    double store_ns;         /* for storing one delivery, if it does so only with TRAIT_CATCHES_UP */
    double straggler_chance; /* per crashed node, that a survivor lacks a stored publication after the first try */
    bool sends_payload_once; /* the other messages of Protocol.copies() are small */

    /* Estimates how many publications one message stands for; each of them has the cost. */
    double (*batch_size)(const void *config, const RunSize *run);

    /* Estimates for how long it still sends after the last publication.  This decides the tries of drain = auto. */
    double (*drain_seconds)(const void *config, const RunSize *run);
} SpecialWork;

const SpecialWork *special_work(const Scenario *scenario);

/* The time that a communication model needs to carry the messages of a protocol. */
typedef struct {
    double message_ns;
    double link_ns; /* for each directed link in use */
    double idle_ns; /* for each such link and second */
    bool waits;     /* it keeps a message until its receiver has restarted */
} CarrierCost;

const CarrierCost *carrier_cost(int over); /* NULL if no model carries the messages */

/* Returns the time for one control message of a dynamic overlay, ns. */
double control_cost_ns(const Part *overlay, const RunSize *run);

/* Returns the time for the attacks that rank the nodes by betweenness, in an overlay with these directed links; ns. */
double ranking_cost_ns(const Scenario *scenario, double links);

/* Estimates in how many pieces a connection sends a message of this size, bytes. */
double connection_pieces(double size);

/* True if a section of a model takes its plan from a second run without the failures. */
bool is_closed_loop(const Scenario *scenario, const Part *section);

/* Returns the time for the messages of one join and one leave of a member, ns. */
double session_cost_ns(const Variant *kind, const void *config);
