/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The size that notes and `banyan why` advise for a store of publications.  It follows from the longest failure that has
 * cost deliveries, and not from the length of the run, so that it also suits a real system. */
#pragma once
#include "scenario/scenario.h"

/* What the failures of a run ask of a store. */
typedef struct {
    SimTime outage;       /* the longest such failure that ends; 0 if there is none */
    SimTime span;         /* the outage, and the time in which the nodes react */
    uint32_t packets;     /* the most that are published within `span` */
    uint32_t all_packets; /* of the run */
} StoreDemand;

/* `store` is a key of [protocol].  Returns the value to advise, which exceeds the smallest one of any node.  Returns
 * NULL if there is none, or if the key limits no store.  Free the text. */
char *store_size_advise(const Scenario *scenario, const Param *store, StoreDemand demand);

/* Return a size as a count or in ns: that of a configuration of the protocol, and an advised one. */
double store_size_of(const Part *protocol, const Param *store);
double store_size_read(const char *advised);

/* Returns the time after which a node, or else one of the real system, forgets a publication; -1 if it never does. */
SimTime store_memory(const Scenario *scenario);

/* Returns for how long a node can announce a publication without reaching one that has forgotten it. */
SimTime store_safe_time(const Scenario *scenario);
