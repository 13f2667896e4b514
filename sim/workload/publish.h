/* SPDX-License-Identifier: GPL-3.0-or-later */
/* When a workload of the kind `publish` publishes. */
#pragma once
#include "workload/workload.h"

typedef struct {
    uint32_t publications;
    double first, last; /* times of the first and the last publication, ns */
    double interval;    /* mean time between two publications, within a burst if there are bursts, ns */
    bool random;        /* the intervals are random, so `last` is a mean */
    bool continuous;    /* `rate` or `duration` is set, so the user means a stream */
    bool has_duration;
    uint32_t burst;       /* publications per burst; 0: there are no bursts */
    double period;        /* from one burst to the next, ns */
    const Nodes *sources; /* they take turns; belongs to the configuration */

    /* NODES_LISTED, in the order in which they take over; NULL: none.  With them, `sources` lists one node. */
    const Nodes *standby;
    SimTime takeover_after;
} PublishSchedule;

/* The kind of the rows of the table `event` in which `node` takes a stream over from `other`. */
#define EVENT_KIND_TAKEOVER "takeover"

/* Returns false if the workload is of another kind. */
bool publish_schedule(const Variant *kind, const void *data, PublishSchedule *schedule);

/* How much a workload publishes. */
typedef struct {
    const Nodes *sources; /* belongs to the configuration */
    uint32_t publications;
    double largest_size; /* bytes of all packets of a publication; of an unbounded distribution, the 99th percentile */
    double packet_size;  /* mean, bytes */
    double packets;      /* of all publications */
    double packets_in_span; /* at the mean interval */
    double burst_size;      /* mean bytes of the publications that are made at one instant */
    bool is_redundant;      /* fewer packets are needed than sent */
} PublishLoad;

/* Returns false if the workload is of another kind.  `span` is in ns. */
bool publish_load(const Variant *kind, const void *data, SimTime span, PublishLoad *load);
