/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Creates the communication models of a run from sections such as [process NAME], [rpc NAME] and [broker NAME]. */
#pragma once
#include "ipc/carrier/carrier.h"
#include "world/changes.h"

typedef struct Models {
    Ipc *ipc;
    Carrier *carrier;           /* transports the protocol's messages, such as RPC; NULL: plain datagrams */
    PacketCounts packets;       /* World.counters does not include them */
    uint64_t unroutable;        /* packets without a next hop since the origin; no link has carried or lost them */
    PacketCounts settled;       /* `packets` at the origin */
    PacketCounts measured;      /* the result of models_measured_packets() */
    struct Sequence *sequence;  /* NULL: no events are recorded for sequence charts or a trace */
    struct OverlayRoutes *routes;       /* NULL: the overlay has no graph */
    GPtrArray *built;           /* for each section in scenario->models: the object that its build() has returned */
    uint32_t serial;            /* number that the next call of model_serial() returns */
    GArray *controls;           /* array of Control: callbacks that apply failures to the models */
    GHashTable *outlets;        /* maps a name to an Outlet: an object that a process can send to */
    GHashTable *inlets;         /* maps a name to an Inlet: an object that a process can receive from */
    GArray *sums;               /* array of Sum: the sum of each metric over all sections */
    struct FailureFreeRun *failure_free;        /* NULL unless a section has asked for it in its report() */
    GHashTable *arrival_streams; /* the number of calls of model_arrivals_random(), by Program * */
    GHashTable *ports;          /* the ports in use, each stored as host << 32 | port */
    struct ModelSeries *series;
    SimTime stopped;            /* the end of work_drain() */
} Models;

/* Starts the sections of a run that has settled.  Only a carrier runs before the origin. */
void models_origin(World *world);

/* Returns the packets since the origin; needs World.models, which owns the result. */
const PacketCounts *models_measured_packets(World *world);

void models_settle(World *world);                           /* runs the processes that are ready, if there are any */
void models_report_rates(World *world);                     /* the means over time; call it before work_drain() */
void models_report(World *world);                           /* adds the metrics of the models to the recorder */
void models_control(World *world, const Change *change);    /* applies a failure to a process, broker or similar */

/* Returns a new array with the nodes of all producers and clients, in ascending order. */
NodeId *models_senders(const World *world, uint32_t *count);

/* Returns a new array with the nodes that `target` names.  `target` is a node such as "n3", or the name of a
 * process. */
NodeId *models_hosts(const World *world, const char *target, uint32_t *count);
