/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Creates a Scenario from the merged sections of one variant at one point of the sweep. */
#pragma once
#include "core/defaults.h"
#include "core/names.h"
#include "scenario/defaults/stored.h"
#include "scenario/layers.h"

Parts *parts_new(Faults *faults);       /* `faults` must stay valid until the last call of part_fill() */

void parts_report_to(Parts *parts, Faults *faults);     /* sends later errors to `faults` */
void parts_forget_faults(Parts *parts);         /* what had an error is checked again, and reports it again */

/* Returns a line number that no other key has.  So a section with such a key gets a configuration of its own. */
int parts_new_line(Parts *parts);

/* The values that the rules supply for one section (defaults/supply.h). */
typedef struct {
    const struct Supplied *list;
    guint count;
} SuppliedValues;

/* The place where part_fill() finds the values.  Usually these are all keys of a section, and `call` is NULL.  But the
 * values can also be the arguments of one key: for latency = matrix(FILE, ms), `call` is "latency" and `inner` is
 * "FILE, ms". */
typedef struct {
    const Variant *variant;
    const SectionKind *kind;
    const Keys *keys;
    const char *call, *inner;
    SuppliedValues supplied;
} PartSource;

/* Fills part->variant and part->config.  If there are errors, reports them and sets part->config to NULL.  If a section
 * is equal at several points of the sweep, these points share one configuration.  So a large file is read only once. */
void part_fill(Part *part, Parts *parts, const PartSource *source);

/* Returns true if this pair of configurations is passed for the first time.  Use it to run a slow check only once. */
bool parts_first(Parts *parts, const void *one, const void *other);

/* What the supplied defaults need to know besides the sections. */
typedef struct {
    bool may_settle;            /* DefaultBasis.may_settle */
    SimTime last_failure;       /* DefaultBasis.last_failure */
    SimTime last_restart;       /* DefaultBasis.last_restart */
    bool wants_connections;     /* transport_wants_connections() of defaults/transport.h */
    const char *requested;      /* Record.requested */
    StoredRow stored;           /* its values replace the defaults and the rules */
    const Scenario *unedited;   /* the scenario of which this is an edit; else NULL */
} DefaultsContext;

/* The data that is needed while a Scenario is created and checked. */
typedef struct Making {
    const Ini *setting;
    Parts *parts;
    Faults *faults;
    Keys *none;                 /* an empty set of keys, for absent sections */
    Scenario *scenario;
    DefaultsContext context;
    DefaultBasis basis;
    const Names *names;         /* names of the nodes in the overlay's file or the node table; NULL if there are none */
    bool table_failed;          /* an error about the node table, or the graph that it needs, has been reported */
} Making;

/* Fills and checks a scenario.  Never returns NULL, but the scenario is only usable if no error was reported. */
Scenario *scenario_make(Ini *setting, Parts *parts, Faults *faults, const char *directory, DefaultsContext context);

/* Returns the keys of [section] or [section name]; NULL if the scenario has no such section. */
const Keys *making_keys(const Making *making, const char *section, const char *name);

/* Returns the key of `variant` that the section sets last in the file; NULL if the section sets none.  If `accepts` is
 * not NULL, only the keys that this function accepts are considered. */
const char *making_last_key(const Keys *keys, const Variant *variant, bool (*accepts)(const Param *));
void making_name_nodes(Making *making);
void making_latency(Making *making);
void making_weights(Making *making);            /* call it when the number of nodes is known */

/* Sets Scenario.has_event, and says if the stream suits its windows badly.  The scenario must have no errors. */
void making_events(Making *making);

/* Returns the number of nodes if it follows from the keys of the kind of overlay or of its mesh; else 0. */
uint32_t scenario_implied_nodes(const Scenario *scenario);

/* These functions check rules that concern several sections of the scenario. */
void fits_nodes(Making *making);
void fits_members(Making *making);
void fits_sites(Making *making);
void fits_places(Making *making);
void fits_files(Making *making);
void fits_live(Making *making);
void fits_times(Making *making);
void fits_network(Making *making);
void fits_uploads(Making *making);
void fits_models(Making *making);
void fits_rate(const Keys *keys, const char *key, const Distribution *rate);
void fits_protocol_nodes(const Making *making, const Part *protocol, const Keys *keys);
void fits_sockets(const Making *making);
void fits_target(const Making *making, const Part *failure);    /* checks that the target of the failure exists */

/* Returns the highest simultaneous rate of the workloads in bit/s; NaN after an error in one of them. */
double workloads_rate(const Scenario *scenario);

/* Returns the most packets that the workloads of the kind `publish` make within `span` ns. */
double workloads_packets_within(const Scenario *scenario, SimTime span);

/* sets/sets.c: the sections [nodes NAME].  Call fits_sets() when the number of nodes is known. */
void making_set(Making *making, const Section *section);
void making_set_defaults(Making *making, const Section *section);      /* needs Making.basis */
void making_set_parts(Making *making);                                 /* sets/each.c; needs Scenario.nodes */
void fits_sets(Making *making);
uint32_t making_set_size(const Making *making, const char *name);       /* UINT32_MAX: only a run can tell */
double making_set_share(const Making *making, const char *name);        /* of all nodes; an estimate in that case */
/* Checks that the ids in `nodes` exist among `total` nodes, and that there are enough to draw from. */
void fits_node_count(const Keys *keys, const char *key, const Nodes *nodes, uint32_t total);
/* If `nodes` is nodes(NAME), checks that this set exists, and with `needs_nodes` that it is not empty. */
void fits_set_named(const Making *making, const Keys *keys, const char *key, const Nodes *nodes, bool needs_nodes);

/* Names the live overlays that have one of the abilities, and then `last` unless it is NULL: "a, b or c".  Free it. */
enum { ROUTES_BY_KEY = 1, NEXT_HOPS = 2, CLUSTERS = 4 };
char *fits_overlays_with(unsigned abilities, const char *last);

/* Reads a section [expect NAME], and checks that its variants and sweep points are in `plan`. */
Expect *expect_read(const Section *section, const Plan *plan, Faults *faults);
void expect_free(Expect *expect);

/* If `of` names an object of the file, such as a queue, moves it into the name of the metric, and clears it. */
void expect_resolve(const Ini *file, Expect *given);

/* Only checks a section [plot NAME]; `banyan plot` later reads it from the copy of the scenario in the results. */
void plot_check(const Section *section, const Plan *plan, Faults *faults);
void plot_check_recorded(const Plan *plan, Faults *faults); /* needs the scenarios of the plan, without errors */

/* Checks a metric of the key `key` of [plot].  `misses`: it stands in misses(). */
void plot_check_metric(const Keys *keys, const char *key, const char *name, bool misses);

/* Checks `x = function(inner)` if it concerns a metric.  Returns false if it must be the distribution of a quantity. */
bool plot_check_runs(const Keys *keys, const char *function, const char *inner);

/* True if the entry of a section [variant NAME] only changes how the variant looks; then checks its value. */
bool variant_look_check(const Section *section, const Entry *entry, Faults *faults);
