/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Interface of a failure.  Each failure is one kind of [failure NAME] section.
 *
 * A failure plans all of its effects before the first event, so all variants of a scenario have the same failures.  It
 * also reports metrics, so that users can compare the random outcome with the values in the scenario. */
#pragma once
#include <math.h>

#include "core/random.h"
#include "core/variant.h"
#include "graph/topology.h"

#define FAILURE_HOST "host"                         /* `target` names a node, such as n3, or a process */
#define FAILURE_LINK "link"                         /* `target` is one or more links, such as 0-5 */

typedef struct FailureScope FailureScope;           /* one failure section of the scenario, in one run */

typedef struct {
    Variant variant;            /* name, keys and description; the caller checks that all nodes in the keys exist */

    /* (optional) What the key `target` names: FAILURE_HOST, FAILURE_LINK, or a kind of section such as "broker".  If
     * this is set, the caller checks that the objects in the keys `target`, `links` and `below` exist. */
    const char *target;

    /* Plans the failures of one run.  It may plan a later failure before an earlier one. */
    void (*plan)(const void *config, FailureScope *scope);

    /* (optional) Estimates the share of the nodes that are up after the failure, as an average over time. */
    double (*up)(const void *config, double nodes);
} Failure;

/* ---- functions that plan() may call; times are in ns since time 0 of the scenario ---- */
uint32_t failure_node_count(const FailureScope *scope);
SimTime  failure_end(const FailureScope *scope);    /* end of the run */
Random  *failure_random(FailureScope *scope);       /* random number generator of this [failure] section */
const Topology *failure_overlay(const FailureScope *scope);

/* Returns the nodes that `nodes` selects, in ascending order, and sets *count to their number.  Free the result. */
NodeId  *failure_nodes(FailureScope *scope, const Nodes *nodes, uint32_t *count);

/* Returns all sources of publications, in ascending order.  Do not free the result. */
const NodeId *failure_sources(const FailureScope *scope, uint32_t *count);

/* Like failure_nodes(), but returns all nodes if `nodes` is not set.  `spare` excludes the sources of publications. */
NodeId  *failure_candidates(FailureScope *scope, const Nodes *nodes, bool spare, uint32_t *count);

/* Returns the parent of each node in tree number `tree` of the overlay; free the result.  For an overlay without trees,
 * returns a breadth-first tree whose root is the first source.  For a complete overlay, returns NULL. */
NodeId  *failure_tree(const FailureScope *scope, uint32_t tree);

/* Returns the one-way latency from a to b, ns. */
SimTime  failure_latency(const FailureScope *scope, NodeId a, NodeId b);

/* Sets *x and *y to the position of a node.  The position comes from the overlay file, or else from the network.
 * Returns false if the position is unknown. */
bool     failure_position(const FailureScope *scope, NodeId node, double *x, double *y);

/* Returns the name of the location of a node, from the overlay file or else from the network; NULL if unknown. */
const char *failure_place(const FailureScope *scope, NodeId node);

/* The node is down from `at` until `until` (SIM_NEVER: permanently).  If several failures affect a
 * node, it restarts when the last of them ends. */
void     failure_node_down(FailureScope *scope, NodeId node, SimTime at, SimTime until);

/* Like failure_node_down(), but draws the time until the restart from `downtime`; LAW_ABSENT: no restart. */
void     failure_crash_node(FailureScope *scope, NodeId node, SimTime at, const Distribution *downtime);

/* Like failure_node_down(), but the node leaves gracefully: a live overlay can notify its neighbors. */
void     failure_node_leave(FailureScope *scope, NodeId node, SimTime at, SimTime until);

/* The node is down from the start of the run until `until`. */
void     failure_node_absent(FailureScope *scope, NodeId node, SimTime until);

/* Restarts a node that is down at time `at`, even if its failure was planned to last longer. */
void     failure_node_up(FailureScope *scope, NodeId node, SimTime at);

/* Returns the nodes that `target` refers to, each node once; free the result.  `target` is a node (n3), all processes
 * of a section [process client] (client), or one of these processes (client[2]). */
NodeId  *failure_hosts(FailureScope *scope, const char *target, uint32_t *count);

/* Messages between a and b are dropped from `at` until `until`, in both directions.  If several
 * failures cut a link, it works again when the last of them ends. */
void     failure_link_down(FailureScope *scope, NodeId a, NodeId b, SimTime at, SimTime until);

/* Partitions the network: drops messages between nodes with different part numbers.  `part` contains the part
 * number of each node and is copied. */
void     failure_split(FailureScope *scope, const uint32_t *part, SimTime at, SimTime until);

/* Like failure_split(), but only messages from part `from` to part `to` are dropped. */
void     failure_split_way(FailureScope *scope, const uint32_t *part, uint32_t from, uint32_t to, SimTime at,
                           SimTime until);

/* Selects the disturbed messages: those that an affected node sends or receives (ENDS_ANY), only those that it
 * sends (ENDS_FROM), or only those that it receives (ENDS_TO). */
typedef enum { ENDS_ANY, ENDS_FROM, ENDS_TO } FailureEnds;

/* Temporary effects on messages.  An effect that is 0 or NULL is not applied. */
typedef struct {
    const char *kind;               /* name of the failure in the results, such as "slow" or "mute" */
    const NodeId *nodes;            /* affected nodes; this array is copied; NULL: all nodes */
    uint32_t count;
    FailureEnds ends;
    bool between;                   /* if true, only messages between two affected nodes are disturbed */
    bool forwarded_only;            /* if true, only forwarded publications are disturbed */
    double withheld;                /* probability that the sender does not send a message */
    double factor;                  /* multiplies the latency; applied twice if sender and receiver are affected */
    const Distribution *delay;      /* additional latency, ns; must stay valid during the run */
    const Loss *loss;               /* additional message loss; must stay valid during the run */
} Disturbance;

void     failure_disturb(FailureScope *scope, const Disturbance *what, SimTime at, SimTime until);

/* While it is up, the node sends messages of `size` bytes without content to random neighbors, at
 * exponential intervals with mean `interval` (ns).  Receivers count and ignore them. */
void     failure_spam(FailureScope *scope, NodeId node, double interval, uint32_t size, SimTime at, SimTime until);

/* Sends a command to a section of a communication model at time `at`.  `kind` is the command ("process-crash",
 * "broker-stop", …), `target` is the name of the section, and `value` is an argument or NULL. */
void     failure_control(FailureScope *scope, const char *kind, const char *target, const char *value, SimTime at);

/* Adds the metric failure_NAME_WHAT for the section [failure NAME].  Its value is `realised`: what really happened in
 * the run.  Unless `asked` is NaN, also adds failure_NAME_WHAT_asked: the value that the scenario specifies.  `what`
 * ends with the unit, as in "session_mean_ms". */
void     failure_note(FailureScope *scope, const char *what, double realised, double asked);

/* Durations that a failure has drawn: their number, and their sum in ns. */
typedef struct { double count, sum; } Durations;

/* Draws a duration and adds it to `drawn`. */
SimTime  failure_draw(const Distribution *law, Random *random, Durations *drawn);

/* Reports the mean of the drawn durations and the mean of the distribution, in ms.  Does nothing if none was drawn. */
void     failure_note_mean(FailureScope *scope, const char *what, const Durations *drawn, const Distribution *law);

/* ---- keys that several failures share ---- */

/* Keys that select the affected nodes.  `nodes` names the candidates, and `fraction` or `count` draws from them. */
typedef struct {
    Nodes nodes;
    double fraction;                /* share of the nodes that are affected; NaN: not given */
    uint32_t count;                 /* number of affected nodes; PARAM_NO_COUNT: not given */
    int spare;                      /* 1: sources are never selected */
} FailureSelection;

#define FAILURE_SPARE(Config, field) \
    { "spare", PARAM_CHOICE, offsetof(Config, field), "none", 0, 0, \
      "nodes that are never affected: none, or all sources", "none|source" }

#define FAILURE_SELECTION(Config, field) \
    { "nodes", PARAM_NODES, offsetof(Config, field.nodes), "", 0, 0, "the affected nodes", NULL }, \
    { "fraction", PARAM_SHARE, offsetof(Config, field.fraction), "", 0, 0, \
      "share of the nodes that are affected, drawn at random; nodes excluded by `spare` do not count", NULL }, \
    { "count", PARAM_COUNT, offsetof(Config, field.count), "", 0, 0, \
      "number of affected nodes, drawn at random", NULL }, \
    FAILURE_SPARE(Config, field.spare)

#define FAILURE_SPAN(Config) \
    { "at", PARAM_DURATION, offsetof(Config, at), "0 s", 0, 0, "start of the failure", NULL }, \
    { "until", PARAM_DURATION, offsetof(Config, until), "off", 0, 0, "end of the failure; off: permanent", NULL }

/* The values of the keys in FAILURE_COMMON.  This struct must be the first member of the configuration. */
typedef struct { FailureSelection selection; SimTime at, until; } FailureCommon;

#define FAILURE_COMMON FAILURE_SELECTION(FailureCommon, selection), FAILURE_SPAN(FailureCommon)

/* Disturbs the messages of the selected nodes.  `metric` names the metric that counts these nodes. */
void failure_disturb_selected(FailureScope *scope, const FailureCommon *common, const Disturbance *what,
                              const char *metric);

void failure_common_check(void *common, const Keys *keys);     /* reports an error if no key selects nodes */

/* Reports an error if the section has more than one of the keys in `alternatives` (separated by blanks).  If it has
 * none of them, reports the error `missing`, unless this is NULL.  Returns true if the section has any of the keys. */
bool failure_check_one(const Keys *keys, const char *alternatives, const char *missing);

/* Reports an error if `until` is given (>= 0) and not later than `at`. */
void failure_check_span(const Keys *keys, SimTime at, SimTime until);

/* Reads a node number, written as n3 or 3.  Returns false if the text has another form. */
bool failure_host_read(const char *text, NodeId *node);

/* Reads a link between two different nodes, written as 0-5.  Returns false if the text has another form. */
bool failure_link_read(const char *text, NodeId *a, NodeId *b);

/* Draws the affected nodes; free the result.  With the same seed, a larger selection includes every smaller one. */
NodeId *failure_select(FailureScope *scope, const FailureSelection *selection, uint32_t *count);

/* Draws as many of the `nodes` as the selection specifies, moves them to the front, and returns their number. */
uint32_t failure_choose(FailureScope *scope, const FailureSelection *selection, NodeId *nodes, uint32_t count);

/* Returns `until`, or SIM_NEVER if the key `until` is not given. */
static inline SimTime failure_until(SimTime until) { return until >= 0 ? until : SIM_NEVER; }

/* Returns `time` + `by`, at most SIM_NEVER. */
static inline SimTime failure_later(SimTime time, SimTime by) { return by < SIM_NEVER - time ? time + by : SIM_NEVER; }

extern BANYAN_EXPORT const Failure *const banyan_failures[];      /* defined by plug-ins */
